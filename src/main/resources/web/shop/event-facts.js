/** An event as the checkout and the tickets need it, without the hall's map. */
import { html, useEffect, useRef } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, translated } from '../shared/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/**
 * @param {string} name the event's
 * @param {{ hasMap?: boolean }} [options] with a map, a corrected plan is loaded at once; other pages keep what was typed
 */
export function useSale(name, { hasMap = false } = {}) {
  const saleRef = useRef(/** @type {Sale | null} */ (null));
  const loaded = useLoaded(() => {
    saleRef.current?.close();
    saleRef.current = new Sale(name, { isPublic: hasMap, isLive: false, hasPublicEvent: true });
    saleRef.current.onNewPlan = () => hasMap && loaded.reload();
    return saleRef.current.ready;
  }, [name]);
  useEffect(() => () => saleRef.current?.close(), []);
  return loaded;
}

/** @param {{ event: EventJson, children?: unknown }} props */
export function EventFacts({ event: { startTime = '', timeZone, venueDisplayName, city }, children }) {
  return html`
    <p class="facts">
      <time datetime=${startTime}>${dateAndTime(startTime, timeZone)}</time>
      <span>${[translated(venueDisplayName), city].filter(Boolean).join(', ')}</span>
      ${children}
    </p>`;
}
