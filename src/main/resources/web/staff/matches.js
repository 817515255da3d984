/** Filters a list that a page has loaded, by the rules of the node's search (`NameQuery.java`). */

const PLAIN_LETTERS = { ß: 'ss', æ: 'ae', œ: 'oe', ø: 'o', đ: 'd', ł: 'l', ı: 'i' };

/** @param {string} text as in the search, Mueller and Muller both find Müller */
export function spellings(text) {
  const parts = text.normalize('NFKD').toLowerCase();
  return [parts, parts.replace(/[aou]\u0308|ø/g, '$&e')].map((each) =>
    each.replace(/[\p{M}\p{P}]/gu, '').replace(/\P{ASCII}/gu, (letter) => Reflect.get(PLAIN_LETTERS, letter) ?? letter),
  );
}

/** @type {(query: string, ...fields: (string | undefined)[]) => boolean} whether the fields have all words of the query */
export function matches(query, ...fields) {
  const texts = spellings(fields.join(' '));
  return query
    .split(/[\s,;]+/)
    .every((word) => spellings(word).some((each) => texts.some((text) => text.includes(each))));
}
