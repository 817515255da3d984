/** Where a buyer goes on who comes back to this browser from the bank, or from confirming an address. */
import { isSiteCheckout, LINK_PAGE } from '../shared/site-checkout.js';
import { deviceStorage, tabStorage } from '../shared/storage.js';

const KEY = 'usher.way-back';

/** @param {string} purchase the name of the booking or order that this page pays, or the address that it waits for */
export function keepWayBack(purchase) {
  // A bank's app may open a new tab, but the secret of a link stays in this one.
  const storage = location.hash || isSiteCheckout ? tabStorage : deviceStorage;
  storage.setItem(KEY, JSON.stringify({ purchase, address: location.href }));
  if (isSiteCheckout) deviceStorage.setItem(KEY, JSON.stringify({ purchase, address: LINK_PAGE }));
}

/** @type {(purchase: string) => string | undefined} */
export const wayBack = (purchase) =>
  [tabStorage, deviceStorage]
    .map((storage) => JSON.parse(storage.getItem(KEY) ?? '{}'))
    .find((kept) => kept.purchase === purchase)?.address;
