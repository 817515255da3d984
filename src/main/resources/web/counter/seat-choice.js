/** Choosing seats at the counter: the best ones, on the map, or standing places; and the server's prices for them. */
import { allPages } from '../office/catalog.js';
import { HallView, Legend } from '../shared/hall-view.js';
import { html, useEffect, useMemo, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { difference, money, nanos, w } from '../shared/words.js';
import { StandingAreas } from '../shop/standing.js';
import { api } from '../staff/api.js';
import { CheckField, NumberField, SelectField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { nameOfSeat } from './parts.js';
import { COUNTER } from './till.js';
import { t } from './words.js';

/** @import { SeatChoiceJson } from '@api/counter/v1/counter_service_pb.js' */

/**
 * Either the best `count` seats, or `seats` and `standing` places by the id of their area. `kinds` are by position.
 *
 * @typedef {{ count?: number, seats: number[], standing: Record<string, number>, kinds: string[] }} Wish
 * @typedef {ReturnType<typeof useSeatChoice>} Choice
 * @typedef {{ areaId: string, seats: number[] }} Area
 */

const MAX_PLACES = 100;
const SEATS_PER_PAGE = 5000;
const FULL = 'full';
/** @type {Wish} */
const NOTHING = { seats: [], standing: {}, kinds: [] };
const NO_OWN_SEATS = new Map();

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

/** @param {Sale} sale */
export function useSeatChoice(sale) {
  const [wish, setWish] = useState(NOTHING);
  const [category, setCategory] = useState('');
  const standing = Object.entries(wish.standing).flatMap(([areaId, count]) => (count ? [{ areaId, count }] : []));
  const places = wish.count ?? standing.reduce((all, { count }) => all + count, wish.seats.length);
  const kindIds = Array.from({ length: places }, (_, i) => wish.kinds[i] ?? FULL);
  /** @type {SeatChoiceJson} */
  const asked = wish.count
    ? { bestAvailable: { count: wish.count, category, allowSplit: true }, kindIds }
    : { seats: wish.seats.map((seat) => sale.seatName(seat)), standing, kindIds };
  const key = JSON.stringify(asked);
  const loaded = useLoaded(
    async () => ({
      key,
      quote: places ? await api(COUNTER, 'QuoteSeats', { parent: sale.name, choice: asked }) : undefined,
    }),
    [key],
  );
  const quote = loaded.value?.key === key ? loaded.value.quote : undefined;
  const seats = useMemo(
    () => (wish.count ? (quote?.seats ?? []).flatMap((name) => sale.indexesOf([name])) : wish.seats),
    [wish, quote],
  );
  /** @type {(seats: number[], standing: Wish['standing'], kinds: string[]) => void} */
  const choose = (seats, standing, kinds) => setWish({ seats, standing, kinds });
  return {
    ...{ wish, category, places, quote, seats, error: loaded.error, reload: loaded.reload },
    /** What was quoted: the best seats are named, so that no others are sold. */
    request: wish.count ? { seats: quote?.seats, kindIds } : asked,
    clear: () => setWish(NOTHING),
    /** @param {number} [count] */
    setCount: (count) =>
      setWish({
        ...NOTHING,
        count: count && count > 0 ? Math.min(Math.floor(count), MAX_PLACES) : undefined,
        kinds: wish.count ? wish.kinds : [],
      }),
    /** @param {string} name */
    setCategory: (name) => {
      setCategory(name);
      if (wish.count) setWish({ ...wish, kinds: [] });
    },
    /** @type {(position: number, kind: string) => void} */
    setKind: (position, kind) => setWish({ ...wish, kinds: kindIds.with(position, kind) }),
    /** @param {number} seat */
    toggle: (seat) => {
      const at = seats.indexOf(seat);
      if (at >= 0) choose(seats.toSpliced(at, 1), wish.standing, kindIds.toSpliced(at, 1));
      else if (sale.isFree(seat) && places < MAX_PLACES)
        choose([...seats, seat], wish.standing, kindIds.toSpliced(seats.length, 0, FULL));
    },
    /** @type {(area: Area, count: number) => void} */
    setStanding: ({ areaId }, count) => {
      const next = { ...wish.standing, [areaId]: count };
      const areaIds = standing.flatMap((area) => Array(area.count).fill(area.areaId));
      const kept = Object.entries(next).flatMap(([id, length]) => {
        const own = kindIds.slice(seats.length).filter((_, i) => areaIds[i] === id);
        return Array.from({ length }, (_, i) => own[i] ?? FULL);
      });
      choose(seats, next, [...kindIds.slice(0, seats.length), ...kept]);
    },
  };
}

/** @param {Sale} sale */
async function blockedSeats(sale) {
  const pages = await allPages((pageToken) =>
    api('booking.BookingService', 'ListSeats', { parent: sale.name, pageToken, pageSize: SEATS_PER_PAGE }),
  );
  return sale.indexesOf(
    pages.flatMap(({ seats = [] }) =>
      seats.flatMap(({ name = '', block, standingArea }) => (block && !standingArea ? name : [])),
    ),
  );
}

/** @param {{ sale: Sale, choice: Choice }} props */
export function ChoiceMap({ sale, choice }) {
  const [showsBlocked, setShowsBlocked] = useState(false);
  const blocked = useLoaded(async () => (showsBlocked ? blockedSeats(sale) : []), [showsBlocked]);
  useEffect(() => sale.open(blocked.value ?? []), [blocked.value]);
  const { seats, wish } = choice;
  const focus = useMemo(() => (wish.count ? seats : []), [seats]);
  return html`
    <section class="hall" aria-label=${w.hall}>
      <${Legend} sale=${sale} />
      <div class="blocked-seats"><${CheckField} label=${t.blocked} name="blocked" value=${showsBlocked} onChange=${setShowsBlocked} /></div>
      <${HallView} sale=${sale} chosen=${seats} standing=${wish.standing} own=${NO_OWN_SEATS} focus=${focus} onToggle=${choice.toggle}
        onAddPlace=${(/** @type {Area} */ area) => choice.setStanding(area, (wish.standing[area.areaId] ?? 0) + 1)} />
    </section>
    <${Problem} error=${blocked.error} retry=${blocked.reload} />`;
}

/** @param {{ sale: Sale, choice: Choice }} props */
export function ChoiceFields({ sale, choice }) {
  const { plan } = sale;
  const categories = [
    ...new Set(plan.seats.slice(0, plan.numbered).map((/** @type {{ category: string }} */ seat) => seat.category)),
  ];
  return html`
    ${
      plan.numbered > 0 &&
      html`
      <div class="best-seats">
        <${NumberField} label=${t.count} name="count" max=${MAX_PLACES} value=${choice.wish.count} onChange=${choice.setCount} />
        <${SelectField} label=${t.category} name="category" value=${choice.category} onChange=${choice.setCategory}
          options=${[['', t.anyCategory], ...categories.map((name) => [name, name])]} />
      </div>`
    }
    <${StandingAreas} sale=${sale} standing=${choice.wish.standing} placesLeft=${(/** @type {Area} */ area) => sale.freeCount(area.seats)} onCount=${choice.setStanding} />
    <${Problem} error=${choice.error} texts=${t.problems} />
    <${QuotedTickets} sale=${sale} choice=${choice} />`;
}

/**
 * Keeps the last lines while new ones are asked for, so that a chosen kind keeps the keyboard.
 *
 * @param {{ sale: Sale, choice: Choice }} props
 */
function QuotedTickets({ sale, choice }) {
  const [last, setLast] = useState(choice.quote);
  if (choice.quote !== last && (choice.quote || !choice.places || choice.error)) setLast(choice.quote);
  if (!last) return null;
  const lines = sale.seatsOf(last.seats ?? []).map((seat, i) => {
    const { price, needsProof } = last.ticketPrices?.[i] ?? {};
    const name = nameOfSeat(seat);
    const kinds = (sale.event.ticketKinds ?? []).filter(({ prices = [] }) =>
      prices.some(({ category }) => category === seat.category),
    );
    return html`
      <li key=${i}>
        <span>${name}${needsProof && html` <small>${t.proof}</small>`}</span>
        ${
          kinds.length > 0 &&
          html`<${SelectField} label=${w.kindOf(name)} isLabelHidden value=${choice.wish.kinds[i] ?? FULL} onChange=${(/** @type {string} */ kind) => choice.setKind(i, kind)}
            options=${[[FULL, w.fullPrice], ...kinds.map(({ kindId, displayName }) => [kindId, displayName])]} />`
        }
        <span>${money(price)}</span>
      </li>`;
  });
  return html`
    <ul class="quoted" aria-busy=${!choice.quote}>${lines}<li class="total"><span>${t.total}</span><span>${money(last.total)}</span></li></ul>
    ${choice.wish.count && !last.adjacent && html`<p class="hint">${t.apart}</p>`}`;
}
