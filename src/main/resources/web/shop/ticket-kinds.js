/** The tickets of a reservation with their prices, and the choice of a reduced or other kind for each. */
import { useAction } from '../shared/action.js';
import { Refusal } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { describeSeats, isFree, money, price, sum, w } from '../shared/words.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */

const FULL = 'full';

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
  const fees = sum(tickets.flatMap(({ fee }) => fee ?? []));
  const feeHint = !isFree(fees) && html`<p class="hint">${w.includesFees(money(fees))}</p>`;
  if (kinds.length === 0 || tickets.length !== seats.length) {
    return html`<ul>${describeSeats(seats).map((text) => html`<li>${text}</li>`)}</ul>${feeHint}`;
  }
  const lines = seats.map((seat, index) => {
    const [name] = describeSeats([seat]);
    const { kindId = FULL, needsProof, price: amount } = tickets[index] ?? {};
    const offered = kinds.filter(({ prices = [] }) => prices.some(({ category }) => category === seat.category));
    const onPick = (/** @type {{ target: HTMLSelectElement }} */ { target }) => choose.run(index, target.value);
    const choice = html`
      <label class="select">
        <span class="unseen">${w.kindOf(name)}</span>
        <select value=${kindId} disabled=${isLocked || choose.isBusy} onChange=${onPick}>
          <option value=${FULL}>${w.fullPrice}</option>
          ${offered.map((kind) => html`<option value=${kind.kindId}>${kind.displayName}</option>`)}
        </select>
      </label>`;
    return html`
      <li key=${name}>
        <span>${name}</span>
        <span>${price(amount)}</span>
        ${offered.length > 0 && choice}
        ${needsProof && html`<small>${w.bringProof}</small>`}
      </li>`;
  });
  return html`
    <ul class="kinds">${lines}</ul>
    ${choose.error && html`<${Refusal} error=${choose.error} />`}
    ${feeHint}`;
}
