/** The terms of an invoice. */
import { html } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { NumberField, TextField, useValues } from '../staff/fields.js';
import { instantsOf, toLocal } from '../staff/typed.js';
import { houseZone, s } from '../staff/words.js';
import { t } from './invoice-words.js';

/** @import { DialogProps } from './booking-dialogs.js' */

/** @param {object} field */
const OrderNumberField = (field) =>
  html`<${TextField} label=${t.buyerOrderNumber} hint=${t.orderNumberHint} maxlength="60" ...${field} />`;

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
  const fields = html`
    <${TextField} label=${t.buyerDisplayName} required maxlength="100" ...${field('buyerDisplayName')} />
    <${TextField} label=${t.buyerPostalAddress} required maxlength="300" rows=${2} ...${field('buyerPostalAddress')} />
    <div class="field-row">
      <${NumberField} label=${t.days} required min="1" max="365" ...${field('days')} />
      <${OrderNumberField} ...${field('buyerOrderNumber')} />
    </div>`;
  return { invoice: values, fields };
}

/** Edits the due date and the order number of a purchase. Only what was changed is sent. @param {DialogProps} props */
export function TermsDialog({ booking: { name, balance = {} }, onDone, onClose }) {
  const zone = houseZone();
  const before = {
    payByTime: balance.payByTime ? toLocal(balance.payByTime, zone).split('T')[0] : '',
    buyerOrderNumber: balance.buyerOrderNumber ?? '',
  };
  const { values, field } = useValues(before);
  const once = useRequestId();
  const action = async () => {
    const { payByTime: day, buyerOrderNumber } = values;
    const request = {
      name,
      payByTime: day === before.payByTime ? undefined : instantsOf(`${day}T12:00`, zone)[0],
      buyerOrderNumber: buyerOrderNumber === before.buyerOrderNumber ? undefined : buyerOrderNumber,
    };
    await once(request, (sent) => api('order.CounterOrderService', 'UpdatePurchase', sent));
    onDone(t.termsSaved);
  };
  /** @param {number} days */
  const inDays = (days) => new Date(serverNow() + days * 86_400_000).toISOString().slice(0, 10);
  const limits = values.payByTime !== before.payByTime && { min: inDays(-364), max: inDays(364) };
  return html`
    <${Confirm} title=${t.terms} text=${t.termsText} label=${s.save} ...${{ action, onClose }}>
      ${before.payByTime && html`<${TextField} label=${t.dueDay} type="date" required ...${limits} ...${field('payByTime')} />`}
      <${OrderNumberField} ...${field('buyerOrderNumber')} />
    <//>`;
}
