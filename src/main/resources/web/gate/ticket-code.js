/** Reads and verifies a ticket's code on this device, as `TicketCode.java` does on a node. */

/** @typedef {{ ticket: string, issue?: number }} Shown a ticket's name; without an issue if it was chosen by hand */

const TEXT = /^[0-9A-Z]{1,1500}$/;
const SIGNATURE_BYTES = 64;
const BOOKING_END = 17;
/** Where `EVENT/SEAT` starts, by format. */
const SEAT_OFFSETS = new Map([
  [1, BOOKING_END],
  [2, BOOKING_END + 2],
]);

/**
 * Empty if this browser cannot verify signatures: it is old, or the page came without HTTPS.
 *
 * @param {string[]} publicKeys in base64
 * @returns {Promise<CryptoKey[]>}
 */
export async function importKeys(publicKeys) {
  const all = publicKeys.map(async (key) => {
    const bytes = Uint8Array.from(atob(key), (character) => character.charCodeAt(0));
    return crypto.subtle.importKey('raw', bytes, 'Ed25519', false, ['verify']);
  });
  return Promise.all(all).catch(() => []);
}

/**
 * @param {string} text as scanned or typed
 * @param {CryptoKey[]} keys
 * @returns {Promise<Shown | string>} a text is the reason why the code is not genuine
 */
export async function readCode(text, keys) {
  const typed = text.replace(/\s/g, '').toUpperCase();
  if (!TEXT.test(typed)) return 'CODE_UNREADABLE';
  const asTyped = await verify(typed, keys);
  if (typeof asTyped !== 'string') return asTyped;
  // A hand scanner that types for a US keyboard into a German one.
  const swapped = await verify(
    typed.replace(/[YZ]/g, (letter) => (letter === 'Y' ? 'Z' : 'Y')),
    keys,
  );
  return typeof swapped === 'string' ? asTyped : swapped;
}

/**
 * Whether a text has the form of a code, genuine or not.
 *
 * @param {string} text
 */
export function looksLikeCode(text) {
  if (!TEXT.test(text.toUpperCase())) return false;
  const { bytes, offset } = decode(text);
  return Boolean(offset) && /^[\w-]+\//.test(new TextDecoder().decode(bytes.slice(offset, -SIGNATURE_BYTES)));
}

/** @param {string} text */
function decode(text) {
  const value = [...text].reduce((sum, digit) => sum * 36n + BigInt(Number.parseInt(digit, 36)), 0n);
  const digits = value.toString(16);
  const hex = digits.length % 2 ? `0${digits}` : digits;
  const bytes = Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
  return { hex, bytes, offset: SEAT_OFFSETS.get(bytes[0]) };
}

/** @type {(text: string, keys: CryptoKey[]) => Promise<Shown | string>} */
async function verify(text, keys) {
  const { hex, bytes, offset } = decode(text);
  const length = bytes.length - SIGNATURE_BYTES;
  if (!offset || length <= offset) return 'CODE_UNREADABLE';
  const checks = keys.map((key) => crypto.subtle.verify('Ed25519', key, bytes.slice(length), bytes.slice(0, length)));
  if (!(await Promise.all(checks)).includes(true)) return 'TICKET_FORGED';
  const [event, ...seat] = new TextDecoder().decode(bytes.slice(offset, length)).split('/');
  return {
    ticket: `events/${event}/bookings/b${hex.slice(2, 2 * BOOKING_END)}/tickets/${seat.join('/')}`,
    issue: offset === BOOKING_END ? 0 : new DataView(bytes.buffer).getUint16(BOOKING_END),
  };
}
