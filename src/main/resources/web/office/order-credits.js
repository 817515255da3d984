/** Lowers the donation or a gift voucher of an order, and asks what a refund at the provider was for. */

import { COUNTER_ORDERS } from '../counter/till.js';
import { Note } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, isFree, nanos } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog, Sums } from '../staff/dialog.js';
import { AmountField, useValues } from '../staff/fields.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { exactMoney } from './amounts.js';
import { BuyersReasonField } from './booking-dialogs.js';
import { b } from './booking-words.js';
import { f } from './failed-refunds.js';
import { loadHall } from './hall-places.js';
import { ORDERS } from './order-parts.js';
import { o } from './order-words.js';
import { CreditDialog } from './return-dialogs.js';
import { v } from './voucher-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Order_GiftJson, OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { DialogProps } from './booking-dialogs.js' */
/** @typedef {DialogProps & { order: OrderJson, explainsRefund?: boolean }} Props */

/** @type {(one?: Money, other?: Money) => Money | undefined} */
const lower = (one, other) => (nanos(other) < nanos(one) ? other : one);

/** @param {OrderJson} order */
export const donationOf = ({ donation, donationCredited }) => difference(donation, donationCredited);

/** What staff can take back of a gift. @param {Order_GiftJson} gift */
export const leftOf = ({ amount, credited, voucher, returned }) =>
  returned || !voucher ? undefined : lower(difference(amount, credited), difference(voucher.balance, voucher.reserved));

/** @param {Props & { gift?: Order_GiftJson }} props without a gift, it lowers the donation */
export function LowerDialog({ order, buyer, gift, explainsRefund, onDone, onClose }) {
  const left = gift ? leftOf(gift) : donationOf(order);
  const { values, field } = useValues({
    amount: explainsRefund ? lower(left, order.unexplainedRefund) : left,
    reason: '',
  });
  const { amount, reason } = values;
  const once = useRequestId();
  const action = async () => {
    await once({ name: order.name, explainsRefund, reason, amount }, ({ amount, ...request }) =>
      gift
        ? api(ORDERS, 'ReturnVoucher', { ...request, voucher: gift.voucher?.name, amount })
        : api(COUNTER_ORDERS, 'CreditOrder', { ...request, donation: amount }),
    );
    onDone(b.done(''));
  };
  const title = gift ? o.returnGift : o.lowerDonation;
  const text = explainsRefund ? o.explainsText : gift ? o.returnGiftText : o.lowerDonationText;
  const rest = difference(left, amount);
  return html`
    <${Confirm} isDanger label=${title} ...${{ title, text, action, onClose }} texts=${o.problems} disabled=${nanos(rest) < 0}>
      <${AmountField} label=${o.takeOff} required currency=${left?.currencyCode} ...${field('amount')} />
      <${Sums} rows=${[[o.before, exactMoney(left)], [o.after, exactMoney(rest)]]} />
      <${BuyersReasonField} email=${buyer?.email} ...${field('reason')} />
    <//>`;
}

/** @param {Props} props */
function ReturnedSinceDialog({ order: { name, unexplainedRefund }, buyer, onDone, onClose }) {
  const { values, field } = useValues({ reason: '' });
  const once = useRequestId();
  const action = async () => {
    await once({ name, explainsRefund: true, ...values }, (request) => api(COUNTER_ORDERS, 'CreditOrder', request));
    onDone(b.done(''));
  };
  return html`
    <${Confirm} title=${o.returnedSince} text=${o.returnedSinceText} label=${o.answer} ...${{ action, onClose }} texts=${o.problems}
      sums=${[[b.paidBack, exactMoney(unexplainedRefund)]]}>
      <${BuyersReasonField} email=${buyer?.email} ...${field('reason')} />
    <//>`;
}

/** @param {Props & { part: string }} props */
function PartCreditDialog({ part, ...props }) {
  const state = useLoaded(
    () => api('booking.BookingService', 'GetBooking', { name: part, includeSeats: true }),
    [part],
  );
  const hall = useLoaded(() => loadHall(props.event?.name ?? ''), [part]).value;
  const onDone = (/** @type {string} */ text) => {
    props.onClose();
    props.onDone(text);
  };
  if (state.value)
    return html`<${CreditDialog} ...${props} booking=${{ ...state.value, places: hall?.places }} onDone=${onDone} />`;
  return (
    state.error && html`<${Dialog} title=${b.creditTitle} onClose=${props.onClose}><${Loaded} state=${state} /><//>`
  );
}

/** @param {{ order: OrderJson, events: EventJson[], open: (Component: Function, more?: object) => () => void }} props */
export function RefundQuestion({ order, events, open }) {
  const { parts = [], gifts = [], unexplainedRefund } = order;
  /** @type {(label: string, Component: Function, more?: object) => unknown} */
  const answer = (label, Component, more) =>
    html`<button class="quiet" onClick=${open(Component, { ...more, explainsRefund: true })}><bdi>${label}</bdi></button>`;
  const answers = html`
    <div class="cluster">
      ${!isFree(donationOf(order)) && answer(o.donation, LowerDialog)}
      ${gifts.map((gift) => !isFree(leftOf(gift)) && answer(v.title(gift.voucher?.number), LowerDialog, { gift }))}
      ${parts.map(({ booking: part, remainingTicketCount }, i) => remainingTicketCount && answer(o.ticketsOf(events[i].displayName), PartCreditDialog, { part, event: events[i] }))}
      ${answer(o.returnedSince, ReturnedSinceDialog)}
    </div>`;
  return html`
    <${Note} title=${o.purpose}>
      <p>${o.purposeText(exactMoney(unexplainedRefund))}</p>
      ${hasRole('FINANCE') ? answers : html`<p>${o.purposeByFinance}</p>`}
    <//>`;
}

/** For finance: what the provider refuses, and the orders that ask that question. It is empty while there is neither. */
export function StuckSettlements() {
  const { value, error, reload } = useLoaded(() => api('payment.PaymentService', 'ListPendingSettlements', {}), []);
  const rows = (value?.settlements ?? [])
    .filter(({ unexplained }) => unexplained)
    .map(({ booking, amount }) => [html`<a href=${inArea(booking)}>${o.purpose}</a>`, exactMoney(amount)]);
  const messages = [...new Set((value?.settlements ?? []).flatMap(({ providerMessage }) => providerMessage ?? []))];
  return html`
    <${Problem} error=${error} retry=${reload} />
    ${messages.length > 0 && html`<${Note} title=${f.refusing}><p>${f.refusingText}</p>${messages.map((text) => html`<p lang="en"><q>${text}</q></p>`)}<//>`}
    ${rows.length > 0 && html`<${Card} title=${o.unexplained}><${Facts} rows=${rows} /><//>`}`;
}
