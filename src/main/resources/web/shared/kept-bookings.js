/** The bookings that were opened on this device, as the server last sent them. */
import { deviceStorage, siteData } from './storage.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/**
 * @typedef {object} BookingCopy
 * @property {BookingJson} booking
 * @property {EventJson} event
 * @property {string} [address] the venue's
 * @property {string} [token] of the booking's link. An account's is not kept, because it would outlive the session.
 * @property {number} readMs when the server sent it
 */

const KEY = 'usher.bookings';
/** About 200 tickets. Browsers allow a site 2.5 million characters or more. */
const MAX_CHARACTERS = 1_500_000;
const KEEP_AFTER_START_MS = 30 * 86_400_000;

/** @returns {BookingCopy[]} the last one opened first */
export function keptBookings() {
  try {
    /** @type {BookingCopy[]} */
    const all = JSON.parse(deviceStorage.getItem(KEY) ?? '[]');
    return all.filter(({ event }) => Date.parse(event.startTime ?? '') + KEEP_AFTER_START_MS > Date.now());
  } catch {
    return [];
  }
}

/**
 * A friend's tickets are kept apart from those of the booking's buyer, and of other friends.
 *
 * @param {BookingCopy} copy
 */
function allBut({ booking: { name, received }, token }) {
  return keptBookings().filter(
    (other) => other.booking.name !== name || ((received || other.booking.received) && other.token !== token),
  );
}

/**
 * Makes room by dropping the copies that were opened longest ago.
 *
 * @param {BookingCopy} copy
 * @returns {boolean} false if the browser keeps nothing, or has no room; an older copy is then gone too
 */
export function keepBooking(copy) {
  let size = 0;
  const fitting = [copy, ...allBut(copy)].filter((each) => {
    size += JSON.stringify(each).length;
    return size <= MAX_CHARACTERS;
  });
  try {
    deviceStorage.setItem(KEY, JSON.stringify(fitting));
    return fitting.length > 0 && !siteData.isBlocked;
  } catch {
    forgetBooking(copy);
    return false;
  }
}

/** @param {BookingCopy} copy */
export const forgetBooking = (copy) => deviceStorage.setItem(KEY, JSON.stringify(allBut(copy)));

export const forgetBookings = () => deviceStorage.removeItem(KEY);
