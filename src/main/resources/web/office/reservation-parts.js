/** On a reservation's page: its deadline and contact, its link, and its confirmation. */

import { extrasOf, extraText, LineText } from '../counter/bill.js';
import { send } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { useAction } from '../shared/action.js';
import { html } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { site } from '../shared/site.js';
import { w } from '../shared/words.js';
import { inArea } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { TextField, TimeField, useValues } from '../staff/fields.js';
import { Card } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { houseZone } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { lapsedSeats, TicketChoice } from './booking-dialogs.js';
import { seatsText } from './booking-parts.js';
import { TelephoneField } from './customer-field.js';
import { useMailMove } from './mail-move.js';
import { t } from './reservation-words.js';
import { bySubscription, subscriptionPath } from './subscription-rows.js';

/** @import { DialogProps } from './booking-dialogs.js' */

/** Lists what the table of the reservation `own` leaves out. @param {{ bill: import('../counter/bill.js').Bill, own: string }} props */
export function RestOfBill({ bill, own }) {
  const listed = [own, ...(bill.keptBalance?.members ?? []).map(({ name }) => name)];
  const others = bySubscription(bill.lines.filter(({ name }) => !listed.includes(name)));
  const extras = extrasOf(bill, bill.lines);
  if (others.length + extras.length === 0) return null;
  /** @param {import('../counter/bill.js').Line} line */
  const linkTo = ({ name, booking }) =>
    booking?.subscription
      ? html`<a href=${subscriptionPath(name)}>${w.subscription}</a>`
      : html`<a class="booking-number" href=${inArea(name)}>${booking?.number}</a>`;
  return html`
    <${Card} title=${counterWords.bill} text=${others.length > 0 && bill.balance?.toPay && t.wholeBill(exactMoney(bill.balance.toPay))}>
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
  const mail = useMailMove({
    user: buyer.guest ? buyer.user : undefined,
    from: stored.email,
    to: field('email').value ?? '',
  });
  const action = async () => {
    if (changes.length === 0) return;
    await send('UpdateReservation', {
      name,
      etag: counter.etag,
      ...Object.fromEntries(changes),
      move: mail.move,
    }).catch((error) => {
      reload();
      throw error;
    });
    onDone(t.saved);
  };
  const guest = html`
    <${TextField} label=${counterWords.name} required=${Boolean(stored.displayName)} maxlength="100" ...${field('displayName')} />
    <${TextField} label=${counterWords.email} hint=${t.emailHint} required=${Boolean(stored.email)} inputmode="email" ...${field('email')} />
    ${mail.fields}`;
  return html`
    <${Confirm} title=${t.edit} label=${t.save} disabled=${!mail.isReady} ...${{ action, onClose }} texts=${{ ...counterWords.problems, ...mail.texts }}>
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

/** @param {DialogProps} props of a lapsed reservation */
export function ReserveAgainDialog({ booking, event, onClose }) {
  const all = lapsedSeats(booking);
  const { values, field } = useValues({ seats: all, payByTime: /** @type {string | undefined} */ (undefined) });
  const { seats, payByTime } = values;
  const action = async () => {
    const request = { parent: event?.name, lapsedReservation: booking.name, choice: { seats }, payByTime };
    const { name } = await send('ReserveTickets', request).catch((error) => {
      throw Object.assign(error, {
        subject: seatsText(booking, error.metadata?.seats?.split(/,\s*/) ?? []).join('; '),
      });
    });
    notify(t.reservedAgain);
    navigate(inArea(name));
  };
  const texts = {
    ...counterWords.problems,
    SEAT_UNAVAILABLE: t.gone,
    SOLD_OUT: t.gone,
    PROMO_CODE_UNKNOWN: t.codeGone,
    PROMO_CODE_USED_UP: t.codeGone,
    PROMO_CODE_NOT_VALID_NOW: t.codeGone,
  };
  return html`
    <${Confirm} title=${t.again} label=${t.again} text=${t.againText} ...${{ action, onClose, texts }} disabled=${seats.length === 0}>
      <${TicketChoice} booking=${booking} seats=${all} ...${field('seats')} />
      <${TimeField} label=${counterWords.payBy} hint=${counterWords.payByHint} zone=${event?.timeZone ?? houseZone()} ...${field('payByTime')} />
    <//>`;
}
