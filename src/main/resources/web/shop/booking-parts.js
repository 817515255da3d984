/** What stands around the tickets of a booking: confirmation, downloads, receipts, and the copy on this device. */

import { useAction } from '../shared/action.js';
import { hasSeats, isValid } from '../shared/booking-status.js';
import { saveFile, savePdf } from '../shared/download.js';
import { keptBookings } from '../shared/kept-bookings.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { call, isScriptError } from '../shared/rpc.js';
import { listSeries } from '../shared/series.js';
import { askForLogin, sendsMail, user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dateRange, isFree, language, money, shortDate, translated, w, zonedClock } from '../shared/words.js';
import { bookingsOf } from './booking-source.js';
import { keepPages } from './offline-pages.js';
import { counterWords, describeMoney } from './payment-status.js';
import { refundWords } from './refund-status.js';
import { t } from './ticket-words.js';

/** @import { BookingJson, SoleOrderJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { BookingCopy } from '../shared/kept-bookings.js' */
/** @import { BookingSource, Shown } from './booking-source.js' */

/** @returns {boolean} whether this shop sends mail */
export const useHasMail = () => Boolean(useLoaded(sendsMail, []).value);

/** @param {{ booking: BookingJson }} props */
export function Status({ booking: { received, balance } }) {
  return html`<p class="booking-status">${received ? t.received : balance?.standing === 'STANDING_PAID' ? t.paid : t.booked}</p>`;
}

/** @param {{ booking: BookingJson, zone?: string }} props */
export function MoneyFacts({ booking, zone }) {
  const { received, total, number, order, series, soleOrder, balance } = booking;
  // The link of a booking does not open its order. That takes the buyer's session, or the one that has opened this page.
  const reader = useStore(user);
  const opensOrder = reader && (reader.name === booking.user || !location.hash);
  const others = (balance?.members ?? []).filter(({ name }) => name !== booking.name && name?.startsWith('events/'));
  const owed = booking.orderRefunds?.find(({ state }) => state === 'STATE_FAILED' || state === 'STATE_AT_COUNTER');
  const sentences = received
    ? [isValid(booking) ? t.receivedText : hasSeats(booking) ? '' : t.takenBack]
    : isValid(booking) && isFree(total) && isFree(balance?.paid) && !balance?.toPay
      ? [t.free]
      : describeMoney(booking, zone);
  return html`
    <p class="money" role="status">${sentences.join(' ')}</p>
    ${navigator.onLine && (others.length > 0 || balance?.standing === 'STANDING_TO_PAY') && html`<${Lazy} module="purchase-facts.js" component="PurchaseFacts" props=${{ member: booking, others }} />`}
    ${soleOrder && html`<${OrderExtras} ...${soleOrder} />`}
    ${owed && opensOrder && html`<p class="no-print"><a href="/${owed.payer}">${refundWords.takeVoucher}</a></p>`}
    ${number && html`<p class="hint">${t.number} <b class="booking-number">${number}</b></p>`}
    ${series && !received && html`<${Subscription} name=${series} />`}
    ${order && opensOrder && !received && (!soleOrder || soleOrder.giftCount || booking.orderUnpaid) && html`<p class="hint"><a href="/${order}">${t.openOrder}</a></p>`}`;
}

/** @param {SoleOrderJson} order */
function OrderExtras({ spentVouchers = [], donation, giftCount, exchange, exchanged, surplus }) {
  const sentences = [
    !isFree(exchanged) && t.byOldTickets(money(exchanged)),
    !isFree(surplus) && t.surplus(money(surplus)),
    ...spentVouchers.map(({ number = 0, amount, balance }) => t.byVoucher(money(amount), number, money(balance))),
    !isFree(donation) && t.donated(money(donation)),
    giftCount && t.hasGift,
  ].filter(Boolean);
  const old = exchange && html` <a class="no-print" href="/${exchange}">${t.openOld}</a>`;
  return sentences.length > 0 && html`<p class="order-extras">${sentences.join(' ')}${old}</p>`;
}

/** @param {{ name: string }} props its title is missing without a network, and once the series is not published */
function Subscription({ name }) {
  const series = useLoaded(() => listSeries(), []).value?.find((each) => each.name === name);
  return html`<p class="hint">${w.subscription} <b><bdi>${translated(series?.displayName)}</bdi></b></p>`;
}

/** @param {{ copy: BookingCopy, source: BookingSource, isLive: boolean }} props */
export function BookingCredit({ copy: { booking }, source, isLive }) {
  const refunds = booking.orderRefunds ?? booking.refunds ?? [];
  const canTake = booking.actions?.includes('ACTION_TAKE_CREDIT');
  const mayHaveCredit = canTake || refunds.some(({ voucher }) => voucher);
  return (
    isLive &&
    !booking.received &&
    mayHaveCredit &&
    html`<${Lazy} module="vouchers.js" component="Credit" props=${{ source, refunds, canTake }} />`
  );
}

/** @param {{ booking: BookingJson }} props */
export function NewBookings({ booking: { exchanges = [], user: buyer } }) {
  // The link of the old booking does not open what it was exchanged for; only the buyer's session does.
  const isBuyer = user.value && (user.value.name === buyer || !location.hash);
  return exchanges.map(({ locked, seats = [], newBooking }) => {
    const isOnline = newBooking?.startsWith('orders/');
    const link = isBuyer && html`<a href="/${newBooking}">${isOnline ? t.openExchange : t.openNew}</a>`;
    if (locked) return isOnline && html`<p>${w.refusals.TICKET_LOCKED.title}. ${link}</p>`;
    return html`<p>${(isOnline ? t.exchangedOnline : t.exchangedText)(seats.length)} ${link || t.whereNew}</p>`;
  });
}

/**
 * Leads to the night's tickets that the page does not show. A link does not open them, but a session or a kept copy
 * does.
 *
 * @param {{ booking: BookingJson }} props
 */
export function FurtherTickets({ booking }) {
  const { nightSummary, night = [], wholeNight, user: buyer } = booking;
  const reader = useStore(user);
  const isBuyer = reader && (reader.name === buyer || !location.hash);
  const kept = keptBookings().flatMap((copy) => (copy.booking.received ? [] : copy.booking.name));
  if (!hasSeats(booking) && night.length > 0) {
    const tickets = w.tickets(wholeNight?.tickets?.length);
    return html`<p><a class="button quiet" href="/${night[0].name}">${t.showFurther(tickets)}</a></p>`;
  }
  return (nightSummary?.bookings ?? [])
    .filter(({ name }) => !bookingsOf(booking).some((shown) => shown.name === name))
    .map(({ name, number, ticketCount }) =>
      isBuyer || kept.includes(name)
        ? html`<p><a class="button quiet" href="/${name}">${t.showFurther(w.tickets(ticketCount))}</a></p>`
        : html`<p>${t.furtherByMail(w.tickets(ticketCount), number)}</p>`,
    );
}

/** @param {{ source: BookingSource, look: string, content?: 'CONTENT_INVOICE' | 'CONTENT_WITHOUT_INVOICE', children: unknown }} props */
function PdfButton({ source, look, content, children }) {
  const { run, isBusy, error } = useAction(async () => {
    const request = { name: source.name, language: language.value, content, wholeNight: true };
    const pdf = await source.authorized((options) =>
      call('booking.BookingService', 'GetBookingPdf', request, { ...options, attemptMs: 25_000 }),
    );
    savePdf(pdf);
  });
  return html`
    <button class=${look} disabled=${isBusy} onClick=${run}>${children}</button>
    ${error && html`<${Refusal} error=${error} />`}`;
}

/** @param {{ source: BookingSource }} props */
function CalendarButton({ source }) {
  const { run, isBusy, error } = useAction(async () => {
    const request = { name: source.name, language: language.value };
    const { fileName = '', content = '' } = await source.authorized((options) =>
      call('booking.BookingService', 'GetBookingCalendar', request, options),
    );
    saveFile(new File([content], fileName, { type: 'text/calendar' }));
  });
  return html`
    <button class="quiet" disabled=${isBusy} onClick=${run}>${w.addToCalendar}</button>
    ${error && html`<${Refusal} error=${error} />`}`;
}

/** @param {{ copy: BookingCopy, source: BookingSource, isLive: boolean }} props */
export function Downloads({ copy, source, isLive }) {
  if (!bookingsOf(copy.booking).some(({ tickets }) => tickets?.some(({ code }) => code))) return null;
  const content = copy.booking.balance?.invoiced ? 'CONTENT_WITHOUT_INVOICE' : undefined;
  return html`
    <div class="actions downloads no-print">
      ${isLive && copy.booking.link && html`<${PdfButton} source=${source} look="primary" content=${content}>${t.download}<//>`}
      ${isLive && content && html`<${Lazy} module="receipt-buyer.js" component="InvoiceButton" props=${{ source, PdfButton }} />`}
      ${isLive && copy.booking.link && html`<${CalendarButton} source=${source} />`}
      <button class="quiet" onClick=${() => print()}>${w.print}</button>
    </div>`;
}

/** @param {{ copy: BookingCopy, source: BookingSource, isLive: boolean }} props */
export function Receipts({ copy: { booking, event }, source, isLive }) {
  const receipts = bookingsOf(booking).flatMap((of) => (of.receipts ?? []).map((receipt) => ({ ...receipt, of })));
  if (receipts.length === 0) return null;
  return html`
    <section class="receipts no-print">
      <h2>${t.receipts}</h2>
      <ul>
        ${receipts.map(
          ({ number, creditNote, amount, createTime = '', of }) => html`
          <li key=${number}>
            <span>${creditNote ? t.creditNote : of.counter?.invoiceDueTime ? counterWords.invoiceName : t.receipt} ${number}</span>
            <time datetime=${createTime}>${dateRange(createTime, createTime, event.timeZone)}</time>
            <b>${creditNote && '−'}${money(amount ?? of.total)}</b>
          </li>`,
        )}
      </ul>
      ${isLive && html`<${Lazy} module="receipt-buyer.js" component="ReceiptActions" props=${{ source, booking, PdfButton }} />`}
    </section>`;
}

function readTime(/** @type {BookingCopy} */ { readMs, event: { timeZone } }) {
  return `${shortDate(readMs, timeZone)}, ${zonedClock(readMs, timeZone)}`;
}

/**
 * Says that what follows may not be the server's present state.
 *
 * @param {{ copy: BookingCopy, shown: Shown, source: BookingSource }} props
 */
export function NotLive({ copy, shown: { isKept, error }, source }) {
  const isLoggedOut = error?.code === 'unauthenticated';
  const why = isLoggedOut ? t.loggedOut : navigator.onLine ? t.noAnswer : t.offline;
  const logIn = async () => (await askForLogin()) && source.refresh();
  return html`
    <p class="not-live no-print" role="status">
      <b>${isScriptError(error) ? `${w.pageFault.title}.` : why}</b> ${(isKept ? t.kept : t.notLive)(readTime(copy))} ${t.mayBeOld}
      ${isLoggedOut && html` <button class="link" onClick=${logIn}>${w.logIn}</button>`}
    </p>`;
}

/** @param {{ copy: BookingCopy, source: BookingSource, isLive: boolean }} props */
export function KeptCopy({ copy, source, isLive }) {
  const { value: opensOffline } = useLoaded(async () => isLive && keepPages(), [isLive]);
  return html`
    <p class="kept hint no-print">
      ${isLive && `${t.kept(readTime(copy))} `}${opensOffline && `${t.opensOffline} `}
      <button class="link" onClick=${source.remove}>${t.removeCopy}</button>
    </p>`;
}

export const FindTickets = () =>
  useHasMail() && html`<p class="actions"><a class="button quiet" href="/find-tickets">${t.findTickets}</a></p>`;
