/** The reservations, orders and payouts that wait. */

import { moneyOrDash } from '../office/amounts.js';
import { EventName, isOrder } from '../office/booking-parts.js';
import { allPages, listEvents } from '../office/catalog.js';
import { OpenOrders } from '../office/order-parts.js';
import {
  byPurchase,
  eventOf,
  foldSubscriptions,
  rowPath,
  subscriptionActions,
  useSubscriptionCell,
} from '../office/subscription-rows.js';
import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Card, Loaded } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { useSettleColumn } from './settle.js';
import { COUNTER } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {{ booking?: BookingJson, dateCount?: number, customer?: string, email?: string, event?: EventJson }} Row */

const ALL_EVENTS = 'events/-';
const PAGE_SIZE = 1000;
/** More are found by the search. */
const MAX_SHOWN = 200;

export const CounterBookingsPage = () => html`<${CounterFrame} title=${t.bookings}>${() => html`<${Waiting} />`}<//>`;

function Waiting() {
  const loaded = useLoaded(loadWaiting, []);
  return html`<${Loaded} state=${loaded}>${(/** @type {Row[][]} */ [reservations, payouts]) => html`<${Lists} ...${{ reservations, payouts }} reload=${loaded.reload} />`}<//>`;
}

async function loadWaiting() {
  const events = new Map((await listEvents({})).map((event) => [event.name, event]));
  /** @type {(method: 'ListReservations' | 'ListPayoutsDue') => Promise<Row[]>} */
  const list = async (method) => {
    const pages = await allPages((pageToken) =>
      api(COUNTER, method, { parent: ALL_EVENTS, pageSize: PAGE_SIZE, pageToken }),
    );
    const rows = pages
      .flatMap(({ bookings = [] }) => bookings)
      .map(({ booking, customerDisplayName: customer, customerEmail: email }) => ({
        booking,
        customer,
        email,
        event: events.get(eventOf(booking)),
      }))
      .sort((a, b) => `${a.event?.startTime} ${a.customer}`.localeCompare(`${b.event?.startTime} ${b.customer}`));
    return foldSubscriptions(byPurchase(rows, (row) => row.booking).map(([first]) => first));
  };
  const [reservations, payouts] = await Promise.all([list('ListReservations'), list('ListPayoutsDue')]);
  // What one booking owes may only lower what its purchase has to pay.
  return [reservations, payouts.filter(({ booking }) => booking?.balance?.standing !== 'STANDING_TO_PAY')];
}

/** @param {{ reservations: Row[], payouts: Row[], reload: () => void }} props */
function Lists({ reservations, payouts, reload }) {
  const settle = useSettleColumn(reload);
  const subscriptionCell = useSubscriptionCell([...reservations, ...payouts]);
  /** @type {(Column<Row>)[]} */
  const columns = [
    { title: t.booking, cell: ({ booking, dateCount }) => (dateCount ? w.subscription : booking?.number) },
    { title: t.customer, cell: ({ customer, email }) => html`<bdi>${customer || email}</bdi>` },
    {
      title: t.event,
      isMinor: true,
      cell: (row) => {
        if (row.dateCount) return subscriptionCell(row);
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
    cell: ({ booking, event }) => when(booking?.balance?.payByTime, event?.timeZone),
  };
  return html`
    ${Math.max(reservations.length, payouts.length) > MAX_SHOWN && html`<p class="hint">${t.onlyFirst(MAX_SHOWN)}</p>`}
    <${Card} title=${t.reservations}>
      <${Table} label="${t.bookings}: ${t.reservations}" columns=${[...columns.toSpliced(3, 0, payBy), subscriptionActions(reservations)]} rows=${reservations.slice(0, MAX_SHOWN)} href=${rowPath} empty=${t.noReservations} />
    <//>
    <${OpenOrders} />
    <${Card} title=${t.payouts}>
      <${Table} label="${t.bookings}: ${t.payouts}" columns=${[...columns, settle.column]} rows=${payouts.slice(0, MAX_SHOWN)} href=${rowPath} empty=${t.noPayouts} />
    <//>
    ${settle.dialog}`;
}
