/** The ways to pay for a hold: a wallet, a saved card, a new card, or nothing if the seats are free of charge. */
import { useAction } from '../shared/action.js';
import { loadConfig } from '../shared/config.js';
import { Refusal, Waiting } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { isFree, money, w } from '../shared/words.js';
import { SandboxForm } from './card-form.js';
import { StripeCard, StripeWallets } from './stripe-form.js';

/** @import { ComponentChildren } from '../shared/preact.js' */
/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { PaymentMethodJson } from '@api/payment/v1/payment_service_pb.js' */
/** @import { Method } from './purchase.js' */

/**
 * What a provider's card form offers once it has loaded.
 *
 * @typedef {object} CardEntry
 * @property {() => Promise<string>} submit gives the card to the provider and returns its id, `pm_…`; fails with a
 *   message for the buyer
 */

/**
 * @typedef {object} Props
 * @property {HoldJson} hold
 * @property {boolean} isOrdering
 * @property {(method: Method) => void} onPay
 * @property {ComponentChildren} children what is known about the last attempt
 */

/** @param {Props} props */
export function PaymentForm(props) {
  const { hold, isOrdering, onPay, children } = props;
  if (!isFree(hold.total)) return html`<${CardPayment} ...${props} />`;
  return html`
    <section class="payment">
      ${children}
      <button class="primary" disabled=${isOrdering} onClick=${() => onPay({})}>${w.getTickets}</button>
      <p class="hint">${w.noCardNeeded}</p>
    </section>`;
}

/** @param {Props} props */
function CardPayment({ hold, isOrdering, onPay, children }) {
  const config = useLoaded(loadConfig, []);
  const cards = useLoaded(() => withSession(() => call('payment.PaymentService', 'ListPaymentMethods', {})), []);
  const [picked, setPicked] = useState(/** @type {string | null} */ (null));
  const [entry, setEntry] = useState(/** @type {CardEntry | null} */ (null));
  const [isSaving, setSaving] = useState(false);
  const saved = cards.value?.paymentMethods ?? [];
  const selected = picked ?? saved[0]?.name ?? '';
  const provider = config.value?.cardForm;
  const isStripe = provider?.kind === 'stripe';
  const isLoaded = Boolean(cards.value || cards.error);

  const pay = useAction(async () => {
    if (selected) onPay({ paymentMethod: selected });
    else if (entry) onPay({ providerPaymentMethod: await entry.submit(), savePaymentMethod: isSaving });
  });
  const isBusy = isOrdering || pay.isBusy;
  const canPay = !isBusy && Boolean(selected || entry);
  // Stripe's element submits the form around it when the buyer presses Enter.
  const submit = (/** @type {Event | undefined} */ event) => {
    event?.preventDefault();
    if (canPay) pay.run();
  };
  const onRemoved = () => {
    setPicked(null);
    cards.reload();
  };
  const newCard = html`
    <${isStripe ? StripeCard : SandboxForm} ...${provider} onEntry=${setEntry} onEnter=${submit} />
    <label class="check">
      <input type="checkbox" checked=${isSaving} onChange=${() => setSaving(!isSaving)} /> ${w.saveCard}
    </label>
    ${isSaving && html`<p class="hint">${w.saveCardTerms}</p>`}`;
  return html`
    <form class="payment" onSubmit=${submit}>
      <h2>${w.payment}</h2>
      ${children}
      ${isStripe && html`<${StripeWallets} ...${provider} total=${hold.total} isBusy=${isBusy} onPay=${onPay} />`}
      ${
        saved.length > 0 &&
        html`<${SavedCards} cards=${saved} selected=${selected} isBusy=${isBusy} onSelect=${setPicked}
          onRemoved=${onRemoved} />`
      }
      ${!selected && config.error && html`<${Refusal} error=${config.error} retry=${config.reload} />`}
      ${!selected && !config.error && (isLoaded && provider ? newCard : html`<${Waiting} lines=${2} />`)}
      ${pay.error && html`<p class="note" role="alert">${pay.error.message}</p>`}
      <button class="primary" disabled=${!canPay}>${isBusy ? w.paying : w.pay(money(hold.total))}</button>
      <p class="hint">${w.chargedOnce}</p>
    </form>`;
}

/**
 * @param {object} props
 * @param {PaymentMethodJson[]} props.cards
 * @param {string} props.selected empty for a new card
 * @param {boolean} props.isBusy
 * @param {(name: string) => void} props.onSelect
 * @param {() => void} props.onRemoved
 */
function SavedCards({ cards, selected, isBusy, onSelect, onRemoved }) {
  const remove = useAction(async (/** @type {string} */ name) => {
    await withSession(() => call('payment.PaymentService', 'DeletePaymentMethod', { name }));
    onRemoved();
  });
  const option = (/** @type {string} */ name, /** @type {string} */ text) => html`
    <label class="check">
      <input type="radio" name="card" checked=${selected === name} onChange=${() => onSelect(name)} /> ${text}
    </label>`;
  const card = (/** @type {PaymentMethodJson} */ { name = '', brand = '', last4 }) => html`
    <div key=${name} class="saved-card">
      ${option(name, w.savedCard(brand, last4))}
      <button type="button" class="link" aria-label=${w.remove(w.savedCard(brand, last4))}
        onClick=${() => remove.run(name)}>${w.removeCard}</button>
    </div>`;
  return html`
    <fieldset disabled=${isBusy || remove.isBusy}>
      <legend class="unseen">${w.card}</legend>
      ${cards.map(card)}
      ${option('', w.anotherCard)}
    </fieldset>
    ${remove.error && html`<${Refusal} error=${remove.error} />`}`;
}
