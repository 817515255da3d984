/** The till of this browser, and the calls that move money. */

import { lastPart, newRequestId } from '../shared/ids.js';
import { navigate } from '../shared/router.js';
import { deviceStorage, tabStorage } from '../shared/storage.js';
import { Store, useLoaded, useStore } from '../shared/store.js';
import { sum } from '../shared/words.js';
import { api, hasChangedNothing, staff } from '../staff/api.js';
import { notify } from '../staff/notice.js';
import { isSending } from '../staff/unsaved.js';
import { t } from './words.js';

/** @import { BookingJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { CustomerRecordJson } from '@api/customer/v1/customer_service_pb.js' */
/** @import { OrderItemsJson, OrderJson, VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { LostPaymentJson } from '@api/restore/v1/restore_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

/** @typedef {{ method: 'SellTickets' | 'ReserveTickets' | 'UpdateReservation' | 'PayBooking' | 'Settle' | 'CorrectKind' | 'ExchangeTickets' | 'ReturnTickets' | 'SellOrder' | 'PayOrder' | 'ReserveOrder' | 'UpdateBill' | 'ChangeSubscription' | 'DeclineSubscription', request: { requestId: string, name?: string, items?: OrderItemsJson, withoutMail?: boolean }, about?: string }} MoneyCall */
/** @typedef {BookingJson & { names?: string[], paidOut?: Money, creditNote?: string }} Sent of an order only the name, of a subscription that of its page; `names` are those of new reservations */
/** @typedef {{ quote: OrderJson, dates: EventJson[], seats: string[]}} Subscription */
/** @typedef {{ hold?: HoldJson, event?: EventJson, subscription?: Subscription, gift?: Money, donation?: Money, voucher?: VoucherJson, lost?: LostPaymentJson }} Item a hold with its event, or one of the others */

export const COUNTER = 'counter.CounterService';
export const COUNTER_ORDERS = 'order.CounterOrderService';
export const EXCHANGE = 'exchange.ExchangeService';
const TILL_KEY = 'usher-till';

/** @param {ShiftJson} shift */
export const tillOf = ({ name = '' }) => name.split('/')[1];

/** @param {ShiftJson} shift */
export const numberOf = ({ name = '' }) => Number(lastPart(name));

export const ownTill = () => deviceStorage.getItem(TILL_KEY) ?? '';

/** @param {string} till */
export const chooseTill = (till) => deviceStorage.setItem(TILL_KEY, till);

/** As it was typed, or else the words of its id. @param {ShiftJson} shift */
export const nameOfTill = (shift) =>
  shift.tillDisplayName ??
  tillOf(shift)
    .replaceAll('-', ' ')
    .replace(/\b\w/g, (letter) => letter.toUpperCase());

/** This browser's shift, as it was last read. */
export const ownShift = new Store(/** @type {ShiftJson | undefined} */ (undefined));

/** The newest shift of each till, and that of this browser's. */
export function useShifts() {
  const loaded = useLoaded(async () => {
    const { shifts = [] } = await api(COUNTER, 'ListShifts', { parent: 'tills/-' });
    ownShift.set(shifts.find((shift) => tillOf(shift) === ownTill()));
    return shifts;
  }, []);
  return { loaded, own: loaded.value && ownShift.value };
}

/**
 * A value that outlives a reload of this tab, for the user who is logged in.
 *
 * @template Value
 * @param {string} name
 */
function keptInTab(name) {
  const key = () => `usher-counter-${name}-${staff.value?.name}`;
  return {
    /** @returns {Value | null} */
    get: () => JSON.parse(tabStorage.getItem(key()) ?? 'null'),
    /** @param {Value | null} value */
    set: (value) => (value ? tabStorage.setItem(key(), JSON.stringify(value)) : tabStorage.removeItem(key())),
  };
}

/** @type {ReturnType<typeof keptInTab<MoneyCall>>} */
const unanswered = keptInTab('call');

/**
 * All of a sale that outlasts a page. A page keeps its own part in components whose key is `useSaleKey`.
 *
 * @typedef {object} Pending
 * @property {CustomerRecordJson} [customer]
 * @property {Item[]} [items] the order
 * @property {HoldJson} [terminalHold] the card may be charged already, so a reload must find the seats again
 */

/** @type {ReturnType<typeof keptInTab<Pending>>} */
const keptSale = keptInTab('sale');
const pending = new Store(keptSale.get());
pending.subscribe(keptSale.set);
staff.subscribe(() => pending.set(keptSale.get()));

/**
 * @template {keyof Pending} Key
 * @param {Key} key
 * @returns {Store<Pending[Key] | null>}
 */
function partOfSale(key) {
  const read = () => pending.value?.[key] ?? null;
  return {
    get value() {
      return read();
    },
    set: (value) => pending.set({ ...pending.value, [key]: value ?? undefined }),
    subscribe: (listener) => pending.subscribe(() => listener(read())),
  };
}

export const basket = partOfSale('items');
export const caller = partOfSale('customer');
export const terminalHold = partOfSale('terminalHold');

/** Counts the sales that have ended in this tab. */
const endedSales = new Store(0);

export const useSaleKey = () => useStore(endedSales);

/** Ends the sale that has just been recorded. An order or a card payment that still waits keeps its customer. */
export function finishSale() {
  if (!basket.value && !terminalHold.value) pending.set(null);
  endedSales.set(endedSales.value + 1);
}

/** Releases holds. One that cannot be released ends by itself. @param {(string | undefined)[]} holds */
export function release(holds) {
  for (const name of holds) if (name) api(COUNTER, 'ReleaseSeats', { name }).catch(() => {});
}

/** Gives the sale up, with its customer and its order. */
export function clearSale() {
  if (hasUnanswered()) return;
  if (basket.value) notify(t.cleared);
  release([...(toRequest(basket.value ?? []).holds ?? []), terminalHold.value?.name]);
  pending.set(null);
  finishSale();
}

/** @param {CustomerRecordJson} customer */
export function beginSale(customer) {
  if (caller.value && caller.value.name !== customer.name) clearSale();
  caller.set(customer);
  navigate('/counter');
}

/** Begins an order that a lost payment pays. @param {LostPaymentJson} lost */
export function beginResale(lost) {
  basket.set([...(basket.value ?? []).filter((item) => !item.lost), { lost }]);
  caller.set(null);
  navigate(lost.seats ? `/counter/${lost.seats[0].split('/seats/')[0]}` : '/counter/order');
}

/** @type {(items: Item[]) => OrderItemsJson} */
export function toRequest(items) {
  const donations = items.flatMap(({ donation }) => donation ?? []);
  return {
    holds: items.flatMap(
      ({ hold, subscription }) => subscription?.quote.parts?.map((part) => part.hold ?? '') ?? hold?.name ?? [],
    ),
    gifts: items.flatMap(({ gift }) => gift ?? []),
    donation: donations.length > 0 ? sum(donations) : undefined,
    voucherCodes: items.flatMap(({ voucher }) => voucher?.code ?? []),
  };
}

/** Only gifts that an invoice has left out stay in the basket. @param {OrderItemsJson} [items] */
function takeFromBasket({ holds = [], gifts = [], donation } = {}) {
  if (holds.length + gifts.length === 0 && !donation) return;
  const left = gifts.length > 0 ? [] : (basket.value ?? []).filter((item) => item.gift);
  basket.set(left.length > 0 ? left : null);
}

/** @param {Item[]} items */
export const eventsOf = (items) => items.flatMap(({ event, subscription }) => subscription?.dates ?? event ?? []);

/** What the page of an order shows only right after its payment. */
export const lastOrder = new Store(/** @type {{ gifts?: OrderJson['gifts'], change?: Money }} */ ({}));

/** While a call is unanswered and none is on its way, the counter does nothing but repeat it. */
export const hasUnanswered = () => Boolean(unanswered.get());

/** Whether the call that has no answer yet takes or pays any money. */
export const isUnansweredPayment = () =>
  ['tender', 'bankTransfer', 'lostPayment', 'asVoucher'].some((key) =>
    Reflect.get(unanswered.get()?.request ?? {}, key),
  );

/** Names the call that has no answer yet, if its page has given it a name. */
export const nameOfUnanswered = () => unanswered.get()?.about;

/**
 * Keeps the call until its outcome is known, so that it is repeated under its ID instead of being made again.
 *
 * @type {(method: MoneyCall['method'], request: object, about?: string) => Promise<Sent>} `about` names it for the clerk
 */
export function send(method, request, about) {
  if (!hasUnanswered()) unanswered.set({ method, request: { requestId: newRequestId(), ...request }, about });
  return repeatUnanswered();
}

/** @type {(call: MoneyCall) => Promise<Sent>} */
async function make({ method, request }) {
  if (method === 'ExchangeTickets') {
    const { newBooking, paidOut } = await api(EXCHANGE, method, request);
    return { ...newBooking, paidOut };
  }
  if (method === 'ReturnTickets') {
    const { credit, paidOut } = await api('booking.BookingService', method, request);
    return { name: request.name, creditNote: credit?.creditNote, paidOut };
  }
  if (method === 'ChangeSubscription' || method === 'DeclineSubscription') {
    await api('order.SeriesService', method, request);
    return { name: `${request.name}/subscription` };
  }
  if (method === 'ReserveOrder' || method === 'UpdateBill') {
    const { reservations = [] } = await api(COUNTER_ORDERS, method, request);
    const made = reservations.filter(({ booking }) => request.items?.holds?.includes(booking?.hold ?? ''));
    takeFromBasket(request.items);
    return { name: (made[0] ?? reservations[0])?.booking?.name, names: made.map(({ booking }) => booking?.name ?? '') };
  }
  if (method === 'Settle') {
    const { order, voucher } = await api(COUNTER_ORDERS, method, request);
    if (order) lastOrder.set({ gifts: order.gifts });
    return { name: voucher?.name ?? order?.name ?? request.name };
  }
  // A tab may have kept an unanswered PayOrder from the pages of an older release.
  if (method !== 'SellOrder' && method !== 'PayOrder') return api(COUNTER, method, request);
  const { name, gifts } = await api(COUNTER_ORDERS, method, request);
  takeFromBasket(request.items);
  lastOrder.set({ gifts });
  return { name };
}

/** @returns {Promise<Sent>} */
export async function repeatUnanswered() {
  isSending.set(true);
  try {
    const call = /** @type {MoneyCall} */ (unanswered.get());
    const booking = await make(call);
    unanswered.set(null);
    if (booking.hold === terminalHold.value?.name) terminalHold.set(null);
    // A call that reserves without a mail is the first of two, so its sale goes on.
    if (!call.request.withoutMail) finishSale();
    return booking;
  } catch (caught) {
    if (hasChangedNothing(caught)) unanswered.set(null);
    throw caught;
  } finally {
    isSending.set(false);
  }
}

/** @param {{ name?: string }} resource an event or a booking */
export const counterPath = ({ name }) => `/counter/${name}`;
