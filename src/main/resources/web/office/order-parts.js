/** How lists and the page of a booking show orders and credit. */

import { COUNTER_ORDERS } from '../counter/till.js';
import { t } from '../counter/words.js';
import { lastPart } from '../shared/ids.js';
import { html } from '../shared/preact.js';
import { listSeries } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { sum } from '../shared/words.js';
import { api } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Badge, Card } from '../staff/layout.js';
import { Table, usePaged } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { StandingBadge } from './balance-parts.js';
import { PersonName } from './booking-parts.js';
import { b } from './booking-words.js';
import { OtherAddress } from './customer-field.js';
import { c } from './customer-words.js';
import { o } from './order-words.js';
import { subscriptionPath } from './subscription-rows.js';
import { VoucherCode } from './voucher-parts.js';

/** @import { RefundJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { CounterOrderJson } from '@api/order/v1/counter_order_service_pb.js' */
/** @import { FoundOrderJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

export const ORDERS = 'order.OrderService';

const TONES = { STATE_RESERVED: 'warn', STATE_CONFIRMED: 'good' };

/** @param {{ state?: string, balance?: object }} props */
export const OrderBadge = ({ state = '', balance }) =>
  state === 'STATE_CONFIRMED' && balance
    ? html`<${StandingBadge} balance=${balance} />`
    : html`<${Badge} tone=${Reflect.get(TONES, state)}>${Reflect.get(o.states, state) ?? b.statuses.STATUS_PAYING}<//>`;

/** @type {(refunds: RefundJson[], ...states: string[]) => RefundJson['amount']} */
const sumOf = (refunds, ...states) =>
  sum(refunds.filter(({ state = '' }) => states.includes(state)).map(({ amount }) => amount ?? {}));

/** Only programs still make such orders, so there is no card while there are none. @param {{ event?: string }} props */
export function OpenOrders({ event }) {
  const orders = usePaged(async (pageToken) => {
    const { orders: rows, nextPageToken } = await api(COUNTER_ORDERS, 'ListOpenOrders', { pageToken });
    return { rows, nextPageToken };
  }, []);
  const rows = orders.rows?.filter(({ order }) => !event || order?.parts?.some((part) => part.event === event));
  if (!rows?.length && !orders.more && !orders.error) return null;
  /** @type {Column<CounterOrderJson>[]} */
  const columns = [
    { title: o.order, cell: ({ order }) => order?.number },
    { title: t.customer, cell: (row) => html`<bdi>${row.customerDisplayName || row.customerEmail}</bdi>` },
    { title: t.payBy, isMinor: true, cell: ({ order }) => when(order?.expireTime, houseZone()) },
    { title: t.amount, kind: 'number', cell: ({ order }) => exactMoney(order?.money) },
  ];
  return html`
    <${Card} title=${o.open}>
      <${Table} label=${o.open} columns=${columns} ...${orders} rows=${rows} href=${(/** @type {CounterOrderJson} */ { order }) => inArea(order?.name)} />
    <//>`;
}

/** @param {FoundOrderJson} order */
const extrasOf = ({ seriesDisplayNames = [], giftCount, donation }) =>
  [
    ...seriesDisplayNames.map(o.subscription),
    giftCount && c.gifts(giftCount),
    donation && c.donation(exactMoney(donation)),
  ]
    .filter(Boolean)
    .join(' · ');

/** @param {{ orders: FoundOrderJson[], email?: string }} props with the customer's address */
export function FoundOrders({ orders, email }) {
  /** @type {(Column<FoundOrderJson> | false)[]} */
  const columns = [
    {
      title: o.order,
      cell: (order) =>
        html`<span class="booking-number">${order.number}</span><small><bdi>${extrasOf(order)}</bdi></small>`,
    },
    orders.some(({ buyer }) => buyer) && {
      title: b.buyer,
      cell: ({ buyer }) => html`<${PersonName} person=${buyer} />`,
    },
    { title: b.booked, isMinor: true, cell: ({ createTime }) => when(createTime, houseZone()) },
    { title: b.total, kind: 'number', isMinor: true, cell: ({ total }) => exactMoney(total) },
    {
      title: b.state,
      cell: (order) => html`<${OrderBadge} ...${order} /><${OtherAddress} email=${order.email} usual=${email} />`,
    },
  ];
  return html`<${Table} label=${o.orders} rows=${orders} columns=${columns} href=${(/** @type {FoundOrderJson} */ { name }) => inArea(name)} />`;
}

/** @param {{ name: string, booking: string }} props the names of the series and of one of the subscription's bookings */
export function SeriesOfPart({ name, booking }) {
  const series = useLoaded(() => listSeries(api), []).value?.find((each) => each.name === name);
  return html`<p><a href=${subscriptionPath(booking)}>${o.subscription(series?.displayName ?? lastPart(name))}</a></p>`;
}

/** @param {{ refunds?: RefundJson[] }} props a customer without an address gets the code from the clerk */
export function VoucherRefunds({ refunds = [] }) {
  const made = refunds.filter(({ voucher, state }) => voucher && state === 'STATE_MADE');
  /** @param {string} [name] */
  const amountOf = (name) =>
    exactMoney(
      sumOf(
        made.filter(({ voucher }) => voucher === name),
        'STATE_MADE',
      ),
    );
  const rows = [...new Set(made.map(({ voucher }) => voucher))].map(
    (name) =>
      html`<div class="cluster" key=${name}><a href=${inArea(name)}>${amountOf(name)}</a><${VoucherCode} voucher=${{ name }} /></div>`,
  );
  return rows.length > 0 && html`<${Card} title=${o.onVouchers}>${rows}<//>`;
}
