/** What staff can do to a booking. A second click, or a second try after a lost answer, changes nothing twice. */

import { payoutOutcome, usePayout } from '../counter/payout-form.js';
import { send as sendMoney } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { balanceWords } from '../shared/balance.js';
import { Note, Waiting } from '../shared/parts.js';
import { html, useRef } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { wayName } from '../shared/way-names.js';
import { difference, isFree, sum } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { CheckList } from '../staff/check-list.js';
import { Confirm, Dialog, Sums } from '../staff/dialog.js';
import { AmountField, CheckField, Form, SelectField, TextField, useValues } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { exactMoney } from './amounts.js';
import { seatText, ticketOf } from './booking-parts.js';
import { b } from './booking-words.js';
import { useMailMove } from './mail-move.js';
import { o } from './order-words.js';
import { subscriptionPath } from './subscription-rows.js';
import { t as subscriptionWords } from './subscription-words.js';

/** @import { BookingJson, CreditJson, RefundJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Shown } from './booking-page.js' */

/** @typedef {Shown & { onDone: (notice: string) => void, onClose: () => void }} DialogProps */

const BOOKINGS = 'booking.BookingService';

/** The tickets that have not been let in. @param {BookingJson} booking */
export const unusedSeats = (booking) => (booking.seats ?? []).filter((seat) => !ticketOf(booking, seat)?.redeemTime);

/** Returns the seats that a lapsed reservation had at its deadline. @param {BookingJson} booking */
export const lapsedSeats = ({ lines = [] }) => lines.flatMap(({ sold, lapsed }) => (lapsed && sold?.seat) || []);

/**
 * @param {{ booking: BookingJson, seats: string[], value: string[], onChange: (seats: string[]) => void,
 *   hint?: (seat: string) => Content, mayBeEmpty?: boolean }} props
 */
export function TicketChoice({ booking, seats, value, onChange, hint, mayBeEmpty }) {
  /** @param {string} seat */
  const textOf = (seat) => {
    const kind = booking.lines?.findLast(({ sold }) => sold?.seat === seat)?.sold?.kindDisplayName;
    return seatText(booking, seat) + (kind ? ` · ${kind}` : '');
  };
  return html`
    <${CheckList} label=${b.tickets} options=${seats.map((seat) => [seat, textOf(seat), hint?.(seat)])} value=${value} onChange=${onChange} />
    ${value.length === 0 && !mayBeEmpty && html`<small>${b.chooseTicket}</small>`}`;
}

/** @param {{ value: string }} props */
export const ReasonField = (props) =>
  html`<${TextField} label=${b.reason} hint=${b.reasonHint} required maxlength="500" ...${props} />`;

/** A reason that the buyer's mail or page shows. @param {{ value: string }} props */
export const BuyersReasonField = (props) => html`<${ReasonField} hint=${b.buyersReasonHint} ...${props} />`;

/** @param {RefundJson} share */
function destinationOf({ state, method, wayToPay, spentVoucher, offInvoice, withheld }) {
  if (offInvoice || method === 'set_off') return b.shares.offInvoice;
  if (withheld) return b.shares.withheld;
  if (method === 'other') return b.shares.settled;
  if (state === 'STATE_FAILED') return b.shares.owed;
  if (state === 'STATE_AT_COUNTER') return b.shares.atCounter;
  if (method === 'card') return wayToPay ? b.shares.through(wayName(wayToPay)) : b.shares.card;
  if (method === 'voucher') return spentVoucher ? b.shares.spentVoucher : b.shares.credit;
  return b.shares.oldBooking;
}

/**
 * Shows what the node says that `request` would do, and sends it only while that is in sight.
 *
 * @template {{ seats: string[], asCredit?: boolean }} Request
 * @param {Pick<DialogProps, 'booking' | 'event' | 'onDone' | 'onClose'> & { title: string, text: string, request: Request, reason: string,
 *   send: (request: Request) => Promise<{ credit?: CreditJson, payable?: Money }>, children: Content, creditField?: Content }} props
 */
function MoneyDialog({ booking, event, title, text, request, reason, send, onDone, onClose, children, creditField }) {
  const once = useRequestId();
  const isEmpty = request.seats.length === 0;
  const preview = useLoaded(
    async () => (isEmpty ? undefined : send({ ...request, reason: title, validateOnly: true })),
    [JSON.stringify(request)],
  );
  const credit = preview.value?.credit;
  // The field stays while the next preview loads.
  const offersCredit = useRef(false);
  if (credit) offersCredit.current = Boolean(credit.creditPossible);
  // Only the preview of a return has something payable.
  const paying = usePayout(preview.value?.payable, credit?.shares?.map(({ method }) => method) ?? []);
  const action = async () => {
    const { payout } = paying;
    if (!payout) return onDone(b.done((await once({ ...request, reason }, send)).credit?.creditNote ?? ''));
    const done = await sendMoney('ReturnTickets', { name: booking.name, ...request, reason, payout }).catch((error) => {
      if (error.reason === 'PRICE_CHANGED') preview.reload();
      throw error;
    });
    onDone(`${b.done(done.creditNote ?? '')} ${payoutOutcome(done.paidOut)}`);
  };
  /** @param {CreditJson} credit */
  const rowsOf = ({ amount, keptFee, refund, shares = [] }) => [
    [b.creditAmount, exactMoney(amount)],
    [b.keptFee, !isFree(keptFee) && exactMoney(keptFee)],
    [b.refundSum, exactMoney(refund)],
    ...[...new Set(shares.map(destinationOf))].map((where) => [
      where,
      exactMoney(sum(shares.filter((share) => destinationOf(share) === where).map(({ amount = {} }) => amount))),
    ]),
  ];
  return html`
    <${Dialog} isWide title=${title} onClose=${onClose}>
      <${Form} isDanger label=${paying.label(title)} action=${action} disabled=${!credit || paying.isWrong} onCancel=${onClose}
        texts=${{ ...counterWords.problems, ...b.problems, PRICE_CHANGED: counterWords.stale }}>
        <${Performance} event=${event} />
        <p>${text}</p>
        ${children}
        ${(offersCredit.current || request.asCredit) && creditField}
        <${Sums} rows=${credit && rowsOf(credit)}>${paying.choice}<//>
        ${!credit && !isEmpty && !preview.error && html`<${Waiting} lines=${2} />`}
        ${paying.fields}
        <${Problem} error=${preview.error} texts=${b.problems} labels=${{ amount: b.amountEach }} />
      <//>
    <//>
    ${paying.opening}`;
}

/** @param {DialogProps} props */
export function ReturnDialog({ booking, event, onDone, onClose }) {
  const { values, field } = useValues({ seats: unusedSeats(booking), keepFee: false, asCredit: false, reason: '' });
  const { reason, ...request } = values;
  /** @param {typeof request} chosen */
  const send = (chosen) => api(BOOKINGS, 'ReturnTickets', { name: booking.name, ...chosen });
  const used = values.seats.filter((seat) => ticketOf(booking, seat)?.redeemTime).length;
  const creditField = html`<${CheckField} label=${o.asCredit} hint=${o.asCreditHint} ...${field('asCredit')} />`;
  const hasFees = booking.lines?.some(({ sold }) => !isFree(sold?.fee));
  return html`
    <${MoneyDialog} title=${b.returnTitle} text=${b.returnText} ...${{ booking, event, request, reason, send, onDone, onClose, creditField }}>
      ${booking.subscription && booking.state === 'STATE_RESERVED' && html`<${Note} title=${subscriptionWords.onlyThisDate}><a href="${subscriptionPath(booking.name)}#decline">${subscriptionWords.declineAll}</a><//>`}
      <${TicketChoice} booking=${booking} seats=${booking.seats} ...${field('seats')}
        hint=${(/** @type {string} */ seat) => ticketOf(booking, seat)?.redeemTime && b.letIn} />
      ${used > 0 && html`<${Note} title=${b.returnsUsed(used)} />`}
      ${hasFees && html`<${CheckField} label=${b.keepFee} ...${field('keepFee')} />`}
      <${BuyersReasonField} ...${field('reason')} />
    <//>`;
}

/** @param {DialogProps & { explainsRefund?: boolean }} props */
export function CreditDialog({ booking, event, explainsRefund, onDone, onClose }) {
  const left = new Map(
    (booking.lines ?? []).map(({ sold, credited }) => [sold?.seat ?? '', difference(sold?.price, credited)]),
  );
  const seats = booking.lines ? [...left.keys()].filter((seat) => !isFree(left.get(seat))) : (booking.seats ?? []);
  const { values, field } = useValues({
    seats: seats.filter((seat) => booking.seats?.includes(seat)),
    amount: /** @type {Money | undefined} */ (undefined),
    feeOnly: false,
    reason: '',
  });
  const { reason, amount, ...chosen } = values;
  const request = { ...chosen, amount: chosen.feeOnly ? undefined : amount, explainsRefund };
  const hasFees = booking.lines?.some(({ sold }) => !isFree(sold?.fee));
  /** @param {typeof request} wanted */
  const send = (wanted) => api(BOOKINGS, 'CreditTickets', { name: booking.name, ...wanted });
  return html`
    <${MoneyDialog} title=${b.creditTitle} text=${explainsRefund ? o.explainsText : b.creditText} ...${{ booking, event, request, reason, send, onDone, onClose }}>
      <${TicketChoice} booking=${booking} seats=${seats} ...${field('seats')}
        hint=${(/** @type {string} */ seat) => left.has(seat) && exactMoney(left.get(seat))} />
      ${!values.feeOnly && html`<${AmountField} label=${b.amountEach} hint=${b.amountEachHint} currency=${booking.total?.currencyCode} ...${field('amount')} />`}
      ${hasFees && html`<${CheckField} label=${b.feeOnly} ...${field('feeOnly')} />`}
      <${BuyersReasonField} ...${field('reason')} />
    <//>`;
}

/** Writes off one refund that has failed: others may still be under way. @param {DialogProps} props */
export function WriteOffDialog({ booking, onDone, onClose }) {
  const { values, field } = useValues({ refund: '0', reason: '' });
  const failed = (booking.refunds ?? []).filter(({ state }) => state === 'STATE_FAILED');
  // One that staff made at the provider has no number.
  const refunds = failed.length > 0 ? failed : [{ number: 0, amount: booking.balance?.owedAfterFailure }];
  const { number, amount } = refunds[Number(values.refund)];
  const action = async () => {
    await api('payment.PaymentService', 'WriteOffSettlement', {
      booking: booking.name,
      refundNumber: number,
      keepPayouts: true,
      reason: values.reason,
    });
    onDone(b.done(''));
  };
  return html`
    <${Confirm} title=${b.writeOff} text=${b.writeOffText} label=${b.writeOff} action=${action} onClose=${onClose}
      sums=${[[b.failedRefund, exactMoney(amount)]]}>
      ${refunds.length > 1 && html`<${SelectField} label=${b.failedRefund} options=${refunds.map((each, i) => [String(i), exactMoney(each.amount)])} ...${field('refund')} />`}
      <${ReasonField} ...${field('reason')} />
    <//>`;
}

/** @param {DialogProps} props */
export function BadDebtDialog({ booking: { name, balance }, onDone, onClose }) {
  const { values, field } = useValues({ reason: '' });
  const action = async () => {
    await api('payment.PaymentService', 'WriteOffSettlement', { booking: name, invoice: true, ...values });
    onDone(b.done(''));
  };
  return html`
    <${Confirm} title=${b.badDebt} text=${b.badDebtText} label=${b.writeOff} action=${action} onClose=${onClose}
      sums=${[[balanceWords.lines.toPay, exactMoney(balance?.toPay)]]}>
      <${ReasonField} ...${field('reason')} />
    <//>`;
}

/** @param {DialogProps} props */
export function ResendDialog({ booking, buyer = {}, onDone, onClose }) {
  const once = useRequestId();
  const { values, field } = useValues({ email: buyer.email ?? '' });
  const mail = useMailMove({
    user: buyer.guest ? buyer.user : undefined,
    from: buyer.email ?? '',
    to: values.email,
    why: 'wrong',
    hasTickets: true,
  });
  const keepCodes = mail.move?.replaceCodes === false || undefined;
  const action = async () => {
    const { email = '' } = await (values.email === buyer.email
      ? once({ name: booking.name }, (request) => api('mail.MailService', 'ResendTickets', request))
      : once(
          { name: booking.name, ...values, correctGuest: true, correctOrder: true, keepCodes, move: mail.move },
          (request) => api(BOOKINGS, 'RedirectBooking', request),
        ));
    onDone(b.resent(email));
  };
  return html`
    <${Confirm} title=${b.resend} label=${b.resend} disabled=${!mail.isReady} action=${action} onClose=${onClose} texts=${{ ...b.problems, ...mail.texts }}>
      <${TextField} label=${b.email} hint=${buyer.guest ? b.correctHint : b.accountHint} inputmode="email" required
        readonly=${!buyer.guest} ...${field('email')} />
      ${mail.fields}
    <//>`;
}

/** @param {DialogProps & { toBuyer?: boolean }} props with `toBuyer` it begins with the tickets that were sent on */
export function ReissueDialog({ booking, buyer = {}, toBuyer = false, onDone, onClose }) {
  const once = useRequestId();
  const sent = unusedSeats(booking).filter((seat) => ticketOf(booking, seat)?.transferred);
  const { values, field } = useValues({ seats: toBuyer && sent.length > 0 ? sent : unusedSeats(booking), toBuyer });
  /** @param {string} seat */
  const holderOf = (seat) => sent.includes(seat) && b.sentTo(ticketOf(booking, seat)?.recipientEmail ?? b.erased);
  const action = async () => {
    const reissue = { name: booking.name, ...values, endGuestSessions: true };
    await once(reissue, (request) => api(BOOKINGS, 'ReissueTicket', request));
    onDone(b.reissued);
  };
  return html`
    <${Dialog} title=${b.reissueTitle} onClose=${onClose}>
      <${Form} label=${b.reissueTitle} action=${action} disabled=${values.seats.length === 0} onCancel=${onClose} texts=${b.problems}>
        <p>${b.reissueText}</p>
        <${TicketChoice} booking=${booking} seats=${unusedSeats(booking)} hint=${holderOf} ...${field('seats')} />
        ${sent.length > 0 && html`<${CheckField} label=${b.toBuyer(buyer.displayName || buyer.email)} ...${field('toBuyer')} />`}
      <//>
    <//>`;
}
