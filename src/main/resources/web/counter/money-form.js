/** The fields with which staff move money: the way, the amount, and what that way needs. Settle and all changes share them. */

import { exactMoney } from '../office/amounts.js';
import { t as invoiceWords } from '../office/invoice-words.js';
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { difference, isFree, nanos } from '../shared/words.js';
import { hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Dialog } from '../staff/dialog.js';
import { AmountField, CheckField, Switch, TextField, useValues } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { Loaded } from '../staff/layout.js';
import { ReasonField, useTender } from './parts.js';
import { usePayer } from './payer.js';
import { OpenShift, ShiftField } from './shift.js';
import { useShifts } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { SettleResponseJson } from '@api/order/v1/counter_order_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Part } from '../staff/folded.js' */
/** @import { FactRows } from '../staff/layout.js' */

/** @typedef {keyof typeof t.ways} Way */
/** @typedef {{ paidByRefund?: Money, leftToPay?: Money }} Covered what a preview says of a refund that was not paid out yet */

/** Returns the ways in which this user may move money. @returns {Way[]} */
export const waysOfRoles = () =>
  /** @type {Way[]} */ ([
    ...(hasRole('BOX_OFFICE') ? ['cash', 'terminal'] : []),
    ...(hasRole('FINANCE') ? ['transfer'] : []),
  ]);

/** Returns the way by which a till took the most of these payments, if it took any. @param {{ method?: string, amount?: Money }[]} payments */
export function mostTakenBy(payments) {
  const [cash, terminal] = ['cash', 'terminal'].map((way) =>
    payments.reduce((all, { method, amount }) => all + (method === way ? nanos(amount) : 0), 0),
  );
  return cash + terminal > 0 && (cash > terminal ? 'cash' : 'terminal');
}

/**
 * Keeps what staff have chosen and typed. `typed` is unset while the amount is the preset one.
 *
 * @param {(Way | false | undefined)[]} offered
 * @param {Way | false} [usual] the way at first. Without it, finance begins with the transfer unless it has a shift.
 */
export function useEntry(offered, usual) {
  const { loaded: shifts, own } = useShifts();
  const shift = own?.state === 'STATE_OPEN' ? own : undefined;
  const { values, field, change } = useValues(
    /** @type {{ way?: Way, typed?: { amount?: Money }, reference?: string, isLate?: boolean, shift?: string, reason?: string }} */ ({}),
  );
  const ways = offered.flatMap((each) => each || []);
  const wished = [values.way, usual, !shift && 'transfer'];
  const [way = ways[0]] = wished.flatMap((wish) => ways.filter((each) => each === wish));
  // The first way depends on the shift, so a dialog that appeared earlier would change under the clerk's hands.
  const isReady = useRef(false);
  isReady.current ||= Boolean(shifts.value ?? shifts.error);
  return { values, field, change, ways, way, shift, shifts, isReady: isReady.current };
}

/**
 * Returns the fields for a sum, and what they add to a request. Put `opening` beside the dialog, since it has a form of its own.
 * `fields` are `usual` and the link to `rare`, for a dialog that has nothing else behind that link.
 *
 * @param {ReturnType<typeof useEntry>} entry
 * @param {Money | undefined} total
 * @param {{ isPayout?: boolean, takesAny?: boolean, mayBeLate?: boolean, forgives?: boolean }} options `takesAny` adds a field for another amount
 */
export function useMoney(
  { values, field, change, ways, way, shift, shifts },
  total,
  { isPayout, takesAny, mayBeLate, forgives } = {},
) {
  const [isOpening, setOpening] = useState(false);
  const isAtTill = way === 'cash' || way === 'terminal';
  const hasAmount = takesAny && (isAtTill || way === 'transfer');
  const preset = isFree(total) ? undefined : total;
  const amount = hasAmount && values.typed ? values.typed.amount : preset;
  const isLate = mayBeLate && isAtTill && values.isLate;
  const lacksShift = isAtTill && !isLate && !shift;
  const paying = useTender(amount ?? total, {
    shift: isLate ? { name: values.shift } : shift,
    chosen: way === 'terminal' && (amount || hasAmount || !total) ? way : 'cash',
    givesChange: !isPayout && !isLate,
  });
  const givesChange = way === 'cash' && !isPayout && !isLate;
  const rest = difference(total, amount);
  const outcome =
    nanos(rest) < 0
      ? t.surplus(exactMoney(difference(amount, total)))
      : nanos(rest) > 0 && !forgives && t.remains(exactMoney(rest));
  const askForShift = () => {
    change({ way });
    setOpening(true);
  };
  const onOpen = () => {
    setOpening(false);
    shifts.reload();
  };
  const noShift = shifts.value
    ? html`<p>${t.needsShift} <button type="button" class="link" onClick=${askForShift}>${t.openTitle}</button></p>`
    : html`<${Loaded} state=${shifts} />`;
  const amountField =
    hasAmount &&
    html`<${AmountField} label=${t.received} name="received" required hint=${amount && total && outcome} currency=${total?.currencyCode ?? ''} value=${amount} onChange=${(/** @type {Money=} */ next) => change({ typed: { amount: next } })} />`;
  const asksAmount = Boolean(total) && !preset;
  const usual = html`
    ${asksAmount && amountField}
    ${isAtTill && (lacksShift ? noShift : paying.usual)}
    ${way === 'transfer' && html`<${TextField} label=${invoiceWords.reference} hint=${invoiceWords.referenceHint} maxlength="60" ...${field('reference')} />`}`;
  const lateFields = html`
    <${CheckField} label=${t.late} ...${field('isLate')} />
    ${isLate && html`<${ShiftField} onlyClosed ...${field('shift')} /><${ReasonField} ...${field('reason')} />`}`;
  /** @type {Part[]} */
  const rare = [
    hasAmount && !asksAmount && [t.folded.amount, amountField, Boolean(values.typed)],
    isAtTill && !lacksShift && paying.split,
    mayBeLate && isAtTill && [t.folded.late, lateFields, isLate],
  ];
  return {
    request: {
      tender: isAtTill ? paying.tender : undefined,
      bankTransfer: way === 'transfer' ? { reference: values.reference } : undefined,
      received: hasAmount && !isFree(rest) ? amount : undefined,
      lateReason: isLate ? values.reason : undefined,
    },
    isShort: Boolean(hasAmount && amount) && nanos(rest) > 0,
    rest,
    isWrong: lacksShift || ((givesChange || way === 'terminal') && paying.isWrong),
    change: givesChange ? paying.change : undefined,
    choice: html`<${Switch} label=${t.method} options=${ways.map((each) => [each, t.ways[each]])} ...${field('way')} value=${way} />`,
    usual,
    rare,
    fields: html`${usual}<${Folded} parts=${rare} />`,
    opening:
      isOpening &&
      html`<${Dialog} title=${t.shift} onClose=${() => setOpening(false)}><${OpenShift} shifts=${shifts.value} onOpen=${onOpen} /><//>`,
  };
}

/** Returns a box whose first field gets the keyboard whenever the way changes. @param {ReturnType<typeof useEntry>} entry */
export function useWayFocus({ way, shift, isReady }, isShown = true) {
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const focus = () => box.current?.querySelector('input')?.focus();
  useLayoutEffect(() => queueMicrotask(focus), [way, shift?.name, isReady, isShown]);
  return box;
}

/**
 * How a change's higher price is paid: now at the till, later, or in one of the other ways. If a waiting refund pays,
 * the till takes nothing, since it would take the whole price. Call `savePayer` before the change.
 *
 * @param {Money | undefined} payment
 * @param {{ members: (BookingJson | undefined)[], ways?: Way[], usual?: Way | false, covered?: Covered }} options `members` as in `usePayer`
 */
export function useSurcharge(payment, { members, ways = ['cash', 'terminal', 'later'], usual, covered = {} }) {
  const isDue = nanos(payment) > 0;
  /** @type {Way[]} */
  const offered = covered.paidByRefund ? ['refund', ...ways.filter((way) => way === 'waive')] : ways;
  const entry = useEntry(isDue ? offered : ['later'], usual);
  const hint =
    entry.way === 'refund'
      ? isFree(covered.leftToPay)
        ? t.refundPaysAll
        : t.refundPaysPart
      : entry.way === 'later' && t.laterText;
  const money = useMoney(entry, payment);
  const leavesDebt = entry.way === 'later' || (entry.way === 'refund' && !isFree(covered.leftToPay));
  const payer = usePayer(members, isDue && leavesDebt);
  return {
    ...money,
    entry,
    savePayer: payer.save,
    request: { payLater: true, tender: money.request.tender },
    fields:
      isDue &&
      html`${offered.length > 1 && money.choice}${money.fields}${payer.field}${hint && html`<p class="hint">${hint}</p>`}`,
  };
}

/** Returns the rows that say what a waiting refund pays, or nothing if it pays nothing. @type {(sums: Covered) => FactRows | undefined} */
export const refundRows = ({ paidByRefund, leftToPay }) =>
  paidByRefund && [
    [t.paidByRefund, exactMoney(paidByRefund)],
    [t.leftToPay, exactMoney(leftToPay)],
  ];

/** Adds the change that the clerk gives to a notice. @type {(text: string, change?: Money) => string} */
export const withChange = (text, change) => (change ? `${text} ${t.change}: ${exactMoney(change)}` : text);

/** @param {SettleResponseJson} preview */
export const OwedElsewhere = ({ owedElsewhere, owingPurchases = [] }) =>
  owedElsewhere &&
  html`<p><b>${t.owedElsewhere(exactMoney(owedElsewhere))}</b>${owingPurchases.map((name, i) => html` <a href=${inArea(name)}>${t.show}${owingPurchases.length > 1 && ` ${i + 1}`}</a>`)}</p>`;
