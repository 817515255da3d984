/** The way to the node that this page calls, and the change to another one. */
import { noteLoad } from './load.js';
import { SilenceWatch } from './silence.js';

const QUESTION_MS = 10_000;

let nodes = [globalThis.location?.origin ?? ''];

let prefix = '';

/**
 * Tells the proxy that this page is a visitor's, and can wait there in a rush. The staff's pages do not wait.
 *
 * @param {boolean} [isSiteCheckout] tells the node to use the cookie of a site's checkout
 */
export function callAsShop(isSiteCheckout) {
  prefix = isSiteCheckout ? 'shop-checkout-' : 'shop-';
}

/** A node's address, with the number by which a proxy at that address chooses the node. */
export class Route {
  #left = new AbortController();
  /** Is aborted when the node has fallen silent. */
  left = this.#left.signal;
  watch = new SilenceWatch(
    (places) => this.#further(places).#isReady(this.left),
    (places) => {
      this.leave(places);
      this.#left.abort();
    },
  );

  /**
   * @param {string} node
   * @param {number} number
   */
  constructor(node, number) {
    this.node = node;
    this.number = number;
  }

  /** Later calls go to another node. Several calls that fail at this one move the page once. */
  leave(places = 1) {
    if (current === this) current = this.#further(places);
  }

  /**
   * With `usher-page` a node reads the session's cookie, so a call with a key names its route otherwise.
   *
   * @param {string} [key]
   * @returns {Record<string, string>}
   */
  headers(key) {
    if (!key) return { 'usher-page': `${prefix}${this.number}` };
    const isOwnOrigin = this.node === globalThis.location?.origin;
    return { authorization: `Bearer ${key}`, ...(isOwnOrigin && { 'usher-route': `${this.number}` }) };
  }

  /** @param {number} places */
  #further(places) {
    return new Route(nodes[(nodes.indexOf(this.node) + places) % nodes.length], this.number + places);
  }

  /** @param {AbortSignal} left ends the question, which takes the room of a call at the proxy */
  async #isReady(left) {
    const end = new AbortController();
    left.addEventListener('abort', () => end.abort(), { signal: end.signal });
    setTimeout(() => end.abort(), QUESTION_MS);
    const response = await fetch(`${this.node}/grpc.health.v1.Health/Check`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...this.headers() },
      body: '{}',
      signal: end.signal,
      // As for a call, so that the browser takes the same connection.
      credentials: 'include',
    });
    noteLoad(response);
    return (await response.text()).includes('"SERVING"');
  }
}

let current = new Route(nodes[0], 1);

export const currentRoute = () => current;

export const hasSeveralNodes = () => nodes.length > 1;

/** @param {string[]} addresses of the nodes, such as http://127.0.0.1:7101. The default is the one that served the page. */
export function setNodes(addresses) {
  nodes = [...new Set([current.node, ...addresses])];
}

/** Goes back to the page's first node, which a failure may have left without visitors. */
export function returnToFirstNode() {
  if (current.node !== nodes[0]) current = new Route(nodes[0], current.number);
}
