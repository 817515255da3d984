/** The first step of an exchange: which tickets are to pay for new ones. The checkout does the rest. */
import { can } from '../shared/booking-status.js';
import { bookingName, lastPart } from '../shared/ids.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { askForLogin, user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { describeSeats, translated, w } from '../shared/words.js';
import { EventFacts } from './event-facts.js';
import { changeExtras } from './extras.js';
import { t } from './order-words.js';
import { t as programmeWords } from './programme-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/** @param {{ id: string, booking: string }} props */
export function ExchangePage({ id, booking: bookingId }) {
  const load = () =>
    Promise.all([
      call('booking.BookingService', 'GetBooking', { name: bookingName(id, bookingId), includeSeats: true }),
      call('catalog.CatalogService', 'GetEvent', { name: `events/${id}` }),
      call('auth.AuthService', 'GetUser', { name: 'users/me' }),
    ]);
  const { value, error, reload } = useLoaded(load, [useStore(user)?.name]);
  const [booking, event, reader] = value ?? [];
  let content = html`<${error ? Refusal : Waiting} error=${error} retry=${reload} />`;
  if (['unauthenticated', 'not_found'].includes(error?.code ?? '') || booking?.user !== reader?.name) {
    content = html`
      <p>${t.exchangeNeedsBuyer}</p>
      <p class="actions"><button class="quiet" onClick=${() => askForLogin()}>${w.logIn}</button></p>`;
  } else if (booking) {
    content = can(booking, 'ACTION_EXCHANGE_ONLINE')
      ? html`<${OldTickets} booking=${booking} event=${event} />`
      : html`<p>${t.noExchange}</p>`;
  }
  return html`<div class="narrow"><${Title}>${t.exchange}<//>${content}</div>`;
}

/** @param {{ booking: BookingJson, event: EventJson }} props */
function OldTickets({ booking: { name = '', tickets = [], returnTerms }, event }) {
  const unspent = tickets.filter(({ redeemTime, transferred }) => !redeemTime && !transferred);
  const [chosen, setChosen] = useState(unspent);
  const begin = () => {
    const seats = chosen.map((ticket) => `${event.name}/seats/${lastPart(ticket.name)}`);
    changeExtras({ exchange: { booking: name, seats, title: event.displayName } });
    navigate(event.run ? `/productions/${event.run}` : '/');
  };
  const boxes = unspent.map((ticket) => {
    const isChosen = chosen.includes(ticket);
    const toggle = () => setChosen(isChosen ? chosen.filter((other) => other !== ticket) : [...chosen, ticket]);
    return html`
      <label class="check"><input type="checkbox" checked=${isChosen} onChange=${toggle} /> ${describeSeats([ticket.seat ?? {}])}</label>`;
  });
  return html`
    ${returnTerms?.freeChange && html`<p><strong>${programmeWords.freeChange}</strong></p>`}
    <p>${t.exchangeText}</p>
    <section class="order">
      <h2><bdi>${translated(event.displayName)}</bdi></h2>
      <${EventFacts} event=${event} />
      <div>${boxes}</div>
      <button class="primary" disabled=${chosen.length === 0} onClick=${begin}>${t.chooseNew}</button>
    </section>`;
}
