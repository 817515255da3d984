/** Keeps together a party whose tickets are in several bookings of one purchase. */
import { api } from '../staff/api.js';
import { wishOf } from './old-wish.js';

/** @import { BookingJson, BookingLineJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Wish } from './seat-choice.js' */

/** Returns the purchase's other bookings with tickets for the same performance. @type {(old: BookingJson, event: string) => Promise<BookingJson[]>} */
export async function restOfParty(old, event) {
  const members = (old.balance?.members ?? []).filter(({ name }) => name !== old.name && name?.startsWith(`${event}/`));
  const all = await Promise.all(members.map(({ name }) => api('booking.BookingService', 'GetBooking', { name })));
  return all.filter(({ actions }) => actions?.includes('ACTION_EXCHANGE_PAY_LATER'));
}

/** Returns one line of the booking's most frequent kind, as a list. @param {BookingJson} booking */
export function usualTicket({ lines = [] }) {
  const valid = lines.filter(({ returned }) => !returned);
  const count = (kindId = '') => valid.filter(({ sold }) => sold?.kindId === kindId).length;
  return [...valid].sort((a, b) => count(b.sold?.kindId) - count(a.sold?.kindId)).slice(0, 1);
}

/** Asks for tickets like these lines, beside a party's seats. @type {(lines: BookingLineJson[], party: string[], sale: Sale) => Wish} */
export function wishBeside(lines, party, sale) {
  const wish = wishOf({ lines }, sale, true);
  const near = sale.indexesOf(party).filter((/** @type {number} */ seat) => seat < sale.plan.numbered);
  return near.length > 0 ? { counts: wish.counts, seats: [], standing: {}, near } : wish;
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
