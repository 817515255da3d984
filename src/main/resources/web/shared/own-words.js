/**
 * The texts of one page or component, which load with it. Texts that many pages use are in `w`.
 *
 *   const t = ownWords({ en: { left: (n) => `${n} left` }, de: { left: (n) => `noch ${n}` } });
 *   html`<p>${t.left(3)}</p>`
 */
import { language } from './words.js';

/**
 * The type check fails while a text is missing in a language.
 *
 * @template {object} Texts
 * @param {{ en: Texts, de: NoInfer<Texts> }} texts
 * @returns {Texts} always in the current language
 */
export const ownWords = (texts) =>
  new Proxy(texts.en, { get: (english, key) => Reflect.get(Reflect.get(texts, language.value) ?? english, key) });
