/** On a reservation's page: its deadline and contact, its link, and its confirmation. */

import { extrasOf, extraText, LineText, loadBill } from '../counter/bill.js';
import { send } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { useAction } from '../shared/action.js';
import { statusOf } from '../shared/booking-status.js';
import { html } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { TextField, TimeField, useValues } from '../staff/fields.js';
import { Card } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { houseZone } from '../staff/words.js';
import { TelephoneField } from './customer-field.js';
import { t } from './reservation-words.js';
import { bySubscription, subscriptionPath } from './subscription-rows.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

/** @param {BookingJson} booking */
export const canChange = (booking) =>
  statusOf(booking) === 'STATUS_RESERVED' && !booking.counter?.payingOrder && hasRole('BOX_OFFICE');

/** @param {{ booking: BookingJson }} props a reservation */
export function RestOfBill({ booking: { name, revision } }) {
  const { value: bill, error, reload } = useLoaded(() => loadBill(`${name}/bill`), [revision]);
  const others = bySubscription(bill?.lines ?? []).filter((lines) => lines.length > 1 || lines[0].name !== name);
  const extras = extrasOf(bill, bill?.lines ?? []);
  if (others.length + extras.length === 0) return html`<${Problem} error=${error} retry=${reload} />`;
  /** @param {import('../counter/bill.js').Line} line */
  const linkTo = ({ name, booking }) =>
    booking?.subscription
      ? html`<a href=${subscriptionPath(name)}>${w.subscription}</a>`
      : html`<a class="booking-number" href=${inArea(name)}>${booking?.number}</a>`;
  return html`
    <${Card} title=${counterWords.bill}>
      <ul class="order-items">
        ${others.map((lines) => html`<li><${LineText} lines=${lines} />${linkTo(lines[0])}</li>`)}
        ${extras.map((item) => html`<li>${extraText(item)}</li>`)}
      </ul>
    <//>`;
}

/** @param {{ field: (name: 'telephone' | 'note') => object, telephone: string }} props with the stored number */
const ContactFields = ({ field, telephone }) => html`
  <${TelephoneField} stored=${telephone} hint=${t.telephoneHint} ...${field('telephone')} />
  <${TextField} label=${t.note} hint=${t.noteHint} maxlength="500" rows=${2} ...${field('note')} />`;

/** @param {DialogProps & { telephone?: string, note?: string, reload: () => void }} props */
export function ReservationDialog({
  booking: { name, counter = {} },
  buyer = {},
  event,
  telephone = '',
  note = '',
  reload,
  onDone,
  onClose,
}) {
  const stored = {
    payByTime: counter.payByTime,
    displayName: buyer.displayName ?? '',
    email: buyer.email ?? '',
    telephone,
    note,
  };
  // Only what was typed is sent. After a refusal, the other fields show what a second editor has saved.
  const typed = useValues(/** @type {Partial<typeof stored>} */ ({}));
  /** @param {keyof typeof stored} key */
  const field = (key) => ({ ...typed.field(key), value: { ...stored, ...typed.values }[key] });
  const changes = Object.entries(typed.values).filter(([key, value]) => value !== Reflect.get(stored, key));
  const action = async () => {
    if (changes.length === 0) return;
    await send('UpdateReservation', { name, etag: counter.etag, ...Object.fromEntries(changes) }).catch((error) => {
      reload();
      throw error;
    });
    onDone(t.saved);
  };
  const guest = html`
    <${TextField} label=${counterWords.name} required=${Boolean(stored.displayName)} maxlength="100" ...${field('displayName')} />
    <${TextField} label=${counterWords.email} hint=${t.emailHint} required=${Boolean(stored.email)} inputmode="email" ...${field('email')} />`;
  return html`
    <${Confirm} title=${t.edit} label=${t.save} ...${{ action, onClose }} texts=${counterWords.problems}>
      <${TimeField} label=${counterWords.payBy} required zone=${event?.timeZone ?? houseZone()} ...${field('payByTime')} />
      ${buyer.guest && guest}
      ${buyer.user && !buyer.erased && html`<${ContactFields} ...${{ field, telephone }} />`}
    <//>`;
}

/** @param {Pick<DialogProps, 'booking' | 'buyer' | 'onDone'>} props */
export function PaymentLink({ booking: { name, counter = {} }, buyer = {}, onDone }) {
  const link = (site.house.shopUri || location.origin) + (counter.billLink ?? counter.paymentLink);
  const copy = useAction(() => navigator.clipboard.writeText(link).then(() => notify(t.copied)));
  const resend = useAction(() =>
    send('UpdateReservation', { name, etag: counter.etag, email: buyer.email }).then(() => onDone(t.resent)),
  );
  return html`
    <${Card} title=${t.link}>
      <${TextField} label=${t.link} isLabelHidden hint=${t.linkHint} name="paymentLink" readonly value=${link} />
      ${navigator.clipboard && html`<button class="quiet" onClick=${copy.run}>${t.copy}</button>`}
      ${buyer.guest && buyer.email && html`<button class="link" aria-busy=${resend.isBusy} onClick=${resend.run}>${t.resend}</button>`}
      <${Problem} error=${copy.error ?? resend.error} texts=${counterWords.problems} />
    <//>`;
}
