/** Tells a hand scanner from a person. It types like a keyboard, but faster than anybody. */

/** @typedef {Pick<KeyboardEvent, 'key' | 'code' | 'shiftKey' | 'timeStamp'>} Press */

/** A longer pause ends a run of keys. */
export const PAUSE_MS = 100;
/** A wireless scanner can stall within a code. */
const STALL_MS = 500;
const MAX_LENGTH = 2_000;
/** A person can be fast for a few keys, but not for many. */
const SPEEDS = [
  { length: 4, msPerKey: 30 },
  { length: 8, msPerKey: 50 },
  { length: 24, msPerKey: PAUSE_MS },
];

/** @type {Record<string, string>} without and with Shift */
const US_SIGNS = {
  Minus: '-_',
  Equal: '=+',
  BracketLeft: '[{',
  BracketRight: ']}',
  Backslash: '\\|',
  Semicolon: ';:',
  Quote: '\'"',
  Backquote: '`~',
  Comma: ',<',
  Period: '.>',
  Slash: '/?',
};

/** Most scanners press the keys of a US keyboard, whatever this device makes of them. @param {Press} press */
function onUsKeyboard({ key, code, shiftKey }) {
  const [, letter, digit] = /^Key(\w)$|^Digit(\d)$/.exec(code) ?? [];
  if (letter) return shiftKey ? letter : letter.toLowerCase();
  if (digit) return shiftKey ? ')!@#$%^&*('[Number(digit)] : digit;
  return US_SIGNS[code]?.[Number(shiftKey)] ?? key;
}

/** Characters that were typed without a pause. */
export class KeyRun {
  length = 0;
  #typed = '';
  #onUsKeyboard = '';
  #firstMs = 0;
  #lastMs = 0;

  /** @param {Press} press */
  add(press) {
    if (this.length++ === 0) this.#firstMs = press.timeStamp;
    this.#lastMs = press.timeStamp;
    if (this.length > MAX_LENGTH) return;
    this.#typed += press.key === 'Dead' ? '' : press.key;
    this.#onUsKeyboard += onUsKeyboard(press);
  }

  /** @param {number} timeMs of the next key */
  goesOnAt(timeMs) {
    return Math.abs(timeMs - this.#lastMs) <= (this.isScan ? STALL_MS : PAUSE_MS);
  }

  get isScan() {
    const mean = (this.#lastMs - this.#firstMs) / (this.length - 1);
    return SPEEDS.some(({ length, msPerKey }) => this.length >= length && mean <= msPerKey);
  }

  /** As this device has read the keys, and as a US keyboard would, if that differs. */
  get readings() {
    return [...new Set([this.#typed, this.#onUsKeyboard])];
  }
}
