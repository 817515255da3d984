/** Invoices a reservation, and records bank transfers. */
import { COUNTER, send } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { html } from '../shared/preact.js';
import { difference, nanos } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { AmountField, NumberField, Switch, TextField, useValues } from '../staff/fields.js';
import { Performance } from '../staff/performance.js';
import { exactMoney } from './amounts.js';
import { t } from './invoice-words.js';

/** @import { DialogProps } from './booking-dialogs.js' */

/** @typedef {keyof typeof t.kinds} Kind */

export function useInvoiceTerms(buyerDisplayName = '') {
  const { values, field } = useValues({ buyerDisplayName, buyerPostalAddress: '', days: 14 });
  const fields = html`
    <${TextField} label=${t.buyerDisplayName} required maxlength="100" ...${field('buyerDisplayName')} />
    <${TextField} label=${t.buyerPostalAddress} required maxlength="300" rows=${2} ...${field('buyerPostalAddress')} />
    <${NumberField} label=${t.days} required min="1" max="365" ...${field('days')} />`;
  return { invoice: values, fields };
}

/** @param {DialogProps} props */
export function InvoiceReservationDialog({ booking: { name, counter }, buyer, event, onDone, onClose }) {
  const { invoice, fields } = useInvoiceTerms(buyer?.displayName);
  const expectedTotal = counter?.paymentDue;
  const action = () => send('PayBooking', { name, invoice, expectedTotal }).then(() => onDone(t.issued));
  return html`
    <${Confirm} title=${t.sell} label=${t.sell} text=${t.sellText} ...${{ action, onClose }} labels=${t} texts=${counterWords.problems}
      head=${html`<${Performance} event=${event} isSale />`} sums=${[[counterWords.total, exactMoney(expectedTotal)]]}>
      ${fields}
    <//>`;
}

/** @param {DialogProps} props */
export function BankTransferDialog({ booking: { name, total, counter = {} }, onDone, onClose }) {
  const { paymentDue, payoutDue, invoiceDueTime, payments = [] } = counter;
  const open = paymentDue ?? { currencyCode: total?.currencyCode };
  const kinds = /** @type {Kind[]} */ (
    [
      payoutDue && 'KIND_PAID_BACK',
      invoiceDueTime && 'KIND_RECEIVED',
      invoiceDueTime && payments.some(({ method }) => method === 'bank_transfer') && 'KIND_CORRECTION',
    ].filter(Boolean)
  );
  const { values, field } = useValues({ kind: kinds[0], amount: paymentDue, reference: '' });
  const isBack = values.kind === 'KIND_PAID_BACK';
  const amount = isBack ? payoutDue : values.amount;
  const isTooMuch = values.kind === 'KIND_RECEIVED' && amount && nanos(amount) > nanos(open);
  const once = useRequestId();
  const action = async () => {
    await once({ ...values, name, amount, expectedTotal: open }, (request) =>
      api(COUNTER, 'RecordBankTransfer', request),
    );
    onDone(t.recorded);
  };
  return html`
    <${Confirm} title=${t.transfer} label=${t.record} ...${{ action, onClose }} labels=${t} texts=${counterWords.problems}
      sums=${[payoutDue ? [t.owed, exactMoney(payoutDue)] : [t.open, exactMoney(open)]]}>
      ${kinds.length > 1 && html`<${Switch} label=${t.transfer} options=${kinds.map((kind) => [kind, t.kinds[kind]])} ...${field('kind')} />`}
      ${
        isBack
          ? html`<p>${t.hints[values.kind]}</p>`
          : html`<${AmountField} label=${t.amount} required currency=${open.currencyCode} ...${field('amount')}
              hint=${isTooMuch ? t.tooMuch(exactMoney(difference(amount, open))) : t.hints[values.kind]} />`
      }
      <${TextField} label=${t.reference} hint=${t.referenceHint} maxlength="60" ...${field('reference')} />
    <//>`;
}
