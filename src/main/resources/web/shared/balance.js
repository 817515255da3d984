/**
 * Puts the server's balance of a purchase into words, and adds nothing up. A reader who may not see the payer has only
 * its `standing`. An older node's answer has no balance at all.
 */
import { ownWords } from './own-words.js';
import { dateAndTime, isFree, money, w } from './words.js';

/** @import { PurchaseBalanceJson as Balance } from '@api/booking/v1/balance_pb.js' */
/** @import { Money } from './words.js' */

export const balanceWords = ownWords({
  en: {
    standings: {
      STANDING_RESERVED: 'Reserved',
      STANDING_PAYING: 'Payment under way',
      STANDING_TO_PAY: 'To pay',
      STANDING_OWED: 'Owed',
      STANDING_REFUNDING: 'Refund under way',
      STANDING_PAID: 'Paid',
      STANDING_PAID_BACK: 'Paid back',
      STANDING_NOTHING_TO_PAY: 'Nothing to pay',
      STANDING_DISPUTED: 'Disputed',
    },
    lines: {
      value: 'Value',
      paid: 'Paid',
      setOff: 'Set off with another purchase',
      paidBack: 'Paid back',
      writtenOff: 'Written off',
      chargedBack: 'Taken back by the bank',
      uncredited: 'Gone back without a credit',
      toPay: 'To pay',
      owed: 'Owed to the buyer',
    },
    covers: 'These sums also cover:',
    unpaid: 'This purchase is not wholly paid yet. Its invoice names the sum and the account.',
    transfer: (amount = '', time = '') =>
      `Please transfer ${amount} by ${time}. The invoice in the PDF names the account.`,
    paidBack: (amount = '') => `We have refunded ${amount}.`,
    setOff: (amount = '') => `Set off with another of your purchases: ${amount}.`,
    settled: (amount = '') => `The box office has settled a refund of ${amount}.`,
    collect: (amount = '') => `You can collect ${amount} at the box office.`,
  },
  de: {
    standings: {
      STANDING_RESERVED: 'Reserviert',
      STANDING_PAYING: 'Zahlung läuft',
      STANDING_TO_PAY: 'Zu zahlen',
      STANDING_OWED: 'Zu erstatten',
      STANDING_REFUNDING: 'Erstattung läuft',
      STANDING_PAID: 'Bezahlt',
      STANDING_PAID_BACK: 'Zurückgezahlt',
      STANDING_NOTHING_TO_PAY: 'Nichts zu zahlen',
      STANDING_DISPUTED: 'Angefochten',
    },
    lines: {
      value: 'Wert',
      paid: 'Bezahlt',
      setOff: 'Mit einem anderen Kauf verrechnet',
      paidBack: 'Zurückgezahlt',
      writtenOff: 'Ausgebucht',
      chargedBack: 'Von der Bank zurückgeholt',
      uncredited: 'Ohne Gutschrift zurückgegangen',
      toPay: 'Zu zahlen',
      owed: 'Zu erstatten',
    },
    covers: 'Diese Beträge umfassen auch:',
    unpaid: 'Dieser Kauf ist noch nicht ganz bezahlt. Die Rechnung nennt Betrag und Konto.',
    transfer: (amount = '', time = '') =>
      `Bitte überweisen Sie ${amount} bis ${time}. Das Konto steht auf der Rechnung im PDF.`,
    paidBack: (amount = '') => `Wir haben ${amount} erstattet.`,
    setOff: (amount = '') => `Mit einem anderen Ihrer Käufe verrechnet: ${amount}.`,
    settled: (amount = '') => `Eine Erstattung von ${amount} hat die Theaterkasse erledigt.`,
    collect: (amount = '') => `${amount} können Sie an der Theaterkasse abholen.`,
  },
});

/** @type {(balance?: Balance) => string | undefined} */
export const standingText = (balance) => Reflect.get(balanceWords.standings, balance?.standing ?? '');

/** Returns the amounts that a balance has, in the order of its equation. @type {(balance?: Balance) => { key: string, label: string, amount: Money }[]} */
export const linesOf = (balance = {}) =>
  Object.entries(balanceWords.lines)
    .map(([key, label]) => ({ key, label, amount: Reflect.get(balance, key) }))
    .filter(({ amount }) => amount);

/**
 * Tells the buyer of issued tickets what was paid, what has gone back, and what is open.
 *
 * @param {Balance | undefined} balance
 * @param {{ zone?: string, sayPaid?: (amount: string) => string, refunds?: string[] }} options `refunds` say where money has gone
 */
export function describeBalance(balance, { zone, sayPaid = w.paid, refunds = [] }) {
  const { standing, value, payByTime } = balance ?? {};
  const word = standingText(balance);
  if (!balance || !value || standing === 'STANDING_NOTHING_TO_PAY')
    return word ? [standing === 'STANDING_TO_PAY' ? balanceWords.unpaid : `${word}.`, ...refunds] : refunds;
  /** @type {(amount: Money | undefined, sentence: (amount: string) => string) => string[]} */
  const say = (amount, sentence) => (isFree(amount) ? [] : [sentence(money(amount))]);
  return [
    say(balance.paid, sayPaid),
    say(balance.setOff, balanceWords.setOff),
    say(balance.paidBack, balanceWords.paidBack),
    refunds,
    say(balance.writtenOff, balanceWords.settled),
    say(balance.toPay, (amount) =>
      payByTime ? balanceWords.transfer(amount, dateAndTime(payByTime, zone)) : w.beingCharged(amount),
    ),
    say(balance.owedThroughProvider, w.refundPending),
    say(balance.owedToVoucher, w.refundPending),
    say(balance.owedAfterFailure, w.refundFailed),
    say(balance.owedAtCounter, balanceWords.collect),
  ].flat();
}
