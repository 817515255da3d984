/** Lets a buyer download the receipts of a booking, and put a name and a postal address on them. */
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { t } from '../shared/receipt-buyer-words.js';
import { call } from '../shared/rpc.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SetReceiptBuyerRequestJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { BookingSource } from './booking-source.js' */

const LEDGER = 'ledger.LedgerService';

const focus = (/** @type {HTMLElement | null} */ element) => element?.focus();

/** @typedef {{ source: BookingSource, PdfButton: Function }} Props */

/** @param {Props & { look?: string }} props */
export const InvoiceButton = ({ source, PdfButton, look = 'quiet' }) =>
  html`<${PdfButton} source=${source} look=${look} content="CONTENT_INVOICE">${t.downloadInvoice}<//>`;

/** An invoice has the receipts of its whole purchase. @param {Props & { booking: BookingJson }} props */
export const ReceiptActions = ({ source, booking, PdfButton }) => html`
  ${booking.balance?.invoiced ? html`<${InvoiceButton} ...${{ source, PdfButton }} look="link" />` : html`<${PdfButton} source=${source} look="link">${t.download}<//>`}
  <${ReceiptBuyer} source=${source} others=${booking.night} />`;

/** @param {{ source: BookingSource, others?: BookingJson[] }} props `others` are the further bookings that the page shows */
function ReceiptBuyer({ source, others = [] }) {
  const [request, setRequest] = useState(/** @type {SetReceiptBuyerRequestJson | undefined} */ (undefined));
  const [ended, setEnded] = useState('');
  const close = (/** @type {'saved' | 'cancelled'} */ how) => {
    setRequest(undefined);
    setEnded(how);
  };
  const open = useAction(async () => {
    const parent = source.name;
    const { receipts } = await source.authorized((options) => call(LEDGER, 'ListReceipts', { parent }, options));
    const { buyerDisplayName = '', buyerPostalAddress = '' } = receipts?.[0] ?? {};
    setRequest({ parent, buyerDisplayName, buyerPostalAddress, requestId: newRequestId() });
  });
  const save = useAction(async () => {
    const further = others
      .filter(({ receipts }) => receipts)
      .map(({ name }, i) => ({ ...request, parent: name, requestId: `${request?.requestId}-${i}` }));
    for (const each of [{ ...request }, ...further]) {
      await source.authorized((options) => call(LEDGER, 'SetReceiptBuyer', each, options));
    }
    close('saved');
  });
  if (!request) {
    return html`
      <p><button class="link" ref=${ended ? focus : undefined} aria-busy=${open.isBusy} onClick=${open.run}>${t.title}</button></p>
      ${ended === 'saved' && html`<p class="hint" role="alert">${t.saved}</p>`}
      ${open.error && html`<${Refusal} error=${open.error} />`}`;
  }
  const field = (/** @type {'buyerDisplayName' | 'buyerPostalAddress'} */ name) => ({
    name,
    value: request[name],
    required: Boolean(request.buyerDisplayName || request.buyerPostalAddress),
    onInput: (/** @type {{ target: HTMLInputElement }} */ { target }) =>
      setRequest({ ...request, [name]: target.value, requestId: newRequestId() }),
  });
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    save.run();
  };
  return html`
    <form class="note receipt-buyer" data-tone="question" aria-label=${t.title} onSubmit=${submit}>
      <label class="field">
        ${t.buyerDisplayName}
        <input ...${field('buyerDisplayName')} maxlength="200" autocomplete="name" ref=${focus} />
      </label>
      <label class="field">
        ${t.buyerPostalAddress}
        <textarea ...${field('buyerPostalAddress')} maxlength="300" rows="3" autocomplete="street-address" />
        <small>${t.hint}</small>
      </label>
      ${save.error && html`<${Refusal} error=${save.error} />`}
      <p class="actions">
        <button class="quiet" disabled=${save.isBusy}>${t.save}</button>
        <button type="button" class="link" onClick=${() => close('cancelled')}>${t.cancel}</button>
      </p>
    </form>`;
}
