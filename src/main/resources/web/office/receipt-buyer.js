/** Lets staff put a name and a postal address on the receipts of a booking. */
import { html } from '../shared/preact.js';
import { t } from '../shared/receipt-buyer-words.js';
import { useLoaded } from '../shared/store.js';
import { api, useRequestId } from '../staff/api.js';
import { Dialog } from '../staff/dialog.js';
import { Form, TextField, useValues } from '../staff/fields.js';
import { Loaded } from '../staff/layout.js';

/** @import { ReceiptJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

const LEDGER = 'ledger.LedgerService';

/** @param {DialogProps} props */
export function ReceiptBuyerDialog({ booking, onDone, onClose }) {
  const state = useLoaded(async () => (await api(LEDGER, 'ListReceipts', { parent: booking.name })).receipts?.[0], []);
  const form = (/** @type {ReceiptJson} */ receipt) => html`<${BuyerForm} ...${{ receipt, onDone, onClose }} />`;
  return html`<${Dialog} title=${t.title} onClose=${onClose}><${Loaded} state=${state}>${form}<//><//>`;
}

/** @param {Pick<DialogProps, 'onDone' | 'onClose'> & { receipt: ReceiptJson }} props */
function BuyerForm({ receipt: { booking, buyerDisplayName = '', buyerPostalAddress = '' }, onDone, onClose }) {
  const once = useRequestId();
  const { values, field } = useValues({ buyerDisplayName, buyerPostalAddress });
  const required = Boolean(values.buyerDisplayName || values.buyerPostalAddress);
  const action = async () => {
    await once({ parent: booking, ...values }, (request) => api(LEDGER, 'SetReceiptBuyer', request));
    onDone(t.saved);
  };
  return html`
    <${Form} label=${t.save} action=${action} onCancel=${onClose} labels=${t}>
      <${TextField} label=${t.buyerDisplayName} maxlength="200" required=${required} ...${field('buyerDisplayName')} />
      <${TextField} label=${t.buyerPostalAddress} hint=${t.hint} rows=${3} maxlength="300" required=${required}
        ...${field('buyerPostalAddress')} />
    <//>`;
}
