/** The house's texts beside their translations into one language. */
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { LANGUAGES } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Form, SelectField, TextField } from '../staff/fields.js';
import { Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { useUnsaved } from '../staff/unsaved.js';
import { s } from '../staff/words.js';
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

export function TranslationsPage() {
  const [languageCode, setLanguageCode] = useState(site.house.languageCode === 'de' ? 'en' : 'de');
  const loaded = useLoaded(() => api(HOUSE, 'ListHouseTexts', { languageCode }), [languageCode]);
  // Only what was typed is sent, so two people can translate at the same time.
  const [typed, setTyped] = useState(/** @type {Map<string, string>} */ (new Map()));
  const once = useRequestId();
  useUnsaved(typed.size > 0);
  const save = async () => {
    const translations = [...typed].map(([original, text]) => ({ original, text }));
    await once({ languageCode, translations }, (request) => api(HOUSE, 'SetTranslations', request));
    setTyped((now) => new Map([...now].filter(([original, text]) => typed.get(original) !== text)));
    notify(s.saved);
    loaded.reload();
  };
  const field = (/** @type {TranslationJson} */ { original = '', text = '' }) => html`
    <${Translation} key=${original} original=${original} lang=${languageCode} value=${typed.get(original) ?? text}
      onChange=${(/** @type {string} */ value) => setTyped((now) => new Map(now).set(original, value))} />`;
  const form = (/** @type {{ translations?: TranslationJson[] }} */ { translations = [] }) => {
    if (translations.length === 0) return html`<p>${t.none}</p>`;
    const sections = Object.entries(t.subjects).map(([key, [title, text]]) => {
      const own = translations.filter(({ subject = 'SUBJECT_UNSPECIFIED' }) => subject === key);
      const layout = key === 'SUBJECT_SEATS' ? 'pairs' : 'stack';
      return (
        own.length > 0 &&
        html`<${FormSection} title=${title} text=${text}><div class=${layout}>${own.map(field)}</div><//>`
      );
    });
    return html`<div class="long-form"><${Form} action=${save} label=${s.save} disabled=${typed.size === 0}>${sections}<//></div>`;
  };
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      <${SelectField} label=${t.into} value=${languageCode} onChange=${setLanguageCode} disabled=${typed.size > 0}
        options=${Object.entries(LANGUAGES).map(([code, { languageName }]) => [code, languageName])} />
    <//>
    <${Loaded} state=${loaded}>${form}<//>`;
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
