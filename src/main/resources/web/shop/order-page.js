/** An order in any state: for its buyer, and for whoever has its link. */
import { useAction } from '../shared/action.js';
import { savePdf } from '../shared/download.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { explain } from '../shared/refusals.js';
import { navigate } from '../shared/router.js';
import { call, callCached } from '../shared/rpc.js';
import { askForLogin, user } from '../shared/session.js';
import { site } from '../shared/site.js';
import { isSiteCheckout } from '../shared/site-checkout.js';
import { tabStorage } from '../shared/storage.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree, language, money, price, translated, w, zonedClock } from '../shared/words.js';
import { EventFacts } from './event-facts.js';
import { restoreExtras } from './extras.js';
import { refreshReservations, reservations } from './holds.js';
import { useLinkToken } from './link-token.js';
import { describeOrderMoney, numberOf, solePart, stageOf } from './order-status.js';
import { t } from './order-words.js';
import { SiteCheckoutStep } from './pages.js';
import { refundWords } from './refund-status.js';
import { AskFirst, Credit, Voucher } from './vouchers.js';

/** @import { OrderJson, Order_GiftJson, Order_PartJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Source } from './vouchers.js' */

const SERVICE = 'order.OrderService';
const BUSY_POLL_MS = 1_500;
const POLL_MS = 5_000;

/** @param {{ code?: string }} [error] */
const isClosed = ({ code = '' } = {}) =>
  ['not_found', 'permission_denied', 'unauthenticated', 'invalid_argument'].includes(code);

/** How soon to read again; 0 while nothing is expected. Money can still arrive for an order that has ended. */
function pollMs(/** @type {OrderJson} */ order) {
  const stage = stageOf(order);
  if (stage === 'paying' || stage === 'finishing') return BUSY_POLL_MS;
  return stage !== 'confirmed' || order.refunds?.some(({ state }) => state === 'STATE_PENDING') ? POLL_MS : 0;
}

/** @param {{ id: string }} props */
export function OrderPage({ id }) {
  const name = `orders/${id}`;
  const link = useLinkToken();
  const reader = useStore(user)?.name;
  const [shown, setShown] = useState(/** @type {{ order?: OrderJson, error?: Error & { code?: string } }} */ ({}));
  const reads = useRef(0);
  const refresh = async () => {
    const read = ++reads.current;
    await call(SERVICE, 'GetOrder', { name }, { link }).then(
      (order) => read === reads.current && setShown({ order }),
      (error) => read === reads.current && setShown((before) => ({ ...before, error })),
    );
  };
  const refreshIfSeen = () => document.hidden || refresh();
  useLayoutEffect(() => {
    refresh();
    document.addEventListener('visibilitychange', refreshIfSeen);
    return () => document.removeEventListener('visibilitychange', refreshIfSeen);
  }, [link || reader]);
  const { order, error } = shown;
  useEffect(() => {
    const ms = error ? !isClosed(error) && POLL_MS : order && pollMs(order);
    const timer = ms ? setTimeout(refreshIfSeen, ms) : 0;
    return () => clearTimeout(timer);
  }, [shown]);

  if (isSiteCheckout && (isClosed(error) || order?.state === 'STATE_CONFIRMED')) return html`<${SiteCheckoutStep} />`;
  if (isClosed(error)) return html`<${Closed} />`;
  const replaceLink = async (/** @type {string} */ next) => {
    if (!link) return;
    history.replaceState(history.state, '', next);
    // The next rendering reads by the new link.
    setShown({ order });
  };
  /** @type {Source & { replaceLink: typeof replaceLink }} */
  const source = { name, refresh, replaceLink, authorized: (action) => action({ link }) };
  return html`
    <div class="narrow order-page">
      ${error && html`<${Refusal} error=${error} retry=${refresh} />`}
      ${order ? html`<${Order} order=${order} source=${source} isByLink=${Boolean(link)} />` : !error && html`<${Waiting} lines=${5} />`}
    </div>`;
}

const Closed = () => html`
  <div class="narrow">
    <${Title}>${t.closed}<//>
    <p>${t.closedText}</p>
    <p class="actions"><button class="quiet" onClick=${() => askForLogin()}>${w.logIn}</button></p>
    <${Lazy} module="booking-parts.js" component="FindTickets" />
  </div>`;

/** @param {{ order: OrderJson, source: Source, isByLink: boolean }} props */
function Order({ order, source, isByLink }) {
  const { parts = [], gifts = [], refunds, refusal, expireTime } = order;
  const stage = stageOf(order);
  useLayoutEffect(() => {
    if (stage === 'ended') restoreExtras(source.name);
    refreshReservations();
  }, [stage]);
  const bill = tabStorage.getItem(`usher.bill.${source.name}`);
  const isHeld = useStore(reservations).some(({ name }) => parts.some(({ hold }) => hold === name)) || Boolean(bill);
  const checkout = bill ?? (parts.length === 1 ? `/${parts[0].hold}` : '/basket');
  const cancel = async () => {
    const request = { name: source.name };
    const after = await source
      .authorized((options) => call(SERVICE, 'CancelOrder', request, options))
      .finally(source.refresh);
    if (!isHeld || stageOf(after) !== 'ended') return;
    restoreExtras(source.name);
    navigate(checkout);
  };
  const payment = { payment: order, cancelLabel: isHeld ? w.payAnotherWay : w.cancelPayment, onCancel: cancel };
  const [onward, label] = isHeld
    ? [checkout, t.payAgain]
    : gifts.length > 0
      ? ['/vouchers', w.tryAgain]
      : ['/', w.seeWhatIsOn];
  const sole = solePart(order);
  // A refund that is owed becomes a voucher here, so the booking's page leads back for that.
  const tickets =
    sole?.booking &&
    !order.creditable &&
    !order.paymentDue &&
    sole.status !== 'STATUS_NOT_PAID' &&
    (isByLink ? sole.link : `/${sole.booking}`);
  useLayoutEffect(() => {
    if (tickets) navigate(tickets, { replace: true });
  }, [tickets]);
  if (tickets) return html`<${Waiting} lines=${5} />`;
  const sums = describeOrderMoney(order);
  // The sums are those of the whole purchase, which may have begun with another booking.
  const others = (order.balance?.members ?? []).filter(
    ({ name }) => name?.startsWith('events/') && !parts.some(({ booking }) => booking === name),
  );
  const hasFacts = (sums && others.length > 0) || order.balance?.standing === 'STANDING_TO_PAY';
  const isNumbered = !sole || (stage !== 'paying' && stage !== 'finishing');
  return html`
    <${Title}>${t.titles[stage]}<//>
    ${refusal && !refusal.metadata?.part && html`<p>${explain(refusal).title}.</p>`}
    <p class="money" role="status">${sums}</p>
    ${hasFacts && html`<${Lazy} module="purchase-facts.js" component="PurchaseFacts" props=${{ member: order, others }} />`}
    ${isNumbered && html`<p class="hint">${sole?.bookingNumber ? t.bookingNumber : t.number} <b>${numberOf(order)}</b></p>`}
    ${stage === 'confirmed' && html`<${Lazy} module="booking-mail.js" component="OrderMailFacts" props=${{ order, source }} />`}
    ${stage === 'paying' && expireTime && html`<p class="hint">${t.endsAt(zonedClock(expireTime, site.house.timeZone))}</p>`}
    ${stage === 'paying' && html`<${Lazy} module="payment-status.js" component="UnfinishedPayment" props=${payment} />`}
    ${stage === 'ended' && html`<p class="actions"><a class="button primary" href=${onward}>${label}</a></p>`}
    ${refunds && html`<${Credit} source=${source} refunds=${refunds} canTake=${Boolean(order.creditable)} />`}
    ${
      !isFree(order.total) || parts.length > 0
        ? html`
      <section class="order">
        ${parts.map((part) => html`<${Part} key=${part.reservation ?? part.event} part=${part} order=${order} isByLink=${isByLink} />`)}
        ${gifts.map((gift) => html`<${Gift} gift=${gift} source=${source} />`)}
        <${Sums} order=${order} />
      </section>`
        : null
    }
    ${(stage === 'confirmed' || stage === 'atCounter') && html`<${Confirmation} source=${source} />`}`;
}

/** @param {{ source: Source }} props */
function Confirmation({ source }) {
  const get = (options = {}) =>
    call(SERVICE, 'GetOrderPdf', { name: source.name, language: language.value }, { ...options, attemptMs: 25_000 });
  const { run, isBusy, error } = useAction(async () => savePdf(await source.authorized(get)));
  return html`
    <p class="actions no-print"><button class="quiet" disabled=${isBusy} onClick=${run}>${t.confirmation}</button></p>
    ${error && html`<${Refusal} error=${error} />`}`;
}

/** @param {{ part: Order_PartJson, order: OrderJson, isByLink: boolean }} props */
function Part({
  part: { event: name, booking, link, ticketCount = 0, amount, seriesDisplayName, status, remainingTicketCount = 0 },
  order: { refusal },
  isByLink,
}) {
  const { value: event } = useLoaded(() => callCached('catalog.CatalogService', 'GetEvent', { name }), []);
  const isOver = Boolean(status) && remainingTicketCount === 0;
  const fate = event?.cancellation
    ? w.eventCancelledShort
    : (Reflect.get(t.fates, status ?? '') ??
      (status === 'STATUS_PARTLY_RETURNED' && t.stillValid(remainingTicketCount, ticketCount)));
  const facts = isOver ? [price(amount), fate] : [w.tickets(ticketCount), price(amount), fate];
  return html`
    <div class="basket-part">
      ${event && html`<h2><bdi>${translated(event.displayName)}</bdi></h2><${EventFacts} event=${event} />`}
      <p>${facts.filter(Boolean).join(' · ')}</p>
      ${seriesDisplayName && html`<p class="hint">${w.subscription} <b><bdi>${translated(seriesDisplayName)}</bdi></b></p>`}
      ${refusal?.metadata?.part === name && html`<${Refusal} error=${refusal} />`}
      ${booking && html`<a class="button ${isOver ? 'quiet' : 'primary'} no-print" href=${(isByLink && link) || `/${booking}`}>${isOver ? t.seeBooking : w.seeTickets}</a>`}
    </div>`;
}

/** @param {{ gift: Order_GiftJson, source: Source }} props */
function Gift({ gift: { amount, voucher, returned, returnable }, source }) {
  if (!voucher || returned) return html`<p>${returned ? t.giftReturned : t.gift} · ${money(amount)}</p>`;
  const giveBack = (options = {}) =>
    call(SERVICE, 'ReturnVoucher', { name: source.name, voucher: voucher.name }, options);
  return html`
    <${Voucher} voucher=${voucher} source=${source}>
      ${returnable && html`<${AskFirst} source=${source} words=${t.returnGift(money(amount))} action=${giveBack} />`}
    <//>`;
}

/** @param {{ order: OrderJson }} props */
function Sums({ order }) {
  const { donation, total, exchange, exchanged, surplus, spentVouchers = [] } = order;
  /** @type {(label: unknown, amount: OrderJson['total'], note?: unknown) => unknown} */
  const row = (label, amount, note) =>
    html`<li><span>${label}</span><span>${money(amount)}</span>${note && html`<small>${note}</small>`}</li>`;
  const isPaid = stageOf(order) === 'confirmed';
  const shares = html`
    <ul class="sums">
      ${exchange && !(isFree(exchanged) && isFree(surplus)) && row(html`<a href="/${exchange}">${t.byOldTickets}</a>`, exchanged, isPaid && !isFree(surplus) && t.surplus(money(surplus)))}
      ${spentVouchers.map(({ voucher, amount }) => row(t.byVoucher(voucher?.number), amount, isPaid && voucher && t.balanceNow(money(voucher.balance))))}
      ${!isFree(order.money) && row(w.payment, order.money)}
    </ul>`;
  return html`
    ${!isFree(donation) && html`<ul class="sums">${row(t.donation, donation, order.donationCredited && refundWords.credited(money(order.donationCredited)))}</ul>`}
    <p class="total"><span>${w.total}</span><b>${price(total)}</b></p>
    ${(exchange || spentVouchers.length > 0) && stageOf(order) !== 'ended' && shares}`;
}
