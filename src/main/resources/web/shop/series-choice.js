/** Choosing the dates, seats and kinds of a subscription, in the shop and at the counter. */
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { Note, Refusal, Waiting } from '../shared/parts.js';
import { FREE } from '../shared/plan.js';
import { html, useMemo, useState } from '../shared/preact.js';
import { explain } from '../shared/refusals.js';
import { call } from '../shared/rpc.js';
import { dateCount, loadSeats, obstacleOf, SERIES } from '../shared/series.js';
import { user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dateAndTime, describeSeats, price, shortDate, sum, translated, w } from '../shared/words.js';
import { NotKept } from './not-kept.js';
import { SeatStepper } from './seat-stepper.js';
import { t } from './series-words.js';

/** @import { FollowsJson, SeatMapJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { HoldSeriesRequestJson, SeriesJson, Series_PriceJson } from '@api/order/v1/series_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */

/**
 * Without `seatIds`, the seats that are kept for a renewal are chosen. `kinds` are by the key of a line.
 *
 * @typedef {{ events?: string[], seatIds?: string[], category?: string, count?: number, kinds?: Record<string, string> }} Wish
 * @typedef {{ key: string, name: string, offered: Series_PriceJson[], chosen: Series_PriceJson, onRemove?: () => void }} Line
 */

/**
 * A subscription whose seats are chosen anew. Only the server knows its sums, so the lines show no prices.
 *
 * `seriesEvents` leave out a night that was changed. With `isOver`, the only date just lends its hall.
 *
 * @typedef {{ wish: Wish, map?: SeatMapJson, seriesEvents: string[], label: string, isOver: boolean }} Changing
 */

const FULL = 'full';
const DEFAULT_LIMIT = 10;
const PLAIN_HALL = { standing: {}, own: new Map(), onAddPlace: () => {} };

/** @type {(date: EventJson, kindId?: string) => NonNullable<EventJson['ticketKinds']>[number] | undefined} */
const kindAt = ({ ticketKinds }, kindId) => ticketKinds?.find((kind) => kind.kindId === kindId);

/**
 * @param {object} props
 * @param {SeriesJson} props.series
 * @param {EventJson[]} props.dates
 * @param {Function} props.Hall gets the properties of `HallView`
 * @param {(request: HoldSeriesRequestJson, seats: string[]) => Promise<void>} props.onHold
 * @param {boolean} [props.atCounter]
 * @param {string[]} [props.theirs] at the counter, the seats of the subscriber who renews
 * @param {boolean} [props.areTheirsFree] whether they can be chosen, whatever the map says
 * @param {string} [props.lateLabel] the button's text for somebody who joins late, and so pays other prices
 * @param {FollowsJson} [props.follows] at the counter, the subscription whose kinds the chosen seats keep
 * @param {Changing} [props.changing]
 * @param {boolean} [props.isClosed] only kept seats can be taken
 * @param {(hasKept: boolean) => unknown} props.children
 */
export function SeriesChoice({
  series,
  dates,
  Hall,
  onHold,
  atCounter,
  theirs,
  areTheirsFree = true,
  lateLabel,
  follows,
  changing,
  isClosed,
  children,
}) {
  const [wish, setWish] = useState(/** @type {Wish} */ (changing?.wish ?? history.state?.wish ?? {}));
  /** A buyer's survives a reload and Back. @param {Wish} changes */
  const change = (changes) => {
    if (!atCounter) history.replaceState({ wish: { ...wish, ...changes } }, '');
    setWish({ ...wish, ...changes });
  };
  const wanted = dateCount(series);
  const open = dates.filter((date) => changing || !obstacleOf(date, atCounter)).map(({ name = '' }) => name);
  const events = open.filter((name) => open.length <= wanted || wish.events?.includes(name)).slice(0, wanted);
  const prices = (series.prices ?? [])
    .filter(({ kindId }) => atCounter || !dates.some((date) => kindAt(date, kindId)?.staffOnly))
    .sort((a, b) => Number(b.kindId === FULL) - Number(a.kindId === FULL));
  const hasMap = series.sameSeat && events.length === wanted;
  const seats = useLoaded(async () => {
    if (!hasMap) return undefined;
    const { sale, keptSeatIds } = await loadSeats({ ...series, prices }, events, changing?.map);
    for (const seat of sale.indexesOf((areTheirsFree && theirs) || [])) if (sale.price(seat)) sale.states[seat] = FREE;
    return { sale, kept: theirs ?? keptSeatIds };
  }, [events.join(), useStore(user)?.name]);
  const { sale, kept = [] } = seats.value ?? {};
  const chosen = sale?.indexesOf(wish.seatIds ?? kept).filter((seat) => sale.isFree(seat) && sale.price(seat)) ?? [];
  /** @type {(seat: number) => string} */
  const idOf = (seat) => sale?.plan.seats[seat].seatId;
  /** @param {number[]} some all chosen, or all not */
  const toggle = (...some) =>
    change({
      seatIds: (chosen.includes(some[0]) ? chosen.filter((seat) => !some.includes(seat)) : [...chosen, ...some]).map(
        idOf,
      ),
    });

  // Best seats are never wheelchair spaces or standing places.
  const forBest = prices.filter(
    (each) =>
      !sale ||
      sale.plan.seats.some(
        (/** @type {{ category: string, access?: string, standingArea?: string }} */ seat) =>
          seat.category === each.category && !seat.access && !seat.standingArea,
      ),
  );
  const { category } = forBest.find((each) => each.category === wish.category) ?? forBest[0] ?? {};
  const limit = dates[0]?.seatLimitPerBooking || DEFAULT_LIMIT;
  const count = wish.count ?? Math.min(atCounter ? 1 : 2, limit);
  const [isUnmet, setUnmet] = useState(false);
  const [focus, setFocus] = useState(/** @type {number[]} */ ([]));
  const ofDates = { name: series.name, events: changing?.seriesEvents ?? events };
  const findBest = useAction(async () => {
    const asked = { ...ofDates, bestCount: count, bestCategory: category };
    const { bestSeatIds } = await call(SERIES, 'GetSeriesSeats', asked);
    setUnmet(!bestSeatIds);
    if (!bestSeatIds) return;
    const found = sale?.indexesOf(bestSeatIds) ?? [];
    // The map is not live, so it may not know yet that they are free.
    if (!found.every((seat) => sale?.isFree(seat))) seats.reload();
    change({ seatIds: bestSeatIds });
    setFocus(found);
    requestAnimationFrame(() => document.querySelector('.subscribing .choice')?.scrollIntoView({ block: 'nearest' }));
  });
  // In the shop, the server knows which subscription the buyer renews.
  const isFollowing = chosen.length > 0 && Boolean(follows || (!atCounter && kept.length > 0));
  const carried = useLoaded(
    async () =>
      isFollowing ? call(SERIES, 'GetSeriesSeats', { ...ofDates, seatIds: chosen.map(idOf), follows }) : undefined,
    [isFollowing, chosen.join()],
  );
  /** @param {string} key */
  const kindOf = (key) => wish.kinds?.[key] ?? carried.value?.kindIds?.[key];
  /** @type {(key: string, name: string, of?: string) => Line} */
  const line = (key, name, of) => {
    const offered = prices.filter((each) => each.category === of);
    return { key, name, offered, chosen: offered.find(({ kindId }) => kindId === kindOf(key)) ?? offered[0] };
  };
  const isBest = !series.sameSeat && events.length === wanted && !isClosed && category;
  const lines = isBest
    ? Array.from({ length: count }, (_, i) => line(`#${i}`, t.nthSeat(i + 1), category))
    : chosen.map((seat) => ({
        ...line(idOf(seat), describeSeats([sale?.plan.seats[seat]])[0], sale?.plan.seats[seat].category),
        onRemove: () => toggle(seat),
      }));
  const places = isBest
    ? { bestAvailable: { count, category } }
    : { seats: chosen.map((seat) => `${events[0]}/seats/${idOf(seat)}`) };
  const request = {
    name: series.name,
    events,
    choices: [{ ...places, kindIds: lines.map(({ chosen: { kindId = FULL } }) => kindId) }],
    atCounter,
  };
  const requestId = useMemo(newRequestId, [JSON.stringify(request)]);
  const hold = useAction(() =>
    onHold({ ...request, requestId }, isBest ? [] : lines.map(({ name }) => name)).catch((error) => {
      if (error.reason === 'SEAT_UNAVAILABLE') seats.reload();
      throw error;
    }),
  );
  const isRenewal = lines.every(({ key }) => kept.includes(key));
  const showsMap = hasMap && (!isClosed || kept.length > 0);
  const best = html`
    <button class=${chosen.length > 0 ? 'quiet' : 'primary'} disabled=${!sale || findBest.isBusy} onClick=${findBest.run}>${w.findBest}</button>
    <p class="hint" role="status">${isUnmet && t.noneFound}</p>
    ${findBest.error && html`<${Refusal} error=${findBest.error} />`}`;
  const summary = html`
    <div class="choice">
      <h2>${w.yourSeats}</h2>
      <ul>${lines.map((each) => html`<${SeatLine} ...${each} date=${dates[0]} hasPrice=${!changing && !lateLabel} onKind=${(kindId = '') => change({ kinds: { ...wish.kinds, [each.key]: kindId } })} />`)}</ul>
      <${NotKept} terms=${carried.value?.notKept} />
      ${carried.error && html`<${Refusal} error=${carried.error} retry=${carried.reload} />`}
      <button class="primary" disabled=${hold.isBusy || (isFollowing && !carried.value) || (isClosed && !isRenewal)} onClick=${hold.run}>
        ${changing?.label ?? lateLabel ?? (isRenewal ? t.renew : t.reserve)(price(sum(lines.map((each) => each.chosen.price ?? {}))))}
      </button>
    </div>`;
  return html`
    <div class=${showsMap || (series.sameSeat && !isClosed && open.length > wanted) ? 'choosing subscribing' : 'choosing subscribing no-hall'}>
      <section class="panel">
        ${children(kept.length > 0)}
        ${!changing?.isOver && html`<${Dates} ...${{ dates, events, atCounter }} left=${wanted - events.length} onChange=${open.length > wanted && change} />`}
        ${open.length < wanted && html`<${Note} title=${t.tooFew}><p>${t.tooFewText}</p><//>`}
        ${(isBest || (hasMap && !isClosed && !changing?.isOver)) && html`<${BestFields} ...${{ prices: forBest, category, count, limit }} onChange=${change}>${hasMap && best}<//>`}
        ${showsMap && html`<p class="hint">${t.chooseSeats}</p>`}
        ${seats.error && html`<${Refusal} error=${seats.error} retry=${seats.reload} />`}
        ${hold.error && !Object(hold.error).metadata?.subscription && html`<${RefusedDate} error=${hold.error} dates=${dates} />`}
      </section>
      ${showsMap && (sale ? html`<${Hall} ...${PLAIN_HALL} sale=${sale} chosen=${chosen} focus=${focus} onToggle=${toggle} />` : !seats.error && html`<${Waiting} />`)}
      ${lines.length > 0 && summary}
    </div>`;
}

/** @param {{ dates: EventJson[], events: string[], left: number, atCounter?: boolean, onChange: false | ((changes: Wish) => void) }} props */
function Dates({ dates, events, left, atCounter, onChange }) {
  const rows = dates.map((date) => {
    const { name = '', displayName = t.aDate, startTime, timeZone } = date;
    const obstacle = obstacleOf(date, atCounter);
    const text = html`
      <span><b><bdi>${translated(displayName)}</bdi></b>${obstacle && `: ${t.obstacles[obstacle]}`}<br />
        <small>${startTime && `${dateAndTime(startTime, timeZone)} · ${translated(date.venueDisplayName)}`}</small></span>`;
    if (!onChange) return html`<li>${text}</li>`;
    const isChosen = events.includes(name);
    const toggle = () => onChange({ events: isChosen ? events.filter((each) => each !== name) : [...events, name] });
    return html`<li><label class="check"><input type="checkbox" checked=${isChosen} disabled=${!isChosen && (left <= 0 || Boolean(obstacle))} onChange=${toggle} />${text}</label></li>`;
  });
  return html`<ul class="series-dates">${rows}</ul>${onChange && html`<p role="status">${left > 0 && t.chooseDates(left)}</p>`}`;
}

/** @param {{ label: string, value: unknown, options: unknown[][], onChange: (value: string) => void }} props */
const Select = ({ label, value, options, onChange }) => html`
  <span class="select">
    <select aria-label=${label} value=${value} onChange=${(/** @type {{ target: HTMLSelectElement }} */ { target }) => onChange(target.value)}>
      ${options.map(([option, text]) => html`<option value=${option}>${text}</option>`)}
    </select>
  </span>`;

/** @param {{ prices: Series_PriceJson[], category: string, count: number, limit: number, onChange: (changes: Wish) => void, children?: unknown }} props */
const BestFields = ({ prices, category, count, limit, onChange, children }) => html`
  <div class="wish">
    <${SeatStepper} ...${{ count, limit, onChange }} />
    <${Select} label=${t.category} value=${category} options=${[...new Set(prices.map((each) => each.category))].map((name) => [name, translated(name)])}
      onChange=${(next = '') => onChange({ category: next })} />
    ${children}
  </div>`;

/** @param {Line & { date: EventJson, hasPrice: boolean, onKind: (kindId: string) => void }} props */
function SeatLine({ name, offered, chosen, date, hasPrice, onKind, onRemove }) {
  const options = offered.map(({ kindId }) => [
    kindId,
    kindId === FULL ? w.fullPrice : translated(kindAt(date, kindId)?.displayName ?? kindId),
  ]);
  return html`
    <li>
      <span>${name}</span>
      <span>${hasPrice && price(chosen.price)}</span>
      ${onRemove && html`<button class="remove" aria-label=${w.remove(name)} onClick=${onRemove}>×</button>`}
      ${offered.some(({ kindId }) => kindId !== FULL) && html`<${Select} label=${w.kindOf(name)} value=${chosen.kindId} options=${options} onChange=${onKind} />`}
      ${hasPrice && chosen.saving && html`<small>${t.less(price(chosen.saving))}</small>`}
      ${kindAt(date, chosen.kindId)?.needsProof && html`<small>${w.bringProof}</small>`}
    </li>`;
}

/** @param {{ error: Partial<CallError>, dates: EventJson[] }} props */
function RefusedDate({ error, dates }) {
  if (error.metadata?.limit === 'guestSeats')
    return html`<${Note} title=${t.confirmFirst}><p><a href="/account">${w.account}</a></p><//>`;
  const { title, text } = explain(error);
  const { displayName, startTime, timeZone } = dates.find(({ name }) => name === error.metadata?.part) ?? {};
  return html`<${Note} title=${startTime ? `${translated(displayName)}, ${shortDate(startTime, timeZone)}: ${title}` : title}><p>${text}</p><//>`;
}
