/** Calls about the buyer's holds and bookings, and the running reservations that every page shows. */
import { useEffect, useState } from '../shared/preact.js';
import { call, serverNow } from '../shared/rpc.js';
import { user, withSession } from '../shared/session.js';
import { siteCheckout } from '../shared/site-checkout.js';
import { Store } from '../shared/store.js';

/** @import { BookingJson, CreateHoldRequestJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */

const SERVICE = 'booking.BookingService';
const POLL_MS = 15_000;
const BUSY_POLL_MS = 3_000;

/** @param {{ name?: string }} resource a hold or booking */
export const eventOf = ({ name = '' }) => name.split('/', 2).join('/');

/**
 * By the server's clock. Only the server can say that a hold has ended.
 *
 * @param {HoldJson} hold
 */
export const timeLeftMs = ({ expireTime = '' }) => Date.parse(expireTime) - serverNow();

/**
 * As `timeLeftMs`, and renders the component again as time passes.
 *
 * @param {HoldJson} hold
 */
export function useTimeLeft(hold) {
  const [, render] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => render(Math.ceil(timeLeftMs(hold) / 1_000)), 500);
    return () => clearInterval(timer);
  }, [hold]);
  return timeLeftMs(hold);
}

/**
 * @param {string} name
 * @returns {Promise<HoldJson>} also one that is booked or has ended
 */
export const readHold = (name) => withSession(() => call(SERVICE, 'GetHold', { name, showEnded: true }));

/** The newest hold as it was made. Only that answer says what it has not kept. @type {Store<HoldJson>} */
export const newHold = new Store({});

/** @param {CreateHoldRequestJson} request */
export async function holdSeats(request) {
  const hold = await call(SERVICE, 'CreateHold', request);
  newHold.set(hold);
  return hold;
}

/**
 * Frees the seats of a hold, unless it was booked meanwhile.
 *
 * @param {string} name
 * @returns {Promise<HoldJson>} what became of it
 */
export async function releaseHold(name) {
  await withSession(() => call(SERVICE, 'DeleteHold', { name }));
  refreshReservations();
  return readHold(name).catch((error) => {
    // The server forgets a hold a day after it has ended.
    if (error.code === 'not_found') return { name };
    throw error;
  });
}

/** As `releaseHold`, for all holds of a subscription too. @param {HoldJson[]} holds */
export async function releaseHolds([first, ...others]) {
  for (const { name } of others) await withSession(() => call(SERVICE, 'DeleteHold', { name }));
  return releaseHold(first.name ?? '');
}

/** @type {(hold: HoldJson, all: HoldJson[]) => HoldJson[]} a hold alone, or all holds of its subscription */
export const withOthers = (hold, all) => (hold.series ? all.filter(({ series }) => series === hold.series) : [hold]);

/**
 * Ends an unfinished payment.
 *
 * @param {BookingJson} payment
 * @returns {Promise<BookingJson>} cancelled, or the booking that was made meanwhile
 */
export const cancelPayment = ({ name }) =>
  withSession(() => call(SERVICE, 'CancelBooking', { name, unfinishedOnly: true }));

/**
 * @template Item
 * @param {(page: { pageSize: number, pageToken: string }) => Promise<[Item[] | undefined, string | undefined]>} read
 *   returns the items of a page and the token of the next
 */
async function listAll(read) {
  /** @type {Item[]} */
  const all = [];
  let pageToken = '';
  do {
    const [items = [], next = ''] = await read({ pageSize: 500, pageToken });
    all.push(...items);
    pageToken = next;
  } while (pageToken);
  return all;
}

/** @param {{ parent: string, unfinished?: boolean }} request */
export const listBookings = (request) =>
  listAll(async (page) => {
    const { bookings, nextPageToken } = await call(SERVICE, 'ListBookings', { ...request, ...page });
    return [bookings, nextPageToken];
  });

const listHolds = () =>
  listAll(async (page) => {
    const { holds, nextPageToken } = await call(SERVICE, 'ListHolds', { parent: 'events/-', ...page });
    // The checkout of a site pays only the holds of its link.
    return [holds?.filter(({ name = '' }) => siteCheckout.value?.holds?.includes(name) ?? true), nextPageToken];
  });

/**
 * All of the buyer's bookings and unfinished payments. A payment that finishes between the two calls is in both lists,
 * and counts as the booking.
 */
export async function listPurchases() {
  const unfinished = await listBookings({ parent: 'events/-', unfinished: true });
  const bookings = await listBookings({ parent: 'events/-' });
  return [...new Map([...unfinished, ...bookings].map((booking) => [booking.name, booking])).values()];
}

/** @type {HoldJson[]} */
export const UNREAD = [];

/** The buyer's holds that have not ended; `UNREAD` until they are known, and while nobody is logged in. */
export const reservations = new Store(UNREAD);

/** A booking shows that its hold has ended, even while the list cannot be read. @param {BookingJson} booking */
export function forgetHoldOf({ hold }) {
  const others = reservations.value.filter(({ name }) => name !== hold);
  if (others.length < reservations.value.length) reservations.set(others);
}

let reads = 0;
let timer = 0;
let newest = Promise.resolve();

/** Reads the reservations now, and again for as long as there are any. */
export function refreshReservations() {
  newest = readReservations();
  return newest;
}

async function readReservations() {
  clearTimeout(timer);
  const read = ++reads;
  /** @type {HoldJson[] | null} */
  const holds = user.value ? await listHolds().catch(keepOrDrop) : UNREAD;
  if (read !== reads) return newest;
  if (holds) reservations.set(holds);
  if (holds?.length === 0) return;
  const isBusy = holds?.some((hold) => hold.state === 'STATE_PAYING' || timeLeftMs(hold) < POLL_MS);
  timer = setTimeout(() => document.hidden || refreshReservations(), isBusy ? BUSY_POLL_MS : POLL_MS);
}

/** @param {{ code?: string }} error */
const keepOrDrop = ({ code }) => (code === 'unauthenticated' ? UNREAD : null);
