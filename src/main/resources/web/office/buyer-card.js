/** Who has bought a booking or an order, how to reach them, and what staff have noted. */

import { html } from '../shared/preact.js';
import { Badge, Card } from '../staff/layout.js';
import { houseZone, when } from '../staff/words.js';
import { nameOf } from './booking-parts.js';
import { b } from './booking-words.js';
import { CustomerLink } from './customer-field.js';
import { t as reservationWords } from './reservation-words.js';
import { search } from './search.js';

/** @import { BookingHistoryJson } from '@api/report/v1/report_service_pb.js' */

/** @param {BookingHistoryJson} props */
export function BuyerCard({ buyer = {}, booking, telephone, buyerTelephone, note, buyerNote }) {
  const isKnown = buyer.user && !buyer.erased;
  return html`
    <${Card} title=${b.buyer}>
      <div>
        <strong><bdi>${nameOf(buyer)}</bdi></strong> ${isKnown && html`<${Badge}>${buyer.guest ? (buyer.customer ? b.savedCustomer : b.guest) : b.account}<//>`}
        ${buyer.displayName && html`<p>${buyer.email}</p>`}
        ${telephone && html`<p>${reservationWords.telephone}: <bdi>${telephone}</bdi></p>`}
        ${buyerTelephone && buyerTelephone !== telephone && html`<p>${reservationWords.savedTelephone}: <bdi>${buyerTelephone}</bdi></p>`}
        ${[note, buyerNote].flatMap((text) => text?.split('\n') ?? []).map((line) => html`<p><i><bdi>${line}</bdi></i></p>`)}
        ${booking?.createTime && html`<p class="hint">${b.booked}: ${when(booking.createTime, houseZone())}</p>`}
      </div>
      <${CustomerLink} person=${buyer} />
      ${buyer.email && html`<button class="link" onClick=${() => search(buyer.email ?? '')}>${b.othersOf}</button>`}
    <//>`;
}
