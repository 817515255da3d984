/**
 * By language, from a text of the house to its translation. Only the shop fills it. Apart from words.js, because the map
 * is also drawn on pages without languages.
 *
 * @type {Record<string, Map<string, string>>}
 */
export const translations = {};

/** A text that the house has written, in the page's language if the house has translated it. */
export const translated = (text = '') => translations[document.documentElement.lang]?.get(text) ?? text;
