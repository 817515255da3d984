/** Keeps together a party whose tickets are in several bookings of one purchase. */
import { offers } from '../shared/booking-status.js';
import { FULL } from './kind-counts.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Wish } from './seat-choice.js' */

/** Returns the night's other bookings that can be exchanged. @param {BookingJson} old read with `includeNight` */
export const restOfParty = ({ night = [] }) => night.filter((each) => offers(each, 'ACTION_EXCHANGE_PAY_LATER'));

/** Asks for one more ticket of a booking's most frequent kind. @type {(booking: BookingJson, sale: Sale) => Wish} */
export function oneMore({ lines = [] }, sale) {
  const valid = lines.filter(({ returned }) => !returned).map(({ sold = {} }) => sold);
  const count = (kindId = '') => valid.filter((sold) => sold.kindId === kindId).length;
  const [{ seat = '', kindId = FULL } = {}] = [...valid].sort((a, b) => count(b.kindId) - count(a.kindId));
  const area = sale.seatsOf([seat])[0]?.standingArea;
  return { counts: { [kindId]: 1 }, seats: [], standing: area ? { [area]: 1 } : {} };
}
