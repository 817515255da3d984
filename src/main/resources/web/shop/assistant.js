/** The assistant beside the page: answers questions, books and cancels in plain words. */
import { ownWords } from '../shared/own-words.js';
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { newRequestId } from '../shared/ids.js';
import { Refusal } from '../shared/parts.js';
import { SessionDeclined } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { language, w } from '../shared/words.js';
import { AssistantActions } from './assistant-actions.js';
import { sendMessage, shownAt, usableCode } from './assistant-calls.js';
import { addMessage, changeTalk, talk, withdrawOffer } from './assistant-talk.js';
import { refreshReservations } from './holds.js';

const t = ownWords({
  en: {
    assistant: 'Assistant',
    assistantNoOutcome:
      'I got no answer, so I don’t know yet whether that worked. Press the button again to find out: nothing is done twice.',
    assistantHello:
      'Hello! Ask me what’s on, or tell me what you would like: “two tickets for Saturday, up to 50 euros”.',
    conversation: 'Conversation',
    yourMessage: 'Your message',
    messageExample: 'Two tickets for Saturday',
    send: 'Send',
  },
  de: {
    assistant: 'Assistent',
    assistantNoOutcome:
      'Ich habe keine Antwort bekommen und weiß noch nicht, ob das geklappt hat. Drücken Sie die Schaltfläche noch einmal: Nichts geschieht doppelt.',
    assistantHello:
      'Guten Tag! Fragen Sie mich nach dem Spielplan, oder sagen Sie, was Sie möchten: „zwei Karten für Samstag, bis 50 Euro“.',
    conversation: 'Gespräch',
    yourMessage: 'Ihre Nachricht',
    messageExample: 'Zwei Karten für Samstag',
    send: 'Senden',
  },
});

export function Assistant({ onClose }) {
  const said = useStore(talk).messages;
  const messages = [{ text: t.assistantHello }, ...said];
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState(null);
  const log = useRef(null);
  const input = useRef(null);
  useEffect(() => {
    // A long reply is read from its first line.
    log.current.scrollTop = log.current.lastElementChild.offsetTop - log.current.offsetTop;
  }, [said, isBusy]);
  useEffect(() => input.current.focus(), []);

  const send = async (text, consent, label = text) => {
    if (isBusy || !text.trim()) return;
    const pressed = consent && last.actions.find((action) => action.confirmationToken);
    addMessage({ text: pressed?.label ?? label, isMine: true });
    setBusy(true);
    setError(null);
    const shown = shownAt(location.pathname);
    const before = talk.value;
    const request = {
      conversation: before.conversation,
      confirmationToken: before.confirmationToken,
      ...consent,
      text,
      requestId: pressed?.requestId ?? newRequestId(),
      languageCode: language.value,
      inPage: true,
      ...shown,
      eventIsNew: shown.event !== before.event,
    };
    try {
      const code = await usableCode();
      // The conversation keeps a code, and one that was typed there replaces the tab's.
      const isNew = code !== before.code || request.eventIsNew;
      const answer = await sendMessage({ ...request, promoCode: (isNew && code) || undefined });
      const { conversation, confirmationToken, orderLines, booking } = answer;
      changeTalk({ conversation, confirmationToken, event: shown.event, code });
      addMessage({ text: answer.text, actions: answer.suggestedActions, orderLines, booking });
      if (input.current) input.current.value = '';
    } catch (refusal) {
      if (refusal instanceof SessionDeclined) return;
      // The error is that of the call: the booking or cancellation may have been made.
      const actions = [{ ...pressed, requestId: request.requestId }];
      if (consent) addMessage({ text: t.assistantNoOutcome, actions, orderLines: last.orderLines });
      else setError(refusal);
    } finally {
      refreshReservations();
      setBusy(false);
    }
  };
  const submit = (event) => {
    event.preventDefault();
    send(input.current.value);
  };
  const leave = (page) => {
    // The checkout may pay for the order or change it.
    if (page.includes('/holds/')) withdrawOffer();
    onClose();
  };
  const last = messages.at(-1);
  return html`
    <aside class="assistant" aria-label=${t.assistant} onKeyDown=${(event) => event.key === 'Escape' && onClose()}>
      <header><h2>${t.assistant}</h2><button class="close" aria-label=${w.close} onClick=${onClose}>×</button></header>
      <ol ref=${log} aria-live="polite" tabindex="0" aria-label=${t.conversation}>
        ${messages.map(
          (message, i) => html`
          <li key=${i} class=${message.isMine ? 'mine' : ''}>
            <p>${message.text}</p>
            ${message.booking && html`<a href="/${message.booking}">${w.seeTickets}</a>`}
          </li>`,
        )}
      </ol>
      ${error && html`<${Refusal} error=${error} />`}
      ${
        !isBusy &&
        last.actions?.length > 0 &&
        html`<${AssistantActions} actions=${last.actions} orderLines=${last.orderLines} onSend=${send} onLeave=${leave} />`
      }
      <form onSubmit=${submit}>
        <input ref=${input} aria-label=${t.yourMessage} placeholder=${t.messageExample}
          maxlength="1000" autocomplete="off" />
        <button class="primary" disabled=${isBusy}>${t.send}</button>
      </form>
    </aside>`;
}
