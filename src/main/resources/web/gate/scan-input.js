/** The field for what is typed at the gate: a code, a booking number or a name. */
import { html, useLayoutEffect, useRef } from '../shared/preact.js';
import { useScans } from '../staff/keyboard.js';
import { looksLikeCode } from './ticket-code.js';
import { t } from './words.js';

const MAX_LENGTH = 2_000;

/** @param {{ onText: (text: string) => void, onScan: (readings: string[]) => void }} props */
export function ScanInput({ onText, onScan }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => {
    /** @param {KeyboardEvent} event */
    const catchTyping = ({ key, ctrlKey, metaKey, target }) => {
      if (!/^[\p{L}\d]$/u.test(key) || ctrlKey || metaKey) return;
      if (target instanceof HTMLInputElement && target.type !== 'checkbox') return;
      /** @type {HTMLDialogElement | null} */ (document.querySelector('dialog[open]'))?.close();
      input.current?.focus();
    };
    addEventListener('keydown', catchTyping);
    return () => removeEventListener('keydown', catchTyping);
  }, []);
  const empty = () => {
    const field = /** @type {HTMLInputElement} */ (input.current);
    field.value = '';
    // A phone's keyboard would cover the answer.
    field.blur();
  };
  useScans(({ readings }) => {
    empty();
    onScan(readings);
  });
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    const text = input.current?.value.trim();
    empty();
    if (text) onText(text);
  };
  /** @param {KeyboardEvent} event a scanner that is built into a phone may paste the code, and end it with Tab */
  const submitOnTab = (event) => {
    if (event.key === 'Tab' && looksLikeCode(input.current?.value ?? '')) submit(event);
  };
  return html`
    <form class="gate-input" onSubmit=${submit}>
      <input ref=${input} aria-label=${t.codeOrNumber} placeholder=${t.codeOrNumber} maxlength=${MAX_LENGTH} autocomplete="off"
        autocapitalize="none" spellcheck=${false} enterkeyhint="go" onKeyDown=${submitOnTab} />
      <button class="quiet">${t.check}</button>
    </form>`;
}
