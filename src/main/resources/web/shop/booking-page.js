/** A booking: its tickets with QR codes to show or print, the date for the calendar, and cancelling it. */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { useAction } from '../shared/action.js';
import { calendarFile } from './calendar.js';
import { EventFacts } from './event-page.js';
import { cancelPayment, isUnfinished } from './holds.js';
import { lastPart, newRequestId } from '../shared/ids.js';
import { Note, Refusal, Title, Waiting, announce } from '../shared/parts.js';
import { UnfinishedPayment, describeMoney } from './payment-status.js';
import { navigate } from '../shared/router.js';
import { call, serverNow } from '../shared/rpc.js';
import { loadSeats } from '../shared/sale.js';
import { withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { clock, difference, isFree, money, price, shortDate, w } from '../shared/words.js';

const BUSY_POLL_MS = 1_500;
const REFUND_POLL_MS = 5_000;

export function BookingPage({ id, booking: bookingId }) {
  const name = `events/${id}/bookings/${bookingId}`;
  const read = () => call('booking.BookingService', 'GetBooking', { name, includeQrCodes: true });
  const { value, error, reload } = useLoaded(async () => {
    const [booking, event, seats] = await Promise.all([
      withSession(read),
      call('catalog.CatalogService', 'GetEvent', { name: `events/${id}` }),
      loadSeats(`events/${id}`),
    ]);
    return { booking, event, seats };
  }, [name]);
  return html`
    <div class="narrow">
      ${error && html`<${Refusal} error=${error} retry=${reload} />`}
      ${!error && !value && html`<${Waiting} lines=${5} />`}
      ${value && html`<${Booking} ...${value} read=${read} onGone=${reload} />`}
    </div>`;
}

/** The booking, read again while money is on its way, and when the buyer comes back to the tab. */
function useWatched(loaded, read, onGone) {
  const [booking, setBooking] = useState(loaded);
  const [failures, setFailures] = useState(0);
  const reads = useRef(0);
  const refresh = async () => {
    const mine = ++reads.current;
    try {
      const next = await read();
      if (mine === reads.current) setBooking(next);
    } catch (error) {
      if (error.code === 'not_found' || (error.code === 'unauthenticated' && !booking.tickets)) onGone();
      else setFailures((count) => count + 1);
    }
  };
  useEffect(() => {
    const isBusy = booking.state === 'STATE_COMMITTED' || isUnfinished(booking);
    const isRefunding = booking.refundPending && !booking.refundFailed;
    const timer = (isBusy || isRefunding) && setTimeout(refresh, isBusy ? BUSY_POLL_MS : REFUND_POLL_MS);
    const onVisible = () => document.hidden || refresh();
    document.addEventListener('visibilitychange', onVisible);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('visibilitychange', onVisible);
    };
  }, [booking, failures]);
  return [booking, refresh];
}

function Booking({ booking: loaded, event, seats, read, onGone }) {
  const [booking, refresh] = useWatched(loaded, read, onGone);
  const { state, tickets = [] } = booking;
  // The hold also says how the payment ended if it never becomes a booking.
  const checkout = isUnfinished(booking) && booking.hold;
  useEffect(() => {
    if (checkout) navigate(`/${checkout}`, { replace: true });
  }, [checkout]);

  if (checkout) return html`<${Waiting} lines=${5} />`;
  if (isUnfinished(booking)) {
    return html`
      <${Title}>${event.displayName}<//>
      <${EventFacts} event=${event}><b>${w.seatCount(booking.seats.length)} · ${price(booking.total)}</b><//>
      <${UnfinishedPayment} payment=${booking} cancelLabel=${w.cancelPayment}
        onCancel=${() => cancelPayment(booking).finally(refresh)} />`;
  }
  if (state === 'STATE_CANCELLED') return html`<${Over} event=${event} booking=${booking} title=${w.cancelled} />`;
  if (state === 'STATE_PAYMENT_FAILED')
    return html`<${Over} event=${event} booking=${booking} title=${w.paymentFailed} />`;
  if (booking.ticketBlock) {
    return html`<${Over} event=${event} booking=${booking} title=${w.ticketsBlocked} />`;
  }
  return html`
    <${Title}>${state === 'STATE_CONFIRMED' ? w.enjoy(event.displayName) : event.displayName}<//>
    <${EventFacts} event=${event}><b>${w.tickets(booking.seats.length)} · ${price(booking.total)}</b><//>
    <${MoneyFacts} booking=${booking} />
    <p class="actions no-print" hidden=${tickets.length === 0}>
      <button class="quiet" onClick=${() => print()}>${w.print}</button>
      <a class="button quiet" download="${lastPart(event.name)}.ics" href=${calendarFile(event, booking)}>
        ${w.addToCalendar}
      </a>
    </p>
    ${state === 'STATE_COMMITTED' && html`<${Waiting} lines=${3} />`}
    <ul class="tickets">
      ${tickets.map(
        (ticket) => html`
        <li key=${ticket.name}><${Ticket} ticket=${ticket} event=${event} seat=${seats.get(lastPart(ticket.name))} /></li>`,
      )}
    </ul>
    ${state === 'STATE_CONFIRMED' && html`<${Cancel} booking=${booking} event=${event} refresh=${refresh} />`}`;
}

const MoneyFacts = ({ booking }) => html`<p class="money" role="status">${describeMoney(booking).join(' ')}</p>`;

const Over = ({ event, booking, title }) => html`
  <${Title}>${title}<//>
  <p>${event.displayName}, ${shortDate(event.startTime)}</p>
  ${booking.cancelReason && html`<p>${w.cancelReason(booking.cancelReason)}</p>`}
  <${MoneyFacts} booking=${booking} />
  <p class="actions"><a class="button quiet" href="/${event.name}">${w.bookAgain}</a></p>`;

function Ticket({ ticket, event, seat = {} }) {
  const image = ticket.qrCodeSvg && `data:image/svg+xml,${encodeURIComponent(ticket.qrCodeSvg)}`;
  return html`
    <article class="ticket">
      <div>
        <h2>${event.displayName}</h2>
        <p>${shortDate(event.startTime)}, ${clock(event.startTime)} · ${event.venueDisplayName}</p>
        <dl>
          <div><dt>${w.section}</dt><dd>${seat.section}</dd></div>
          <div><dt>${w.rowName}</dt><dd>${seat.row}</dd></div>
          <div><dt>${w.seat}</dt><dd>${seat.number}</dd></div>
        </dl>
        ${ticket.redeemTime && html`<p class="redeemed">${w.redeemed(clock(ticket.redeemTime))}</p>`}
      </div>
      ${image && html`<img class="qr" alt=${w.qrCode} src=${image} />`}
    </article>`;
}

function Cancel({ booking, event, refresh }) {
  const [isAsking, setAsking] = useState(false);
  const requestId = useRef(newRequestId());
  // Also after an error: the cancellation may have been made although its answer was lost.
  const cancel = useAction(async () => {
    await withSession(() =>
      call('booking.BookingService', 'CancelBooking', { name: booking.name, requestId: requestId.current }),
    ).finally(refresh);
    announce(w.cancelled);
  });
  const isUsed = booking.tickets?.some(({ redeemTime }) => redeemTime);
  const isClosed = Date.parse(event.refundEndTime ?? event.startTime) < serverNow();
  if ((isUsed || isClosed) && !cancel.error) return null;
  const refund = difference(difference(booking.captured, booking.refunded), booking.refundPending);
  return html`
    <div class="cancel no-print">
      ${cancel.error && html`<${Refusal} error=${cancel.error} />`}
      ${
        isAsking
          ? html`
        <${Note} title=${w.cancelSure(booking.seats.length)}>
          <p>${!isFree(refund) && w.cancelRefund(money(refund))} ${w.cancelText}</p>
          <p class="actions">
            <button class="quiet" disabled=${cancel.isBusy} onClick=${cancel.run}>${w.cancelYes}</button>
            <button class="link" onClick=${() => setAsking(false)}>${w.cancelNo}</button>
          </p>
        <//>`
          : html`<button class="link" onClick=${() => setAsking(true)}>${w.cancelBooking}</button>`
      }
    </div>`;
}
