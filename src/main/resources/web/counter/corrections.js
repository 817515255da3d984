/** On a booking's page: corrects a wrong method or a wrong kind of ticket. */
import { exactMoney } from '../office/amounts.js';
import { TicketChoice } from '../office/booking-dialogs.js';
import { t as invoiceWords } from '../office/invoice-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos, w } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { SelectField, TextField, useValues } from '../staff/fields.js';
import { Facts } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { houseZone, when } from '../staff/words.js';
import { FULL } from './kind-counts.js';
import { ReasonField, useTender } from './parts.js';
import { paymentText, WithShift } from './settle.js';
import { COUNTER, nameOfTill, send, tillOf } from './till.js';
import { t } from './words.js';

/** @import { CounterDetails_PaymentJson, CounterDetailsJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { DialogProps } from '../office/booking-dialogs.js' */

const SHIFTS_OF_A_TILL = 30;

/** The newest shifts of all tills, the latest first. */
async function recentShifts() {
  const { shifts = [] } = await api(COUNTER, 'ListShifts', { parent: 'tills/-' });
  const pages = await Promise.all(
    shifts.map((shift) => api(COUNTER, 'ListShifts', { parent: `tills/${tillOf(shift)}`, pageSize: SHIFTS_OF_A_TILL })),
  );
  return pages.flatMap((page) => page.shifts ?? []).sort((a, b) => (b.openTime ?? '').localeCompare(a.openTime ?? ''));
}

/** @typedef {CounterDetails_PaymentJson & { number: number, payout: boolean }} Entry */

/** The payments and payouts that staff have typed. @type {(counter?: CounterDetailsJson) => Entry[]} */
export const recordedEntries = (counter = {}) =>
  [counter.payments, counter.payouts]
    .flatMap((rows = []) => rows.map((row, i) => ({ ...row, number: i + 1, payout: rows === counter.payouts })))
    .filter(({ method = '', amount }) => ['cash', 'terminal', 'bank_transfer'].includes(method) && nanos(amount) > 0);

/** @param {DialogProps} props */
export function MethodDialog(props) {
  const entries = recordedEntries(props.booking.counter).filter(
    ({ method }) => method !== 'bank_transfer' || hasRole('FINANCE'),
  );
  return entries.length > 0
    ? html`<${MethodForm} ...${props} choices=${entries} />`
    : html`<${Dialog} title=${t.correctMethod} onClose=${props.onClose}><p>${t.transferIsForFinance}</p><//>`;
}

/** @param {DialogProps & { choices: Entry[] }} props */
function MethodForm({ booking: { name }, choices, onDone, onClose }) {
  const { values, field } = useValues({ entry: '0', reference: '', shift: '', reason: '' });
  const { number, payout, amount, method } = choices[Number(values.entry)];
  const others = [
    ...(hasRole('FINANCE') ? [['transfer', t.ways.transfer]] : []),
    ...(payout ? [] : [['unpaid', t.notPaid]]),
  ];
  const right = useTender(amount, { method: method === 'cash' ? 'terminal' : 'cash', givesChange: false, others });
  const way = String(right.method);
  const isAtTill = way === 'cash' || way === 'terminal';
  const needsShift = isAtTill && method === 'bank_transfer';
  const shifts = useLoaded(async () => (needsShift ? recentShifts() : []), [needsShift]);
  const shiftOptions = (shifts.value ?? []).map((each) => [
    each.name,
    `${nameOfTill(each)}, ${when(each.openTime, houseZone())}`,
  ]);
  const really = isAtTill
    ? { tender: right.tender, shift: needsShift ? values.shift : undefined }
    : way === 'transfer'
      ? { bankTransfer: { reference: values.reference } }
      : { notPaid: true };
  const once = useRequestId();
  const correct = async () => {
    await once({ name, number, payout, expectedTotal: amount, ...really, reason: values.reason }, (request) =>
      api(COUNTER, 'CorrectMethod', request),
    );
    onDone(t.corrected);
  };
  return html`
    <${Confirm} title=${t.correctMethod} text=${t.methodText} label=${t.correct} action=${correct} onClose=${onClose} disabled=${isAtTill && right.isWrong} texts=${t.problems}>
      <${SelectField} label=${t.recordedAs} options=${choices.map((each, i) => [String(i), `${each.payout ? t.payout : t.paid}: ${paymentText(each)}`])} ...${field('entry')} />
      <b>${t.really}</b>
      ${right.choice}
      ${isAtTill && right.fields}
      ${needsShift && html`<${SelectField} label=${t.shiftWithMoney} required options=${[['', ''], ...shiftOptions]} ...${field('shift')} />`}
      ${way === 'transfer' && html`<${TextField} label=${invoiceWords.reference} hint=${invoiceWords.referenceHint} maxlength="60" ...${field('reference')} />`}
      ${way === 'unpaid' && html`<p>${t.notPaidText}</p>`}
      <${Problem} error=${shifts.error} />
      <${ReasonField} ...${field('reason')} />
    <//>`;
}

/** @param {DialogProps} props an open invoice takes the difference, and so needs no till */
export const KindDialog = (props) =>
  props.booking.counter?.paymentDue
    ? html`<${KindForm} ...${props} />`
    : html`<${WithShift} title=${t.correctKind} onClose=${props.onClose}>${(/** @type {ShiftJson} */ shift) => html`<${KindForm} ...${props} shift=${shift} />`}<//>`;

/** @param {DialogProps & { shift?: ShiftJson }} props */
function KindForm({ booking, event, shift, onDone, onClose }) {
  const { name, seats = [] } = booking;
  const listed = useLoaded(() => api('catalog.CatalogService', 'GetEvent', { name: event?.name }), []);
  const kinds = (listed.value?.ticketKinds ?? []).map(({ kindId, displayName }) => [kindId, displayName]);
  const { values, field } = useValues({ seats: seats.length === 1 ? seats : [], kindId: '' });
  const [reason, setReason] = useState('');
  const preview = useLoaded(
    async () =>
      values.kindId && values.seats.length > 0
        ? api(COUNTER, 'CorrectKind', { name, ...values, validateOnly: true })
        : undefined,
    [values],
  );
  const more = preview.value && difference(preview.value.total, booking.total);
  // Without a tender, the server sets the difference off against what the counter owes.
  const isSetOff = nanos(more) > 0 && nanos(booking.counter?.payoutDue) >= nanos(more);
  const takes = Boolean(shift) && nanos(more) > 0 && !isSetOff;
  const paying = useTender(more, { shift });
  const correct = async () => {
    await send('CorrectKind', {
      name,
      ...values,
      reason,
      ...(takes && { tender: paying.tender, expectedTotal: more }),
    });
    onDone(takes && paying.change ? `${t.corrected} ${t.change}: ${exactMoney(paying.change)}` : t.corrected);
  };
  return html`
    <${Confirm} isWide title=${t.correctKind} text=${t.kindText} label=${t.correct} action=${correct} onClose=${onClose} disabled=${!more || (takes && paying.isWrong)} texts=${t.problems}>
      <${TicketChoice} booking=${booking} seats=${seats} ...${field('seats')} />
      <${SelectField} label=${t.really} options=${[['', ''], [FULL, w.fullPrice], ...kinds]} ...${field('kindId')} />
      <${Problem} error=${listed.error ?? preview.error} texts=${{ ...t.problems, KIND_NOT_SOLD: t.noOtherPrice }} />
      ${more && html`<${Facts} kind="sums" rows=${[[takes ? t.takePayment : t.difference, exactMoney(more)]]} />`}
      ${isSetOff && html`<p>${t.setOff}</p>`}
      ${takes && [paying.fields, paying.choice]}
      <${ReasonField} name="reason" value=${reason} onChange=${setReason} />
    <//>`;
}
