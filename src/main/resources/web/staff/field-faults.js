/** Why a form was not saved, shown at its fields. The browser's own messages would be in the browser's language. */
import { Store, useStore } from '../shared/store.js';
import { number } from '../shared/words.js';
import { useElementId } from './element-id.js';
import { faultsOf } from './server-faults.js';
import { s } from './words.js';

/** @import { CallError } from '../shared/rpc.js' */

/** @typedef {{ text: string, lang?: string }} Fault */

/** Reasons that are about one field, and its name. */
const FIELD_OF_REASON = {
  EMAIL_MALFORMED: 'email',
  PROMO_CODE_EXISTS: 'code',
  ROOM_EXISTS: 'roomId',
  CREDIT_EXCEEDS_PRICE: 'amount',
};

/** Of the form that was sent last, by the id of the `.field`. */
const shown = new Store(/** @type {Record<string, Fault | undefined>} */ ({}));

/** `box` is for the element `.field`. The fault goes when its input changes. */
export function useFieldFault() {
  const id = useElementId();
  const fault = useStore(shown)[id];
  return { fault, box: { id, onInput: () => fault && shown.set({ ...shown.value, [id]: undefined }) } };
}

/** @param {[HTMLElement, Fault][]} faults of inputs; the first one gets the focus */
function show(faults) {
  shown.set(Object.fromEntries(faults.map(([input, fault]) => [input.closest('.field')?.id, fault])));
  for (const [input] of faults) input.closest('details')?.setAttribute('open', '');
  faults[0]?.[0].scrollIntoView({ block: 'center' });
  faults[0]?.[0].focus();
}

/** @param {HTMLInputElement} input an invalid one */
function describe({ validity, type, min, max, minLength, title, validationMessage }) {
  const t = s.faults;
  if (validity.customError) return validationMessage;
  if (type === 'date' && (validity.badInput || validity.rangeOverflow)) return t.noDate;
  if (validity.badInput || validity.stepMismatch) return t.noNumber;
  if (validity.valueMissing) return t.empty;
  if (validity.rangeUnderflow) return type === 'date' ? t.tooEarly : t.atLeast(number(min));
  if (validity.rangeOverflow) return t.atMost(number(max));
  if (validity.tooShort) return t.tooShort(minLength);
  if (validity.typeMismatch) return type === 'email' ? t.noEmail : t.noWebAddress;
  return title || validationMessage;
}

/**
 * Shows what the form itself can tell is wrong.
 *
 * @param {HTMLFormElement} form
 * @returns {boolean} whether it may be sent
 */
export function checkFields(form) {
  const invalid = /** @type {NodeListOf<HTMLInputElement>} */ (
    form.querySelectorAll(':is(input, select, textarea):invalid')
  );
  show([...invalid].map((input) => [input, { text: describe(input) }]));
  return invalid.length === 0;
}

/**
 * Shows what the server has refused at the fields that are named as in its request.
 *
 * @param {HTMLFormElement} form
 * @param {Partial<CallError>} error
 * @param {Record<string, string[]>} [texts] as in `Problem`
 * @returns {boolean} whether the fields now say all there is to say
 */
export function showRefusal(form, error, texts) {
  const { reason = '' } = error;
  const name = Reflect.get(FIELD_OF_REASON, reason);
  const words = texts?.[reason] ?? Reflect.get(s.problems, reason);
  const faults =
    name && words
      ? [{ names: [name], text: words.join('. '), lang: undefined }]
      : reason === 'FIELD_INVALID'
        ? faultsOf(error)
        : [];
  /** @type {[HTMLElement, Fault][]} */
  const placed = faults.flatMap(({ names, text, lang }) => {
    // What follows an index is a field of that row, not the form's field of the same name.
    const row = names.findIndex((part) => part.includes('['));
    const input = (row < 0 ? names : [names[row]])
      .map((part) => form.querySelector(`.field[id] [name="${CSS.escape(part)}"]`))
      .find(Boolean);
    return input
      ? [[/** @type {HTMLElement} */ (input), { text: text.charAt(0).toUpperCase() + text.slice(1), lang }]]
      : [];
  });
  show(placed);
  return placed.length > 0 && placed.length === faults.length;
}
