/** Parts that several pages of the counter use. */
import { exactMoney } from '../office/amounts.js';
import { html } from '../shared/preact.js';
import { describeSeats, difference, nanos } from '../shared/words.js';
import { AmountField, TextField } from '../staff/fields.js';
import { Facts } from '../staff/layout.js';
import { t } from './words.js';

/** @import { ShiftJson, TenderJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

/** @param {{ section?: string, row?: string, number?: string, standingArea?: string }} seat */
export const nameOfSeat = (seat) => (seat.standingArea ? `${seat.section}, ${t.standing}` : describeSeats([seat])[0]);

/** @type {(shift: ShiftJson, slipNumber?: string) => TenderJson} cash unless there is a slip */
export const tenderOf = ({ name }, slipNumber) => ({
  shift: name,
  method: slipNumber === undefined ? 'METHOD_CASH' : 'METHOD_TERMINAL',
  slipNumber,
});

/** @type {(given: Money | undefined, total: Money | undefined) => boolean} */
export const isShort = (given, total) => Boolean(given) && nanos(given) < nanos(total);

/** @param {{ total?: Money, value?: Money, onChange: (given?: Money) => void }} props */
export const CashGiven = ({ total, ...field }) => html`
  <${AmountField} label=${t.given} hint=${t.givenHint} currency=${total?.currencyCode} ...${field} />
  <div class="change" role="status">
    ${
      field.value &&
      html`<${Facts} kind="sums" rows=${[isShort(field.value, total) ? [t.missing, exactMoney(difference(total, field.value))] : [t.change, exactMoney(difference(field.value, total))]]} />`
    }
  </div>`;

/** @param {object} field */
export const SlipField = (field) => html`<${TextField} label=${t.slip} required maxlength="60" ...${field} />`;

/** @param {object} field */
export const ReasonField = (field) =>
  html`<${TextField} label=${t.reason} hint=${t.reasonHint} required maxlength="500" ...${field} />`;
