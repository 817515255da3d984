/** Keeps the files of the tickets' pages, or of the gate, on this device, for `ticket-worker.js`. */
import { LANGUAGES, wordsFile } from '../shared/words.js';

/**
 * The HTML at `shell` names every file that the pages need, except the words and `others`: see `with` in pages.json.
 *
 * @typedef {{ scope: string, shell: string, cacheName: string, others: string[] }} Pages
 */

/** @type {Pages} */
const TICKETS = { scope: '/', shell: '/bookings', cacheName: 'usher-offline', others: [] };

/** @type {Promise<boolean> | undefined} */
let kept;

/** Resolves with whether the pages now open without a network. Browsers allow that only with HTTPS, or on localhost. */
export function keepPages() {
  kept ??= keepFiles(TICKETS).then(
    () => true,
    () => {
      kept = undefined;
      return false;
    },
  );
  return kept;
}

/** @param {Pages} pages */
export async function keepFiles(pages) {
  await navigator.serviceWorker.register('/ticket-worker.js', { scope: pages.scope });
  // Tabs of two releases must not remove each other's files half way.
  await (navigator.locks?.request(pages.cacheName, () => fillCache(pages)) ?? fillCache(pages));
  if (pages === TICKETS) await navigator.serviceWorker.ready;
}

/**
 * The HTML is replaced only when all of its files are there, so the cache always holds one whole release.
 *
 * @param {Pages} pages
 */
async function fillCache({ shell: address, cacheName, others }) {
  const [cache, shell] = await Promise.all([caches.open(cacheName), fetch(address)]);
  if (!shell.ok) throw new Error(`${address}: ${shell.status}`);
  const text = await shell.clone().text();
  if (text === (await (await cache.match(address, { ignoreVary: true }))?.text())) return;
  const files = new Set([...text.matchAll(/<(?:link|script) [^>]*?(?:href|src)="(\/[^"]+)"/g)].map(([, file]) => file));
  for (const file of [...others, ...Object.keys(LANGUAGES).map(wordsFile)]) files.add(file);
  await cache.addAll([...files]);
  await cache.put(address, shell);
  files.add(address);
  const unused = (await cache.keys()).filter(({ url }) => !files.has(new URL(url).pathname));
  await Promise.all(unused.map((request) => cache.delete(request)));
}
