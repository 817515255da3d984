/** Stands above the counter's pages, in place of the office's navigation. */
import { customerPath, nameOfCustomer } from '../office/customer-field.js';
import { o } from '../office/order-words.js';
import { SearchField } from '../office/search.js';
import { html } from '../shared/preact.js';
import { path } from '../shared/router.js';
import { logOut } from '../shared/session.js';
import { site } from '../shared/site.js';
import { useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { staff } from '../staff/api.js';
import { LanguageSwitch } from '../staff/navigation.js';
import { basket, caller, nameOfTill, numberOf, ownShift } from './till.js';
import { t } from './words.js';

const TABS = /** @type {const} */ ([
  ['sell', '/counter', /^\/counter(\/events\/[^/]+)?\/?$/],
  ['order', '/counter/order', /^\/counter\/order$/],
  ['bookings', '/counter/bookings', /^\/counter\/(bookings|search|orders|events\/.+\/bookings)/],
  ['shift', '/counter/shift', /^\/counter\/(shift|tills)/],
]);

/** Who the next sale is for, and what waits in the order. */
function Pending() {
  const items = useStore(basket) ?? [];
  const customer = useStore(caller);
  const titles = items.map(
    ({ event, subscription, gift, donation, lost }) =>
      event?.displayName ??
      subscription?.quote.parts?.[0].seriesDisplayName ??
      (lost ? o.byLostPayment(lost.number ?? '') : gift ? o.gift : donation ? o.donation : t.voucher),
  );
  if (!customer && items.length === 0) return null;
  return html`
    <div class="till-pending">
      ${customer && html`<span>${t.customer}: <a href=${customerPath(customer.name)}><bdi>${nameOfCustomer(customer)}</bdi></a> <button class="link" onClick=${() => caller.set(null)}>${t.nobody}</button></span>`}
      ${items.length > 0 && html`<span><a href="/counter/order"><b>${o.show} (${items.length})</b></a> <bdi>${titles.join(', ')}</bdi></span>`}
    </div>`;
}

export function TillBar() {
  const shift = useStore(ownShift);
  const pending = [useStore(basket), useStore(caller)];
  return html`
    <header class="till-bar" data-pending=${pending.some(Boolean) || undefined}>
      <img class="logo" src=${site.logo} alt="" />
      <p>
        <b><bdi>${shift?.state === 'STATE_OPEN' ? t.atTill(nameOfTill(shift), numberOf(shift)) : t.counter}</bdi></b><br />
        <small><bdi>${staff.value?.displayName || staff.value?.email}</bdi></small>
      </p>
      <nav class="tabs" aria-label=${t.pages}>
        ${TABS.map(([name, href, pages]) => html`<a href=${href} aria-current=${pages.test(path.value) ? 'page' : undefined}>${t[name]}</a>`)}
      </nav>
      <${SearchField} />
      <div class="cluster">
        <a href="/office">${t.office}</a>
        <${LanguageSwitch} />
        <button class="link" onClick=${logOut}>${w.logOut}</button>
      </div>
    <${Pending} />
    </header>`;
}
