/** The amount of a gift or a donation: one that the house suggests, or a typed one. */
import { Field } from '../shared/field.js';
import { html } from '../shared/preact.js';
import { money } from '../shared/words.js';

/** @import { Money } from '../shared/words.js' */

/** @type {(text: string, currencyCode?: string) => Money | undefined} reads "12", "12.5" and "12,50"; no thousands */
export function readAmount(text, currencyCode) {
  const [, units, cents = ''] = /^\s*(\d{1,9})(?:[.,](\d{0,2}))?\s*$/.exec(text) ?? [];
  return units ? { currencyCode, units: String(Number(units)), nanos: Number(cents.padEnd(9, '0')) } : undefined;
}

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
