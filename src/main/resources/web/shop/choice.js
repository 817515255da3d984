/** The seats that the buyer has chosen and not reserved yet, and those that are the buyer's already. */
import { hasSeats } from '../shared/booking-status.js';
import { useEffect, useMemo, useState } from '../shared/preact.js';
import { navigate, path } from '../shared/router.js';
import { user } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { Store, useStore } from '../shared/store.js';
import { eventOf, listBookings, reservations, UNREAD } from './holds.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Area } from './standing.js' */

/**
 * @typedef {object} Choice
 * @property {string} event
 * @property {string[]} seats their names. Of standing places only the number counts.
 * @property {HoldJson} [replaces] the hold that is being changed; it is kept until the new seats are reserved
 */

const KEY = 'usher.choice';

/**
 * Kept for the tab, so that it survives a reload.
 *
 * @type {Store<Choice | null>}
 */
const choice = new Store(JSON.parse(tabStorage.getItem(KEY) ?? 'null'));

/** @param {Choice | null} next */
export function setChoice(next) {
  tabStorage.setItem(KEY, JSON.stringify(next));
  choice.set(next);
}

/** Opens the hall with a hold's seats chosen. @param {HoldJson} hold */
export function changeSeats({ name, seats = [] }) {
  const event = eventOf({ name });
  setChoice({ event, seats, replaces: { name, seats } });
  if (path.value !== `/${event}`) navigate(`/${event}`);
}

/** The hold that new seats of this event replace or join. @param {string} event */
export function useOwnHold(event) {
  const changed = useStore(choice)?.replaces?.name;
  const holds = useStore(reservations).filter((hold) => eventOf(hold) === event && !hold.order);
  return (
    holds.find(({ name }) => name === changed) ??
    holds.find(({ state, offer, series }) => state === 'STATE_ACTIVE' && !offer && !series)
  );
}

/**
 * The choice for an event. All seats are indexes into its plan.
 *
 * @param {Sale} sale
 */
export function useChoice(sale) {
  const stored = useStore(choice);
  const holds = useStore(reservations);
  const { seats, replaces: begun } = stored && stored.event === sale.name ? stored : NOTHING;
  const booked = useBookedSeats(sale.name, holds);
  const { chosen, standing } = useMemo(() => {
    const all = sale.indexesOf(seats);
    /** @type {Record<string, number>} */
    const counts = Object.create(null);
    for (const { standingArea } of sale.seatsOf(seats)) {
      if (standingArea) counts[standingArea] = (counts[standingArea] ?? 0) + 1;
    }
    return { chosen: all.filter((seat) => seat < sale.plan.numbered), standing: counts };
  }, [sale, seats]);
  // After a reload the choice is known before the reservations are.
  const replaces =
    holds === UNREAD || holds.some(({ name, order }) => name === begun?.name && !order) ? begun : undefined;
  const own = useMemo(() => {
    const held = holds.filter((hold) => eventOf(hold) === sale.name).flatMap((hold) => hold.seats ?? []);
    /** @type {Map<number, 'held' | 'booked'>} */
    const kinds = new Map();
    for (const seat of sale.indexesOf(held)) kinds.set(seat, 'held');
    for (const seat of sale.indexesOf(booked)) kinds.set(seat, 'booked');
    return kinds;
  }, [sale, holds, booked]);
  const replaced = useMemo(() => new Set(sale.indexesOf(replaces?.seats ?? [])), [sale, replaces]);
  /** @param {number} seat */
  const isAvailable = (seat) => sale.isFree(seat) || replaced.has(seat);
  /** @type {(numbered: number[], counts: Record<string, number>) => void} */
  const set = (numbered, counts) => {
    const places = sale.plan.areas.flatMap((/** @type {Area} */ area) => area.seats.slice(0, counts[area.areaId] ?? 0));
    setChoice({ event: sale.name, seats: [...numbered, ...places].map((seat) => sale.seatName(seat)), replaces });
  };
  return {
    chosen,
    /** How many standing places are chosen, by the id of their area. */
    standing,
    count: Object.values(standing).reduce((all, count) => all + count, chosen.length),
    own,
    replaces: replaces?.name,
    /** Whether a seat is free, or held by the reservation that is being changed. */
    isAvailable,
    /** @param {number[]} next */
    setChosen: (next) => set(next, standing),
    /** @type {(area: Area, count: number) => void} */
    setStanding: ({ areaId }, count) => set(chosen, Object.assign(Object.create(null), standing, { [areaId]: count })),
  };
}

/** @type {Choice} */
const NOTHING = { event: '', seats: [] };

/**
 * @param {string} event
 * @param {HoldJson[]} holds the seats are read again with them, because a hold may have become a booking
 */
function useBookedSeats(event, holds) {
  const [seats, setSeats] = useState(NOTHING.seats);
  useEffect(() => {
    let isCurrent = true;
    const bookings = user.value ? listBookings({ parent: event }) : Promise.resolve([]);
    bookings.then(
      (all) => isCurrent && setSeats(all.filter(hasSeats).flatMap((booking) => booking.seats ?? [])),
      // The seats then look like any that are taken.
      () => {},
    );
    return () => {
      isCurrent = false;
    };
  }, [event, holds]);
  return seats;
}
