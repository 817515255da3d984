/** Parts that several pages of the counter use. */
import { useAction } from '../shared/action.js';
import { savePdf } from '../shared/download.js';
import { html, useLayoutEffect, useRef } from '../shared/preact.js';
import { path } from '../shared/router.js';
import { describeSeats, difference, language, money, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { AmountField, TextField } from '../staff/fields.js';
import { Facts } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { ShiftJson, TenderJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Money } from '../shared/words.js' */

/**
 * Gives the keyboard to the first such control inside an element: when that appears, and after a link has given it to
 * `main` in the next frame.
 */
export function useFirstControl(selector = 'input') {
  const parent = useRef(/** @type {HTMLElement | null} */ (null));
  const focus = () => /** @type {HTMLElement | null | undefined} */ (parent.current?.querySelector(selector))?.focus();
  const takeBack = () =>
    requestAnimationFrame(() => requestAnimationFrame(() => document.activeElement?.matches('main') && focus()));
  useLayoutEffect(() => {
    focus();
    takeBack();
    return path.subscribe(takeBack);
  }, []);
  return { ref: parent, focus };
}

/** @type {(text: string, ...fields: (string | undefined)[]) => boolean} whether the fields have all words of the text */
export function matches(text, ...fields) {
  const plain = (/** @type {string} */ any) =>
    any
      .toLowerCase()
      .normalize('NFKD')
      .replace(/[\p{M}-]/gu, '');
  return plain(text)
    .split(/\s+/)
    .every((word) => plain(fields.join(' ')).includes(word));
}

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
      html`<${Facts} kind="sums" rows=${[isShort(field.value, total) ? [t.missing, money(difference(total, field.value))] : [t.change, money(difference(field.value, total))]]} />`
    }
  </div>`;

/** @param {object} field */
export const SlipField = (field) => html`<${TextField} label=${t.slip} required maxlength="60" ...${field} />`;

/** @param {object} field */
export const ReasonField = (field) =>
  html`<${TextField} label=${t.reason} hint=${t.reasonHint} required maxlength="500" ...${field} />`;

/** @param {{ booking: BookingJson, shortcut?: string }} props saves the tickets and receipts as one PDF */
export function PrintButton({ booking: { name }, shortcut }) {
  const { run, isBusy, error } = useAction(async () => {
    const pdf = await api(
      'booking.BookingService',
      'GetBookingPdf',
      { name, language: language.value },
      { attemptMs: 25_000 },
    );
    savePdf(pdf);
  });
  return html`
    <button type="button" class="quiet" name="print" aria-keyshortcuts=${shortcut} aria-busy=${isBusy} onClick=${() => run()}>
      ${t.print}${shortcut && html`<kbd aria-hidden="true">${shortcut}</kbd>`}
    </button>
    <${Problem} error=${error} />`;
}
