/** The till of this browser, and the calls that move money. */
import { lastPart, newRequestId } from '../shared/ids.js';
import { Store, useLoaded } from '../shared/store.js';
import { api, staff } from '../staff/api.js';

/** @import { BookingJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { OrderJson, VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { SubscriberJson } from '@api/order/v1/series_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */
/** @import { Money } from '../shared/words.js' */

/** @typedef {{ method: 'SellTickets' | 'ReserveTickets' | 'UpdateReservation' | 'PayBooking' | 'RecordPayout' | 'CorrectKind' | 'ExchangeTickets' | 'SellOrder' | 'PayOrder', request: object }} MoneyCall */
/** @typedef {{ quote: OrderJson, dates: EventJson[], seats: string[], subscriber?: SubscriberJson }} Subscription */
/** @typedef {{ hold?: HoldJson, event?: EventJson, subscription?: Subscription, gift?: Money, donation?: Money, voucher?: VoucherJson }} Item a hold with its event, or one of the others */

export const COUNTER = 'counter.CounterService';
export const COUNTER_ORDERS = 'order.CounterOrderService';
export const EXCHANGE = 'exchange.ExchangeService';
const TILL_KEY = 'usher-till';
/** Only these say that the request has changed nothing, also in an earlier attempt. */
const REFUSALS = ['invalid_argument', 'failed_precondition', 'aborted', 'not_found', 'already_exists'];
const REFUSED_AS_FULL = ['GROUP_FULL', 'DIRECTORY_FULL'];

/** @param {ShiftJson} shift */
export const tillOf = ({ name = '' }) => name.split('/')[1];

/** @param {ShiftJson} shift */
export const numberOf = ({ name = '' }) => Number(lastPart(name));

export const ownTill = () => localStorage.getItem(TILL_KEY) ?? '';

/** @param {string} till */
export const chooseTill = (till) => localStorage.setItem(TILL_KEY, till);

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
    get: () => JSON.parse(sessionStorage.getItem(key()) ?? 'null'),
    /** @param {Value | null} value */
    set: (value) => (value ? sessionStorage.setItem(key(), JSON.stringify(value)) : sessionStorage.removeItem(key())),
  };
}

/** @type {ReturnType<typeof keptInTab<MoneyCall>>} */
const unanswered = keptInTab('call');

/**
 * The card may be charged already, so a reload must find the seats again.
 *
 * @type {ReturnType<typeof keptInTab<HoldJson>>}
 */
export const terminalHold = keptInTab('hold');

/** @type {ReturnType<typeof keptInTab<Item[]>>} the next order */
export const basket = keptInTab('basket');

/** @param {Item[]} items */
export const eventsOf = (items) => items.flatMap(({ event, subscription }) => subscription?.dates ?? event ?? []);

/** What the page of an order shows only right after its payment. */
export const lastOrder = new Store(/** @type {{ gifts?: OrderJson['gifts'], change?: Money }} */ ({}));

/** Whether a call is on its way. If none is and one is unanswered, the counter does nothing but repeat it. */
export const isSending = new Store(false);

export const hasUnanswered = () => Boolean(unanswered.get());

/**
 * Keeps the call until its outcome is known, so that it is repeated under its ID instead of being made again.
 *
 * @type {(method: MoneyCall['method'], request: object) => Promise<BookingJson>}
 */
export function send(method, request) {
  if (!hasUnanswered()) unanswered.set({ method, request: { ...request, requestId: newRequestId() } });
  return repeatUnanswered();
}

/** @type {(call: MoneyCall) => Promise<BookingJson>} of an order only the name */
async function make({ method, request }) {
  if (method === 'ExchangeTickets') return (await api(EXCHANGE, method, request)).newBooking ?? {};
  if (method !== 'SellOrder' && method !== 'PayOrder') return api(COUNTER, method, request);
  const { name, gifts } = await api(COUNTER_ORDERS, method, request);
  if (method === 'SellOrder') basket.set(null);
  lastOrder.set({ gifts });
  return { name };
}

/** @returns {Promise<BookingJson>} */
export async function repeatUnanswered() {
  isSending.set(true);
  try {
    const booking = await make(/** @type {MoneyCall} */ (unanswered.get()));
    unanswered.set(null);
    if (booking.hold === terminalHold.get()?.name) terminalHold.set(null);
    return booking;
  } catch (caught) {
    const { code, reason } = /** @type {CallError} */ (caught);
    if (REFUSALS.includes(code) || REFUSED_AS_FULL.includes(reason)) unanswered.set(null);
    throw caught;
  } finally {
    isSending.set(false);
  }
}

/** @param {{ name?: string }} resource an event or a booking */
export const counterPath = ({ name }) => `/counter/${name}`;
