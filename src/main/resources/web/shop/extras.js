/** What this tab adds to the buyer's holds at the checkout: vouchers, a donation, or old tickets that pay. */
import { user } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { Store, useStore } from '../shared/store.js';

/**
 * @typedef {object} Extras
 * @property {{ code: string, name?: string, balance?: import('../shared/words.js').Money }[]} [vouchers]
 * @property {string} [donation] as typed
 * @property {Exchange} [exchange]
 * @property {string} [order] has taken them; they count again if it ends unpaid
 */

/**
 * @typedef {object} Exchange
 * @property {string} booking
 * @property {string[]} seats
 * @property {boolean} [isExchangeOnly] the new tickets cannot be returned either
 * @property {boolean} [makeUp] the old tickets are those of a cancelled night
 * @property {string} [title]
 */

const KEY = 'usher.extras';

/** @type {Store<Extras>} */
const stored = new Store(JSON.parse(tabStorage.getItem(KEY) ?? '{}'));

/** @param {Extras} next */
function store(next) {
  tabStorage.setItem(KEY, JSON.stringify(next));
  stored.set(next);
}

/** @type {(extras: Extras) => Extras} */
const untaken = (extras) => (extras.order ? {} : extras);

export const useExtras = () => untaken(useStore(stored));

/** The tickets that are traded in, as the `follows` of a request for new seats. @param {Extras} extras */
export const tradedIn = ({ exchange }) => exchange && { booking: exchange.booking, seats: exchange.seats };

/** @param {Extras} change */
export const changeExtras = (change) => store({ ...untaken(stored.value), ...change });

/** @param {string} order one that has bought nothing */
export function restoreExtras(order) {
  if (stored.value.order === order) store({ ...stored.value, order: undefined });
}

// No code may stay on a shared device.
user.subscribe((person) => person || store({}));
