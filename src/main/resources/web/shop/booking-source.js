/** Reads a booking by its link or the session, keeps it on this device, and falls back on that copy. */
import { hasSeats, statusOf } from '../shared/booking-status.js';
import { forgetBooking, keepBooking, keptBookings } from '../shared/kept-bookings.js';
import { useEffect, useLayoutEffect, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { callPublic, hasSession, user, withSession } from '../shared/session.js';
import { eventOf } from './holds.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { BookingCopy } from '../shared/kept-bookings.js' */
/** @import { CallError } from '../shared/rpc.js' */

/**
 * @typedef {object} Shown
 * @property {BookingCopy} [copy]
 * @property {boolean} [isLive] the server sent `copy` when it was last asked
 * @property {boolean} [isKept] `copy` is on this device
 * @property {Error & { code?: string }} [error] why there is no copy, or no live one
 */

const BUSY_POLL_MS = 1_500;
const POLL_MS = 5_000;
/** The kept copy is shown if the server has not answered by then. */
const PATIENCE_MS = 2_500;

const isRefused = (/** @type {CallError} */ { code }) => code === 'not_found' || code === 'permission_denied';

/** @type {(booking: BookingJson) => BookingJson} */
const withoutLinks = ({ link: _, counter, ...booking }) => ({
  ...booking,
  counter: counter && { ...counter, paymentLink: undefined, onlinePayment: undefined },
});

/** Returns a booking and the others of its night that the reader opens, oldest first. @type {(booking: BookingJson) => BookingJson[]} */
export function bookingsOf(booking) {
  const all = [booking, ...(booking.night ?? [])];
  return (booking.wholeNight?.bookings ?? [booking.name]).flatMap((name) => all.filter((each) => each.name === name));
}

export class BookingSource {
  /** @type {Shown} */
  shown = {};
  /** @type {(shown: Shown) => void} */
  onChange = () => {};
  #reads = 0;
  #isRemoved = false;
  /** The session has opened other bookings of the night, which no link opens. */
  #needsSession = false;

  /**
   * @param {string} name the booking's
   * @param {string} linked the token in the page's address, or empty
   */
  constructor(name, linked) {
    const copies = keptBookings().filter(({ booking }) => booking.name === name);
    this.name = name;
    this.linked = linked;
    this.kept = linked
      ? (copies.find(({ token }) => token === linked) ?? copies.find(({ token }) => !token))
      : copies.find(({ booking }) => !booking.received);
    this.token = linked || this.kept?.token;
  }

  /**
   * Makes a call about the booking: with its link if that opens all that the page shows, otherwise with the session.
   *
   * @template Answer
   * @param {(options: { link?: string }) => Promise<Answer>} action
   * @returns {Promise<Answer>}
   */
  authorized = (action) =>
    this.token && !this.#needsSession ? action({ link: this.token }) : withSession(() => action({}));

  /** Returns the source for calls about another booking of the night. @param {string} name */
  of = (name) => ({ name, authorized: this.authorized, refresh: this.refresh });

  /** @param {Shown} shown */
  #show(shown) {
    this.shown = shown;
    this.onChange(shown);
  }

  showKept() {
    if (this.kept && !this.shown.copy) this.#show({ copy: this.kept, isKept: true });
  }

  /** Never fails. */
  refresh = async () => {
    const read = ++this.#reads;
    try {
      const copy = await this.#read();
      const isKept = await this.#keep(copy, read);
      if (read === this.#reads) this.#show({ copy, isKept, isLive: true });
    } catch (error) {
      if (read === this.#reads) await this.#fail(/** @type {CallError} */ (error));
    }
  };

  /** @returns {Promise<BookingCopy>} */
  async #read() {
    const { name, token } = this;
    const before = this.shown.copy ?? this.kept;
    const get = (/** @type {{ link?: string }} */ options) =>
      call('booking.BookingService', 'GetBooking', { name, includeQrCodes: true, includeSeats: true }, options);
    const readEvent = async () => {
      const event = await callPublic('catalog.CatalogService', 'GetEvent', { name: eventOf({ name }) });
      if (this.shown.isLive) return { event, address: before?.address };
      const venue = await callPublic('catalog.CatalogService', 'GetVenue', { name: event.venue }).catch(() => before);
      return { event, address: venue?.address };
    };
    // Nobody is asked for a password while there are tickets to show.
    const asked = token || before?.booking.tickets ? get({ link: token }) : withSession(() => get({}));
    const [own, place] = await Promise.all([asked, readEvent()]);
    // The buyer's session opens the whole night. Without that session, the link's own booking is shown.
    const mayOpenMore = token && own.nightSummary && !own.night && hasSession();
    const booking = mayOpenMore
      ? await get({}).then(
          (all) => (all.night ? all : own),
          () => own,
        )
      : own;
    this.#needsSession = Boolean(booking.night);
    return { booking, ...place, token, readMs: Date.now() };
  }

  /**
   * @param {BookingCopy} copy
   * @param {number} read
   */
  async #keep(copy, read) {
    const { link = '' } = copy.booking;
    const booking = { ...withoutLinks(copy.booking), night: copy.booking.night?.map(withoutLinks) };
    if (this.#isRemoved || !(this.kept || hasSeats(booking))) return false;
    let { token } = copy;
    if (!token) {
      const reader = user.value ?? (await call('auth.AuthService', 'GetUser', { name: 'users/me' }).catch(() => null));
      // Staff can open the bookings of others.
      if (!reader || reader.name !== booking.user) return false;
      if (reader.guest) token = link.split('#')[1];
    }
    if (read !== this.#reads) return false;
    this.token = token;
    this.kept = { ...copy, booking, token };
    return keepBooking(this.kept);
  }

  /** @param {CallError} error */
  async #fail(error) {
    if (!isRefused(error)) {
      this.showKept();
      this.#show({ ...this.shown, isLive: false, error });
      return;
    }
    const { kept, token } = this;
    if (kept && kept.token === token) forgetBooking(kept);
    this.kept = undefined;
    if (!token || this.linked) {
      this.#show({ error });
      return;
    }
    // The kept link has ended; a session may still open the booking.
    this.token = undefined;
    this.#show({});
    await this.refresh();
  }

  /**
   * Goes on with the link that has replaced this booking's.
   *
   * @param {string} link
   */
  replaceLink(link) {
    if (this.kept) forgetBooking(this.kept);
    this.kept = undefined;
    this.token = link.split('#')[1];
    if (this.linked) {
      this.linked = this.token ?? '';
      history.replaceState(history.state, '', link);
    }
    return this.refresh();
  }

  remove = () => {
    if (this.kept) forgetBooking(this.kept);
    this.kept = undefined;
    this.#isRemoved = true;
    this.#show({ ...this.shown, isKept: false });
  };

  /** Drops answers that are on their way: after a logout they must not be kept. */
  close() {
    this.#reads++;
  }
}

/**
 * How soon to read again; 0 while nothing is expected to change.
 *
 * @param {Shown} shown
 */
function pollMs({ copy, error }) {
  if (!copy || error?.code === 'unauthenticated') return 0;
  if (error) return POLL_MS;
  const { booking, event } = copy;
  const status = statusOf(booking, event);
  const isBeingCancelled = status === 'STATUS_EVENT_CANCELLED' && hasSeats(booking);
  if (status === 'STATUS_PAYING' || status === 'STATUS_CHARGING' || isBeingCancelled) return BUSY_POLL_MS;
  if (booking.balance?.owedThroughProvider || booking.balance?.owedToVoucher) return POLL_MS;
  if (booking.orderRefunds) return booking.orderRefunds.some(({ state }) => state === 'STATE_PENDING') ? POLL_MS : 0;
  return booking.refundPending && !booking.refundFailed && !booking.counter?.payoutDue ? POLL_MS : 0;
}

/**
 * Reads the booking again while money is on its way, and when the buyer or the network comes back.
 *
 * @param {string} name
 * @param {string} linked
 * @returns {[Shown, BookingSource]}
 */
export function useBooking(name, linked) {
  const [source] = useState(() => new BookingSource(name, linked));
  const [shown, setShown] = useState(source.shown);
  useLayoutEffect(() => {
    source.onChange = setShown;
    source.refresh();
    const timer = setTimeout(() => source.showKept(), navigator.onLine ? PATIENCE_MS : 0);
    const onBack = () => document.hidden || !source.shown.copy || source.refresh();
    document.addEventListener('visibilitychange', onBack);
    addEventListener('online', onBack);
    return () => {
      source.close();
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', onBack);
      removeEventListener('online', onBack);
    };
  }, []);
  useEffect(() => {
    const ms = (shown.isLive || shown.error) && pollMs(shown);
    const timer = ms ? setTimeout(source.refresh, ms) : 0;
    return () => clearTimeout(timer);
  }, [shown]);
  return [shown, source];
}
