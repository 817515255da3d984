/** Proposes the ticket by which a party grows. */
import { FULL } from './kind-counts.js';
import { placeOf } from './seat-choice.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Wish } from './seat-choice.js' */

/** Asks for one more ticket of a booking's most frequent kind. @type {(booking: BookingJson, sale: Sale) => Wish} */
export function oneMore({ lines = [] }, sale) {
  const valid = lines.filter(({ returned }) => !returned).map(({ sold = {} }) => sold);
  const count = (kindId = '') => valid.filter((sold) => sold.kindId === kindId).length;
  const [{ seat = '', kindId = FULL } = {}] = [...valid].sort((a, b) => count(b.kindId) - count(a.kindId));
  const place = placeOf(sale, seat, kindId);
  return sale.plan.seats[place.seat]?.standingArea ? { party: [place] } : { party: [], counts: { [kindId]: 1 } };
}
