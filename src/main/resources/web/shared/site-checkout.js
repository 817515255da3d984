/**
 * The checkout to which a company's own site has sent its buyer. Its session has a cookie of its own, which only the
 * tab of the link uses. So a login in the same browser stays as it is.
 */
import { deviceStorage, tabStorage } from './storage.js';
import { Store } from './store.js';

/** @import { CheckoutJson } from '@api/auth/v1/auth_service_pb.js' */

export const LINK_PAGE = '/checkout';
export const CHECKOUT_KEY = 'usher.site-checkout';
const PAYING_PAGE = /^\/(basket$|orders\/|events\/[^/]+\/holds\/)/;

function readCheckout() {
  const { pathname = '', hash = '' } = globalThis.location ?? {};
  if (pathname !== LINK_PAGE) return PAYING_PAGE.test(pathname) ? tabStorage.getItem(CHECKOUT_KEY) : null;
  // A bank's app may send the buyer back in a new tab.
  return hash ? null : (tabStorage.getItem(CHECKOUT_KEY) ?? deviceStorage.getItem(CHECKOUT_KEY));
}

/** @type {Store<(CheckoutJson & { isOver?: boolean, isLeaving?: boolean }) | null>} */
export const siteCheckout = new Store(JSON.parse(readCheckout() ?? 'null'));

/** Whether this page was loaded for such a checkout. It stays so until the page is loaded again. */
export const isSiteCheckout = Boolean(siteCheckout.value) || globalThis.location?.pathname === LINK_PAGE;

/** The session has ended, and no login can replace it. */
export const endCheckout = () => siteCheckout.set({ ...siteCheckout.value, isOver: true });
