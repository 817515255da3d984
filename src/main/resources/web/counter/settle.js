/** On a booking's page: takes what a reservation costs, or pays out what is owed. */
import { exactMoney } from '../office/amounts.js';
import { can } from '../shared/booking-status.js';
import { html } from '../shared/preact.js';
import { difference } from '../shared/words.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { Switch, useValues } from '../staff/fields.js';
import { useFirstControl } from '../staff/first-control.js';
import { Loaded } from '../staff/layout.js';
import { Performance } from '../staff/performance.js';
import { CashGiven, isShort, SlipField, tenderOf } from './parts.js';
import { OpenShift } from './shift.js';
import { send, useShifts } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { DialogProps } from '../office/booking-dialogs.js' */
/** @import { Money } from '../shared/words.js' */

/** @typedef {{ title: string, total?: Money, isPayment?: boolean }} Due */

/** @type {(booking: BookingJson) => Due | undefined} */
export function dueOf(booking) {
  const { paymentDue, payoutDue } = booking.counter ?? {};
  if (can(booking, 'ACTION_PAY')) return { title: t.takePayment, total: paymentDue, isPayment: true };
  return can(booking, 'ACTION_PAY_OUT') ? { title: t.payOut, total: payoutDue } : undefined;
}

/** @param {Due & { onClick: () => void }} props */
export function SettleButton({ title, total, onClick }) {
  const { ref } = useFirstControl('button');
  return html`<span ref=${ref}><button class="primary" name="settle" onClick=${onClick}>${title}: ${exactMoney(total)}</button></span>`;
}

/** @param {DialogProps} props */
export function SettleDialog(props) {
  const { loaded, own } = useShifts();
  const due = dueOf(props.booking);
  if (!due) return null;
  if (own?.state === 'STATE_OPEN') return html`<${AtTill} ...${props} ...${due} shift=${own} />`;
  return html`
    <${Dialog} title=${due.title} onClose=${props.onClose}>
      <${Loaded} state=${loaded}>${(/** @type {ShiftJson[]} */ shifts) => html`<${OpenShift} shifts=${shifts} onOpen=${loaded.reload} />`}<//>
    <//>`;
}

/** @param {DialogProps & Due & { shift: ShiftJson }} props */
function AtTill({ booking: { name, counter }, event, title, total, isPayment, shift, onDone, onClose }) {
  const wasByTerminal = counter?.payments?.some(({ method }) => method === 'terminal');
  const { values, field } = useValues({
    method: wasByTerminal ? 'terminal' : 'cash',
    slip: '',
    given: /** @type {Money | undefined} */ (undefined),
  });
  const isCash = values.method === 'cash';
  const record = async () => {
    await send(isPayment ? 'PayBooking' : 'RecordPayout', {
      name,
      expectedTotal: total,
      tender: tenderOf(shift, isCash ? undefined : values.slip),
    });
    const change = isCash && values.given ? ` ${t.change}: ${exactMoney(difference(values.given, total))}` : '';
    onDone(isPayment ? t.paymentTaken + change : t.paidOut);
  };
  return html`
    <${Confirm} title=${title} label=${title} sums=${[[t.total, exactMoney(total)]]} action=${record} onClose=${onClose} texts=${t.problems}
      head=${html`<${Performance} event=${event} isSale=${isPayment && !counter?.invoiceDueTime} />`} disabled=${isCash && isShort(values.given, total)}>
      ${isCash ? isPayment && html`<${CashGiven} total=${total} ...${field('given')} />` : html`<${SlipField} ...${field('slip')} />`}
      <${Switch} label=${t.method} options=${[['cash', t.cash], ['terminal', t.terminal]]} ...${field('method')} />
    <//>`;
}

/** @param {DialogProps} props for an imported booking */
export function PaidElsewhereDialog({ booking: { name, counter }, onDone, onClose }) {
  const request = { name, expectedTotal: counter?.payoutDue, tender: { method: 'METHOD_ELSEWHERE' } };
  return html`
    <${Confirm} title=${t.elsewhere} label=${t.elsewhere} text=${t.elsewhereText} sums=${[[t.total, exactMoney(counter?.payoutDue)]]}
      action=${() => send('RecordPayout', request).then(() => onDone(t.paidOut))} onClose=${onClose} texts=${t.problems} />`;
}
