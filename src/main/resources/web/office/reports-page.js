/** The sales of a day or a longer period. */
import { useLive } from '../shared/live.js';
import { html } from '../shared/preact.js';
import { difference, nanos, number, sum } from '../shared/words.js';
import { hasRole } from '../staff/api.js';
import { Switch } from '../staff/fields.js';
import { Card, Empty, Facts, Loaded } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { exactMoney } from './amounts.js';
import { Chart } from './chart.js';
import { Downloads } from './downloads.js';
import { usePageState } from './parts.js';
import { ReportsHeader, usePeriod } from './report-choice.js';
import { pointsOf, stepFor } from './report-days.js';
import { EndsHint, getSales, SalesTable } from './report-parts.js';
import { ShiftsCard } from './report-shifts.js';
import { isOwnMethod, methodName, t } from './report-words.js';

/** @import { LedgerTotalsJson, MethodTotalsJson, TaxedAmountJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { CurrencyReportJson, DayRangeJson, GetSalesReportRequestJson, SalesReportJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {keyof typeof t.groupings} Rows */

const GROUPINGS = /** @type {const} */ ({
  event: 'GROUPING_EVENT',
  run: 'GROUPING_RUN',
  category: 'GROUPING_CATEGORY',
  channel: 'GROUPING_CHANNEL',
});

/** @type {(rows: Rows, days: DayRangeJson) => GetSalesReportRequestJson} */
function requestOf(rows, days) {
  if (rows === 'performance') return { grouping: 'GROUPING_PERFORMANCE_DAY', performanceDays: days };
  if (rows === 'time') return { grouping: stepFor(days), saleDays: days };
  return { grouping: GROUPINGS[rows], saleDays: days };
}

export function ReportsPage() {
  const { days, isValid, fields, text } = usePeriod('today');
  const [rows, setRows] = usePageState('rows', /** @type {Rows} */ ('time'));
  return html`
    <${ReportsHeader} tab="sales" text=${text} />
    <div class="report-choice">
      ${fields}
      <${Switch} label=${t.rows} value=${rows} onChange=${setRows} options=${Object.entries(t.groupings)} />
    </div>
    ${isValid ? html`<${Report} key=${JSON.stringify([rows, days])} rows=${rows} days=${days} />` : html`<${Empty} text=${t.badPeriod} />`}`;
}

/** @param {{ rows: Rows, days: DayRangeJson }} props */
function Report({ rows, days }) {
  const asked = requestOf(rows, days);
  const state = useLive(() => getSales(asked), []);
  /** @param {SalesReportJson} report */
  const show = ({ currencies = [], ends = [], timeZone = '' }) => {
    // The files have the figures that are on the screen.
    const request = { ...asked, ends, timeZone };
    return html`
      ${currencies.length === 0 && html`<${Empty} title=${t.noSales} text=${t.noSalesText} />`}
      ${currencies.map((report) => html`<${CurrencyReport} ...${{ report, request, rows, days }} />`)}
      ${request.saleDays && hasRole('BOX_OFFICE', 'FINANCE') && html`<${ShiftsCard} days=${days} />`}
      <div class="card-header">
        <${EndsHint} ...${{ ends, timeZone }} />
        ${request.saleDays && hasRole('FINANCE') && html`<${Downloads} isNamed what=${t.ledger} request=${{ ledger: request }} />`}
      </div>`;
  };
  return html`<${Loaded} state=${state}>${show}<//>`;
}

/** @param {{ report: CurrencyReportJson, request: GetSalesReportRequestJson, rows: Rows, days: DayRangeJson }} props */
function CurrencyReport({ report, request, rows, days }) {
  const { totals = {}, currencyCode } = report;
  const step = rows === 'time' ? stepFor(days) : 'GROUPING_DAY';
  const hasChart = rows === 'time' || (rows === 'performance' && (report.rows?.length ?? 0) > 1);
  return html`
    <div class="stack" data-currency=${currencyCode}>
      <${Card} title=${t.sales} text=${rows === 'performance' && t.ofPerformances}
        actions=${html`<${Downloads} what=${t.sales} request=${{ sales: request }} />`}>
        ${hasChart && html`<${Chart} label=${t.sales} currency=${currencyCode} points=${pointsOf(report, { step, days })} />`}
        <${SalesTable} title=${t.groupings[rows]} report=${report} />
        ${totals.opening && html`<p class="hint">${t.opening(exactMoney(totals.opening))}</p>`}
      <//>
      <div class="halves">
        ${
          // An order's money belongs to no performance.
          rows !== 'performance' &&
          html`<${Card} title=${t.methods} actions=${html`<${Downloads} what=${t.methods} request=${{ methods: request }} />`}>
            <${MethodTable} totals=${totals} />
          <//>`
        }
        <${Card} title=${t.vat} actions=${html`<${Downloads} what=${t.vat} request=${{ vat: request }} />`}>
          <${VatTable} totals=${totals} />
          <${Facts} rows=${(totals.receipts ?? []).map(
            ({ firstNumber, lastNumber, receiptCount = '0', creditNoteCount = '0' }) => [
              `${firstNumber} – ${lastNumber}`,
              t.documentCounts(number(receiptCount), number(creditNoteCount)),
            ],
          )} />
        <//>
      </div>
    </div>`;
}

/** @param {{ totals: LedgerTotalsJson }} props */
function MethodTable({ totals }) {
  const methods = (totals.methods ?? []).filter(isOwnMethod);
  const kept = { ...sum(methods.map((each) => each.kept ?? {})), currencyCode: totals.kept?.currencyCode };
  /** @type {(amount?: Money, count?: string) => Content} */
  const counted = (amount, count = '0') => html`${exactMoney(amount)}<small>${number(count)} ×</small>`;
  /** @type {(Column<MethodTotalsJson> | false)[]} */
  const columns = [
    { title: t.method, cell: ({ method, wayToPay }) => methodName(method, wayToPay), total: t.total },
    { title: t.received, kind: 'number', cell: (row) => counted(row.received, row.paymentCount) },
    { title: t.refunded, kind: 'number', cell: (row) => counted(row.refunded, row.refundCount) },
    methods.some(({ disputed }) => nanos(disputed) !== 0) && {
      title: t.disputed,
      kind: 'number',
      cell: (row) => exactMoney(row.disputed),
    },
    { title: t.kept, kind: 'number', cell: (row) => exactMoney(row.kept), total: exactMoney(kept) },
  ];
  const rows = methods.flatMap((method) => method.ways ?? method);
  return html`<${Table} label="${t.methods}, ${kept.currencyCode}" rows=${rows} columns=${columns} />`;
}

/** @param {{ totals: LedgerTotalsJson }} props */
function VatTable({ totals: { vatTotals = [], sales } }) {
  const allVat = { ...sum(vatTotals.flatMap(({ vat }) => vat ?? [])), currencyCode: sales?.currencyCode };
  /** @type {Column<TaxedAmountJson>[]} */
  const columns = [
    { title: t.rate, cell: ({ vatPercent }) => (vatPercent ? `${number(vatPercent)} %` : t.noRate), total: t.total },
    { title: t.net, kind: 'number', cell: ({ gross, vat }) => vat && exactMoney(difference(gross, vat)) },
    { title: t.vat, kind: 'number', cell: ({ vat }) => vat && exactMoney(vat), total: exactMoney(allVat) },
    { title: t.gross, kind: 'number', cell: ({ gross }) => exactMoney(gross), total: exactMoney(sales) },
  ];
  return html`<${Table} label="${t.vat}, ${sales?.currencyCode}" rows=${vatTotals} columns=${columns} />`;
}
