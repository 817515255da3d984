/**
 * The seats of one event with their live states: the plan once, then one stream of changes.
 *
 *   const sale = new Sale('events/hamlet');
 *   await sale.ready;                                   // then: event, plan, states
 *   const stop = sale.subscribe((changed) => …);        // indexes of seats, null: all of them
 *   sale.close();
 */
import { lastPart } from './ids.js';
import { FREE, HELD, Plan, changeStates, seatStates } from './plan.js';
import { call, callCached, stream } from './rpc.js';
import { callPublic } from './session.js';
import { nanos } from './words.js';

/** How often a page without a stream reads the map. */
const POLL_MS = 5_000;

/** The answer to a session that has ended removes its cookie, so the second call is that of a visitor. */
const asAnybody = (read) => read().catch((error) => (error.code === 'unauthenticated' ? read() : Promise.reject(error)));

const readEvent = (name, isPublic) =>
  asAnybody(() => (isPublic ? callPublic : call)('catalog.CatalogService', 'GetEvent', { name }));

export class Sale {
  event = null;
  plan = null;
  /** The different prices, the dearest first: `{ amount, categories, isForAll }`. */
  prices = [];
  states = new Uint8Array();
  /** Called when the event's plan was corrected. This object then changes no more, since its indexes are out of date. */
  onNewPlan = () => location.reload();
  #planName = '';
  #revision = '0';
  #early = [];
  /** The last argument of `open`, and those of its seats that have not changed since. */
  #offered = [];
  #opened = new Set();
  #listeners = new Set();
  #closeStream;
  #isPublic;
  /** Settles the promise of the first map. */
  #first;
  #nextPollMs = 0;
  #isOutdated = false;

  /**
   * With `isPublic`, event and map are those that a node makes once for all visitors, and may be a second late. They
   * become live unless the node has a crowd. Without `isLive`, the map is read once. `prices` replace the event's.
   * The shop sets `hasPublicEvent`, since a buyer's event never differs from the one that the proxy keeps.
   */
  constructor(name, { isPublic = false, isLive = !isPublic, prices, hasPublicEvent = isPublic } = {}) {
    this.name = name;
    this.#isPublic = isPublic;
    const event = readEvent(name, hasPublicEvent);
    const snapshot = new Promise((resolve, reject) => {
      this.#first = { resolve, reject };
      if (isLive) this.watch();
      else this.poll().then((read) => isPublic && !read?.crowded && this.watch());
    });
    const plan = snapshot.then((map) => callCached('catalog.CatalogService', 'GetSeatingPlan', { name: map.seatingPlan }));
    this.ready = Promise.all([event, snapshot, plan]).then(([found, map, seats]) => {
      this.event = found;
      this.event.prices = [...(prices ?? found.prices ?? [])].sort((a, b) => nanos(b.price) - nanos(a.price));
      this.prices = groupPrices(this.event.prices, seats.seats ?? []);
      this.plan = new Plan(
        seats,
        this.prices.map(({ categories }) => categories),
      );
      this.states = seatStates(map, this.plan.seats.length);
      this.#early.forEach((message) => this.#apply(message));
      return this;
    });
    this.ready.catch(() => this.close());
  }

  /** Keeps the prices, which belong to the plan. */
  async readEvent() {
    this.event = { ...(await readEvent(this.name, false)), prices: this.event.prices };
  }

  /** Reads the cached map, unless a stream keeps it live or it has just been read. Never fails. */
  async poll() {
    if (this.#revision !== '0' || Date.now() < this.#nextPollMs) return undefined;
    this.#nextPollMs = Infinity;
    const request = { parent: this.name, mapOnly: true, allowStale: true };
    const options = { isOnce: Boolean(this.#planName) };
    let pauseMs = POLL_MS;
    const read = await asAnybody(() => callPublic('booking.BookingService', 'ListSeats', request, options)).catch((error) => {
      pauseMs = Math.max(POLL_MS, error.retryMs ?? 0);
      this.#first.reject(error);
    });
    this.#nextPollMs = Date.now() + pauseMs;
    // The stream may have opened meanwhile.
    if (read && this.#revision === '0') this.#receive({ map: read.map });
    return read;
  }

  get isLive() {
    return Boolean(this.#closeStream);
  }

  /** Keeps the map live from now on. */
  watch() {
    this.#closeStream ??= stream(
      'booking.BookingService',
      'WatchSeats',
      () => ({ parent: this.name, startRevision: this.#revision, mapOnly: true, allowStale: this.#isPublic || undefined }),
      {
        onMessage: (message) => this.#receive(message),
        onError: (error) => {
          // The changes since then are gone from the log: start with a new snapshot.
          const isCompacted = error.reason === 'REVISION_COMPACTED';
          const canRestart = isCompacted || error.code === 'unauthenticated';
          const isFull = error.code === 'resource_exhausted';
          this.#revision = '0';
          if (isFull) this.poll();
          else if (!canRestart) this.#first.reject(error);
          return canRestart || isFull;
        },
      },
    );
  }

  #receive(message) {
    const isFirst = message.map && !this.#planName;
    if (isFirst) this.#planName = message.map.seatingPlan;
    if (this.#isOutdated) return;
    if (message.map && message.map.seatingPlan !== this.#planName) {
      this.#isOutdated = true;
      this.close();
      this.onNewPlan();
      return;
    }
    this.#revision = message.revision ?? this.#revision;
    if (this.plan) this.#apply(message);
    else if (isFirst) this.#first.resolve(message.map);
    else this.#early.push(message);
  }

  #apply({ map, mapChange }) {
    if (map) this.states.set(seatStates(map, this.states.length));
    const changed = map ? null : changeStates(this.states, mapChange ?? {});
    if (map) this.#freeOpened();
    else changed.forEach((seat) => this.#opened.delete(seat));
    if (map || changed.length > 0) this.#listeners.forEach((listener) => listener(changed, mapChange));
  }

  /** Shows the blocked seats that a promo code opens as free, instead of those of the last call. */
  open(seats) {
    if (seats === this.#offered || seats.length + this.#offered.length === 0) return;
    this.#opened.forEach((seat) => (this.states[seat] = HELD));
    this.#offered = seats;
    this.#opened = new Set(seats);
    this.#freeOpened();
    // The caller may be rendering.
    queueMicrotask(() => this.#listeners.forEach((listener) => listener(null)));
  }

  #freeOpened() {
    for (const seat of this.#opened) {
      if (this.states[seat] === HELD) this.states[seat] = FREE;
      else this.#opened.delete(seat);
    }
  }

  subscribe(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  close() {
    this.#closeStream?.();
    this.#closeStream = () => {};
  }

  isFree(seat) {
    return this.states[seat] === FREE;
  }

  freeCount(seats = this.plan.seats.keys()) {
    let count = 0;
    for (const seat of seats) count += this.isFree(seat) ? 1 : 0;
    return count;
  }

  /** As `Event.availability`, but live: only wheelchair spaces and companion seats are free, if any. */
  isSoldOut() {
    return !this.plan.seats.some(({ access }, seat) => !access && this.isFree(seat));
  }

  price(seat) {
    return this.prices[this.plan.price[seat]]?.amount;
  }

  seatName(seat) {
    return `${this.name}/seats/${this.plan.seats[seat].seatId}`;
  }

  /** In the order of the names, which is that of a hold's tickets. */
  seatsOf(names) {
    const found = new Map(this.indexesOf(names).map((seat) => [this.plan.seats[seat].seatId, this.plan.seats[seat]]));
    return names.flatMap((name) => found.get(lastPart(name)) ?? []);
  }

  /** Indexes of seats by their resource names; those that are not on the plan are left out. */
  indexesOf(names) {
    const ids = new Set(names.map(lastPart));
    return this.plan.seats.flatMap((seat, i) => (ids.has(seat.seatId) ? [i] : []));
  }
}

/** `isForAll`: some numbered seat at this price is not for wheelchair users or companions. */
function groupPrices(prices, seats) {
  const used = new Set(seats.map(({ category }) => category));
  const forAll = new Set(seats.filter((seat) => !seat.access && !seat.standingArea).map(({ category }) => category));
  const groups = new Map();
  for (const { category, price } of prices.filter((each) => used.has(each.category))) {
    const categories = [...(groups.get(nanos(price))?.categories ?? []), category];
    groups.set(nanos(price), { amount: price, categories, isForAll: categories.some((name) => forAll.has(name)) });
  }
  return [...groups.values()];
}
