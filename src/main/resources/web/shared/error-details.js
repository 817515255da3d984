/**
 * Reads the details of a Connect error from their protobuf bytes (google/rpc/error_details.proto). The protocol forbids
 * clients to depend on the JSON copy in `debug`.
 */

/** @typedef {Map<number, (number | Uint8Array)[]>} Message the values of each field number */

/**
 * @param {{ type: string, value?: string }[]} details
 * @returns {{ reason: string, metadata: Record<string, string>, fields: Record<'field' | 'description' | 'code', string>[],
 *   retryMs: number }}
 */
export function readDetails(details) {
  /** @param {string} type */
  const detail = (type) => parse(fromBase64(details.find((found) => found.type === type)?.value ?? ''));
  const info = detail('google.rpc.ErrorInfo');
  const [delay] = messages(detail('google.rpc.RetryInfo'), 1);
  return {
    reason: text(info, 1),
    metadata: Object.fromEntries(messages(info, 3).map((entry) => [text(entry, 1), text(entry, 2)])),
    fields: messages(detail('google.rpc.BadRequest'), 1).map((violation) => ({
      field: text(violation, 1),
      description: text(violation, 2),
      code: text(violation, 3),
    })),
    retryMs: delay ? number(delay, 1) * 1e3 + number(delay, 2) / 1e6 : 0,
  };
}

/** @param {string} base64 */
const fromBase64 = (base64) => Uint8Array.from(atob(base64), (character) => character.charCodeAt(0));

/** @type {(message: Message, field: number) => Uint8Array[]} */
const bytesOf = (message, field) => (message.get(field) ?? []).filter((value) => typeof value !== 'number');

/** @type {(message: Message, field: number) => Message[]} */
const messages = (message, field) => bytesOf(message, field).map(parse);

/** @type {(message: Message, field: number) => string} */
const text = (message, field) => new TextDecoder().decode(bytesOf(message, field).at(-1));

/** @type {(message: Message, field: number) => number} */
const number = (message, field) => message.get(field)?.findLast((value) => typeof value === 'number') ?? 0;

const VARINT = 0;
const FIXED_64 = 1;
const LENGTH_DELIMITED = 2;

/**
 * Splits a message into its fields. Numbers of fixed width are skipped: these messages have none.
 *
 * @param {Uint8Array} bytes
 * @returns {Message}
 */
function parse(bytes) {
  /** @type {Message} */
  const message = new Map();
  let at = 0;
  const varint = () => {
    let value = 0;
    for (let weight = 1; at < bytes.length; weight *= 128) {
      const byte = bytes[at++];
      value += (byte & 127) * weight;
      if (byte < 128) break;
    }
    return value;
  };
  while (at < bytes.length) {
    const tag = varint();
    const field = Math.floor(tag / 8);
    const values = message.get(field) ?? [];
    message.set(field, values);
    if (tag % 8 === VARINT) {
      values.push(varint());
    } else if (tag % 8 === LENGTH_DELIMITED) {
      const length = varint();
      values.push(bytes.subarray(at, at + length));
      at += length;
    } else {
      at += tag % 8 === FIXED_64 ? 8 : 4;
    }
  }
  return message;
}
