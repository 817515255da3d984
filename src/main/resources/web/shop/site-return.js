/** The way from a site's checkout back to that site. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { CHECKOUT_KEY, siteCheckout } from '../shared/site-checkout.js';
import { deviceStorage, tabStorage } from '../shared/storage.js';
import { useStore } from '../shared/store.js';

const LOG_OUT_MS = 2_000;

const t = ownWords({
  en: { back: (host = '') => `Back to ${host}` },
  de: { back: (host = '') => `Zurück zu ${host}` },
});

/** @param {string} [purchase] the name of the booking or order that the buyer has bought */
export async function returnToSite(purchase) {
  const { returnUri, isLeaving } = siteCheckout.value ?? {};
  if (!returnUri || isLeaving) return;
  siteCheckout.set({ ...siteCheckout.value, isLeaving: true });
  const session = { name: 'users/me/sessions/current' };
  await call('auth.AuthService', 'DeleteSession', session, { timeoutMs: LOG_OUT_MS }).catch(() => {});
  for (const storage of [tabStorage, deviceStorage]) storage.removeItem(CHECKOUT_KEY);
  const query = purchase ? `${returnUri.includes('?') ? '&' : '?'}purchase=${encodeURIComponent(purchase)}` : '';
  location.replace(returnUri + query);
}

/** @param {{ look: string }} props the class of the button */
export function BackToSite({ look }) {
  const { returnUri } = useStore(siteCheckout) ?? {};
  if (!returnUri) return null;
  return html`<button class=${look} onClick=${() => returnToSite()}>${t.back(new URL(returnUri).host)}</button>`;
}
