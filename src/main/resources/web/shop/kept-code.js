/** The promo code of this tab. A link to any page of the shop can bring one: `?code=SPRING`. */
import { call } from '../shared/rpc.js';
import { tabStorage } from '../shared/storage.js';
import { Store, useLoaded, useStore } from '../shared/store.js';

const KEY = 'usher.code';

export const promoCode = new Store(tabStorage.getItem(KEY) ?? '');

/** @type {{ code: string, events: Promise<Set<string> | undefined> } | undefined} */
let lastAsked;

/** @param {string} code empty for none */
export function setPromoCode(code) {
  tabStorage.setItem(KEY, code);
  lastAsked = undefined;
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

/**
 * The events at which a code works; undefined if the node does not say. Fails if no event has it. Asks only once, since
 * each try of such a code counts as a guess.
 *
 * @param {string} code
 */
export function eventsOfCode(code) {
  if (lastAsked?.code !== code) {
    const events = call('booking.BookingService', 'FindPromoCode', { promoCode: code }).then(
      (found) => new Set(found.events),
      (error) => (error.reason === 'PROMO_CODE_UNKNOWN' ? Promise.reject(error) : undefined),
    );
    lastAsked = { code, events };
  }
  return lastAsked.events;
}

export function useEventsOfCode() {
  const code = useStore(promoCode);
  const { value: events, error } = useLoaded(async () => (code ? eventsOfCode(code) : undefined), [code]);
  return { code, events, error };
}
