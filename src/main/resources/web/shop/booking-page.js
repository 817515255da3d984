/** A booking with its tickets: for its buyer, for whoever has its link, and for a friend who was sent some. */
import { isUnfinished, isValid, offers, statusOf } from '../shared/booking-status.js';
import { bookingName } from '../shared/ids.js';
import { html, useEffect } from '../shared/preact.js';
import { BookingCredit, Downloads, FindTickets, FurtherTickets, KeptCopy, MoneyFacts, NewBookings, NotLive, Receipts, Status, useHasMail } from './booking-parts.js';
import { MailFacts } from './booking-mail.js';
import { bookingsOf, useBooking } from './booking-source.js';
import { EventFacts } from './event-facts.js';
import { CancelledNote, MovedNote } from './event-status.js';
import { cancelPayment, forgetHoldOf } from './holds.js';
import { useLinkToken } from './link-token.js';
import { keptBookings } from '../shared/kept-bookings.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { counterWords, UnfinishedPayment } from './payment-status.js';
import { Lazy } from '../shared/page-loader.js';
import { navigate } from '../shared/router.js';
import { hasSession, user } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { Ticket, isPast, seatOf } from './ticket.js';
import { t } from './ticket-words.js';
import { SendTicket } from './transfer.js';
import { price, translated, w } from '../shared/words.js';

export const BookingPage = ({ id, booking }) => html`<${Watched} key=${booking} name=${bookingName(id, booking)} token="" />`;

/** The page of a mailed link, which has its token after the `#`. */
export function LinkedBookingPage({ id, booking }) {
  const name = bookingName(id, booking);
  const token = useLinkToken();
  if (token || keptBookings().some((copy) => copy.booking.name === name && !copy.booking.received)) {
    return html`<${Watched} key=${token} name=${name} token=${token} />`;
  }
  // A calendar has the link without its token.
  if (hasSession()) return html`<${Watched} name=${name} token="" />`;
  return html`<div class="narrow booking"><${Closed} error=${{ reason: 'LINK_INVALID' }} /></div>`;
}

function Watched({ name, token }) {
  const [shown, source] = useBooking(name, token);
  const { copy, error, isKept, isLive = false } = shown;
  const props = { copy, source, isLive };
  return html`
    <div class="narrow booking">
      ${!copy && (error ? html`<${Closed} error=${error} retry=${source.refresh} />` : html`<${Waiting} lines=${5} />`)}
      ${copy && !isLive && html`<${NotLive} ...${props} shown=${shown} />`}
      ${copy && html`<${Booking} ...${props} />${bookingsOf(copy.booking).map((booking) => html`<${BookingCredit} key=${booking.name} copy=${{ ...copy, booking }} source=${source.of(booking.name)} isLive=${isLive} />`)}<${Receipts} ...${props} />`}
      ${isKept && html`<${KeptCopy} ...${props} />`}
    </div>`;
}

const Closed = ({ error, retry }) => html`
  <${Title}>${w.myTickets}<//>
  <${Refusal} error=${error} retry=${error.reason !== 'LINK_INVALID' && retry} />
  <${FindTickets} />`;

function Booking(props) {
  const { copy, source, isLive } = props;
  const { booking, event } = copy;
  const bookings = bookingsOf(booking);
  const tickets = bookings.flatMap((each) => each.tickets ?? []);
  const exchangeable = [booking, ...bookings].find((each) => offers(each, 'ACTION_EXCHANGE_ONLINE'));
  const status = statusOf(booking, event);
  // The hold also says how the payment ended if it never becomes a booking.
  const checkout = isUnfinished(booking) && booking.hold;
  const bill = status === 'STATUS_RESERVED' && isLive && booking.counter.billLink;
  const replacement = status === 'STATUS_REPLACED' && booking.counter.onlinePayment?.link;
  // A subscription is paid only whole, so its reserved dates have no pages of their own.
  const onward = checkout ? `/${checkout}` : (booking.series && bill) || replacement;
  useEffect(() => {
    if (onward) navigate(onward, { replace: true });
  }, [onward]);
  useEffect(() => {
    if (!checkout) forgetHoldOf(booking);
  }, [booking.hold, checkout]);
  const hasMail = useHasMail();

  if (onward) return html`<${Waiting} lines=${5} />`;
  if (isUnfinished(booking)) {
    return html`
      <${Title}>${translated(event.displayName)}<//>
      <${EventFacts} event=${event}><b>${w.seatCount(booking.seats.length)} · ${price(booking.total)}</b><//>
      <${UnfinishedPayment} payment=${booking} cancelLabel=${w.cancelPayment}
        onCancel=${() => cancelPayment(booking).finally(source.refresh)} />`;
  }
  if (status === 'STATUS_EVENT_CANCELLED') return html`<${CalledOff} ...${copy} makeUp=${isLive && offers(booking, 'ACTION_MAKE_UP') && html`<${Exchange} booking=${booking} hasMail=${hasMail} />`} />`;
  const end = {
    STATUS_EXCHANGED: t.exchanged,
    STATUS_REPLACED: counterWords.replaced,
    STATUS_DISPUTED: w.ticketsBlocked,
    STATUS_REFUNDED: w.ticketsBlocked,
    STATUS_CANCELLED: w.cancelled,
    STATUS_LAPSED: booking.counter?.takenAgain ? counterWords.replaced : w.cancelled,
    STATUS_NOT_PAID: w.paymentFailed,
  }[status];
  if (end) return html`<${Over} ...${copy} title=${end} />`;
  const isConfirmed = isValid(booking);
  return html`
    <header class="confirmation no-print">
      ${isConfirmed && html`<${Status} booking=${booking} />`}
      <${Title}>${isConfirmed && !isPast(event) ? w.enjoy(translated(event.displayName)) : translated(event.displayName)}<//>
      ${!isConfirmed && html`<${EventFacts} event=${event} />`}
      <${MoneyFacts} booking=${booking} zone=${event.timeZone} />
      <${NewBookings} booking=${booking} />
      <${FurtherTickets} booking=${booking} />
      <${MailFacts} booking=${booking} source=${source} isLive=${isLive} />
    </header>
    <${MovedNote} event=${event} terms=${booking.returnTerms} />
    ${bill && html`<p class="actions no-print"><a class="button primary" href=${bill}>${counterWords.payOnline}</a></p>`}
    <${Downloads} ...${props} />
    ${status === 'STATUS_CHARGING' && html`<${Waiting} lines=${3} />`}
    <ul class="tickets">
      ${bookings.flatMap((each) =>
        (each.tickets ?? []).map(
          (ticket) => html`
          <li key=${ticket.name} class=${ticket.transferred ? 'no-print' : undefined}>
            <${Ticket} copy=${{ ...copy, booking: each }} ticket=${ticket} among=${tickets} />
            ${isLive && isUnspent(ticket) && html`<${TicketActions} ...${props} holder=${each} ticket=${ticket} tickets=${tickets} hasMail=${hasMail} />`}
          </li>`,
        ),
      )}
    </ul>
    ${isLive && exchangeable && html`<${Exchange} booking=${exchangeable} hasMail=${hasMail} />`}
    ${isLive && status !== 'STATUS_CHARGING' && html`<${Lazy} key=${booking.revision} module="returns.js" component="CancelBooking" props=${{ booking, source }} isQuiet />`}`;
}

/** An exchange needs the buyer's session, or an account that has confirmed the booking's address by mail. */
const Exchange = ({ booking, hasMail }) =>
  useStore(user)?.name === booking.user || booking.buyerHasAccount || hasMail
    ? html`<p class="actions no-print"><a class="button quiet" href="/${booking.name}/exchange">${booking.returnTerms?.freeChange || offers(booking, 'ACTION_MAKE_UP') ? t.changeNight : t.exchange}</a></p>`
    : html`<p class="hint no-print">${t.exchangeAtCounter}</p>`;

const isUnspent = ({ redeemTime, transferred }) => !redeemTime && !transferred;

/** A wheelchair space takes its companion seats along. A companion seat can be returned alone, but not sent alone. */
function TicketActions({ copy: { event }, holder: booking, source, ticket, tickets, hasMail }) {
  const spaceOf = ({ name, seat }) => seat?.companionOf || seat?.seatId || name;
  const partyIn = (all) => all.filter((other) => spaceOf(other) === spaceOf(ticket)).map(seatOf);
  const returned = ticket.seat?.companionOf ? [seatOf(ticket)] : partyIn(tickets);
  return html`
    <div class="ticket-actions no-print">
      ${hasMail && offers(booking, 'ACTION_SEND_ON') && !isPast(event) && html`<${SendTicket} source=${source.of(booking.name)} seats=${partyIn(booking.tickets)} />`}
      ${tickets.length > returned.length && html`<${Lazy} module="returns.js" component="ReturnTicket" isQuiet
        props=${{ booking, source: source.of(booking.name), seats: returned, hint: returned.length > 1 && t.together }} />`}
    </div>`;
}

const Over = ({ event, booking, title }) => html`
  <${Title}>${title}<//>
  <div class="over-booking">
    <h2><bdi>${translated(event.displayName)}</bdi></h2>
    <${EventFacts} event=${event} />
    ${booking.cancelReason && html`<p>${w.cancelReason(booking.cancelReason)}</p>`}
    <${NewBookings} booking=${booking} />
    <${FurtherTickets} booking=${booking} />
    <${MoneyFacts} booking=${booking} />
  </div>
  ${!booking.night && !booking.exchanged && !booking.counter?.successor && !booking.counter?.takenAgain && html`<p class="actions"><a class="button quiet" href="/${event.name}">${w.bookAgain}</a></p>`}`;

const CalledOff = ({ event, booking, makeUp }) => html`
  <${Title}>${translated(event.displayName)}<//>
  <${EventFacts} event=${event} />
  <${CancelledNote} event=${event} />
  <${NewBookings} booking=${booking} />
  ${!booking.received && html`<${MoneyFacts} booking=${booking} />`}
  ${makeUp}
  <p class="actions"><a class="button quiet" href="/">${w.seeWhatIsOn}</a></p>`;
