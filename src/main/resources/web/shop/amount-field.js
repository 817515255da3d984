/** The amount of a gift or a donation: one that the house suggests, or a typed one. */
import { Field } from '../shared/field.js';
import { html } from '../shared/preact.js';
import { money } from '../shared/words.js';
import { readAmount } from './typed-amount.js';

/**
 * A second press takes a suggestion back. Other properties go to the field.
 *
 * @param {{ suggested: string[], currency: string, value: string, onChange: (text: string) => void }} props
 */
export const AmountField = ({ suggested, currency, value, onChange, ...field }) => html`
  <div class="amounts">
    ${suggested.map(
      (text) => html`
        <button type="button" class="quiet" aria-pressed=${text === value} onClick=${() => onChange(text === value ? '' : text)}>
          ${money(readAmount(text, currency))}
        </button>`,
    )}
    <${Field} inputmode="decimal" autocomplete="off" value=${value} ...${field}
      onInput=${(/** @type {{ target: HTMLInputElement }} */ { target }) => onChange(target.value)} />
  </div>`;
