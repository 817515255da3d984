/** Withdrawing from the purchase of a gift voucher (Directive 2011/83/EU, Art. 11a), and the instructions for it. */
import { useAction } from '../shared/action.js';
import { Field } from '../shared/field.js';
import { ownWords } from '../shared/own-words.js';
import { Note, Refusal, Title } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { CallError, call } from '../shared/rpc.js';
import { user } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dateAndTime, language, w } from '../shared/words.js';
import { ContactLinks, titleOf } from './footer.js';
import { paragraphs } from './house-pages.js';

const t = ownWords({
  en: {
    text: 'Here you can withdraw from buying a gift voucher. For tickets, see',
    name: 'Your name',
    emailHint: 'The address to which we sent the voucher. Your receipt goes there too.',
    number: 'Order number',
    numberHint: 'It is in the voucher’s email. You can leave it out, but the refund then takes longer.',
    all: 'You withdraw from all vouchers of that order. To return only one, open the order from its email.',
    confirm: 'Confirm withdrawal',
    notANumber: 'An order number has eight characters, such as 7KQ2-M9XD.',
    notSent: 'We could not take your withdrawal here',
    writeInstead: 'Please try again later, or write to us. That counts just the same.',
    received: 'We have received your withdrawal',
    time: 'Received',
    next: 'If a voucher was bought with this address, you get this receipt by email too. If none comes, print this page: the box office has your withdrawal.',
    print: 'Print',
    instructions: 'Your right to withdraw',
  },
  de: {
    text: 'Hier können Sie den Kauf eines Geschenkgutscheins widerrufen. Für Karten siehe',
    name: 'Ihr Name',
    emailHint: 'Die Adresse, an die wir den Gutschein geschickt haben. Dorthin geht auch die Bestätigung.',
    number: 'Bestellnummer',
    numberHint: 'Sie steht in der E-Mail zum Gutschein. Ohne sie geht es auch, aber die Erstattung dauert länger.',
    all: 'Sie widerrufen alle Gutscheine dieser Bestellung. Einen einzelnen geben Sie auf der Seite der Bestellung zurück.',
    confirm: 'Widerruf bestätigen',
    notANumber: 'Eine Bestellnummer hat acht Zeichen, etwa 7KQ2-M9XD.',
    notSent: 'Wir konnten Ihren Widerruf hier nicht annehmen',
    writeInstead: 'Bitte versuchen Sie es später noch einmal, oder schreiben Sie uns. Das gilt genauso.',
    received: 'Ihr Widerruf ist bei uns eingegangen',
    time: 'Eingang',
    next: 'Wurde mit dieser Adresse ein Gutschein gekauft, erhalten Sie diese Bestätigung auch per E-Mail. Kommt keine, drucken Sie diese Seite: Ihr Widerruf liegt der Theaterkasse vor.',
    print: 'Drucken',
    instructions: 'Ihr Widerrufsrecht',
  },
});

/** @typedef {{ displayName?: string, email?: string, orderNumber?: string, receiveTime?: string }} Receipt */

export function WithdrawalPage() {
  // The receipt survives a reload and Back.
  const [receipt, setReceipt] = useState(/** @type {Receipt | undefined} */ (history.state?.receipt));
  const buyer = useStore(user);
  const { value: house } = useLoaded(() => call('house.HouseService', 'GetHouse', { allowStale: true }), []);
  const { run, isBusy, error } = useAction(async (/** @type {Event & { target: HTMLFormElement }} */ event) => {
    event.preventDefault();
    const typed = Object.fromEntries([...new FormData(event.target)].map(([name, value]) => [name, String(value)]));
    const request = { ...typed, language: language.value };
    const declared = {
      ...typed,
      ...(await call('order.OrderService', 'DeclareWithdrawal', request, { attemptMs: 25_000 })),
    };
    history.replaceState({ receipt: declared }, '');
    setReceipt(declared);
    scrollTo(0, 0);
  });
  if (receipt) return html`<${Received} ...${receipt} />`;
  const instructions = house?.withdrawalTexts?.[language.value];
  return html`
    <div class="narrow account house-page">
      <${Title}>${titleOf('/withdraw')}<//>
      <p>${t.text} <a href="/bookings">${w.myTickets}</a>.</p>
      <section>
        <form class="account-form" onSubmit=${run}>
          <${Field} name="displayName" label=${t.name} maxlength="100" autocomplete="name" defaultValue=${buyer?.displayName} />
          <${Field} name="email" type="email" label=${w.email} hint=${t.emailHint} autocomplete="email" defaultValue=${buyer?.email} />
          <${Field} name="orderNumber" label=${t.number} hint=${t.numberHint} required=${false} maxlength="40"
            autocomplete="off" autocapitalize="characters" spellcheck=${false} />
          <p class="hint">${t.all}</p>
          ${error && html`<${Problem} error=${error} />`}
          <button class="primary" disabled=${isBusy}>${t.confirm}</button>
        </form>
      </section>
      ${instructions && html`<h2>${t.instructions}</h2>${paragraphs(instructions)}`}
    </div>`;
}

/** @param {{ error: Error }} props */
function Problem({ error }) {
  const { code, fields = [] } = error instanceof CallError ? error : {};
  if (fields.some(({ field }) => field === 'order_number')) return html`<${Note} title=${t.notANumber} />`;
  if (code === 'invalid_argument') return html`<${Refusal} error=${error} />`;
  return html`<${Note} title=${t.notSent}><p>${t.writeInstead}</p><${ContactLinks} /><//>`;
}

/** @param {Receipt} props */
function Received({ displayName, email, orderNumber, receiveTime = '' }) {
  const facts = [
    [t.time, dateAndTime(receiveTime)],
    [t.name, displayName],
    [w.email, email],
    [t.number, orderNumber],
  ];
  return html`
    <div class="narrow house-page">
      <${Title}>${t.received}<//>
      <ul class="order">${facts.map(([label, value]) => value && html`<li>${label}: <b><bdi>${value}</bdi></b></li>`)}</ul>
      <p>${t.next}</p>
      <p class="no-print"><button class="quiet" onClick=${() => print()}>${t.print}</button></p>
    </div>`;
}
