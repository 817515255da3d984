/** The buyer's running reservations, above every page: one with pay, change and give back; several as a basket. */
import { useAction } from '../shared/action.js';
import { announce, Refusal } from '../shared/parts.js';
import { html, useEffect } from '../shared/preact.js';
import { navigate, path } from '../shared/router.js';
import { callPublic, user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { duration, isFree, shortDate, translated, w } from '../shared/words.js';
import { changeSeats } from './choice.js';
import { changeExtras, useExtras } from './extras.js';
import {
  eventOf,
  refreshReservations,
  releaseHolds,
  reservations,
  timeLeftMs,
  useTimeLeft,
  withOthers,
} from './holds.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */

const MAX_LISTED = 3;

export function ReservationsBar() {
  const address = useStore(path);
  const buyer = useStore(user);
  const all = useStore(reservations).filter((hold, _, others) => hold === withOthers(hold, others)[0]);
  const holds = all.filter(({ name, order }) => ![`/${name}`, `/${order}`].includes(address));
  const unpaid = all.filter(({ state }) => state !== 'STATE_PAYING');
  const { exchange } = useExtras();
  useEffect(() => {
    refreshReservations();
  }, [address, buyer]);
  // Another tab or device may have reserved or paid meanwhile.
  useEffect(() => {
    const refresh = () => document.hidden || refreshReservations();
    document.addEventListener('visibilitychange', refresh);
    return () => document.removeEventListener('visibilitychange', refresh);
  }, []);
  if (address === '/basket' || (holds.length === 0 && (!exchange || all.length > 0))) return null;
  const exchanging =
    exchange &&
    html`
    <div class="reservation">
      <p><strong>${w.exchanging(exchange.seats.length, translated(exchange.title))}</strong></p>
      <p><button class="link" onClick=${() => changeExtras({ exchange: undefined })}>${w.cancelNo}</button></p>
    </div>`;
  const isBasket = unpaid.length > 1;
  const listed = holds
    .filter((hold) => !(isBasket && unpaid.includes(hold)))
    .filter((hold, _, others) => !hold.order || hold === others.find(({ order }) => order === hold.order))
    .sort(byTimeLeft)
    .slice(0, MAX_LISTED);
  return html`
    <section class="reservations no-print" aria-label=${w.yourReservations}>
      ${exchanging}
      ${listed.map((hold) => html`<${Reservation} key=${hold.name} hold=${hold} />`)}
      ${isBasket && html`<${Basket} holds=${unpaid.flatMap((hold) => withOthers(hold, reservations.value))} />`}
    </section>`;
}

/** @type {(a: HoldJson, b: HoldJson) => number} */
const byTimeLeft = (a, b) => timeLeftMs(a) - timeLeftMs(b);

/** @param {{ hold: HoldJson }} props */
function TimeLeft({ hold }) {
  const leftMs = useTimeLeft(hold);
  return html`<span role="timer">${leftMs > 0 ? w.left(duration(leftMs)) : w.checkingTime}</span>`;
}

/** @param {{ holds: HoldJson[] }} props the first to end counts */
const Basket = ({ holds }) => html`
  <div class="reservation">
    <p><strong>${w.inBasket(new Set(holds.map(eventOf)).size)}</strong><${TimeLeft} hold=${[...holds].sort(byTimeLeft)[0]} /></p>
    <p><a class="button quiet" href="/basket">${w.basket}</a></p>
  </div>`;

/** @param {{ hold: HoldJson }} props */
function Reservation({ hold }) {
  const { name = '', seats = [] } = hold;
  const event = useLoaded(() => callPublic('catalog.CatalogService', 'GetEvent', { name: eventOf(hold) }), [name]);
  const giveBack = useAction(async () => {
    const { booking, state } = await releaseHolds(withOthers(hold, reservations.value));
    if (state === 'STATE_BOOKED') navigate(`/${booking?.name}`);
    else announce(w.givenBack);
  });
  const isPaying = hold.state === 'STATE_PAYING';
  return html`
    <div class="reservation">
      <p>
        <strong>${hold.series ? w.subscription : translated(event.value?.displayName)}</strong>
        ${!hold.series && event.value?.startTime && html`<span>${shortDate(event.value.startTime, event.value.timeZone)}</span>`}
        <span>${isPaying ? w.paymentUnfinished : w.seatsReserved(seats.length)}</span>
        ${!hold.order && html`<${TimeLeft} hold=${hold} />`}
      </p>
      <p>
        <a class="button quiet" href="/${hold.order ?? (hold.series ? 'basket' : name)}">${isPaying ? w.seePayment : isFree(hold.total) ? w.getTickets : w.payNow}</a>
        ${!isPaying && !hold.offer && !hold.series && html`<button class="link" onClick=${() => changeSeats(hold)}>${w.change}</button>`}
        ${!hold.offer && !hold.order && html`<button class="link" disabled=${giveBack.isBusy} onClick=${giveBack.run}>${w.giveBackShort}</button>`}
      </p>
      ${giveBack.error && html`<${Refusal} error=${giveBack.error} />`}
    </div>`;
}
