/** What has become of a booking, an order, a subscription or a voucher since its page was read. See `useOvertaken`. */
import { statusOf } from '../shared/booking-status.js';
import { ownWords } from '../shared/own-words.js';
import { SERIES } from '../shared/series.js';
import { api } from '../staff/api.js';
import { exactMoney } from './amounts.js';
import { b } from './booking-words.js';
import { loadNight } from './night.js';
import { o } from './order-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { OrderJson, VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { SubscriptionJson } from '@api/order/v1/series_service_pb.js' */
/** @import { News } from '../staff/overtaken.js' */

const t = ownWords({
  en: {
    paid: 'The reservation has been settled, and has its tickets.',
    state: (state = '') => `Its status is now “${state}”.`,
    seats: (count = 0) => `The seats have changed. Their number is now ${count}.`,
    reservation: 'The reservation has been edited.',
    subscription: 'The subscription has changed.',
    voucher: (balance = '') => `The voucher’s balance is now ${balance}.`,
  },
  de: {
    paid: 'Die Reservierung wurde abgerechnet und hat ihre Karten.',
    state: (state = '') => `Der Status ist jetzt „${state}“.`,
    seats: (count = 0) => `Die Plätze haben sich geändert, es sind jetzt ${count}.`,
    reservation: 'Die Reservierung wurde bearbeitet.',
    subscription: 'Das Abo hat sich geändert.',
    voucher: (balance = '') => `Das Guthaben des Gutscheins ist jetzt ${balance}.`,
  },
});

/** @type {(one: unknown, other: unknown) => boolean} */
const differ = (one, other) => JSON.stringify(one) !== JSON.stringify(other);

/** A changed balance is no news, since the dialogs that move money show the new one. @type {(shown: BookingJson, now: BookingJson) => string | false} */
function changeOf(shown, now) {
  if (shown.state === 'STATE_RESERVED' && now.state === 'STATE_CONFIRMED') return t.paid;
  if (shown.state !== now.state) return t.state(Reflect.get(b.statuses, statusOf(now)));
  return differ(shown.seats, now.seats) && t.seats(now.seats?.length);
}

/** @type {(night: BookingJson) => News} */
export const newsOfNight = (night) => async () => changeOf(night, await loadNight(night.name));

/** @type {(reservation: BookingJson) => News} */
export const newsOfReservation = (reservation) => async () => {
  const now = await api('booking.BookingService', 'GetBooking', { name: reservation.name });
  return changeOf(reservation, now) || (now.counter?.etag !== reservation.counter?.etag && t.reservation);
};

/** @type {(order: OrderJson) => News} */
export const newsOfOrder = (order) => async () => {
  const { state = '' } = await api('order.OrderService', 'GetOrder', { name: order.name });
  return state !== order.state && t.state(Reflect.get(o.states, state));
};

/** @type {(name: string, subscription: SubscriptionJson) => News} */
export const newsOfSubscription = (name, subscription) => async () =>
  (await api(SERIES, 'GetSubscription', { name, allowEnded: true })).etag !== subscription.etag && t.subscription;

/** @type {(voucher: VoucherJson) => News} */
export const newsOfVoucher = (shown) => async () => {
  const { voucher = {} } = await api('order.VoucherService', 'GetVoucherHistory', { name: shown.name });
  return differ(shown.balance, voucher.balance) && t.voucher(exactMoney(voucher.balance));
};
