/** The ways to end a choice of seats: cash, terminal, invoice, free, and a reservation. */
import { exactMoney } from '../office/amounts.js';
import { CustomerField } from '../office/customer-field.js';
import { useInvoiceTerms } from '../office/invoice-dialogs.js';
import { t as invoiceWords } from '../office/invoice-words.js';
import { t as reservationWords } from '../office/reservation-words.js';
import { newRequestId } from '../shared/ids.js';
import { html, useMemo } from '../shared/preact.js';
import { useLoaded, useStore } from '../shared/store.js';
import { language } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { TextField, TimeField, useValues } from '../staff/fields.js';
import { Loaded } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { houseZone } from '../staff/words.js';
import { ReasonField, useTender } from './parts.js';
import { COUNTER, caller, hasUnanswered, isSending, send, terminalHold } from './till.js';
import { t } from './words.js';

/** @import { BookingJson, HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SeatChoiceJson, ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Content } from '../staff/layout.js' */

/**
 * @typedef {{ sale: Sale, shift: ShiftJson, quote: HoldJson, choice: SeatChoiceJson, onClose: () => void,
 *   onDone: (booking: BookingJson, change?: Money) => void }} Props
 */

/**
 * @param {Props & { title: string, label?: string, text?: string, total?: Money, disabled?: boolean, needsName?: boolean,
 *   payer?: string, method?: 'ReserveTickets', request: object, change?: Money, children?: Content }} props
 */
function SaleDialog({ sale, quote, onClose, onDone, total, needsName, method, request, change, children, ...dialog }) {
  const chosen = useStore(caller);
  const field = html`<${CustomerField} value=${chosen ?? undefined} onChange=${caller.set} required=${needsName} />`;
  const action = async () => {
    const customer = chosen ? { user: chosen.name } : { displayName: dialog.payer, language: language.value };
    const booking = await send(method ?? 'SellTickets', { parent: sale.name, customer, ...request });
    caller.set(null);
    onDone(booking, change);
  };
  return html`
    <${Confirm} title=${dialog.title} text=${dialog.text} label=${dialog.label ?? t.confirm} action=${action} onClose=${onClose} disabled=${dialog.disabled}
      head=${html`<${Performance} event=${sale.event} isSale />`}
      sums=${[[t.tickets, quote.seats?.length], total && [t.total, exactMoney(total)]]} texts=${t.problems}>
      ${needsName && field}
      ${children}
      ${!needsName && html`<details open=${Boolean(chosen)}><summary>${t.customer}</summary>${field}</details>`}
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

/** @param {Props} props has neither quote nor choice after a reload */
export function TerminalDialog(props) {
  const requestId = useMemo(newRequestId, []);
  const held = useLoaded(async () => {
    const kept = terminalHold.get();
    const isOfThisEvent = kept?.name?.startsWith(`${props.sale.name}/`);
    const hold =
      kept && isOfThisEvent
        ? kept
        : await api(COUNTER, 'HoldSeats', { parent: props.sale.name, choice: props.choice, requestId });
    terminalHold.set(hold);
    return hold;
  }, []);
  const hold = held.value;
  const { tender, fields, isWrong } = useTender(hold?.total, { shift: props.shift, method: 'terminal' });
  const close = () => {
    if (terminalHold.get() && !isSending.value && !hasUnanswered()) {
      api(COUNTER, 'ReleaseSeats', { name: terminalHold.get()?.name }).catch(() => {}); // It also ends by itself.
    }
    terminalHold.set(null);
    props.onClose();
  };
  if (!hold) {
    return html`
      <${Dialog} title=${t.terminalTitle} onClose=${close}>
        ${held.error ? html`<${Problem} error=${held.error} retry=${held.reload} texts=${t.problems} />` : html`<${Loaded} state=${held} />`}
      <//>`;
  }
  return html`
    <${SaleDialog} ...${props} quote=${hold} title=${t.terminalTitle} text=${t.terminalText} total=${hold.total} onClose=${close}
      request=${{ hold: hold.name, tender }} disabled=${isWrong}>
      ${fields}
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
  return html`
    <${SaleDialog} ...${props} title=${t.reserveTitle} label=${t.reserve} total=${props.quote.total} needsName method="ReserveTickets" request=${{ choice: props.choice, ...values }}>
      <${TextField} label=${reservationWords.note} hint=${reservationWords.noteHint} maxlength="500" ...${field('note')} />
      <${TimeField} label=${t.payBy} hint=${t.payByHint} zone=${props.sale.event.timeZone ?? houseZone()} ...${field('payByTime')} />
    <//>`;
}

/** @param {Props} props */
export function InvoiceDialog(props) {
  const { invoice, fields } = useInvoiceTerms(useStore(caller));
  const { total } = props.quote;
  return html`
    <${SaleDialog} ...${props} title=${invoiceWords.sell} text=${invoiceWords.sellText} total=${total} payer=${invoice.buyerDisplayName}
      request=${{ choice: props.choice, invoice, expectedTotal: total }}>
      ${fields}
    <//>`;
}
