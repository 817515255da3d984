/** One order, in the office and at the counter. It has the money; its bookings have the tickets. */

import { UnlessUnanswered } from '../counter/frame.js';
import { PrintButton, PrintLink } from '../counter/print.js';
import { lastOrder } from '../counter/till.js';
import { t } from '../counter/words.js';
import { offers } from '../shared/booking-status.js';
import { html, useEffect } from '../shared/preact.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea, isAtCounter } from '../staff/area.js';
import { Confirm, useDialogs } from '../staff/dialog.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { BalanceBar } from './balance-parts.js';
import { ResendDialog, WriteOffDialog } from './booking-dialogs.js';
import { History } from './booking-history.js';
import { BookingBadge } from './booking-parts.js';
import { b } from './booking-words.js';
import { BuyerCard } from './buyer-card.js';
import { c } from './customer-words.js';
import { FailedRefund } from './failed-refunds.js';
import { t as invoiceWords } from './invoice-words.js';
import { LowerDialog, leftOf, RefundQuestion } from './order-credits.js';
import { ORDERS, OrderBadge, VoucherRefunds } from './order-parts.js';
import { o } from './order-words.js';
import { PayerDialog } from './payer-dialog.js';
import { PurchaseMembers } from './purchase-members.js';
import { REPORTS } from './report-parts.js';
import { methodName } from './report-words.js';
import { subscriptionPath } from './subscription-rows.js';
import { Verbs, WhichDialog } from './verbs.js';
import { VoucherCode } from './voucher-parts.js';
import { v } from './voucher-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Order_GiftJson, OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { BookingHistoryJson } from '@api/report/v1/report_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */
/** @import { Link } from './verbs.js' */

/** @typedef {BookingHistoryJson & { booking: BookingJson, order: OrderJson, events: EventJson[] }} ShownOrder `booking` is the order's money */
/** @typedef {ShownOrder & { open: import('../staff/dialog.js').Open }} Part */

/** @type {(name: string) => Promise<ShownOrder>} */
async function load(name) {
  const [order, history] = await Promise.all([
    api(ORDERS, 'GetOrder', { name }),
    api(REPORTS, 'GetBookingHistory', { name, includePurchase: true }),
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
  const { open, onDone, dialog } = useDialogs({ ...shown, booking: { ...booking, name: order.name } }, reload);
  const canSend = offers(order, 'ACTION_RESEND') && (buyer?.guest || buyer?.email);
  const more = [
    canSend && [b.resend, open(ResendDialog, { booking: { name: order.name, scope: { wholeNight: true } } })],
    buyer?.replaceable && hasRole('BOX_OFFICE') && [c.replace, open(PayerDialog)],
    offers(order, 'ACTION_CANCEL') && [o.cancel, open(CancelDialog)],
  ];
  /** Leads to the only tickets that allow an action, or asks which. @param {keyof typeof PATHS} action */
  const targetOf = (action) => {
    const links = linksTo(action, shown);
    return links.length > 1 ? open(WhichDialog, { links }) : links[0]?.href;
  };
  const { change } = useStore(lastOrder);
  const parts = (order.parts ?? []).filter((part) => part.remainingTicketCount).map((part) => part.booking);
  // The purchase also has the tickets that were added or exchanged since.
  const members = (order.balance?.members ?? []).filter(({ ticketCount }) => ticketCount).map(({ name }) => name);
  const valid = parts.length > 0 ? [...new Set([...parts, ...members])] : [];
  return html`
    <${PageHeader} title=${o.title(order.number)} badge=${html`<${OrderBadge} ...${order} />`} text=${when(order.createTime, houseZone())}
      back=${isAtCounter() && { href: '/counter', text: t.sell }}>
      <${Verbs} of=${order} ...${{ open, more }} change=${targetOf('ACTION_EXCHANGE_PAY_LATER')} giveBack=${targetOf('ACTION_TAKE_BACK')}
        print=${valid.length > 0 && html`<${PrintButton} all=${valid} hasPaper=${false} />`} />
    <//>
    <${BalanceBar} balance=${order.balance} />
    ${change && html`<${Card} title="${t.change}: ${exactMoney(change)}" />`}
    ${order.refundFailed && html`<${FailedRefund} payer=${order} onWriteOff=${open(WriteOffDialog)} onDone=${onDone} />`}
    ${order.unexplainedRefund && html`<${RefundQuestion} ...${shown} open=${open} />`}
    <${VoucherRefunds} refunds=${order.refunds} />
    <div class="columns booking">
      <div class="stack">
        <${Card} title=${o.items}><${Items} ...${shown} open=${open} /><//>
        <${PurchaseMembers} balance=${order.balance} shown=${[order.name, ...(order.parts ?? []).map((part) => part.booking)]} />
        <${Card} title=${b.history}><${History} booking=${booking} entries=${entries} /><//>
      </div>
      <div class="stack">
        <${BuyerCard} ...${shown} />
        <${Money} ...${shown} />
      </div>
    </div>
    ${dialog}`;
}

/** For each verb, its page for a booking and the end of its address for a subscription. */
const PATHS = {
  ACTION_EXCHANGE_PAY_LATER: { ofBooking: (name = '') => `/counter/${name}/exchange`, ofSubscription: '#change' },
  ACTION_TAKE_BACK: { ofBooking: (name = '') => `${inArea(name)}#return`, ofSubscription: '#decline' },
};

/** Returns one link for each booking or subscription of the order that allows an action. @type {(action: keyof typeof PATHS, shown: ShownOrder) => Link[]} */
function linksTo(action, { order: { parts = [] }, events }) {
  const { ofBooking, ofSubscription } = PATHS[action];
  /** @type {Map<unknown, Link>} */
  const links = new Map();
  for (const [i, part] of parts.entries()) {
    if (!offers(part, action)) continue;
    const { displayName, startTime, timeZone } = events[i];
    links.set(
      part.series ?? part,
      part.series
        ? { href: subscriptionPath(part.booking) + ofSubscription, text: o.subscription(part.seriesDisplayName) }
        : { href: ofBooking(part.booking), text: `${displayName} · ${when(startTime, timeZone)}` },
    );
  }
  return [...links.values()];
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
        <p>${seatRanges(seats).join('; ')}</p>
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

/** @param {ShownOrder} props */
function Money({ order }) {
  const { spentVouchers = [], payments = [] } = order;
  const taken = payments.filter(
    ({ method, state }) => method !== 'voucher' && method !== 'set_off' && state === 'STATE_TAKEN',
  );

  return html`
    <${Card} title=${b.money}>
      <${Facts} rows=${[
        [b.firstTotal, order.total && exactMoney(order.total)],
        [invoiceWords.buyerOrderNumber, order.balance?.buyerOrderNumber],
        ...(order.refusal ? [] : spentVouchers).map(({ voucher, amount }) => [
          html`<a href=${inArea(voucher?.name)}>${v.title(voucher?.number)}</a>`,
          exactMoney(amount),
        ]),
        ...taken.map(({ method, amount }) => [methodName(method, order.wayToPay), exactMoney(amount)]),
      ]} />
      ${offers(order, 'ACTION_PRINT') && !order.balance?.invoiced && html`<${PrintLink} name=${order.name} />`}
    <//>`;
}

/** @param {DialogProps & ShownOrder} props */
function CancelDialog({ order: { name, parts = [] }, onDone, onClose }) {
  const action = async () =>
    onDone((await api(ORDERS, 'CancelOrder', { name })).refusal ? b.done('') : o.paidMeanwhile);
  return html`<${Confirm} isDanger title=${o.cancel} label=${o.cancel} text=${parts.some(({ reservation }) => reservation) ? o.cancelPaymentText : o.cancelText} ...${{ action, onClose }} />`;
}
