/**
 * Choosing seats of an event: the best ones for a wish, or by hand on the map or in the list. All three
 * share one choice with the standing areas, which others can still take until it is reserved.
 */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { BestSeats, findOffers } from './best-seats.js';
import { setChoice, useChoice, useOwnHold } from './choice.js';
import { useSale } from './event-facts.js';
import { EventFrame } from './event-intro.js';
import { ClosedSale, isOnSale } from './event-status.js';
import { tradedIn, useExtras } from './extras.js';
import { NotFound } from './pages.js';
import { eventOf, refreshReservations, reservations } from './holds.js';
import { spreadCode } from './code-field.js';
import { CodeNote, EventCodeField, priceWith, usePromo, VoucherNotes } from './promo-code.js';
import { reserve } from './reserving.js';
import { StandingAreas } from './standing.js';
import { WheelchairQuestion } from './wheelchair-question.js';
import { useAction } from '../shared/action.js';
import { HallView, Legend } from '../shared/hall-view.js';
import { newRequestId } from '../shared/ids.js';
import { load } from '../shared/load.js';
import { t } from '../shared/map-words.js';
import { ownWords } from '../shared/own-words.js';
import { Lazy, loadAhead } from '../shared/page-loader.js';
import { WHEELCHAIR } from '../shared/plan.js';
import { Note, Receipt, Refusal, Waiting } from '../shared/parts.js';
import { navigate } from '../shared/router.js';
import { SeatList } from '../shared/seat-list.js';
import { SessionDeclined } from '../shared/session.js';
import { describeSeats, isFree, price, sum, translated, w } from '../shared/words.js';

const words = ownWords({
  en: {
    showAs: 'Show the hall as',
    map: 'Map',
    list: 'List',
    onlyAccessible: 'Only wheelchair and companion seats',
    reserve: (n) => `Reserve ${w.seatCount(n)}`,
    payLater: 'We keep them for you while you pay.',
    replacesReservation: 'These seats replace your reservation.',
    joinsReservation: (n) => `New seats join the ${n === 1 ? 'one' : n} that you have reserved.`,
    taken: (seat) => `${seat} is taken`,
    chooseAnother: 'Please choose another one.',
    justTaken: (seats) => `${seats.join('; ')}: taken in the meantime.`,
    offer: (seats) => `Still free: ${seats.join('; ')}.`,
    takeThem: (n) => (n === 1 ? 'Take this seat' : 'Take these seats'),
    takeBest: (n) => `Reserve the best ${w.seatCount(n)} at this price`,
    limit: (n) => `You can book up to ${w.seatCount(n)} at once.`,
    limitNext: 'Remove one to choose another, or book the others afterwards.',
  },
  de: {
    showAs: 'Saal zeigen als',
    map: 'Plan',
    list: 'Liste',
    onlyAccessible: 'Nur Rollstuhl- und Begleitplätze',
    reserve: (n) => `${w.seatCount(n)} reservieren`,
    payLater: 'Wir halten sie frei, während Sie bezahlen.',
    replacesReservation: 'Diese Plätze ersetzen Ihre Reservierung.',
    joinsReservation: (n) => `Neue Plätze kommen zu ${n === 1 ? 'Ihrem reservierten Platz' : `Ihren ${n} reservierten`} hinzu.`,
    taken: (seat) => `${seat} ist vergeben`,
    chooseAnother: 'Bitte wählen Sie einen anderen Platz.',
    justTaken: (seats) => `${seats.join('; ')}: inzwischen vergeben.`,
    offer: (seats) => `Noch frei: ${seats.join('; ')}.`,
    takeThem: (n) => (n === 1 ? 'Diesen Platz nehmen' : 'Diese Plätze nehmen'),
    takeBest: (n) => `${w.seatCount(n)} zu diesem Preis reservieren`,
    limit: (n) => `Sie können bis zu ${w.seatCount(n)} auf einmal buchen.`,
    limitNext: 'Entfernen Sie einen, um einen anderen zu wählen, oder buchen Sie die übrigen danach.',
  },
});

const DEFAULT_LIMIT = 10;

export function EventPage({ id }) {
  const { value: sale, error, reload } = useSale(`events/${id}`, { hasMap: true });
  const held = useOwnHold(`events/${id}`);
  const promo = usePromo(`events/${id}`, sale, held);
  useEffect(() => {
    const timer = setInterval(() => {
      if (!sale?.isLive) return;
      clearInterval(timer);
      loadAhead();
    }, 1_000);
    return () => clearInterval(timer);
  }, [sale]);
  if (['not_found', 'invalid_argument'].includes(error?.code)) return html`<${NotFound} />`;
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>`;
  if (!sale || promo.isChecking) return html`<div class="narrow"><${Waiting} lines=${5} /></div>`;
  const { event } = sale;
  const isEarly = event.saleState === 'SALE_STATE_NOT_STARTED';
  const open = html`
    <${Choosing} sale=${sale} promo=${promo} held=${held} />
    <div class="wide code-entry"><${EventCodeField} event=${sale.name} /></div>`;
  const closed = html`
    <div class="wide closed-sale">
      <${ClosedSale} event=${event} onChange=${reload} />
      ${isEarly && html`<${EventCodeField} event=${sale.name} isPresale />`}
    </div>`;
  const seats = isOnSale(event) || promo.offer?.opensPresale ? open : closed;
  const hasRoom = event.room && event.saleState !== 'SALE_STATE_ENDED';
  return html`
    <${EventFrame} event=${event}>
      <${CodeNote} sale=${sale} promo=${promo} />
      <${VoucherNotes} />
      ${hasRoom ? html`<${Lazy} module="room-page.js" component="RoomGate" props=${{ event, seats }} />` : seats}
    <//>`;
}

function Choosing({ sale, promo, held }) {
  const { chosen, setChosen, standing, setStanding, count, own, replaces, isAvailable } = useChoice(sale);
  /** A wheelchair space, and perhaps its companion's seat, that wait for the buyer's yes. */
  const [asked, setAsked] = useState(null);
  const [problem, setProblem] = useState(null);
  const [focus, setFocus] = useState([]);
  const [unmet, setUnmet] = useState();
  // Reserved seats are not free either, and the stream may say so before the answer arrives.
  const isReserving = useRef(false);
  /** How often the buyer has lost seats, and the wish that the last choice stands for. */
  const losses = useRef({ count: 0 });
  const most = promo.offer?.ticketLimit || sale.event.seatLimitPerBooking || DEFAULT_LIMIT;
  // Beside a full hold, more seats get one of their own.
  const joins = !replaces && held?.seats.length < most;
  const limit = most - (joins ? held.seats.length : 0);
  const traded = tradedIn(useExtras());
  const follows = replaces ? { hold: replaces } : joins ? undefined : traded;

  // In a crowd, only those who choose seats get a stream.
  useEffect(() => {
    if (count > 0) sale.watch();
    const timer = setInterval(() => document.hidden || sale.poll(), 1_000);
    return () => clearInterval(timer);
  }, [sale, count > 0]);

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
    losses.current.best = undefined;
  };
  const { plan } = sale;
  const nameOf = (seat) => describeSeats([plan.seats[seat]])[0];
  const tooMany = () => setProblem({ title: words.limit(most), text: joins ? `${words.joinsReservation(held.seats.length)} ${words.limitNext}` : words.limitNext });
  /** A companion's seat goes with its wheelchair space. */
  const without = (seats) => chosen.filter((seat) => !seats.includes(seat) && !seats.includes(plan.spaceOf(seat)));
  const toggle = (seat) => {
    const space = plan.spaceOf(seat);
    const seats = space < 0 || chosen.includes(space) || (own.has(space) && !isAvailable(space)) ? [seat] : [space, seat];
    if (chosen.includes(seat)) choose(without([seat]));
    else if (!isAvailable(seat) && own.has(seat)) setProblem({ title: `${nameOf(seat)}: ${t.own[own.get(seat)]}` });
    else if (!isAvailable(seat)) setProblem({ title: words.taken(nameOf(seat)), text: words.chooseAnother });
    else if (!seats.every(isAvailable)) setProblem({ title: t.companionAlone, text: t.spaceTaken });
    else if (count + seats.length > limit) tooMany();
    else if (plan.access[seats[0]] === WHEELCHAIR) setAsked(seats);
    else choose([...chosen, seat]);
  };
  const answer = (isWanted) => {
    setAsked(null);
    if (isWanted) choose([...chosen, ...asked]);
  };
  const placesLeft = (area) => area.seats.filter(isAvailable).length;
  const countPlaces = (area, next) => {
    const more = next - (standing[area.areaId] ?? 0);
    setProblem(null);
    if (more > 0 && count + more > limit) tooMany();
    else if (more < 0 || next <= placesLeft(area)) setStanding(area, next);
  };
  const lose = async (lost, receipt) => {
    const told = { title: words.justTaken(describeSeats(lost.map((seat) => plan.seats[seat]))), lost, receipt };
    const accessible = chosen.some((seat) => plan.access[seat]);
    const isFirst = !losses.current.best;
    const best = (losses.current.best ??= { count: chosen.length, category: plan.seats[chosen[0]].category });
    losses.current.count += isFirst;
    // Where seats go faster than a person presses, another offer would be gone too.
    const isRace = (losses.current.count > 1 || load.state !== 'calm') && !accessible && !held && count === chosen.length;
    setChosen(without(lost));
    setProblem(isRace ? { ...told, best } : told);
    // The stream does not say when somebody takes a seat that the code opens.
    if (promo.offer?.openedSeats) promo.reload();
    refreshReservations();
    if (isRace) return;
    // A refusal can arrive before this node's replica knows that these seats are taken.
    const wish = { count: chosen.length, near: lost[0], accessible, except: lost };
    const [offer] = await findOffers(sale, wish).catch(() => []);
    setProblem((now) => (now === told ? { ...told, offer: offer?.seats } : now));
  };
  // The buyer may have taken the seats in another tab.
  const isProblem = problem && !problem.lost?.every((seat) => own.has(seat));
  const hasSeats = plan.numbered > 0;

  return html`
    <div class=${hasSeats ? 'choosing' : 'choosing no-hall'}>
      <section class="panel">
        ${
          hasSeats &&
          html`<${BestSeats} sale=${sale} limit=${Math.max(1, limit - count + chosen.length)} chosen=${chosen}
            isQuiet=${count > 0 || sale.isSoldOut()} promo=${promo.offer} follows=${follows} onFound=${(seats) => choose(seats, seats)} onUnmet=${setUnmet} />`
        }
        <${StandingAreas} sale=${sale} standing=${standing} placesLeft=${placesLeft} onCount=${countPlaces} />
        <${Waitlist} sale=${sale} unmet=${unmet} />
        ${isProblem && html`<${Problem} sale=${sale} problem=${problem} onTake=${(seats) => choose(seats, seats)}
          onBest=${(bestAvailable) => reserveAndGoOn(sale, promo, { seats: [], bestAvailable, follows: traded, requestId: newRequestId() })} />`}
      </section>
      ${
        hasSeats &&
        html`<${Hall} sale=${sale} chosen=${chosen} standing=${standing} own=${own} focus=${focus} onToggle=${toggle}
          onAddPlace=${(area) => countPlaces(area, (standing[area.areaId] ?? 0) + 1)} />`
      }
      <${Choice} sale=${sale} chosen=${chosen} standing=${standing} count=${count} old=${replaces || joins ? held : undefined} joins=${joins} follows=${traded} promo=${promo}
        isReserving=${isReserving} onRemove=${toggle} onRemoveArea=${(area) => countPlaces(area, 0)} onLost=${lose} />
      ${asked && html`<${WheelchairQuestion} space=${nameOf(asked[0])} withCompanion=${asked.length > 1} onAnswer=${answer} />`}
    </div>`;
}

/** Loads the waiting list once a category or standing area is sold out, or the best seats were not found. */
function Waitlist({ sale, unmet }) {
  const [soldOut, setSoldOut] = useState([]);
  useEffect(() => {
    const check = () => {
      const hasFree = new Map();
      sale.plan.seats.forEach(({ access, standingArea, section, category }, seat) => {
        const name = standingArea ? section : category;
        if (!access) hasFree.set(name, hasFree.get(name) || sale.isFree(seat));
      });
      const names = [...hasFree.keys()].filter((name) => !hasFree.get(name));
      setSoldOut((before) => (String(before) === String(names) ? before : names));
    };
    check();
    return sale.subscribe(check);
  }, [sale]);
  const props = { sale, soldOut, unmet };
  return (unmet || soldOut.length > 0) && html`<${Lazy} module="waitlist-page.js" component="WaitlistInvitation" props=${props} />`;
}

export function Hall(props) {
  const [isList, setIsList] = useState(false);
  const [onlyAccessible, setOnlyAccessible] = useState(false);
  // The map places the names once.
  const names = props.sale.plan.sections.map(({ name }) => translated(name)).join();
  return html`
    <section class="hall" aria-label=${t.hall}>
      <${Legend} sale=${props.sale} hasOwn=${props.own.size > 0} />
      <div class="switch" role="group" aria-label=${words.showAs}>
        <button aria-pressed=${!isList} onClick=${() => setIsList(false)}>${words.map}</button>
        <button aria-pressed=${isList} onClick=${() => setIsList(true)}>${words.list}</button>
      </div>
      <${isList ? SeatList : HallView} key=${names} ...${props} onlyAccessible=${onlyAccessible} />
      ${
        props.sale.plan.access.includes(WHEELCHAIR) &&
        html`
        <label class="check filter">
          <input type="checkbox" checked=${onlyAccessible} onChange=${() => setOnlyAccessible(!onlyAccessible)} />
          ${words.onlyAccessible}
        </label>`
      }
    </section>`;
}

/** Makes the hold, and opens its checkout or the basket. */
async function reserveAndGoOn(sale, promo, wanted) {
  const promoCode = promo.offer?.promoCode;
  const { name } = await reserve(sale, { ...wanted, promoCode });
  if (promoCode) await spreadCode(promoCode, reservations.value.filter((hold) => eventOf(hold) !== sale.name));
  setChoice(null);
  const isAdded = reservations.value.some((hold) => eventOf(hold) !== sale.name && hold.state !== 'STATE_PAYING');
  navigate(isAdded && name.includes('/holds/') ? '/basket' : `/${name}`);
}

function Problem({ sale, problem: { title, text, offer = [], best, receipt }, onTake, onBest }) {
  const { run, isBusy, error } = useAction(onBest);
  return html`
    <${Note} title=${title}>
      <p>${text} ${offer.length > 0 && words.offer(describeSeats(offer.map((seat) => sale.plan.seats[seat])))}</p>
      ${
        offer.length > 0 &&
        html`<button class="quiet" onClick=${() => onTake(offer)}>${words.takeThem(offer.length)}</button>`
      }
      ${best && html`<button class="primary" disabled=${isBusy} onClick=${() => run(best)}>${words.takeBest(best.count)}</button>`}
      <${Receipt} ...${receipt} />
    <//>
    ${error && html`<${Refusal} error=${error} />`}`;
}

function Choice({ sale, chosen, standing, count, old, joins, follows, promo, isReserving, onRemove, onRemoveArea, onLost }) {
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState(null);
  const requestId = useRef('');
  useEffect(() => {
    requestId.current = newRequestId();
    setError(null);
  }, [chosen, promo.code]);
  if (count === 0) return null;

  const submit = async () => {
    setBusy(true);
    setError(null);
    try {
      isReserving.current = true;
      const seats = lines.flatMap((line) => line.seats).map((seat) => sale.seatName(seat));
      await reserveAndGoOn(sale, promo, { seats, old, joins, follows, requestId: requestId.current });
    } catch (refusal) {
      // The hold may exist although its answer was lost.
      refreshReservations();
      if (joins) requestId.current = newRequestId();
      const taken = sale.indexesOf((refusal.metadata?.seats ?? '').split(/,\s*/));
      if (refusal.reason === 'SEAT_UNAVAILABLE' && taken.length > 0) onLost(taken, refusal.metadata);
      else if (!(refusal instanceof SessionDeclined)) setError(refusal);
      isReserving.current = false;
      setBusy(false);
    }
  };
  const lines = [
    ...chosen.map((seat) => ({ seats: [seat], remove: () => onRemove(seat) })),
    ...sale.plan.areas
      .filter(({ areaId }) => standing[areaId])
      .map((area) => ({ seats: area.seats.slice(0, standing[area.areaId]), remove: () => onRemoveArea(area) })),
  ];
  const totalOf = (seats) => sum(seats.map((seat) => priceWith(sale, seat, promo.offer)));
  // Seats that replace others keep their kinds of ticket, so only the checkout knows their prices.
  const hasPrices = joins || !(old || follows);
  const total = totalOf(lines.flatMap(({ seats }) => seats));
  return html`
    <div class="choice">
      <h2>${w.yourSeats}</h2>
      <ul>
        ${lines.map(({ seats, remove }) => {
          const [name] = describeSeats(seats.map((seat) => sale.plan.seats[seat]));
          const access = sale.plan.access[seats[0]];
          return html`
          <li key=${seats[0]}>
            <span>${name}${access > 0 && html` <small>${w.access[access]}</small>`}</span>
            <span>${hasPrices && price(totalOf(seats))}</span>
            <button class="remove" aria-label=${w.remove(name)} onClick=${remove}>×</button>
          </li>`;
        })}
      </ul>
      ${error && html`<${Refusal} error=${error} />`}
      <button class="primary" disabled=${isBusy} onClick=${submit}>
        ${(count > chosen.length ? t.reserveTickets : words.reserve)(count)}${hasPrices && ` · ${price(total)}`}
      </button>
      <p class=${old ? 'hint replaces' : 'hint'}>${joins ? words.joinsReservation(old.seats.length) : old ? words.replacesReservation : !isFree(total) && words.payLater}</p>
    </div>`;
}
