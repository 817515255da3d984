/** The seats that the buyer has chosen and not reserved yet, and those that are the buyer's already. */
import { useEffect, useMemo, useState } from '../shared/preact.js';
import { user } from '../shared/session.js';
import { Store, useStore } from '../shared/store.js';
import { eventOf, hasSeats, listBookings, reservations, UNREAD } from './holds.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

/**
 * @typedef {object} Choice
 * @property {string} event
 * @property {string[]} seats their names
 * @property {HoldJson} [replaces] the hold that is being changed; it is kept until the new seats are reserved
 */

const KEY = 'usher.choice';

/**
 * Kept for the tab, so that it survives a reload.
 *
 * @type {Store<Choice | null>}
 */
const choice = new Store(JSON.parse(sessionStorage.getItem(KEY) ?? 'null'));

/** @param {Choice | null} next */
export function setChoice(next) {
  sessionStorage.setItem(KEY, JSON.stringify(next));
  choice.set(next);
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
  const chosen = useMemo(() => sale.indexesOf(seats), [sale, seats]);
  // After a reload the choice is known before the reservations are.
  const replaces = holds === UNREAD || holds.some(({ name }) => name === begun?.name) ? begun : undefined;
  const own = useMemo(() => {
    const held = holds.filter((hold) => eventOf(hold) === sale.name).flatMap((hold) => hold.seats ?? []);
    /** @type {Map<number, 'held' | 'booked'>} */
    const kinds = new Map();
    for (const seat of sale.indexesOf(held)) kinds.set(seat, 'held');
    for (const seat of sale.indexesOf(booked)) kinds.set(seat, 'booked');
    return kinds;
  }, [sale, holds, booked]);
  return {
    chosen,
    own,
    replaces: replaces?.name,
    /**
     * Whether a seat is free, or held by the reservation that is being changed.
     *
     * @param {number} seat
     */
    isAvailable: (seat) => sale.isFree(seat) || Boolean(replaces?.seats?.includes(sale.seatName(seat))),
    /** @param {number[]} next */
    setChosen: (next) => setChoice({ event: sale.name, seats: next.map((seat) => sale.seatName(seat)), replaces }),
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
      () => {}, // The seats then look like any that are taken.
    );
    return () => {
      isCurrent = false;
    };
  }, [event, holds]);
  return seats;
}
