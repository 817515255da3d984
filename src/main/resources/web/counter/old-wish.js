/** The seats that the counter proposes when a booking changes. */
import { loadHall } from '../office/hall-places.js';
import { lastPart } from '../shared/ids.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Wish } from './seat-choice.js' */

/** The category of a subscription's date; undefined for another booking. @type {(old: BookingJson, event: string) => Promise<string | undefined>} */
export async function categoryOf(old, event) {
  const hall = old.subscription ? await loadHall(event) : undefined;
  return Object(hall?.places?.get(lastPart(old.seats?.[0]))).category;
}

/**
 * The booking's kinds and places. At another date: the same places if they are free, or else the best.
 * A subscription's date stays in its category, if the other date has that.
 *
 * @type {(old: BookingJson, sale: Sale, moves: boolean, category?: string) => Wish}
 */
export function wishOf({ lines = [] }, sale, moves, category) {
  /** @type {Wish} */
  const wish = { counts: {}, seats: [], standing: {}, kinds: new Map() };
  const isOfCategory = (/** @type {{ category?: string } | undefined} */ seat) => seat?.category === category;
  const keepsCategory = moves && category && sale.plan.seats.slice(0, sale.plan.numbered).some(isOfCategory);
  let isPossible = true;
  for (const { sold: { seat = '', kindId = '' } = {} } of lines.filter(({ returned }) => !returned)) {
    wish.counts[kindId] = (wish.counts[kindId] ?? 0) + 1;
    const [index = -1] = sale.indexesOf([seat.replace(/.*(?=\/seats\/)/, sale.name)]);
    const area = sale.plan.seats[index]?.standingArea;
    if (area) wish.standing[area] = (wish.standing[area] ?? 0) + 1;
    else wish.seats.push(index);
    wish.kinds?.set(index, kindId);
    isPossible &&= index >= 0 && Boolean(!moves || area || sale.isFree(index));
  }
  if (keepsCategory) wish.category = category;
  if (keepsCategory && wish.seats.length > 0) isPossible &&= isOfCategory(sale.plan.seats[wish.seats[0]]);
  return isPossible ? wish : { counts: wish.counts, seats: [], standing: {}, category: wish.category };
}
