/** Opens a site's checkout link, and then leads to what is left to pay, or back to the site. */
import { isValid, statusOf } from '../shared/booking-status.js';
import { ownWords } from '../shared/own-words.js';
import { findPage } from '../shared/page-loader.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { usePoll } from '../shared/poll.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { navigate, path } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { awaitUser, CookiesBlocked, setUser, user } from '../shared/session.js';
import { CHECKOUT_KEY, endCheckout, isSiteCheckout, LINK_PAGE, siteCheckout } from '../shared/site-checkout.js';
import { deviceStorage, siteData, tabStorage } from '../shared/storage.js';
import { useLoaded, useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { useLinkToken } from './link-token.js';
import { Page } from './pages.js';
import { BackToSite, returnToSite } from './site-return.js';

/** @import { CheckoutJson } from '@api/auth/v1/auth_service_pb.js' */
/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */

const POLL_MS = 1_500;
/** A site's buyer only pays here, and reads the house's legal texts. The site shows the rest. */
const FOR_SITE_BUYERS = /^(checkout-page|basket-page|order-page|house-pages|withdrawal-page)\.js$/;

const t = ownWords({
  en: {
    badLink: 'This link was already used or has expired',
    badLinkText: 'A link to the checkout works once, for a few minutes. Go back to the site on which you began.',
    over: 'This checkout has ended',
    overText: 'The site on which you began shows whether you have bought, and lets you start again.',
    charging: 'Your payment is being completed',
    chargingText: 'This page continues by itself. Please do not pay again.',
  },
  de: {
    badLink: 'Dieser Link wurde schon benutzt oder ist abgelaufen',
    badLinkText:
      'Ein Link zur Kasse gilt einmal und nur wenige Minuten. Gehen Sie zurück zu der Website, auf der Sie begonnen haben.',
    over: 'Dieser Bezahlvorgang ist beendet',
    overText: 'Die Website, auf der Sie begonnen haben, zeigt, ob Sie gekauft haben. Dort können Sie neu beginnen.',
    charging: 'Ihre Zahlung wird abgeschlossen',
    chargingText: 'Diese Seite geht von selbst weiter. Bitte zahlen Sie nicht noch einmal.',
  },
});

const Loading = () => html`<div class="narrow"><${Waiting} lines=${5} /></div>`;

/** @param {{ title: string, text: string }} props */
const Notice = ({ title, text }) => html`
  <div class="narrow notice">
    <${Title}>${title}<//>
    <p>${text}</p>
    <p class="actions"><${BackToSite} look="primary" /></p>
  </div>`;

/** @param {{ address: string }} props takes the place of the shop's pages in the tab of a checkout link */
export function SitePages({ address }) {
  const checkout = useStore(siteCheckout);
  if (address === LINK_PAGE) return html`<${CheckoutLinkPage} />`;
  // Without a checkout, the visitor gets the ordinary shop.
  if (!checkout) location.reload();
  if (!checkout || checkout.isOver || checkout.isLeaving || !FOR_SITE_BUYERS.test(findPage(address)?.module ?? ''))
    return html`<${NextStep} key=${address} />`;
  return html`
    <${Page} key=${address} address=${address} />
    <p class="aside"><${BackToSite} look="link" /></p>`;
}

export function CheckoutLinkPage() {
  const token = useLinkToken();
  return token && isSiteCheckout ? html`<${Opening} token=${token} />` : html`<${NextStep} />`;
}

/** @param {{ token: string }} props */
function Opening({ token }) {
  const { error, reload } = useLoaded(() => openLink(token), [token]);
  const { reason } = Object(error);
  if (reason === 'LINK_INVALID' || reason === 'FIELD_INVALID')
    return html`<${Notice} title=${t.badLink} text=${t.badLinkText} />`;
  return error ? html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>` : html`<${Loading} />`;
}

/** @param {string} token */
async function openLink(token) {
  if (siteData.isBlocked) throw new CookiesBlocked(w.needsCookies.text);
  // The refusal of an earlier checkout's session would clear the new cookie.
  await awaitUser();
  const session = await call('site.SiteService', 'OpenCheckoutLink', { token });
  // The vouchers that this tab has kept go with their buyer.
  setUser(null);
  setUser(session.user ?? null);
  keepCheckout(session.checkout ?? {});
  navigate(LINK_PAGE, { replace: true });
}

/** @param {CheckoutJson} checkout */
function keepCheckout(checkout) {
  for (const storage of [tabStorage, deviceStorage]) storage.setItem(CHECKOUT_KEY, JSON.stringify(checkout));
  siteCheckout.set(checkout);
}

export function NextStep() {
  const checkout = useStore(siteCheckout);
  if (checkout?.isLeaving) return html`<${Loading} />`;
  if (!checkout || checkout.isOver) return html`<${Notice} title=${t.over} text=${t.overText} />`;
  return html`<${Onward} checkout=${checkout} />`;
}

/** @param {{ checkout: CheckoutJson }} props */
function Onward({ checkout }) {
  const [{ isWaiting, error }, setState] = useState(/** @type {{ isWaiting?: boolean, error?: Error }} */ ({}));
  const step = () =>
    goOn(checkout).then(
      (hasLeft) => setState({ isWaiting: !hasLeft }),
      (failure) => (failure.code === 'unauthenticated' ? endCheckout() : setState({ error: failure })),
    );
  useEffect(() => {
    step();
  }, []);
  usePoll(isWaiting, step, () => POLL_MS);
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${step} /></div>`;
  return isWaiting ? html`<${Notice} title=${t.charging} text=${t.chargingText} />` : html`<${Loading} />`;
}

/**
 * @param {CheckoutJson} checkout
 * @returns {Promise<boolean>} false while a payment is being completed
 */
async function goOn(checkout) {
  if (!user.value) {
    setUser(await call('auth.AuthService', 'GetUser', { name: 'users/me' }));
    keepCheckout(checkout);
  }
  const holds = await Promise.all((checkout.holds ?? []).map(readOwnHold));
  const bookings = holds.flatMap(({ state, booking }) => (state === 'STATE_BOOKED' && booking) || []);
  if (bookings.some((booking) => statusOf(booking) === 'STATUS_CHARGING')) return false;
  const bought = bookings.find(isValid);
  const live = holds.filter(({ state }) => state === 'STATE_ACTIVE' || state === 'STATE_PAYING');
  const order = live.find((hold) => hold.order)?.order;
  if (!order && (bought || live.length === 0)) {
    await returnToSite(bought?.order ?? bought?.name);
    return true;
  }
  const next = `/${order ?? (live.length > 1 ? 'basket' : live[0].name)}`;
  if (next === path.value) return false;
  navigate(next, { replace: true });
  return true;
}

/** @type {(name: string) => Promise<HoldJson>} the server forgets a hold that has ended */
const readOwnHold = (name) =>
  call('booking.BookingService', 'GetHold', { name, showEnded: true }).catch((error) =>
    error.code === 'not_found' ? { name } : Promise.reject(error),
  );
