/** The tickets of a reservation with their prices, and the choice of a reduced or other kind for each. */
import { useAction } from '../shared/action.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { describeSeats, isFree, money, number, price, sum, translated, w } from '../shared/words.js';
import { t } from './checkout-words.js';
import { AppliedCode, setCodeOf } from './code-field.js';
import { newHold } from './holds.js';
import { setPromoCode } from './kept-code.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

const FULL = 'full';
/** In the order of `w.access`. */
const ACCESS = ['', 'ACCESS_WHEELCHAIR', 'ACCESS_COMPANION'];

/**
 * The prices are the hold's, so the choice names none: the event's may have changed since.
 *
 * @param {{ sale: Sale, hold: HoldJson, isLocked: boolean, onChange: () => Promise<void> }} props
 */
export function HeldTickets({ sale, hold, isLocked, onChange }) {
  const seats = sale.seatsOf(hold.seats ?? []);
  const tickets = hold.ticketPrices ?? [];
  const kinds = (sale.event.ticketKinds ?? []).filter(({ staffOnly }) => !staffOnly);
  const choose = useAction(async (/** @type {number} */ index, /** @type {string} */ kindId) => {
    const kindIds = tickets.map((ticket, each) => (each === index ? kindId : (ticket.kindId ?? FULL)));
    await withSession(() => call('booking.BookingService', 'UpdateHold', { name: hold.name, kindIds })).finally(
      onChange,
    );
  });
  const made = useStore(newHold);
  // The buyer has just chosen the number and the category, and needs no warning about them.
  const lost = made.notKept?.filter(({ term }) => term !== 'TERM_NUMBER' && term !== 'TERM_CATEGORY');
  if (tickets.length !== seats.length)
    return html`<ul>${describeSeats(seats).map((text) => html`<li>${text}</li>`)}</ul>`;
  const lines = seats.map((seat, index) => {
    const name = seat.standingArea ? `${translated(seat.section)}, ${t.standing}` : describeSeats([seat])[0];
    const { kindId = FULL, kindDisplayName, needsProof, price: amount, discount } = tickets[index] ?? {};
    const offered = kinds.filter(({ prices = [] }) => prices.some(({ category }) => category === seat.category));
    const onPick = (/** @type {{ target: HTMLSelectElement }} */ { target }) => choose.run(index, target.value);
    const choice = html`
      <label class="select">
        <span class="unseen">${w.kindOf(name)}</span>
        <select value=${kindId} disabled=${isLocked || choose.isBusy} onChange=${onPick}>
          <option value=${FULL}>${w.fullPrice}</option>
          ${offered.map((kind) => html`<option value=${kind.kindId}>${translated(kind.displayName)}</option>`)}
        </select>
      </label>`;
    const notes = [
      offered.length === 0 && translated(kindDisplayName),
      w.access[ACCESS.indexOf(seat.access ?? '')],
    ].filter(Boolean);
    return html`
      <li key=${index}>
        <span>${name}</span>
        <span>${amount && discount && html`<s><span class="unseen">${t.before} </span>${money(sum([amount, discount]))}</s> `}${price(amount)}</span>
        ${notes.length > 0 && html`<small>${notes.join(' · ')}</small>`}
        ${offered.length > 0 && choice}
        ${needsProof && html`<small>${w.bringProof}</small>`}
      </li>`;
  });
  return html`
    <ul class="kinds">${lines}</ul>
    ${made.name === hold.name && made.revision === hold.revision && lost?.[0] && html`<${Lazy} module="not-kept.js" component="NotKept" props=${{ terms: lost }} />`}
    ${choose.error && html`<${Refusal} error=${choose.error} />`}`;
}

/** @param {{ hold: HoldJson, isLocked: boolean, onChange: () => Promise<void> }} props */
export function HeldCode({ hold, isLocked, onChange }) {
  const { promoCode, ticketPrices = [] } = hold;
  const remove = useAction(async () => {
    await setCodeOf(hold, '').finally(onChange);
    setPromoCode('');
  });
  if (!promoCode) return null;
  const saved = sum(ticketPrices.flatMap(({ discount }) => discount ?? []));
  return html`
    <${AppliedCode} code=${promoCode} isLocked=${isLocked || remove.isBusy} onRemove=${remove.run}>
      ${!isFree(saved) && t.saves(money(saved))}
    <//>
    ${remove.error && html`<${Refusal} error=${remove.error} />`}`;
}

/**
 * The fees and the VAT inside a hold's total.
 *
 * @param {{ hold: HoldJson }} props
 */
export function Included({ hold: { total, ticketPrices = [] } }) {
  if (isFree(total) || ticketPrices.length === 0) return null;
  const fees = sum(ticketPrices.flatMap(({ fee }) => fee ?? []));
  const taxes = ticketPrices.flatMap(({ vat, feeVat }) => [vat ?? [], feeVat ?? []].flat());
  const vats = [...new Set(taxes.map(({ percent }) => Number(percent ?? 0)))].map((rate) => {
    const atRate = taxes.filter(({ percent }) => Number(percent ?? 0) === rate);
    const amounts = atRate.flatMap(({ amount }) => amount ?? []);
    return rate > 0 && t.vat(number(rate), money({ ...sum(amounts), currencyCode: total?.currencyCode }));
  });
  const sentences = [isFree(fees) ? t.noFees : w.includesFees(money(fees)), ...vats];
  return html`<p class="hint included">${sentences.filter(Boolean).join(' ')}</p>`;
}
