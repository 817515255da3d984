/** The payment of holds or a gift as one order, with the sums that the server quotes. */
import { Note, Title, Waiting } from '../shared/parts.js';
import { html, useLayoutEffect, useRef } from '../shared/preact.js';
import { explain } from '../shared/refusals.js';
import { call } from '../shared/rpc.js';
import { callPublic, user, withSession } from '../shared/session.js';
import { site } from '../shared/site.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree, nanos, shortDate, sum, translated, w } from '../shared/words.js';
import { t } from './checkout-words.js';
import { Codes, Donation, Sums } from './extra-fields.js';
import { useExtras } from './extras.js';
import { PaymentForm } from './payment-form.js';
import { adviceOn, UnansweredOrder } from './payment-status.js';
import { returnRule } from './return-rule.js';
import { shownStarts } from './shown-starts.js';
import { readAmount } from './typed-amount.js';

/** @import { HoldJson, Hold_RefusalJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Order_PartJson, OrderItemsJson, OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Wording } from './payment-form.js' */
/** @import { Placing } from './placing.js' */
/** @import { Method } from './purchase.js' */

/** @typedef {{ name: string, link: string, email?: string }} Bill `email` is for a bill without an address */

/** @type {(items: OrderItemsJson, bill?: Bill) => Promise<OrderJson>} */
const quoteOf = (items, bill) =>
  bill?.link
    ? call('order.OrderService', 'QuoteOrder', { items, bill: bill.name }, { link: bill.link })
    : withSession(() => call('order.OrderService', 'QuoteOrder', { items, bill: bill?.name }));

/** @param {EventJson} event */
export const performanceName = ({ displayName, startTime = '', timeZone }) =>
  `${translated(displayName)}, ${shortDate(startTime, timeZone)}`;

/** A hold with the prices that it has in an order. @type {(hold: HoldJson, quote?: OrderJson) => HoldJson} */
export function asQuoted(hold, quote) {
  const { amount = hold.total, ticketPrices = [] } = quote?.parts?.find((part) => part.hold === hold.name) ?? {};
  const priced = hold.ticketPrices?.map((own) => ({
    ...own,
    price: ticketPrices.find(({ seat }) => seat === own.seat)?.price ?? own.price,
  }));
  return { ...hold, total: amount, ticketPrices: priced };
}

/** @type {(events: EventJson[], parts?: Order_PartJson[]) => string} without `parts`, for single tickets */
function returnRules(events, parts) {
  // A bill can have a subscription's date and a single ticket for one event.
  const rules = events.map((event) => {
    const own = parts?.filter((part) => part.event === event.name) ?? [{}];
    return [...new Set(own.map(({ returnTerms }) => returnRule(event, returnTerms)))].join(' ');
  });
  const namesWith = (rule = '') => events.flatMap((event, i) => (rules[i] === rule ? performanceName(event) : []));
  return new Set(rules).size < 2
    ? rules[0]
    : [...new Set(rules)].map((rule) => `\n${namesWith(rule).join('; ')}: ${rule}`).join('');
}

/**
 * @param {object} props
 * @param {Placing} props.placing
 * @param {HoldJson[]} [props.holds]
 * @param {EventJson[]} [props.events] theirs
 * @param {OrderItemsJson} [props.more] further items, which the buyer cannot change here
 * @param {Bill} [props.bill] `holds` then stand for its reservations, which `more` names
 * @param {string} [props.giftTerms] follows the rules for returning tickets
 * @param {Wording} [props.wording]
 * @param {(method: Method) => void} [props.onBook] pays a single hold without an order, where that is enough
 * @param {(quote?: OrderJson) => void} [props.onQuote] a single hold that needs no order has no quote
 * @param {boolean} [props.isBooking] that payment is under way
 * @param {Hold_RefusalJson} [props.bookingRefusal] why that payment has failed
 * @param {unknown} [props.children] what is known about it
 */
export function OrderForm({
  placing,
  holds = [],
  events = [],
  more,
  bill,
  giftTerms = '',
  wording,
  onBook,
  onQuote,
  isBooking,
  bookingRefusal,
  children,
}) {
  const kept = useExtras();
  const listed = sum([...holds.map(({ total = {} }) => total), ...(more?.gifts ?? [])]);
  const hasTickets = holds.length > 0;
  const takesVouchers = hasTickets && !isFree(listed);
  const vouchers = (takesVouchers && kept.vouchers) || [];
  const exchange = hasTickets && !bill ? kept.exchange : undefined;
  const takesDonation = hasTickets && !exchange && site.house.donationPurpose;
  const donation = readAmount((takesDonation && kept.donation?.trim()) || '0', listed.currencyCode);
  const items = {
    holds: holds.map(({ name = '' }) => name),
    voucherCodes: vouchers.map(({ code }) => code),
    donation: isFree(donation) ? undefined : donation,
    exchange: exchange?.booking,
    exchangeSeats: exchange?.seats,
    makeUp: exchange?.makeUp,
    ...more,
  };
  const isPlain = onBook && !exchange && !items.donation && vouchers.length === 0;
  const inputs = [
    JSON.stringify([items, listed, holds.map(({ ticketPrices }) => ticketPrices)]),
    useStore(user)?.name,
    placing.refusal,
  ];
  const loaded = useLoaded(async () => (isPlain ? undefined : quoteOf(items, bill)), inputs);
  // The last sums stay while the next load, and with them a typed card.
  const last = useRef(/** @type {OrderJson | undefined} */ (undefined));
  last.current = isPlain || loaded.error ? undefined : (loaded.value ?? last.current);
  const quote = last.current;
  const due = quote?.money ?? listed;
  useLayoutEffect(() => onQuote?.(quote), [quote]);
  const ticketPrices = (isPlain ? holds : (quote?.parts ?? [])).flatMap((each) => each.ticketPrices ?? []);

  const voucherTotal = useRef(/** @type {number | undefined} */ (undefined));
  /** @type {(method: Method, paysFirst?: boolean) => void} */
  const pay = (method, paysFirst) => {
    voucherTotal.current = quote?.spentVouchers && nanos(quote.total);
    if (isPlain && !paysFirst) {
      placing.forgetRefusal();
      onBook(method);
    } else
      placing.place({
        items,
        bill: bill?.name,
        email: bill?.email,
        expectedMoney: due,
        expectedStartTimes: shownStarts(events),
        ...method,
      });
  };
  const isOrdering = Boolean(isBooking || placing.sent);
  const tryCode = (code = '') => quoteOf({ ...items, voucherCodes: [...items.voucherCodes, code] }, bill);
  const extras = html`
    ${takesDonation && html`<${Donation} text=${kept.donation} currency=${listed.currencyCode} isValid=${Boolean(donation)} />`}
    ${(exchange || items.donation || vouchers.length > 0) && html`<${Sums} quote=${quote} vouchers=${vouchers} exchange=${exchange} />`}
    ${takesVouchers && html`<${Codes} vouchers=${vouchers} holds=${bill ? [] : holds} currency=${listed.currencyCode} tryCode=${tryCode} onChange=${placing.refresh} />`}`;
  const isPrepaid = quote?.spentVouchers || quote?.exchange;
  const words = {
    returns: isPlain || quote ? returnRules(events, quote?.parts) + giftTerms : '',
    ...(isPrepaid && { due: t.leftToPay }),
    ...(isPrepaid &&
      isFree(due) && { button: quote.spentVouchers ? t.payByVoucher : t.exchangeNow, assurance: t.covered }),
    ...wording,
  };
  // If the order costs what it did, only a voucher can have changed what is left to pay.
  const refusal =
    loaded.error ??
    (Object(placing.refusal).reason === 'PRICE_CHANGED' && voucherTotal.current === nanos(quote?.total)
      ? { reason: 'VOUCHER_SPENT' }
      : placing.refusal);
  return html`
    <${PaymentForm} hold=${{ total: due, ticketPrices }}
      wording=${words} extras=${(takesVouchers || takesDonation || exchange) && extras} mayPayFirst isByLink=${Boolean(bill)} isOrdering=${isOrdering}
      refusal=${refusal ?? bookingRefusal} isUnpriced=${!donation || !(isPlain || loaded.value)} onPay=${pay}>
      <${Unanswered} placing=${placing} />
      ${refusal ? html`<${RefusedOrder} refusal=${refusal} retry=${loaded.error && loaded.reload} />` : !placing.sent && children}
    <//>`;
}

/** @param {{ placing: Placing }} props */
const Unanswered = ({ placing: { sent, obstacle, giveUp } }) =>
  obstacle &&
  html`<${UnansweredOrder} obstacle=${obstacle} text=${sent?.request.items?.gifts && t.keepAsking} onCancel=${giveUp} />`;

/** @param {{ placing: Placing }} props in place of a page whose order is from an earlier visit */
export const ResumedOrder = ({ placing }) => html`
  <div class="narrow">
    <${Title}>${w.paying}<//>
    ${placing.obstacle ? html`<${Unanswered} placing=${placing} />` : html`<${Waiting} />`}
  </div>`;

/** @param {{ refusal: Hold_RefusalJson, retry?: () => void }} props a quote can be retried */
export function RefusedOrder({ refusal, retry }) {
  const { title } = explain(refusal);
  // Its hold may have left the basket.
  const name = refusal.metadata?.part;
  const { value: event } = useLoaded(
    async () => name && callPublic('catalog.CatalogService', 'GetEvent', { name }),
    [name],
  );
  return html`
    <${Note} title=${event ? `${performanceName(event)}: ${title}` : title}>
      <p>${!retry && t.nothingBought} ${refusal.reason !== 'PRICE_CHANGED' && adviceOn(refusal, event || undefined)}</p>
      ${retry && html`<button type="button" class="quiet" onClick=${retry}>${w.tryAgain}</button>`}
    <//>`;
}
