/** Finds a booking: among the reservations and payouts that wait, or by its number. */
import { allPages, listEvents } from '../office/catalog.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded } from '../shared/store.js';
import { money } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Form, TextField } from '../staff/fields.js';
import { Card, Loaded } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { matches, useFirstControl } from './parts.js';
import { COUNTER, counterPath } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {BookingJson & { customer?: string, email?: string, event?: EventJson }} Row */

const ALL_EVENTS = 'events/-';
const PAGE_SIZE = 1000;
/** More are found by typing. */
const MAX_SHOWN = 200;
const BOOKING_NUMBER = /^\w{4}[\s-]*\w{4}$/;

export const CounterBookingsPage = () => html`<${CounterFrame} tab="bookings">${() => html`<${Waiting} />`}<//>`;

function Waiting() {
  const loaded = useLoaded(loadWaiting, []);
  return html`<${Loaded} state=${loaded}>${(/** @type {Row[][]} */ [reservations, payouts]) => html`<${Finder} ...${{ reservations, payouts }} />`}<//>`;
}

async function loadWaiting() {
  const events = new Map((await listEvents({})).map((event) => [event.name, event]));
  /** @type {(method: 'ListReservations' | 'ListPayoutsDue') => Promise<Row[]>} */
  const list = async (method) => {
    const pages = await allPages((pageToken) =>
      api(COUNTER, method, { parent: ALL_EVENTS, pageSize: PAGE_SIZE, pageToken }),
    );
    return pages
      .flatMap(({ bookings = [] }) => bookings)
      .map(({ booking, customerDisplayName: customer, customerEmail: email }) => ({
        ...booking,
        customer,
        email,
        event: events.get(booking?.name?.split('/bookings/')[0]),
      }))
      .sort((a, b) => `${a.event?.startTime} ${a.customer}`.localeCompare(`${b.event?.startTime} ${b.customer}`));
  };
  return Promise.all([list('ListReservations'), list('ListPayoutsDue')]);
}

/** @param {string} number */
async function findByNumber(number) {
  if (!BOOKING_NUMBER.test(number)) return undefined;
  const pages = await allPages((pageToken) =>
    api('ledger.LedgerService', 'ListEventBookings', { parent: ALL_EVENTS, number, pageToken }),
  ).catch((error) => {
    if (error.code !== 'invalid_argument') throw error;
    return [];
  });
  return pages.flatMap(({ bookings = [] }) => bookings)[0]?.booking;
}

/** @param {{ reservations: Row[], payouts: Row[] }} props */
function Finder({ reservations, payouts }) {
  const [text, setText] = useState('');
  const [missing, setMissing] = useState('');
  const { ref } = useFirstControl();
  const [reserved, owed] = [reservations, payouts].map((rows) =>
    rows.filter((row) => matches(text, row.customer, row.email, row.number, row.event?.displayName)),
  );
  const search = async () => {
    const shown = [...reserved, ...owed];
    const found = shown.length === 1 ? shown[0] : await findByNumber(text.trim());
    if (found) navigate(counterPath(found));
    else if (shown.length === 0) setMissing(text);
  };
  /** @type {(Column<Row>)[]} */
  const columns = [
    { title: t.booking, cell: ({ number }) => number },
    { title: t.customer, cell: ({ customer, email }) => html`<bdi>${customer || email}</bdi>` },
    {
      title: t.event,
      isMinor: true,
      cell: ({ event }) =>
        html`<bdi>${event?.displayName}</bdi><small>${when(event?.startTime, event?.timeZone)}</small>`,
    },
    { title: t.amount, kind: 'number', cell: ({ counter }) => money(counter?.paymentDue ?? counter?.payoutDue) },
  ];
  /** @type {Column<Row>} */
  const payBy = {
    title: t.payBy,
    isMinor: true,
    cell: ({ counter, event }) => when(counter?.payByTime, event?.timeZone),
  };
  return html`
    <div class="counter-find" ref=${ref}>
      <${Form} action=${search} label=${t.search}><${TextField} label=${t.find} name="find" type="search" value=${text} onChange=${setText} /><//>
      <p role="status">${missing && missing === text && t.notFound}</p>
    </div>
    <${Card} title=${t.reservations}>
      <${Table} label="${t.bookings}: ${t.reservations}" columns=${columns.toSpliced(3, 0, payBy)} rows=${reserved.slice(0, MAX_SHOWN)} href=${counterPath} empty=${t.noReservations} />
    <//>
    <${Card} title=${t.payouts}>
      <${Table} label="${t.bookings}: ${t.payouts}" columns=${columns} rows=${owed.slice(0, MAX_SHOWN)} href=${counterPath} empty=${t.noPayouts} />
    <//>`;
}
