/** What the basket has: single holds, and subscriptions with all their holds at the price that the server quotes. */
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, price, translated, w } from '../shared/words.js';
import { eventOf, withOthers } from './holds.js';
import { performanceName } from './order-form.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */

/** @typedef {{ hold: HoldJson, sale: Sale }} Part */
/** @typedef {{ quote?: OrderJson, refusal?: Error }} Quoted */
/** @typedef {Part & Quoted & { name?: string, title: string, parts: Part[] }} Item `hold` and `sale` are those of its first part */

const MAX_PARTS = 32;

/** One order has one currency, and one hold of each event. @param {Item[]} items */
export function together(items) {
  /** @type {Item[]} */
  const taken = [];
  for (const item of items) {
    const parts = [...taken, item].flatMap((each) => each.parts);
    const isPayable = parts.every(
      ({ hold }) => hold.state !== 'STATE_PAYING' && hold.total?.currencyCode === item.hold.total?.currencyCode,
    );
    if (isPayable && !item.refusal && parts.length <= Math.min(MAX_PARTS, new Set(parts.map(({ sale }) => sale)).size))
      taken.push(item);
  }
  return taken;
}

/** @param {HoldJson[]} holds `items` is set once all has loaded: subscriptions first, and by date */
export function useItems(holds) {
  const [sales] = useState(/** @type {Map<string, Sale>} */ (new Map()));
  const [quotes] = useState(/** @type {Map<string, Quoted>} */ (new Map()));
  const keyOf = (/** @type {HoldJson[]} */ some) => some.map(({ name, state }) => [name, state]).join();
  const groups = holds.filter((hold) => hold === withOthers(hold, holds)[0]).map((hold) => withOthers(hold, holds));
  const unquoted = groups.filter(
    (group) => group[0].series && group[0].state !== 'STATE_PAYING' && !quotes.has(keyOf(group)),
  );
  const unread = [...new Set(holds.map(eventOf))].filter((name) => !sales.has(name));
  const { error, reload } = useLoaded(async () => {
    for (const name of unread) sales.set(name, await new Sale(name, { isLive: false, hasPublicEvent: true }).ready);
    for (const group of unquoted) quotes.set(keyOf(group), await quoteOf(group));
  }, [keyOf(holds)]);
  if (unread.length + unquoted.length > 0) return { error, reload };

  /** @type {(a: Part, b: Part) => number} */
  const byStart = (a, b) => Date.parse(a.sale.event.startTime ?? '') - Date.parse(b.sale.event.startTime ?? '');
  /** @type {Item[]} */
  const items = groups.map((group) => {
    const { quote, refusal } = quotes.get(keyOf(group)) ?? {};
    const parts = group
      .map((hold) => ({
        hold: { ...hold, total: quote?.parts?.find((part) => part.hold === hold.name)?.amount ?? hold.total },
        sale: /** @type {Sale} */ (sales.get(eventOf(hold))),
      }))
      .sort(byStart);
    const [{ hold, sale }] = parts;
    const title = hold.series
      ? translated(quote?.parts?.[0].seriesDisplayName) || w.subscription
      : performanceName(sale.event);
    return { name: hold.series ?? hold.name, title, hold, sale, parts, quote, refusal };
  });
  return { items: items.sort((a, b) => Number(!a.hold.series) - Number(!b.hold.series) || byStart(a, b)), reload };
}

/** @type {(holds: HoldJson[]) => Promise<Quoted>} */
const quoteOf = (holds) =>
  call('order.OrderService', 'QuoteOrder', { items: { holds: holds.map(({ name = '' }) => name) } }).then(
    (quote) => ({ quote }),
    (refusal) =>
      ['failed_precondition', 'invalid_argument', 'not_found', 'aborted'].includes(refusal.code)
        ? { refusal }
        : Promise.reject(refusal),
  );

/** @param {Item & { isLocked: boolean, onRemove: () => void }} props */
export function Subscription({ title, hold: { ticketPrices = [] }, parts, quote, isLocked, onRemove }) {
  const seats = parts.map(({ hold, sale }) => describeSeats(sale.seatsOf(hold.seats ?? [])).join('; '));
  const isSame = new Set(seats).size === 1;
  return html`
    <div class="basket-part">
      <header>
        <h2><bdi>${title}</bdi></h2>
        <button class="remove" disabled=${isLocked} aria-label=${w.remove(title)} onClick=${onRemove}>×</button>
      </header>
      <ul class="facts">${parts.map(({ sale }, i) => html`<li>${performanceName(sale.event)}${!isSame && ` · ${seats[i]}`}</li>`)}</ul>
      <ul class="kinds"><li>
        <span>${w.subscription}${isSame && `: ${seats[0]}`}</span><span>${price(quote?.total)}</span>
        <small>${ticketPrices.map(({ kindDisplayName }) => translated(kindDisplayName) || w.fullPrice).join(', ')}</small>
      </li></ul>
    </div>`;
}
