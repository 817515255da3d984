/** On a booking's page: corrects a wrong method or a wrong kind of ticket. */
import { exactMoney } from '../office/amounts.js';
import { TicketChoice } from '../office/booking-dialogs.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos, w } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { SelectField, useValues } from '../staff/fields.js';
import { Facts } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { FULL } from './kind-counts.js';
import { ReasonField, useTender } from './parts.js';
import { paymentText, WithShift } from './settle.js';
import { COUNTER, send } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { DialogProps } from '../office/booking-dialogs.js' */

/** @param {DialogProps} props */
export function MethodDialog({ booking: { name, counter = {} }, onDone, onClose }) {
  const entries = [counter.payments, counter.payouts]
    .flatMap((rows = []) => rows.map((row, i) => ({ ...row, number: i + 1, payout: rows === counter.payouts })))
    .filter(({ method }) => method === 'cash' || method === 'terminal');
  const { values, field } = useValues({ entry: '0', reason: '' });
  const { number, payout, amount, method } = entries[Number(values.entry)];
  const right = useTender(amount, { method: method === 'cash' ? 'terminal' : 'cash', givesChange: false });
  const once = useRequestId();
  const correct = async () => {
    await once({ name, number, payout, tender: right.tender, reason: values.reason }, (request) =>
      api(COUNTER, 'CorrectMethod', request),
    );
    onDone(t.corrected);
  };
  return html`
    <${Confirm} title=${t.correctMethod} text=${t.methodText} label=${t.correct} action=${correct} onClose=${onClose} disabled=${right.isWrong} texts=${t.problems}>
      <${SelectField} label=${t.recordedAs} options=${entries.map((each, i) => [String(i), `${each.payout ? t.payout : t.paid}: ${paymentText(each)}`])} ...${field('entry')} />
      <b>${t.really}</b>
      ${right.choice}
      ${right.fields}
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
  const takes = Boolean(shift) && nanos(more) > 0;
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
      <${Problem} error=${listed.error ?? preview.error} texts=${t.problems} />
      ${more && html`<${Facts} kind="sums" rows=${[[takes ? t.takePayment : t.difference, exactMoney(more)]]} />`}
      ${takes && [paying.fields, paying.choice]}
      <${ReasonField} name="reason" value=${reason} onChange=${setReason} />
    <//>`;
}
