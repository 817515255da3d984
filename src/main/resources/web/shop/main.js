/** The frame around the buyer's pages. Start here, and with `pages.json`, which says which address shows what. */
import '../shared/focus.js';
import { html, render, useState } from '../shared/preact.js';
import { loadConfig } from '../shared/config.js';
import { Connection } from '../shared/connection.js';
import { Footer } from './footer.js';
import { takeCodeFromAddress } from './kept-code.js';
import { LoginDialog } from '../shared/login-dialog.js';
import { findPage, Lazy, loadAhead, loadPage } from '../shared/page-loader.js';
import { Page } from './pages.js';
import { Announcer } from '../shared/parts.js';
import { ReservationsBar } from './reservations-bar.js';
import { callAsShop } from '../shared/route.js';
import { path } from '../shared/router.js';
import { setNodes } from '../shared/rpc.js';
import { askForLogin, isAccount, loadUser, user } from '../shared/session.js';
import { site, siteName } from '../shared/site.js';
import { CHECKOUT_KEY, isSiteCheckout } from '../shared/site-checkout.js';
import { tabStorage } from '../shared/storage.js';
import { useStore } from '../shared/store.js';
import { awaitTranslations, switchLanguage } from './translations.js';
import { LANGUAGES, language, setTimeZone, w, wordsLoaded } from '../shared/words.js';

/** The other pages load after the first one has had the network and the processor to itself. */
const LOAD_AHEAD_MS = 1_000;
const ASSISTANT = 'assistant.js';

function App() {
  const address = useStore(path);
  useStore(language);
  const [isAssistantOpen, setAssistantOpen] = useState(false);
  return html`
    <a class="skip" href="#main">${w.skip}</a>
    <${Header} onAssistant=${() => setAssistantOpen(!isAssistantOpen)} isAssistantOpen=${isAssistantOpen} />
    <${Connection} />
    ${!isSiteCheckout && html`<${ReservationsBar} />`}
    <main id="main" tabindex="-1">
      ${isSiteCheckout ? html`<${Lazy} module="site-checkout-page.js" component="SitePages" props=${{ address }} />` : html`<${Page} key=${address} address=${address} />`}
    </main>
    <${Footer} />
    ${isAssistantOpen && html`<${Lazy} module=${ASSISTANT} component="Assistant" props=${{ onClose: () => setAssistantOpen(false) }} />`}
    <${LoginDialog} />
    <${Announcer} />`;
}

function Header({ onAssistant, isAssistantOpen }) {
  const person = useStore(user);
  const current = (address) => (path.value === address ? 'page' : undefined);
  const other = Object.keys(LANGUAGES).find((code) => code !== language.value);
  const links = html`
    <a href="/" aria-current=${current('/')}>${w.onSale}</a>
    <button class="link" aria-expanded=${isAssistantOpen} onClick=${onAssistant}>${w.help}</button>
    <a href="/bookings" aria-current=${current('/bookings')}>${w.myTickets}</a>
    ${
      isAccount(person)
        ? html`<a href="/account" aria-current=${current('/account')}>${w.account}</a>`
        : html`<button class="link" onClick=${() => askForLogin()}>${w.logIn}</button>`
    }`;
  return html`
    <header class="site house">
      <a class="brand" href="/"><img src=${site.logo} alt="" /><bdi>${siteName()}</bdi></a>
      <nav aria-label=${w.menu}>
        ${!isSiteCheckout && links}
        <button class="link" lang=${other} aria-label=${`${other.toUpperCase()}: ${LANGUAGES[other].languageName}`} onClick=${() => switchLanguage(other)}>
          ${other.toUpperCase()}
        </button>
      </nav>
    </header>`;
}

document.documentElement.style.cssText = site.colors ?? '';
callAsShop(isSiteCheckout);
if (!isSiteCheckout) tabStorage.removeItem(CHECKOUT_KEY);
loadConfig().then(
  ({ nodes, timeZone }) => {
    setNodes(nodes);
    setTimeZone(timeZone);
  },
  // The page goes on with this node, and asks again when a card is entered.
  () => {},
);
takeCodeFromAddress();
loadUser();
Promise.all([wordsLoaded, loadPage(path.value), awaitTranslations()]).then(() => {
  const root = document.getElementById('app');
  root.replaceChildren();
  render(html`<${App} />`, root);
  // An event's page does it, unless its visitor only looks in a crowd.
  if (findPage(path.value)?.component !== 'EventPage') setTimeout(() => loadAhead(), LOAD_AHEAD_MS);
  path.subscribe(() => loadAhead());
});
