/** Gives chosen places their kinds of ticket, from a count for each kind. */

/** @import { TicketKindJson } from '@api/catalog/v1/catalog_service_pb.js' */

export const FULL = 'full';

/**
 * Each kind takes the last places in whose category it is sold. The rest are at the full price.
 *
 * @param {(string | undefined)[]} categories of the places; undefined where the node will choose
 * @param {TicketKindJson[]} kinds
 * @param {Record<string, number | undefined>} counts by the id of the kind
 * @param {(string | undefined)[]} [former] the kinds that places had, which they keep as far as the counts allow
 */
export function assignKinds(categories, kinds, counts, former = []) {
  const kindIds = categories.map(() => FULL);
  const countOf = (/** @type {string} */ kindId) => kindIds.filter((each) => each === kindId).length;
  for (const [i, kindId = FULL] of former.entries()) {
    if (kinds.some((kind) => kind.kindId === kindId) && countOf(kindId) < (counts[kindId] ?? 0)) kindIds[i] = kindId;
  }
  const choosiestFirst = [...kinds].reverse().sort((a, b) => (a.prices?.length ?? 0) - (b.prices?.length ?? 0));
  for (const { kindId = '', prices = [] } of choosiestFirst) {
    for (let i = kindIds.length - 1, left = (counts[kindId] ?? 0) - countOf(kindId); i >= 0 && left > 0; i--) {
      const isSold = categories[i] === undefined || prices.some(({ category }) => category === categories[i]);
      if (kindIds[i] !== FULL || !isSold) continue;
      kindIds[i] = kindId;
      left--;
    }
  }
  return kindIds;
}
