/** How lists and pages of the office show people, events and bookings. */

import { standingText } from '../shared/balance.js';
import { isValid, statusOf } from '../shared/booking-status.js';
import { lastPart } from '../shared/ids.js';
import { html } from '../shared/preact.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { describeSeats, isFree } from '../shared/words.js';
import { inArea } from '../staff/area.js';
import { Badge } from '../staff/layout.js';
import { when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { isOutstanding, StandingBadge } from './balance-parts.js';
import { b } from './booking-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { RecordedEventJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { PersonJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {BookingJson & { places?: Map<string | undefined, object> }} PlacedBooking with its plan's seats by id */

const TONES = { STATUS_CHARGING: 'warn', STATUS_RESERVED: 'warn', STATUS_DISPUTED: 'bad', STATUS_REFUNDED: 'bad' };

export const isOrder = (name = '') => name.startsWith('orders/');

/** @param {PersonJson} [person] */
export const nameOf = ({ displayName, email, erased } = {}) => displayName || email || (erased ? b.erased : b.unknown);

/** @param {{ person?: PersonJson }} props */
export const PersonName = ({ person = {} }) =>
  person.displayName || person.email
    ? html`<bdi>${nameOf(person)}</bdi>${person.displayName && html`<small>${person.email}</small>`}`
    : html`<span class="hint">${nameOf(person)}</span>`;

/** @param {{ event?: RecordedEventJson }} props */
export const EventName = ({ event = {} }) =>
  html`<bdi>${event.displayName}</bdi><small>${when(event.startTime, event.timeZone)}</small>`;

/**
 * "Stalls, row D, seat 7"; its id if the plan does not have it.
 *
 * @param {PlacedBooking} booking
 * @param {string} [seat] its name
 */
export function seatText(booking, seat = '') {
  const place = booking.places?.get(lastPart(seat));
  return place ? describeSeats([place])[0] : lastPart(seat);
}

/** @type {(booking: PlacedBooking, seats: (string | undefined)[]) => string[]} one text for each row */
export function seatsText(booking, seats) {
  const places = seats.flatMap((seat = '') => booking.places?.get(lastPart(seat)) ?? []);
  return places.length === seats.length ? seatRanges(places) : seats.map((seat) => seatText(booking, seat));
}

/** @type {(booking: BookingJson, seat?: string) => NonNullable<BookingJson['tickets']>[number] | undefined} */
export const ticketOf = ({ tickets = [] }, seat = '') => tickets.find(({ name }) => lastPart(name) === lastPart(seat));

/** Valid tickets are known by their money. @param {BookingJson} booking */
const showsStanding = (booking) =>
  isValid(booking) &&
  (isOutstanding(booking.balance) ||
    (statusOf(booking) === 'STATUS_CONFIRMED' && !isFree(booking.total) && Boolean(standingText(booking.balance))));

/** @param {BookingJson} booking */
export function stateText(booking) {
  if (showsStanding(booking)) return standingText(booking.balance);
  const status = statusOf(booking);
  return status === 'STATUS_CONFIRMED' && isFree(booking.total) ? b.given : Reflect.get(b.statuses, status);
}

/** @param {{ booking: BookingJson }} props */
export function BookingBadge({ booking }) {
  const standing = html`<${StandingBadge} balance=${booking.balance} />`;
  if (showsStanding(booking)) return standing;
  return html`<${Badge} tone=${isValid(booking) ? 'good' : Reflect.get(TONES, statusOf(booking))}>${stateText(booking)}<//> ${isOutstanding(booking.balance) && standing}`;
}

/** @returns {Record<'number' | 'total' | 'state', Column<{ booking?: BookingJson }>>} */
export const bookingColumns = () => ({
  number: { title: b.number, cell: ({ booking }) => html`<span class="booking-number">${booking?.number}</span>` },
  total: {
    title: b.total,
    kind: 'number',
    isMinor: true,
    cell: ({ booking }) => booking?.total && exactMoney(booking.total),
  },
  state: { title: b.state, cell: ({ booking = {} }) => html`<${BookingBadge} booking=${booking} />` },
});

/** @param {{ booking?: BookingJson }} row */
export const bookingPath = ({ booking }) => inArea(booking?.name);
