/** Scans without the camera: a hand scanner, which types, and the booking number. */
import { html, useEffect, useRef } from '../shared/preact.js';
import { Dialog } from '../staff/dialog.js';
import { looksLikeCode } from './ticket-code.js';
import { explain, placeOf, t } from './words.js';

/** @import { GateBookingJson, GateTicketJson } from '@api/gate/v1/gate_service_pb.js' */
/** @import { Entrance } from './entrance.js' */

/** Longer than a booking number, and shorter than any code. */
export const MIN_CODE_LENGTH = 20;
const MAX_LENGTH = 2_000;

/** @param {{ onText: (text: string) => void }} props */
export function ScanInput({ onText }) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  // Most scanners press the keys of a US keyboard, whatever this device makes of them.
  const onUsKeyboard = useRef('');
  useEffect(() => {
    /** @param {KeyboardEvent} event */
    const catchTyping = ({ key, code, ctrlKey, metaKey, target }) => {
      const [, usKey = ''] = /^(?:Key|Digit|Numpad)(\w)$/.exec(code) ?? [];
      if (!(usKey || /^\w$/.test(key)) || ctrlKey || metaKey) return;
      onUsKeyboard.current = (input.current?.value ? onUsKeyboard.current.slice(-MAX_LENGTH) : '') + usKey;
      if (target instanceof HTMLInputElement && target.type !== 'checkbox') return;
      // The scanner's Enter would press one of its buttons.
      /** @type {HTMLDialogElement | null} */ (document.querySelector('dialog[open]'))?.close();
      input.current?.focus();
    };
    addEventListener('keydown', catchTyping);
    return () => removeEventListener('keydown', catchTyping);
  }, []);
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    const field = /** @type {HTMLInputElement} */ (input.current);
    const typed = field.value.trim();
    const text = [typed, onUsKeyboard.current].find(looksLikeCode) ?? typed;
    onUsKeyboard.current = '';
    field.value = '';
    // A phone's keyboard would cover the answer.
    field.blur();
    if (typed) onText(text);
  };
  /** @param {KeyboardEvent} event some scanners end a code with Tab */
  const submitOnTab = (event) => {
    if (event.key === 'Tab' && (input.current?.value.length ?? 0) >= MIN_CODE_LENGTH) submit(event);
  };
  return html`
    <form class="gate-input" onSubmit=${submit}>
      <input ref=${input} aria-label=${t.codeOrNumber} placeholder=${t.codeOrNumber} maxlength=${MAX_LENGTH} autocomplete="off"
        autocapitalize="characters" spellcheck=${false} enterkeyhint="go" onKeyDown=${submitOnTab} />
      <button class="quiet">${t.check}</button>
    </form>`;
}

/**
 * @param {{ booking: GateBookingJson, entrance: Entrance, zone?: string, onAdmit: (ticket: string) => void,
 *   onUndo: (ticket?: GateTicketJson) => void, onClose: () => void }} props
 */
export function BookingDialog({ booking, entrance, zone, onAdmit, onUndo, onClose }) {
  /** @param {GateTicketJson} listed */
  const row = ({ name = '', kindDisplayName }) => {
    const { reason, ticket } = entrance.judge({ ticket: name });
    const note = reason ? explain({ reason, ticket }, zone).filter(Boolean).join(' · ') : kindDisplayName;
    return html`
      <li>
        <span>${placeOf(ticket)}<br /><small>${note}</small></span>
        ${!reason && html`<button class="primary" onClick=${() => onAdmit(name)}>${t.letIn}</button>`}
        ${ticket?.admission && html`<button class="quiet" onClick=${() => onUndo(ticket)}>${t.undo}</button>`}
      </li>`;
  };
  return html`
    <${Dialog} title="${t.booking} ${booking.number}" onClose=${onClose}>
      <ul class="gate-tickets">${booking.tickets?.map(row)}</ul>
    <//>`;
}
