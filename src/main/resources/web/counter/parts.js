/** Parts that several pages of the counter use. */
import { exactMoney } from '../office/amounts.js';
import { html, useLayoutEffect, useRef } from '../shared/preact.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { describeSeats, difference, nanos } from '../shared/words.js';
import { AmountField, Switch, TextField, useValues } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { Facts } from '../staff/layout.js';
import { t } from './words.js';

/** @import { ShiftJson, TenderJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Part } from '../staff/folded.js' */

/** @param {{ section?: string, row?: string, number?: string, standingArea?: string }} seat */
export const nameOfSeat = (seat) => (seat.standingArea ? `${seat.section}, ${t.standing}` : describeSeats([seat])[0]);

/** @type {(sale: Sale, names?: string[]) => string} */
export const nameOfSeats = (sale, names = []) => seatRanges(sale.seatsOf(names)).join('; ');

/** Tells an answer that comes late whether its dialog is still there. */
export function useIsShown() {
  const isShown = useRef(true);
  useLayoutEffect(
    () => () => {
      isShown.current = false;
    },
    [],
  );
  return isShown;
}

/** @typedef {{ method: string, slip: string, given?: Money, cashPart?: Money }} Paying */

/**
 * How an amount is paid: in cash, or by terminal with or without a part in cash. `fields` are `usual` and the link to
 * `split`, for a dialog that has nothing else behind that link.
 *
 * @param {Money | undefined} total
 * @param {{ shift?: ShiftJson, method?: string, givesChange?: boolean, others?: string[][], chosen?: string }} options `others` are more choices of `choice`; `chosen` is the method if the caller has its own
 */
export function useTender(total, { shift, method = 'cash', givesChange = true, others = [], chosen }) {
  const { values, field } = useValues(/** @type {Paying} */ ({ method, slip: '' }));
  const { given, cashPart, slip } = values;
  const isCash = (chosen ?? values.method) === 'cash';
  const rest = cashPart && difference(total, cashPart);
  const isTooMuch = Boolean(rest) && nanos(rest) <= 0;
  /** @type {TenderJson} */
  const tender = isCash ? { method: 'METHOD_CASH' } : { method: 'METHOD_TERMINAL', slipNumber: slip, cashPart };
  const usual = isCash
    ? givesChange && html`<${CashGiven} total=${total} ...${field('given')} />`
    : html`<${TextField} label=${t.slip} required maxlength="60" ...${field('slip')} />`;
  /** @type {Part} */
  const split = !isCash && [
    t.folded.cashPart,
    html`
      <${AmountField} label=${t.cashPart} currency=${total?.currencyCode} ...${field('cashPart')} />
      <div class="change" role="status">
        ${isTooMuch ? t.tooMuchCash : rest && html`<${Facts} kind="sums" rows=${[[t.byTerminal, exactMoney(rest)]]} />`}
      </div>`,
    Boolean(cashPart),
  ];
  return {
    usual,
    split,
    method: values.method,
    tender: { ...tender, shift: shift?.name },
    isWrong: isCash ? isShort(given, total) : isTooMuch,
    change: isCash && given ? difference(given, total) : undefined,
    choice: html`<${Switch} label=${t.method} options=${[['cash', t.cash], ['terminal', t.terminal], ...others]} ...${field('method')} />`,
    fields: html`${usual}<${Folded} parts=${[split]} />`,
  };
}

/** @type {(given: Money | undefined, total: Money | undefined) => boolean} */
const isShort = (given, total) => Boolean(given) && nanos(given) < nanos(total);

/** @param {{ total?: Money, value?: Money, onChange: (given?: Money) => void }} props */
const CashGiven = ({ total, ...field }) => html`
  <${AmountField} label=${t.given} hint=${t.givenHint} currency=${total?.currencyCode} ...${field} />
  <div class="change" role="status">
    ${
      field.value &&
      html`<${Facts} kind="sums" rows=${[isShort(field.value, total) ? [t.missing, exactMoney(difference(total, field.value))] : [t.change, exactMoney(difference(field.value, total))]]} />`
    }
  </div>`;

/** @param {object} field */
export const ReasonField = (field) => html`<${TextField} label=${t.reason} required maxlength="500" ...${field} />`;
