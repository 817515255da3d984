/** One order, in the office and at the counter. It has the money; its bookings have the tickets. */

import { MethodDialog } from '../counter/corrections.js';
import { UnlessUnanswered } from '../counter/frame.js';
import { PrintButton, PrintLink } from '../counter/print.js';
import { SettleButton, SettleDialog } from '../counter/settle.js';
import { COUNTER_ORDERS, lastOrder } from '../counter/till.js';
import { t } from '../counter/words.js';
import { offers } from '../shared/booking-status.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { useLoaded, useStore } from '../shared/store.js';
import { describeSeats, isFree } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { inArea, isAtCounter } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { TextField, useValues } from '../staff/fields.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { BalanceBar } from './balance-parts.js';
import { ResendDialog, WriteOffDialog } from './booking-dialogs.js';
import { History } from './booking-history.js';
import { BookingBadge, PersonName } from './booking-parts.js';
import { b } from './booking-words.js';
import { CustomerLink } from './customer-field.js';
import { FailedRefund } from './failed-refunds.js';
import { BankTransferDialog } from './invoice-dialogs.js';
import { t as invoiceWords } from './invoice-words.js';
import { LowerDialog, leftOf, RefundQuestion } from './order-credits.js';
import { CreditInsteadDialog, ORDERS, OrderBadge, VoucherRefunds } from './order-parts.js';
import { o } from './order-words.js';
import { REPORTS } from './report-parts.js';
import { methodName } from './report-words.js';
import { VoucherCode } from './voucher-parts.js';
import { v } from './voucher-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Order_GiftJson, OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */
/** @import { Shown } from './booking-page.js' */

/** @typedef {Shown & { order: OrderJson, events: EventJson[] }} ShownOrder `booking` is the order's money */
/** @typedef {ShownOrder & { open: (Component: Function, more?: object) => () => void }} Part */

/** @type {(name: string) => Promise<ShownOrder>} */
async function load(name) {
  const [order, history] = await Promise.all([
    api(ORDERS, 'GetOrder', { name }),
    api(REPORTS, 'GetBookingHistory', { name }),
  ]);
  const events = await Promise.all(
    (order.parts ?? []).map(({ event }) =>
      api('catalog.CatalogService', 'GetEvent', { name: event }).catch(() => ({ displayName: event })),
    ),
  );
  return { booking: {}, ...history, order, events };
}

/** @param {{ id: string }} props */
export const OrderPage = ({ id }) => html`<${UnlessUnanswered}><${LiveOrder} name="orders/${id}" /><//>`;

/** @param {{ name: string }} props */
function LiveOrder({ name }) {
  const state = useLoaded(() => load(name), [name]);
  // The codes of a sale are for the customer who is there now.
  useEffect(() => () => lastOrder.set({}), []);
  return html`<${Loaded} state=${state}>${(/** @type {ShownOrder} */ shown) => html`<${Order} shown=${shown} reload=${state.reload} />`}<//>`;
}

/** @param {{ shown: ShownOrder, reload: () => void }} props */
function Order({ shown, reload }) {
  const { order, booking, buyer, entries } = shown;
  const [dialog, setDialog] = useState(/** @type {{ Component?: Function, more?: object }} */ ({}));
  /** @type {Part['open']} */
  const open = (Component, more) => () => setDialog({ Component, more });
  /** @param {string} text */
  const onDone = (text) => {
    notify(text);
    reload();
  };
  const isOpen = order.state === 'STATE_RESERVED';
  const canSend = offers(order, 'ACTION_RESEND') && (buyer?.guest || buyer?.email);
  const payout = booking.counter?.payoutDue;
  const toPay = isOpen ? order.money : order.paymentDue;
  const due = toPay
    ? { title: t.takePayment, total: toPay, isPayment: true }
    : payout && { title: t.payOut, total: payout };
  const { change } = useStore(lastOrder);
  const valid = (order.parts ?? []).filter((part) => part.remainingTicketCount).map((part) => part.booking);
  return html`
    <${PageHeader} title=${o.title(order.number)} badge=${html`<${OrderBadge} ...${order} />`} text=${when(order.createTime, houseZone())}
      back=${isAtCounter() && { href: '/counter', text: t.sell }}>
      ${(offers(order, 'ACTION_PAY') || offers(order, 'ACTION_PAY_OUT')) && html`<${SettleButton} ...${due} onClick=${open(SettleDialog, { due })} />`}
      ${offers(order, 'ACTION_BANK_TRANSFER') && html`<button class="quiet" onClick=${open(isOpen ? TransferDialog : BankTransferDialog)}>${invoiceWords.transfer}</button>`}
      ${offers(order, 'ACTION_TAKE_CREDIT') && html`<button class="quiet" onClick=${open(CreditInsteadDialog)}>${o.asCredit}</button>`}
      ${valid.length > 0 && html`<${PrintButton} all=${valid} />`}
      ${offers(order, 'ACTION_CANCEL') && html`<button class="quiet" onClick=${open(CancelDialog)}>${o.cancel}</button>`}
    <//>
    <${BalanceBar} balance=${order.balance} shown=${[order.name, ...(order.parts ?? []).map((part) => part.booking)]} />
    ${change && html`<${Card} title="${t.change}: ${exactMoney(change)}" />`}
    ${order.refundFailed && html`<${FailedRefund} payer=${order} onWriteOff=${open(WriteOffDialog)} onDone=${onDone} />`}
    ${order.unexplainedRefund && html`<${RefundQuestion} ...${shown} open=${open} />`}
    <${VoucherRefunds} refunds=${order.refunds} />
    <div class="columns booking">
      <div class="stack">
        <${Card} title=${o.items}><${Items} ...${shown} open=${open} /><//>
        <${Card} title=${b.history}><${History} booking=${booking} entries=${entries} /><//>
      </div>
      <div class="stack">
        <${Card} title=${b.buyer}>
          <div class="stack">
            <${PersonName} person=${buyer} />
            <${CustomerLink} person=${buyer} />
            ${canSend && html`<button class="quiet" onClick=${open(ResendDialog)}>${b.resend}</button>`}
          </div>
        <//>
        <${Money} ...${shown} open=${open} />
      </div>
    </div>
    ${dialog.Component && html`<${dialog.Component} ...${shown} ...${dialog.more} onDone=${onDone} onClose=${() => setDialog({})} />`}`;
}

/** @param {Part} props */
function Items({ order, events, open }) {
  const { parts = [], gifts = [], donation, donationCredited } = order;
  const canLower = offers(order, 'ACTION_CREDIT');
  const tickets = parts.map(
    ({ booking, reservation, ticketCount, amount, seriesDisplayName, status, seats = [] }, i) => html`
    <li>
      <div>
        <strong>${ticketCount} × <bdi>${events[i].displayName}</bdi></strong> ${status && status !== 'STATUS_CONFIRMED' && html`<${BookingBadge} booking=${{ status }} />`}
        <p>${describeSeats(seats).join('; ')}</p>
        <p>${when(events[i].startTime, events[i].timeZone)}${seriesDisplayName && ` · ${o.subscription(seriesDisplayName)}`}</p>
        ${(booking || reservation) && html`<a href=${inArea(booking || reservation)}>${t.showBooking}</a>`}
      </div>
      <span>${exactMoney(amount)}</span>
    </li>`,
  );
  return html`
    <ul class="order-items">
      ${tickets}
      ${gifts.map((gift) => html`<${Gift} ...${gift} onReturn=${open(LowerDialog, { gift })} />`)}
      ${
        !isFree(donation) &&
        html`
        <li>
          <div>
            <strong>${o.donation}</strong>
            ${donationCredited && html`<p>${b.credited(exactMoney(donationCredited))}</p>`}
            ${canLower && html`<p><button class="link" onClick=${open(LowerDialog)}>${o.lowerDonation}</button></p>`}
          </div>
          <span>${exactMoney(donation)}</span>
        </li>`
      }
    </ul>`;
}

/** @param {Order_GiftJson & { onReturn: () => void }} props */
function Gift({ onReturn, ...gift }) {
  const { voucher, amount, credited, returned } = gift;
  const justSold = lastOrder.value.gifts?.find((each) => each.voucher?.name === voucher?.name)?.voucher;
  return html`
    <li>
      <div>
        <strong>${voucher ? html`<a href=${inArea(voucher.name)}>${v.title(voucher.number)}</a>` : o.gift}</strong> ${returned && html`<${Badge}>${b.returned}<//>`}
        ${voucher && !returned && html`<${VoucherCode} voucher=${justSold ?? voucher} />`}
        ${credited && html`<p>${b.credited(exactMoney(credited))}</p>`}
        ${!isFree(leftOf(gift)) && html`<button class="link" onClick=${onReturn}>${o.returnGift}</button>`}
      </div>
      <span>${exactMoney(amount)}</span>
    </li>`;
}

/** @param {Part} props */
function Money({ order, open }) {
  const { spentVouchers = [], payments = [] } = order;
  const taken = payments.filter(({ method, state }) => method !== 'voucher' && state === 'STATE_TAKEN');

  return html`
    <${Card} title=${b.money}>
      <${Facts} rows=${[
        [b.total, order.total && exactMoney(order.total)],
        ...(order.refusal ? [] : spentVouchers).map(({ voucher, amount }) => [
          html`<a href=${inArea(voucher?.name)}>${v.title(voucher?.number)}</a>`,
          exactMoney(amount),
        ]),
        ...taken.map(({ method, amount }) => [methodName(method, order.wayToPay), exactMoney(amount)]),
      ]} />
      ${offers(order, 'ACTION_PRINT') && html`<${PrintLink} name=${order.name} label=${order.invoiceDueTime && invoiceWords.print} />`}
      ${offers(order, 'ACTION_CORRECT_METHOD') && html`<button class="link" onClick=${open(MethodDialog)}>${t.correctMethod}</button>`}
    <//>`;
}

/** @param {DialogProps & ShownOrder} props */
function TransferDialog({ order: { name, money }, onDone, onClose }) {
  const { values, field } = useValues({ reference: '' });
  const once = useRequestId();
  const action = async () => {
    await once({ name, bankTransfer: values }, (request) => api(COUNTER_ORDERS, 'PayOrder', request));
    onDone(invoiceWords.recorded);
  };
  return html`
    <${Confirm} title=${invoiceWords.transfer} label=${invoiceWords.record} text=${o.transferText} sums=${[[o.toPay, exactMoney(money)]]} ...${{ action, onClose }} texts=${t.problems}>
      <${TextField} label=${invoiceWords.reference} hint=${invoiceWords.referenceHint} maxlength="60" ...${field('reference')} />
    <//>`;
}

/** @param {DialogProps & ShownOrder} props */
function CancelDialog({ order: { name, parts = [] }, onDone, onClose }) {
  const action = async () =>
    onDone((await api(ORDERS, 'CancelOrder', { name })).refusal ? b.done('') : o.paidMeanwhile);
  return html`<${Confirm} isDanger title=${o.cancel} label=${o.cancel} text=${parts.some(({ reservation }) => reservation) ? o.cancelPaymentText : o.cancelText} ...${{ action, onClose }} />`;
}
