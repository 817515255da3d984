/** How the staff's pages show the balance of a purchase. */

import { linesOf, standingText } from '../shared/balance.js';
import { html } from '../shared/preact.js';
import { Badge, Figures } from '../staff/layout.js';
import { day, houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { b } from './booking-words.js';
import { o } from './order-words.js';

/** @import { PurchaseBalanceJson as Balance } from '@api/booking/v1/balance_pb.js' */

const TONES = {
  STANDING_RESERVED: 'warn',
  STANDING_PAYING: 'warn',
  STANDING_TO_PAY: 'warn',
  STANDING_OWED: 'warn',
  STANDING_PAID: 'good',
  STANDING_DISPUTED: 'bad',
};

/** @param {{ balance?: Balance }} props */
export const StandingBadge = ({ balance }) =>
  standingText(balance) &&
  html`<${Badge} tone=${Reflect.get(TONES, balance?.standing ?? '')}>${standingText(balance)}<//>`;

/** Whether money has yet to move for something that was sold. @param {Balance} [balance] */
export const isOutstanding = (balance) =>
  ['STANDING_TO_PAY', 'STANDING_OWED', 'STANDING_REFUNDING'].includes(balance?.standing ?? '');

/** @param {{ name?: string, number?: string }} member a booking or an order */
export const titleOf = ({ name = '', number = '' }) => (name.startsWith('orders/') ? o.title : b.title)(number);

/** @param {Balance} balance */
function whereOwed(balance) {
  const where = { ...b.owedWhere, ...(balance.paidByTransfer && { owedAtCounter: b.byTransfer }) };
  const parts = Object.entries(where).filter(([key]) => key in balance);
  return parts
    .map(([key, text]) => (parts.length > 1 ? `${exactMoney(Reflect.get(balance, key))} ${text}` : text))
    .join(', ');
}

/** @param {{ balance?: Balance }} props */
export function BalanceBar({ balance }) {
  if (!balance?.value) return null;
  // A reservation lapses at a minute, and an invoice is due on a day.
  const deadline = balance.standing === 'STANDING_RESERVED' ? when : day;
  const dueBy = balance.payByTime && b.dueBy(deadline(balance.payByTime, houseZone()));
  const hints = {
    toPay: balance.badDebt ? b.ofItBadDebt(exactMoney(balance.badDebt)) : dueBy,
    owed: whereOwed(balance),
  };
  const figures = linesOf(balance).map(({ key, label, amount }) => ({
    label,
    value: exactMoney(amount),
    hint: Reflect.get(hints, key),
  }));
  return html`
    <section class="balance" aria-label=${b.balance} data-open=${Boolean(balance.toPay ?? balance.owed)}>
      <${Figures} figures=${figures} />
    </section>`;
}
