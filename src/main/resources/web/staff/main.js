/** The frame around the staff pages. Start here, and with `pages.json`, which says who sees what at which address. */
import '../shared/focus.js';
import './unsaved.js';
import { TillBar } from '../counter/till-bar.js';
import { FaultBanner } from '../office/fault-banner.js';
import { search } from '../office/search.js';
import { loadConfig } from '../shared/config.js';
import { Connection } from '../shared/connection.js';
import { LoginDialog } from '../shared/login-dialog.js';
import { findPage, Lazy, loadAhead, loadPage } from '../shared/page-loader.js';
import { Announcer } from '../shared/parts.js';
import { html, render, useEffect, useRef } from '../shared/preact.js';
import { pause } from '../shared/repetition.js';
import { navigate, path } from '../shared/router.js';
import { setNodes } from '../shared/rpc.js';
import { askForLogin, isAccount, loadUser, logOut, pendingLogin, user } from '../shared/session.js';
import { site, siteName } from '../shared/site.js';
import { useStore } from '../shared/store.js';
import { useUnknownUser } from '../shared/unknown-user.js';
import { language, setTimeZone, w, wordsLoaded } from '../shared/words.js';
import { hasRole, maySee, staff } from './api.js';
import { isAtCounter } from './area.js';
import { EventFrame } from './event-frame.js';
import { useScans } from './keyboard.js';
import { Empty, PageHeader } from './layout.js';
import { LanguageSwitch, Navigation } from './navigation.js';
import { NodeSearch } from './node-search.js';
import { Notices } from './notice.js';
import { OvertakenNote } from './overtaken.js';
import { mayLeave } from './unsaved.js';
import { s } from './words.js';

const LOAD_AHEAD_MS = 1_000;
/** The page stays blank for at most this long while it asks who is logged in. */
const BLANK_MS = 1_000;

function App() {
  const address = useStore(path);
  const person = useStore(staff);
  const isUnknown = useUnknownUser();
  useStore(language);
  const page = findPage(address);
  const isOffline = page?.row.offline;
  const isIn = person || isOffline;
  const layout = !isIn || page?.row.bare ? 'bare' : isAtCounter() ? 'till' : 'office';
  const searchesScans = () => layout !== 'bare' && !document.querySelector('[data-takes-scans]');
  useScans(({ readings, hadUnsaved }) => searchesScans() && (!hadUnsaved || mayLeave()) && search(...readings));
  return html`
    <a class="skip" href="#main">${w.skip}</a>
    <${Connection} />
    <${NodeSearch} />
    <div class="staff" data-layout=${layout}>
      ${layout !== 'bare' && html`<${layout === 'till' ? TillBar : Navigation} />`}
      <main id="main" tabindex="-1">
        ${layout === 'office' && hasRole('OPERATOR', 'ORGANIZER') && html`<${FaultBanner} address=${address} />`}
        <${OvertakenNote} />
        ${isIn ? html`<${Page} address=${address} page=${page} isAllowed=${isOffline || (page && maySee(page.row))} />` : html`<${isUnknown || isAccount(user.value) ? Unanswered : LoggedOut} />`}
      </main>
    </div>
    <${LoginDialog} isForStaff />
    <${Notices} />
    <${Announcer} />`;
}

/** @param {{ address: string, page: ReturnType<typeof findPage>, isAllowed: boolean }} props */
function Page({ address, page, isAllowed }) {
  const home = site.pages.find((row) => row.nav && maySee(row))?.path;
  const goesHome = !isAllowed && address === '/office' && home;
  useEffect(() => {
    if (goesHome) navigate(goesHome, { replace: true });
  }, [goesHome]);
  if (page && isAllowed) {
    return page.row.tab
      ? html`<${EventFrame} key=${page.props.id} page=${page} />`
      : html`<${Lazy} key=${address} ...${page} />`;
  }
  const roles = (page?.row.roles ?? []).map((role) => Reflect.get(s.roles, role)).join(', ');
  return html`
    <div class="stack closed">
      <${PageHeader} title=${page ? s.notAllowed : w.notFound} />
      <${Empty} text=${page ? s.needsRole(roles) : s.notFoundText}>
        ${home && html`<a class="primary" href=${home}>${s.toStart}</a>`}
        ${page && html`<button class="quiet" onClick=${logOut}>${w.logOut}</button>`}
      <//>
    </div>`;
}

/** The session may well be valid, so the page does not ask for a login. */
const Unanswered = () => html`
  <div class="logged-out" aria-busy="true">
    <img class="logo" src=${site.logo} alt="" />
    <${PageHeader} title=${siteName()} text=${s.awaitsServer} />
  </div>`;

function LoggedOut() {
  const button = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(() => {
    button.current?.focus();
    askForLogin();
  }, []);
  return html`
    <div class="logged-out">
      <img class="logo" src=${site.logo} alt="" />
      <${PageHeader} title=${siteName()} text=${s.forStaff} />
      <button class="primary" ref=${button} onClick=${() => askForLogin()}>${w.logIn}</button>
      <${LanguageSwitch} />
    </div>`;
}

/** When a session ends during a call, the page stays behind the login with all that was typed. */
function followUser() {
  if (isAccount(user.value)) staff.set(user.value);
  else if (!pendingLogin.value) staff.set(null);
}

user.subscribe(() => queueMicrotask(followUser));
pendingLogin.subscribe(() => queueMicrotask(followUser));

loadConfig().then(
  (/** @type {{ nodes: string[], timeZone: string }} */ { nodes, timeZone }) => {
    setNodes(nodes);
    setTimeZone(site.house.timeZone || timeZone);
  },
  () => {}, // The page goes on with this node.
);
const known = Promise.race([loadUser(), pause(BLANK_MS)]);
Promise.all([wordsLoaded, loadPage(path.value), findPage(path.value)?.row.offline || known]).then(() => {
  render(html`<${App} />`, /** @type {HTMLElement} */ (document.getElementById('app')));
  setTimeout(() => loadAhead(), LOAD_AHEAD_MS);
});
