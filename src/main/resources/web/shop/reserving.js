/** Makes the hold for a choice of seats. An order has one hold of each event, so more seats join the first. */
import { newRequestId } from '../shared/ids.js';
import { call } from '../shared/rpc.js';
import { withBuyer } from '../shared/session.js';
import { setChoice } from './choice.js';
import { oldKinds } from './extras.js';
import { releaseHold } from './holds.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

/**
 * @typedef {object} Reservation
 * @property {string[]} seats their names. Of standing places only the number counts.
 * @property {HoldJson} [old] is given up; its seats keep their kinds
 * @property {string} [promoCode] by default that of `old`
 * @property {string} requestId
 */

/**
 * Gives the seats without a kind those of the tickets that are traded in, where the event sells them.
 *
 * @type {(sale: Sale, names: string[], kept: (string | undefined)[]) => string[]}
 */
function withTradedKinds(sale, names, kept) {
  const left = [...oldKinds()];
  /** @param {(old: (typeof left)[number]) => unknown} fits */
  const take = (fits) => {
    const found = left.findIndex(fits);
    return found < 0 ? undefined : left.splice(found, 1)[0].kindId;
  };
  for (const kindId of kept) if (kindId) take((old) => old.kindId === kindId);
  return sale.seatsOf(names).map(({ category }, i) => {
    const isSold = (/** @type {(typeof left)[number]} */ { kindId }) =>
      kindId === 'full' ||
      sale.event.ticketKinds?.some(
        (kind) => kind.kindId === kindId && !kind.staffOnly && kind.prices?.some((each) => each.category === category),
      );
    return kept[i] ?? take((old) => old.category === category && isSold(old)) ?? take(isSold) ?? 'full';
  });
}

/** @type {(sale: Sale, reservation: Reservation) => Promise<HoldJson>} */
function createHold(sale, { seats, old, promoCode = old?.promoCode, requestId }) {
  const areaOf = (name = '') => sale.seatsOf([name])[0]?.standingArea;
  const numbered = seats.filter((name) => !areaOf(name));
  const areas = [...new Set(seats.map(areaOf).filter(Boolean))];
  const places = areas.map((area) => seats.filter((name) => areaOf(name) === area));
  const tickets = [...(old?.ticketPrices ?? [])];
  const names = [...numbered, ...places.flat()];
  const kept = names.map((name) => {
    const same = tickets.findIndex(({ seat }) => (areaOf(seat) || seat) === (areaOf(name) || name));
    return same >= 0 ? tickets.splice(same, 1)[0].kindId : undefined;
  });
  const kindIds = withTradedKinds(sale, names, kept);
  return call('booking.BookingService', 'CreateHold', {
    parent: sale.name,
    hold: { seats: numbered },
    ...(areas.length > 0 && { standing: areas.map((areaId, i) => ({ areaId, count: places[i].length })) }),
    ...(kindIds.some((kindId) => kindId !== 'full') && { kindIds }),
    ...(promoCode && { promoCode }),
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
  try {
    return await withBuyer(async () => {
      const released = old?.name ? await releaseHold(old.name) : {};
      const paid = released.state === 'STATE_BOOKED' && released.booking;
      if (paid && !joins) return paid;
      kept = (joins && !paid && old?.seats) || [];
      return createHold(sale, { ...wanted, seats: [...kept, ...seats] });
    });
  } catch (refusal) {
    if (kept.length > 0) {
      await createHold(sale, { seats: kept, old, requestId: newRequestId() }).catch(() =>
        setChoice({ event: sale.name, seats: [...kept, ...seats] }),
      );
    }
    throw refusal;
  }
}
