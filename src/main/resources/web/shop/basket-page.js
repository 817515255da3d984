/** The basket: the buyer's live holds, paid as one order. */
import { useAction } from '../shared/action.js';
import { lastPart } from '../shared/ids.js';
import { announce, Note, Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { explain } from '../shared/refusals.js';
import { hasSession, loadUser } from '../shared/session.js';
import { isSiteCheckout } from '../shared/site-checkout.js';
import { useLoaded, useStore } from '../shared/store.js';
import { price, sum, translated, w } from '../shared/words.js';
import { Subscription, together, useItems } from './basket-items.js';
import { AddPerformance, Countdown } from './checkout-page.js';
import { t } from './checkout-words.js';
import { changeSeats } from './choice.js';
import { EventFacts } from './event-facts.js';
import { refreshReservations, releaseHolds, reservations, UNREAD } from './holds.js';
import { asQuoted, OrderForm, RefusedOrder, ResumedOrder } from './order-form.js';
import { SiteCheckoutStep } from './pages.js';
import { useBeforeOrder, usePlacing } from './placing.js';
import { useNewDate } from './shown-starts.js';
import { HeldCode, HeldTickets } from './ticket-kinds.js';

/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Item } from './basket-items.js' */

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
  const { items, error, reload } = useItems(holds);
  useNewDate(items?.flatMap(({ parts }) => parts.map(({ sale }) => sale)) ?? [], [placing.refusal]);
  const [quote, setQuote] = useState(/** @type {OrderJson | undefined} */ (undefined));
  // So that no hold leaves the total unnoticed.
  const [seen] = useState(/** @type {Map<string | undefined, Item>} */ (new Map()));
  const remove = useAction(async (/** @type {Item} */ { name, parts }) => {
    const { state } = await releaseHolds(parts.map(({ hold }) => hold));
    await refreshReservations();
    if (state === 'STATE_BOOKED') return;
    seen.delete(name);
    announce(w.givenBack);
  });

  if (placing.isResumed) return html`<${ResumedOrder} placing=${placing} />`;
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>`;
  if (!isRead || (holds === UNREAD && hasSession()) || !items)
    return html`<div class="narrow"><${Waiting} lines=${5} /></div>`;
  if (isSiteCheckout && items.length === 0) return html`<${SiteCheckoutStep} />`;
  for (const item of items) seen.set(item.name, item);
  const ordered = together(items);
  const notes = [...seen.values()]
    .filter((item) => !ordered.includes(item) && (items.includes(item) || !remove.isBusy))
    .map(
      (item) =>
        html`<${LeftOut} key=${item.name} ...${item} isGone=${!items.includes(item)} onRemove=${() => remove.run(item)} />`,
    );
  if (ordered.length === 0) {
    return html`
      <div class="narrow">
        <${Title}>${t.basket}<//>
        ${placing.refusal && html`<${RefusedOrder} refusal=${placing.refusal} />`}
        ${notes.length > 0 ? notes : html`<p>${t.emptyBasket}</p>`}
        <p class="actions"><a class="button primary" href="/">${w.seeWhatIsOn}</a><a href="/bookings">${w.myTickets}</a></p>
      </div>`;
  }
  const parts = ordered.flatMap((item) => item.parts);
  const held = parts.map(({ hold }) => hold);
  const isLocked = Boolean(placing.sent || remove.isBusy);
  return html`
    <div class="narrow checkout">
      <${Title}>${t.basket}<//>
      <${Countdown} holds=${held} onExtended=${refreshReservations} />
      ${notes}
      <section class="order">
        ${ordered.map((item) => html`<${item.quote ? Subscription : BasketPart} key=${item.name} ...${item} hold=${asQuoted(item.hold, quote)} isLocked=${isLocked} onRemove=${() => remove.run(item)} />`)}
        ${remove.error && html`<${Refusal} error=${remove.error} />`}
        <p class="total"><span>${w.total}</span><b>${price(sum(held.map((hold) => asQuoted(hold, quote).total ?? {})))}</b></p>
        <${AddPerformance} holds=${held} />
      </section>
      <${OrderForm} placing=${placing} holds=${held} events=${parts.map(({ sale }) => sale.event)} onQuote=${setQuote} />
    </div>`;
}

/** @param {Item & { isLocked: boolean, onRemove: () => void }} props an offer is given up on its own page */
const BasketPart = ({ title, hold, sale, isLocked, onRemove }) => html`
  <div class="basket-part">
    <header>
      <h2><a href="/${hold.name}"><bdi>${translated(sale.event.displayName)}</bdi></a></h2>
      ${!hold.offer && html`<button class="remove" disabled=${isLocked} aria-label=${w.remove(title)} onClick=${onRemove}>×</button>`}
    </header>
    <${EventFacts} event=${sale.event} />
    <${HeldTickets} sale=${sale} hold=${hold} isLocked=${isLocked} onChange=${refreshReservations} />
    ${!hold.offer && !isSiteCheckout && html`<button class="link code-opener" disabled=${isLocked} onClick=${() => changeSeats(hold)}>${t.changeSeats}</button>`}
    <${HeldCode} hold=${hold} isLocked=${isLocked} onChange=${refreshReservations} />
  </div>`;

/** @param {Item & { isGone: boolean, onRemove: () => void }} props the hold's own page says more */
function LeftOut({ title, hold, refusal, isGone, onRemove }) {
  const [why, next] = isGone ? t.gone : hold.state === 'STATE_PAYING' ? [w.paymentUnfinished, w.seePayment] : t.apart;
  if (hold.series && !hold.order) {
    const onward = isGone
      ? html`<a href="/subscriptions/${lastPart(hold.series)}">${w.chooseOthers}</a>`
      : html`<button class="link" onClick=${onRemove}>${w.giveBackShort}</button>`;
    return html`<${Note} title=${title}><p>${refusal && !isGone ? `${explain(refusal).title}. ${explain(refusal).text}` : `${why}.`} ${onward}</p><//>`;
  }
  return html`
    <${Note} title=${title}><p>${why}. <a href="/${hold.name}">${next}</a></p><//>`;
}
