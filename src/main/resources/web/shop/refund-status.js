/** Tells a buyer the balance of a purchase, and where its refunds go. */
import { ownWords } from '../shared/own-words.js';
import { wayName } from '../shared/way-names.js';
import { difference, isFree, longDate, money, nanos, sum, w } from '../shared/words.js';

/** @import { Money } from '../shared/words.js' */
/** @import { PurchaseBalanceJson as Balance } from '@api/booking/v1/balance_pb.js' */
/** @import { BookingJson, RefundJson } from '@api/booking/v1/booking_service_pb.js' */

export const refundWords = ownWords({
  en: {
    unpaid: 'This purchase is not wholly paid yet.',
    toPay: (amount = '', day = '') => `Please transfer ${amount} by ${day}.`,
    paidBack: (amount = '') => `We have refunded ${amount}.`,
    alsoPaidBack: (amount = '') => `We have refunded another ${amount}.`,
    setOff: (amount = '') => `Set off with another of your purchases: ${amount}.`,
    settled: (amount = '') => `The box office has settled a refund of ${amount}.`,
    collect: (amount = '') => `You can collect ${amount} at the box office.`,
    transfer: (amount = '') => `We will refund ${amount} by bank transfer.`,
    nothingToPay: 'Nothing is left to pay.',
    toCard: (amount = '') => `We have refunded ${amount} to your card. Banks take a few days to show it.`,
    through: (amount = '', way = '') => `We have refunded ${amount} through ${way}.`,
    toSpentVoucher: (amount = '') => `We have refunded ${amount} to the voucher that you paid with.`,
    toOldBooking: (amount = '') => `${amount} went back to the booking of your old tickets.`,
    toPayer: (amount = '') => `Whoever paid gets ${amount} as credit, at their own email address.`,
    offInvoice: (amount = '') => `${amount} comes off your invoice.`,
    withheld: (amount = '') =>
      `The box office is checking an earlier refund, and will then write to you about ${amount}.`,
    checking: 'The box office is checking an earlier refund of this order.',
    credited: (amount = '') => `${amount} of it has been taken back.`,
    takeVoucher: 'Take a voucher instead',
    planned: {
      card: (amount = '') => `${amount} goes back to your card.`,
      through: (amount = '', way = '') => `${amount} goes back through ${way}.`,
      spentVoucher: (amount = '') =>
        `${amount} goes back to the voucher that you paid with. If you no longer have its code, please ask the box office.`,
      credit: (amount = '') => `You get a new voucher for ${amount}.`,
      owed: (amount = '') => `We can no longer send ${amount} back the way you paid. Please ask the box office for it.`,
      asPaid: (amount = '') => `${amount} goes back the way you first paid.`,
    },
  },
  de: {
    unpaid: 'Dieser Kauf ist noch nicht ganz bezahlt.',
    toPay: (amount = '', day = '') => `Bitte überweisen Sie ${amount} bis ${day}.`,
    paidBack: (amount = '') => `Wir haben ${amount} erstattet.`,
    alsoPaidBack: (amount = '') => `Weitere ${amount} haben wir ebenfalls erstattet.`,
    setOff: (amount = '') => `Mit einem anderen Ihrer Käufe verrechnet: ${amount}.`,
    settled: (amount = '') => `Eine Erstattung von ${amount} hat die Theaterkasse erledigt.`,
    collect: (amount = '') => `${amount} können Sie an der Theaterkasse abholen.`,
    transfer: (amount = '') => `Wir überweisen Ihnen ${amount} zurück.`,
    nothingToPay: 'Es ist nichts mehr zu zahlen.',
    toCard: (amount = '') =>
      `Wir haben ${amount} auf Ihre Zahlungskarte erstattet. Banken zeigen das nach einigen Tagen.`,
    through: (amount = '', way = '') => `Wir haben ${amount} über ${way} erstattet.`,
    toSpentVoucher: (amount = '') => `Wir haben ${amount} auf den Gutschein erstattet, mit dem Sie bezahlt haben.`,
    toOldBooking: (amount = '') => `${amount} gingen an die Buchung Ihrer alten Karten zurück.`,
    toPayer: (amount = '') => `Wer bezahlt hat, erhält ${amount} als Guthaben an die eigene E-Mail-Adresse.`,
    offInvoice: (amount = '') => `${amount} gehen von Ihrer Rechnung ab.`,
    withheld: (amount = '') =>
      `Die Theaterkasse prüft eine frühere Erstattung und schreibt Ihnen dann zu den ${amount}.`,
    checking: 'Die Theaterkasse prüft eine frühere Erstattung dieser Bestellung.',
    credited: (amount = '') => `Davon wurden ${amount} zurückgenommen.`,
    takeVoucher: 'Stattdessen einen Gutschein nehmen',
    planned: {
      card: (amount = '') => `${amount} gehen auf Ihre Zahlungskarte zurück.`,
      through: (amount = '', way = '') => `${amount} gehen über ${way} zurück.`,
      spentVoucher: (amount = '') =>
        `${amount} gehen auf den Gutschein zurück, mit dem Sie bezahlt haben. Falls Sie seinen Code nicht mehr haben, hilft die Theaterkasse.`,
      credit: (amount = '') => `Sie erhalten einen neuen Gutschein über ${amount}.`,
      owed: (amount = '') =>
        `${amount} können wir nicht mehr auf dem ursprünglichen Weg erstatten. Bitte wenden Sie sich dafür an die Theaterkasse.`,
      asPaid: (amount = '') => `${amount} gehen so zurück, wie Sie ursprünglich bezahlt haben.`,
    },
  },
});

/** @param {Balance | undefined} balance */
const byStaff = (balance) => (balance?.paidByTransfer ? refundWords.transfer : refundWords.collect);

/** @type {(refund: RefundJson, amount: string) => string} */
function sentence({ state, method, wayToPay, spentVoucher, payerElsewhere }, amount) {
  if (state === 'STATE_PENDING') return w.refundPending(amount);
  if (state === 'STATE_FAILED') return w.refundFailed(amount);
  if (state === 'STATE_WRITTEN_OFF') return refundWords.settled(amount);
  if (method === 'card') return wayToPay ? refundWords.through(amount, wayName(wayToPay)) : refundWords.toCard(amount);
  if (method === 'site') return refundWords.paidBack(amount);
  if (method === 'voucher')
    return (spentVoucher ? refundWords.toSpentVoucher : payerElsewhere ? refundWords.toPayer : w.toVoucher)(amount);
  return (method === 'exchange' ? refundWords.toOldBooking : refundWords.settled)(amount);
}

/** @type {typeof sentence} */
function plannedSentence({ state, method, wayToPay, spentVoucher, payerElsewhere }, amount) {
  const { planned } = refundWords;
  if (state === 'STATE_FAILED') return planned.owed(amount);
  if (method === 'card') return wayToPay ? planned.through(amount, wayName(wayToPay)) : planned.card(amount);
  if (method === 'voucher')
    return (spentVoucher ? planned.spentVoucher : payerElsewhere ? refundWords.toPayer : planned.credit)(amount);
  return planned.asPaid(amount);
}

/**
 * Tells the buyer of issued tickets what was paid, what has gone back, and what is open.
 *
 * @param {Balance | undefined} balance
 * @param {{ zone?: string, sayPaid?: (amount: string) => string, refunds?: string[], toldBack?: Money }} options `refunds`
 *   say where money has gone, and `toldBack` is how much of what was paid back they name
 */
function describeBalance(balance, { zone, sayPaid = w.paid, refunds = [], toldBack }) {
  const { standing, value, payByTime } = balance ?? {};
  if (standing === 'STANDING_NOTHING_TO_PAY') return [refundWords.nothingToPay];
  if (!balance || !value) return standing === 'STANDING_TO_PAY' ? [refundWords.unpaid, ...refunds] : refunds;
  /** @type {(amount: Money | undefined, sentence: (amount: string) => string) => string[]} */
  const say = (amount, sentence) => (isFree(amount) ? [] : [sentence(money(amount))]);
  const restBack = difference(balance.paidBack, toldBack);
  return [
    say(balance.paid, sayPaid),
    say(balance.setOff, refundWords.setOff),
    refunds,
    nanos(restBack) > 0 ? say(restBack, isFree(toldBack) ? refundWords.paidBack : refundWords.alsoPaidBack) : [],
    say(balance.writtenOff, refundWords.settled),
    say(balance.toPay, (amount) =>
      payByTime ? refundWords.toPay(amount, longDate(payByTime, zone)) : w.beingCharged(amount),
    ),
    say(balance.owedThroughProvider, w.refundPending),
    say(balance.owedToVoucher, w.refundPending),
    say(balance.owedBySite, w.refundPending),
    say(balance.owedAfterFailure, w.refundFailed),
    say(balance.owedAtCounter, byStaff(balance)),
  ].flat();
}

/**
 * Words the balance of a booking's or order's purchase, and says where its own refunds have gone.
 *
 * @param {Pick<BookingJson, 'balance' | 'refunds' | 'orderRefunds' | 'dispute'>} member
 * @param {Parameters<typeof describeBalance>[1]} options
 * @returns {string[]}
 */
export function describePurchase({ balance, refunds = [], orderRefunds = refunds, dispute }, options) {
  /** @param {RefundJson} refund */
  const addsToBalance = ({ state, method, withheld }) =>
    withheld || (state === 'STATE_MADE' && (method === 'card' || method === 'voucher'));
  const told = balance?.value
    ? orderRefunds.filter(addsToBalance)
    : orderRefunds.filter(({ method }) => method !== 'set_off');
  const toldBack = sum(told.flatMap(({ withheld, amount }) => (withheld ? [] : (amount ?? []))));
  return describeBalance(balance, { ...options, toldBack, refunds: describe(told, sentence, balance) }).concat(
    Reflect.get(w.disputes, dispute ?? '') ?? [],
  );
}

/** @type {(shares?: RefundJson[], balance?: Balance) => string[]} of a return that is not made yet */
export const describeShares = (shares, balance) => describe(shares, plannedSentence, balance);

/** @type {(refunds: RefundJson[] | undefined, say: typeof sentence, balance?: Balance) => string[]} those that read alike are added up */
function describe(refunds, say, balance) {
  /** @type {Map<string, RefundJson[]>} */
  const alike = new Map();
  /** @type {typeof say} */
  const sayAny = (refund, amount) =>
    refund.offInvoice || refund.method === 'set_off'
      ? refundWords.offInvoice(amount)
      : refund.withheld
        ? refundWords.withheld(amount)
        : refund.state === 'STATE_AT_COUNTER'
          ? byStaff(balance)(amount)
          : say(refund, amount);
  for (const refund of (refunds ?? []).filter(
    (each) => each.state !== 'STATE_REPLACED' || each.offInvoice || each.withheld,
  )) {
    const key = sayAny(refund, '');
    alike.set(key, [...(alike.get(key) ?? []), refund]);
  }
  return [...alike.values()].map((all) => sayAny(all[0], money(sum(all.map(({ amount = {} }) => amount)))));
}
