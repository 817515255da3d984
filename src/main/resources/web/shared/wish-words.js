/** What a wish of the waiting list asks for, in the shop and in the office. */
import { ownWords } from './own-words.js';
import { translated, w } from './words.js';

/** @import { WishJson } from '@api/waitlist/v1/waitlist_service_pb.js' */

const t = ownWords({
  en: {
    places: (/** @type {number} */ count) => (count === 1 ? '1 standing place' : `${count} standing places`),
    together: 'side by side',
    wheelchair: 'with a wheelchair space',
  },
  de: {
    places: (count) => (count === 1 ? '1 Stehplatz' : `${count} Stehplätze`),
    together: 'nebeneinander',
    wheelchair: 'mit Rollstuhlplatz',
  },
});

/**
 * For example "2 seats · Standard · side by side".
 *
 * @param {WishJson} wish
 */
export function describeWish({ count = 0, category, standingAreaDisplayName: area, allowSplit, accessible }) {
  const parts = area
    ? [t.places(count), translated(area)]
    : [w.seatCount(count), translated(category), accessible ? t.wheelchair : count > 1 && !allowSplit && t.together];
  return parts.filter(Boolean).join(' · ');
}
