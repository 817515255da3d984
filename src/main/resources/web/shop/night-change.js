/** The other nights of a production, with the seats that the server offers at each and what the change costs. */
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Refusal, Waiting } from '../shared/parts.js';
import { html, useEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { callPublic, withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, describeSeats, difference, money, nanos, translated, w } from '../shared/words.js';
import { changeExtras } from './extras.js';
import { holdSeats, refreshReservations } from './holds.js';
import { NotKept } from './not-kept.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { NightJson } from '@api/order/v1/series_service_pb.js' */

const SERIES = 'order.SeriesService';

const t = ownWords({
  en: {
    choose: 'Choose another night',
    usualSeats: 'Your usual seats',
    sameSeats: 'The same seats',
    otherSeats: 'Other seats in your category',
    unlike: 'Other seats',
    noSeats: 'No seats like yours are on offer',
    notOnSale: 'Not on sale',
    free: 'Nothing to pay',
    more: (amount = '') => `${amount} to pay`,
    less: (amount = '') => `${amount} back as a voucher`,
    owed: (amount = '') => `${amount}, paid with your refund`,
    reserve: 'Reserve these seats',
    later: 'Your old tickets stay valid until you confirm the exchange on the next page.',
    confirm: 'Change to this night',
    terms: 'Your old tickets then stop working. The new ones can be changed again, but not returned.',
  },
  de: {
    choose: 'Wählen Sie einen anderen Termin',
    usualSeats: 'Ihre gewohnten Plätze',
    sameSeats: 'Dieselben Plätze',
    otherSeats: 'Andere Plätze Ihrer Kategorie',
    unlike: 'Andere Plätze',
    noSeats: 'Keine Plätze wie Ihre im Angebot',
    notOnSale: 'Nicht im Verkauf',
    free: 'Nichts zu zahlen',
    more: (amount = '') => `${amount} zu zahlen`,
    less: (amount = '') => `${amount} zurück als Gutschein`,
    owed: (amount = '') => `${amount}, mit Ihrer Erstattung bezahlt`,
    reserve: 'Diese Plätze reservieren',
    later: 'Ihre alten Karten gelten, bis Sie den Umtausch auf der nächsten Seite bestätigen.',
    confirm: 'Auf diesen Termin tauschen',
    terms: 'Ihre alten Karten gelten dann nicht mehr. Die neuen lassen sich wieder tauschen, aber nicht zurückgeben.',
  },
});

/**
 * @param {string} name the booking's
 * @param {boolean} [makeUp] whether its night is cancelled
 */
async function load(name, makeUp) {
  const { nights = [] } = await call(SERIES, 'ListNights', { name, withDifferences: true, makeUp });
  const events = await Promise.all(
    nights.map(({ event }) => callPublic('catalog.CatalogService', 'GetEvent', { name: event })),
  );
  return nights.map((night, i) => ({ night, event: events[i] }));
}

/** Makes these seats of a booking pay at the checkout. @type {(booking: BookingJson, event: EventJson, seats: string[], makeUp?: boolean) => void} */
export function tradeIn({ name = '', returnTerms }, { displayName }, seats, makeUp) {
  const isExchangeOnly = makeUp || returnTerms?.rule === 'RULE_EXCHANGE_ONLY';
  changeExtras({ exchange: { booking: name, seats, isExchangeOnly, makeUp, title: displayName } });
}

/** @param {NightJson} night */
function costOf({ difference: amount = {}, freeChange }) {
  if (nanos(amount) === 0) return t.free;
  if (freeChange) return t.owed(money(amount));
  return nanos(amount) > 0
    ? t.more(money(amount))
    : t.less(money(difference({ currencyCode: amount.currencyCode }, amount)));
}

/** @param {{ booking: BookingJson, from: EventJson, makeUp?: boolean, onNone: () => void }} props `from` is the booking's event */
export function Nights({ booking, from, makeUp, onNone }) {
  const { name = '' } = booking;
  const loaded = useLoaded(() => load(name, makeUp), []);
  useEffect(() => {
    if (loaded.value?.length === 0) onNone();
  }, [loaded.value]);
  const [picked, setPicked] = useState('');
  const [tried, setTried] = useState('');
  // The list stays while it is read again after a refusal.
  const last = useRef(loaded.value);
  last.current = loaded.value ?? last.current;
  const offer = last.current?.find(({ night }) => night.event === picked)?.night;
  // A call without an answer is repeated under its id. A refusal brings new offers, and with them a new id.
  const requestId = useMemo(newRequestId, [offer]);
  const changeFreely = async () => {
    const order = await call(SERIES, 'ChangeNight', { name, night: offer, makeUp, requestId });
    navigate(`/${order.name}`, { replace: true });
  };
  const reserve = async () => {
    const { event, tickets = [] } = offer ?? {};
    const old = tickets.map(({ oldSeatId }) => `${from.name}/seats/${oldSeatId}`);
    const seats = tickets.map(({ seat }) => `${event}/seats/${seat?.seatId}`);
    const request = { parent: event, hold: { seats }, follows: { booking: name, seats: old }, requestId };
    const hold = await holdSeats(request).finally(refreshReservations);
    tradeIn(booking, from, old, makeUp);
    navigate(`/${hold.name}`);
  };
  const change = useAction(async () => {
    setTried(picked);
    await withSession(offer?.freeChange ? changeFreely : reserve).catch((error) => {
      if (['failed_precondition', 'aborted', 'already_exists', 'not_found'].includes(error.code)) loaded.reload();
      throw error;
    });
  });
  if (loaded.error) return html`<${Refusal} error=${loaded.error} retry=${loaded.reload} />`;
  if (!last.current?.length) return html`<${Waiting} lines=${4} />`;

  /** @param {{ night: NightJson, event: EventJson }} each */
  const row = ({ night, event }) => {
    const { tickets, startTime = '', onSale } = night;
    const isHere = event.venue === from.venue;
    const isSame = isHere && tickets?.every(({ oldSeatId, seat }) => oldSeatId === seat?.seatId);
    const others = night.notKept ? t.unlike : t.otherSeats;
    const seats = night.usualSeats ? t.usualSeats : isSame ? t.sameSeats : others;
    const what = tickets ? `${seats} · ${costOf(night)}` : onSale ? t.noSeats : t.notOnSale;
    const isPicked = night === offer;
    return html`
      <div key=${night.event} class="basket-part">
        <label class="check">
          <input type="radio" name="night" checked=${isPicked && Boolean(tickets)} disabled=${!tickets || change.isBusy}
            onChange=${() => setPicked(night.event ?? '')} />
          <span>${dateAndTime(startTime, event.timeZone)}<br /><small class="hint">${!isHere && `${translated(event.venueDisplayName)} · `}${what}</small></span>
        </label>
        ${isPicked && picked === tried && change.error && html`<${Refusal} error=${change.error} />`}
        ${isPicked && tickets && html`<${Offer} night=${night} makeUp=${makeUp} isBusy=${change.isBusy || !loaded.value} onConfirm=${() => change.run()} />`}
      </div>`;
  };
  return html`<div class="order" role="radiogroup" aria-label=${t.choose}><h2>${t.choose}</h2>${last.current.map(row)}</div>`;
}

/** @param {{ night: NightJson, makeUp?: boolean, isBusy: boolean, onConfirm: () => void }} props */
const Offer = ({ night, makeUp, isBusy, onConfirm }) => html`
  <ul class="kinds">
    ${night.tickets?.map(({ seat = {}, kindDisplayName }) => html`<li><span>${describeSeats([seat])} ${seat.access && html`<small>${w.access[seat.access === 'ACCESS_WHEELCHAIR' ? 1 : 2]}</small>`}</span><span>${translated(kindDisplayName) || w.fullPrice}</span></li>`)}
  </ul>
  <${NotKept} terms=${night.notKept} />
  <p><strong>${costOf(night)}</strong></p>
  <button class="primary" disabled=${isBusy} onClick=${onConfirm}>${night.freeChange ? t.confirm : t.reserve}</button>
  ${!makeUp && html`<p class="hint">${night.freeChange ? t.terms : t.later}</p>`}`;
