/** Sends a ticket to a friend. The address is shown again before that, because the buyer cannot undo it. */

import { useAction } from '../shared/action.js';
import { EMAIL_INPUT } from '../shared/field.js';
import { newRequestId } from '../shared/ids.js';
import { announce, Note, Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { language } from '../shared/words.js';
import { EmailTypo } from './email-typo.js';
import { t } from './ticket-words.js';

/** @import { BookingSource } from './booking-source.js' */

const focus = (/** @type {HTMLElement | null} */ element) => element?.focus();

/** @param {{ source: BookingSource, seats: string[] }} props */
export function SendTicket({ source, seats }) {
  const [step, setStep] = useState('closed');
  const [order, setOrder] = useState({ email: '', requestId: '' });
  const send = useAction(async () => {
    const request = { name: source.name, seats, language: language.value, ...order };
    // Also after an error: it may have been done although its answer was lost.
    await source
      .authorized((options) => call('booking.BookingService', 'TransferTicket', request, options))
      .finally(source.refresh);
    announce(t.sendDone);
  });
  const ask = (/** @type {SubmitEvent & { currentTarget: HTMLFormElement }} */ event) => {
    event.preventDefault();
    setOrder({ email: String(new FormData(event.currentTarget).get('email')).trim(), requestId: newRequestId() });
    setStep('question');
  };
  const keep = html`<button type="button" class="link" onClick=${() => setStep('closed')}>${t.keep}</button>`;

  if (step === 'closed') return html`<button class="link" onClick=${() => setStep('address')}>${t.send}</button>`;
  if (step === 'address') {
    return html`
      <form class="note" data-tone="question" onSubmit=${ask}>
        <label class="field">
          ${t.friendsEmail}
          <input name="email" ...${EMAIL_INPUT} required maxlength="254" autocomplete="off" defaultValue=${order.email} ref=${focus} />
        </label>
        <p>${t.sendHint} ${seats.length > 1 && t.together}</p>
        <p class="actions"><button class="quiet">${t.next}</button> ${keep}</p>
      </form>`;
  }
  return html`
    ${send.error && html`<${Refusal} error=${send.error} />`}
    <${Note} tone="question" title=${t.sendSure(order.email)}>
      <${EmailTypo} email=${order.email} onChange=${(/** @type {string} */ email) => send.isBusy || setOrder({ email, requestId: newRequestId() })} />
      <p>${t.sendText}</p>
      <p class="actions">
        <button class="quiet" disabled=${send.isBusy} onClick=${send.run}>${t.sendYes}</button>
        <button class="link" disabled=${send.isBusy} ref=${focus} onClick=${() => setStep('address')}>${t.otherAddress}</button>
        ${!send.isBusy && keep}
      </p>
    <//>`;
}
