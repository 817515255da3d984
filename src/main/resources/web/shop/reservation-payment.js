/** On the page of a reservation that the box office has made: its seats, and their payment. */
import { Refusal, Waiting } from '../shared/parts.js';
import { html, useEffect, useMemo } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { useStore } from '../shared/store.js';
import { describeSeats, price, sum, translated, w } from '../shared/words.js';
import { Payment } from './checkout-page.js';
import { useNewDate, useSale } from './event-facts.js';
import { eventOf } from './holds.js';
import { Purchase } from './purchase.js';

/** @import { BookingJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { BookingSource } from './booking-source.js' */
/** @import { Goods } from './purchase.js' */

const SERVICE = 'booking.BookingService';

const byLink = (path = '') => ({ link: path.split('#')[1] });

/** @type {(reservation: BookingJson) => HoldJson} */
function asHold({ state, revision, lines = [], counter = {} }) {
  if (state !== 'STATE_RESERVED') return { state: 'STATE_ENDED', revision };
  return {
    state: counter.onlinePayment ? 'STATE_PAYING' : 'STATE_ACTIVE',
    revision,
    booking: counter.onlinePayment,
    total: counter.paymentDue,
    expireTime: counter.payByTime,
    ticketPrices: lines.flatMap(({ returned, sold = {} }) => (returned ? [] : sold)),
  };
}

/** @type {(name: string, link?: string) => Goods} */
function reservedSeats(name, link) {
  const read = async () => asHold(await call(SERVICE, 'GetBooking', { name }, byLink(link)));
  return {
    name,
    read,
    order: ({ savePaymentMethod: _, ...order }, options) =>
      call(SERVICE, 'PayReservation', { ...order, name }, { ...options, ...byLink(link) }),
    // Only the reservation has the link of its payment.
    async cancelPayment() {
      const { booking } = await read();
      if (booking?.link)
        await call(SERVICE, 'CancelBooking', { name: booking.name, unfinishedOnly: true }, byLink(booking.link));
    },
  };
}

/** @param {{ booking: BookingJson, source: BookingSource }} props */
export function ReservationPayment({ booking, source }) {
  const link = booking.counter?.paymentLink;
  const sale = useSale(eventOf(booking));
  const purchase = useMemo(() => new Purchase(reservedSeats(source.name, link)), [link]);
  useEffect(() => () => purchase.close(), [purchase]);
  const { hold, error, obstacle, refusal } = useStore(purchase);
  useNewDate(sale.value ? [sale.value] : [], [refusal]);
  const hasLinkEnded = Object(obstacle).reason === 'LINK_INVALID';
  // The page around it says what has become of the reservation.
  useEffect(() => {
    if (hasLinkEnded || refusal || (hold && hold.revision !== booking.revision)) source.refresh();
  }, [hold?.revision, hasLinkEnded, refusal]);

  if (error || sale.error)
    return html`<${Refusal} error=${error ?? sale.error} retry=${error ? () => purchase.refresh() : sale.reload} />`;
  if (!sale.value || !hold || hold.state === 'STATE_ENDED') return html`<${Waiting} lines=${4} />`;
  return html`
    <div class="checkout">
      <section class="order"><${Seats} sale=${sale.value} hold=${hold} /></section>
      <div class="no-print"><${Payment} event=${sale.value.event} purchase=${purchase} ...${purchase.value} /></div>
    </div>`;
}

/** @param {{ sale: Sale, hold: HoldJson }} props a line for each kind, since a group has many seats */
function Seats({ sale, hold: { ticketPrices = [] } }) {
  const lines = [...new Set(ticketPrices.map(({ kindDisplayName }) => kindDisplayName))].map((kind) => {
    const tickets = ticketPrices.filter(({ kindDisplayName }) => kindDisplayName === kind);
    return html`
      <li>
        <span>${tickets.length} × ${kind ? translated(kind) : w.fullPrice}</span>
        <span>${price(sum(tickets.map((ticket) => ticket.price ?? {})))}</span>
        <small>${describeSeats(sale.seatsOf(tickets.map(({ seat = '' }) => seat))).join('; ')}</small>
        ${tickets[0]?.needsProof && html`<small>${w.bringProof}</small>`}
      </li>`;
  });
  return html`<ul class="kinds">${lines}</ul>`;
}
