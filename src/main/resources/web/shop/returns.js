/** Giving back one ticket or the whole booking. The buyer first sees the sum that the server would refund. */
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { announce, Note, Refusal } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { call, serverNow } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { difference, isFree, money, w } from '../shared/words.js';

/** @import { BookingJson, CreditJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/** @typedef {{ booking: BookingJson, event: EventJson, refresh: () => Promise<void> }} Props */

/** Only hides the buttons; the server decides. */
const isOpen = (/** @type {EventJson} */ { refundEndTime, startTime = '', moveReturnEndTime = '' }) =>
  [refundEndTime ?? startTime, moveReturnEndTime].some((end) => Date.parse(end) > serverNow());

/**
 * @param {BookingJson} booking
 * @param {string[]} seats none for all
 */
async function quote({ name }, seats) {
  const request = { name, seats, validateOnly: true };
  return (await withSession(() => call('booking.BookingService', 'ReturnTickets', request))).credit ?? {};
}

/** @param {Props & { seat: string }} props */
export function ReturnTicket({ booking, event, seat, refresh }) {
  const { name } = booking;
  const giveBack = (/** @type {string} */ requestId) =>
    call('booking.BookingService', 'ReturnTickets', { name, seats: [seat], requestId });
  return html`
    <${Giving} isOffered=${isOpen(event)} quote=${() => quote(booking, [seat])} giveBack=${giveBack} refresh=${refresh}
      words=${w.returnTicket} />`;
}

/** @param {Props} props */
export function CancelBooking({ booking, event, refresh }) {
  const { name, captured, refunded, refundPending, seats = [], tickets = [] } = booking;
  // Without kept fees, all that is left goes back. That needs no call, which an older node would refuse.
  const whole = async () =>
    event.keepFeeOnReturn ? quote(booking, []) : { refund: difference(difference(captured, refunded), refundPending) };
  const giveBack = (/** @type {string} */ requestId) =>
    call('booking.BookingService', 'CancelBooking', { name, requestId });
  const words = {
    offer: w.cancelBooking,
    question: w.cancelSure(seats.length),
    text: w.cancelText,
    yes: w.cancelYes,
    no: w.cancelNo,
    done: w.cancelled,
  };
  const isOffered = isOpen(event) && !tickets.some(({ redeemTime }) => redeemTime);
  return html`<${Giving} isOffered=${isOffered} quote=${whole} giveBack=${giveBack} refresh=${refresh} words=${words} />`;
}

/**
 * @param {object} props
 * @param {boolean} props.isOffered
 * @param {() => Promise<CreditJson>} props.quote
 * @param {(requestId: string) => Promise<unknown>} props.giveBack
 * @param {() => Promise<void>} props.refresh
 * @param {typeof w.returnTicket} props.words
 */
function Giving({ isOffered, quote: readQuote, giveBack, refresh, words }) {
  const [credit, setCredit] = useState(/** @type {CreditJson | null} */ (null));
  const requestId = useRef(newRequestId());
  const ask = useAction(async () => setCredit(await readQuote()));
  // Also after an error: it may have been done although its answer was lost.
  const confirm = useAction(async () => {
    await withSession(() => giveBack(requestId.current)).finally(refresh);
    announce(words.done);
  });
  const error = confirm.error ?? ask.error;
  if (!isOffered && !error) return null;
  const question = html`
    <${Note} title=${words.question}>
      <p>
        ${!isFree(credit?.refund) && `${w.cancelRefund(money(credit?.refund))} `}
        ${!isFree(credit?.keptFee) && `${w.feeKept(money(credit?.keptFee))} `}${words.text}
      </p>
      <p class="actions">
        <button class="quiet" disabled=${confirm.isBusy} onClick=${confirm.run}>${words.yes}</button>
        <button class="link" onClick=${() => setCredit(null)}>${words.no}</button>
      </p>
    <//>`;
  return html`
    <div class="cancel no-print">
      ${error && html`<${Refusal} error=${error} />`}
      ${credit ? question : html`<button class="link" disabled=${ask.isBusy} onClick=${ask.run}>${words.offer}</button>`}
    </div>`;
}
