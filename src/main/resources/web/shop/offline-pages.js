/** Keeps the files of the tickets' pages on this device, for `ticket-worker.js`. */

const CACHE = 'usher-offline';
/** Its HTML names every file that the pages of tickets need: see `with` in pages.json. */
const SHELL = '/bookings';

/** @type {Promise<boolean> | undefined} */
let kept;

/** Resolves with whether the pages now open without a network. Browsers allow that only with HTTPS, or on localhost. */
export function keepPages() {
  kept ??= keep().then(
    () => true,
    () => {
      kept = undefined;
      return false;
    },
  );
  return kept;
}

async function keep() {
  await navigator.serviceWorker.register('/ticket-worker.js');
  // Tabs of two releases must not remove each other's files half way.
  await navigator.locks.request(CACHE, fillCache);
  await navigator.serviceWorker.ready;
}

/** The HTML is replaced only when all of its files are there, so the cache always holds one whole release. */
async function fillCache() {
  const [cache, shell] = await Promise.all([caches.open(CACHE), fetch(SHELL)]);
  if (!shell.ok) throw new Error(`${SHELL}: ${shell.status}`);
  const text = await shell.clone().text();
  if (text === (await (await cache.match(SHELL, { ignoreVary: true }))?.text())) return;
  const files = new Set([...text.matchAll(/<(?:link|script) [^>]*?(?:href|src)="(\/[^"]+)"/g)].map(([, file]) => file));
  await cache.addAll([...files]);
  await cache.put(SHELL, shell);
  files.add(SHELL);
  const unused = (await cache.keys()).filter(({ url }) => !files.has(new URL(url).pathname));
  await Promise.all(unused.map((request) => cache.delete(request)));
}
