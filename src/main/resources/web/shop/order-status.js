/** What the pages say about an order. Each sentence repeats a state that the server reported. */
import { wayName } from '../shared/way-names.js';
import { isFree, money, w } from '../shared/words.js';
import { t } from './order-words.js';
import { describeRefunds, refundWords } from './refund-status.js';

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

/** @param {OrderJson} order */
function describePayment(order) {
  const stage = stageOf(order);
  if (stage === 'finishing') return t.finishing;
  if (order.invoiceDueTime)
    return order.paymentDue ? refundWords.leftToPay(money(order.paymentDue)) : refundWords.nothingToPay;
  if (stage === 'confirmed') {
    const way = wayName(order.wayToPay);
    return isFree(order.money)
      ? t.noMoneyNeeded
      : way
        ? t.paidWith(money(order.money), way)
        : w.paid(money(order.money));
  }
  if (stage !== 'ended') return '';
  const { state, amount } = order.payments?.find(({ method }) => method === 'card') ?? {};
  if (state === 'STATE_TAKEN') return t.paidLate(money(amount));
  return state === 'STATE_RELEASING' ? t.releasing : t.nothingReceived;
}

/** @type {(order: OrderJson) => string} what was paid, and what has gone back */
export function describeOrderMoney(order) {
  const refunds = describeRefunds(order.refunds);
  return [
    describePayment(order),
    ...refunds,
    order.unexplainedRefund && refundWords.checking,
    Reflect.get(w.disputes, order.dispute ?? ''),
  ]
    .filter(Boolean)
    .join(' ');
}
