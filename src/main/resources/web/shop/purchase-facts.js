/** What few buyers need, and pages therefore load late: how to transfer an open sum, and what else a purchase has. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { longDate, money, shortDate, translated, w } from '../shared/words.js';
import { eventOf } from './holds.js';
import { refundWords } from './refund-status.js';

/** @import { PurchaseBalance_MemberJson } from '@api/booking/v1/balance_pb.js' */
/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/** @typedef {Pick<BookingJson, 'balance' | 'number' | 'receipts'>} Member a booking or an order */

const t = ownWords({
  en: {
    toPay: 'Still to pay',
    reference: (reference = '') => `Give the reference ${reference}.`,
    account: 'Our account:',
    noAccount: 'Ask the box office for our bank details, or pay there.',
    covers: 'These sums also cover:',
    exchanged: 'Exchanged',
    stillValid: (tickets = '', number = '') => `Still valid: ${tickets} of booking ${number}.`,
  },
  de: {
    toPay: 'Noch zu zahlen',
    reference: (reference = '') => `Der Verwendungszweck ist ${reference}.`,
    account: 'Unser Konto:',
    noAccount: 'Unsere Bankverbindung erfahren Sie an der Theaterkasse. Sie können auch dort zahlen.',
    covers: 'Diese Beträge umfassen auch:',
    exchanged: 'Umgetauscht',
    stillValid: (tickets = '', number = '') => `Weiterhin gültig: ${tickets} der Buchung ${number}.`,
  },
});

/** @param {Member} member */
const awaitsTransfer = ({ balance }) => balance?.standing === 'STANDING_TO_PAY' && Boolean(balance.payByTime);

/** A purchase with one member is paid under the number of its invoice, or of the order. @param {Member} member */
const referenceOf = ({ balance, receipts, number }) =>
  t.reference(balance?.reference ?? receipts?.[0].number ?? number);

/** If the account cannot be read, the buyer is sent to the box office. */
function BankAccount() {
  const { value, error } = useLoaded(
    () => call('house.HouseService', 'GetHouse', { allowStale: true, omitTexts: true }),
    [],
  );
  const account = value?.bankAccount;
  return html`<p class="lines">${account ? html`${t.account} <bdi>${account}</bdi>` : (value || error) && t.noAccount}</p>`;
}

/** @param {PurchaseBalance_MemberJson} member */
function OtherBooking({ number, eventDisplayName, startTime, timeZone, status, ticketCount }) {
  const state = ticketCount ? w.tickets(ticketCount) : status === 'STATUS_EXCHANGED' ? t.exchanged : w.cancelled;
  return html`<li>${startTime && html`<bdi>${translated(eventDisplayName)}</bdi>, ${shortDate(startTime, timeZone)} · ${state} · `}${number}</li>`;
}

/**
 * Names what is left of the night of a cancelled booking, which its link does not open.
 *
 * @param {{ member: Pick<BookingJson, 'name' | 'status' | 'night'>, others: PurchaseBalance_MemberJson[] }} props
 */
function StillValid({ member, others }) {
  if (member.night || (member.status !== 'STATUS_CANCELLED' && member.status !== 'STATUS_REFUNDED')) return null;
  return others
    .filter((each) => each.ticketCount && each.status !== 'STATUS_RESERVED' && eventOf(each) === eventOf(member))
    .map(({ ticketCount, number }) => html`<p><b>${t.stillValid(w.tickets(ticketCount), number)}</b></p>`);
}

/** Follows the sentences about a balance. @param {{ member: Member, others?: PurchaseBalance_MemberJson[] }} props */
export const PurchaseFacts = ({ member, others = [] }) => html`
  <${StillValid} member=${member} others=${others} />
  ${awaitsTransfer(member) && html`<div><p>${referenceOf(member)}</p><${BankAccount} /></div>`}
  ${others.length > 0 && html`<div class="hint">${t.covers}<ul>${others.map((each) => html`<${OtherBooking} ...${each} />`)}</ul></div>`}`;

/** @typedef {{ booking: BookingJson, event: EventJson, token?: string, readMs?: number }} Row a copy on this device has `readMs` */

/** A copy may have been paid since, so it asks for money only if the server still does. @type {(row: Row) => Promise<Row>} */
async function asOfNow(row) {
  if (!row.readMs) return row;
  const read = call('booking.BookingService', 'GetBooking', { name: row.booking.name }, { link: row.token });
  return { ...row, booking: await read.catch(() => ({})) };
}

/** Asks once for each purchase of a list, and names it by its first row. @param {{ rows: Row[] }} props */
export function ToPay({ rows }) {
  const asking = rows.filter(({ booking }) => awaitsTransfer(booking));
  const { value = [] } = useLoaded(() => Promise.all(asking.map(asOfNow)), [JSON.stringify(asking)]);
  const unpaid = value.filter(({ booking }) => awaitsTransfer(booking));
  const firsts = unpaid.filter(
    (row) => row === unpaid.find(({ booking }) => booking.balance?.purchase === row.booking.balance?.purchase),
  );
  /** @param {Row} row */
  const request = ({ booking, event }) => {
    const { toPay, payByTime = '' } = booking.balance ?? {};
    return html`<p><b><bdi>${translated(event.displayName)}</bdi>:</b> ${refundWords.toPay(money(toPay), longDate(payByTime, event.timeZone))} ${referenceOf(booking)}</p>`;
  };
  return (
    firsts.length > 0 &&
    html`<section class="note" data-tone="offer"><h2>${t.toPay}</h2>${firsts.map(request)}<${BankAccount} /></section>`
  );
}
