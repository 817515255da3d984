/** One ticket, as it is shown at the door and printed. */
import { endMsOf } from '../shared/event-length.js';
import { lastPart } from '../shared/ids.js';
import { html } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { site, siteName } from '../shared/site.js';
import {
  clock,
  dateAndTime,
  difference,
  isFree,
  list,
  money,
  number,
  price,
  shortDate,
  sum,
  translated,
  w,
} from '../shared/words.js';
import { t } from './ticket-words.js';

/** @import { BookingJson, TicketJson, TicketPriceJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson, ReturnTermsJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { BookingCopy } from '../shared/kept-bookings.js' */
/** @import { Money } from '../shared/words.js' */

/** @param {TicketJson} ticket */
export const seatOf = ({ name = '' }) => name.replace(/bookings\/.*\//, 'seats/');

/** @type {(terms?: ReturnTermsJson, zone?: string) => string} */
function returnText({ rule, endTime = '', feeKept } = {}, zone = undefined) {
  if (rule === 'RULE_OPEN' || rule === 'RULE_MOVED')
    return (feeKept ? t.returnWithoutFee : t.returnUntil)(dateAndTime(endTime, zone));
  return rule === 'RULE_EXCHANGE_ONLY' ? t.exchangeOnly : rule === 'RULE_CLOSED' ? t.noReturn : '';
}

/** @param {EventJson} event */
export const isPast = (event) => endMsOf(event) < serverNow();

/**
 * The venue's street and city in one line.
 *
 * @param {BookingCopy} copy
 */
function streetOf({ address = '', event: { city = '' } }) {
  return [...address.split('\n'), address.includes(city) ? '' : city].filter(Boolean).join(', ');
}

/** @param {EventJson} event */
function timesOf({ doorsOpenTime, duration = '', timeZone }) {
  const minutes = Math.round(Number.parseFloat(duration) / 60) || 0;
  const length = [
    minutes >= 60 && `${Math.floor(minutes / 60)} ${t.hours}`,
    minutes % 60 && `${minutes % 60} ${t.minutes}`,
  ];
  return [doorsOpenTime && t.doors(clock(doorsOpenTime, timeZone)), length.filter(Boolean).join(' ')]
    .filter(Boolean)
    .join(' · ');
}

/**
 * A label of the plan, such as "Table 7", stands without a term.
 *
 * @param {TicketJson} ticket
 */
function Place({ name = '', seat = { number: lastPart(name) } }) {
  const { section, row, rowLabel, number: seatNumber, seatLabel, standingArea } = seat;
  const part = (/** @type {string} */ term, /** @type {string | undefined} */ value, hasLabel = false) =>
    value && html`<div><dt class=${hasLabel ? 'unseen' : undefined}>${term}</dt><dd><bdi>${value}</bdi></dd></div>`;
  return html`
    <dl>
      ${part(w.section, translated(section))} ${part(w.rowName, rowLabel || row, Boolean(rowLabel))}
      ${standingArea ? part(t.place, t.standing) : part(w.seat, seatLabel || seatNumber, Boolean(seatLabel))}
    </dl>`;
}

/**
 * The fee, and the VAT by rate.
 *
 * @param {TicketPriceJson} sold
 */
function partsOfPrice({ fee, vat, feeVat }) {
  /** @type {Map<string, Money[]>} */
  const byRate = new Map();
  for (const { percent = '0', amount } of [vat ?? {}, feeVat ?? {}]) {
    if (amount && !isFree(amount)) byRate.set(percent, [...(byRate.get(percent) ?? []), amount]);
  }
  const parts = [...byRate].map(([percent, amounts]) => t.vat(money(sum(amounts)), number(percent)));
  if (!isFree(fee)) parts.unshift(t.fee(money(fee)));
  return parts.length > 0 && t.includes(list(parts));
}

/** @param {{ ticket: TicketJson, timeZone?: string }} props */
function Code({ ticket: { qrCodeSvg, redeemTime, transferred, transferTime, recipientEmail }, timeZone }) {
  const time = redeemTime ?? transferTime;
  const when = time && html`<span>${shortDate(time, timeZone)}, ${clock(time, timeZone)}</span>`;
  if (transferred) {
    return html`
      <p class="stamp"><b>${t.sent}</b> ${recipientEmail && html`<span>${t.sentTo(recipientEmail)}</span>`}</p>
      <p>${t.sentText}</p>`;
  }
  return html`
    ${qrCodeSvg && html`<img class="qr" alt=${w.qrCode} src="data:image/svg+xml,${encodeURIComponent(qrCodeSvg)}" />`}
    ${redeemTime && html`<p class="stamp"><b>${t.used}</b> ${when}</p>`}`;
}

/** @param {{ copy: BookingCopy, ticket: TicketJson, among?: TicketJson[] }} props `among` has all tickets of the page */
export function Ticket({ copy, ticket, among: tickets = copy.booking.tickets ?? [] }) {
  const { booking, event } = copy;
  const { lines = [], received } = booking;
  const { startTime = '', timeZone } = event;
  const sold = lines.find((line) => line.sold?.seat === seatOf(ticket))?.sold;
  const kind = [
    translated(sold?.kindDisplayName) || (!isFree(sold?.price) && w.fullPrice),
    sold && !received && price(sold.price),
  ];
  const access = { ACCESS_WHEELCHAIR: t.wheelchair, ACCESS_COMPANION: t.companion, ACCESS_UNSPECIFIED: '' }[
    ticket.seat?.access ?? 'ACCESS_UNSPECIFIED'
  ];
  const state = ticket.transferred ? 'sent' : ticket.redeemTime ? 'used' : 'valid';
  const seller = site.house.legalName || site.house.displayName;
  const smallPrint = [
    sold && partsOfPrice(sold),
    state === 'valid' && returnText(booking.returnTerms, timeZone),
    seller && t.seller(seller.replace(/\.$/, '')),
  ];
  return html`
    <article class="ticket" data-state=${state}>
      <p class="ticket-head">
        <bdi>${siteName()}</bdi>
        ${tickets.length > 1 && html`<span>${t.ticketOf(tickets.indexOf(ticket) + 1, tickets.length)}</span>`}
      </p>
      <div class="ticket-event">
        <h2><bdi>${translated(event.displayName)}</bdi></h2>
        <p><time datetime=${startTime}>${dateAndTime(startTime, timeZone)}</time></p>
        <p class="hint">${timesOf(event)}</p>
        <p class="hint"><bdi>${[translated(event.venueDisplayName), streetOf(copy)].filter(Boolean).join(', ')}</bdi></p>
        <${Place} ...${ticket} />
        ${access && html`<p class="ticket-access">${access}</p>`}
      </div>
      <div class="ticket-code">
        <${Code} ticket=${ticket} timeZone=${timeZone} />
        ${booking.number && html`<p class="booking-number"><span class="unseen">${t.number} </span>${booking.number}</p>`}
      </div>
      <div class="ticket-terms">
        <p><b>${kind.filter(Boolean).join(' · ')}</b> ${sold?.needsProof && w.bringProof}</p>
        <p>${smallPrint.filter(Boolean).join(' ')}</p>
      </div>
    </article>`;
}

/** Returns what the tickets cost that a booking still has. @param {BookingJson} booking */
export const costOfTickets = ({ lines, total }) =>
  lines
    ? sum(lines.flatMap(({ sold, credited, returned }) => (returned ? [] : difference(sold?.price, credited))))
    : total;
