/** The basket: the buyer's live holds, paid as one order. */
import { useAction } from '../shared/action.js';
import { announce, Note, Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { hasSession, loadUser } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { price, sum, translated, w } from '../shared/words.js';
import { AddPerformance, Countdown } from './checkout-page.js';
import { t } from './checkout-words.js';
import { EventFacts } from './event-facts.js';
import { eventOf, refreshReservations, releaseHold, reservations, UNREAD } from './holds.js';
import { OrderForm, performanceName, RefusedOrder, ResumedOrder } from './order-form.js';
import { useBeforeOrder, usePlacing } from './placing.js';
import { HeldCode, HeldTickets } from './ticket-kinds.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */

/** @typedef {{ hold: HoldJson, sale: Sale }} Part */

const MAX_PARTS = 32;

/** One order has one currency, and one hold of each event. */
const together = (/** @type {Part[]} */ parts) =>
  parts
    .filter(({ hold }) => hold.state !== 'STATE_PAYING')
    .filter(({ hold }, _, [first]) => hold.total?.currencyCode === first.hold.total?.currencyCode)
    .filter((part, _, all) => part === all.find(({ sale }) => sale === part.sale))
    .slice(0, MAX_PARTS);

/** @param {HoldJson[]} holds returns those whose event and plan have loaded, by date */
function useParts(holds) {
  const [sales] = useState(/** @type {Map<string, Sale>} */ (new Map()));
  const names = [...new Set(holds.map(eventOf))];
  const { error, reload } = useLoaded(async () => {
    // One stream at a time: a browser may have only six connections.
    for (const name of names.filter((each) => !sales.has(each))) {
      const sale = await new Sale(name).ready;
      sale.close();
      sales.set(name, sale);
    }
  }, [names.join()]);
  const parts = holds.flatMap((hold) => {
    const sale = sales.get(eventOf(hold));
    return sale ? { hold, sale } : [];
  });
  const startOf = (/** @type {Part} */ { sale }) => Date.parse(sale.event.startTime ?? '');
  return { parts: parts.sort((a, b) => startOf(a) - startOf(b)), error, reload };
}

export function BasketPage() {
  const placing = usePlacing(refreshReservations);
  const { value: isRead } = useLoaded(
    () =>
      loadUser()
        .then(refreshReservations)
        .then(() => true),
    [],
  );
  const holds = useBeforeOrder(useStore(reservations), placing);
  const { parts, error, reload } = useParts(holds);
  // So that no hold leaves the total unnoticed.
  const [seen] = useState(/** @type {Map<string | undefined, Part>} */ (new Map()));
  const remove = useAction(async (/** @type {string} */ name) => {
    const { state } = await releaseHold(name);
    await refreshReservations();
    if (state === 'STATE_BOOKED') return;
    seen.delete(name);
    announce(w.givenBack);
  });

  if (placing.isResumed) return html`<${ResumedOrder} placing=${placing} />`;
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>`;
  if (!isRead || (holds === UNREAD && hasSession()) || parts.length < holds.length)
    return html`<div class="narrow"><${Waiting} lines=${5} /></div>`;
  for (const part of parts) seen.set(part.hold.name, part);
  const ordered = together(parts);
  const notes = [...seen.values()]
    .filter((part) => !ordered.includes(part) && (parts.includes(part) || !remove.isBusy))
    .map((part) => html`<${LeftOut} key=${part.hold.name} ...${part} isGone=${!parts.includes(part)} />`);
  if (ordered.length === 0) {
    return html`
      <div class="narrow">
        <${Title}>${t.basket}<//>
        ${placing.refusal && html`<${RefusedOrder} refusal=${placing.refusal} />`}
        ${notes.length > 0 ? notes : html`<p>${t.emptyBasket}</p>`}
        <p class="actions"><a class="button primary" href="/">${w.seeWhatIsOn}</a><a href="/bookings">${w.myTickets}</a></p>
      </div>`;
  }
  const held = ordered.map(({ hold }) => hold);
  const isLocked = Boolean(placing.sent || remove.isBusy);
  return html`
    <div class="narrow checkout">
      <${Title}>${t.basket}<//>
      <${Countdown} holds=${held} onExtended=${refreshReservations} />
      ${notes}
      <section class="order">
        ${ordered.map((part) => html`<${BasketPart} key=${part.hold.name} ...${part} isLocked=${isLocked} onRemove=${remove.run} />`)}
        ${remove.error && html`<${Refusal} error=${remove.error} />`}
        <p class="total"><span>${w.total}</span><b>${price(sum(held.map(({ total = {} }) => total)))}</b></p>
        <${AddPerformance} holds=${held} />
      </section>
      <${OrderForm} placing=${placing} holds=${held} events=${ordered.map(({ sale }) => sale.event)} />
    </div>`;
}

/** @param {Part & { isLocked: boolean, onRemove: (hold?: string) => void }} props an offer is given up on its own page */
const BasketPart = ({ hold, sale, isLocked, onRemove }) => html`
  <div class="basket-part">
    <header>
      <h2><a href="/${hold.name}"><bdi>${translated(sale.event.displayName)}</bdi></a></h2>
      ${!hold.offer && html`<button class="remove" disabled=${isLocked} aria-label=${w.remove(performanceName(sale.event))} onClick=${() => onRemove(hold.name)}>×</button>`}
    </header>
    <${EventFacts} event=${sale.event} />
    <${HeldTickets} sale=${sale} hold=${hold} isLocked=${isLocked} onChange=${refreshReservations} />
    <${HeldCode} hold=${hold} isLocked=${isLocked} onChange=${refreshReservations} />
  </div>`;

/** @param {Part & { isGone: boolean }} props the hold's own page says more */
function LeftOut({ hold, sale, isGone }) {
  const [why, next] = isGone ? t.gone : hold.state === 'STATE_PAYING' ? [w.paymentUnfinished, w.seePayment] : t.apart;
  return html`
    <${Note} title=${performanceName(sale.event)}><p>${why}. <a href="/${hold.name}">${next}</a></p><//>`;
}
