/** What the pages say about an order. Each sentence repeats a state that the server reported. */
import { site } from '../shared/site.js';
import { wayName } from '../shared/way-names.js';
import { isFree, money, nanos, w } from '../shared/words.js';
import { t } from './order-words.js';
import { describePurchase, refundWords } from './refund-status.js';

/** @import { Order_PartJson, OrderJson } from '@api/order/v1/order_service_pb.js' */

/** @type {(order: OrderJson) => keyof typeof t.stages} */
export function stageOf({ state }) {
  if (state === 'STATE_CONFIRMED') return 'confirmed';
  if (state === 'STATE_COMMITTED') return 'finishing';
  if (state === 'STATE_RESERVED') return 'atCounter';
  return state === 'STATE_CANCELLED' || state === 'STATE_PAYMENT_FAILED' ? 'ended' : 'paying';
}

/** @type {(order: OrderJson) => Order_PartJson | undefined} buyers know an order of one part as that booking */
export const solePart = ({ parts = [], gifts }) => (parts.length === 1 && !gifts ? parts[0] : undefined);

/** @type {(order: OrderJson) => string | undefined} */
export const numberOf = (order) => solePart(order)?.bookingNumber ?? order.number;

/** @type {(order: OrderJson) => boolean} an exchange continues the purchase of its old tickets */
const hasEarlierPayments = ({ name, balance }) => (balance?.purchase ?? name) !== name;

/** @type {(order: OrderJson) => string} what was paid, what has gone back, and what is open */
export function describeOrderMoney(order) {
  const stage = stageOf(order);
  if (stage === 'finishing') return t.finishing;
  if (stage === 'paying' || stage === 'atCounter') return '';
  const card = order.payments?.find(({ method }) => method === 'card');
  if (stage === 'ended' && card?.state !== 'STATE_TAKEN')
    return card?.state === 'STATE_RELEASING' ? t.releasing : t.nothingReceived;
  const way = wayName(order.wayToPay);
  /** @param {string} paid with vouchers, and with what was paid for exchanged tickets */
  const sayPaid = (paid) => {
    if (stage === 'ended') return t.paidLate(paid);
    if (hasEarlierPayments(order)) return t.paidInAll(paid);
    if (isFree(order.money)) return `${w.paid(paid)} ${t.noMoneyNeeded}`;
    if (!way) return w.paid(paid);
    return nanos(order.money) === nanos(order.balance?.paid)
      ? t.paidWith(paid, way)
      : `${w.paid(paid)} ${t.partWith(money(order.money), way)}`;
  };
  return describePurchase(order, { sayPaid, zone: site.house.timeZone })
    .concat(order.unexplainedRefund ? refundWords.checking : [])
    .join(' ');
}
