/** Exchanges tickets of a night: choose the event and the seats, see the sums, settle the difference, print. */

import { exactMoney } from '../office/amounts.js';
import { BalanceBar } from '../office/balance-parts.js';
import { BuyersReasonField } from '../office/booking-dialogs.js';
import { loadHall } from '../office/hall-places.js';
import { newsOfNight } from '../office/news.js';
import { lineOf, nightOf } from '../office/night.js';
import { PurchaseMembers } from '../office/purchase-members.js';
import { t as subscriptionWords } from '../office/subscription-words.js';
import { offers } from '../shared/booking-status.js';
import { bookingName, lastPart, newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Note, Title } from '../shared/parts.js';
import { html, useLayoutEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, isFree, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { CheckList } from '../staff/check-list.js';
import { Confirm } from '../staff/dialog.js';
import { CheckField } from '../staff/fields.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { useOvertaken } from '../staff/overtaken.js';
import { Performance } from '../staff/performance.js';
import { ChoiceFields, ChoiceTotal, focusCount, useCountKeys } from './choice-fields.js';
import { ChoiceMap } from './choice-map.js';
import { useOffered } from './events-page.js';
import { UnlessUnanswered, useChangeKey } from './frame.js';
import { refundRows, useSurcharge, useWayFocus } from './money-form.js';
import { loadNight, NightList, nightWords } from './night-list.js';
import { nameOfSeat } from './parts.js';
import { oneMore } from './party.js';
import { payoutOutcome, usePayout } from './payout-form.js';
import { PrintButton } from './print.js';
import { useCounterSale, useSeatChoice } from './seat-choice.js';
import { COUNTER, counterPath, EXCHANGE, hasUnanswered, release, send } from './till.js';
import { t } from './words.js';

/** @import { BookingJson, TicketJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { SeatChoiceJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { ExchangeSumsJson } from '@api/exchange/v1/exchange_service_pb.js' */
/** @import { Night } from '../office/night.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { FactRows } from '../staff/layout.js' */

/**
 * @typedef {{ name?: string, seats: string[], newEvent: string, keepTerms?: boolean, freeChange?: boolean, makeUp?: boolean, payLater?: boolean, wholeNight?: boolean, add?: boolean }} Order
 * @typedef {{ sold: BookingJson, sums: ExchangeSumsJson, waives: boolean, add?: boolean, change?: Money, paid?: string }} Result
 */

const x = ownWords({
  en: {
    begin: 'Exchange…',
    title: (number = '') => `Change tickets of ${number}`,
    only: 'Keep these tickets, and add more for this performance',
    add: 'Add tickets',
    price: 'Added tickets',
    added: (number = '') => `Added: ${number}`,
    addedText: 'The earlier tickets stay valid.',
    nothing: 'This booking has no ticket that can be exchanged. Scanned and sent tickets cannot.',
    oldValue: 'Old tickets',
    newTotal: 'New tickets, with the old fees',
    waived: 'Waived',
    toPay: 'Surcharge',
    refund: 'Credited',
    offInvoice: 'Taken off the open invoice',
    even: 'Difference',
    freeTerms: 'Subscription: another night of this production costs nothing, in the same category and kind of ticket.',
    makeUp:
      'This night is cancelled. Another night of the production costs the subscriber’s share, in the same category and kind of ticket. A refund that was not paid out yet pays for it.',
    freeChange: 'Subscriber’s free change',
    keep: (code = '') => `Keep the discount of ${code}`,
    confirm: 'Exchange',
    held: 'The old tickets stop working.',
    done: (number = '') => `Exchanged: ${number}`,
    doneText: 'The old tickets no longer admit.',
    problems: {
      TICKET_LOCKED: ['A ticket is being exchanged already', 'Look at the booking again in a minute.'],
      TICKET_CANCELLED: ['A ticket was returned or exchanged', 'Look at the booking again.'],
      TICKET_ALREADY_REDEEMED: ['A ticket was scanned', 'It can only be returned.'],
      TICKET_REFUNDED: ['Money of this booking was refunded elsewhere', 'Finance has to credit that amount first.'],
      CORRECTION_REFUSED: ['This booking takes no further tickets', 'Sell them separately.'],
      TICKET_DISPUTED: ['The payment is disputed', 'These tickets cannot be exchanged.'],
      EXCHANGE_CURRENCY: ['This event has another currency', 'Return the old tickets, and sell the new ones.'],
      BOOKING_FENCED: [
        'The exchange was interrupted',
        'Nothing was recorded, and the old tickets are valid. Begin again.',
      ],
    },
  },
  de: {
    begin: 'Umtauschen…',
    title: (number = '') => `Karten von ${number} ändern`,
    only: 'Diese Karten behalten und weitere für diese Vorstellung hinzufügen',
    add: 'Karten hinzufügen',
    price: 'Weitere Karten',
    added: (number = '') => `Hinzugefügt: ${number}`,
    addedText: 'Die bisherigen Karten bleiben gültig.',
    nothing: 'Diese Buchung hat keine Karte zum Umtauschen. Gescannte und weitergegebene Karten sind ausgenommen.',
    oldValue: 'Alte Karten',
    newTotal: 'Neue Karten, mit den alten Gebühren',
    waived: 'Erlassen',
    toPay: 'Aufpreis',
    refund: 'Gutschrift',
    offInvoice: 'Von der offenen Rechnung abgezogen',
    even: 'Differenz',
    freeTerms: 'Abo: Ein anderer Termin dieser Produktion kostet nichts, in derselben Kategorie und Kartenart.',
    makeUp:
      'Dieser Termin fällt aus. Ein anderer Termin der Produktion kostet den Abo-Anteil, in derselben Kategorie und Kartenart. Eine noch nicht ausgezahlte Erstattung wird verrechnet.',
    freeChange: 'Kostenloser Abo-Tausch',
    keep: (code = '') => `Rabatt von ${code} behalten`,
    confirm: 'Umtauschen',
    held: 'Die alten Karten werden ungültig.',
    done: (number = '') => `Umgetauscht: ${number}`,
    doneText: 'Die alten Karten gelten nicht mehr.',
    problems: {
      TICKET_LOCKED: ['Eine Karte wird schon umgetauscht', 'Öffnen Sie die Buchung in einer Minute noch einmal.'],
      TICKET_CANCELLED: ['Eine Karte wurde zurückgegeben oder umgetauscht', 'Öffnen Sie die Buchung noch einmal.'],
      TICKET_ALREADY_REDEEMED: ['Eine Karte wurde gescannt', 'Sie kann nur zurückgenommen werden.'],
      TICKET_REFUNDED: [
        'Geld dieser Buchung wurde anderswo erstattet',
        'Die Buchhaltung muss den Betrag zuerst gutschreiben.',
      ],
      CORRECTION_REFUSED: ['Diese Buchung nimmt keine weiteren Karten auf', 'Verkaufen Sie sie einzeln.'],
      TICKET_DISPUTED: ['Die Zahlung ist angefochten', 'Diese Karten können nicht umgetauscht werden.'],
      EXCHANGE_CURRENCY: [
        'Diese Veranstaltung hat eine andere Währung',
        'Nehmen Sie die alten Karten zurück, und verkaufen Sie die neuen.',
      ],
      BOOKING_FENCED: [
        'Der Umtausch wurde unterbrochen',
        'Nichts wurde gebucht, die alten Karten gelten. Beginnen Sie neu.',
      ],
    },
  },
});

const problems = () => ({ ...t.problems, ...x.problems });

/** @param {{ id: string, booking: string }} props */
export function ExchangePage({ id, booking }) {
  const loaded = useLoaded(async () => {
    const [old, event] = await Promise.all([
      api('booking.BookingService', 'GetBooking', {
        name: bookingName(id, booking),
        includeSeats: true,
        includeEmail: true,
        includeNight: true,
      }).then(nightOf),
      loadNight(`events/${id}`),
    ]);
    return {
      old: offers(old, 'ACTION_MAKE_UP') ? { ...old, tickets: await ticketsToMakeUp(old, `events/${id}`) } : old,
      event,
    };
  }, [id, booking]);
  const [result, setResult] = useState(/** @type {Result | undefined} */ (undefined));
  const key = useChangeKey();
  return html`
    <div class="unseen"><${Title}>${t.bookings}<//></div>
    <${UnlessUnanswered}>
      ${result ? html`<${Exchanged} ...${result} />` : html`<${Loaded} state=${loaded}>${(/** @type {object} */ found) => html`<${Exchange} key=${key} ...${found} parent="events/${id}" onDone=${setResult} />`}<//>`}
    <//>`;
}

/** A cancelled booking lists no tickets, so its lines stand for them. @type {(old: BookingJson, event: string) => Promise<TicketJson[]>} */
async function ticketsToMakeUp({ name, lines = [] }, event) {
  const { places } = await loadHall(event);
  const ids = lines.filter(({ toMakeUp }) => toMakeUp).map(({ sold }) => lastPart(sold?.seat));
  return ids.map((id) => ({ name: `${name}/tickets/${id}`, seat: places.get(id) }));
}

/** @param {TicketJson[]} tickets */
const rangesOf = (tickets) => seatRanges(tickets.map(({ seat = {} }) => seat)).join('; ');

/** @param {{ old: Night, event?: EventJson, parent: string, onDone: (result: Result) => void }} props */
function Exchange({ old, event, parent, onDone }) {
  const seatOf = (/** @type {TicketJson} */ ticket) => `${parent}/seats/${lastPart(ticket.name)}`;
  const kindOf = (/** @type {TicketJson} */ ticket) => lineOf(old, seatOf(ticket))?.sold?.kindDisplayName;
  const tickets = (old.tickets ?? []).filter((ticket) => !ticket.redeemTime && !ticket.transferred);
  const [seats, setSeats] = useState(tickets.map(seatOf));
  const [add, setAdd] = useState(false);
  const [chosenEvent, setNewEvent] = useState('');
  const newEvent = add ? parent : chosenEvent;
  const [keepTerms, setKeepTerms] = useState(true);
  // The booking's own page shows what has become of it.
  useOvertaken(newEvent || old, newsOfNight(old), () => navigate(counterPath(old), { replace: true }));
  const offered = useOffered();
  const makeUp = offers(old, 'ACTION_MAKE_UP');
  const rows = offered.rows?.filter(({ run }) => !makeUp || run === event?.run);
  const beside = add ? old.seats : undefined;
  const wholeNight = old.bookings.length > 1 || undefined;
  const promoCode = old.promoCode ?? old.bookings.find((each) => each.promoCode)?.promoCode;
  const order = {
    name: old.name,
    newEvent,
    ...(add ? { add, seats: [] } : { seats, ...(!keepTerms && { keepTerms }), makeUp, payLater: true, wholeNight }),
  };
  const choice = html`<${CheckList} label=${x.oldValue} options=${tickets.map((ticket) => [seatOf(ticket), [nameOfSeat(ticket.seat ?? {}), kindOf(ticket)].filter(Boolean).join(' · ')])} value=${seats} onChange=${setSeats} />`;
  const oldTickets = html`
    <${Card} title=${x.title(old.number)} text=${event && `${event.displayName} · ${dateAndTime(event.startTime ?? 0, event.timeZone)}`}
      actions=${html`<a href=${counterPath(old)}>${t.showBooking}</a>`}>
      ${makeUp ? html`<p class="hint">${x.makeUp}</p>` : html`<${CheckField} label=${x.only} name="add" value=${add} onChange=${setAdd} />`}
      ${add && html`<p class="hint">${rangesOf(old.tickets ?? [])}</p>`}
      ${!add && (newEvent ? html`<details><summary>${x.oldValue}: ${seats.length} / ${tickets.length} <small>${rangesOf(tickets.filter((each) => seats.includes(seatOf(each))))}</small></summary>${choice}</details>` : choice)}
      ${!add && old.returnTerms?.freeChange && html`<p class="hint">${x.freeTerms}</p>`}
      ${promoCode && html`<${CheckField} label=${x.keep(promoCode)} name="keepTerms" value=${keepTerms} onChange=${setKeepTerms} />`}
      ${!add && tickets.length === 0 && html`<p>${x.nothing}</p>`}
    <//>`;
  return html`
    <div class="selling exchanging" data-step=${newEvent ? 'seats' : 'night'}>
      ${oldTickets}
      ${!newEvent && tickets.length > 0 && html`<${NightList} offered=${{ ...offered, rows }} own=${event} onChoose=${setNewEvent} />`}
      ${newEvent && html`<${NewEvent} key=${add || newEvent} ...${{ order, old, beside }} code=${(add && keepTerms && promoCode) || ''} isExchangeOnly=${old.returnTerms?.rule === 'RULE_EXCHANGE_ONLY'} isOpen=${Boolean(old.balance?.toSettle)} onDone=${onDone} onBack=${() => setNewEvent('')} />`}
    </div>`;
}

/** @typedef {{ order: Order, code: string, old: Night, beside?: string[], isExchangeOnly: boolean, isOpen: boolean, onDone: (result: Result) => void, onBack: () => void }} Props */

/** @param {Props} props */
function NewEvent(props) {
  return html`<${Loaded} state=${useCounterSale(props.order.newEvent)}>${(/** @type {Sale} */ sale) => html`<${NewSeats} key=${props.order.seats.join()} ...${props} sale=${sale} />`}<//>`;
}

/** @param {Props & { sale: Sale }} props */
function NewSeats({ sale, ...props }) {
  const { name, add, seats } = props.order;
  // `keepTerms` carries the discount of a code.
  const follows = seats.length > 0 ? { booking: name, seats, withoutPromoCode: true } : undefined;
  const choice = useSeatChoice(sale, {
    first: add ? oneMore(props.old, sale) : undefined,
    follows,
    beside: props.beside,
  });
  useLayoutEffect(() => {
    choice.typeCode(props.code);
    choice.applyCode();
  }, [props.code]);
  const request = choice.quote && (add || seats.length > 0) ? { ...props.order, choice: choice.request } : undefined;
  const key = JSON.stringify([request, choice.quote?.total]);
  const preview = useLoaded(
    async () => ({
      key,
      ...(request && (await api(EXCHANGE, 'ExchangeTickets', { ...request, validateOnly: true }))),
    }),
    [key],
  );
  const sums = preview.value?.key === key ? preview.value.sums : undefined;
  const [confirming, setConfirming] = useState(/** @type {object | undefined} */ (undefined));
  const confirm = () =>
    setConfirming({
      sums,
      payable: preview.value?.payable,
      choice: choice.request,
      seats: seatRanges(sale.seatsOf(choice.quote?.seats ?? [])),
    });
  const isRefused = preview.error || (choice.quote && !request);
  const keys = useCountKeys(choice, sums ? 'current' : isRefused ? 'refused' : 'loading', confirm);
  useLayoutEffect(() => {
    // After the dialog has given the keyboard back to its opener.
    return confirming && (() => queueMicrotask(focusCount));
  }, [confirming]);
  return html`
    <div class="till-panel" ...${keys}>
      <div class="stack">
        ${!add && html`<div><${Performance} event=${sale.event} /><div class="other-choices"><button class="link" onClick=${props.onBack}>${nightWords.other}</button></div></div>`}
        <${ChoiceFields} sale=${sale} choice=${choice} />
        ${sums && props.isExchangeOnly && html`<${RefundWarning} sums=${sums} />`}
      </div>
      <div class="sale-end">
        ${(add || !sums) && html`<${ChoiceTotal} choice=${choice} />`}
        <${Problem} error=${preview.error} retry=${preview.reload} texts=${problems()} />
        <div role="status">${sums && !add && html`<${Facts} kind="sums" rows=${outcomeOf(sums, Boolean(sums.freeChange))} />`}</div>
        <button class="primary" name="exchange" disabled=${!sums} onClick=${confirm}>${add ? `${x.add}…` : x.begin}</button>
      </div>
    </div>
    ${sale.plan.numbered > 0 && html`<div class="stack new-seats"><${ChoiceMap} sale=${sale} choice=${choice} /></div>`}
    ${confirming && html`<${ExchangeDialog} ...${props} ...${confirming} event=${sale.event} onClose=${() => setConfirming(undefined)} />`}`;
}

/** @param {{ sums: ExchangeSumsJson }} props for tickets that can only be exchanged */
const RefundWarning = ({ sums }) =>
  !isFree(sums.refund) &&
  html`<${Note} title=${subscriptionWords.noReturn}><p>${subscriptionWords.noReturnText}</p><//>`;

/** @type {(sums: ExchangeSumsJson, waives: boolean, add?: boolean) => FactRows} */
function rowsOf(sums, waives, add) {
  const { oldValue, newTotal } = sums;
  if (add) return [[x.price, exactMoney(newTotal)], ...(refundRows(sums) ?? [])];
  const differ = nanos(oldValue) !== nanos(newTotal);
  return [
    differ && [x.oldValue, exactMoney(oldValue)],
    differ && [x.newTotal, exactMoney(newTotal)],
    ...outcomeOf(sums, waives),
  ];
}

/** Returns the money that an exchange moves. @type {(sums: ExchangeSumsJson, waives: boolean) => FactRows} */
function outcomeOf(sums, waives) {
  const { payment, refund, offInvoice, freeChange } = sums;
  const covered = waives ? undefined : refundRows(sums);
  return [
    ...(covered ?? []),
    !covered && !isFree(payment) && [waives ? (freeChange ? x.freeChange : x.waived) : x.toPay, exactMoney(payment)],
    !isFree(refund) && [x.refund, exactMoney(refund)],
    offInvoice && [x.offInvoice, exactMoney(offInvoice)],
    isFree(payment) && isFree(refund) && !offInvoice && [freeChange ? x.freeChange : x.even, exactMoney(payment)],
  ];
}

/**
 * Holds the seats while it is open, since a card may be charged at the terminal meanwhile.
 *
 * @param {Props & { event: EventJson, sums: ExchangeSumsJson, payable?: Money, choice: SeatChoiceJson, seats: string[], onClose: () => void }} props
 */
function ExchangeDialog({ order, old, event, isExchangeOnly, isOpen, sums, payable, choice, seats, onDone, onClose }) {
  const holding = useMemo(
    () => api(COUNTER, 'HoldSeats', { parent: order.newEvent, choice, requestId: newRequestId() }),
    [],
  );
  const held = useLoaded(() => holding, []);
  const [reason, setReason] = useState(sums.freeChange ? x.freeChange : '');
  const paying = useSurcharge(sums.payment, {
    members: old.bookings,
    ways: order.add ? undefined : ['cash', 'terminal', 'later', 'waive'],
    usual: sums.freeChange ? 'waive' : isOpen && 'later',
    covered: sums,
  });
  const payingOut = usePayout(
    sums.freeChange ? undefined : payable,
    old.bookings.map((each) => each.order ?? each.name),
    sums.refund,
  );
  const box = useWayFocus(paying.entry);
  const waives = paying.entry.way === 'waive';
  const exchange = async () => {
    const terms = waives ? { waive: true, reason } : paying.request;
    await paying.savePayer();
    const sold = await send('ExchangeTickets', {
      ...order,
      ...terms,
      hold: held.value?.name,
      expectedDifference: sums.difference,
      payout: payingOut.payout,
    });
    isSold.current = true;
    onDone({
      sold,
      sums,
      waives,
      add: order.add,
      change: paying.change,
      paid: payingOut.payout && payoutOutcome(sold.paidOut),
    });
  };
  const isSold = useRef(false);
  useLayoutEffect(
    () => () => {
      if (!isSold.current && !hasUnanswered()) holding.then(({ name }) => release([name])).catch(() => {});
    },
    [],
  );
  const [verb, text] = order.add ? [x.add] : [x.confirm, x.held];
  return html`
    <${Confirm} title=${verb} label=${payingOut.label(verb)} text=${text} sums=${rowsOf(sums, waives, order.add)} action=${exchange} onClose=${onClose}
      head=${html`<${Performance} event=${event} isSale /><p>${seats.join('; ')}</p>`} texts=${problems()} disabled=${!held.value || paying.isWrong || payingOut.isWrong}>
      ${isExchangeOnly && html`<${RefundWarning} sums=${sums} />`}
      <${Problem} error=${held.error} texts=${problems()} />
      <span hidden aria-busy=${!paying.entry.isReady || !payingOut.isReady || !(held.value ?? held.error)}></span>
      <div class="stack way-fields" ref=${box}>
        ${paying.fields}
        ${payingOut.choice}
        ${payingOut.fields}
        ${waives && html`<${BuyersReasonField} email=${old.email} name="reason" value=${reason} onChange=${setReason} />`}
      </div>
    <//>
    ${paying.opening}
    ${payingOut.opening}`;
}

/** Returns the names of all bookings that an exchange has made. @param {BookingJson} sold */
const madeBy = (sold) => [sold, ...(sold.night ?? [])].map(({ name }) => name);

/** @param {Result} props */
const Exchanged = ({ sold, sums, waives, change, paid, add }) => html`
  <div class="stack counter-booking exchanged" role="status">
    <${Card} title=${(add ? x.added : x.done)(sold.number)} text=${add ? x.addedText : x.doneText}>
      <${Facts} kind="sums" rows=${[...rowsOf(sums, waives, add), change && [t.change, exactMoney(change)]]} />
      ${paid && html`<p><b>${paid}</b></p>`}
      <${BalanceBar} balance=${sold.balance} />
      <div class="cluster">
        ${sold.balance?.toSettle && html`<a class="button primary" href="${counterPath(sold)}#settle">${t.settle}</a>`}
        <${PrintButton} booking=${sold} all=${sold.night && madeBy(sold)} />
        <a href=${counterPath(sold)}>${t.showBooking}</a>
      </div>
    <//>
    <${PurchaseMembers} balance=${sold.balance} shown=${madeBy(sold)} />
  </div>`;
