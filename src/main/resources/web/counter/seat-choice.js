/** Choosing seats at the counter: the best ones, on the map, or standing places; and the server's prices for them. */
import { useEffect, useMemo, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { assignKinds, FULL } from './kind-counts.js';
import { seatsBeside } from './seats-beside.js';
import { COUNTER } from './till.js';

/** @import { FollowsJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SeatChoiceJson } from '@api/counter/v1/counter_service_pb.js' */

/**
 * `counts` are by the id of the kind, and `standing` places by that of their area. Without places, the counts ask for the
 * best seats. `kinds` are those that the server has proposed for seats. Standing places come from `block` if it is set.
 * `recounted` are the seats before their number was typed, so that the 1 of a 12 gives none of them up.
 *
 * @typedef {{ counts: Record<string, number | undefined>, seats: number[], standing: Record<string, number>, kinds?: Map<number, string>, block?: string, recounted?: number[] }} Wish
 * @typedef {ReturnType<typeof useSeatChoice>} Choice
 * @typedef {{ areaId: string, displayName: string, seats: number[] }} Area
 */

export const MAX_PLACES = 100;
/** @type {Wish} */
const NOTHING = { counts: {}, seats: [], standing: {} };

const NO_CODE = { typedCode: '', promoCode: '' };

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

/**
 * Returns the wish that asks for a quote's tickets.
 *
 * @type {(quote: HoldJson, sale: Sale, isNamed: boolean) => Wish}
 */
function asWish({ ticketPrices = [] }, sale, isNamed) {
  /** @type {Wish} */
  const wish = { counts: {}, seats: [], standing: {}, kinds: new Map() };
  for (const { seat = '', kindId = FULL } of ticketPrices) {
    const [index] = sale.indexesOf([seat]);
    const area = sale.plan.seats[index].standingArea;
    wish.counts[kindId] = (wish.counts[kindId] ?? 0) + 1;
    if (area) wish.standing[area] = (wish.standing[area] ?? 0) + 1;
    else wish.seats.push(index);
    wish.kinds?.set(index, kindId);
  }
  return isNamed || wish.seats.length < ticketPrices.length ? wish : { ...wish, seats: [] };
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
  /** @param {SeatChoiceJson} choice */
  const quoteOf = (choice) => api(COUNTER, 'QuoteSeats', { parent: sale.name, choice, reservation, follows });
  const proposal = useLoaded(async () => follows && quoteOf({}), []);
  const staysHere = Boolean(reservation?.startsWith(`${sale.name}/`));
  const proposed = useMemo(() => proposal.value && asWish(proposal.value, sale, staysHere), [proposal.value]);
  const [edited, setWish] = useState(/** @type {Wish | undefined} */ (undefined));
  const wish = edited ?? proposed ?? first;
  const [category, setCategory] = useState('');
  // A code is quoted when it is complete, not while it is typed.
  const [{ typedCode, promoCode }, setCode] = useState(NO_CODE);
  const standing = Object.entries(wish.standing).flatMap(([areaId, count]) =>
    count ? [{ areaId, count, block: wish.block }] : [],
  );
  const { plan } = sale;
  const named = standing.reduce((all, { count }) => all + count, wish.seats.length);
  const isBest = named === 0 && plan.numbered > 0;
  const places = isBest
    ? Object.values(wish.counts)
        .map(whole)
        .reduce((all, count) => all + count, 0)
    : named;
  const isValid = places > 0 && places <= MAX_PLACES;
  /** @param {{ areaId: string, count: number }} wanted */
  const placesIn = ({ areaId, count }) =>
    Array(count).fill(plan.areas.find((/** @type {Area} */ area) => area.areaId === areaId)?.seats[0]);
  const categories = () =>
    isBest
      ? Array(places).fill(undefined)
      : [...wish.seats, ...standing.flatMap(placesIn)].map((seat) => plan.seats[seat].category);
  const askedKinds = isValid
    ? assignKinds(
        categories(),
        sale.event.ticketKinds ?? [],
        wish.counts,
        wish.seats.map((seat) => wish.kinds?.get(seat)),
      )
    : [];
  // Without counts, the server gives the seats the kinds of those that they follow.
  const sentKinds = follows && Object.keys(wish.counts).length === 0 ? [] : askedKinds;
  const near = useMemo(() => sale.indexesOf(beside).filter((seat) => seat < plan.numbered), []);
  const needsAccess = [...(proposed?.kinds?.keys() ?? [])].some((seat) => plan.seats[seat].access);
  const nearest = useMemo(
    () => (isBest && isValid && near.length > 0 && !needsAccess ? seatsBeside(sale, near, places, category) : []),
    [isBest, places, category, needsAccess],
  );
  const wanted = isBest ? nearest : wish.seats;
  /** @type {SeatChoiceJson} */
  const asked =
    isBest && wanted.length < places
      ? { bestAvailable: { count: places, category, allowSplit: true }, kindIds: sentKinds, promoCode }
      : { seats: wanted.map((seat) => sale.seatName(seat)), standing, kindIds: sentKinds, promoCode };
  const key = JSON.stringify(asked);
  const loaded = useLoaded(
    async () => ({
      key,
      quote: isValid ? await quoteOf(asked) : undefined,
    }),
    [key],
  );
  const quote = loaded.value?.key === key ? loaded.value.quote : undefined;
  const kindIds = (follows && quote?.ticketPrices?.map(({ kindId = FULL }) => kindId)) || askedKinds;
  // A reservation keeps its code at its own event without naming it.
  const carriedCode = (follows && !staysHere && quote?.promoCode) || '';
  const seats = useMemo(
    () => (isBest ? (quote?.seats ?? []).flatMap((name) => sale.indexesOf([name])) : wish.seats),
    [wish, quote],
  );
  /** @type {(seats: number[]) => void} */
  const choose = (seats) =>
    setWish(seats.length > 0 || standing.length > 0 ? { ...wish, seats, recounted: undefined } : NOTHING);
  const party = wish.recounted ?? wish.seats;
  const canRecount = Boolean(follows) && party.length > 0 && standing.length === 0;
  /** Gives up the party's last seats at the full price, or adds some beside it. @param {number} count */
  const recount = (count) => {
    const kinds = new Map(wish.seats.map((seat, i) => [seat, askedKinds[i]]));
    const spare = party.filter((seat) => (kinds.get(seat) ?? FULL) === FULL).slice(count);
    const reduced = askedKinds.filter((kindId) => kindId !== FULL).length;
    const more = Math.min(count + reduced, MAX_PLACES) - party.length;
    const seats =
      more > 0 ? [...party, ...seatsBeside(sale, party, more)] : party.filter((seat) => !spare.includes(seat));
    setWish({ ...wish, seats, kinds, recounted: party, counts: { ...wish.counts, [FULL]: count || undefined } });
  };
  return {
    ...{
      wish,
      category,
      setCategory,
      typedCode,
      isBest,
      places,
      kindIds,
      quote,
      seats,
      error: loaded.error ?? (edited ? undefined : proposal.error),
      reload: loaded.reload,
    },
    own: (staysHere && proposed?.seats) || [],
    near,
    isFollowing: Boolean(follows),
    canCountFull: isBest || canRecount,
    /** An edit before the proposal has arrived would lose the rest of the party. */
    awaitsProposal: Boolean(follows) && !proposal.value && !proposal.error,
    canSell: isValid && !loaded.error,
    /** What was quoted: the best seats are named, so that no others are sold. */
    request: { ...(isBest ? { seats: quote?.seats } : asked), kindIds, promoCode: promoCode || carriedCode },
    /** The best seats at the time of the sale, in the quoted category. It replaces `request` if others were faster. */
    nextBest: asked.bestAvailable &&
      seats.length > 0 && {
        ...asked,
        bestAvailable: { ...asked.bestAvailable, category: plan.seats[seats[0]].category },
      },
    clear: () => {
      setWish(NOTHING);
      setCode(NO_CODE);
    },
    /** @param {string} block */
    setBlock: (block) => setWish({ ...wish, block }),
    /** @param {string} text */
    typeCode: (text) => setCode({ typedCode: text, promoCode }),
    applyCode: () => setCode((code) => ({ ...code, promoCode: code.typedCode.trim() })),
    /** @type {(kindId: string, count?: number) => void} */
    setCount: (kindId, count) =>
      kindId === FULL && canRecount
        ? recount(whole(count))
        : setWish({ ...wish, recounted: undefined, counts: { ...wish.counts, [kindId]: count && whole(count) } }),
    /** @param {number} seat a free or a chosen one */
    toggle: (seat) => choose(seats.includes(seat) ? seats.filter((each) => each !== seat) : [...seats, seat]),
    /** Adds seats, in place of the best ones; takes them away if all are chosen already. @param {number[]} swept */
    sweep: (swept) =>
      choose(
        swept.every((seat) => seats.includes(seat))
          ? seats.filter((seat) => !swept.includes(seat))
          : [...new Set([...wish.seats, ...swept])],
      ),
    /** @type {(area: Area, count?: number) => void} in place of the best seats; the counts of the kinds stay */
    setStanding: ({ areaId }, count) => setWish({ ...wish, standing: { ...wish.standing, [areaId]: whole(count) } }),
  };
}
