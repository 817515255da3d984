import { Lazy } from '../shared/page-loader.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { path } from '../shared/router.js';
import { logOut } from '../shared/session.js';
import { site, siteName } from '../shared/site.js';
import { LANGUAGES, language, setLanguage, w } from '../shared/words.js';
import { hasRole, maySee, staff } from './api.js';
import { Icon } from './icons.js';
import { mayLeave } from './unsaved.js';
import { s, titleOf } from './words.js';

/** Beside the page; on a phone, behind a button above it. */
export function Navigation() {
  const [isOpen, setOpen] = useState(false);
  useEffect(() => path.subscribe(() => setOpen(false)), []);
  const rows = site.pages.filter(maySee);
  const links = rows.filter(({ nav }) => nav);
  // The import of customers belongs to their entry of the menu.
  const here = path.value.replace('/import/customers', '/customers');
  const current = links
    .map((row) => row.path ?? '')
    .filter((start) => `${here}/`.startsWith(`${start}/`))
    .sort()
    .at(-1);
  /** @param {[string, string]} group */
  const groupOf = ([group, title]) => {
    const own = links.filter(({ nav }) => nav === group);
    return (
      own.length > 0 &&
      html`
      <p id="nav-${group}">${title}</p>
      <ul aria-labelledby="nav-${group}">
        ${own.map(
          (row) => html`
          <li><a href=${row.path} aria-current=${row.path === current ? 'page' : undefined}>
            <${Icon} name=${row.icon} />${titleOf(row)}
          </a></li>`,
        )}
      </ul>`
    );
  };
  return html`
    <header class="sidebar" data-open=${isOpen}>
      <a class="house-name" href="/office"><img class="logo" src=${site.logo} alt="" /><bdi>${siteName()}</bdi></a>
      <button class="icon-button menu" aria-label=${w.menu} aria-expanded=${isOpen} onClick=${() => setOpen(!isOpen)}>
        <${Icon} name=${isOpen ? 'close' : 'menu'} />
      </button>
      ${rows.filter(({ slot }) => slot === 'search').map((row) => html`<div class="slot"><${Lazy} ...${row} /></div>`)}
      <nav aria-label=${w.menu}>
        ${Object.entries(s.groups).map(groupOf)}
        <ul class="elsewhere">
          <li><a href="/" target="_blank"><${Icon} name="outside" />${s.shop}</a></li>
          ${
            hasRole('OPERATOR', 'AUDITOR') &&
            html`<li><a href="/operator.html" target="_blank"><${Icon} name="outside" />${s.cluster}</a></li>`
          }
        </ul>
      </nav>
      <div class="me">
        <a href="/office/profile"><bdi>${staff.value?.displayName || staff.value?.email}</bdi></a>
        <button class="link" onClick=${() => mayLeave() && logOut()}>${w.logOut}</button>
        <${LanguageSwitch} />
      </div>
    </header>`;
}

export const LanguageSwitch = () =>
  Object.entries(LANGUAGES)
    .filter(([code]) => code !== language.value)
    .map(
      ([code, { languageName }]) =>
        html`<button class="link" lang=${code} onClick=${() => setLanguage(code)}>${languageName}</button>`,
    );
