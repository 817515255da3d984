/**
 * The service worker that opens the pages of tickets without a network. It is in the root because a worker's scope
 * ends at its folder. It stores nothing: `shop/offline-pages.js` fills its cache, and calls pass it untouched.
 * The gate registers it a second time, with a scope and a cache of its own.
 */

/** @typedef {Event & { request: Request, respondWith(response: Promise<Response>): void }} FetchEvent */

const IS_GATE = Reflect.get(self, 'registration').scope.endsWith('/gate');
const CACHE = { cacheName: IS_GATE ? 'usher-gate-files' : 'usher-offline', ignoreVary: true };
/** The shop's HTML is the same for all of its pages here. */
const SHELL = IS_GATE ? '/gate' : '/bookings';
const TICKET_PAGE = /^\/(bookings|tickets\/[^/]+\/[^/]+|events\/[^/]+\/bookings\/[^/]+)$/;
/** The content at these addresses never changes. */
const IMMUTABLE = /^\/(assets\/[0-9a-f]{16}|pictures)\//;
/** At a crowded entrance a phone often has a signal that carries nothing. */
const PATIENCE_MS = 5_000;

addEventListener('install', () => Reflect.get(self, 'skipWaiting').call(self));

addEventListener('fetch', (untyped) => {
  const event = /** @type {FetchEvent} */ (untyped);
  const { request } = event;
  const { origin, pathname } = new URL(request.url);
  if (request.method !== 'GET' || origin !== location.origin) return;
  if (request.mode === 'navigate') {
    if (IS_GATE || TICKET_PAGE.test(pathname)) event.respondWith(fromNetwork(request, SHELL));
  } else if (IMMUTABLE.test(pathname)) {
    event.respondWith(kept(pathname).then((response) => response ?? fetch(request)));
  } else if (pathname.startsWith('/assets/')) {
    event.respondWith(fromNetwork(request, pathname));
  }
});

/** @param {string} address */
const kept = (address) => caches.match(address, CACHE).catch(() => undefined);

/**
 * @param {Request} request
 * @param {string} fallback the kept file that answers if the network fails, or a proxy finds no node
 */
async function fromNetwork(request, fallback) {
  const answer = fetch(request);
  /** @type {Promise<undefined>} */
  const silence = new Promise((resolve) => setTimeout(resolve, PATIENCE_MS));
  const response = await Promise.race([answer, silence]).catch(() => undefined);
  return response && response.status < 500 ? response : ((await kept(fallback)) ?? answer);
}
