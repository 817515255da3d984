/** Stripe's elements: the card form, and the buttons for Apple Pay and Google Pay. Both yield a `pm_…`. */
import { Refusal } from '../shared/parts.js';
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { language, nanos, w } from '../shared/words.js';

/** @import { PaymentMethodResult, Stripe, StripeConstructor, StripeElementLocale } from '@stripe/stripe-js' */
/** @import { Money } from '../shared/words.js' */
/** @import { CardEntry } from './payment-form.js' */
/** @import { Method } from './purchase.js' */

/** The script's release is that of the nodes' API version, and of the types in `@stripe/stripe-js`. */
const SCRIPT = 'https://js.stripe.com/dahlia/stripe.js';
const MAX_ATTEMPTS = 6;

/** @type {Promise<unknown> | undefined} */
let script;

/**
 * @param {string} publishableKey
 * @returns {Promise<Stripe>}
 */
async function loadStripe(publishableKey) {
  script ??= new Promise((resolve, reject) => {
    const element = Object.assign(document.createElement('script'), { src: SCRIPT, onload: resolve });
    element.onerror = () => {
      script = undefined;
      element.remove();
      reject(new Error(w.noCardForm));
    };
    document.head.append(element);
  });
  await script;
  /** @type {StripeConstructor} */
  const create = Reflect.get(globalThis, 'Stripe');
  return create(publishableKey, { locale: /** @type {StripeElementLocale} */ (language.value) });
}

/**
 * No node paces this request, so in a rush it can exceed Stripe's rate. Then it is repeated.
 *
 * @param {() => Promise<PaymentMethodResult>} request
 */
async function paymentMethodFrom(request) {
  for (let attempt = 1; ; attempt++) {
    const { paymentMethod, error } = await request();
    if (paymentMethod) return paymentMethod.id;
    const isLimited = error?.code === 'rate_limit' || error?.type === 'rate_limit_error';
    if (!isLimited || attempt === MAX_ATTEMPTS) throw new Error(error?.message);
    await new Promise((resolve) => setTimeout(resolve, attempt * 500 * (1 + Math.random())));
  }
}

/** @param {{ publishableKey: string, onEntry: (entry: CardEntry | null) => void }} props */
export function StripeCard({ publishableKey, onEntry }) {
  const place = useRef(/** @type {HTMLElement | null} */ (null));
  // Stripe's element only turns red; the page has to say what is wrong.
  const [problem, setProblem] = useState('');
  const { value: stripe, error, reload } = useLoaded(() => loadStripe(publishableKey), [publishableKey]);
  useEffect(() => {
    if (!stripe || !place.current) return undefined;
    const { color, fontFamily } = getComputedStyle(place.current);
    const card = stripe.elements().create('card', { style: { base: { color, fontFamily, fontSize: '17px' } } });
    /** @param {string} [email] for Stripe's fraud checks */
    const submit = (email) =>
      paymentMethodFrom(() => stripe.createPaymentMethod({ type: 'card', card, billing_details: { email } })).finally(
        () => setProblem(''),
      );
    card.on('change', (change) => setProblem(change.error?.message ?? ''));
    card.on('loaderror', () => setProblem(w.noCardForm));
    card.on('ready', () => onEntry({ submit }));
    card.mount(place.current);
    return () => {
      onEntry(null);
      card.destroy();
    };
  }, [stripe]);
  return html`
    <div class="card-form stripe" ref=${place}></div>
    ${problem && html`<p class="note" role="alert">${problem}</p>`}
    ${error && html`<${Refusal} error=${error} retry=${reload} />`}`;
}

/**
 * Takes no space on devices without a wallet. The nodes create the payment, so the element only yields the card.
 *
 * @param {object} props
 * @param {string} props.publishableKey
 * @param {Record<string, number>} props.decimals of Stripe's amounts, for the currencies that do not have two
 * @param {Money} props.total
 * @param {boolean} props.isBusy
 * @param {boolean} props.needsEmail the wallet then asks for an address too
 * @param {(email?: string) => Promise<string | undefined>} props.onEmail gets it before `onPay`; returns the buyer's
 * @param {(method: Method) => void} props.onPay
 */
export function StripeWallets(props) {
  const { publishableKey, decimals, total, isBusy, needsEmail } = props;
  const { currencyCode = '' } = total;
  const amount = Math.round(nanos(total) / 10 ** (9 - (decimals[currencyCode] ?? 2)));
  const place = useRef(/** @type {HTMLElement | null} */ (null));
  const latest = useRef(props);
  latest.current = props;
  const [isOffered, setOffered] = useState(false);
  const [problem, setProblem] = useState('');
  const { value: stripe } = useLoaded(() => loadStripe(publishableKey), [publishableKey]);
  useEffect(() => {
    if (!stripe || !place.current) return undefined;
    const elements = stripe.elements({
      mode: 'payment',
      amount,
      currency: currencyCode.toLowerCase(),
      captureMethod: 'manual',
      paymentMethodCreation: 'manual',
      allowedPaymentMethodTypes: ['card'],
    });
    const wallets = elements.create('expressCheckout', {
      paymentMethods: { link: 'never' },
      buttonType: { applePay: 'buy', googlePay: 'buy' },
      emailRequired: needsEmail,
    });
    wallets.on('availablepaymentmethodschange', ({ paymentMethods }) =>
      setOffered(Object.values(paymentMethods ?? {}).some((method) => method?.available)),
    );
    wallets.on('confirm', async (event) => {
      try {
        const { error } = await elements.submit();
        if (error) throw new Error(error.message);
        const email = await latest.current.onEmail(event.billingDetails?.email);
        const request = () => stripe.createPaymentMethod({ elements, params: { billing_details: { email } } });
        latest.current.onPay({ providerPaymentMethod: await paymentMethodFrom(request) });
        setProblem('');
      } catch (error) {
        event.paymentFailed({ reason: 'fail' });
        setProblem(/** @type {Error} */ (error).message);
      }
    });
    wallets.mount(place.current);
    return () => wallets.destroy();
  }, [stripe, amount, currencyCode, needsEmail]);
  return html`
    <div class=${isOffered ? 'wallets' : 'wallets none'} inert=${isBusy}>
      <p class="hint">${w.orWithWallet}</p>
      <div ref=${place}></div>
      ${problem && html`<p class="note" role="alert">${problem}</p>`}
    </div>`;
}
