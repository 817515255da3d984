/**
 * Choosing seats of an event: the best ones for a wish, or by hand on the map or in the list. All three
 * share one choice, which others can still take until it is reserved.
 */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { findSeats } from './best-seats.js';
import { setChoice, useChoice } from './choice.js';
import { ClosedSale, EventAbout, isCancelled, isOnSale } from './event-status.js';
import { refreshReservations, releaseHold } from './holds.js';
import { HallView } from '../shared/hall-view.js';
import { newRequestId } from '../shared/ids.js';
import { WHEELCHAIR } from '../shared/plan.js';
import { Note, Receipt, Refusal, Title, Waiting } from '../shared/parts.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { Sale } from '../shared/sale.js';
import { SeatList } from '../shared/seat-list.js';
import { SessionDeclined, withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, describeSeats, isFree, money, nanos, price, sum, w } from '../shared/words.js';

const DEFAULT_LIMIT = 10;

export function useSale(name) {
  const saleRef = useRef(null);
  const loaded = useLoaded(() => {
    saleRef.current?.close();
    saleRef.current = new Sale(name);
    return saleRef.current.ready;
  }, [name]);
  useEffect(() => () => saleRef.current?.close(), []);
  return loaded;
}

export function EventPage({ id }) {
  const { value: sale, error, reload } = useSale(`events/${id}`);
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>`;
  if (sale && !isOnSale(sale.event)) return html`<${NotOnSale} event=${sale.event} onChange=${reload} />`;
  return sale ? html`<${Choosing} sale=${sale} />` : html`<div class="narrow"><${Waiting} lines=${5} /></div>`;
}

const NotOnSale = ({ event, onChange }) => html`
  <div class="narrow closed">
    <${Title}>${event.displayName}<//>
    <${EventFacts} event=${event}>${!isCancelled(event) && html`<b>${priceRange(event)}</b>`}<//>
    <${ClosedSale} event=${event} onChange=${onChange} />
    <${EventAbout} event=${event} />
  </div>`;

/** The date follows the first frame: a browser's first date takes as long to format as the hall to paint. */
export function EventFacts({ event, children }) {
  const [isPainted, setPainted] = useState(false);
  useEffect(() => {
    requestAnimationFrame(() => setTimeout(() => setPainted(true)));
  }, []);
  const { startTime } = event;
  return html`
    <p class="facts">
      <time datetime=${startTime}>${isPainted ? dateAndTime(startTime, event.timeZone) : '\u00a0'}</time>
      <span>${[event.venueDisplayName, event.city].filter(Boolean).join(', ')}</span>
      ${children}
    </p>`;
}

/** Leaves out seats that cost nothing, which are usually those of companions. */
function priceRange({ prices }) {
  const paid = prices.map(({ price }) => price).filter((price) => nanos(price) > 0);
  return paid.length > 0 ? w.priceRange([...new Set([paid.at(-1), paid[0]].map(money))]) : w.free;
}

function Choosing({ sale }) {
  const { chosen, setChosen, own, replaces, isAvailable } = useChoice(sale);
  const [problem, setProblem] = useState(null);
  const [isList, setIsList] = useState(false);
  const [onlyAccessible, setOnlyAccessible] = useState(false);
  const [focus, setFocus] = useState([]);
  // Reserved seats are not free either, and the stream may say so before the answer arrives.
  const isReserving = useRef(false);
  const limit = sale.event.seatLimitPerBooking || DEFAULT_LIMIT;

  // A seat that is taken leaves the choice, with an offer in its place. That may have been before a reload.
  useEffect(() => {
    const check = () => {
      const lost = chosen.filter((seat) => !isAvailable(seat));
      if (lost.length > 0 && !isReserving.current) lose(lost);
    };
    check();
    return sale.subscribe(check);
  }, [sale, chosen, own]);

  const choose = (seats, shown = []) => {
    setProblem(null);
    setChosen(seats);
    setFocus(shown);
  };
  const toggle = (seat) => {
    if (chosen.includes(seat)) choose(chosen.filter((other) => other !== seat));
    else if (!isAvailable(seat) && own.has(seat))
      setProblem({ title: `${describeSeats([sale.plan.seats[seat]])[0]}: ${w.own[own.get(seat)]}` });
    else if (!isAvailable(seat))
      setProblem({ title: w.taken(describeSeats([sale.plan.seats[seat]])[0]), text: w.chooseAnother });
    else if (chosen.length >= limit) setProblem({ title: w.limit(limit), text: w.limitNext });
    else choose([...chosen, seat]);
  };
  const lose = (lost, receipt) => {
    const { plan } = sale;
    const near = { x: plan.x[lost[0]], y: plan.y[lost[0]] };
    const rest = chosen.filter((seat) => !lost.includes(seat));
    const accessible = lost.some((seat) => plan.access[seat]);
    // A refusal can arrive before the stream says that these seats are taken.
    const offer = findSeats(sale, { count: chosen.length, near, accessible, except: lost });
    setChosen(rest);
    setProblem({
      title: w.justTaken(describeSeats(lost.map((seat) => plan.seats[seat]))),
      lost,
      offer,
      receipt,
    });
    refreshReservations();
  };
  // The buyer may have taken the seats in another tab.
  const isProblem = problem && !problem.lost?.every((seat) => own.has(seat));

  return html`
    <div class="choosing">
      <section class="panel">
        <${Title}>${sale.event.displayName}<//>
        <${EventFacts} event=${sale.event}><b>${priceRange(sale.event)}</b><//>
        <${Wish} sale=${sale} limit=${limit} isQuiet=${chosen.length > 0} onFound=${(seats) => choose(seats, seats)} />
        ${isProblem && html`<${Problem} sale=${sale} problem=${problem} onTake=${(seats) => choose(seats, seats)} />`}
        <${Choice} sale=${sale} chosen=${chosen} replaces=${replaces} isReserving=${isReserving} onRemove=${toggle}
          onLost=${lose} />
        <${EventAbout} event=${sale.event} />
      </section>
      <section class="hall" aria-label=${w.hall}>
        <div class="switch" role="group" aria-label=${w.showAs}>
          <button aria-pressed=${!isList} onClick=${() => setIsList(false)}>${w.map}</button>
          <button aria-pressed=${isList} onClick=${() => setIsList(true)}>${w.list}</button>
        </div>
        <${isList ? SeatList : HallView} sale=${sale} chosen=${chosen} own=${own} focus=${focus}
          onlyAccessible=${onlyAccessible} onToggle=${toggle} />
        ${
          sale.plan.access.includes(WHEELCHAIR) &&
          html`
          <label class="check filter">
            <input type="checkbox" checked=${onlyAccessible} onChange=${() => setOnlyAccessible(!onlyAccessible)} />
            ${w.onlyAccessible}
          </label>`
        }
      </section>
    </div>`;
}

function Problem({ sale, problem: { title, text, offer = [], receipt }, onTake }) {
  return html`
    <${Note} title=${title}>
      <p>${text} ${offer.length > 0 && w.offer(describeSeats(offer.map((seat) => sale.plan.seats[seat])))}</p>
      ${
        offer.length > 0 &&
        html`<button class="quiet" onClick=${() => onTake(offer)}>${w.takeThem(offer.length)}</button>`
      }
      <${Receipt} ...${receipt} />
    <//>`;
}

/** "2 seats, together, up to 45 €". */
function Wish({ sale, limit, isQuiet, onFound }) {
  const [count, setCount] = useState(Math.min(2, limit));
  const [highest, setHighest] = useState('');
  const [together, setTogether] = useState(true);
  const [accessible, setAccessible] = useState(false);
  const [hint, setHint] = useState('');
  const prices = [...new Map(sale.event.prices.map(({ price }) => [nanos(price), price])).values()];

  const find = (event) => {
    event.preventDefault();
    const upTo = prices.find((price) => String(nanos(price)) === highest);
    const seats = findSeats(sale, { count, upTo, together, accessible });
    const reason = accessible ? w.noWheelchairSpace : w.noneFound(count, together);
    setHint(seats.length > 0 ? '' : sale.freeCount() === 0 ? w.soldOutHint : reason);
    if (seats.length > 0) onFound(seats);
  };
  return html`
    <form class="wish" onSubmit=${find}>
      <div class="stepper" role="group" aria-label=${w.howMany}>
        <button type="button" aria-label=${w.fewer} disabled=${count <= 1} onClick=${() => setCount(count - 1)}>
          −
        </button>
        <output aria-live="polite">${w.seatCount(count)}</output>
        <button type="button" aria-label=${w.more} disabled=${count >= limit} onClick=${() => setCount(count + 1)}>
          +
        </button>
      </div>
      ${
        prices.length > 1 &&
        html`
        <label class="select">
          <span class="unseen">${w.highestPrice}</span>
          <select value=${highest} onChange=${(event) => setHighest(event.target.value)}>
            <option value="">${w.anyPrice}</option>
            ${prices.slice(1).map(
              (each) => html`<option value=${String(nanos(each))}>${isFree(each) ? w.free : w.upTo(money(each))}</option>`,
            )}
          </select>
        </label>`
      }
      ${
        count > 1 &&
        html`
        <label class="check">
          <input type="checkbox" checked=${together || accessible} disabled=${accessible}
            onChange=${(event) => setTogether(event.target.checked)} />
          ${w.sideBySide}
        </label>`
      }
      ${
        sale.plan.access.includes(WHEELCHAIR) &&
        html`
        <label class="check">
          <input type="checkbox" checked=${accessible} onChange=${(event) => setAccessible(event.target.checked)} />
          ${w.withWheelchair}
        </label>`
      }
      <button class=${isQuiet ? 'quiet' : 'primary'}>${w.findBest}</button>
      <p class="hint" role="status">${hint}</p>
    </form>`;
}

function Choice({ sale, chosen, replaces, isReserving, onRemove, onLost }) {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState(null);
  const requestId = useRef('');
  useEffect(() => {
    requestId.current = newRequestId();
    setError(null);
  }, [chosen]);
  if (chosen.length === 0) return null;

  /** Returns the new hold, or the booking if the reservation that it should replace was paid meanwhile. */
  const createHold = async () => {
    isReserving.current = true;
    const replaced = replaces && (await releaseHold(replaces));
    if (replaced?.state === 'STATE_BOOKED') return replaced.booking;
    return call('booking.BookingService', 'CreateHold', {
      parent: sale.name,
      hold: { seats: chosen.map((seat) => sale.seatName(seat)) },
      requestId: requestId.current,
    });
  };
  const reserve = async () => {
    setBusy(true);
    setError(null);
    try {
      const { name } = await withSession(createHold);
      setChoice(null);
      navigate(`/${name}`);
    } catch (refusal) {
      // The hold may exist although its answer was lost.
      refreshReservations();
      const taken = sale.indexesOf((refusal.metadata?.seats ?? '').split(/,\s*/));
      if (refusal.reason === 'SEAT_UNAVAILABLE' && taken.length > 0) onLost(taken, refusal.metadata);
      else if (!(refusal instanceof SessionDeclined)) setError(refusal);
      isReserving.current = false;
      setBusy(false);
    }
  };
  const total = sum(chosen.map((seat) => sale.price(seat)));
  return html`
    <div class="choice">
      <h2>${w.yourSeats}</h2>
      <ul>
        ${chosen.map(
          (seat) => html`
          <li key=${seat}>
            <span>
              ${describeSeats([sale.plan.seats[seat]])[0]}
              ${sale.plan.access[seat] > 0 && html` <small>${w.access[sale.plan.access[seat]]}</small>`}
            </span>
            <span>${price(sale.price(seat))}</span>
            <button class="remove" aria-label=${w.remove(describeSeats([sale.plan.seats[seat]])[0])}
              onClick=${() => onRemove(seat)}>×</button>
          </li>`,
        )}
      </ul>
      ${error && html`<${Refusal} error=${error} />`}
      <button class="primary" disabled=${isBusy} onClick=${reserve}>
        ${w.reserve(chosen.length, price(total))}
      </button>
      <p class=${replaces ? 'hint replaces' : 'hint'}>${replaces ? w.replacesReservation : !isFree(total) && w.payLater}</p>
    </div>`;
}
