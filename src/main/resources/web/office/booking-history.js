/** A night's records in the ledger, the newest first. */

import { html } from '../shared/preact.js';
import { dateAndTime, isFree, nanos, sum } from '../shared/words.js';
import { inArea } from '../staff/area.js';
import { Badge, Empty } from '../staff/layout.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { isOrder, nameOf, seatsText, seatText } from './booking-parts.js';
import { b } from './booking-words.js';
import { failureText } from './failed-refunds.js';
import { o } from './order-words.js';
import { isOwnMethod, methodName, t } from './report-words.js';
import { t as reservationWords } from './reservation-words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { HistoryEntryJson } from '@api/report/v1/report_service_pb.js' */

/** @typedef {BookingJson & Partial<import('./night.js').Night>} Subject a night, or the money of an order */

/** A reservation has no records. @param {BookingJson} booking */
function emptyText({ status, lines }) {
  if (status === 'STATUS_RESERVED') return b.onlyReserved;
  return status === 'STATUS_CANCELLED' && lines?.every(({ released }) => released)
    ? reservationWords.cancelledUnpaid
    : b.noHistory;
}

/** @param {{ booking: Subject, entries?: HistoryEntryJson[] }} props */
export const History = ({ booking, entries = [] }) =>
  entries.length === 0
    ? html`<${Empty} text=${emptyText(booking)} />`
    : html`<ol class="history">${joinScans(entries.filter((entry) => !isInternal(entry, booking)))
        .toReversed()
        .map((entry) => html`<${Entry} booking=${booking} ...${entry} />`)}</ol>`;

/** A set-off within one purchase, or one without money, changes nothing for the buyer. @type {(entry: HistoryEntryJson, booking: BookingJson) => boolean} */
const isInternal = ({ record }, { balance }) =>
  record?.type === 'set_off' &&
  (!record.money || (balance?.members ?? []).some(({ name }) => name === record.exchangeBooking));

/** A group that was let in within a minute is one entry. @param {HistoryEntryJson[]} entries */
function joinScans(entries) {
  /** @param {HistoryEntryJson} entry */
  const keyOf = ({ record, staff }) => `${record?.type} ${staff?.user} ${when(record?.createTime)}`;
  /** @type {HistoryEntryJson[]} */
  const joined = [];
  for (const entry of entries) {
    const last = joined.at(-1);
    if (last && entry.record?.type === 'redemption' && keyOf(last) === keyOf(entry)) {
      last.record = { ...last.record, lines: [last, entry].flatMap(({ record }) => record?.lines ?? []) };
    } else joined.push({ ...entry });
  }
  return joined;
}

/** @param {HistoryEntryJson & { booking: Subject }} props */
function Entry({ booking: night, record = {}, staff, holder, mailQueued }) {
  /** @param {string} [name] */
  const listed = (name) => night.bookings?.find((each) => each.name === name);
  const booking = { ...(listed(record.booking) ?? night), places: night.places };
  const { type = '', lines = [], actor = '', event } = record;
  // What an order passes on to its bookings and gifts is among its items.
  const money = (record.money ?? []).filter(({ amount }) => type !== 'order' || nanos(amount) > 0);
  const seats = lines.map(({ seat }) => seatText(booking, seat));
  const kinds = lines.map(({ kindDisplayName }) => kindDisplayName ?? t.fullPrice);
  const value = sum(lines.flatMap(({ ticket, fee }) => [ticket?.gross ?? [], fee?.gross ?? []].flat()));
  const isInvoiced =
    type === 'order' && booking.counter?.invoiceDueTime && money.every(({ method }) => method === 'voucher');
  const moved = !isFree(value)
    ? value
    : money.length > 0
      ? sum(money.map((each) => each.amount ?? {}))
      : (record.donation ?? record.refund ?? record.badDebt);
  const amount = isInvoiced ? booking.total : moved;
  const types = {
    ...b.types,
    ...(isOrder(booking.name) && { hand_back: b.handedBack }),
    ...(money.some(({ method }) => method === 'exchange') && { refund_made: b.passedBack }),
    ...(booking.order && { refund_made: o.passedOn }),
    ...(nanos(amount) < 0 && { invoice_payment: b.paymentTakenBack, method_correction: b.paymentTakenBack }),
    ...(isInvoiced && { order: o.invoiced }),
  };
  const linkText = isOrder(record.exchangeBooking)
    ? o.show
    : isOrder(booking.name) || type === 'set_off'
      ? b.partOfOrder
      : b.otherOfExchange;
  // The ledger calls a friend who sends a ticket on the buyer, too.
  const buyer = type === 'transfer' ? b.byHolder : b.byBuyer;
  const actors = { buyer, staff: b.byStaff, event_cancellation: b.byCancellation };
  const facts = [
    when(record.createTime, houseZone()),
    staff && actor === 'staff' ? b.by(nameOf(staff)) : Reflect.get(actors, actor),
    ...money
      .filter(isOwnMethod)
      .flatMap(({ method, wayToPay, reference, amount: part }) => [
        money.length > 1 ? `${methodName(method, wayToPay)} ${exactMoney(part)}` : methodName(method, wayToPay),
        method === 'bank_transfer' && reference,
      ]),
    record.receipt,
  ];
  const what = [
    type === 'seat_move'
      ? seats.flatMap((seat, i) => (i % 2 ? `${seats[i - 1]} → ${seat}` : []))
      : seatsText(booking, [...new Set(lines.map(({ seat }) => seat))]),
    type === 'kind_correction' && [...new Set(kinds.flatMap((kind, i) => (i % 2 ? `${kinds[i - 1]} → ${kind}` : [])))],
    type === 'transfer' && b.sentTo(nameOf(holder)),
    type === 'event_moved' && dateAndTime(event?.startTime ?? 0, event?.timeZone),
  ].flat();
  return html`
    <li>
      <div>
        <strong>${Reflect.get(types, type) ?? type.replaceAll('_', ' ')}</strong> ${mailQueued && html`<${Badge}>${b.mailQueued}<//>`}
        <p>${what.filter(Boolean).join(' · ')}</p>
        ${record.reason && html`<p>${type === 'refund_failed' ? failureText(record.reason) : html`<q><bdi>${record.reason}</bdi></q>`}</p>`}
        ${record.exchangeBooking && !listed(record.exchangeBooking) && html`<p><a href=${inArea(record.exchangeBooking)}>${linkText}</a></p>`}
        <p class="hint">${facts.filter(Boolean).join(' · ')}</p>
      </div>
      ${amount && html`<span>${exactMoney(amount)}</span>`}
    </li>`;
}
