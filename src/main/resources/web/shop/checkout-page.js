/** The address of a hold: the reserved seats and their payment, or what became of them. */

import { useAction } from '../shared/action.js';
import { isUnfinished } from '../shared/booking-status.js';
import { loadConfig } from '../shared/config.js';
import { newRequestId } from '../shared/ids.js';
import { Lazy } from '../shared/page-loader.js';
import { announce, Note, Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useEffect, useMemo, useState } from '../shared/preact.js';
import { explain } from '../shared/refusals.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { askForLogin, isAccount, requireUser, user, withBuyer, withSession } from '../shared/session.js';
import { isSiteCheckout } from '../shared/site-checkout.js';
import { useLoaded, useStore } from '../shared/store.js';
import { duration, isFree, price, translated, w } from '../shared/words.js';
import { t } from './checkout-words.js';
import { EventFacts, useSale } from './event-facts.js';
import { holdSeats, refreshReservations, timeLeftMs, useTimeLeft } from './holds.js';
import { setPromoCode } from './kept-code.js';
import { asQuoted, OrderForm, ResumedOrder } from './order-form.js';
import { SiteCheckoutStep } from './pages.js';
import { RefusedPayment, UnansweredOrder, UnfinishedPayment } from './payment-status.js';
import { useBeforeOrder, usePlacing } from './placing.js';
import { Purchase } from './purchase.js';
import { useNewDate } from './shown-starts.js';
import { HeldCode, HeldTickets } from './ticket-kinds.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Placing } from './placing.js' */
/** @import { Method, PurchaseState } from './purchase.js' */

const OFFER_MS = 120_000;

/** @param {{ id: string, hold: string }} props */
export function CheckoutPage({ id, hold: holdId }) {
  const sale = useSale(`events/${id}`);
  const purchase = useMemo(() => new Purchase(`events/${id}/holds/${holdId}`), [id, holdId]);
  useEffect(() => () => purchase.close(), [purchase]);
  const placing = usePlacing(() => purchase.refresh());
  const state = useBeforeOrder(useStore(purchase), placing);
  const { hold, error, answer } = state;
  const buyer = useStore(user);
  const session = useLoaded(requireUser, []);
  // After a login the hold may be the account's, or no longer this buyer's to see.
  useEffect(() => user.subscribe((next) => next && purchase.refresh()), [purchase]);
  const booking = hold?.state === 'STATE_BOOKED' ? hold.booking : answer && !isUnfinished(answer) && answer;
  useEffect(() => {
    if (!booking) return;
    if (booking.promoCode) setPromoCode('');
    navigate(`/${booking.name}`, { replace: true });
  }, [booking]);
  useEffect(() => {
    if (hold?.order) navigate(`/${hold.order}`, { replace: true });
    else if (hold?.series && !booking) navigate('/basket', { replace: true });
  }, [hold?.order, hold?.series]);

  if (placing.isResumed) return html`<${ResumedOrder} placing=${placing} />`;
  const retry = () => {
    sale.reload();
    session.reload();
    purchase.refresh();
  };
  /** @type {(Error & { code?: string }) | undefined} */
  const problem = error ?? sale.error ?? (buyer ? undefined : session.error);
  if (isSiteCheckout && (hold?.state === 'STATE_ENDED' || problem?.code === 'not_found'))
    return html`<${SiteCheckoutStep} />`;
  if (!booking && problem?.code === 'not_found') return html`<div class="narrow"><${Unknown} /></div>`;
  if (!booking && problem) return html`<div class="narrow"><${Refusal} error=${problem} retry=${retry} /></div>`;
  if (booking || !hold || hold.order || hold.series || !sale.value || !buyer)
    return html`<div class="narrow"><${Waiting} lines=${5} /></div>`;
  if (hold.state === 'STATE_ENDED') return html`<div class="narrow"><${Ended} sale=${sale.value} hold=${hold} /></div>`;
  return html`<div class="narrow checkout"><${Checkout} sale=${sale.value} state=${state} purchase=${purchase} placing=${placing} /></div>`;
}

/** @param {{ sale: Sale, state: PurchaseState & { hold: HoldJson }, purchase: Purchase, placing: Placing }} props */
function Checkout({ sale, state, purchase, placing }) {
  const [quote, setQuote] = useState(/** @type {OrderJson | undefined} */ (undefined));
  const hold = asQuoted(state.hold, quote);
  useNewDate([sale], [state.refusal ?? hold.lastRefusal, placing.refusal]);
  const giveBack = useAction(async () => {
    const after = await purchase.giveBack();
    if (after.state !== 'STATE_BOOKED') navigate(`/${sale.name}`);
  });
  const isLocked = Boolean(hold.booking || state.isOrdering || placing.sent);
  return html`
    <${Title}>${hold.offer ? t.yourOffer : w.yourSeatsAreReserved}<//>
    <${Countdown} holds=${[state.hold]} onExtended=${() => purchase.refresh()} />
    <section class="order">
      <h2>${translated(sale.event.displayName)}</h2>
      <${EventFacts} event=${sale.event} />
      <${HeldTickets} sale=${sale} hold=${hold} isLocked=${isLocked} onChange=${() => purchase.refresh()} />
      <${HeldCode} hold=${hold} isLocked=${isLocked} onChange=${() => purchase.refresh()} />
      <p class="total"><span>${w.total}</span><b>${price(hold.total)}</b></p>
      <${AddPerformance} holds=${[hold]} />
    </section>
    <${Payment} event=${sale.event} purchase=${purchase} placing=${placing} onQuote=${setQuote} ...${state} />
    ${giveBack.error && html`<${Refusal} error=${giveBack.error} />`}
    ${
      hold.offer
        ? html`<div class="aside"><${Lazy} module="wishes.js" component="GiveUp" props=${{ isOffer: true, action: giveBack }} /></div>`
        : html`<p class="aside"><button class="link" disabled=${giveBack.isBusy} onClick=${giveBack.run}>${w.giveBack}</button></p>`
    }`;
}

/** @param {PurchaseState & { event: EventJson, hold: HoldJson, purchase: Purchase, placing: Placing, onQuote: (quote?: OrderJson) => void }} props */
function Payment({
  placing,
  onQuote,
  event,
  purchase,
  hold,
  isOrdering,
  answer,
  obstacle,
  refusal = hold.lastRefusal,
}) {
  const payment = hold.booking ?? answer;
  const payAnotherWay = () => purchase.payAnotherWay();
  if (payment) {
    return html`<${UnfinishedPayment} payment=${payment} cancelLabel=${w.payAnotherWay} onCancel=${payAnotherWay} />`;
  }
  const book = (/** @type {Method} */ method) => purchase.pay(method, event.startTime);
  const lastAttempt = html`
    ${isOrdering && obstacle && html`<${UnansweredOrder} obstacle=${obstacle} onCancel=${payAnotherWay} />`}
    ${!isOrdering && !obstacle && refusal && html`<${RefusedPayment} refusal=${refusal} event=${event} />`}`;
  return html`<${OrderForm} placing=${placing} holds=${[hold]} events=${[event]} isBooking=${isOrdering} bookingRefusal=${refusal} onBook=${book} onQuote=${onQuote}>${lastAttempt}<//>`;
}

/** @param {HoldJson} hold */
const extendHold = ({ name }) => withSession(() => call('booking.BookingService', 'ExtendHold', { name, ttl: '600s' }));

/** @param {{ holds: HoldJson[] }} props they get more time if they can; every page shows what is left */
export const AddPerformance = ({ holds }) =>
  !isSiteCheckout &&
  html`
  <a class="add-performance" href="/" onClick=${() => Promise.allSettled(holds.map(extendHold)).then(refreshReservations)}>${t.addPerformance}</a>`;

/**
 * More time is offered once: a hold can be extended, but not for ever.
 *
 * @param {{ holds: HoldJson[], onExtended: () => void }} props the first to end counts
 */
export function Countdown({ holds, onExtended }) {
  const [hold, ...later] = [...holds].sort((a, b) => timeLeftMs(a) - timeLeftMs(b));
  const leftMs = useTimeLeft(hold);
  const [isExtended, setExtended] = useState(false);
  const extend = useAction(async () => {
    const [extended] = await Promise.all([extendHold(hold), Promise.allSettled(later.map(extendHold))]).finally(
      onExtended,
    );
    setExtended(true);
    announce(w.left(duration(timeLeftMs(extended))));
  });
  if (leftMs <= 0) return html`<p class="countdown" role="timer">${w.checkingTime}</p>`;
  const offer = html`
    <${Note} tone="offer" title=${w.moreTime}>
      <button class="quiet" disabled=${extend.isBusy} onClick=${extend.run}>${w.extend}</button>
    <//>`;
  return html`
    <p class="countdown" role="timer">${isFree(hold.total) ? w.timeLeft : w.timeLeftToPay} <b>${duration(leftMs)}</b></p>
    ${extend.error && html`<${Refusal} error=${extend.error} />`}
    ${leftMs < OFFER_MS && !isExtended && offer}`;
}

/** @param {{ sale: Sale, hold: HoldJson }} props */
function Ended({ sale, hold }) {
  const [, render] = useState(0);
  useEffect(() => {
    sale.watch();
    return sale.subscribe(() => render((count) => count + 1));
  }, [sale]);
  const seats = sale.indexesOf(hold.seats ?? []);
  const areFree = seats.length > 0 && seats.every((seat) => sale.isFree(seat));
  const mayBePaidLate = useLoaded(loadConfig, []).value?.waysToPay?.some(({ paysFirst = false }) => paysFirst);
  const again = useAction(async () => {
    const follows = { hold: hold.name };
    const request = { parent: sale.name, hold: { seats: hold.seats }, follows, requestId: newRequestId() };
    const next = await withBuyer(() => holdSeats(request));
    navigate(`/${next.name}`, { replace: true });
  });
  return html`
    <${Title}>${w.holdEnded}<//>
    <p>${w.holdEndedText} ${!isFree(hold.total) && (mayBePaidLate ? t.notChargedUnlessLate : w.holdNotCharged)}</p>
    ${hold.lastRefusal && html`<p>${explain(hold.lastRefusal).title}. ${w.bankReleases}</p>`}
    ${again.error && html`<${Refusal} error=${again.error} />`}
    <p class="actions">
      ${areFree && html`<button class="primary" disabled=${again.isBusy} onClick=${again.run}>${w.reserveAgain}</button>`}
      <a class="button quiet" href="/${sale.name}">${w.chooseOthers}</a>
    </p>`;
}

const Unknown = () => html`
  <${Title}>${w.holdUnknown}<//>
  <p>${w.holdUnknownText} ${t.paidAsGuest}</p>
  <p class="actions">
    <a class="button primary" href="/bookings">${w.myTickets}</a>
    ${!isAccount(user.value) && html`<button class="quiet" onClick=${() => askForLogin()}>${w.logIn}</button>`}
  </p>`;
