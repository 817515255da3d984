/** Lets staff put a name and a postal address on the receipts of a booking. */

import { html } from '../shared/preact.js';
import { t } from '../shared/receipt-buyer-words.js';
import { useLoaded } from '../shared/store.js';
import { api, useRequestId } from '../staff/api.js';
import { Dialog } from '../staff/dialog.js';
import { Form, TextField } from '../staff/fields.js';
import { Loaded } from '../staff/layout.js';
import { useEditing } from './editing.js';

/** @import { ReceiptJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

const LEDGER = 'ledger.LedgerService';

/** @param {string} [parent] a booking */
const firstReceipt = async (parent) => (await api(LEDGER, 'ListReceipts', { parent })).receipts?.[0] ?? {};

/** @param {DialogProps} props */
export function ReceiptBuyerDialog({ booking, onDone, onClose }) {
  const state = useLoaded(() => firstReceipt(booking.name), []);
  const form = (/** @type {ReceiptJson} */ receipt) =>
    html`<${BuyerForm} ...${{ receipt, onDone, onClose }} wholePurchase=${booking.balance?.invoiced} />`;
  return html`<${Dialog} title=${t.title} onClose=${onClose}><${Loaded} state=${state}>${form}<//><//>`;
}

/** A purchase has one invoice, and therefore one name on it. @param {Pick<DialogProps, 'onDone' | 'onClose'> & { receipt: ReceiptJson, wholePurchase?: boolean }} props */
function BuyerForm({ receipt, wholePurchase, onDone, onClose }) {
  const once = useRequestId();
  const load = () => firstReceipt(receipt.booking);
  const { values, field, save, conflict } = useEditing({
    resource: receipt,
    labels: t,
    load,
    valuesOf: ({ buyerDisplayName = '', buyerPostalAddress = '' }) => ({ buyerDisplayName, buyerPostalAddress }),
    store: ({ booking, etag }, buyer) =>
      once({ parent: booking, etag, wholePurchase, ...buyer }, (request) =>
        api(LEDGER, 'SetReceiptBuyer', request),
      ).then(load),
    onSaved: () => onDone(t.saved),
  });
  const required = Boolean(values.buyerDisplayName || values.buyerPostalAddress);

  return html`
    <${Form} label=${t.save} action=${save} onCancel=${onClose} labels=${t}>
      <${TextField} label=${t.buyerDisplayName} maxlength="200" required=${required} ...${field('buyerDisplayName')} />
      <${TextField} label=${t.buyerPostalAddress} hint=${t.hint} rows=${3} maxlength="300" required=${required}
        ...${field('buyerPostalAddress')} />
      ${conflict}
    <//>`;
}
