/** The buyer's running reservations, above every page: the time left, and pay, change, give back. */
import { useAction } from '../shared/action.js';
import { announce, Refusal } from '../shared/parts.js';
import { html, useEffect } from '../shared/preact.js';
import { navigate, path } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { duration, isFree, shortDate, translated, w } from '../shared/words.js';
import { setChoice } from './choice.js';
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
  const basket = html`
    <div class="reservation">
      <p><strong>${w.inBasket(all.length)}</strong></p>
      <p><a class="button quiet" href="/basket">${w.toBasket}</a></p>
    </div>`;
  const exchanging =
    exchange &&
    html`
    <div class="reservation">
      <p><strong>${w.exchanging(exchange.seats.length, translated(exchange.title))}</strong></p>
      <p><button class="link" onClick=${() => changeExtras({ exchange: undefined })}>${w.cancelNo}</button></p>
    </div>`;
  const soonest = holds.sort((a, b) => timeLeftMs(a) - timeLeftMs(b)).slice(0, MAX_LISTED);
  return html`
    <section class="reservations no-print" aria-label=${w.yourReservations}>
      ${exchanging}
      ${soonest.map((hold) => html`<${Reservation} key=${hold.name} hold=${hold} />`)}
      ${(unpaid.length > 1 || holds.length > MAX_LISTED) && basket}
    </section>`;
}

/** @param {{ hold: HoldJson }} props */
function Reservation({ hold }) {
  const { name = '', seats = [] } = hold;
  const event = useLoaded(() => call('catalog.CatalogService', 'GetEvent', { name: eventOf(hold) }), [name]);
  const leftMs = useTimeLeft(hold);
  const giveBack = useAction(async () => {
    const { booking, state } = await releaseHolds(withOthers(hold, reservations.value));
    if (state === 'STATE_BOOKED') navigate(`/${booking?.name}`);
    else announce(w.givenBack);
  });
  const change = () => {
    setChoice({ event: eventOf(hold), seats, replaces: { name, seats } });
    if (path.value !== `/${eventOf(hold)}`) navigate(`/${eventOf(hold)}`);
  };
  const isPaying = hold.state === 'STATE_PAYING';
  return html`
    <div class="reservation">
      <p>
        <strong>${hold.series ? w.subscription : translated(event.value?.displayName)}</strong>
        ${!hold.series && event.value?.startTime && html`<span>${shortDate(event.value.startTime, event.value.timeZone)}</span>`}
        <span>${isPaying ? w.paymentUnfinished : w.seatsReserved(seats.length)}</span>
        ${!hold.order && html`<span role="timer">${leftMs > 0 ? w.left(duration(leftMs)) : w.checkingTime}</span>`}
      </p>
      <p>
        <a class="button quiet" href="/${hold.order ?? (hold.series ? 'basket' : name)}">${isPaying ? w.seePayment : isFree(hold.total) ? w.getTickets : w.payNow}</a>
        ${!isPaying && !hold.offer && !hold.series && html`<button class="link" onClick=${change}>${w.change}</button>`}
        ${!hold.offer && !hold.order && html`<button class="link" disabled=${giveBack.isBusy} onClick=${giveBack.run}>${w.giveBackShort}</button>`}
      </p>
      ${giveBack.error && html`<${Refusal} error=${giveBack.error} />`}
    </div>`;
}
