/** The places that a sale has chosen, each with its kind of ticket, and what typed numbers make of them. */

/** @import { TicketKindJson } from '@api/catalog/v1/catalog_service_pb.js' */

export const FULL = 'full';

/**
 * `seat` is an index in the plan. All standing places of an area have the index of its first one.
 *
 * @typedef {{ seat: number, kindId: string }} Place
 * @typedef {Record<string, number | undefined>} Counts numbers of tickets by the id of their kind
 * @typedef {{ category?: string, access?: string, standingArea?: string }} Seat
 */

/** @type {(kindIds: string[]) => Counts} */
export const countsOf = (kindIds) =>
  Object.fromEntries(kindIds.map((kindId) => [kindId, kindIds.filter((each) => each === kindId).length]));

/** Returns the id of a kind for each ticket. @type {(counts: Counts) => string[]} */
const kindsOf = (counts) => Object.entries(counts).flatMap(([kindId, count = 0]) => Array(count).fill(kindId));

/**
 * Returns the places for the typed numbers. The party's places keep their kinds as far as the numbers allow, and those
 * that one kind gives up go to a kind that needs more. So the order of typing does not matter. There are fewer places
 * than were typed if `findMore` finds too few.
 *
 * @param {Place[]} party
 * @param {Counts} counts
 * @param {{ seats: Seat[], isSold: (kindId: string, seat: number) => boolean,
 *   findMore: (kindId: string, count: number, taken: Place[]) => number[] }} hall
 * @returns {Place[]}
 */
export function recount(party, counts, { seats, isSold, findMore }) {
  const wanted = kindsOf(counts);
  /** @param {(kindId: string) => boolean} fits */
  const take = (fits) => (wanted.some(fits) ? wanted.splice(wanted.findIndex(fits), 1)[0] : undefined);
  // A wheelchair space and its companion seat are given up last.
  const rank = (i = 0) => ['ACCESS_COMPANION', 'ACCESS_WHEELCHAIR'].indexOf(seats[party[i].seat].access ?? '');
  const order = [...party.keys()].sort((one, other) => rank(other) - rank(one));
  /** @type {(string | undefined)[]} */
  const kindIds = party.map(() => undefined);
  for (const i of order) kindIds[i] = take((kindId) => kindId === party[i].kindId);
  for (const i of order) kindIds[i] ??= take((kindId) => isSold(kindId, party[i].seat));

  // The party moves up, so that it gives up its last seats and not one in its middle.
  const likeness = (seat = 0) => [seats[seat].category, seats[seat].access, seats[seat].standingArea].join('\n');
  const left = party.map(({ seat }) => seat);
  const places = party.flatMap(({ seat }, i) => {
    const kindId = kindIds[i];
    if (!kindId) return [];
    const first = left.findIndex((each) => likeness(each) === likeness(seat));
    return { seat: left.splice(first, 1)[0], kindId };
  });

  for (const [kindId, count = 0] of Object.entries(countsOf(wanted)))
    places.push(...findMore(kindId, count, places).map((seat) => ({ seat, kindId })));
  return places;
}

/**
 * Returns `count` places of one standing area. Places at the full price are added, and are the first to go.
 *
 * @type {(places: Place[], seat: number, count: number) => Place[]}
 */
export function resize(places, seat, count) {
  const fullLast = [...places].sort((one, other) => Number(one.kindId === FULL) - Number(other.kindId === FULL));
  return Array.from({ length: count }, (_, i) => ({ seat, kindId: fullLast[i]?.kindId ?? FULL }));
}

/**
 * Each kind takes the last places in whose category it is sold. The rest are at the full price.
 *
 * @param {(string | undefined)[]} categories of the places; undefined where the node will choose
 * @param {TicketKindJson[]} kinds
 * @param {Counts} counts
 */
export function assignKinds(categories, kinds, counts) {
  const kindIds = categories.map(() => FULL);
  const choosiestFirst = [...kinds].reverse().sort((a, b) => (a.prices?.length ?? 0) - (b.prices?.length ?? 0));
  for (const { kindId = '', prices = [] } of choosiestFirst) {
    for (let i = kindIds.length - 1, left = counts[kindId] ?? 0; i >= 0 && left > 0; i--) {
      const isSold = categories[i] === undefined || prices.some(({ category }) => category === categories[i]);
      if (kindIds[i] !== FULL || !isSold) continue;
      kindIds[i] = kindId;
      left--;
    }
  }
  return kindIds;
}
