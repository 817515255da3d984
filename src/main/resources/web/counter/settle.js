/** On the page of a booking or an order: takes what is due, or pays out what is owed. `Settle` takes over for a reservation. */

import { exactMoney } from '../office/amounts.js';
import { isOrder } from '../office/booking-parts.js';
import { methodName } from '../office/report-words.js';
import { can } from '../shared/booking-status.js';
import { html, useRef } from '../shared/preact.js';
import { difference, nanos } from '../shared/words.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { useFirstControl } from '../staff/first-control.js';
import { Loaded } from '../staff/layout.js';
import { Performance } from '../staff/performance.js';
import { useTender } from './parts.js';
import { Settle } from './settle-dialog.js';
import { OpenShift } from './shift.js';
import { send, useShifts } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { DialogProps } from '../office/booking-dialogs.js' */
/** @import { Money } from '../shared/words.js' */

/** @typedef {{ title: string, total?: Money, isPayment?: boolean, payers?: BookingJson[] }} Due `payers` owe the total together */

/** @type {(booking: BookingJson) => Due | undefined} */
export function dueOf(booking) {
  const { paymentDue, payoutDue } = booking.counter ?? {};
  // The sum of a reservation's dialog has the rest of its bill too.
  const payment =
    booking.state === 'STATE_RESERVED' ? { title: t.settle } : { title: t.takePayment, total: paymentDue };
  if (can(booking, 'ACTION_PAY')) return { ...payment, isPayment: true };
  return can(booking, 'ACTION_PAY_OUT') ? { title: t.payOut, total: payoutDue } : undefined;
}

/** @param {Due & { onClick: () => void }} props */
export function SettleButton({ title, total, onClick }) {
  const { ref } = useFirstControl('button');
  return html`<span ref=${ref}><button class="primary" name="settle" onClick=${onClick}>${title}${total && `: ${exactMoney(total)}`}</button></span>`;
}

/** @param {DialogProps & { due?: Due }} props an order brings its own `due` */
export function SettleDialog(props) {
  const { name, state } = props.booking;
  if (state === 'STATE_RESERVED' && !isOrder(name))
    return html`<${Settle} ...${props} bill="${name}/bill" about=${name} />`;
  const due = props.due ?? dueOf(props.booking);
  if (!due) return null;
  return html`<${WithShift} title=${due.title} onClose=${props.onClose}>${(/** @type {ShiftJson} */ shift) => html`<${AtTill} ...${props} ...${due} shift=${shift} />`}<//>`;
}

/** @param {{ title: string, onClose: () => void, children: (shift: ShiftJson) => unknown }} props shows its dialog once a shift is open */
export function WithShift({ title, onClose, children }) {
  const { loaded, own } = useShifts();
  if (own?.state === 'STATE_OPEN') return children(own);
  return html`
    <${Dialog} title=${title} onClose=${onClose}>
      <${Loaded} state=${loaded}>${(/** @type {ShiftJson[]} */ shifts) => html`<${OpenShift} shifts=${shifts} onOpen=${loaded.reload} />`}<//>
    <//>`;
}

/** Such as "Cash €5.00". @param {{ method?: string, amount?: Money }} payment */
export const paymentText = ({ method, amount }) => `${methodName(method)} ${exactMoney(amount)}`;

/** @param {DialogProps & Due & { shift: ShiftJson }} props */
function AtTill({ booking, event, title, total, isPayment, payers = [booking], shift, onDone, onClose }) {
  const { name, counter } = booking;
  const paidOut = useRef(new Set()).current;
  const wasByTerminal = counter?.payments?.some(({ method }) => method === 'terminal');
  const paying = useTender(total, {
    shift,
    method: wasByTerminal ? 'terminal' : 'cash',
    givesChange: Boolean(isPayment),
  });
  const paid = !isPayment && [t.paid, counter?.payments?.map(paymentText).join(', ')];
  /** Each payer records its own share. The cash part goes to the first ones. */
  const payOut = async () => {
    let cash = paying.tender.cashPart;
    for (const payer of payers) {
      const due = payers.length > 1 ? payer.counter?.payoutDue : total;
      const tender =
        cash && nanos(cash) >= nanos(due)
          ? { method: 'METHOD_CASH', shift: shift.name }
          : { ...paying.tender, cashPart: nanos(cash) > 0 ? cash : undefined };
      cash &&= difference(cash, due);
      if (!paidOut.has(payer.name)) await send('RecordPayout', { name: payer.name, tender, expectedTotal: due });
      paidOut.add(payer.name);
    }
  };
  const record = async () => {
    const request = { name, tender: paying.tender };
    if (isPayment && isOrder(name) && !counter?.invoiceDueTime) await send('PayOrder', request);
    else if (isPayment) await send('PayBooking', { ...request, expectedTotal: total });
    else await payOut();
    const change = paying.change ? ` ${t.change}: ${exactMoney(paying.change)}` : '';
    onDone(isPayment ? t.paymentTaken + change : t.paidOut);
  };
  return html`
    <${Confirm} title=${title} label=${title} sums=${[paid, [t.total, exactMoney(total)]]} action=${record} onClose=${onClose} texts=${t.problems}
      head=${event && html`<${Performance} event=${event} isSale=${isPayment && !counter?.invoiceDueTime} />`} disabled=${paying.isWrong}>
      ${paying.fields}
      ${paying.choice}
    <//>`;
}

/** @param {DialogProps} props for an imported booking */
export function PaidElsewhereDialog({ booking: { name, counter }, onDone, onClose }) {
  const request = { name, expectedTotal: counter?.payoutDue, tender: { method: 'METHOD_ELSEWHERE' } };
  return html`
    <${Confirm} title=${t.elsewhere} label=${t.elsewhere} text=${t.elsewhereText} sums=${[[t.total, exactMoney(counter?.payoutDue)]]}
      action=${() => send('RecordPayout', request).then(() => onDone(t.paidOut))} onClose=${onClose} texts=${t.problems} />`;
}
