/** Loads the house's translations into the reader's language. Without them, a page shows the originals. */
import { callCached } from '../shared/rpc.js';
import { site } from '../shared/site.js';
import { translations } from '../shared/translated.js';
import { language, setLanguage } from '../shared/words.js';

/**
 * Never fails.
 *
 * @param {boolean} [omitTexts] without the legal texts, which are long
 */
export async function loadTranslations(languageCode = language.value, omitTexts = true) {
  if (!site.house.translatedLanguages?.includes(languageCode) || (omitTexts && translations[languageCode])) return;
  const found = await callCached('house.HouseService', 'ListTranslations', { languageCode, omitTexts }).catch(
    () => null,
  );
  if (!found) return;
  translations[languageCode] ??= new Map();
  for (const { original = '', text = '' } of found.translations ?? []) translations[languageCode].set(original, text);
  language.set(language.value);
}

const MAX_WAIT_MS = 1_000;

/** Waits for them only briefly, since tickets open without a network too. */
export const awaitTranslations = (languageCode = language.value) =>
  Promise.race([loadTranslations(languageCode), new Promise((resolve) => setTimeout(resolve, MAX_WAIT_MS))]);

export const switchLanguage = (code = '') => awaitTranslations(code).then(() => setLanguage(code));
