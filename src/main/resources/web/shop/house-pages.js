/** The house's contact and legal texts, from its settings. */
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { language, translated } from '../shared/words.js';
import { ContactLinks, canBeReached, TEXT_PAGES, houseWords as t, titleOf, WebsiteLink } from './footer.js';
import { NotFound } from './pages.js';
import { loadTranslations } from './translations.js';

const MAX_HEADING_LENGTH = 80;

export function ContactPage() {
  const { postalAddress, boxOfficeHours, displayName, websiteUri } = site.house;
  const address = html`
    <section>
      <h2>${t.address}</h2>
      <p class="lines">${[displayName, postalAddress].filter(Boolean).join('\n')}</p>
      <${WebsiteLink} />
    </section>`;
  return html`
    <div class="narrow house-page">
      <${Title}>${titleOf('/contact')}<//>
      <div class="contact-cards">
        <section><h2>${t.boxOffice}</h2>${canBeReached() ? html`<${ContactLinks} />` : html`<p>${t.noContact}</p>`}</section>
        ${boxOfficeHours && html`<section><h2>${t.hours}</h2><p class="lines">${translated(boxOfficeHours)}</p></section>`}
        ${(postalAddress || websiteUri) && address}
      </div>
    </div>`;
}

/**
 * The texts are plain. A short line that stands alone, ends no sentence and is not the last is taken for a heading.
 *
 * @param {string} text
 */
export function paragraphs(text) {
  return text.split(/\n\s*\n/).map((part, index, all) => {
    const isHeading = part.length <= MAX_HEADING_LENGTH && !/\n|[.,;:!。]$/.test(part) && index < all.length - 1;
    return isHeading ? html`<h2 dir="auto">${part}</h2>` : html`<p class="lines" dir="auto">${part}</p>`;
  });
}

/** @typedef {'terms' | 'privacyPolicy' | 'legalNotice' | 'accessibilityStatement'} TextField */

/** @param {{ address: string, field: TextField, children?: unknown }} props */
function TextPage({ address, field, children }) {
  const {
    value: house,
    error,
    reload,
  } = useLoaded(
    () =>
      call('house.HouseService', 'GetHouse', { allowStale: true }).finally(() =>
        loadTranslations(language.value, false),
      ),
    [language.value],
  );
  if (house && !house[field]) return html`<${NotFound} />`;
  return html`
    <article class="narrow house-page">
      <${Title}>${titleOf(address)}<//>
      ${children}
      ${error ? html`<${Refusal} error=${error} retry=${reload} />` : house ? paragraphs(translated(house[field] ?? '')) : html`<${Waiting} />`}
    </article>`;
}

export const TermsPage = () => html`<${TextPage} address=${TEXT_PAGES.terms} field="terms" />`;

export const PrivacyPage = () => html`<${TextPage} address=${TEXT_PAGES.privacy_policy} field="privacyPolicy" />`;

export const AccessibilityPage = () =>
  html`<${TextPage} address=${TEXT_PAGES.accessibility_statement} field="accessibilityStatement" />`;

export function LegalNoticePage() {
  const { legalName, postalAddress, vatId } = site.house;
  const seller = [legalName, postalAddress, vatId && `${t.vatId} ${vatId}`].filter(Boolean).join('\n');
  return html`
    <${TextPage} address=${TEXT_PAGES.legal_notice} field="legalNotice">
      ${seller && html`<p class="lines">${seller}</p>`}
    <//>`;
}
