/** @import { Money } from '../shared/words.js' */

/**
 * Reads "12", "12.5", "12,50 €", "EUR 12", "12,-" and "1.000"; no other currency than the given one.
 *
 * @type {(text: string, currencyCode?: string) => Money | undefined}
 */
export function readAmount(text, currencyCode = 'EUR') {
  const signs = ['symbol', 'narrowSymbol', 'name'].map((currencyDisplay) =>
    new Intl.NumberFormat(
      'en',
      /** @type {Intl.NumberFormatOptions} */ ({ style: 'currency', currency: currencyCode, currencyDisplay }),
    )
      .formatToParts(2)
      .find(({ type }) => type === 'currency')
      ?.value.toLowerCase(),
  );
  const [, before, units, cents = '', after] =
    /^([^\d.,-]*)(\d{1,3}(?:[.,'’ ]\d{3}){1,2}|\d{1,9})(?:[.,](?:[-–—]+|(\d{0,2})))?([^\d.,-]*)$/.exec(
      text.trim().replace(/\s+/g, ' '),
    ) ?? [];
  const sign = `${before}${after}`.trim().toLowerCase();
  const isOwn = !sign || [currencyCode.toLowerCase(), ...signs].some((each) => each === sign || each === `${sign}s`);
  if (!units || !isOwn || /^0\D/.test(units)) return undefined;
  return { currencyCode, units: String(Number(units.replace(/\D/g, ''))), nanos: Number(cents.padEnd(9, '0')) };
}
