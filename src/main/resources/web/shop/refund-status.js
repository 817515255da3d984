/** Where the refunds of an order or of one of its bookings go. */
import { ownWords } from '../shared/own-words.js';
import { wayName } from '../shared/way-names.js';
import { money, sum, w } from '../shared/words.js';

/** @import { RefundJson } from '@api/booking/v1/booking_service_pb.js' */

export const refundWords = ownWords({
  en: {
    through: (amount = '', way = '') => `We have refunded ${amount} through ${way}.`,
    toSpentVoucher: (amount = '') => `${amount} went back to the voucher that you paid with.`,
    toOldBooking: (amount = '') => `${amount} went back to the booking of your old tickets.`,
    collect: (amount = '') => `You can collect ${amount} at the box office.`,
    settled: (amount = '') => `The box office has settled a refund of ${amount}.`,
    takeVoucher: 'Take a voucher instead',
  },
  de: {
    through: (amount = '', way = '') => `Wir haben ${amount} über ${way} erstattet.`,
    toSpentVoucher: (amount = '') => `${amount} gingen auf den Gutschein zurück, mit dem Sie bezahlt haben.`,
    toOldBooking: (amount = '') => `${amount} gingen an die Buchung Ihrer alten Karten zurück.`,
    collect: (amount = '') => `${amount} können Sie an der Theaterkasse abholen.`,
    settled: (amount = '') => `Eine Erstattung von ${amount} hat die Theaterkasse erledigt.`,
    takeVoucher: 'Stattdessen einen Gutschein nehmen',
  },
});

/** @type {(refund: RefundJson, amount: string) => string} */
function sentence({ state, method, wayToPay, spentVoucher }, amount) {
  if (state === 'STATE_PENDING') return w.refundPending(amount);
  if (state === 'STATE_FAILED') return w.refundFailed(amount);
  if (state === 'STATE_AT_COUNTER') return refundWords.collect(amount);
  if (state === 'STATE_WRITTEN_OFF') return refundWords.settled(amount);
  if (method === 'card') return wayToPay ? refundWords.through(amount, wayName(wayToPay)) : w.refunded(amount);
  if (method === 'voucher') return (spentVoucher ? refundWords.toSpentVoucher : w.toVoucher)(amount);
  return (method === 'exchange' ? refundWords.toOldBooking : refundWords.settled)(amount);
}

/** @type {(refunds?: RefundJson[]) => string[]} those that read alike are added up */
export function describeRefunds(refunds = []) {
  /** @type {Map<string, RefundJson[]>} */
  const alike = new Map();
  for (const refund of refunds.filter(({ state }) => state !== 'STATE_REPLACED')) {
    const key = sentence(refund, '');
    alike.set(key, [...(alike.get(key) ?? []), refund]);
  }
  return [...alike.values()].map((all) => sentence(all[0], money(sum(all.map(({ amount = {} }) => amount)))));
}
