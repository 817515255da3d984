/** Sends a ticket to a friend. The address is shown again before that, because the buyer cannot undo it. */

import { useAction } from '../shared/action.js';
import { EMAIL_INPUT } from '../shared/field.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { announce, Note, Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { language } from '../shared/words.js';
import { EmailTypo } from './email-typo.js';

/** @import { BookingSource } from './booking-source.js' */

const t = ownWords({
  en: {
    friendsEmail: 'Your friend’s email',
    sendHint: 'Your friend gets the ticket by email, with a new code, and sees your address.',
    next: 'Continue',
    sendSure: (/** @type {string} */ email) => `Send it to ${email}?`,
    sendText: 'Your code stops working, also on paper and in the PDF. Only the box office can undo this.',
    sendYes: 'Send the ticket',
    otherAddress: 'Change the address',
    sendDone: 'The ticket was sent.',
  },
  de: {
    friendsEmail: 'E-Mail-Adresse der Person',
    sendHint: 'Sie erhält die Karte per E-Mail, mit einem neuen Code, und sieht Ihre Adresse.',
    next: 'Weiter',
    sendSure: (email) => `An ${email} senden?`,
    sendText:
      'Ihr Code gilt dann nicht mehr, auch nicht auf Papier oder im PDF. Nur die Kasse kann das rückgängig machen.',
    sendYes: 'Karte senden',
    otherAddress: 'Adresse ändern',
    sendDone: 'Die Karte wurde gesendet.',
  },
});

const focus = (/** @type {HTMLElement | null} */ element) => element?.focus();

/** @param {{ source: BookingSource, seats: string[], hint?: string, keep: unknown }} props `keep` is the button that closes it */
export function TransferForm({ source, seats, hint, keep }) {
  const [step, setStep] = useState('address');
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

  if (step === 'address') {
    return html`
      <form class="note" data-tone="question" onSubmit=${ask}>
        <label class="field">
          ${t.friendsEmail}
          <input name="email" ...${EMAIL_INPUT} required maxlength="254" autocomplete="off" defaultValue=${order.email} ref=${focus} />
        </label>
        <p>${t.sendHint} ${hint}</p>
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
