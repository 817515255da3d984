/** One booking, in the office and at the counter: who bought what, its money, mail and history, and what staff can do with it. */

import { otherInvoices } from '../counter/bill.js';
import { KindDialog, MethodDialog } from '../counter/corrections.js';
import { UnlessUnanswered } from '../counter/frame.js';
import { loadPdf, loadPdfOfAll, PrintButton, printPdf } from '../counter/print.js';
import { dueOf, PaidElsewhereDialog, SettleButton, SettleDialog } from '../counter/settle.js';
import { t as counterWords } from '../counter/words.js';
import { useAction } from '../shared/action.js';
import { can, isValid } from '../shared/booking-status.js';
import { savePdf } from '../shared/download.js';
import { bookingName } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { t as buyerWords } from '../shared/receipt-buyer-words.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, isFree } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea, isAtCounter } from '../staff/area.js';
import { Icon } from '../staff/icons.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { BalanceBar } from './balance-parts.js';
import { CreditDialog, ReissueDialog, ResendDialog, ReturnDialog, WriteOffDialog } from './booking-dialogs.js';
import { History } from './booking-history.js';
import { BookingBadge, nameOf, seatText, ticketOf } from './booking-parts.js';
import { b } from './booking-words.js';
import { CustomerLink } from './customer-field.js';
import { FailedRefund } from './failed-refunds.js';
import { loadHall } from './hall-places.js';
import { BankTransferDialog } from './invoice-dialogs.js';
import { t as invoiceWords } from './invoice-words.js';
import { CreditInsteadDialog, SeriesOfPart, VoucherRefunds } from './order-parts.js';
import { o } from './order-words.js';
import { ReceiptBuyerDialog } from './receipt-buyer.js';
import { REPORTS } from './report-parts.js';
import { isOwnMethod, methodName, t } from './report-words.js';
import { canChange, PaymentLink, ReservationDialog, RestOfBill } from './reservation-parts.js';
import { t as reservationWords } from './reservation-words.js';
import { search } from './search.js';
import { MoveDialog } from './seat-move.js';

/** @import { BookingLineJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { BookingHistoryJson } from '@api/report/v1/report_service_pb.js' */
/** @import { PlacedBooking } from './booking-parts.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {BookingHistoryJson & { booking: PlacedBooking }} Shown */
/** @typedef {Shown & { open: (dialog: keyof typeof DIALOGS) => () => void }} Part */

const DIALOGS = {
  settle: SettleDialog,
  elsewhere: PaidElsewhereDialog,
  invoice: (/** @type {object} */ props) => html`<${SettleDialog} ...${props} way="invoice" />`,
  reservation: ReservationDialog,
  transfer: BankTransferDialog,
  giveBack: ReturnDialog,
  credit: CreditDialog,
  creditInstead: CreditInsteadDialog,
  writeOff: WriteOffDialog,
  resend: ResendDialog,
  reissue: ReissueDialog,
  move: MoveDialog,
  receiptBuyer: ReceiptBuyerDialog,
  correctMethod: MethodDialog,
  correctKind: KindDialog,
};

const BUTTONS = /** @type {const} */ ([
  ['move', 'ACTION_MOVE'],
  ['reissue', 'ACTION_REISSUE'],
  ['credit', 'ACTION_CREDIT'],
  ['giveBack', 'ACTION_TAKE_BACK'],
]);

/** @type {(name: string) => Promise<Shown>} */
async function load(name) {
  const [history, booking] = await Promise.all([
    api(REPORTS, 'GetBookingHistory', { name }),
    api('booking.BookingService', 'GetBooking', { name, includeSeats: true }),
  ]);
  return { ...history, booking };
}

/** @param {{ event: string, booking: string }} props */
export const BookingPage = (props) => html`<${UnlessUnanswered}><${LiveBooking} ...${props} /><//>`;

/** @param {{ event: string, booking: string }} props */
function LiveBooking({ event, booking }) {
  const { value: { places, duration, defaultDuration } = {} } = useLoaded(() => loadHall(`events/${event}`), []);
  const state = useLoaded(() => load(bookingName(event, booking)), []);
  // The page stays in sight while it loads again, so that the focus stays too.
  const [last, setLast] = useState(state.value);
  useLayoutEffect(() => state.value && setLast(state.value), [state.value]);
  const show = (/** @type {Shown} */ shown) =>
    html`<${Booking} shown=${{ ...shown, event: { ...shown.event, duration, defaultDuration }, booking: { ...shown.booking, places } }} reload=${state.reload} />`;
  return html`<${Loaded} state=${{ ...state, value: state.value ?? last }}>${show}<//>`;
}

/** @param {{ shown: Shown, reload: () => void }} props */
function Booking({ shown, reload }) {
  const { booking, event = {}, entries } = shown;
  const [dialog, setDialog] = useState(/** @type {keyof typeof DIALOGS | ''} */ (''));
  /** @type {Part} */
  const part = { ...shown, open: (name) => () => setDialog(name) };
  /** @param {string} text */
  const onDone = (text) => {
    setDialog('');
    notify(text);
    reload();
  };
  const due = dueOf(booking);
  const { payingOrder } = booking.counter ?? {};
  const start = event.startTime && dateAndTime(event.startTime, event.timeZone);
  return html`
    <${PageHeader} title=${b.title(booking.number ?? '')} badge=${html`<${BookingBadge} booking=${booking} />`}
      back=${{ href: isAtCounter() ? `/counter/${event.name}` : `/office/${event.name}/bookings`, text: event.displayName }}
      text=${[start, event.venueDisplayName].filter(Boolean).join(' · ')}>
      ${due && html`<${SettleButton} ...${due} onClick=${part.open('settle')} />`}
      ${due?.isPayment && !booking.counter?.invoiceDueTime && html`<button class="quiet" aria-keyshortcuts="I" onClick=${part.open('invoice')}>${invoiceWords.sell}</button>`}
      ${!due && booking.status === 'STATUS_RESERVED' && !payingOrder && hasRole('FINANCE') && html`<button class="quiet" onClick=${part.open('settle')}>${invoiceWords.transfer}</button>`}
      ${due && booking.counter?.imported && html`<button class="quiet" onClick=${part.open('elsewhere')}>${counterWords.elsewhere}</button>`}
      ${can(booking, 'ACTION_TAKE_CREDIT') && html`<button class="quiet" onClick=${part.open('creditInstead')}>${o.asCredit}</button>`}
      ${can(booking, 'ACTION_BANK_TRANSFER') && html`<button class="quiet" onClick=${part.open('transfer')}>${invoiceWords.transfer}</button>`}
      ${canChange(booking) && html`<button class="quiet" onClick=${part.open('reservation')}>${reservationWords.edit}</button>`}
      ${canChange(booking) && html`<a class="button quiet" href="/counter/${booking.name}/change">${reservationWords.seats}</a>`}
      ${(can(booking, 'ACTION_PRINT') || canChange(booking)) && html`<${PrintButton} booking=${booking} />`}
      ${can(booking, 'ACTION_EXCHANGE') && html`<a class="button quiet" href="/counter/${booking.name}/exchange">${b.exchange}</a>`}
      ${BUTTONS.map(([name, action]) => can(booking, action) && html`<button class="quiet" onClick=${part.open(name)}>${b[name]}</button>`)}
    <//>
    <p><b><bdi>${nameOf(shown.buyer)}</bdi></b>${kindsOf(booking).map((text) => ` · ${text}`)}</p>
    <${BalanceBar} balance=${booking.balance} shown=${[booking.name]} />
    ${booking.series && html`<${SeriesOfPart} name=${booking.series} booking=${booking.name} />`}
    ${booking.refundFailed && html`<${FailedRefund} payer=${booking} onWriteOff=${!booking.order && part.open('writeOff')} onDone=${onDone} />`}
    ${booking.counter?.successor && html`<p>${reservationWords.replaced}. <a href=${inArea(booking.counter.successor)}>${reservationWords.openNew}</a></p>`}
    ${payingOrder && html`<${Note} title=${counterWords.beingPaid}><a href=${inArea(payingOrder)}>${o.show}</a><//>`}
    <${VoucherRefunds} refunds=${booking.orderRefunds ?? booking.refunds} />
    <div class="columns booking">
      <div class="stack">
        <${Card} title=${b.tickets}><${Tickets} ...${part} /><//>
        ${booking.status === 'STATUS_RESERVED' && html`<${RestOfBill} booking=${booking} />`}
        <${Card} title=${b.history}><${History} booking=${booking} entries=${entries} /><//>
      </div>
      <div class="stack">
        <${Buyer} ...${part} />
        <${Money} ...${part} />
        ${booking.counter?.paymentLink && html`<${PaymentLink} ...${shown} onDone=${onDone} />`}
        <${Mail} ...${part} />
      </div>
    </div>
    ${dialog && html`<${DIALOGS[dialog]} ...${shown} reload=${reload} onDone=${onDone} onClose=${() => setDialog('')} />`}`;
}

/** Such as "57 × Child", without returned tickets. @param {PlacedBooking} booking */
function kindsOf({ lines = [] }) {
  const kinds = lines.filter(({ returned }) => !returned).map(({ sold }) => sold?.kindDisplayName ?? t.fullPrice);
  return [...new Set(kinds)].map((kind) => `${kinds.filter((each) => each === kind).length} × ${kind}`);
}

/** @param {Part} props */
function Tickets({ booking, event }) {
  /** @param {BookingLineJson} line */
  const stateOf = ({ sold, returned }) => {
    const ticket = ticketOf(booking, sold?.seat);
    if (returned) return html`<${Badge}>${b.returned}<//>`;
    if (ticket?.redeemTime)
      return html`<${Badge} tone="accent">${b.letInAt(when(ticket.redeemTime, event?.timeZone))}<//>`;
    const admits = ticket && isValid(booking);
    return html`
      <${Badge} tone=${admits ? 'good' : 'warn'}>${admits ? b.valid : b.notValid}<//>
      ${ticket?.transferred && html`<small>${b.sentTo(ticket.recipientEmail ?? b.erased)}</small>`}`;
  };
  /** @type {Column<BookingLineJson>[]} */
  const columns = [
    {
      title: b.seat,
      cell: ({ sold = {} }) =>
        html`${seatText(booking, sold.seat)}<small>${sold.kindDisplayName ?? t.fullPrice}${sold.needsProof && `, ${b.needsProof}`}</small>`,
    },
    { title: b.state, cell: stateOf },
    {
      title: b.price,
      kind: 'number',
      cell: ({ sold, credited }) =>
        html`${sold?.price && exactMoney(sold.price)}${!isFree(credited) && html`<small>${b.credited(exactMoney(credited))}</small>`}`,
    },
  ];
  // A booking from before the ledger may have no lines.
  const rows = booking.lines ?? (booking.seats ?? []).map((seat) => ({ sold: { seat } }));
  return html`<${Table} label=${b.tickets} rows=${rows} columns=${columns} />`;
}

/** @param {Part} props */
function Buyer({ buyer = {}, booking, telephone, buyerTelephone, note }) {
  const isKnown = buyer.user && !buyer.erased;
  return html`
    <${Card} title=${b.buyer}>
      <div>
        <strong><bdi>${nameOf(buyer)}</bdi></strong> ${isKnown && html`<${Badge}>${buyer.guest ? (buyer.customer ? b.savedCustomer : b.guest) : b.account}<//>`}
        ${buyer.displayName && html`<p>${buyer.email}</p>`}
        ${telephone && html`<p>${reservationWords.telephone}: <bdi>${telephone}</bdi></p>`}
        ${buyerTelephone && buyerTelephone !== telephone && html`<p>${reservationWords.savedTelephone}: <bdi>${buyerTelephone}</bdi></p>`}
        ${note?.split('\n').map((line) => html`<p><i><bdi>${line}</bdi></i></p>`)}
        <p class="hint">${b.booked}: ${when(booking.createTime, houseZone())}</p>
      </div>
      <${CustomerLink} person=${buyer} />
      ${buyer.email && html`<button class="link" onClick=${() => search(buyer.email ?? '')}>${b.othersOf}</button>`}
    <//>`;
}

/** @param {Part} props */
function Money({ booking, open }) {
  const { name, total, promoCode, counter = {}, receipts = [] } = booking;
  const pdf = useAction(async () => savePdf(await loadPdf(name)));
  const invoice = useAction(async () => {
    const others = counter.paymentDue ? await otherInvoices(booking) : [];
    await printPdf(
      await loadPdfOfAll(
        [name, ...others.filter(({ receipts }) => receipts).map((each) => each.name)],
        'CONTENT_RECEIPTS',
      ),
    );
  });
  const payments = booking.wayToPay ? booking.payments : counter.payments;
  const documents = receipts.map(({ number, creditNote, amount }) => [
    `${creditNote ? b.creditNote : counter.invoiceDueTime ? invoiceWords.invoice : b.receipt} ${number}`,
    `${creditNote ? '−' : ''}${exactMoney(amount)}`,
  ]);
  return html`
    <${Card} title=${b.money}>
      <${Facts} rows=${[
        [b.total, total && exactMoney(total)],
        [b.promoCode, promoCode],
        [
          counterWords.method,
          [...new Set(payments?.filter(isOwnMethod).map(({ method }) => methodName(method, booking.wayToPay)))].join(
            ', ',
          ),
        ],
      ]} />
      ${documents.length > 0 && html`<div class="documents"><${Facts} rows=${documents} /></div>`}
      ${
        can(booking, 'ACTION_PRINT') &&
        html`<button class="quiet" aria-busy=${pdf.isBusy} onClick=${pdf.run}><${Icon} name="download" />${b.pdf}</button>`
      }
      ${counter.invoiceDueTime && html`<button class="quiet" aria-busy=${invoice.isBusy} onClick=${invoice.run}>${invoiceWords.print}</button>`}
      ${documents.length > 0 && html`<button class="link" onClick=${open('receiptBuyer')}>${buyerWords.title}</button>`}
      ${can(booking, 'ACTION_CORRECT_METHOD') && html`<button class="link" onClick=${open('correctMethod')}>${counterWords.correctMethod}</button>`}
      ${can(booking, 'ACTION_CORRECT_KIND') && html`<button class="link" onClick=${open('correctKind')}>${counterWords.correctKind}</button>`}
      <${Problem} error=${pdf.error ?? invoice.error} />
    <//>`;
}

/** @param {Part} props */
function Mail({ booking, buyer = {}, open }) {
  const { mailProblem } = booking;
  const { failed, status = '', problemTime } = mailProblem ?? {};
  // The dialog also corrects a guest's address, which needs no valid ticket.
  const canSend = buyer.guest ? booking.tickets && hasRole('BOX_OFFICE') : buyer.email && can(booking, 'ACTION_RESEND');
  return html`
    <${Card} title=${b.mail}>
      ${
        mailProblem
          ? html`<${Note} title=${(failed ? b.mailFailed : b.mailDeferred)(status)}><p>${when(problemTime, houseZone())}</p><//>`
          : html`<p class="hint">${buyer.email ? b.mailFine : b.noAddress}</p>`
      }
      ${canSend && html`<button class="quiet" onClick=${open('resend')}><${Icon} name="mail" />${b.resend}</button>`}
    <//>`;
}
