/** A booking: its tickets with QR codes to show or print, the date for the calendar, and cancelling it. */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { calendarFile } from './calendar.js';
import { EventFacts } from './event-page.js';
import { lastPart, newRequestId } from '../shared/ids.js';
import { Note, Refusal, Title, Waiting, announce } from '../shared/parts.js';
import { call } from '../shared/rpc.js';
import { loadSeats } from '../shared/sale.js';
import { withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { clock, money, shortDate, w } from '../shared/words.js';

const ASK_AGAIN_MS = 1_000;

export function BookingPage({ id, booking: bookingId }) {
  const name = `events/${id}/bookings/${bookingId}`;
  const { value, error, reload } = useLoaded(async () => {
    const [booking, event, seats] = await Promise.all([
      withSession(() => call('booking.BookingService', 'GetBooking', { name, includeQrCodes: true })),
      call('catalog.CatalogService', 'GetEvent', { name: `events/${id}` }),
      loadSeats(`events/${id}`),
    ]);
    return { booking, event, seats };
  }, [name]);
  return html`
    <div class="narrow">
      ${error && html`<${Refusal} error=${error} retry=${reload} />`}
      ${!error && !value && html`<${Waiting} lines=${5} />`}
      ${value && html`<${Booking} ...${value} />`}
    </div>`;
}

function Booking({ booking: loaded, event, seats }) {
  const [booking, setBooking] = useState(loaded);
  const { state, tickets = [] } = booking;
  // The money is taken a moment after the seats are sold; then the tickets are valid.
  useEffect(() => {
    if (state !== 'STATE_COMMITTED') return undefined;
    const timer = setInterval(async () => {
      const request = { name: booking.name, includeQrCodes: true };
      setBooking(await withSession(() => call('booking.BookingService', 'GetBooking', request)));
    }, ASK_AGAIN_MS);
    return () => clearInterval(timer);
  }, [state]);

  if (state === 'STATE_CANCELLED')
    return html`<${Over} event=${event} title=${w.cancelled} text=${w.refunded(money(booking.total))} />`;
  if (state === 'STATE_PAYMENT_FAILED')
    return html`<${Over} event=${event} title=${w.paymentFailed} text=${w.paymentFailedText} />`;
  return html`
    <${Title}>${w.enjoy(event.displayName)}<//>
    <${EventFacts} event=${event}><b>${w.tickets(booking.seats.length)} · ${money(booking.total)}</b><//>
    <p class="actions no-print">
      <button class="quiet" onClick=${() => print()}>${w.print}</button>
      <a class="button quiet" download="${lastPart(event.name)}.ics" href=${calendarFile(event, booking)}>
        ${w.addToCalendar}
      </a>
    </p>
    ${tickets.length === 0 && html`<${Waiting} lines=${3} />`}
    <ul class="tickets">
      ${tickets.map(
        (ticket) => html`
        <li key=${ticket.name}><${Ticket} ticket=${ticket} event=${event} seat=${seats.get(lastPart(ticket.name))} /></li>`,
      )}
    </ul>
    <${Cancel} booking=${booking} event=${event} onCancelled=${setBooking} />`;
}

const Over = ({ event, title, text }) => html`
  <${Title}>${title}<//>
  <p>${event.displayName}, ${shortDate(event.startTime)}</p>
  <p>${text}</p>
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

function Cancel({ booking, event, onCancelled }) {
  const [isAsking, setAsking] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState(null);
  const requestId = useRef(newRequestId());
  if (Date.parse(event.refundEndTime ?? event.startTime) < Date.now()) return null;
  const cancel = async () => {
    setBusy(true);
    try {
      const cancelled = await withSession(() =>
        call('booking.BookingService', 'CancelBooking', { name: booking.name, requestId: requestId.current }),
      );
      announce(w.cancelled);
      onCancelled(cancelled);
    } catch (refusal) {
      setError(refusal);
      setBusy(false);
    }
  };
  return html`
    <div class="cancel no-print">
      ${error && html`<${Refusal} error=${error} />`}
      ${
        isAsking
          ? html`
        <${Note} title=${w.cancelSure(booking.seats.length)}>
          <p>${w.cancelText(money(booking.total))}</p>
          <p class="actions">
            <button class="quiet" disabled=${isBusy} onClick=${cancel}>${w.cancelYes}</button>
            <button class="link" onClick=${() => setAsking(false)}>${w.cancelNo}</button>
          </p>
        <//>`
          : html`<button class="link" onClick=${() => setAsking(true)}>${w.cancelBooking}</button>`
      }
    </div>`;
}
