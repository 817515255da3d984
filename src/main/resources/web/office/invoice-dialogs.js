/** The terms of a new invoice. */
import { html } from '../shared/preact.js';
import { NumberField, TextField, useValues } from '../staff/fields.js';
import { t } from './invoice-words.js';

/** @param {object} field */
export const OrderNumberField = (field) =>
  html`<${TextField} label=${t.buyerOrderNumber} maxlength="60" ...${field} />`;

/** @param {{ displayName?: string, postalAddress?: string } | null} [customer] fills in what is not typed */
export function useInvoiceTerms(customer) {
  const known = {
    buyerDisplayName: customer?.displayName ?? '',
    buyerPostalAddress: customer?.postalAddress ?? '',
    days: 14,
    buyerOrderNumber: '',
  };
  const typed = useValues(/** @type {Partial<typeof known>} */ ({}));
  const values = { ...known, ...typed.values };
  /** @param {keyof typeof known} key */
  const field = (key) => ({ ...typed.field(key), value: values[key] });
  const isTyped = 'buyerDisplayName' in typed.values || 'buyerPostalAddress' in typed.values;
  const fields = html`
    <div class="invoice-terms" data-as-customer=${!isTyped || undefined}>
      <${TextField} label=${t.buyerDisplayName} required maxlength="100" ...${field('buyerDisplayName')} />
      <${TextField} label=${t.buyerPostalAddress} required maxlength="300" rows=${2} ...${field('buyerPostalAddress')} />
      <div class="field-row">
        <${NumberField} label=${t.days} required min="1" max="365" ...${field('days')} />
        <${OrderNumberField} ...${field('buyerOrderNumber')} />
      </div>
    </div>`;
  return { invoice: values, fields };
}
