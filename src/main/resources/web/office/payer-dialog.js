/** Gives a purchase another customer, if staff have named its buyer. */

import { describeRecord } from '../shared/mail-record.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { money } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { CheckField, Form } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { houseZone } from '../staff/words.js';
import { CustomerField } from './customer-field.js';
import { c } from './customer-words.js';

/** @import { MailRecord_ShowJson } from '@api/auth/v1/mail_move_pb.js' */
/** @import { NotTaken_VoucherJson, NotTakenJson } from '@api/booking/v1/balance_pb.js' */
/** @import { CustomerRecordJson } from '@api/customer/v1/customer_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

const t = ownWords({
  en: {
    ofReservation:
      'For a reservation that has the wrong name. Those that were made with it follow. Its links end, and the new customer is mailed it.',
    passedOn: ['These tickets were sent on, and keep their codes.', 'After the change, open each and take it back.'],
    bookings: [
      'These exchanged tickets stay with the wrong person, who may have paid a part.',
      'Open each and return its tickets. Each payer then gets their share back.',
    ],
    spentVouchers: ['This much of the purchase’s vouchers is spent.', 'The new customer gets only the rest.'],
    voucher: (/** @type {number=} */ number) => `Voucher ${number}`,
    incomplete: 'There is more than these lists show.',
    done: 'Done',
  },
  de: {
    ofReservation:
      'Für eine Reservierung mit dem falschen Namen. Gemeinsam angelegte folgen. Ihre Links enden, und die neue Person erhält sie per E-Mail.',
    passedOn: [
      'Diese Karten wurden weitergegeben und behalten ihre Codes.',
      'Öffnen Sie sie nach der Änderung einzeln, und holen Sie sie zurück.',
    ],
    bookings: [
      'Diese umgetauschten Karten bleiben bei der falschen Person, die vielleicht zugezahlt hat.',
      'Öffnen Sie sie einzeln, und nehmen Sie die Karten zurück. Wer gezahlt hat, erhält dann seinen Anteil.',
    ],
    spentVouchers: ['So viel ist von den Gutscheinen des Kaufs verbraucht.', 'Die neue Person erhält nur den Rest.'],
    voucher: (number) => `Gutschein ${number}`,
    incomplete: 'Es gibt mehr, als diese Listen zeigen.',
    done: 'Fertig',
  },
});

/** @param {object} request */
const update = (request) => api('order.CounterOrderService', 'UpdatePurchase', request);

/** @param {DialogProps} props */
export function PayerDialog({ booking: { name, state }, buyer = {}, onDone, onClose }) {
  const isReserved = state === 'STATE_RESERVED';
  // A reservation has no codes yet.
  const email = isReserved ? undefined : buyer.email;
  const [customer, setCustomer] = useState(/** @type {CustomerRecordJson | undefined} */ (undefined));
  // The server decides unless staff were asked.
  const [replaceCodes, setReplaceCodes] = useState(email ? true : undefined);
  const [left, setLeft] = useState(/** @type {NotTakenJson | undefined} */ (undefined));
  const request = { name, replaceCustomer: true };
  const preview = useLoaded(() => update({ ...request, validateOnly: true }), []);
  const once = useRequestId();
  const finish = () => onDone(c.replaced);
  let isListed = false;
  const action = async () => {
    const { notTaken } = await once({ ...request, customer: customer?.name, replaceCodes }, update);
    isListed = Boolean(notTaken);
    if (notTaken) setLeft(notTaken);
    else finish();
  };
  if (left) {
    return html`
      <${Dialog} title=${c.replace} onClose=${finish}>
        <${Form} label=${t.done} action=${finish}>
          <p role="status">${c.replaced}</p>
          <${NotTaken} ...${left} isDone />
        <//>
      <//>`;
  }
  return html`
    <${Confirm} title=${c.replace} text=${isReserved ? t.ofReservation : c.replaceText} label=${c.replace} disabled=${!preview.value}
      action=${action} onClose=${() => isListed || onClose()}>
      <${CustomerField} value=${customer} onChange=${setCustomer} required />
      ${email && html`<${CheckField} label=${c.newCodes} hint=${c.newCodesHint(email)} value=${replaceCodes} onChange=${setReplaceCodes} />`}
      <${Problem} error=${preview.error} retry=${preview.reload} />
      <${NotTaken} ...${preview.value?.notTaken} />
    <//>`;
}

/**
 * Lists what the new customer does not get. Its links come only with `isDone`, since the wrong person would get the
 * tickets and the money of an earlier step.
 *
 * @param {NotTakenJson & { isDone?: boolean }} props
 */
function NotTaken({ passedOn = [], bookings = [], spentVouchers = [], incomplete, isDone }) {
  /** @type {(path: string, text: string) => unknown} */
  const row = (path, text) => html`<p>${isDone ? html`<a href=${inArea(path)} target="_blank">${text}</a>` : text}</p>`;
  /** @type {(step: string) => (show: MailRecord_ShowJson) => unknown} */
  const ofShow = (step) => (show) => row(`${show.booking}#${step}`, describeRecord({ shows: [show] }, houseZone()));
  /** @param {NotTaken_VoucherJson} voucher */
  const ofVoucher = ({ name = '', number, amount }) => row(name, `${t.voucher(number)}: ${money(amount)}`);
  /** @type {(words: string[], rows: unknown[]) => unknown} */
  const note = ([title, advice], rows) =>
    rows.length > 0 &&
    html`<div class="note" data-tone="question"><strong>${title}</strong>${rows}<p>${advice}</p></div>`;
  return html`
    ${note(t.passedOn, passedOn.map(ofShow('take-back')))}
    ${note(t.bookings, bookings.map(ofShow('return')))}
    ${note(t.spentVouchers, spentVouchers.map(ofVoucher))}
    ${incomplete && html`<p>${t.incomplete}</p>`}`;
}
