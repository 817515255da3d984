/** Choosing seats at the counter: the best ones, on the map, or standing places; and the server's prices for them. */
import { useEffect, useMemo, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { assignKinds, FULL } from './kind-counts.js';
import { freeSeatsNear } from './party.js';
import { COUNTER } from './till.js';

/** @import { SeatChoiceJson } from '@api/counter/v1/counter_service_pb.js' */

/**
 * `counts` are by the id of the kind, and `standing` places by that of their area. Without places, the counts ask for the
 * best seats. `kinds` are those that seats had before. Standing places come from `block` if it is set. The best seats
 * are first sought in `category`. With `near`, they are the free seats closest to those.
 *
 * @typedef {{ counts: Record<string, number | undefined>, seats: number[], standing: Record<string, number>, kinds?: Map<number, string>, block?: string, category?: string, near?: number[] }} Wish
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
 * @param {Sale} sale
 * @param {Wish} [first]
 * @param {string} [reservation] the name of the one that is being changed or moved; at its own event it has the first seats
 */
export function useSeatChoice(sale, first = NOTHING, reservation = undefined) {
  const [wish, setWish] = useState(first);
  const [category, setCategory] = useState(first.category ?? '');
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
  const kindIds = isValid
    ? assignKinds(
        categories(),
        sale.event.ticketKinds ?? [],
        wish.counts,
        wish.seats.map((seat) => wish.kinds?.get(seat)),
      )
    : [];
  const nearest = useMemo(() => (first.near ? freeSeatsNear(sale, first.near, category) : []), [category]);
  const wanted = isBest ? nearest.slice(0, places) : wish.seats;
  /** @type {SeatChoiceJson} */
  const asked =
    isBest && wanted.length < places
      ? { bestAvailable: { count: places, category, allowSplit: true }, kindIds, promoCode }
      : { seats: wanted.map((seat) => sale.seatName(seat)), standing, kindIds, promoCode };
  const key = JSON.stringify(asked);
  const loaded = useLoaded(
    async () => ({
      key,
      quote: isValid ? await api(COUNTER, 'QuoteSeats', { parent: sale.name, choice: asked, reservation }) : undefined,
    }),
    [key],
  );
  const quote = loaded.value?.key === key ? loaded.value.quote : undefined;
  const seats = useMemo(
    () => (isBest ? (quote?.seats ?? []).flatMap((name) => sale.indexesOf([name])) : wish.seats),
    [wish, quote],
  );
  /** @type {(seats: number[]) => void} */
  const choose = (seats) => setWish(seats.length > 0 || standing.length > 0 ? { ...wish, seats } : NOTHING);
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
      error: loaded.error,
      reload: loaded.reload,
    },
    own: reservation?.startsWith(`${sale.name}/`) ? first.seats : [],
    near: first.near,
    canSell: isValid && !loaded.error,
    /** What was quoted: the best seats are named, so that no others are sold. */
    request: isBest ? { seats: quote?.seats, kindIds, promoCode } : asked,
    clear: () => {
      setWish(NOTHING);
      setCode(NO_CODE);
    },
    /** @param {string} block */
    setBlock: (block) => setWish({ ...wish, block }),
    /** @param {string} text */
    typeCode: (text) => setCode({ typedCode: text, promoCode }),
    applyCode: () => setCode((code) => ({ ...code, promoCode: code.typedCode.trim() })),
    /** One ticket for each of these kinds; at the full price if the event has no such kind. @param {string[]} wanted */
    askFor: (wanted) => {
      const known = wanted.map((id) => (sale.event.ticketKinds?.some(({ kindId }) => kindId === id) ? id : FULL));
      setWish({
        ...wish,
        counts: Object.fromEntries(known.map((id) => [id, known.filter((each) => each === id).length])),
      });
    },
    /** @type {(kindId: string, count?: number) => void} */
    setCount: (kindId, count) => setWish({ ...wish, counts: { ...wish.counts, [kindId]: count && whole(count) } }),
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
