/** Choosing seats at the counter: the best ones, on the map, or standing places; and the server's prices for them. */
import { useEffect, useMemo, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { assignKinds, countsOf, FULL, recount, resize } from './kind-counts.js';
import { seatsBeside } from './seats-beside.js';
import { COUNTER } from './till.js';

/** @import { FollowsJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SeatChoiceJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { TicketKindJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Counts, Place } from './kind-counts.js' */

/**
 * @typedef {object} Wish
 * @property {Place[]} party the places that were picked or reserved. Without any, `counts` ask for the best seats.
 * @property {Counts} [counts] the numbers as typed. They leave `party` alone, so that the 1 of a 12 gives no seat up.
 * @property {string[]} [freed] the kinds of the seats that were given up on the map, for the seats that are picked next
 * @property {{ areaId: string, places: Place[] }} [resized] the places of a standing area before their number was typed
 * @property {string} [block] standing places come from this block
 * @property {boolean} [leavesKinds] the server gives the places the kinds of those that they follow
 */

/**
 * @typedef {ReturnType<typeof useSeatChoice>} Choice
 * @typedef {{ areaId: string, displayName: string, seats: number[] }} Area
 */

export const MAX_PLACES = 100;
/** Each standing place of a typed number takes memory, also when there are too many to sell. */
const MAX_TYPED = 999;
/** @type {Wish} */
const NOTHING = { party: [], leavesKinds: true };

/**
 * All that a clerk enters for a choice. A code is quoted when it is complete, not while it is typed.
 *
 * @type {{ wish?: Wish, category: string, typedCode: string, promoCode: string }}
 */
const UNTOUCHED = { category: '', typedCode: '', promoCode: '' };

const whole = (count = 0) => Math.max(0, Math.floor(count));

/**
 * The live seats of an event, with prices that have no fee.
 *
 * @param {string} name
 */
export function useCounterSale(name) {
  const loaded = useLoaded(async () => {
    const sale = await new Sale(name).ready;
    const { fee } = sale.event;
    for (const each of sale.prices)
      each.amount = difference(each.amount, nanos(fee) > nanos(each.amount) ? each.amount : fee);
    return sale;
  }, [name]);
  useEffect(() => () => loaded.value?.close(), [loaded.value]);
  return loaded;
}

/** @type {(sale: Sale, areaId?: string) => Area | undefined} */
const areaOf = ({ plan }, areaId) => plan.areas.find((/** @type {Area} */ area) => area.areaId === areaId);

/** @type {(sale: Sale, name: string, kindId: string) => Place} */
export function placeOf(sale, name, kindId) {
  const [seat] = sale.indexesOf([name]);
  return { seat: areaOf(sale, sale.plan.seats[seat]?.standingArea)?.seats[0] ?? seat, kindId };
}

/**
 * Returns the wish that asks for a quote's tickets.
 *
 * @type {(quote: HoldJson, sale: Sale, isNamed: boolean) => Wish}
 */
function asWish({ ticketPrices = [] }, sale, isNamed) {
  const party = ticketPrices.map(({ seat = '', kindId = FULL }) => placeOf(sale, seat, kindId));
  return isNamed || party.some(({ seat }) => seat >= sale.plan.numbered)
    ? { party }
    : { party: [], counts: countsOf(party.map(({ kindId }) => kindId)) };
}

/** Returns what `recount` asks about the hall. @type {(sale: Sale, party: Place[]) => Parameters<typeof recount>[2]} */
function hallOf(sale, party) {
  const { seats, numbered, areas } = sale.plan;
  /** @type {(kindId: string) => NonNullable<TicketKindJson['prices']>} */
  const pricesOf = (kindId) => sale.event.ticketKinds?.find((kind) => kind.kindId === kindId)?.prices ?? [];
  /** @type {(kindId: string, seat: number) => boolean} */
  const isSold = (kindId, seat) =>
    kindId === FULL || pricesOf(kindId).some(({ category }) => category === seats[seat].category);
  /** @type {(kindId: string, count: number, taken: Place[]) => number[]} */
  const findMore = (kindId, count, taken) => {
    /** @type {number[]} */
    const models = [
      ...party.filter((place) => place.kindId === kindId).map(({ seat }) => seat),
      ...party.map(({ seat }) => seat),
      ...(party.length === 0 ? areas.map((/** @type {Area} */ area) => area.seats[0]) : []),
    ];
    const model = models.find((seat) => isSold(kindId, seat)) ?? models[0];
    if (model >= numbered) return Array(count).fill(model);
    const category = isSold(kindId, model) ? seats[model].category : pricesOf(kindId)[0]?.category;
    const beside = [...party, ...taken].map(({ seat }) => seat).filter((seat) => seat < numbered);
    return seatsBeside(sale, beside, count, kindId === FULL ? undefined : category);
  };
  return { seats, isSold, findMore };
}

/**
 * @param {Sale} sale
 * @param {object} [start]
 * @param {Wish} [start.first]
 * @param {FollowsJson} [start.follows] the earlier seats, for which the server proposes the first wish
 * @param {string} [start.reservation] the name of the one that is being changed or moved
 * @param {string[]} [start.beside] the names of seats; the best seats are then the free ones closest to them
 */
export function useSeatChoice(sale, { first = NOTHING, follows, reservation, beside = [] } = {}) {
  const { plan } = sale;
  /** @param {SeatChoiceJson} choice */
  const quoteOf = (choice) => api(COUNTER, 'QuoteSeats', { parent: sale.name, choice, reservation, follows });
  const proposal = useLoaded(async () => follows && quoteOf({}), []);
  const staysHere = Boolean(reservation?.startsWith(`${sale.name}/`));
  const proposed = useMemo(() => proposal.value && asWish(proposal.value, sale, staysHere), [proposal.value]);
  const proposedSeats = useMemo(() => sale.indexesOf(proposal.value?.seats ?? []), [proposal.value]);
  const [entered, setEntered] = useState(UNTOUCHED);
  /** @param {Partial<typeof UNTOUCHED>} changes */
  const enter = (changes) => setEntered((all) => ({ ...all, ...changes }));
  const { category, typedCode, promoCode } = entered;
  const wish = entered.wish ?? proposed ?? first;
  const { party, counts, block } = wish;

  const isBest = party.length === 0 && plan.numbered > 0;
  const places = counts
    ? Object.values(counts).reduce((/** @type {number} */ all, count = 0) => all + count, 0)
    : party.length;
  const isInRange = places > 0 && places <= MAX_PLACES;
  // A request has the numbered seats first, and then each standing area.
  const named = useMemo(() => {
    const all = isBest || !isInRange ? [] : counts ? recount(party, counts, hallOf(sale, party)) : party;
    const rank = (seat = 0) => Math.max(seat, plan.numbered - 1);
    return [...all].sort((one, other) => rank(one.seat) - rank(other.seat));
  }, [party, counts]);
  const isShort = isInRange && !isBest && named.length < places;
  const isValid = isInRange && !isShort;
  const namedSeats = named.map(({ seat }) => seat).filter((seat) => seat < plan.numbered);
  const standing = useMemo(
    () => countsOf((counts ? named : party).flatMap(({ seat }) => plan.seats[seat].standingArea ?? [])),
    [named],
  );
  const kinds = sale.event.ticketKinds ?? [];
  const askedKinds =
    isBest && isValid
      ? assignKinds(Array(places).fill(undefined), kinds, counts ?? {})
      : named.map(({ kindId }) => kindId);
  const sentKinds = follows && wish.leavesKinds ? [] : askedKinds;
  const near = useMemo(() => sale.indexesOf(beside).filter((seat) => seat < plan.numbered), []);
  const needsAccess = proposedSeats.some((seat) => plan.seats[seat].access);
  const nearest = useMemo(
    () => (isBest && isValid && near.length > 0 && !needsAccess ? seatsBeside(sale, near, places, category) : []),
    [isBest, places, category, needsAccess],
  );
  const wanted = isBest ? nearest : namedSeats;
  /** @type {SeatChoiceJson} */
  const asked =
    isBest && wanted.length < places
      ? { bestAvailable: { count: places, category, allowSplit: true }, kindIds: sentKinds, promoCode }
      : {
          seats: wanted.map((seat) => sale.seatName(seat)),
          standing: [...new Set(named.flatMap(({ seat }) => plan.seats[seat].standingArea ?? []))].map((areaId) => ({
            areaId,
            count: standing[areaId],
            block,
          })),
          kindIds: sentKinds,
          promoCode,
        };
  const key = JSON.stringify([asked, isValid]);
  const loaded = useLoaded(async () => ({ key, quote: isValid ? await quoteOf(asked) : undefined }), [key]);
  const quote = loaded.value?.key === key ? loaded.value.quote : undefined;
  const kindIds = (follows && quote?.ticketPrices?.map(({ kindId = FULL }) => kindId)) || askedKinds;
  // A reservation keeps its code at its own event without naming it.
  const carriedCode = (follows && !staysHere && quote?.promoCode) || '';
  const seats = useMemo(
    () => (isBest ? (quote?.seats ?? []).flatMap((name) => sale.indexesOf([name])) : namedSeats),
    [named, quote],
  );
  const shown = (isBest ? seats : named.map(({ seat }) => seat)).map((seat, i) => ({ seat, kindId: kindIds[i] }));
  /** The places on which the next pick or number builds. A party that is too large has no quote. */
  const current = isInRange || counts ? shown : party;
  const shownCounts = counts ?? countsOf(current.map(({ kindId }) => kindId));

  /** @type {(party: Place[], more?: Partial<Wish>) => void} */
  const pick = (party, more) => enter({ wish: { party, block, leavesKinds: wish.leavesKinds, ...more } });
  /** @param {number[]} gone */
  const giveUp = (gone) => {
    const freed = current.filter(({ seat, kindId }) => gone.includes(seat) && kindId !== FULL);
    pick(
      current.filter(({ seat }) => !gone.includes(seat)),
      { freed: [...(wish.freed ?? []), ...freed.map(({ kindId }) => kindId)] },
    );
  };
  /** @type {(kept: Place[], added: number[], offered?: string[]) => void} `offered` are kinds for the added seats */
  const add = (kept, added, offered = wish.freed ?? []) => {
    const categories = added.map((seat) => plan.seats[seat].category);
    const given = assignKinds(categories, kinds, countsOf(offered));
    const freed = [...offered];
    for (const kindId of given) if (freed.includes(kindId)) freed.splice(freed.indexOf(kindId), 1);
    pick([...kept, ...added.map((seat, i) => ({ seat, kindId: given[i] }))], { freed });
  };
  return {
    ...{ wish, category, typedCode, isBest, isShort, places, kindIds, quote, seats, standing, near },
    counts: shownCounts,
    error: loaded.error ?? (entered.wish ? undefined : proposal.error),
    reload: loaded.reload,
    own: staysHere ? proposedSeats : [],
    isFollowing: Boolean(follows),
    isTouched: entered !== UNTOUCHED,
    /** An edit before the proposal has arrived would lose the rest of the party. */
    awaitsProposal: Boolean(follows) && !proposal.value && !proposal.error,
    canSell: isValid && !loaded.error,
    /** What was quoted: the best seats are named, so that no others are sold. */
    request: { ...(isBest ? { seats: quote?.seats } : asked), kindIds, promoCode: promoCode || carriedCode },
    /** Asks for the best seats in the quoted category, in case others were faster. */
    nextBest: asked.bestAvailable &&
      seats.length > 0 && {
        ...asked,
        bestAvailable: { ...asked.bestAvailable, category: plan.seats[seats[0]].category },
      },
    clear: () => setEntered({ ...UNTOUCHED, wish: NOTHING }),
    /** @param {string} next */
    setCategory: (next) => enter({ category: next }),
    /** @param {string} next */
    setBlock: (next) => enter({ wish: { ...wish, block: next } }),
    /** @param {string} text */
    typeCode: (text) => enter({ typedCode: text }),
    applyCode: () =>
      setEntered((all) => (all.promoCode === all.typedCode.trim() ? all : { ...all, promoCode: all.typedCode.trim() })),
    /** Changes the number of tickets of one kind, and of no other. @type {(kindId: string, count?: number) => void} */
    setCount: (kindId, count) =>
      enter({
        wish: { party: counts ? party : current, block, counts: { ...shownCounts, [kindId]: count && whole(count) } },
      }),
    /** @param {number} seat a free or a chosen one */
    toggle: (seat) => (seats.includes(seat) ? giveUp([seat]) : add(current, [seat])),
    /** Adds seats, in place of the best ones; takes them away if all are chosen already. @param {number[]} swept */
    sweep: (swept) => {
      const added = swept.filter((seat) => !seats.includes(seat));
      if (added.length === 0) giveUp(swept);
      else if (isBest) add([], swept, counts && askedKinds);
      else add(current, added);
    },
    /** @type {(area: Area, count?: number) => void} in place of the best seats, whose kinds the places get */
    setStanding: ({ areaId, seats: [seat] }, count) => {
      const own = isBest
        ? askedKinds.map((kindId) => ({ seat, kindId }))
        : current.filter((each) => each.seat === seat);
      const resized = wish.resized?.areaId === areaId ? wish.resized : { areaId, places: own };
      const others = isBest ? [] : current.filter((each) => each.seat !== seat);
      pick([...others, ...resize(resized.places, seat, Math.min(whole(count), MAX_TYPED))], { resized });
    },
  };
}
