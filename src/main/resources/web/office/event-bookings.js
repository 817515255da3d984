/** An event's bookings in the order of their sale, and its door list by name. */
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { number } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Switch, TextField } from '../staff/fields.js';
import { Badge, Loaded } from '../staff/layout.js';
import { Table, usePaged } from '../staff/table.js';
import { when } from '../staff/words.js';
import { bookingColumns, bookingPath, PersonName } from './booking-parts.js';
import { b } from './booking-words.js';
import { Downloads } from './downloads.js';
import { REPORTS, SCAN } from './report-parts.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { EventBookingJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { DoorListJson, DoorPartyJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @param {{ event: EventJson }} props */
export function EventBookings({ event }) {
  const [list, setList] = useState('bookings');
  const isDoor = list === 'door';
  return html`
    <div class="card-header screen-only">
      <${Switch} label=${b.showAs} value=${list} onChange=${setList} options=${Object.entries({ bookings: b.bookings, door: b.doorList })} />
      <div class="cluster">
        ${isDoor && html`<button class="quiet" onClick=${() => print()}>${b.print}</button>`}
        <${Downloads} what=${isDoor ? b.doorList : b.bookings} request=${isDoor ? { doorList: { name: event.name } } : { bookings: event.name }} />
      </div>
    </div>
    <${isDoor ? DoorList : Bookings} event=${event} />`;
}

/** @param {{ event: EventJson }} props */
function Bookings({ event }) {
  const bookings = usePaged(
    async (pageToken) => {
      const page = await api('ledger.LedgerService', 'ListEventBookings', { parent: event.name, pageToken }, SCAN);
      return { rows: page.bookings, nextPageToken: page.nextPageToken };
    },
    [event.name],
  );
  const { number: first, seats, total, state } = bookingColumns();
  /** @type {Column<EventBookingJson>[]} */
  const columns = [
    first,
    {
      title: b.buyer,
      cell: (row) => html`<${PersonName} person=${{ displayName: row.buyerDisplayName, email: row.buyerEmail }} />`,
    },
    { title: b.booked, isMinor: true, cell: ({ booking }) => when(booking?.createTime, event.timeZone) },
    seats,
    total,
    state,
  ];
  return html`<${Table} label=${b.bookings} ...${bookings} columns=${columns} href=${bookingPath} empty=${b.noBookings} />`;
}

/** @param {string} text */
const folded = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/** @type {(party: DoorPartyJson, words: string[]) => boolean} */
function matches({ holder, bookingNumber, tickets = [] }, words) {
  const text = folded(
    [holder?.displayName, holder?.email, bookingNumber, ...tickets.map(({ seatId }) => seatId)].join(' '),
  );
  return words.every((word) => text.includes(word));
}

/** @param {{ event: EventJson }} props */
function DoorList({ event }) {
  const state = useLoaded(() => api(REPORTS, 'GetDoorList', { name: event.name }, SCAN), [event.name]);
  const [filter, setFilter] = useState('');
  /** @param {NonNullable<DoorPartyJson['tickets']>[number]} ticket */
  const seat = ({ seatId, kindDisplayName, needsProof }) =>
    kindDisplayName ? `${seatId} (${kindDisplayName}${needsProof ? `, ${b.needsProof}` : ''})` : seatId;
  /** @param {DoorPartyJson} party */
  const admitted = ({ tickets = [], unpaid }) => {
    const count = tickets.filter(({ redeemTime }) => redeemTime).length;
    if (unpaid) return html`<${Badge} tone="warn">${b.unpaid}<//>`;
    return html`<${Badge} tone=${count === tickets.length ? 'good' : undefined}>${count} / ${tickets.length}<//>`;
  };
  /** @type {Column<DoorPartyJson>[]} */
  const columns = [
    { title: b.holder, cell: ({ holder }) => html`<${PersonName} person=${holder} />` },
    {
      title: b.number,
      isMinor: true,
      cell: ({ bookingNumber }) => html`<span class="booking-number">${bookingNumber}</span>`,
    },
    { title: b.seats, cell: ({ tickets = [] }) => tickets.map(seat).join(', ') },
    { title: b.letIn, kind: 'number', cell: admitted },
  ];
  const words = folded(filter).split(/\s+/);
  /** @param {DoorListJson} list */
  const show = ({ parties = [], ticketCount = 0, admittedCount = 0 }) => html`
    <div class="card-header">
      <p>${b.doorCounts(number(ticketCount), number(admittedCount))}</p>
      <div class="door-filter screen-only">
        <${TextField} type="search" isLabelHidden label=${b.filter} placeholder=${b.filter} value=${filter} onChange=${setFilter} />
      </div>
    </div>
    <${Table} label=${b.doorList} rows=${parties.filter((party) => matches(party, words))} columns=${columns}
      href=${(/** @type {DoorPartyJson} */ party) => `/office/${party.booking}`} empty=${parties.length ? b.nobodyMatches : b.noBookings} />`;
  return html`<${Loaded} state=${state}>${show}<//>`;
}
