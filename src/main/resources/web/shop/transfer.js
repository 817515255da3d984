/** Offers to send a ticket to a friend. Few buyers do that, so the form is no part of the page's first view. */
import { Lazy } from '../shared/page-loader.js';
import { html, useState } from '../shared/preact.js';
import { t } from './ticket-words.js';

/** @import { BookingSource } from './booking-source.js' */

/** @param {{ source: BookingSource, seats: string[] }} props */
export function SendTicket({ source, seats }) {
  const [isOpen, setOpen] = useState(false);
  if (!isOpen) return html`<button class="link" onClick=${() => setOpen(true)}>${t.send}</button>`;
  const keep = html`<button type="button" class="link" onClick=${() => setOpen(false)}>${t.keep}</button>`;
  const props = { source, seats, keep, hint: seats.length > 1 && t.together };
  return html`<${Lazy} module="transfer-form.js" component="TransferForm" props=${props} />`;
}
