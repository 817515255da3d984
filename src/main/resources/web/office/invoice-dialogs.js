/** The terms of an invoice, and bank transfers. */
import { otherInvoices } from '../counter/bill.js';
import { COUNTER } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { newRequestId } from '../shared/ids.js';
import { html, useRef, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { AmountField, NumberField, Switch, TextField, useValues } from '../staff/fields.js';
import { Facts } from '../staff/layout.js';
import { exactMoney } from './amounts.js';
import { t } from './invoice-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

/** @typedef {keyof typeof t.kinds} Kind */

/** @param {{ displayName?: string, postalAddress?: string } | null} [customer] fills in what is not typed */
export function useInvoiceTerms(customer) {
  const known = {
    buyerDisplayName: customer?.displayName ?? '',
    buyerPostalAddress: customer?.postalAddress ?? '',
    days: 14,
  };
  const typed = useValues(/** @type {Partial<typeof known>} */ ({}));
  const values = { ...known, ...typed.values };
  /** @param {keyof typeof known} key */
  const field = (key) => ({ ...typed.field(key), value: values[key] });
  const fields = html`
    <${TextField} label=${t.buyerDisplayName} required maxlength="100" ...${field('buyerDisplayName')} />
    <${TextField} label=${t.buyerPostalAddress} required maxlength="300" rows=${2} ...${field('buyerPostalAddress')} />
    <${NumberField} label=${t.days} required min="1" max="365" ...${field('days')} />`;
  return { invoice: values, fields };
}

/**
 * Each invoice gets what it lacks, and the last that gets anything also what is too much.
 *
 * @type {(amount: Money, invoices: BookingJson[]) => { invoice: BookingJson, amount: Money }[]}
 */
function spread(amount, [invoice, ...others]) {
  const open = invoice.counter?.paymentDue;
  return !open || others.length === 0 || nanos(amount) <= nanos(open)
    ? [{ invoice, amount }]
    : [{ invoice, amount: open }, ...spread(difference(amount, open), others)];
}

/** @param {DialogProps} props */
export function BankTransferDialog({ booking, onDone, onClose }) {
  const { name, total, counter = {} } = booking;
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
  const others = useLoaded(async () => (paymentDue ? otherInvoices(booking) : []), []).value;
  const isReceived = values.kind === 'KIND_RECEIVED';
  const shares = amount ? spread(amount, [booking, ...(isReceived ? (others ?? []) : [])]) : [];
  const last = shares.at(-1);
  const excess = isReceived && last && difference(last.amount, last.invoice.counter?.paymentDue ?? open);
  const isTooMuch = excess && nanos(excess) > 0;
  const once = useRequestId();
  const [isBegun, setBegun] = useState(false);
  const spreadId = useRef(newRequestId());
  const action = async () => {
    if (shares.length < 2) {
      await once({ ...values, name, amount, expectedTotal: open }, (request) =>
        api(COUNTER, 'RecordBankTransfer', request),
      );
    } else {
      // A second try repeats the same shares, so each is recorded once.
      setBegun(true);
      for (const share of shares) {
        const { name, counter } = share.invoice;
        await api(COUNTER, 'RecordBankTransfer', {
          ...values,
          name,
          amount: share.amount,
          expectedTotal: counter?.paymentDue,
          requestId: spreadId.current,
        });
      }
    }
    onDone(t.recorded);
  };
  const numberOf = (/** @type {BookingJson} */ { receipts, number }) =>
    `${t.invoice} ${receipts?.[0]?.number ?? number}`;
  return html`
    <${Confirm} title=${t.transfer} label=${t.record} ...${{ action, onClose }} labels=${t} texts=${counterWords.problems}
      sums=${[payoutDue ? [t.owed, exactMoney(payoutDue)] : [t.open, exactMoney(open)]]}>
      ${kinds.length > 1 && html`<${Switch} label=${t.transfer} options=${kinds.map((kind) => [kind, t.kinds[kind]])} ...${field('kind')} />`}
      ${
        isBack
          ? html`<p>${t.hints[values.kind]}</p>`
          : html`<${AmountField} label=${t.amount} required readonly=${isBegun} currency=${open.currencyCode} ...${field('amount')}
              hint=${isTooMuch ? t.tooMuch(exactMoney(excess)) : t.hints[values.kind]} />`
      }
      ${isReceived && others?.[0] && html`<p class="hint">${t.spreads(others.length)}</p>`}
      ${shares.length > 1 && html`<${Facts} rows=${shares.map((share) => [numberOf(share.invoice), exactMoney(share.amount)])} />`}
      <${TextField} label=${t.reference} hint=${t.referenceHint} maxlength="60" ...${field('reference')} />
    <//>`;
}
