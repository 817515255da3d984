/** The promo code of this tab. A link to any page of the shop can bring one: `?code=SPRING`. */
import { Store } from '../shared/store.js';

const KEY = 'usher.code';

export const promoCode = new Store(sessionStorage.getItem(KEY) ?? '');

/** @param {string} code empty for none */
export function setPromoCode(code) {
  sessionStorage.setItem(KEY, code);
  promoCode.set(code);
}

/** The code leaves the address, so that a reload does not bring back one that was removed. */
export function takeCodeFromAddress() {
  const address = new URL(location.href);
  const code = address.searchParams.get('code');
  if (code === null) return;
  setPromoCode(code.trim());
  address.searchParams.delete('code');
  history.replaceState(history.state, '', address);
}
