/** One booking at the counter: take its payment, return tickets, pay out, print. */

import { BookingBadge } from '../office/booking-parts.js';
import { can, hasSeats } from '../shared/booking-status.js';
import { bookingName, lastPart } from '../shared/ids.js';
import { Lazy } from '../shared/page-loader.js';
import { html, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, difference, isFree, money, w } from '../shared/words.js';
import { api, maySee, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { CheckField, Switch, useValues } from '../staff/fields.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import {
  CashGiven,
  isShort,
  nameOfSeat,
  PrintButton,
  ReasonField,
  SlipField,
  tenderOf,
  useFirstControl,
} from './parts.js';
import { send } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { FactRows } from '../staff/layout.js' */

/**
 * Also what the rows of `pages.json` with the slot `counter-booking` get. `seats` are the names of the ticked tickets, and
 * `onChange` reads the booking again.
 *
 * @typedef {{ booking: BookingJson, event: EventJson, shift: ShiftJson, seats: string[], onChange: () => void }} BookingProps
 */

const BOOKING = 'booking.BookingService';

/** @param {{ id: string, booking: string }} props */
export const CounterBookingPage = ({ id, booking }) => html`
  <${CounterFrame} tab="bookings">${(/** @type {ShiftJson} */ shift) => html`<${LiveBooking} parent="events/${id}" id=${booking} shift=${shift} />`}<//>`;

/** @type {(parent: string, id: string) => Promise<{ booking: BookingJson, event: EventJson, names: Map<string, string> }>} */
async function load(parent, id) {
  const [booking, event, { map }] = await Promise.all([
    api(BOOKING, 'GetBooking', { name: bookingName(lastPart(parent), id) }),
    api('catalog.CatalogService', 'GetEvent', { name: parent }),
    api(BOOKING, 'ListSeats', { parent, mapOnly: true }),
  ]);
  // A reservation has no tickets that could describe its seats.
  const { seats = [] } = await api('catalog.CatalogService', 'GetSeatingPlan', { name: map?.seatingPlan });
  const sold = new Set(booking.lines?.map((line) => lastPart(line.sold?.seat)));
  return {
    booking,
    event,
    names: new Map(
      seats.flatMap((seat) => (sold.has(seat.seatId) ? [[`${parent}/seats/${seat.seatId}`, nameOfSeat(seat)]] : [])),
    ),
  };
}

/** @param {{ parent: string, id: string, shift: ShiftJson }} props */
function LiveBooking({ parent, id, shift }) {
  const loaded = useLoaded(() => load(parent, id), [parent, id]);
  return html`<${Loaded} state=${loaded}>${(/** @type {object} */ found) => html`<${Details} ...${found} shift=${shift} onChange=${loaded.reload} />`}<//>`;
}

/** @param {Omit<BookingProps, 'seats'> & { names: Map<string, string> }} given */
function Details({ names, ...given }) {
  const { booking, event } = given;
  const { counter = {}, lines = [] } = booking;
  const valid = hasSeats(booking) ? (booking.seats ?? []) : [];
  const [seats, setSeats] = useState(valid);
  const [Open, setOpen] = useState(/** @type {unknown} */ (undefined));
  const props = { ...given, seats };
  const buttons = useFirstControl('button');
  const due = can(booking, 'ACTION_PAY') ? counter.paymentDue : can(booking, 'ACTION_PAY_OUT') && counter.payoutDue;
  const methods = counter.payments?.map(({ method = '' }) => Reflect.get(t.methods, method)).join(', ');
  /** @type {FactRows} */
  const facts = [
    [t.payBy, when(counter.payByTime, event.timeZone)],
    !isFree(booking.captured) && [t.paid, `${money(booking.captured)}${methods ? ` (${methods})` : ''}`],
    !isFree(booking.refunded) && [t.paidBack, money(booking.refunded)],
    counter.payoutDue && [t.payouts, money(counter.payoutDue)],
    [t.receipts, booking.receipts?.map(({ number }) => number).join(', ')],
  ];
  const badge = html`<${BookingBadge} booking=${booking} />`;
  return html`
    <div class="counter-booking">
      <${Card} title="${t.booking} ${booking.number}" text="${event.displayName} · ${dateAndTime(event.startTime ?? 0, event.timeZone)}" actions=${badge}>
        <ul class="quoted">
          ${lines.map(({ sold: { seat = '', price, kindDisplayName } = {}, returned }) => {
            const label = `${names.get(seat)} · ${kindDisplayName || w.fullPrice}`;
            const tick = (/** @type {boolean} */ isOn) =>
              setSeats(valid.filter((each) => (each === seat ? isOn : seats.includes(each))));
            return html`
              <li>
                ${returned ? html`<span><s>${label}</s> <small>${t.returned}</small></span>` : html`<${CheckField} label=${label} value=${seats.includes(seat)} onChange=${tick} />`}
                <span>${money(price)}</span>
              </li>`;
          })}
        </ul>
        <${Facts} rows=${facts} />
        <div class="cluster" ref=${buttons.ref}>
          ${due && html`<button class="primary" onClick=${() => setOpen(() => MoneyDialog)}>${counter.paymentDue ? t.takePayment : t.payOut}: ${money(due)}</button>`}
          ${can(booking, 'ACTION_PRINT') && html`<${PrintButton} booking=${booking} />`}
          ${can(booking, 'ACTION_TAKE_BACK') && html`<button class="quiet" disabled=${seats.length === 0} onClick=${() => setOpen(() => ReturnDialog)}>${t.giveBack}</button>`}
          ${site.pages.filter((row) => row.slot === 'counter-booking' && maySee(row)).map((row) => html`<${Lazy} ...${row} props=${props} />`)}
        </div>
      <//>
    </div>
    ${Open && html`<${Open} ...${props} onClose=${() => setOpen(undefined)} />`}`;
}

/** @param {BookingProps & { onClose: () => void }} props takes what a reservation costs, or pays what is owed */
function MoneyDialog({ booking: { name, counter = {} }, shift, onChange, onClose }) {
  const isPayment = Boolean(counter.paymentDue);
  const total = counter.paymentDue ?? counter.payoutDue;
  const wasByTerminal = counter.payments?.some(({ method }) => method === 'terminal');
  const { values, field } = useValues({
    method: wasByTerminal ? 'terminal' : 'cash',
    slip: '',
    given: /** @type {Money | undefined} */ (undefined),
  });
  const isCash = values.method === 'cash';
  const record = async () => {
    await send(isPayment ? 'PayBooking' : 'RecordPayout', {
      name,
      expectedTotal: total,
      tender: tenderOf(shift, isCash ? undefined : values.slip),
    });
    const change = isCash && values.given ? ` ${t.change}: ${money(difference(values.given, total))}` : '';
    notify(isPayment ? t.paymentTaken + change : t.paidOut);
    onChange();
  };
  const title = isPayment ? t.takePayment : t.payOut;
  return html`
    <${Confirm} title=${title} label=${title} sums=${[[t.total, money(total)]]} action=${record} onClose=${onClose} texts=${t.problems} disabled=${isCash && isShort(values.given, total)}>
      ${isCash ? isPayment && html`<${CashGiven} total=${total} ...${field('given')} />` : html`<${SlipField} ...${field('slip')} />`}
      <${Switch} label=${t.method} options=${[['cash', t.cash], ['terminal', t.terminal]]} ...${field('method')} />
    <//>`;
}

/** @param {BookingProps & { onClose: () => void }} props */
function ReturnDialog({ booking: { name }, seats, onChange, onClose }) {
  const { values, field } = useValues({ reason: '' });
  const once = useRequestId();
  /** @returns {Promise<FactRows>} */
  const sums = async () => {
    const { credit = {} } = await api(BOOKING, 'ReturnTickets', {
      name,
      seats,
      reason: t.returnTitle,
      validateOnly: true,
    });
    const toCard = difference(credit.refund, credit.payout);
    return [
      [t.tickets, seats.length],
      !isFree(toCard) && [t.toCard, money(toCard)],
      credit.payout && [t.payouts, money(credit.payout)],
    ];
  };
  const giveBack = async () => {
    await once({ name, seats, ...values }, (request) => api(BOOKING, 'ReturnTickets', request));
    notify(t.returnedNote);
    onChange();
  };
  return html`
    <${Confirm} title=${t.returnTitle} label=${t.confirmReturn} sums=${sums} action=${giveBack} onClose=${onClose}><${ReasonField} ...${field('reason')} /><//>`;
}
