/** Amounts as the books show them. */
import { difference, language, nanos } from '../shared/words.js';

/** @import { Money } from '../shared/words.js' */

/** @type {Map<string, Intl.NumberFormat>} */
const formats = new Map();

/** As `money`, but a whole amount keeps its decimals, so that columns line up. @param {Money} [amount] */
export function exactMoney(amount) {
  const currency = amount?.currencyCode || 'EUR';
  const locale = navigator.languages.find((tag) => tag.split('-')[0] === language.value) ?? language.value;
  const key = `${locale} ${currency}`;
  const format =
    formats.get(key) ?? new Intl.NumberFormat(locale, { style: 'currency', currency, maximumFractionDigits: 4 });
  formats.set(key, format);
  return format.format(nanos(amount) / 1e9);
}

/** Returns a dash for an amount that the server has not sent. @param {Money} [amount] */
export const moneyOrDash = (amount) => (amount ? exactMoney(amount) : '–');

/** @param {Money} [amount] */
export const negated = (amount) => difference({ currencyCode: amount?.currencyCode }, amount);
