/** The house's texts beside their translations into one language. */
import { ownWords } from '../shared/own-words.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { LANGUAGES } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Form, SelectField, TextField } from '../staff/fields.js';
import { Loaded, PageHeader } from '../staff/layout.js';
import { s } from '../staff/words.js';
import { useEditing } from './editing.js';
import { FormSection } from './parts.js';

/** @import { TranslationJson } from '@api/house/v1/house_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Translations',
    text: 'Buyers get these in the shop, in emails and on tickets. Where a field is empty, they get your original.',
    into: 'Translate into',
    none: 'The texts of your events and their venues appear here.',
    original: 'The whole original',
    subjects: {
      SUBJECT_SEATS: ['Seats and tickets', 'Each name counts for all halls and events.'],
      SUBJECT_EVENT: ['Events', 'If you change a text, translate it again.'],
      SUBJECT_VENUE: ['Venues', ''],
      SUBJECT_HOUSE: ['Box office', ''],
      SUBJECT_LEGAL: ['Legal texts', ''],
      SUBJECT_UNSPECIFIED: [
        'No longer used',
        'The original has changed, or its event is long over. Empty a field to remove it.',
      ],
    },
  },
  de: {
    title: 'Übersetzungen',
    text: 'Ihr Publikum sieht sie im Shop, in E-Mails und auf Karten. Wo ein Feld leer ist, sieht es Ihr Original.',
    into: 'Übersetzen in',
    none: 'Hier erscheinen die Texte Ihrer Veranstaltungen und ihrer Spielstätten.',
    original: 'Das ganze Original',
    subjects: {
      SUBJECT_SEATS: ['Plätze und Karten', 'Jeder Name gilt für alle Säle und Veranstaltungen.'],
      SUBJECT_EVENT: ['Veranstaltungen', 'Wenn Sie einen Text ändern, übersetzen Sie ihn neu.'],
      SUBJECT_VENUE: ['Spielstätten', ''],
      SUBJECT_HOUSE: ['Kasse', ''],
      SUBJECT_LEGAL: ['Rechtstexte', ''],
      SUBJECT_UNSPECIFIED: [
        'Nicht mehr verwendet',
        'Das Original ist geändert oder die Veranstaltung lange vorbei. Zum Entfernen das Feld leeren.',
      ],
    },
  },
});

const HOUSE = 'house.HouseService';
const MAX_LABEL_LENGTH = 80;

/** @param {string} languageCode */
async function loadTexts(languageCode) {
  // The etag is read first, so that it is never newer than the texts.
  const { etag } = await api(HOUSE, 'GetHouse', { omitTexts: true });
  const { translations = [] } = await api(HOUSE, 'ListHouseTexts', { languageCode });
  return { etag, languageCode, translations };
}

export function TranslationsPage() {
  const [languageCode, setLanguageCode] = useState(site.house.languageCode === 'de' ? 'en' : 'de');
  const loaded = useLoaded(() => loadTexts(languageCode), [languageCode]);
  const [isChanged, setChanged] = useState(false);
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      <${SelectField} label=${t.into} value=${languageCode} onChange=${setLanguageCode} disabled=${isChanged}
        options=${Object.entries(LANGUAGES).map(([code, { languageName }]) => [code, languageName])} />
    <//>
    <${Loaded} state=${loaded}>${(/** @type {object} */ texts) => html`<${TranslationsForm} texts=${texts} onChanged=${setChanged} />`}<//>`;
}

/** @param {{ texts: Awaited<ReturnType<typeof loadTexts>>, onChanged: (isChanged: boolean) => void }} props */
function TranslationsForm({ texts, onChanged }) {
  const { languageCode } = texts;
  const once = useRequestId();
  const load = () => loadTexts(languageCode);
  const form = useEditing({
    resource: texts,
    load,
    valuesOf: ({ translations }) =>
      Object.fromEntries(translations.map(({ original = '', text = '' }) => [original, text])),
    labelOf: (original) => original.slice(0, MAX_LABEL_LENGTH),
    store: ({ etag }, values, changed) => {
      const translations = changed.map((original) => ({ original, text: values[original] }));
      return once({ languageCode, translations, etag }, (request) => api(HOUSE, 'SetTranslations', request)).then(load);
    },
  });
  const isChanged = form.changed.length > 0;
  useLayoutEffect(() => onChanged(isChanged), [isChanged]);
  const field = (/** @type {TranslationJson} */ { original = '' }) => html`
    <${Translation} key=${original} original=${original} lang=${languageCode} ...${form.field(original)} name=${undefined} />`;
  const { translations } = form.base;
  if (translations.length === 0) return html`<p>${t.none}</p>`;
  const sections = Object.entries(t.subjects).map(([key, [title, text]]) => {
    const own = translations.filter(({ subject = 'SUBJECT_UNSPECIFIED' }) => subject === key);
    const layout = key === 'SUBJECT_SEATS' ? 'pairs' : 'stack';
    return (
      own.length > 0 &&
      html`<${FormSection} title=${title} text=${text}><div class=${layout}>${own.map(field)}</div><//>`
    );
  });
  return html`<div class="long-form"><${Form} action=${form.save} label=${s.save} disabled=${!isChanged}>${sections}${form.conflict}<//></div>`;
}

/** @param {{ original: string }} props the others go to the field */
function Translation({ original, ...field }) {
  const maxlength = Math.min(50_000, Math.max(200, 3 * original.length));
  const isCut = original.length > MAX_LABEL_LENGTH;
  return html`
    <div>
      <${TextField} label=${isCut ? `${original.slice(0, MAX_LABEL_LENGTH)}…` : original} maxlength=${maxlength}
        rows=${isCut || original.includes('\n') ? 4 : undefined} ...${field} />
      ${isCut && html`<details><summary>${t.original}</summary>${original.split('\n').map((line) => html`<p>${line}</p>`)}</details>`}
    </div>`;
}
