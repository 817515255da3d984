/** What buyers are owed, and whether the books agree with the payment provider. */

import { UnlessUnanswered } from '../counter/frame.js';
import { useSettleColumn } from '../counter/settle.js';
import { useAction } from '../shared/action.js';
import { useLive } from '../shared/live.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { isFree, number } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { Badge, Card, Empty, Figures, Loaded, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { exactMoney } from './amounts.js';
import { EventName, PersonName } from './booking-parts.js';
import { b } from './booking-words.js';
import { Downloads } from './downloads.js';
import { explainFailure, f, ResendButton } from './failed-refunds.js';
import { LostPayments } from './lost-payments.js';
import { StuckSettlements } from './order-credits.js';
import { REPORTS, SCAN } from './report-parts.js';
import { t } from './report-words.js';
import { byPurchase } from './subscription-rows.js';

/** @import { ReconcilePaymentsResponse_DifferenceJson, ReconcilePaymentsResponseJson } from '@api/payment/v1/payment_service_pb.js' */
/** @import { OwedItemJson, OwedReportJson, OwedTotalsJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {keyof typeof t.kinds} Kind */

const RECONCILE_MS = 3_600_000;
const TONES = { KIND_RETURNED_BY_BANK: 'bad', KIND_AT_COUNTER: 'warn' };

/** @param {OwedTotalsJson} totals */
function figuresOf({ total, pending, returnedByBank, atCounter, atSite }) {
  /** @type {[Kind, typeof total][]} */
  const parts = [
    ['KIND_PENDING', pending],
    ['KIND_RETURNED_BY_BANK', returnedByBank],
    ['KIND_AT_COUNTER', atCounter],
  ];
  if (!isFree(atSite)) parts.push(['KIND_AT_SITE', atSite]);
  return [
    { label: t.total, value: exactMoney(total) },
    ...parts.map(([kind, amount]) => ({ label: t.kinds[kind], value: exactMoney(amount), hint: t.kindHints[kind] })),
  ];
}

/** @typedef {OwedItemJson & { kinds: string[] }} Row all that one purchase owes */

/** @param {OwedItemJson} item */
const memberOf = ({ booking, balance }) => ({ name: booking, balance });

/** @type {(items: OwedItemJson[]) => Row[]} */
const rowsOf = (items) =>
  byPurchase(items, memberOf).map((all) => ({
    ...all[0],
    amount: all[0].balance?.owed ?? all[0].amount,
    refundedEvents: [
      ...new Map(all.flatMap(({ refundedEvents = [] }) => refundedEvents).map((each) => [each.name, each])).values(),
    ],
    kinds: [...new Set(all.map(({ kind = '' }) => kind))],
    resendable: all.some(({ resendable }) => resendable),
    failureReasons: [...new Set(all.flatMap(({ failureReasons = [] }) => failureReasons))],
  }));

/** Names the events that money is owed for. An order may also owe for none, as for a gift. @param {{ events: NonNullable<OwedItemJson['event']>[] }} props */
const Cause = ({ events }) =>
  events.length === 0
    ? t.ofOrder
    : html`<${EventName} event=${events[0]} />${events.length > 1 && html`<small>${t.moreEvents(events.length - 1)}</small>`}`;

export const OwedPage = () => html`<${UnlessUnanswered}><${Owed} /><//>`;

function Owed() {
  const state = useLive(() => api(REPORTS, 'GetOwedReport', {}, SCAN), []);
  const settle = useSettleColumn(state.reload);
  /** @type {Column<Row>[]} */
  const columns = [
    { title: b.number, cell: (item) => html`<span class="booking-number">${item.bookingNumber}</span>` },
    { title: b.buyer, cell: (item) => html`<${PersonName} person=${item.buyer} />` },
    {
      title: b.event,
      isMinor: true,
      cell: ({ event, refundedEvents = [] }) =>
        html`<${Cause} events=${refundedEvents.length > 0 ? refundedEvents : event?.name ? [event] : []} />`,
    },
    {
      title: t.why,
      cell: ({ kinds, ...failure }) => html`
        ${kinds.map((kind) => html`<${Badge} tone=${Reflect.get(TONES, kind)}>${Reflect.get(t.kinds, kind)}<//> `)}
        ${kinds.includes('KIND_RETURNED_BY_BANK') && html`<small>${explainFailure(failure)}</small>`}`,
    },
    { title: t.amount, kind: 'number', cell: (item) => exactMoney(item.amount) },
    { ...settle.column, cell: (item) => settle.column.cell({ booking: memberOf(item) }) },
  ];
  /** @param {OwedReportJson} report */
  const show = ({ totals = [], vouchers = [], items = [], omittedCount }) => html`
    ${totals.map((each) => html`<${Figures} figures=${figuresOf(each)} />`)}
    ${vouchers.length > 0 && html`<${Figures} figures=${vouchers.map(({ count = '0', balance }) => ({ label: `${t.openVouchers}: ${number(count)}`, value: exactMoney(balance) }))} />`}
    <${Table} label=${t.owed} rows=${rowsOf(items)} columns=${columns} href=${(/** @type {OwedItemJson} */ item) => `/office/${item.booking}`}
      empty=${html`<${Empty} title=${t.nothingOwed} text=${t.nothingOwedText} />`} />
    ${omittedCount && html`<p class="hint">${t.omitted(number(omittedCount))}</p>`}`;
  const resendable = (state.value?.totals ?? []).map((each) => each.resendable).filter((each) => !isFree(each));
  /** @param {string} text */
  const onDone = (text) => {
    notify(text);
    state.reload();
  };
  return html`
    <${PageHeader} title=${t.owed} text=${t.owedText}>
      ${hasRole('FINANCE') && resendable.length > 0 && html`<${ResendButton} label=${f.resendAll} request=${{ all: true }} amounts=${resendable} onDone=${onDone} />`}
      <${Downloads} what=${t.owed} request=${{ owed: {} }} />
    <//>
    ${hasRole('FINANCE', 'BOX_OFFICE') && html`<${LostPayments} />`}
    ${hasRole('FINANCE') && html`<${StuckSettlements} />`}
    <${Loaded} state=${state}>${show}<//>
    ${settle.dialog}
    ${hasRole('FINANCE') && html`<${Reconciliation} />`}`;
}

function Reconciliation() {
  const [result, setResult] = useState(/** @type {ReconcilePaymentsResponseJson | undefined} */ (undefined));
  const { run, isBusy, error } = useAction(async () => {
    setResult(undefined);
    const limits = { timeoutMs: RECONCILE_MS, attemptMs: RECONCILE_MS, isOnce: true };
    setResult(await api('payment.PaymentService', 'ReconcilePayments', {}, limits));
  });
  return html`
    <${Card} title=${t.reconcile} text=${t.reconcileText}
      actions=${html`<button class="primary" aria-busy=${isBusy} onClick=${run}>${t.reconcile}</button>`}>
      ${isBusy && html`<p class="hint" role="status">${t.reconciling}</p>`}
      <${Problem} error=${error} />
      ${result && html`<${Findings} ...${result} />`}
    <//>`;
}

/** @param {ReconcilePaymentsResponseJson} result */
function Findings({
  paymentCount = 0,
  bookingCount = 0,
  madeBookingCount = bookingCount,
  bookedSeatCount = 0,
  differences = [],
  omittedDifferenceCount = 0,
}) {
  const count = differences.length + omittedDifferenceCount;
  /** @type {Column<ReconcilePaymentsResponse_DifferenceJson>[]} */
  const columns = [
    {
      title: t.finding,
      cell: (each) => html`<span lang="en">${each.description}<small>${each.meaning}</small></span>`,
    },
    {
      title: t.subject,
      cell: ({ name = '' }) =>
        /\/bookings\/|^(orders|vouchers)\//.test(name) ? html`<a href="/office/${name}">${name}</a>` : name,
    },
  ];
  return html`
    <${Note} tone=${count === 0 ? 'question' : undefined} title=${count === 0 ? t.agrees : t.differences(number(count))}>
      <p>${t.compared(number(paymentCount), number(madeBookingCount), number(bookedSeatCount))}</p>
    <//>
    ${count > 0 && html`<${Table} label=${t.finding} rows=${differences} columns=${columns} />`}`;
}
