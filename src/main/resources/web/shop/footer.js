/** The foot of every page: who sells, how to reach them, and the legal texts. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { site, siteName } from '../shared/site.js';
import { LANGUAGES, language, translated } from '../shared/words.js';
import { switchLanguage } from './translations.js';

export const houseWords = ownWords({
  en: {
    boxOffice: 'Box office',
    hours: 'Opening hours',
    address: 'Address',
    about: 'About us',
    vatId: 'VAT number',
    noContact: 'Please ask for us at the venue.',
  },
  de: {
    boxOffice: 'Kasse',
    hours: 'Öffnungszeiten',
    address: 'Anschrift',
    about: 'Über uns',
    vatId: 'USt-IdNr.',
    noContact: 'Bitte fragen Sie am Veranstaltungsort nach uns.',
  },
});

/** The address of each long text, by the name of its setting. */
export const TEXT_PAGES = {
  terms: '/terms',
  privacy_policy: '/privacy',
  legal_notice: '/legal-notice',
  accessibility_statement: '/accessibility',
};

/** @param {string} address of a page that has a title in pages.json */
export function titleOf(address) {
  const title = site.pages.find(({ path }) => path === address)?.title;
  return title?.[language.value] ?? title?.en ?? '';
}

/** What the house sells besides tickets. */
export const offerPages = () => [
  ...(site.hasSeries ? ['/subscriptions'] : []),
  ...(site.house.giftLimit ? ['/vouchers'] : []),
];

export const canBeReached = () => Boolean(site.house.telephone || site.house.contactEmail);

export function ContactLinks() {
  const { telephone, contactEmail } = site.house;
  // In "+49 (0)30 …" the zero is not dialled.
  const dialled = telephone?.replace(/^(\+.*)\(0\)/, '$1').replace(/[^\d+]/g, '');
  return html`
    <ul class="contact-links">
      ${telephone && html`<li><a href="tel:${dialled}" dir="ltr">${telephone}</a></li>`}
      ${contactEmail && html`<li><a href="mailto:${contactEmail}">${contactEmail}</a></li>`}
    </ul>`;
}

export function WebsiteLink() {
  const { websiteUri } = site.house;
  return websiteUri ? html`<p><a href=${websiteUri}>${websiteUri.replace(/^https?:\/\/|\/$/g, '')}</a></p>` : null;
}

export function Footer() {
  const { postalAddress, boxOfficeHours, texts = [] } = site.house;
  const pages = [
    ...offerPages(),
    ...(canBeReached() || postalAddress || boxOfficeHours ? ['/contact'] : []),
    ...Object.entries(TEXT_PAGES).flatMap(([name, address]) => (texts.includes(name) ? [address] : [])),
  ];
  const languages = Object.entries(LANGUAGES).map(
    ([code, { languageName }]) => html`
      <button class="link" lang=${code} aria-pressed=${code === language.value} onClick=${() => switchLanguage(code)}>
        ${languageName}
      </button>`,
  );
  return html`
    <footer class="foot no-print">
      <div class="foot-columns">
        <div>
          <b><bdi>${siteName()}</bdi></b>
          ${postalAddress && html`<p class="lines">${postalAddress}</p>`}
          <${WebsiteLink} />
        </div>
        ${canBeReached() && html`<div><b>${houseWords.boxOffice}</b><${ContactLinks} /></div>`}
        ${boxOfficeHours && html`<div><b>${houseWords.hours}</b><p class="lines">${translated(boxOfficeHours)}</p></div>`}
      </div>
      <div class="foot-line">
        <nav aria-label=${houseWords.about}>${pages.map((page) => html`<a href=${page}>${titleOf(page)}</a>`)}</nav>
        ${site.house.giftLimit && html`<a class="button quiet withdraw" href="/withdraw">${titleOf('/withdraw')}</a>`}
        <div>${languages}</div>
      </div>
    </footer>`;
}
