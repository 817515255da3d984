/** What the pages of sales have in common. */
import { html } from '../shared/preact.js';
import { nanos, number } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Table } from '../staff/table.js';
import { when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { e } from './event-words.js';
import { periodText } from './report-days.js';
import { t } from './report-words.js';

/** @import { LedgerPositionJson, LedgerTotalsJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { CurrencyReportJson, GetSalesReportRequestJson, SalesRowJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

export const REPORTS = 'report.ReportService';

/** The most that a node allows. A scan of many years takes seconds, and another node would be no faster. */
export const SCAN = { timeoutMs: 60_000, attemptMs: 60_000 };

/** @param {GetSalesReportRequestJson} request */
export const getSales = (request) => api(REPORTS, 'GetSalesReport', request, SCAN);

/** @param {{ ends?: LedgerPositionJson[], timeZone?: string }} props */
export const EndsHint = ({ ends = [], timeZone = '' }) =>
  html`<p class="hint">${t.ends(ends.map(({ group, number: last = '0' }) => `${group}/${last}`).join(', '), timeZone)}</p>`;

/** @param {{ value: number, max: number }} props only a picture of the figure beside it */
export const Share = ({ value, max }) =>
  html`<progress class="share" aria-hidden="true" value=${Math.max(0, value)} max=${max || 1}></progress>`;

/**
 * @param {SalesRowJson} row
 * @param {boolean} isByChannel
 */
function rowName({ event, run, eventCount, category, kindDisplayName, period, channel, subscription }, isByChannel) {
  if (channel)
    return html`${Reflect.get(t.channels, channel)}<small>${subscription ? t.subscribers : t.singleBuyers}</small>`;
  if (event && !event.name) return t.ofOrders;
  if (run)
    return html`<bdi>${event?.displayName}</bdi><small>${e.dates(eventCount)} · ${event?.venueDisplayName}</small>`;
  if (event) return html`<bdi>${event.displayName}</bdi><small>${when(event.startTime, event.timeZone)}</small>`;
  if (category === undefined) return isByChannel ? t.noChannel : periodText(period);
  return html`<bdi>${category}</bdi><small>${kindDisplayName || t.fullPrice}</small>`;
}

/**
 * The rows of a report in one currency.
 *
 * @param {{ title: string, report: CurrencyReportJson, rows?: SalesRowJson[], extra?: Column<SalesRowJson> }} props
 *   with `rows` it shows only those, and no totals
 */
export function SalesTable({ title, report, rows, extra }) {
  const shown = rows ?? report.rows ?? [];
  const max = Math.max(...shown.map((row) => nanos(row.totals?.sales)));
  /** @type {(title: string, figure: (totals: LedgerTotalsJson) => string, isMinor?: boolean) => Column<SalesRowJson>} */
  const column = (title, figure, isMinor) => ({
    title,
    kind: 'number',
    isMinor,
    cell: (row) => figure(row.totals ?? {}),
    total: rows ? undefined : figure(report.totals ?? {}),
  });
  /** @param {(totals: LedgerTotalsJson) => unknown} has */
  const some = (has) => shown.some(({ totals = {} }) => has(totals));
  /** @type {(Column<SalesRowJson> | false)[]} */
  const columns = [
    { title, cell: (row) => rowName(row, title === t.groupings.channel), total: rows ? undefined : t.total },
    column(t.paid, ({ paidCount = '0' }) => number(paidCount)),
    column(t.free, ({ freeCount = '0' }) => number(freeCount)),
    some((all) => all.imported) &&
      column(
        t.imported,
        (all) => (all.imported ? `${number(all.importedCount ?? 0)} · ${exactMoney(all.imported)}` : ''),
        true,
      ),
    column(t.returned, (all) => number(Number(all.returnedCount ?? 0) - Number(all.exchangedOutCount ?? 0)), true),
    some((all) => all.exchangedInCount || all.exchangedOutCount) &&
      column(
        t.exchanged,
        (all) => t.inAndOut(number(all.exchangedInCount ?? 0), number(all.exchangedOutCount ?? 0)),
        true,
      ),
    some((all) => nanos(all.netDiscounts)) && column(t.discounts, (all) => exactMoney(all.netDiscounts), true),
    {
      ...column(t.sales, ({ sales }) => exactMoney(sales)),
      cell: ({ totals: { sales } = {} }) =>
        html`${!extra && html`<${Share} value=${nanos(sales)} max=${max} />`}<span class="share-figure">${exactMoney(sales)}</span>`,
    },
    extra ?? false,
  ];
  /** @param {SalesRowJson} row */
  const href = ({ run, event }) => (run ? `/office/runs/${run}` : event?.name && `/office/${event.name}/sales`);
  return html`
    <${Table} label="${t.sales}: ${title}, ${report.currencyCode}" rows=${shown} columns=${columns} href=${shown[0]?.event && href} />
    ${some((all) => all.imported) && html`<p class="hint">${t.importedHint}</p>`}
    ${some((all) => all.returnedCount) && html`<p class="hint">${t.isNet}</p>`}`;
}
