/** Giving back one ticket or all of a night. The buyer first sees what the server would refund, and where to. */

import { useAction } from '../shared/action.js';
import { offers } from '../shared/booking-status.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { announce, Note, Refusal } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { isFree, money, w } from '../shared/words.js';
import { describeShares } from './refund-status.js';

/** @import { BookingJson, CreditJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { BookingSource } from './booking-source.js' */

/** @typedef {{ requestId: string, asCredit?: true }} Decision */

const t = ownWords({
  en: {
    asCredit: 'Give me a voucher instead of the money',
    stays: (tickets = '', number = '') => `You keep ${tickets} of booking ${number}.`,
  },
  de: {
    asCredit: 'Ich möchte einen Gutschein statt des Geldes',
    stays: (tickets = '', number = '') => `Sie behalten ${tickets} der Buchung ${number}.`,
  },
});

/**
 * @param {BookingSource} source
 * @param {{ seats: string[], wholeNight?: boolean, requestId?: string, validateOnly?: boolean, asCredit?: boolean }} request no seats for all
 */
async function returnTickets({ name, authorized }, request) {
  const answer = await authorized((options) =>
    call('booking.BookingService', 'ReturnTickets', { name, ...request }, options),
  );
  return answer.credit ?? {};
}

/** @param {{ booking: BookingJson, source: BookingSource, seats: string[], hint?: string | false }} props */
export function ReturnTicket({ booking, source, seats, hint }) {
  const quote = (/** @type {true | undefined} */ asCredit) =>
    returnTickets(source, { seats, asCredit, validateOnly: true });
  const giveBack = (/** @type {Decision} */ decision) => returnTickets(source, { seats, ...decision });
  const words = { ...w.returnTicket, text: `${hint ? `${hint} ` : ''}${w.returnTicket.text}` };
  return html`
    <${Giving} booking=${booking} isOffered=${offers(booking, 'ACTION_RETURN')} quote=${quote} giveBack=${giveBack} refresh=${source.refresh} words=${words} />`;
}

/** @param {{ booking: BookingJson, source: BookingSource }} props */
export function CancelBooking({ booking, source }) {
  const { name } = booking;
  const { seats = [] } = booking.wholeNight ?? booking;
  const all = { seats: [], wholeNight: booking.night && true };
  const whole = (/** @type {true | undefined} */ asCredit) =>
    returnTickets(source, { ...all, asCredit, validateOnly: true });
  const giveBack = (/** @type {Decision} */ { requestId, asCredit }) =>
    asCredit || all.wholeNight
      ? returnTickets(source, { ...all, requestId, asCredit })
      : source.authorized((options) => call('booking.BookingService', 'CancelBooking', { name, requestId }, options));
  // A link cancels only its own booking.
  const staying = (booking.nightSummary?.bookings ?? [])
    .filter((each) => !all.wholeNight && each.name !== name)
    .map(({ ticketCount, number }) => t.stays(w.tickets(ticketCount), number));
  const words = {
    offer: w.cancelBooking,
    question: w.cancelSure(seats.length),
    text: [w.cancelText, ...staying].join(' '),
    yes: w.cancelYes,
    no: w.cancelNo,
    done: w.cancelled,
  };
  const isOffered = [booking, ...(booking.night ?? [])].every((each) => offers(each, 'ACTION_CANCEL'));
  return html`
    <${Giving} booking=${booking} isOffered=${isOffered} quote=${whole} giveBack=${giveBack} refresh=${source.refresh}
      words=${words} />`;
}

/**
 * @param {object} props
 * @param {BookingJson} props.booking
 * @param {boolean} props.isOffered
 * @param {(asCredit?: true) => Promise<CreditJson>} props.quote
 * @param {(decision: Decision) => Promise<unknown>} props.giveBack
 * @param {() => Promise<void>} props.refresh
 * @param {typeof w.returnTicket} props.words
 */
function Giving({ booking, isOffered, quote: readQuote, giveBack, refresh, words }) {
  const [credit, setCredit] = useState(/** @type {CreditJson | null} */ (null));
  const [asCredit, setAsCredit] = useState(false);
  const requestId = useRef(newRequestId());
  const ask = useAction(async (/** @type {boolean} */ wantsCredit) => {
    setAsCredit(wantsCredit);
    const quote = readQuote(wantsCredit || undefined);
    // The question must not stay with the shares of the other choice.
    quote.catch(() => setCredit(null));
    setCredit(await quote);
  });
  // Also after an error: it may have been done although its answer was lost.
  const confirm = useAction(async () => {
    await giveBack({ requestId: requestId.current, asCredit: asCredit || undefined }).finally(refresh);
    announce(words.done);
  });
  const error = confirm.error ?? ask.error;
  if (!isOffered && !error) return null;
  const voucher = html`
    <label class="check">
      <input type="checkbox" checked=${asCredit} disabled=${confirm.isBusy || ask.isBusy} onChange=${() => ask.run(!asCredit)} /> ${t.asCredit}
    </label>`;
  const question = html`
    <${Note} tone="question" title=${words.question}>
      <p>
        ${!isFree(credit?.refund) && `${w.cancelRefund(money(credit?.refund))} `}
        ${!isFree(credit?.keptFee) && `${w.feeKept(money(credit?.keptFee))} `}${words.text}
      </p>
      <p class="shares" aria-live="polite">${describeShares(credit?.shares, booking.balance).join(' ')}</p>
      ${credit?.creditPossible && !credit.shares?.some((share) => share.payerElsewhere) && voucher}
      <p class="actions">
        <button class="quiet" disabled=${confirm.isBusy || ask.isBusy} onClick=${confirm.run}>${words.yes}</button>
        <button class="link" onClick=${() => setCredit(null)}>${words.no}</button>
      </p>
    <//>`;
  return html`
    <div class="cancel no-print ${credit || error ? 'asking' : ''}">
      ${error && html`<${Refusal} error=${error} />`}
      ${credit ? question : html`<button class="link" disabled=${ask.isBusy} onClick=${() => ask.run(false)}>${words.offer}</button>`}
    </div>`;
}
