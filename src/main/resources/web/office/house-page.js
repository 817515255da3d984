/** The house's settings. With `?first`, saving leads back to the first steps. */
import { useAction } from '../shared/action.js';
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { LANGUAGES, language } from '../shared/words.js';
import { api, hasRole, staff } from '../staff/api.js';
import { Form, SelectField, TextField } from '../staff/fields.js';
import { Loaded, PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { s } from '../staff/words.js';
import { useEditing } from './editing.js';
import { FileButton, readPicture, UPLOAD } from './files.js';
import { FormSection, ZoneField } from './parts.js';

/** @import { HouseJson } from '@api/house/v1/house_service_pb.js' */

const labels = ownWords({
  en: {
    displayName: 'Name of the house',
    accentColor: 'Colour',
    logo: 'Logo',
    languageCode: 'Language',
    timeZone: 'Time zone',
    legalName: 'Legal name',
    postalAddress: 'Address',
    vatId: 'VAT ID',
    taxExemption: 'Tax exemption',
    bankAccount: 'Bank account',
    receiptYears: 'Years to keep a receipt’s buyer',
    contactEmail: 'Email',
    telephone: 'Telephone',
    websiteUri: 'Website',
    boxOfficeHours: 'Hours of the box office',
    shopUri: 'Address of the shop',
    mailSender: 'Sender of emails',
    newsletterWording: 'Wording of the consent',
    giftLimit: 'Largest gift voucher',
    giftAmounts: 'Suggested vouchers',
    donationPurpose: 'Purpose of donations',
    donationAmounts: 'Suggested donations',
    terms: 'Terms',
    privacyPolicy: 'Privacy policy',
    legalNotice: 'Legal notice',
    accessibilityStatement: 'Accessibility statement',
    withdrawalInstructions: 'Withdrawal instructions',
  },
  de: {
    displayName: 'Name des Hauses',
    accentColor: 'Farbe',
    logo: 'Logo',
    languageCode: 'Sprache',
    timeZone: 'Zeitzone',
    legalName: 'Firma',
    postalAddress: 'Anschrift',
    vatId: 'USt-IdNr.',
    taxExemption: 'Steuerbefreiung',
    bankAccount: 'Bankverbindung',
    receiptYears: 'Jahre, die ein Beleg seinen Empfänger behält',
    contactEmail: 'E-Mail',
    telephone: 'Telefon',
    websiteUri: 'Website',
    boxOfficeHours: 'Öffnungszeiten der Kasse',
    shopUri: 'Adresse des Shops',
    mailSender: 'Absender der E-Mails',
    newsletterWording: 'Wortlaut der Einwilligung',
    giftLimit: 'Größter Gutschein',
    giftAmounts: 'Vorgeschlagene Gutscheine',
    donationPurpose: 'Zweck der Spenden',
    donationAmounts: 'Vorgeschlagene Spenden',
    terms: 'AGB',
    privacyPolicy: 'Datenschutzerklärung',
    legalNotice: 'Impressum',
    accessibilityStatement: 'Erklärung zur Barrierefreiheit',
    withdrawalInstructions: 'Widerrufsbelehrung',
  },
});

const t = ownWords({
  en: {
    title: 'Settings',
    text: 'Everything here is public.',
    look: 'Name and look',
    lookText: 'Of the shop, tickets and emails. The colour is adjusted until it is easy to read.',
    chooseLogo: 'Choose a logo',
    logoHint: 'A square one works best.',
    languageHint: 'For buyers whose language is not known.',
    zoneHint: 'Of new venues, and of the days in reports.',
    seller: 'Seller',
    sellerText: 'Receipts name the seller of their time, so fill this in before the first sale.',
    yearsHint:
      'After the year of the receipt, also once the buyer is erased. 3 to 30; a lower number erases older names at once.',
    accountHint: 'Such as holder and IBAN. Invoices print it, and only an operator can change it.',
    exemptionHint: 'Receipts print this sentence for amounts with a VAT rate of 0.',
    contact: 'Contact',
    contactText: 'How buyers reach you.',
    mail: 'Email',
    mailText: 'Links in emails begin with the address of the shop. Only an operator can change these two.',
    newsletter: 'Newsletter',
    newsletterText:
      'Stands at an unticked box in the checkout. Say who writes about what, and that one can withdraw. Empty: no box.',
    gifts: 'Gift vouchers and donations',
    giftsText: 'The shop sells vouchers once you name the largest, and takes donations once you name their purpose.',
    limitHint: 'With its currency, such as 250 EUR.',
    amountsHint: 'Up to six whole amounts, such as 10 25 50.',
    withdrawalHint:
      'For gift vouchers. Without them, buyers get a general text that no lawyer has checked. A form is added to either.',
    texts: 'Legal texts',
    textsText: 'Plain text, with an empty line between paragraphs. Each gets a page in the shop.',
  },
  de: {
    title: 'Einstellungen',
    text: 'Alles hier ist öffentlich.',
    look: 'Name und Auftritt',
    lookText: 'Für Shop, Karten und E-Mails. Die Farbe wird angepasst, bis sie gut lesbar ist.',
    withdrawalHint:
      'Für Geschenkgutscheine. Ohne sie erhalten Gäste einen allgemeinen, nicht juristisch geprüften Text. Ein Formular wird immer angefügt.',
    chooseLogo: 'Logo wählen',
    logoHint: 'Am besten quadratisch.',
    languageHint: 'Wenn die Sprache des Gastes unbekannt ist.',
    zoneHint: 'Für neue Spielstätten und die Tage in Berichten.',
    seller: 'Verkäufer',
    sellerText: 'Belege nennen den Verkäufer ihrer Zeit. Bitte vor dem ersten Verkauf ausfüllen.',
    yearsHint:
      'Nach dem Jahr des Belegs, auch wenn die Person gelöscht ist. 3 bis 30; eine kleinere Zahl löscht ältere Namen sofort.',
    accountHint: 'Etwa Inhaber und IBAN. Sie steht auf Rechnungen, und nur die Administration kann sie ändern.',
    exemptionHint: 'Dieser Satz steht auf Belegen bei Beträgen mit dem Steuersatz 0.',
    contact: 'Kontakt',
    contactText: 'Wie Ihr Publikum Sie erreicht.',
    mail: 'E-Mail',
    mailText: 'Links in E-Mails beginnen mit der Adresse des Shops. Nur die Administration kann beides ändern.',
    newsletter: 'Newsletter',
    newsletterText:
      'Steht beim Kauf an einem leeren Kästchen. Nennen Sie Absender, Themen und das Recht auf Widerruf. Leer: kein Kästchen.',
    gifts: 'Gutscheine und Spenden',
    giftsText:
      'Der Shop verkauft Gutscheine, sobald Sie den größten nennen, und nimmt Spenden an, sobald ihr Zweck dasteht.',
    limitHint: 'Mit Währung, etwa 250 EUR.',
    amountsHint: 'Bis zu sechs ganze Beträge, etwa 10 25 50.',
    texts: 'Rechtstexte',
    textsText: 'Reiner Text, mit einer Leerzeile zwischen Absätzen. Jeder bekommt eine Seite im Shop.',
  },
});

const HOUSE = 'house.HouseService';
const LOGO_LIMITS = { maxBytes: 512 << 10, maxSide: 800, type: 'image/png' };
/** That of theme.css. */
const DEFAULT_COLOUR = '#9c1c4a';
const DATA = 'data:image/png;base64,';

const load = () => api(HOUSE, 'GetHouse', {});

/**
 * `logo` is the address of a stored picture, or the data of one that was just chosen.
 *
 * @param {HouseJson} house
 */
const valuesOf = (house) =>
  /** @type {Record<keyof typeof labels, string>} */ (
    Object.fromEntries(
      Object.keys(labels).map((key) => [key, Reflect.get(house, key === 'logo' ? 'logoUri' : key) ?? '']),
    )
  );

/**
 * The frame of this tab takes the new name, logo and colour.
 *
 * @param {HouseJson} house
 */
function showInFrame(house) {
  const accent = /** @type {HTMLLinkElement} */ (document.querySelector('link[href*="/accent/"][rel=stylesheet]'));
  accent.href = accent.href.replace(/\w+\.css$/, `${(house.accentColor || DEFAULT_COLOUR).slice(1)}.css`);
  Object.assign(site, { house, logo: house.logoUri || accent.href.replace(/css$/, 'svg') });
  staff.set(staff.value);
}

/**
 * What a new house has not said yet. A server's zone is often UTC, which few houses are in.
 *
 * @param {HouseJson} house
 */
const fromBrowser = ({ languageCode, shopUri, timeZone = '' }) => ({
  languageCode: languageCode || language.value,
  ...(hasRole('OPERATOR') && { shopUri: shopUri || location.origin }),
  timeZone: /UTC|GMT|^Z$/.test(timeZone) ? Intl.DateTimeFormat().resolvedOptions().timeZone : timeZone,
});

export const HousePage = () => html`
  <${PageHeader} title=${t.title} text=${t.text} />
  <${Loaded} state=${useLoaded(load, [])}>${(/** @type {HouseJson} */ house) => html`<${HouseForm} house=${house} />`}<//>`;

/** @param {{ house: HouseJson }} props */
function HouseForm({ house }) {
  const form = useEditing({
    resource: house,
    valuesOf,
    labels,
    load,
    suggested: house.displayName ? {} : fromBrowser(house),
    store: ({ etag }, { logo, ...values }, changed) => {
      const settings = changed.filter((key) => key !== 'logo');
      const content = logo.slice(DATA.length);
      if (settings.length === 0) return api(HOUSE, 'SetHouseLogo', { content, etag }, UPLOAD);
      const logoContent = changed.includes('logo') ? content : undefined;
      const request = { house: { ...values, etag }, updateMask: settings.join(','), logoContent };
      return api(HOUSE, 'UpdateHouse', request, logoContent ? UPLOAD : {});
    },
    onSaved: (saved) => {
      showInFrame(saved);
      if (location.search === '?first') navigate('/office');
    },
  });
  const { logo, accentColor } = form.values;
  const chooseLogo = useAction(async (/** @type {File} */ file) =>
    form.change({ logo: DATA + (await readPicture(file, LOGO_LIMITS)) }),
  );
  /** @param {keyof typeof labels} key */
  const field = (key) => ({ label: labels[key], ...form.field(key) });
  /** @type {(key: keyof typeof labels, input?: object) => unknown} */
  const text = (key, input) => html`<${TextField} ...${field(key)} maxlength="200" ...${input} />`;
  const forOperator = { disabled: !hasRole('OPERATOR') };
  const long = { rows: 4, maxlength: 50_000 };
  return html`
    <div class="long-form">
      <${Form} action=${form.save} label=${s.save} labels=${labels}>
        <${FormSection} title=${t.look} text=${t.lookText}>
          ${text('displayName', { required: true })}
          <div class="pairs">
            <fieldset class="field">
              <legend>${labels.logo}</legend>
              <div class="cluster">
                ${logo && html`<img class="logo chosen-logo" src=${logo} alt="" />`}
                <${FileButton} label=${t.chooseLogo} accept="image/*" onFile=${chooseLogo.run} />
                ${logo && html`<button type="button" class="quiet" onClick=${() => form.change({ logo: '' })}>${s.remove}</button>`}
              </div>
              <small>${t.logoHint}</small>
            </fieldset>
            <${TextField} type="color" ...${field('accentColor')} value=${accentColor || DEFAULT_COLOUR} />
            <${SelectField} ...${field('languageCode')} value=${form.values.languageCode || 'en'} hint=${t.languageHint}
              options=${Object.entries(LANGUAGES).map(([code, { languageName }]) => [code, languageName])} />
            <${ZoneField} ...${field('timeZone')} hint=${t.zoneHint} />
          </div>
          <${Problem} error=${chooseLogo.error} />
        <//>
        <${FormSection} title=${t.seller} text=${t.sellerText}>
          <div class="pairs">${text('legalName')}${text('vatId')}</div>
          ${text('postalAddress', { rows: 3, maxlength: 500 })}
          ${text('taxExemption', { hint: t.exemptionHint })}
          ${text('bankAccount', { hint: t.accountHint, ...forOperator })}
          ${text('receiptYears', { hint: t.yearsHint, inputmode: 'numeric', placeholder: '10', ...forOperator })}
        <//>
        <${FormSection} title=${t.contact} text=${t.contactText}>
          <div class="field-row">${text('contactEmail', { type: 'email' })}${text('telephone', { type: 'tel' })}${text('websiteUri')}</div>
          ${text('boxOfficeHours', { rows: 2, maxlength: 500 })}
        <//>
        <${FormSection} title=${t.mail} text=${t.mailText}>
          <div class="pairs">${text('shopUri', forOperator)}${text('mailSender', forOperator)}</div>
        <//>
        <${FormSection} title=${t.newsletter} text=${t.newsletterText}>
          ${text('newsletterWording', { rows: 3, maxlength: 500 })}
        <//>
        <${FormSection} title=${t.gifts} text=${t.giftsText}>
          <div class="pairs">
            ${text('giftLimit', { hint: t.limitHint })}${text('giftAmounts', { hint: t.amountsHint })}
            ${text('donationPurpose')}${text('donationAmounts', { hint: t.amountsHint })}
          </div>
        <//>
        <${FormSection} title=${t.texts} text=${t.textsText}>
          ${text('terms', long)}${text('privacyPolicy', long)}${text('legalNotice', long)}${text('accessibilityStatement', long)}
          ${text('withdrawalInstructions', { ...long, hint: t.withdrawalHint })}
        <//>
        ${form.conflict}
      <//>
    </div>`;
}
