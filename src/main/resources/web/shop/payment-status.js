/** What the pages say about a payment. Each sentence repeats a state that the server reported. */
import { useAction } from '../shared/action.js';
import { ownWords } from '../shared/own-words.js';
import { announce, Note, Refusal } from '../shared/parts.js';
import { html, useEffect } from '../shared/preact.js';
import { explain } from '../shared/refusals.js';
import { wayName } from '../shared/way-names.js';
import { dateAndTime, isFree, money, w } from '../shared/words.js';
import { describePurchase } from './refund-status.js';
import { WayOut, wayWords } from './ways-to-pay.js';

/** @import { BookingJson, Hold_RefusalJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

export const counterWords = ownWords({
  en: {
    reserved: 'Reserved',
    replaced: 'Reservation replaced',
    replacedText:
      'Another booking has taken the place of this reservation. It has its own email or letter. There is nothing to pay here.',
    payHere: (amount = '', time = '') =>
      `Your seats are reserved until ${time}. They cost ${amount}, online or at the box office.`,
    payOnline: 'Pay online',
    invoiceName: 'Invoice',
    payThere: (amount = '', time = '') =>
      `Please pay ${amount} at the box office by ${time}. You get your tickets there.`,

    lapsed: 'The reservation was not paid in time.',
  },
  de: {
    reserved: 'Reserviert',
    replaced: 'Reservierung ersetzt',
    replacedText:
      'Eine andere Buchung ist an die Stelle dieser Reservierung getreten. Dazu gibt es ein eigenes Schreiben. Hier ist nichts zu zahlen.',
    payHere: (amount = '', time = '') =>
      `Ihre Plätze sind bis ${time} reserviert. Sie kosten ${amount}, online oder an der Theaterkasse.`,
    payOnline: 'Online bezahlen',
    invoiceName: 'Rechnung',
    payThere: (amount = '', time = '') =>
      `Bitte zahlen Sie ${amount} bis ${time} an der Theaterkasse. Dort erhalten Sie Ihre Karten.`,

    lapsed: 'Die Reservierung wurde nicht rechtzeitig bezahlt.',
  },
});

/**
 * A payment that waits for the buyer's bank or for the provider. The page around it watches the outcome,
 * wherever the bank's page leads.
 *
 * @param {{ payment: Pick<BookingJson, 'name' | 'nextActionUri' | 'wayToPay'>, cancelLabel: string, onCancel: () => Promise<unknown> }} props
 */
export function UnfinishedPayment({ payment, cancelLabel, onCancel }) {
  const uri = payment.nextActionUri;
  const way = wayName(payment.wayToPay);
  const title = uri ? (way ? wayWords.unfinished(way) : w.bankAsks) : w.outcomeUnknown;
  useEffect(() => announce(title), [title]);
  const bank = way
    ? html`<${WayOut} ...${payment} />`
    : html`
    <iframe class="bank" src=${uri} title=${w.bankPage}></iframe>
    <p class="hint">${w.bankHint} <a href=${uri} target="_blank" rel="noreferrer">${w.openBank}</a></p>`;
  return html`
    <section class="payment">
      <h2>${title}</h2>
      ${uri ? bank : html`<p>${w.providerIsSilent}</p>`}
      <${CancelPayment} label=${cancelLabel} onCancel=${onCancel} />
    </section>`;
}

/**
 * An order that the server has neither accepted nor refused.
 *
 * @param {{ obstacle: Error, text?: string, onCancel: () => Promise<unknown> }} props
 */
export const UnansweredOrder = ({ obstacle, text = w.keepAsking, onCancel }) => html`
  <${Note} title=${w.outcomeUnknown}>
    <p>${explain(obstacle).title}. ${text}</p>
    <${CancelPayment} label=${w.payAnotherWay} onCancel=${onCancel} />
  <//>`;

/** @param {{ label: string, onCancel: () => Promise<unknown> }} props */
function CancelPayment({ label, onCancel }) {
  const { run, isBusy, error } = useAction(onCancel);
  return html`
    ${error && html`<${Refusal} error=${error} />`}
    <button type="button" class="quiet" disabled=${isBusy} onClick=${run}>${label}</button>`;
}

/** @type {(refusal: Hold_RefusalJson, event?: EventJson) => string} */
export function adviceOn(refusal, event) {
  const start = refusal.reason === 'EVENT_MOVED' && refusal.metadata?.startTime;
  return start && event ? w.newDate(dateAndTime(start, event.timeZone)) : explain(refusal).text;
}

/**
 * Only for a hold that was read after the refusal, and is active.
 *
 * @param {{ refusal: Hold_RefusalJson, event: EventJson }} props
 */
export function RefusedPayment({ refusal, event }) {
  const { title } = explain(refusal);
  const advice = adviceOn(refusal, event);
  return html`<${Note} title=${title}><p>${w.attemptNotCharged} ${advice}</p><//>`;
}

/**
 * Says what is paid and open of a booking's purchase, as sentences.
 *
 * @param {BookingJson} booking
 * @param {string} [zone] the event's
 * @returns {string[]}
 */
export function describeMoney(booking, zone) {
  const { state, total, balance, counter = {} } = booking;
  const pleasePay = counter.paymentLink ? counterWords.payHere : counterWords.payThere;
  if (counter.successor || counter.takenAgain) return [counterWords.replacedText];
  if (counter.payByTime)
    return [pleasePay(money(balance?.toPay ?? counter.paymentDue), dateAndTime(counter.payByTime, zone))];
  if (counter.lapsed) return [counterWords.lapsed];
  if (isFree(total) && !balance?.members) return [];
  if (state === 'STATE_PAYMENT_FAILED' && isFree(balance?.paid)) return [w.paymentFailedText];
  if (!booking.counter && balance?.standing === 'STANDING_NOTHING_TO_PAY' && !balance.members)
    return [w.noPaymentRecorded];
  return describePurchase(booking, { zone });
}
