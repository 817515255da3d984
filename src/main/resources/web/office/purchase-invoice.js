/** The one dialog for the invoice of a booking, an order or a subscription: it edits, sends and prints it. */

import { printInvoice } from '../counter/print.js';
import { COUNTER_ORDERS } from '../counter/till.js';
import { html, useRef, useState } from '../shared/preact.js';
import { t as buyerWords } from '../shared/receipt-buyer-words.js';
import { serverNow } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { api, useRequestId } from '../staff/api.js';
import { Dialog } from '../staff/dialog.js';
import { Form, SelectField, TextField } from '../staff/fields.js';
import { Loaded } from '../staff/layout.js';
import { instantsOf, toLocal } from '../staff/typed.js';
import { houseZone, s } from '../staff/words.js';
import { titleOf } from './balance-parts.js';
import { isOrder } from './booking-parts.js';
import { useEditing } from './editing.js';
import { OrderNumberField } from './invoice-dialogs.js';
import { t } from './invoice-words.js';
import { REPORTS } from './report-parts.js';

/** @import { PurchaseBalanceJson } from '@api/booking/v1/balance_pb.js' */
/** @import { ReceiptJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

/**
 * `name` and `number` are those of a member of the purchase. `receipt` names the buyer, and has the `etag`. A purchase of
 * only gift vouchers has none.
 *
 * @typedef {{ name: string, number?: string, email?: string, balance: PurchaseBalanceJson, receipt?: ReceiptJson, etag?: string }} Invoice
 */

const LEDGER = 'ledger.LedgerService';
const DAY_MS = 86_400_000;
/** The server takes a due date within 365 days. */
const MAX_DAYS = 364;

/** @param {string[]} members */
async function firstReceipt(members) {
  for (const parent of members.filter((name) => !isOrder(name))) {
    const { receipts } = await api(LEDGER, 'ListReceipts', { parent });
    if (receipts) return receipts[0];
  }
}

/** @type {(name?: string) => Promise<Invoice>} */
async function loadInvoice(name = '') {
  const { booking = {}, buyer } = await api(REPORTS, 'GetBookingHistory', { name, includePurchase: true });
  const { number, balance = {} } = booking;
  const members = balance.members?.map((member) => member.name ?? '') ?? [];
  const receipt = await firstReceipt(balance.invoiced && members.length > 0 ? members : [name, ...members]);
  return { name, number, email: buyer?.email, balance, receipt, etag: receipt?.etag };
}

/**
 * For a purchase without an invoice it has only the name and the address on the receipts.
 *
 * @param {DialogProps & { purchases?: string[] }} props a subscription names its `purchases`, which may have an invoice each
 */
export function InvoiceDialog({ booking, purchases = [booking.name ?? ''], onDone, onClose }) {
  const state = useLoaded(() => Promise.all(purchases.map((name) => loadInvoice(name))), []);
  const [chosen, setChosen] = useState('0');
  if (state.error) return html`<${Dialog} title=${t.invoice} onClose=${onClose}><${Loaded} state=${state} /><//>`;
  if (!state.value) return html`<span hidden aria-busy="true"></span>`;
  const invoiced = state.value.filter(({ balance }) => balance.invoiced);
  const invoice = invoiced[Number(chosen)] ?? state.value[0];
  const options = invoiced.map((each, i) => [String(i), titleOf(each)]);
  const choice =
    invoiced.length > 1 &&
    html`<${SelectField} label=${t.invoice} options=${options} value=${chosen} onChange=${setChosen} />`;
  return html`<${InvoiceForm} key=${invoice.name} ...${{ invoice, choice, onDone, onClose }} isShared=${(booking.bookings?.length ?? 0) > 1} />`;
}

/** @param {Invoice} invoice */
const valuesOf = ({ receipt, balance: { payByTime, buyerOrderNumber = '' } }) => ({
  buyerDisplayName: receipt?.buyerDisplayName ?? '',
  buyerPostalAddress: receipt?.buyerPostalAddress ?? '',
  payByTime: payByTime ? toLocal(payByTime, houseZone()).split('T')[0] : '',
  buyerOrderNumber,
});

/** @param {number} days */
const inDays = (days) => new Date(serverNow() + days * DAY_MS).toISOString().slice(0, 10);

/** @param {Pick<DialogProps, 'onDone' | 'onClose'> & { invoice: Invoice, choice: Content, isShared?: boolean }} props `isShared` if the page has several bookings' receipts */
function InvoiceForm({ invoice, choice, isShared, onDone, onClose }) {
  const { name, email, receipt, balance } = invoice;
  const { invoiced } = balance;
  const once = useRequestId();
  const labels = {
    buyerDisplayName: invoiced ? t.buyerDisplayName : buyerWords.buyerDisplayName,
    buyerPostalAddress: t.buyerPostalAddress,
    payByTime: t.dueDay,
    buyerOrderNumber: t.buyerOrderNumber,
  };
  const isSaved = useRef(false);
  const { values, field, base, changed, save, conflict } = useEditing({
    resource: invoice,
    valuesOf,
    labels,
    load: () => loadInvoice(name),
    store: async ({ etag }, { payByTime, buyerOrderNumber, ...buyer }, keys) => {
      const terms = {
        payByTime: keys.includes('payByTime') ? instantsOf(`${payByTime}T12:00`, houseZone())[0] : undefined,
        buyerOrderNumber: keys.includes('buyerOrderNumber') ? buyerOrderNumber : undefined,
      };
      if (keys.some((key) => key in buyer)) {
        const named = { parent: receipt?.booking, etag, wholePurchase: invoiced || isShared, ...buyer };
        await once(named, (request) => api(LEDGER, 'SetReceiptBuyer', request));
      }
      if (keys.some((key) => key in terms))
        await once({ name, ...terms }, (request) => api(COUNTER_ORDERS, 'UpdatePurchase', request));
      return loadInvoice(name);
    },
    onSaved: () => {
      isSaved.current = true;
    },
  });
  const send = async () => {
    const sent = await once({ name }, (request) => api('mail.MailService', 'SendInvoice', request));
    return t.sent(sent.email);
  };
  const print = () => printInvoice(receipt?.booking ?? name).then(() => t.printed);
  /** What the pressed button does after saving. It returns the notice. */
  const next = useRef(/** @type {(() => Promise<string>) | undefined} */ (undefined));
  /** @type {(label: string, then: () => Promise<string>) => Content} */
  const button = (label, then) => {
    const press = () => {
      next.current = then;
      // The form is sent within this click, or not at all if a field is wrong.
      setTimeout(() => (next.current = undefined));
    };
    return html`<button class="quiet" onClick=${press}>${label}</button>`;
  };
  const action = async () => {
    const then = next.current;
    isSaved.current = changed.length === 0;
    if (!isSaved.current) await save();
    if (isSaved.current) onDone(then ? await then() : invoiced ? t.saved : buyerWords.saved);
  };
  const close = () => (base === invoice ? onClose() : onDone(s.saved));
  const required = Boolean(values.buyerDisplayName || values.buyerPostalAddress);
  const issueDay = receipt?.createTime ? toLocal(receipt.createTime, houseZone()).split('T')[0] : '';
  const [, min] = [issueDay, inDays(-MAX_DAYS)].sort();
  const limits = changed.includes('payByTime') && { min, max: inDays(MAX_DAYS) };
  const buyerFields = html`
    <${TextField} label=${labels.buyerDisplayName} maxlength="200" required=${required} ...${field('buyerDisplayName')} />
    <${TextField} label=${labels.buyerPostalAddress} rows=${3} maxlength="300" required=${required} ...${field('buyerPostalAddress')} />`;
  const termFields = html`
    <div class="field-row">
      ${balance.payByTime && html`<${TextField} label=${t.dueDay} type="date" required ...${limits} ...${field('payByTime')} />`}
      <${OrderNumberField} ...${field('buyerOrderNumber')} />
    </div>
    <p class="hint">${email ? t.sendsTo(email) : t.onlyPrinted}</p>`;
  return html`
    <${Dialog} isWide=${invoiced} title=${invoiced ? t.invoice : buyerWords.title} onClose=${close}>
      <${Form} label=${s.save} action=${action} labels=${labels} onCancel=${close}
        buttons=${invoiced && html`${email && button(t.send, send)}${button(t.printLetter, print)}`}>
        ${choice}
        ${receipt && buyerFields}
        ${invoiced && termFields}
        ${conflict}
      <//>
    <//>`;
}
