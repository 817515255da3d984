/** A booking: its tickets with QR codes to show or print, the date for the calendar, and cancelling it. */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { calendarFile } from './calendar.js';
import { EventFacts } from './event-facts.js';
import { CancelledNote, MovedNote, isCancelled } from './event-status.js';
import { cancelPayment, isUnfinished } from './holds.js';
import { lastPart } from '../shared/ids.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { UnfinishedPayment, describeMoney } from './payment-status.js';
import { CancelBooking, ReturnTicket } from './returns.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { loadSeats } from '../shared/sale.js';
import { withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { price, shortDate, w, zonedClock } from '../shared/words.js';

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
function useWatched(loaded, read, onGone, isCalledOff) {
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
    const isBusy =
      booking.state === 'STATE_COMMITTED' || isUnfinished(booking) || (isCalledOff && booking.state === 'STATE_CONFIRMED');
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
  const [booking, refresh] = useWatched(loaded, read, onGone, isCancelled(event));
  const { state, tickets = [] } = booking;
  // The hold also says how the payment ended if it never becomes a booking.
  const checkout = isUnfinished(booking) && booking.hold;
  useEffect(() => {
    if (checkout) navigate(`/${checkout}`, { replace: true });
  }, [checkout]);
  const seatOf = (ticket) => `${event.name}/seats/${lastPart(ticket.name)}`;

  if (checkout) return html`<${Waiting} lines=${5} />`;
  if (isUnfinished(booking)) {
    return html`
      <${Title}>${event.displayName}<//>
      <${EventFacts} event=${event}><b>${w.seatCount(booking.seats.length)} · ${price(booking.total)}</b><//>
      <${UnfinishedPayment} payment=${booking} cancelLabel=${w.cancelPayment}
        onCancel=${() => cancelPayment(booking).finally(refresh)} />`;
  }
  if (isCancelled(event)) return html`<${CalledOff} event=${event} booking=${booking} />`;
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
    <${MovedNote} event=${event} />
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
        <li key=${ticket.name}>
          <${Ticket} ticket=${ticket} event=${event} seat=${seats.get(lastPart(ticket.name))}
            sold=${booking.lines?.find(({ sold }) => sold.seat === seatOf(ticket))?.sold} />
          ${
            tickets.length > 1 &&
            !ticket.redeemTime &&
            html`<${ReturnTicket} booking=${booking} event=${event} seat=${seatOf(ticket)} refresh=${refresh} />`
          }
        </li>`,
      )}
    </ul>
    ${state === 'STATE_CONFIRMED' && html`<${CancelBooking} key=${booking.revision} booking=${booking} event=${event} refresh=${refresh} />`}`;
}

const MoneyFacts = ({ booking }) => html`<p class="money" role="status">${describeMoney(booking).join(' ')}</p>`;

const Over = ({ event, booking, title }) => html`
  <${Title}>${title}<//>
  <p>${event.displayName}, ${shortDate(event.startTime, event.timeZone)}</p>
  ${booking.cancelReason && html`<p>${w.cancelReason(booking.cancelReason)}</p>`}
  <${MoneyFacts} booking=${booking} />
  <p class="actions"><a class="button quiet" href="/${event.name}">${w.bookAgain}</a></p>`;

const CalledOff = ({ event, booking }) => html`
  <${Title}>${event.displayName}<//>
  <${EventFacts} event=${event} />
  <${CancelledNote} event=${event} />
  <${MoneyFacts} booking=${booking} />
  <p class="actions"><a class="button quiet" href="/">${w.seeWhatIsOn}</a></p>`;

function Ticket({ ticket, event, seat = {}, sold }) {
  const image = ticket.qrCodeSvg && `data:image/svg+xml,${encodeURIComponent(ticket.qrCodeSvg)}`;
  return html`
    <article class="ticket">
      <div>
        <h2>${event.displayName}</h2>
        <p>${shortDate(event.startTime, event.timeZone)}, ${zonedClock(event.startTime, event.timeZone)} · ${event.venueDisplayName}</p>
        <dl>
          <div><dt>${w.section}</dt><dd>${seat.section}</dd></div>
          <div><dt>${w.rowName}</dt><dd>${seat.row}</dd></div>
          <div><dt>${w.seat}</dt><dd>${seat.number}</dd></div>
        </dl>
        ${sold && html`<p>${[sold.kindDisplayName, price(sold.price), sold.needsProof && w.bringProof].filter(Boolean).join(' · ')}</p>`}
        ${ticket.redeemTime && html`<p class="redeemed">${w.redeemed(zonedClock(ticket.redeemTime, event.timeZone))}</p>`}
      </div>
      ${image && html`<img class="qr" alt=${w.qrCode} src=${image} />`}
    </article>`;
}
