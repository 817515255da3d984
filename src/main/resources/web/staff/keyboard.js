/**
 * Sees each key of the staff pages first.
 *
 * - A scan goes to `useScans`, and leaves no trace in a field.
 * - A key that a control names in `aria-keyshortcuts` presses or focuses it, once it is clear that no scan begins with it.
 * - Keys that are typed while the counter waits are played when it is ready.
 */
import { useLayoutEffect, useRef } from '../shared/preact.js';
import { KeyRun, PAUSE_MS } from './key-run.js';
import { hasUnsaved, isSending } from './unsaved.js';

/** @typedef {{ readings: string[], hadUnsaved: boolean }} Scan `hadUnsaved`: a form had changes before the scan began */

const MODIFIERS = ['Shift', 'CapsLock', 'NumLock', 'Control', 'Alt', 'AltGraph', 'Meta'];
const FIELD = 'input:not([type=checkbox], [type=radio], [type=file]), textarea, select';
/** A password manager types as fast as a scanner. */
const SECRET = '.login, [type=password], [autocomplete=one-time-code]';
const BUSY = '[data-layout=till] main :is(.waiting, [aria-busy=true]:not([name=print]))';
const POLL_MS = 10;
/** Older keys would come as a surprise. */
const MAX_WAIT_MS = 10_000;
const MAX_HELD = 200;

/** @type {Set<{ current: (scan: Scan) => void }>} */
const listeners = new Set();
/** @type {{ press: KeyboardEvent, run: KeyRun }[]} */
let held = [];
let run = new KeyRun();
/** @type {Map<HTMLInputElement, string>} */
const valuesBeforeRun = new Map();
let hadUnsaved = false;
let lastKeyMs = 0;
let scanEndMs = -Infinity;
let isPlaying = false;

/** @param {(scan: Scan) => void} onScan */
export function useScans(onScan) {
  const listener = useRef(onScan);
  listener.current = onScan;
  useLayoutEffect(() => {
    listeners.add(listener);
    return () => listeners.delete(listener);
  }, []);
}

/**
 * Calls `onEscape` wherever the keyboard is, unless Esc closes a dialog or empties a search there.
 *
 * @param {() => void} onEscape
 */
export function useEscape(onEscape) {
  const listener = useRef(onEscape);
  listener.current = onEscape;
  useLayoutEffect(() => {
    /** @param {KeyboardEvent} press */
    const listen = ({ key, repeat }) => {
      const isSearching = focused().type === 'search' && (focused().value || focused().closest('[role=search]'));
      if (key === 'Escape' && !repeat && !isSearching && !isSending.value && !find('dialog[open]')) listener.current();
    };
    addEventListener('keydown', listen);
    return () => removeEventListener('keydown', listen);
  }, []);
}

const find = (/** @type {string} */ selector) => /** @type {HTMLElement | null} */ (document.querySelector(selector));
const focused = () => /** @type {HTMLInputElement} */ (document.activeElement ?? document.body);
const isBusy = () => Boolean(find(BUSY)) && !focused().closest('[role=search]');

/** @param {KeyboardEvent} press */
function swallow(press) {
  press.preventDefault();
  press.stopImmediatePropagation();
}

/** A field for a number has no use for letters, nor an empty filter for a slash. @param {KeyboardEvent} press */
function controlOf({ key, repeat }) {
  const { type, value } = focused();
  const isTyping = focused().matches(FIELD) && type !== 'number' && !(key === '/' && type === 'search' && !value);
  return repeat || isTyping || find('dialog[open]') ? null : find(`[aria-keyshortcuts="${CSS.escape(key)}" i]`);
}

function beginRun() {
  run = new KeyRun();
  valuesBeforeRun.clear();
  hadUnsaved = hasUnsaved();
}

function endScan() {
  held = [];
  for (const [field, value] of valuesBeforeRun) {
    if (field.value === value) continue;
    field.value = value;
    for (const type of ['input', 'change']) field.dispatchEvent(new Event(type, { bubbles: true }));
  }
  for (const listener of listeners) listener.current({ readings: run.readings, hadUnsaved });
  beginRun();
}

/** @param {KeyboardEvent} press */
function onKeyDown(press) {
  const { key, timeStamp } = press;
  const target = focused();
  if (!press.isTrusted || !key || MODIFIERS.includes(key) || target.closest(SECRET)) return;
  // A second line of the code, or a second Enter after it.
  if (Math.abs(timeStamp - scanEndMs) < PAUSE_MS) {
    scanEndMs = timeStamp;
    return swallow(press);
  }
  // A key that stays down must not confirm the dialog that it has opened.
  if (press.repeat && key === 'Enter' && !target.matches('textarea')) return swallow(press);
  if (press.repeat || run.length === 0 || !run.goesOnAt(timeStamp)) beginRun();
  // Windows reports AltGr as Ctrl and Alt. A scanner types control characters with Ctrl.
  if (press.metaKey || (press.ctrlKey && !press.altKey)) return run.isScan && swallow(press);

  const isEnd = key === 'Enter' || key === 'Tab';
  // A remote desktop can deliver a name at once, and in a search field that does no harm.
  const isName = target.type === 'search' && run.readings.every((text) => !/\d/.test(text));
  if (isEnd && run.isScan && !isName) {
    scanEndMs = timeStamp;
    swallow(press);
    return endScan();
  }
  const isCharacter = key.length === 1 || key === 'Dead';
  if (isCharacter) {
    run.add(press);
    if (target.matches(FIELD) && !valuesBeforeRun.has(target)) valuesBeforeRun.set(target, target.value);
  } else beginRun();
  lastKeyMs = performance.now();

  if (key === 'Escape') held = [];
  if (press.altKey && !press.ctrlKey) return;
  const canWait = key.length === 1 || isEnd || /^(Backspace|Arrow)/.test(key);
  const mayBeScanned = isCharacter && (controlOf(press) || (run.length > 1 && !target.matches(FIELD)));
  if (canWait && (held.length > 0 || mayBeScanned || isBusy())) hold(press);
}

/** @param {KeyboardEvent} press */
async function hold(press) {
  swallow(press);
  if (held.length < MAX_HELD) held.push({ press, run });
  if (isPlaying) return;
  isPlaying = true;
  const notes = new Set(document.querySelectorAll('.note'));
  while (held.length > 0) {
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    const [next] = held;
    const quietMs = performance.now() - lastKeyMs;
    // The keys were typed before this refusal or question, and are no answer to it.
    const hasNews = [...document.querySelectorAll('.note')].some((note) => !notes.has(note));
    if (!next || hasNews || quietMs > MAX_WAIT_MS || next.run.isScan) held = [];
    else if (!isBusy() && (next.run !== run || run.length === 0 || quietMs > PAUSE_MS)) {
      held.shift();
      play(next.press);
    }
  }
  isPlaying = false;
}

/** A browser does nothing for a key event that a script makes, so this does what the key would have. @param {KeyboardEvent} press */
function play(press) {
  const { key, shiftKey } = press;
  const control = controlOf(press);
  const target = focused();
  if (control) return control.matches('button') ? control.click() : enter(control);
  if (!target.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey, bubbles: true, cancelable: true }))) return;
  if (key === 'Tab') {
    const all = (find('dialog[open]') ?? document).querySelectorAll(
      ':is(input, select, textarea, button):enabled, a[href], summary',
    );
    const stops = /** @type {HTMLElement[]} */ ([...all]).filter((each) => each.offsetParent);
    enter(stops[stops.indexOf(target) + (shiftKey ? -1 : 1)] ?? target);
  } else if (key === 'Enter') {
    /** @type {HTMLElement | null | undefined} */
    const button = target.matches('input') ? target.form?.querySelector('button:not([type=button])') : target;
    if (button) button.click();
    else target.form?.requestSubmit();
  } else if (key === 'Backspace') document.execCommand('delete');
  else if (key.length === 1 && target.matches(FIELD)) document.execCommand('insertText', false, key);
}

/** @param {HTMLElement} control */
function enter(control) {
  control.focus();
  if (control instanceof HTMLInputElement) control.select();
}

addEventListener('keydown', onKeyDown, { capture: true });
addEventListener('pointerdown', () => {
  held = [];
  beginRun();
});
