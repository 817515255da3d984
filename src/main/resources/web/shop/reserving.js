/** Makes the hold for a choice of seats. An order has one hold of each event, so more seats join the first. */
import { newRequestId } from '../shared/ids.js';
import { withBuyer } from '../shared/session.js';
import { setChoice } from './choice.js';
import { holdSeats, releaseHold } from './holds.js';

/** @import { BestAvailableJson, FollowsJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

/**
 * @typedef {object} Reservation
 * @property {string[]} seats their names. Of standing places only the number counts.
 * @property {BestAvailableJson} [bestAvailable] in place of `seats`
 * @property {HoldJson} [old] is given up, and the new hold follows it
 * @property {FollowsJson} [follows] what the hold follows if there is no `old`
 * @property {string} [promoCode] by default the code of what the hold follows
 * @property {string} requestId
 */

/** @type {(sale: Sale, reservation: Reservation) => Promise<HoldJson>} */
function createHold(sale, { seats, bestAvailable, follows, promoCode, requestId }) {
  const areaOf = (name = '') => sale.seatsOf([name])[0]?.standingArea;
  const areas = [...new Set(seats.map(areaOf).filter(Boolean))];
  const standing = areas.map((areaId) => ({ areaId, count: seats.filter((name) => areaOf(name) === areaId).length }));
  return holdSeats({
    parent: sale.name,
    ...(bestAvailable ? { bestAvailable } : { hold: { seats: seats.filter((name) => !areaOf(name)) } }),
    ...(areas.length > 0 && { standing }),
    follows,
    promoCode,
    requestId,
  });
}

/**
 * @param {Sale} sale
 * @param {Reservation & { joins?: boolean }} reservation with `joins`, the seats of `old` stay, also after a refusal
 * @returns {Promise<{ name?: string }>} the new hold, or the booking if the one to replace was paid meanwhile
 */
export async function reserve(sale, { joins, ...wanted }) {
  const { old, seats } = wanted;
  /** @type {string[]} */
  let kept = [];
  let { follows } = wanted;
  try {
    return await withBuyer(async () => {
      const released = old?.name ? await releaseHold(old.name) : {};
      const paid = released.state === 'STATE_BOOKED' && released.booking;
      if (paid && !joins) return paid;
      kept = (joins && !paid && old?.seats) || [];
      if (released.state === 'STATE_ENDED') follows = { hold: released.name };
      return createHold(sale, { ...wanted, follows, seats: [...kept, ...seats] });
    });
  } catch (refusal) {
    if (kept.length > 0) {
      await createHold(sale, { seats: kept, follows, requestId: newRequestId() }).catch(() =>
        setChoice({ event: sale.name, seats: [...kept, ...seats] }),
      );
    }
    throw refusal;
  }
}
