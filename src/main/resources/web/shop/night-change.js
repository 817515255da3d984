/** A subscriber's free change: the other nights of the production, and the seats that the server offers at each. */
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Refusal, Waiting } from '../shared/parts.js';
import { html, useMemo, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, describeSeats, translated, w } from '../shared/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { NightJson } from '@api/order/v1/series_service_pb.js' */

const SERIES = 'order.SeriesService';

const t = ownWords({
  en: {
    choose: 'Choose another night',
    none: 'This production has no other night.',
    usualSeats: 'Your usual seats',
    sameSeats: 'The same seats',
    otherSeats: 'Other seats in your category',
    noSeats: 'No seats like yours are on offer',
    notOnSale: 'Not on sale',
    free: 'Nothing to pay',
    confirm: 'Change to this night',
    terms: 'Your old tickets then stop working. The new ones can be changed again, but not returned.',
  },
  de: {
    choose: 'Wählen Sie einen anderen Termin',
    none: 'Diese Produktion hat keinen anderen Termin.',
    usualSeats: 'Ihre gewohnten Plätze',
    sameSeats: 'Dieselben Plätze',
    otherSeats: 'Andere Plätze Ihrer Kategorie',
    noSeats: 'Keine Plätze wie Ihre im Angebot',
    notOnSale: 'Nicht im Verkauf',
    free: 'Nichts zu zahlen',
    confirm: 'Auf diesen Termin tauschen',
    terms: 'Ihre alten Karten gelten dann nicht mehr. Die neuen lassen sich wieder tauschen, aber nicht zurückgeben.',
  },
});

/** @param {string} name the booking's */
async function load(name) {
  const { nights = [] } = await call(SERIES, 'ListNights', { name });
  const events = await Promise.all(
    nights.map(({ event }) => call('catalog.CatalogService', 'GetEvent', { name: event })),
  );
  return nights.map((night, i) => ({ night, event: events[i] }));
}

/** @param {{ name: string, from: EventJson }} props the booking, and its event */
export function Nights({ name, from }) {
  const loaded = useLoaded(() => load(name), []);
  const [picked, setPicked] = useState('');
  const [tried, setTried] = useState('');
  // The list stays while it is read again after a refusal.
  const last = useRef(loaded.value);
  last.current = loaded.value ?? last.current;
  const offer = last.current?.find(({ night }) => night.event === picked)?.night;
  // A call without an answer is repeated under its id. A refusal brings new offers, and with them a new id.
  const requestId = useMemo(newRequestId, [offer]);
  const change = useAction(async () => {
    setTried(picked);
    const order = await withSession(() => call(SERIES, 'ChangeNight', { name, night: offer, requestId })).catch(
      (error) => {
        if (['failed_precondition', 'aborted', 'already_exists', 'not_found'].includes(error.code)) loaded.reload();
        throw error;
      },
    );
    navigate(`/${order.name}`, { replace: true });
  });
  if (loaded.error) return html`<${Refusal} error=${loaded.error} retry=${loaded.reload} />`;
  if (!last.current) return html`<${Waiting} lines=${4} />`;
  if (last.current.length === 0) return html`<p>${t.none}</p>`;

  /** @param {{ night: NightJson, event: EventJson }} each */
  const row = ({ night, event }) => {
    const { tickets, startTime = '', onSale } = night;
    const isHere = event.venue === from.venue;
    const isSame = isHere && tickets?.every(({ oldSeatId, seat }) => oldSeatId === seat?.seatId);
    const seats = night.usualSeats ? t.usualSeats : isSame ? t.sameSeats : t.otherSeats;
    const what = tickets ? seats : onSale ? t.noSeats : t.notOnSale;
    const isPicked = night === offer;
    return html`
      <div key=${night.event} class="basket-part">
        <label class="check">
          <input type="radio" name="night" checked=${isPicked && Boolean(tickets)} disabled=${!tickets || change.isBusy}
            onChange=${() => setPicked(night.event ?? '')} />
          <span>${dateAndTime(startTime, event.timeZone)}<br /><small class="hint">${!isHere && `${translated(event.venueDisplayName)} · `}${what}</small></span>
        </label>
        ${isPicked && picked === tried && change.error && html`<${Refusal} error=${change.error} />`}
        ${isPicked && tickets && html`<${Offer} tickets=${tickets} isBusy=${change.isBusy || !loaded.value} onConfirm=${() => change.run()} />`}
      </div>`;
  };
  return html`<section class="order" role="radiogroup" aria-label=${t.choose}><h2>${t.choose}</h2>${last.current.map(row)}</section>`;
}

/** @param {{ tickets: NonNullable<NightJson['tickets']>, isBusy: boolean, onConfirm: () => void }} props */
const Offer = ({ tickets, isBusy, onConfirm }) => html`
  <ul class="kinds">
    ${tickets.map(({ seat = {}, kindDisplayName }) => html`<li><span>${describeSeats([seat])}</span><span>${translated(kindDisplayName) || w.fullPrice}</span></li>`)}
  </ul>
  <p><strong>${t.free}</strong></p>
  <button class="primary" disabled=${isBusy} onClick=${onConfirm}>${t.confirm}</button>
  <p class="hint">${t.terms}</p>`;
