/** The ways to end a choice of seats: cash, terminal, invoice, free, and a reservation. */
import { exactMoney } from '../office/amounts.js';
import { CustomerField } from '../office/customer-field.js';
import { useInvoiceTerms } from '../office/invoice-dialogs.js';
import { t as invoiceWords } from '../office/invoice-words.js';
import { t as reservationWords } from '../office/reservation-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded, useStore } from '../shared/store.js';
import { language } from '../shared/words.js';
import { api, hasChangedNothing, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { TextField, TimeField, useValues } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { houseZone, when } from '../staff/words.js';
import { nameOfSeats, ReasonField, useIsShown, useTender } from './parts.js';
import { COUNTER, caller, hasUnanswered, release, send, terminalHold } from './till.js';
import { t } from './words.js';

/** @import { BookingJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SeatChoiceJson, ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Part } from '../staff/folded.js' */
/** @import { Content } from '../staff/layout.js' */

/**
 * @typedef {{ sale: Sale, shift: ShiftJson, quote: HoldJson, choice: SeatChoiceJson, nextBest?: SeatChoiceJson,
 *   onClose: () => void, onDone: (booking: BookingJson, change?: Money) => void }} Props
 */

/**
 * Makes a call with the quoted seats. If those were the best ones and others were faster, it names the best seats that
 * are free by then, and the next press asks for exactly these.
 *
 * @param {Sale} sale
 * @param {SeatChoiceJson | undefined} nextBest
 */
function useNextBest(sale, nextBest) {
  const [seats, setSeats] = useState(/** @type {string[] | undefined} */ (undefined));
  const { kindIds, promoCode } = nextBest ?? {};
  return {
    texts: { ...t.problems, ...(seats && { SEAT_UNAVAILABLE: t.takeNextBest(nameOfSeats(sale, seats)) }) },
    /** @type {<Answer>(call: (instead: { choice?: SeatChoiceJson }) => Promise<Answer>) => Promise<Answer>} */
    attempt: (call) =>
      call(seats ? { choice: { seats, kindIds, promoCode } } : {}).catch(async (error) => {
        if (nextBest && error.reason === 'SEAT_UNAVAILABLE') {
          setSeats((await api(COUNTER, 'QuoteSeats', { parent: sale.name, choice: nextBest })).seats);
        }
        throw error;
      }),
  };
}

/**
 * @param {Props & { title: string, label?: string, text?: string, total?: Money, disabled?: boolean, needsName?: boolean,
 *   asksFirst?: boolean, payer?: string, method?: 'ReserveTickets', request: object, change?: Money, rare?: Part[], isWide?: boolean,
 *   onFailure?: (error: Error) => void, children?: Content }} props
 */
function SaleDialog({ sale, quote, onClose, onDone, total, needsName, method, request, change, children, ...dialog }) {
  const chosen = useStore(caller);
  // The field keeps its place, and so the keyboard, when a customer is chosen in it.
  const [hadCustomer] = useState(Boolean(chosen));
  const field = html`<${CustomerField} value=${chosen ?? undefined} onChange=${caller.set} required=${needsName} />`;
  const isFirst = needsName || dialog.asksFirst;
  const { texts, attempt } = useNextBest(sale, dialog.nextBest);
  const action = async () => {
    const customer = chosen ? { user: chosen.name } : { displayName: dialog.payer, language: language.value };
    const { displayName, startTime, timeZone } = sale.event;
    const about = [displayName, when(startTime, timeZone), total && exactMoney(total)].filter(Boolean).join(' · ');
    const booking = await attempt((instead) =>
      send(method ?? 'SellTickets', { parent: sale.name, customer, ...request, ...instead }, about),
    ).catch((error) => {
      dialog.onFailure?.(error);
      throw error;
    });
    onDone(booking, change);
  };
  return html`
    <${Confirm} title=${dialog.title} text=${dialog.text} label=${dialog.label ?? t.confirm} action=${action} onClose=${onClose} disabled=${dialog.disabled} isWide=${dialog.isWide}
      head=${html`<${Performance} event=${sale.event} isSale />`}
      sums=${[[t.tickets, quote.seats?.length], total && [t.total, exactMoney(total)]]} texts=${texts}>
      ${isFirst && field}
      ${children}
      ${!isFirst && hadCustomer && field}
      <${Folded} parts=${[...(dialog.rare ?? []), !isFirst && !hadCustomer && [t.folded.customer, field]]} />
    <//>`;
}

/** @param {Props} props */
export function CashDialog(props) {
  const {
    shift,
    choice,
    quote: { total },
  } = props;
  const { tender, fields, isWrong, change } = useTender(total, { shift });
  return html`
    <${SaleDialog} ...${props} title=${t.cashTitle} total=${total} disabled=${isWrong} change=${change}
      request=${{ choice, tender, expectedTotal: total }}>
      ${fields}
    <//>`;
}

/** Says what to do at the terminal, after the sale's last failure if it had one. @param {unknown} failure */
function terminalText(failure) {
  const { code, reason } = Object(failure);
  if (!hasChangedNothing(failure) || code === 'invalid_argument') return t.terminalText;
  // That refusal has its own advice, which keeps the charge.
  return reason === 'HOLD_EXPIRED' ? '' : t.voidCharge;
}

/** @param {Props} props has neither quote nor choice after a reload */
export function TerminalDialog(props) {
  const once = useRequestId();
  const { texts, attempt } = useNextBest(props.sale, props.nextBest);
  const isShown = useIsShown();
  const held = useLoaded(async () => {
    const kept = terminalHold.value;
    if (kept?.name?.startsWith(`${props.sale.name}/`)) return kept;
    const hold = await attempt((instead) =>
      once({ parent: props.sale.name, choice: props.choice, ...instead }, (request) =>
        api(COUNTER, 'HoldSeats', request),
      ),
    );
    if (isShown.current) terminalHold.set(hold);
    else release([hold.name]);
    return hold;
  }, []);
  const hold = held.value;
  const [failure, setFailure] = useState(/** @type {Error | undefined} */ (undefined));
  const { tender, usual, split, isWrong } = useTender(hold?.total, { shift: props.shift, method: 'terminal' });
  const close = () => {
    if (!hasUnanswered()) release([terminalHold.value?.name]);
    terminalHold.set(null);
    props.onClose();
  };
  if (!hold) {
    return html`
      <${Dialog} title=${t.terminalTitle} onClose=${close}>
        ${held.error ? html`<${Problem} error=${held.error} retry=${held.reload} texts=${texts} />` : html`<${Loaded} state=${held} />`}
      <//>`;
  }
  return html`
    <${SaleDialog} ...${props} quote=${hold} nextBest=${undefined} title=${t.terminalTitle} text=${terminalText(failure)} total=${hold.total} onClose=${close} onFailure=${setFailure}
      request=${{ hold: hold.name, tender }} disabled=${isWrong} rare=${[split]}>
      ${usual}
    <//>`;
}

/** @param {Props} props */
export function FreeDialog(props) {
  const { values, field } = useValues({ freeReason: '' });
  return html`
    <${SaleDialog} ...${props} title=${t.freeTitle} label=${t.freeTitle} request=${{ choice: props.choice, ...values }}>
      <${ReasonField} hint=${t.freeHint} ...${field('freeReason')} />
    <//>`;
}

/** @param {Props} props */
export function ReserveDialog(props) {
  const { values, field } = useValues({
    note: '',
    payByTime: /** @type {string | undefined} */ (undefined),
  });
  const note = html`<${TextField} label=${reservationWords.note} hint=${reservationWords.noteHint} maxlength="500" ...${field('note')} />`;
  const deadline = html`<${TimeField} label=${t.payBy} hint=${t.payByHint} zone=${props.sale.event.timeZone ?? houseZone()} ...${field('payByTime')} />`;
  return html`
    <${SaleDialog} ...${props} title=${t.reserveTitle} label=${t.reserve} total=${props.quote.total} needsName method="ReserveTickets" request=${{ choice: props.choice, ...values }}
      rare=${[[t.folded.note, note], [t.folded.deadline, deadline]]} />`;
}

/** @param {Props} props */
export function InvoiceDialog(props) {
  const { invoice, fields } = useInvoiceTerms(useStore(caller));
  const { total } = props.quote;
  return html`
    <${SaleDialog} ...${props} isWide asksFirst title=${invoiceWords.sell} text=${invoiceWords.sellText} total=${total} payer=${invoice.buyerDisplayName}
      request=${{ choice: props.choice, invoice, expectedTotal: total }}>
      ${fields}
    <//>`;
}
