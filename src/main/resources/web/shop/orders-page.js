/** The buyer's credit and orders. */
import { standingText } from '../shared/balance.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { user, withSession } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { dayOfMonth, isFree, monthName, price, w } from '../shared/words.js';
import { numberOf, stageOf } from './order-status.js';
import { t } from './order-words.js';
import { Voucher } from './vouchers.js';

/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */

const load = () =>
  withSession(() => Promise.all([call('order.OrderService', 'ListCredit'), call('order.OrderService', 'ListOrders')]));

export function OrdersPage() {
  const { value, error, reload } = useLoaded(load, [useStore(user)?.name]);
  const [{ vouchers = [] }, { orders = [] }] = value ?? [{}, {}];
  return html`
    <div class="narrow bookings">
      <${Title}>${w.ordersAndCredit}<//>
      ${!value && html`<${error ? Refusal : Waiting} error=${error} retry=${reload} />`}
      <div class="credit">${vouchers.map((voucher) => html`<${Voucher} key=${voucher.name} voucher=${voucher} />`)}</div>
      ${orders.length > 0 && html`<ul class="programme">${orders.map((order) => html`<li key=${order.name}><${OrderLink} order=${order} /></li>`)}</ul>`}
      ${value && orders.length === 0 && html`<p class="empty">${t.noOrders}</p>`}
      <p class="actions"><a href="/bookings">${w.myTickets}</a><a href="/vouchers">${t.vouchers}</a></p>
    </div>`;
}

/** @param {{ order: OrderJson }} props */
function OrderLink({ order }) {
  const { name, createTime = '', parts = [], gifts, donation, total } = order;
  const count = parts.reduce((all, { ticketCount = 0 }) => all + ticketCount, 0);
  const goods = [count > 0 ? w.tickets(count) : '', gifts ? t.gift : '', isFree(donation) ? '' : t.donation];
  return html`
    <a href="/${name}">
      <time datetime=${createTime}><b>${dayOfMonth(createTime)}</b><span>${monthName(createTime)}</span></time>
      <span class="what"><strong>${goods.filter(Boolean).join(' · ')}</strong><span>${numberOf(order)}</span></span>
      <span class="price">${(stageOf(order) === 'confirmed' && standingText(order.balance)) || t.stages[stageOf(order)]}<small>${price(total)}</small></span>
    </a>`;
}
