/** The buyer's own bookings and unfinished payments, the next event first. */
import { html } from '../shared/preact.js';
import { isCancelled } from './event-status.js';
import { loadEvents } from './programme.js';
import { eventOf, hasSeats, isUnfinished, listPurchases, reservations } from './holds.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { SessionDeclined, withSession } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dayOfMonth, monthName, price, w, weekday, zonedClock } from '../shared/words.js';

async function loadBookings() {
  const [bookings, events] = await Promise.all([withSession(listPurchases), loadEvents()]);
  const byName = new Map(events.map((event) => [event.name, event]));
  return bookings
    .map((booking) => ({ booking, event: byName.get(eventOf(booking)) }))
    .filter(({ event }) => event)
    .sort((a, b) => Date.parse(a.event.startTime) - Date.parse(b.event.startTime));
}

export function BookingsPage() {
  // Read again when the payment of a reservation begins or ends.
  const paying = useStore(reservations).flatMap(({ booking }) => booking?.name ?? []);
  const { value, error, reload } = useLoaded(loadBookings, [paying.join()]);
  const isDeclined = error instanceof SessionDeclined;
  return html`
    <div class="narrow">
      <${Title}>${w.myTickets}<//>
      ${
        isDeclined &&
        html`<p class="empty">${w.loginForTickets} <button class="quiet" onClick=${reload}>${w.logIn}</button></p>`
      }
      ${error && !isDeclined && html`<${Refusal} error=${error} retry=${reload} />`}
      ${!error && !value && html`<${Waiting} lines=${4} />`}
      ${value?.length === 0 && html`<p class="empty">${w.noTickets} <a href="/">${w.seeWhatIsOn}</a></p>`}
      <ul class="programme">
        ${value?.map(
          ({ booking, event }) => html`
            <li key=${booking.name}><${BookingLink} booking=${booking} event=${event} /></li>`,
        )}
      </ul>
    </div>`;
}

function statusOf(booking, event) {
  if (isCancelled(event)) return w.eventCancelledShort;
  if (isUnfinished(booking)) return w.paymentUnfinished;
  if (booking.ticketBlock) return w.notValid;
  if (hasSeats(booking)) return w.tickets(booking.seats.length);
  return booking.state === 'STATE_CANCELLED' ? w.cancelled : w.paymentFailed;
}

const BookingLink = ({ booking, event }) => html`
  <a href="/${booking.name}" class=${(hasSeats(booking) && !booking.ticketBlock && !isCancelled(event)) || isUnfinished(booking) ? '' : 'over'}>
    <time datetime=${event.startTime}>
      <b>${dayOfMonth(event.startTime, event.timeZone)}</b><span>${monthName(event.startTime, event.timeZone)}</span>
    </time>
    <span class="what">
      <strong>${event.displayName}</strong>
      <span>${weekday(event.startTime, event.timeZone)} ${zonedClock(event.startTime, event.timeZone)} · ${event.venueDisplayName}</span>
    </span>
    <span class="price">
      ${statusOf(booking, event)}
      <small>${price(booking.total)}</small>
    </span>
  </a>`;
