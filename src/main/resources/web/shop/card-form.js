/**
 * The card form of the payment sandbox, in a frame. Card numbers go from the buyer to the provider; neither this page
 * nor a node sees them. docs/reference/sandbox.md lists the messages.
 */
import { html, useEffect, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { Refusal } from '../shared/parts.js';
import { language, w } from '../shared/words.js';

const LOAD_LIMIT_MS = 15_000;

/** `onEntry` gets a CardEntry (payment-form.js) when the form has loaded, and null when it is gone. */
export function SandboxForm({ url, onEntry, onEnter }) {
  const frame = useRef(null);
  const [state, setState] = useState('loading');
  const [attempt, setAttempt] = useState(0);
  const enter = useRef(onEnter);
  enter.current = onEnter;
  const address = `${url}?origin=${encodeURIComponent(location.origin)}&lang=${language.value}`;

  useLayoutEffect(() => {
    let answer = null;
    const submit = () =>
      new Promise((resolve, reject) => {
        answer = { resolve, reject };
        frame.current.contentWindow.postMessage({ type: 'submit' }, new URL(url).origin);
      });
    const receive = ({ source, data }) => {
      if (source !== frame.current?.contentWindow) return;
      if (data.type === 'ready') {
        setState('ready');
        onEntry({ submit });
      }
      if (data.type === 'resize') frame.current.style.height = `${Math.min(600, data.height)}px`;
      if (data.type === 'enter') enter.current();
      if (data.type === 'payment-method') answer?.resolve(data.id);
      if (data.type === 'error') answer?.reject(new Error(data.message));
    };
    setState('loading');
    addEventListener('message', receive);
    return () => {
      removeEventListener('message', receive);
      answer?.reject(new Error(w.noCardForm));
      onEntry(null);
    };
  }, [address, attempt]);
  // A frame does not report that it failed to load.
  useEffect(() => {
    const timer = state === 'loading' && setTimeout(() => setState('late'), LOAD_LIMIT_MS);
    return () => clearTimeout(timer);
  }, [state]);
  return html`
    <iframe key=${attempt} class="card-form" ref=${frame} src=${address} title=${w.cardDetails}
      aria-busy=${state !== 'ready'}></iframe>
    ${state === 'late' && html`<${Refusal} error=${new Error(w.noCardForm)} retry=${() => setAttempt(attempt + 1)} />`}`;
}
