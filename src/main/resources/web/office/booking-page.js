/** A booking with the rest of its night, in the office and at the counter: who bought what, its money, mail and history, and what staff can do with it. */

import { loadBill } from '../counter/bill.js';
import { KindDialog } from '../counter/corrections.js';
import { UnlessUnanswered } from '../counter/frame.js';
import { loadPdf, PrintButton } from '../counter/print.js';
import { SettleDialog } from '../counter/settle.js';
import { t as counterWords } from '../counter/words.js';
import { useAction } from '../shared/action.js';
import { isValid, offers } from '../shared/booking-status.js';
import { savePdf } from '../shared/download.js';
import { bookingName, lastPart } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { t as buyerWords } from '../shared/receipt-buyer-words.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, isFree, w } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea, isAtCounter } from '../staff/area.js';
import { useDialogs } from '../staff/dialog.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney, negated } from './amounts.js';
import { BalanceBar } from './balance-parts.js';
import { ReissueDialog, ResendDialog, WriteOffDialog } from './booking-dialogs.js';
import { History } from './booking-history.js';
import { BookingBadge, nameOf, seatText, ticketOf } from './booking-parts.js';
import { b } from './booking-words.js';
import { BuyerCard } from './buyer-card.js';
import { c } from './customer-words.js';
import { FailedRefund } from './failed-refunds.js';
import { loadHall } from './hall-places.js';
import { t as invoiceWords } from './invoice-words.js';
import { loadNight } from './night.js';
import { SeriesOfPart, VoucherRefunds } from './order-parts.js';
import { o } from './order-words.js';
import { PayerDialog } from './payer-dialog.js';
import { InvoiceDialog } from './purchase-invoice.js';
import { PurchaseMembers } from './purchase-members.js';
import { REPORTS } from './report-parts.js';
import { isOwnMethod, methodName, t } from './report-words.js';
import { PaymentLink, ReservationDialog, ReserveAgainDialog, RestOfBill } from './reservation-parts.js';
import { t as reservationWords } from './reservation-words.js';
import { CancelReservationDialog, CreditDialog, ReturnDialog } from './return-dialogs.js';
import { MoveDialog } from './seat-move.js';
import { Verbs } from './verbs.js';

/** @import { BookingJson, BookingLineJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { BookingHistoryJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Night } from './night.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {BookingHistoryJson & { booking: Night, bill?: import('../counter/bill.js').Bill, billError?: Error }} Shown */

/** @type {(name: string) => Promise<Shown>} */
async function load(name) {
  const [history, booking] = await Promise.all([
    api(REPORTS, 'GetBookingHistory', { name, includePurchase: true, wholeNight: true }),
    loadNight(name),
  ]);
  if (booking.status !== 'STATUS_RESERVED') return { ...history, booking };
  return loadBill(`${name}/bill`).then(
    (bill) => ({ ...history, booking, bill }),
    (billError) => ({ ...history, booking, billError }),
  );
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

/** @param {object} props */
const TakeBackDialog = (props) => html`<${ReissueDialog} ...${props} toBuyer />`;

/** @param {{ shown: Shown, reload: () => void }} props */
function Booking({ shown, reload }) {
  const { booking, buyer = {}, event = {}, entries } = shown;
  const { bookings } = booking;
  const isKept = booking.state === 'STATE_RESERVED';
  const giveBack = offers(booking, 'ACTION_TAKE_BACK') && (isKept ? CancelReservationDialog : ReturnDialog);
  const { open, onDone, dialog } = useDialogs(shown, reload, {
    '#settle': offers(booking, 'ACTION_SETTLE') && SettleDialog,
    '#return': giveBack,
    '#take-back': offers(booking, 'ACTION_REISSUE') && TakeBackDialog,
  });
  const isReserved = offers(booking, 'ACTION_CHANGE_RESERVATION');
  const changeable = bookings.filter(
    (each) => offers(each, 'ACTION_EXCHANGE_PAY_LATER') || offers(each, 'ACTION_MAKE_UP'),
  );
  const exchanged = changeable.find(({ name }) => name === booking.name) ?? changeable[0];
  const change = isReserved ? `/counter/${booking.name}/change` : exchanged && `/counter/${exchanged.name}/exchange`;
  const pdf = useAction(async () => savePdf(await loadPdf(booking.name, undefined, 'CONTENT_WITHOUT_INVOICE', true)));
  // The dialog also corrects a guest's address, which needs no valid ticket.
  const canSend = buyer.guest
    ? booking.tickets && hasRole('BOX_OFFICE')
    : buyer.email && offers(booking, 'ACTION_RESEND');
  const more = [
    isReserved && [invoiceWords.sell, open(SettleDialog, { way: 'invoice' }), 'I'],
    isReserved && [reservationWords.edit, open(ReservationDialog)],
    canSend && [b.resend, open(ResendDialog)],
    offers(booking, 'ACTION_PRINT') && [b.pdf, pdf.run],
    offers(booking, 'ACTION_MOVE') && [b.moveTitle, open(MoveDialog)],
    offers(booking, 'ACTION_CORRECT_KIND') && [counterWords.correctKind, open(KindDialog)],
    offers(booking, 'ACTION_REISSUE') && [b.reissue, open(ReissueDialog)],
    buyer.replaceable && hasRole('BOX_OFFICE') && [c.replace, open(PayerDialog)],
  ];
  const money = [
    !booking.balance?.invoiced && bookings.some(({ receipts }) => receipts) && [buyerWords.title, open(InvoiceDialog)],
    offers(booking, 'ACTION_CREDIT') && [b.credit, open(CreditDialog)],
  ];
  // Reservations that were kept together are paid together.
  const balance = shown.billError ? undefined : (shown.bill?.keptBalance ?? booking.balance);
  const { payingOrder, takenAgainBy } = booking.counter ?? {};
  const dated = bookings.find(({ series }) => series);
  const failed = bookings.filter(({ refundFailed }) => refundFailed);
  const start = event.startTime && dateAndTime(event.startTime, event.timeZone);
  return html`
    <${PageHeader} title=${b.title(booking.number ?? '')} badge=${html`<${BookingBadge} booking=${booking} />`}
      back=${{ href: isAtCounter() ? `/counter/${event.name}` : `/office/${event.name}/bookings`, text: event.displayName }}
      text=${[start, event.venueDisplayName].filter(Boolean).join(' · ')}>
      ${!takenAgainBy && offers(booking, 'ACTION_RESERVE_AGAIN') && html`<button class="quiet" onClick=${open(ReserveAgainDialog)}>${reservationWords.again}</button>`}
      <${Verbs} of=${booking} ...${{ open, change, more, money }} giveBack=${giveBack && open(giveBack)} giveBackLabel=${isKept ? reservationWords.cancel : undefined}
        print=${(offers(booking, 'ACTION_PRINT') || isReserved) && html`<${PrintButton} booking=${booking} hasPaper=${false} />`} />
    <//>
    <${Problem} error=${pdf.error} />
    <p><b><bdi>${nameOf(shown.buyer)}</bdi></b>${kindsOf(booking).map((text) => ` · ${text}`)}</p>
    ${!booking.lines?.every(({ released }) => released) && html`<${BalanceBar} balance=${balance} />`}
    <${Problem} error=${shown.billError} retry=${reload} />
    ${dated && html`<${SeriesOfPart} name=${dated.series} booking=${dated.name} />`}
    ${failed.map((payer) => html`<${FailedRefund} key=${payer.name} payer=${payer} onWriteOff=${!payer.order && open(WriteOffDialog, { booking: payer })} onDone=${onDone} />`)}
    ${booking.counter?.successor && html`<p>${reservationWords.replaced}. <a href=${inArea(booking.counter.successor)}>${reservationWords.openNew}</a></p>`}
    ${takenAgainBy && html`<p>${reservationWords.takenAgain} <a href=${inArea(takenAgainBy)}>${reservationWords.openNew}</a></p>`}
    ${payingOrder && html`<${Note} title=${counterWords.beingPaid}><a href=${inArea(payingOrder)}>${o.show}</a><//>`}
    <${VoucherRefunds} refunds=${bookings.flatMap((each) => each.orderRefunds ?? each.refunds ?? [])} />
    <div class="columns booking">
      <div class="stack">
        <${Card} title=${b.tickets}><${Tickets} ...${shown} /><//>
        <${PurchaseMembers} balance=${balance} shown=${bookings.map(({ name }) => name)} />
        ${shown.bill && html`<${RestOfBill} bill=${shown.bill} own=${booking.name} />`}
        <${Card} title=${b.history}><${History} booking=${booking} entries=${entries} /><//>
      </div>
      <div class="stack">
        <${BuyerCard} ...${shown} />
        <${Money} ...${shown} />
        ${booking.counter?.paymentLink && html`<${PaymentLink} ...${shown} onDone=${onDone} />`}
        <${Mail} ...${shown} />
      </div>
    </div>
    ${dialog}`;
}

/** Such as "57 × Child", without returned tickets. @param {Night} booking */
function kindsOf({ lines = [] }) {
  const kinds = lines.filter(({ returned }) => !returned).map(({ sold }) => sold?.kindDisplayName ?? t.fullPrice);
  return [...new Set(kinds)].map((kind) => `${kinds.filter((each) => each === kind).length} × ${kind}`);
}

/** Marks a wheelchair space or a companion's seat. @param {{ access?: string }} seat */
const Access = ({ access }) =>
  access && html`<${Badge} tone="accent">${w.access[access === 'ACCESS_WHEELCHAIR' ? 1 : 2]}<//>`;

/** @param {Shown} props */
function Tickets({ booking, event }) {
  /** @typedef {BookingLineJson & { of: BookingJson }} Row */
  /** @param {Row} line */
  const stateOf = ({ sold, returned, released, of }) => {
    const ticket = ticketOf(of, sold?.seat);
    const isExchanged = of.exchanges?.some(({ seats }) => seats?.includes(sold?.seat ?? ''));
    if (returned) return html`<${Badge}>${released ? b.released : isExchanged ? b.exchangedTicket : b.returned}<//>`;
    if (ticket?.redeemTime)
      return html`<${Badge} tone="accent">${b.letInAt(when(ticket.redeemTime, event?.timeZone))}<//>`;
    const admits = ticket && isValid(of);
    return html`
      <${Badge} tone=${admits ? 'good' : 'warn'}>${admits ? b.valid : b.notValid}<//>
      ${ticket?.transferred && html`<small>${b.sentTo(ticket.recipientEmail ?? b.erased)}</small>`}`;
  };
  /** @type {(Column<Row> | false)[]} */
  const columns = [
    {
      title: b.seat,
      cell: ({ sold = {} }) =>
        html`${seatText(booking, sold.seat)} <${Access} ...${booking.places?.get(lastPart(sold.seat))} /><small>${sold.kindDisplayName ?? t.fullPrice}${sold.needsProof && `, ${b.needsProof}`}</small>`,
    },
    {
      title: b.state,
      cell: (line) =>
        html`${stateOf(line)}${!line.released && !isFree(line.credited) && html`<small>${b.credited(exactMoney(line.credited))}</small>`}`,
    },
    booking.bookings.length > 1 && {
      title: b.number,
      isMinor: true,
      cell: ({ of }) => html`<span class="booking-number">${of.number}</span>`,
    },
    { title: b.price, kind: 'number', cell: ({ sold }) => sold?.price && exactMoney(sold.price) },
  ];
  // A booking from before the ledger may have no lines.
  const rows = booking.bookings.flatMap((of) =>
    (of.lines ?? (of.seats ?? []).map((seat) => ({ sold: { seat } }))).map((line) => ({ ...line, of })),
  );
  return html`<${Table} label=${b.tickets} rows=${rows} columns=${columns} />`;
}

/** @param {Shown} props */
function Money({ booking }) {
  const { bookings } = booking;
  /** @param {(string | undefined)[]} texts */
  const listOf = (texts) => [...new Set(texts.filter(Boolean))].join(', ');
  const methods = bookings.flatMap(({ wayToPay, payments, counter }) =>
    ((wayToPay ? payments : counter?.payments) ?? [])
      .filter(isOwnMethod)
      .map(({ method }) => methodName(method, wayToPay)),
  );
  const documents = bookings.flatMap(({ receipts = [], counter }) =>
    receipts.map(({ number, creditNote, amount }) => [
      `${creditNote ? b.creditNote : counter?.invoiceDueTime ? invoiceWords.invoice : b.receipt} ${number}`,
      exactMoney(creditNote ? negated(amount) : amount),
    ]),
  );
  return html`
    <${Card} title=${b.money}>
      <${Facts} rows=${[
        [b.firstTotal, booking.total && exactMoney(booking.total)],
        [b.promoCode, listOf(bookings.map(({ promoCode }) => promoCode))],
        [invoiceWords.buyerOrderNumber, booking.balance?.buyerOrderNumber],
        [counterWords.method, listOf(methods)],
      ]} />
      ${documents.length > 0 && html`<div class="documents"><${Facts} rows=${documents} /></div>`}
    <//>`;
}

/** @param {Shown} props */
function Mail({ booking, buyer = {} }) {
  const mailProblem = booking.bookings.find((each) => each.mailProblem)?.mailProblem;
  const { failed, status = '', problemTime } = mailProblem ?? {};
  return html`
    <${Card} title=${b.mail}>
      ${
        mailProblem
          ? html`<${Note} title=${(failed ? b.mailFailed : b.mailDeferred)(status)}><p>${when(problemTime, houseZone())}</p><//>`
          : html`<p class="hint">${buyer.email ? b.mailFine : b.noAddress}</p>`
      }
    <//>`;
}
