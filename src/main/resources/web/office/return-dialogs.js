/** Returns or credits tickets of a night, and cancels a reservation. Each dialog shows what the server says that it would do. */

import { payoutOutcome, usePayout } from '../counter/payout-form.js';
import { send as sendMoney } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { Note, Waiting } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { wayName } from '../shared/way-names.js';
import { difference, isFree, nanos, sum } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Confirm, Dialog, Sums } from '../staff/dialog.js';
import { AmountField, CheckField, Form, useValues } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { s } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { BuyersReasonField, TicketChoice, unusedSeats } from './booking-dialogs.js';
import { ticketOf } from './booking-parts.js';
import { b } from './booking-words.js';
import { lineOf, useNightAct } from './night.js';
import { o } from './order-words.js';
import { t as reservationWords } from './reservation-words.js';
import { subscriptionPath } from './subscription-rows.js';
import { t as subscriptionWords } from './subscription-words.js';

/** @import { BookingJson, CreditJson, RefundJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Part } from '../staff/folded.js' */
/** @import { Content, FactRows } from '../staff/layout.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

const BOOKINGS = 'booking.BookingService';

/** @param {BookingJson} booking */
const hasFees = ({ lines = [] }) => lines.some(({ sold }) => !isFree(sold?.fee));

/** @param {RefundJson} share */
function destinationOf({ state, method, wayToPay, spentVoucher, offInvoice, withheld }) {
  if (offInvoice || method === 'set_off') return b.shares.offInvoice;
  if (withheld) return b.shares.withheld;
  if (method === 'other') return b.shares.settled;
  if (state === 'STATE_FAILED') return b.shares.owed;
  if (state === 'STATE_AT_COUNTER') return b.shares.atCounter;
  if (method === 'card') return wayToPay ? b.shares.through(wayName(wayToPay)) : b.shares.card;
  if (method === 'site') return b.shares.site;
  if (method === 'voucher') return spentVoucher ? b.shares.spentVoucher : b.shares.credit;
  return b.shares.oldBooking;
}

/**
 * Returns one row for each place to which a part of the credit goes.
 *
 * @param {CreditJson} credit
 * @param {Money} [paidOut] the sum that the choice of a payout names, which needs no row of its own
 * @returns {FactRows}
 */
function rowsOf({ amount, keptFee, offInvoice, shares = [] }, paidOut) {
  /** @type {Map<string, Money | undefined>} */
  const parts = new Map();
  for (const share of shares) {
    const where = destinationOf(share);
    parts.set(where, sum([parts.get(where) ?? [], share.amount ?? []].flat()));
  }
  if (offInvoice) parts.set(b.shares.offInvoice, offInvoice);
  parts.set(b.shares.none, [...parts.values()].reduce(difference, amount));
  if (nanos(parts.get(b.shares.atCounter)) === nanos(paidOut)) parts.delete(b.shares.atCounter);
  return [...new Map([[b.keptFee, keptFee]]), ...parts]
    .filter(([, part]) => nanos(part) > 0)
    .map(([label, part]) => [label, exactMoney(part)]);
}

/**
 * Asks the server what a request would do, whenever it changes.
 *
 * @template {{ seats: string[] }} Request
 * @param {DialogProps['booking']} booking
 * @param {Request} request
 * @param {(request: Request) => Promise<{ credit?: CreditJson, payable?: Money }>} send
 */
const usePreview = ({ name, scope }, request, send) =>
  useLoaded(
    async () => (request.seats.length === 0 ? undefined : send({ name, ...scope, ...request, validateOnly: true })),
    [JSON.stringify(request)],
  );

/**
 * Sends `request` only while its sums are in sight. `rare` returns the fields that stand behind a link.
 *
 * @template {{ seats: string[] }} Request
 * @param {DialogProps & { title: string, text: string, request: Request, children: Content, amountField?: Content, rare: (offersVoucher: boolean) => Part[],
 *   send: (request: Request) => Promise<{ credit?: CreditJson, payable?: Money }> }} props
 */
function MoneyDialog({ title, text, request, send, children, amountField, rare, ...props }) {
  const { booking, buyer, event, onDone, onClose } = props;
  const run = useNightAct(props);
  const [reason, setReason] = useState('');
  const preview = usePreview(booking, { ...request, reason: title }, send);
  const { credit, payable } = preview.value ?? {};
  // The voucher's field stays while the next preview loads.
  const offersVoucher = useRef(false);
  if (credit) offersVoucher.current = Boolean(credit.creditPossible);
  // Only the preview of a return has something payable.
  const paying = usePayout(payable, credit?.shares?.map(({ payer }) => payer) ?? []);
  const action = async () => {
    const { payout } = paying;
    if (!payout) return onDone(b.done((await run({ ...request, reason }, send)).credit?.creditNote ?? ''));
    const done = await run({ ...request, reason, payout }, (sent) => sendMoney('ReturnTickets', sent)).catch(
      (error) => {
        if (error.reason === 'PRICE_CHANGED') preview.reload();
        throw error;
      },
    );
    onDone(`${b.done(done.creditNote ?? '')} ${payoutOutcome(done.paidOut)}`);
  };
  return html`
    <${Dialog} isWide title=${title} onClose=${onClose}>
      <${Form} isDanger label=${paying.label(title)} action=${action} disabled=${!credit || paying.isWrong} onCancel=${onClose}
        texts=${{ ...counterWords.problems, ...b.problems, PRICE_CHANGED: counterWords.stale }}>
        <${Performance} event=${event} />
        <p>${text}</p>
        ${children}
        <div class="field-row">
          ${amountField}
          <${BuyersReasonField} name="reason" email=${buyer?.email} value=${reason} onChange=${setReason} />
        </div>
        <${Sums} rows=${credit && rowsOf(credit, payable)}>${paying.choice}<//>
        ${!credit && request.seats.length > 0 && !preview.error && html`<${Waiting} lines=${1} />`}
        ${paying.usual}
        <${Folded} parts=${[...rare(offersVoucher.current), ...paying.rare]} />
        <${Problem} error=${preview.error} texts=${b.problems} labels=${{ amount: b.amountEach }} />
      <//>
    <//>
    ${paying.opening}`;
}

/** @param {DialogProps} props */
export function ReturnDialog(props) {
  const { booking } = props;
  const { values: request, field } = useValues({ seats: unusedSeats(booking), keepFee: false, asCredit: false });
  /** @param {typeof request} sent */
  const send = (sent) => api(BOOKINGS, 'ReturnTickets', sent);
  const used = request.seats.filter((seat) => ticketOf(booking, seat)?.redeemTime).length;
  /** @param {boolean} offersVoucher */
  const rare = (offersVoucher) => [
    hasFees(booking) && [b.folded.keepFee, html`<${CheckField} label=${b.keepFee} ...${field('keepFee')} />`],
    (offersVoucher || request.asCredit) && [
      b.folded.voucher,
      html`<${CheckField} label=${o.asCredit} hint=${o.asCreditHint} ...${field('asCredit')} />`,
    ],
  ];
  return html`
    <${MoneyDialog} ...${props} title=${b.returnTitle} text=${b.returnText} ...${{ request, send, rare }}>
      <${TicketChoice} booking=${booking} seats=${booking.seats} ...${field('seats')}
        hint=${(/** @type {string} */ seat) => ticketOf(booking, seat)?.redeemTime && b.letIn} />
      ${used > 0 && html`<${Note} title=${b.returnsUsed(used)} />`}
    <//>`;
}

/** @param {DialogProps & { explainsRefund?: boolean }} props */
export function CreditDialog({ explainsRefund, ...props }) {
  const { booking } = props;
  /** @param {string} seat */
  const leftOf = (seat) => difference(lineOf(booking, seat)?.sold?.price, lineOf(booking, seat)?.credited);
  const seats = booking.lines
    ? [...new Set(booking.lines.map(({ sold }) => sold?.seat ?? ''))].filter((seat) => !isFree(leftOf(seat)))
    : (booking.seats ?? []);
  const { values, field } = useValues({
    seats: seats.filter((seat) => booking.seats?.includes(seat)),
    amount: /** @type {Money | undefined} */ (undefined),
    feeOnly: false,
  });
  const request = { ...values, amount: values.feeOnly ? undefined : values.amount, explainsRefund };
  /** @param {typeof request} sent */
  const send = (sent) => api(BOOKINGS, 'CreditTickets', sent);
  const rare = () => [
    hasFees(booking) && [b.folded.feeOnly, html`<${CheckField} label=${b.feeOnly} ...${field('feeOnly')} />`],
  ];
  const amountField =
    !values.feeOnly &&
    html`<${AmountField} label=${b.amountEach} hint=${b.amountEachHint} currency=${booking.total?.currencyCode} ...${field('amount')} />`;
  return html`
    <${MoneyDialog} ...${props} title=${b.creditTitle} text=${explainsRefund ? o.explainsText : b.creditText} ...${{ request, send, amountField, rare }}>
      <${TicketChoice} booking=${booking} seats=${seats} ...${field('seats')}
        hint=${(/** @type {string} */ seat) => booking.lines && exactMoney(leftOf(seat))} />
    <//>`;
}

/** Gives up all seats of a reservation, or some. No money has moved, so it asks for no reason. @param {DialogProps} props */
export function CancelReservationDialog(props) {
  const { booking, event, onDone, onClose } = props;
  const all = booking.seats ?? [];
  const run = useNightAct(props);
  const { values, field } = useValues({ seats: all });
  /** @param {typeof values} sent */
  const send = (sent) => api(BOOKINGS, 'ReturnTickets', sent);
  const preview = usePreview(booking, values, send);
  const credit = preview.value?.credit;
  const count = values.seats.length;
  const isPart = count > 0 && count < all.length;
  const action = async () => {
    await run(values, send);
    onDone(isPart ? reservationWords.released : reservationWords.cancelled);
  };
  return html`
    <${Confirm} isDanger title=${reservationWords.cancel} label=${isPart ? reservationWords.release(count) : reservationWords.cancel}
      head=${html`<${Performance} event=${event} />`} cancelLabel=${s.back} disabled=${!credit} ...${{ action, onClose }}
      texts=${{ ...b.problems, ...counterWords.problems }}>
      <p>${reservationWords.cancelText}</p>
      ${booking.subscription && html`<${Note} title=${subscriptionWords.onlyThisDate}><a href="${subscriptionPath(booking.name)}#decline">${subscriptionWords.declineAll}</a><//>`}
      <${TicketChoice} booking=${booking} seats=${all} label=${b.seats} ...${field('seats')} />
      <${Sums} rows=${credit && !isFree(credit.amount) && [[subscriptionWords.dropped, exactMoney(credit.amount)]]} />
      <${Problem} error=${preview.error} texts=${b.problems} />
    <//>`;
}
