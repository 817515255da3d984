/**
 * The payment provider's card form: a frame of the sandbox, or Stripe's Elements. Card numbers go from the
 * buyer to the provider; neither this page nor a node sees them.
 *
 *   const card = useRef(null);
 *   html`<${CardForm} handle=${card} onEnter=${pay} />`
 *   const id = await card.current.submit();   // pm_…; throws CardProblem if the form has a fault
 */
import { html, useEffect, useRef, useState } from '../shared/preact.js';
import { loadConfig } from '../shared/config.js';
import { Note, Refusal, Waiting } from '../shared/parts.js';
import { language, w } from '../shared/words.js';
import { useLoaded } from '../shared/store.js';

/** A fault that the form shows itself, at the field. */
export class CardProblem extends Error {}

const STRIPE_SCRIPT = 'https://js.stripe.com/v3/';

export function CardForm({ handle, onEnter }) {
  const { value: config, error, reload } = useLoaded(loadConfig, []);
  if (error) return html`<${Refusal} error=${error} retry=${reload} />`;
  if (!config) return html`<${Waiting} lines=${2} />`;
  const Form = config.cardForm.kind === 'stripe' ? StripeForm : SandboxForm;
  return html`<${Form} ...${config.cardForm} handle=${handle} onEnter=${onEnter} />`;
}

function SandboxForm({ url, handle, onEnter }) {
  const frame = useRef(null);
  const [isReady, setReady] = useState(false);
  const enter = useRef(onEnter);
  enter.current = onEnter;

  useEffect(() => {
    const origin = new URL(url).origin;
    let answer = null;
    const receive = ({ source, data }) => {
      if (source !== frame.current?.contentWindow) return;
      if (data.type === 'ready') setReady(true);
      if (data.type === 'resize') frame.current.style.height = `${Math.min(600, data.height)}px`;
      if (data.type === 'enter') enter.current();
      if (data.type === 'payment-method') answer?.resolve(data.id);
      if (data.type === 'error') answer?.reject(new CardProblem(data.message));
    };
    addEventListener('message', receive);
    handle.current = {
      submit: () =>
        new Promise((resolve, reject) => {
          answer = { resolve, reject };
          frame.current.contentWindow.postMessage({ type: 'submit' }, origin);
        }),
    };
    return () => {
      removeEventListener('message', receive);
      handle.current = null;
    };
  }, [url]);
  const address = `${url}?origin=${encodeURIComponent(location.origin)}&lang=${language.value}`;
  return html`<iframe class="card-form" ref=${frame} src=${address} title=${w.cardDetails} aria-busy=${!isReady}></iframe>`;
}

function StripeForm({ publishableKey, handle }) {
  const place = useRef(null);
  // Stripe's element only turns red; the page has to say what is wrong.
  const [problem, setProblem] = useState('');
  const { error, reload } = useLoaded(async () => {
    await loadStripe();
    const stripe = globalThis.Stripe(publishableKey, { locale: language.value });
    const style = getComputedStyle(place.current);
    const card = stripe.elements().create('card', {
      style: { base: { color: style.color, fontFamily: style.fontFamily, fontSize: '17px' } },
    });
    card.on('change', (change) => setProblem(change.error?.message));
    card.mount(place.current);
    handle.current = {
      submit: async () => {
        const { paymentMethod, error: fault } = await stripe.createPaymentMethod({ type: 'card', card });
        setProblem(fault?.message);
        if (fault) throw new CardProblem(fault.message);
        return paymentMethod.id;
      },
    };
  }, [publishableKey]);
  return html`
    <div class="card-form stripe" ref=${place}></div>
    ${problem && html`<${Note}>${problem}<//>`}
    ${error && html`<${Refusal} error=${error} retry=${reload} />`}`;
}

function loadStripe() {
  return globalThis.Stripe
    ? Promise.resolve()
    : new Promise((resolve, reject) => {
        const script = document.createElement('script');
        script.src = STRIPE_SCRIPT;
        script.onload = resolve;
        script.onerror = () => reject(new Error(w.noCardForm));
        document.head.append(script);
      });
}
