/** Stands above the counter's pages, in place of the office's navigation. */
import { SearchField } from '../office/search.js';
import { html } from '../shared/preact.js';
import { path } from '../shared/router.js';
import { logOut } from '../shared/session.js';
import { site } from '../shared/site.js';
import { useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { staff } from '../staff/api.js';
import { LanguageSwitch } from '../staff/navigation.js';
import { nameOfTill, numberOf, ownShift } from './till.js';
import { t } from './words.js';

const TABS = /** @type {const} */ ([
  ['sell', '/counter', /^\/counter(\/events\/[^/]+)?\/?$/],
  ['order', '/counter/order', /^\/counter\/order$/],
  ['bookings', '/counter/bookings', /^\/counter\/(bookings|search|orders|events\/.+\/bookings)/],
  ['shift', '/counter/shift', /^\/counter\/(shift|tills)/],
]);

export function TillBar() {
  const shift = useStore(ownShift);
  return html`
    <header class="till-bar">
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
    </header>`;
}
