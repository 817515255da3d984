/** The reservations, orders and payouts that wait. */

import { moneyOrDash } from '../office/amounts.js';
import { EventName, isOrder } from '../office/booking-parts.js';
import { useEvents } from '../office/catalog.js';
import { explainFailure, f } from '../office/failed-refunds.js';
import { OpenOrders } from '../office/order-parts.js';
import { REPORTS, SCAN } from '../office/report-parts.js';
import {
  byPurchase,
  eventOf,
  foldSubscriptions,
  rowPath,
  subscriptionActions,
  useSubscriptionCell,
} from '../office/subscription-rows.js';
import { useLive } from '../shared/live.js';
import { html, useMemo, useState } from '../shared/preact.js';
import { w } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Card } from '../staff/layout.js';
import { Table, useWholeList } from '../staff/table.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { useSettleColumn } from './settle.js';
import { COUNTER } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {{ booking?: BookingJson, dateCount?: number, customer?: string, email?: string, event?: EventJson, failure?: string }} Row */

const ALL_EVENTS = 'events/-';
const PAGE_SIZE = 1000;
/** More are found by the search. */
const MAX_SHOWN = 200;

export const CounterBookingsPage = () => html`<${CounterFrame} title=${t.bookings}>${() => html`<${Waiting} />`}<//>`;

/**
 * The rows are ordered by the start of their events, so the list is partial until it has all events too.
 *
 * @param {'ListReservations' | 'ListPayoutsDue'} method
 * @param {ReturnType<typeof useEvents>} events
 */
function useWaiting(method, events) {
  const list = useWholeList(async (pageToken) => {
    const page = await api(COUNTER, method, { parent: ALL_EVENTS, pageSize: PAGE_SIZE, pageToken });
    return { rows: page.bookings, nextPageToken: page.nextPageToken };
  }, []);
  /** @type {Row[] | undefined} */
  const rows = useMemo(() => {
    if (!list.rows || !events.rows) return undefined;
    const byName = new Map(events.rows.map((event) => [event.name, event]));
    const sorted = list.rows
      .map(({ booking, customerDisplayName: customer, customerEmail: email }) => ({
        booking,
        customer,
        email,
        event: byName.get(eventOf(booking)),
      }))
      .sort((a, b) => `${a.event?.startTime} ${a.customer}`.localeCompare(`${b.event?.startTime} ${b.customer}`));
    return foldSubscriptions(byPurchase(sorted, (row) => row.booking).map(([first]) => first));
  }, [list.rows, events.rows]);
  const isPartial = list.isPartial || (events.isPartial && list.rows?.length !== 0);
  const reload = events.error ? events.reload : list.reload;
  return { rows, isPartial, error: list.error ?? events.error, reload, readMs: list.readMs };
}

/** The buyer of a refund that has failed is told to ask the box office. @returns {Promise<Row[]>} */
async function loadFailedRefunds() {
  const { items = [] } = await api(REPORTS, 'GetOwedReport', {}, SCAN);
  return items
    .filter(({ kind }) => kind === 'KIND_RETURNED_BY_BANK')
    .map((item) => ({
      booking: { name: item.booking, number: item.bookingNumber, balance: item.balance },
      customer: item.buyer?.displayName,
      email: item.buyer?.email,
      event: item.event,
      failure: explainFailure(item),
    }));
}

/** What waits to be paid out, with each purchase once. @param {ReturnType<typeof useEvents>} events */
function useOwed(events) {
  const due = useWaiting('ListPayoutsDue', events);
  const failed = useLive(loadFailedRefunds, []);
  const known = failed.value && due.rows && [...failed.value, ...due.rows];
  return {
    ...due,
    rows: known && byPurchase(known, (row) => row.booking).map((all) => all.find(({ failure }) => failure) ?? all[0]),
    error: due.error ?? failed.error,
    reload: () => Promise.all([due.reload(), failed.reload()]),
  };
}

function Waiting() {
  const events = useEvents();
  const reserved = useWaiting('ListReservations', events);
  const due = useOwed(events);
  const reservations = reserved.rows ?? [];
  // What one booking owes may only lower what its purchase has to pay.
  const payouts = (due.rows ?? []).filter(({ booking }) => booking?.balance?.standing !== 'STANDING_TO_PAY');
  const [turn, setTurn] = useState(0);
  const settle = useSettleColumn(() => {
    reserved.reload();
    due.reload();
    setTurn((last) => last + 1);
  });
  const isPartial = reserved.isPartial || due.isPartial;
  const subscriptionCell = useSubscriptionCell([...reservations, ...payouts]);
  /** @type {(Column<Row>)[]} */
  const columns = [
    { title: t.booking, cell: ({ booking, dateCount }) => (dateCount ? w.subscription : booking?.number) },
    {
      title: t.customer,
      cell: ({ customer, email, failure }) =>
        html`<bdi>${customer || email}</bdi>${failure && html`<small>${f.failed}. ${failure}</small>`}`,
    },
    {
      title: t.event,
      isMinor: true,
      cell: (row) => {
        if (row.dateCount) return isPartial ? '…' : subscriptionCell(row);
        return isOrder(row.booking?.name) ? t.order : html`<${EventName} event=${row.event} />`;
      },
    },
    {
      title: t.amount,
      kind: 'number',
      cell: ({ booking: { balance } = {} }) => moneyOrDash(balance?.owed ?? balance?.toPay),
    },
  ];
  /** @type {Column<Row>} */
  const payBy = {
    title: t.payBy,
    isMinor: true,
    cell: ({ booking, event }) => (!event && isPartial ? '…' : when(booking?.balance?.payByTime, event?.timeZone)),
  };
  return html`
    ${Math.max(reservations.length, payouts.length) > MAX_SHOWN && html`<p class="hint">${t.onlyFirst(MAX_SHOWN)}</p>`}
    <${Card} title=${t.reservations}>
      <${Table} label="${t.bookings}: ${t.reservations}" columns=${[...columns.toSpliced(3, 0, payBy), subscriptionActions(reservations)]} ...${reserved} rows=${reserved.rows?.slice(0, MAX_SHOWN)} href=${rowPath} empty=${t.noReservations} />
    <//>
    <${OpenOrders} key=${turn} />
    <${Card} title=${t.payouts}>
      <${Table} label="${t.bookings}: ${t.payouts}" columns=${[...columns, settle.column]} ...${due} rows=${due.rows && payouts.slice(0, MAX_SHOWN)} href=${rowPath} empty=${t.noPayouts} />
    <//>
    ${settle.dialog}`;
}
