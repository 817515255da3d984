/** What the server says against a field, in the page's language. */
import { language, number } from '../shared/words.js';
import { violationInWords } from './violation-words.js';

/** @import { CallError } from '../shared/rpc.js' */

/**
 * @param {Partial<CallError>} error
 * @returns {{ names: string[], text: string, lang: string }[]} `names` are the parts of the field's path as in JSON, such as
 *   `event`, `ticketKinds[0]` and `prices`
 */
export function faultsOf({ fields = [], reason, metadata, message }) {
  // A refusal from the log names its field and code in the metadata.
  const isOfLog = fields.length === 0 && reason === 'FIELD_INVALID';
  /** @param {string} key */
  const limit = (key) => metadata?.[key] && number(metadata[key]);
  return (isOfLog ? [{ field: metadata?.field, code: metadata?.violation, description: message }] : fields).map(
    ({ field = '', code, description = '' }, i) => ({
      names: field.replace(/_(\w)/g, (_, letter) => letter.toUpperCase()).split('.'),
      ...violationInWords({ code, description, min: limit(`min_${i}`), max: limit(`max_${i}`) }, language.value),
    }),
  );
}
