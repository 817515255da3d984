/** The form that orders: the address, and a way to pay, or none if the seats are free of charge. */
import { useAction } from '../shared/action.js';
import { loadConfig } from '../shared/config.js';
import { Note, Refusal, Waiting } from '../shared/parts.js';
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { CallError, isScriptError } from '../shared/rpc.js';
import { isAccount } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { wayName } from '../shared/way-names.js';
import { isFree, money, w } from '../shared/words.js';
import { SandboxForm } from './card-form.js';
import { Contact, useContact } from './contact.js';
import { NewsletterBox } from './newsletter-box.js';
import { OrderTerms } from './order-terms.js';
import { listCards, removeCard } from './saved-cards.js';
import { StripeCard, StripeWallets } from './stripe-form.js';
import { Included } from './ticket-kinds.js';
import { leaveForNextPayment, takes, WayChoice, wayWords } from './ways-to-pay.js';

/** @import { ComponentChildren } from '../shared/preact.js' */
/** @import { Hold_RefusalJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { PaymentMethodJson } from '@api/payment/v1/payment_service_pb.js' */
/** @import { Method } from './purchase.js' */
/** @import { Way } from './ways-to-pay.js' */

/**
 * What a provider's card form offers once it has loaded.
 *
 * @typedef {object} CardEntry
 * @property {(email?: string) => Promise<string>} submit gives the card to the provider and returns its id, `pm_…`;
 *   fails with a message for the buyer
 */

/**
 * The rule for returns, and the texts that differ from those for tickets that money pays.
 *
 * @typedef {{ returns?: string, contact?: object, due?: string, button?: string, assurance?: string }} Wording
 */

/**
 * @typedef {object} Props
 * @property {Pick<HoldJson, 'total' | 'ticketPrices'>} hold `total` is what money has to pay
 * @property {Wording} wording
 * @property {ComponentChildren} [extras] fields that change the total
 * @property {boolean} [isUnpriced] the total is not known for sure, so nothing can be paid
 * @property {boolean} isOrdering
 * @property {Hold_RefusalJson} [refusal] why the last attempt has failed
 * @property {boolean} [isByLink] a link names the customer, whoever is logged in: no address is asked, and no card kept
 * @property {boolean} [mayPayFirst] `onPay` makes an order, so iDEAL and the like are offered too
 * @property {(method: Method, paysFirst?: boolean) => void} onPay
 * @property {ComponentChildren} children what is known about the last attempt
 */

/** @param {Props} props */
export function PaymentForm({
  hold,
  wording,
  extras,
  isUnpriced,
  isOrdering,
  refusal,
  isByLink,
  mayPayFirst,
  onPay,
  children,
}) {
  const form = useRef(/** @type {HTMLFormElement | null} */ (null));
  const config = useLoaded(loadConfig, []);
  const contact = useContact();
  const mayKeepCards = !isByLink && isAccount(contact.person);
  const saveEmail = isByLink ? async () => undefined : contact.save;
  const needsCard = !isFree(hold.total);
  const cards = useLoaded(async () => (mayKeepCards && needsCard ? listCards() : []), [mayKeepCards, needsCard]);
  const [picked, setPicked] = useState(/** @type {string | null} */ (null));
  const [entry, setEntry] = useState(/** @type {CardEntry | null} */ (null));
  const [isSaving, setSaving] = useState(false);
  const [wayId, setWayId] = useState('');
  /** @type {Way[]} */
  const offered = config.value?.waysToPay ?? [];
  const usable = offered.filter((each) => takes(each, hold.total) && (mayPayFirst || !each.paysFirst));
  const way = usable.find(({ id }) => id === wayId) ?? usable[0];
  const wayToPay = way?.id === 'card' ? undefined : way?.id;
  const saved = cards.value ?? [];
  const selected = picked ?? saved[0]?.name ?? '';
  const isCardGone = !isOrdering && refusal?.metadata?.declineCode === 'resource_missing';
  useEffect(() => {
    // The provider no longer has the saved card, so the form for a new one opens.
    if (isCardGone) setPicked('');
  }, [isCardGone]);
  const provider = config.value?.cardForm;
  const isStripe = provider?.kind === 'stripe';
  const takesNewCards = !isStripe || Boolean(provider.publishableKey);
  // A card that was typed before a login stays.
  const isLoaded = Boolean(cards.value || cards.error || entry);

  const pay = useAction(async () => {
    const email = await saveEmail();
    if (!needsCard) onPay({});
    else if (wayToPay) {
      leaveForNextPayment();
      onPay({ wayToPay }, way.paysFirst);
    } else if (selected) onPay({ paymentMethod: selected });
    else if (entry)
      onPay({ providerPaymentMethod: await entry.submit(email), savePaymentMethod: mayKeepCards && isSaving });
  });
  const isBusy = isOrdering || pay.isBusy;
  const canPay = !isBusy && !isUnpriced && Boolean(!needsCard || wayToPay || selected || entry);
  // Stripe's element submits the form around it when the buyer presses Enter.
  const submit = (/** @type {Event} */ submitted) => {
    submitted.preventDefault();
    if (canPay) pay.run();
  };
  const onRemoved = () => {
    setPicked(null);
    cards.reload();
  };
  const saveCard = html`
    <label class="check">
      <input type="checkbox" checked=${isSaving} onChange=${() => setSaving(!isSaving)} /> ${w.saveCard}
    </label>
    ${isSaving && html`<p class="hint">${w.saveCardTerms}</p>`}`;
  const cardForm = html`
    <${isStripe ? StripeCard : SandboxForm} ...${provider} onEntry=${setEntry}
      onEnter=${() => form.current?.requestSubmit()} />
    ${mayKeepCards && saveCard}`;
  const newCard = takesNewCards ? cardForm : html`<${Note}><p>${w.noNewCards}</p><//>`;
  const byCard = html`
    ${
      saved.length > 0 &&
      html`<${SavedCards} cards=${saved} selected=${selected} isBusy=${isBusy} onSelect=${setPicked}
        onRemoved=${onRemoved} />`
    }
    ${!selected && config.error && html`<${Refusal} error=${config.error} retry=${config.reload} />`}
    ${!selected && !config.error && (isLoaded && provider ? newCard : html`<${Waiting} lines=${2} />`)}`;
  const ways = html`
    <h2>${w.payment}</h2>
    ${usable.length > 1 && html`<${WayChoice} ways=${usable} selected=${way} isBusy=${isBusy} onSelect=${setWayId} />`}
    ${wayToPay ? html`<p class="hint">${wayWords.next(wayName(wayToPay))}</p>` : byCard}`;
  const due = html`
    <p class="due"><span>${wording.due ?? w.total}</span><b>${money(hold.total)}</b></p>
    <${Included} hold=${hold} />`;
  const wallets = html`
    <${StripeWallets} ...${provider} total=${hold.total} isBusy=${isBusy || isUnpriced} needsEmail=${!isByLink && !mayKeepCards && !contact.person?.site}
      onEmail=${saveEmail} onPay=${onPay} />`;
  const assurance = wording.assurance ?? (needsCard ? w.chargedOnce : w.noCardNeeded);
  const hasPaidTickets = hold.ticketPrices?.some(({ price }) => !isFree(price));
  const isAboutEmail = pay.error instanceof CallError && pay.error.reason === 'EMAIL_MALFORMED';
  const problem =
    pay.error instanceof CallError || isScriptError(pay.error)
      ? html`<${Refusal} error=${pay.error} />`
      : pay.error && html`<${Note}><p>${pay.error.message}</p><//>`;
  const address = html`
    <${Contact} contact=${contact} words=${wording.contact} isBusy=${isBusy} sendsMail=${Boolean(config.value?.guestCheckout)}>
      ${isAboutEmail && problem}
    <//>`;
  return html`
    <form class="payment" ref=${form} onSubmit=${submit}>
      ${!isByLink && address}
      ${!isByLink && !contact.person?.site && html`<${NewsletterBox} isOrdering=${isOrdering} />`}
      ${extras && html`<fieldset class="extras" disabled=${isBusy}>${extras}</fieldset>`}
      ${needsCard && ways}
      ${children}
      ${!isAboutEmail && problem}
      <${OrderTerms} isPaid=${hasPaidTickets} returns=${wording.returns} />
      ${needsCard && due}
      <button class="primary" disabled=${!canPay}>
        ${needsCard ? (isBusy ? w.paying : w.pay(money(hold.total))) : (wording.button ?? w.getTickets)}
      </button>
      ${needsCard && isStripe && takesNewCards && wallets}
      <p class="hint assurance">${needsCard && way?.paysFirst ? wayWords.paysFirst : assurance}</p>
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
    await removeCard(name);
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
