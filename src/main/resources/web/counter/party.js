/** Keeps together a party whose tickets are in several bookings of one purchase. */
import { api } from '../staff/api.js';
import { FULL } from './kind-counts.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Wish } from './seat-choice.js' */

/** Returns the purchase's other bookings with tickets for the same performance. @type {(old: BookingJson, event: string) => Promise<BookingJson[]>} */
export async function restOfParty(old, event) {
  const members = (old.balance?.members ?? []).filter(({ name }) => name !== old.name && name?.startsWith(`${event}/`));
  const all = await Promise.all(members.map(({ name }) => api('booking.BookingService', 'GetBooking', { name })));
  return all.filter(({ actions }) => actions?.includes('ACTION_EXCHANGE_PAY_LATER'));
}

/** Asks for one more ticket of a booking's most frequent kind. @type {(booking: BookingJson, sale: Sale) => Wish} */
export function oneMore({ lines = [] }, sale) {
  const valid = lines.filter(({ returned }) => !returned).map(({ sold = {} }) => sold);
  const count = (kindId = '') => valid.filter((sold) => sold.kindId === kindId).length;
  const [{ seat = '', kindId = FULL } = {}] = [...valid].sort((a, b) => count(b.kindId) - count(a.kindId));
  const area = sale.seatsOf([seat])[0]?.standingArea;
  return { counts: { [kindId]: 1 }, seats: [], standing: area ? { [area]: 1 } : {} };
}

/** Returns the free ordinary seats of a category, or else at a party's prices, from the closest. Its rows are preferred. @type {(sale: Sale, party: number[], category: string) => number[]} */
export function freeSeatsNear(sale, party, category) {
  const { seats, numbered, x, y, rows, pitch, price } = sale.plan;
  const inRows = new Set(
    rows.flatMap((/** @type {{ seats: number[] }} */ row) =>
      party.some((own) => row.seats.includes(own)) ? row.seats : [],
    ),
  );
  const distance = (seat = 0) =>
    Math.min(...party.map((own) => Math.hypot(x[seat] - x[own], y[seat] - y[own]))) +
    (inRows.has(seat) ? 0 : 2 * pitch);
  return [...Array(numbered).keys()]
    .filter(
      (seat) =>
        sale.isFree(seat) &&
        !seats[seat].access &&
        (category ? seats[seat].category === category : party.some((own) => price[own] === price[seat])),
    )
    .map((seat) => [seat, distance(seat)])
    .sort(([, one], [, other]) => one - other)
    .map(([seat]) => seat);
}
