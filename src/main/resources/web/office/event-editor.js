/** Changes an event, or all dates of a run. */
import { ownWords } from '../shared/own-words.js';
import { html, useRef } from '../shared/preact.js';
import { api } from '../staff/api.js';
import { Form } from '../staff/fields.js';
import { Empty } from '../staff/layout.js';
import { houseZone, s } from '../staff/words.js';
import { CATALOG, isToCome, listEvents } from './catalog.js';
import { forEachDate } from './each-date.js';
import { useEditing } from './editing.js';
import { AboutFields, PriceFields, SaleFields } from './event-fields.js';
import { categoriesOf, currencyOf, eventOf, maskOf, priceKey, valuesOf } from './event-values.js';
import { e, labels } from './event-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    onlyThis: 'This changes one date.',
    wholeRun: 'Change the whole run',
    saveAll: (n = 0) => `Save for ${n} dates`,
  },
  de: {
    onlyThis: 'Das ändert einen Termin.',
    wholeRun: 'Die ganze Serie ändern',
    saveAll: (n = 0) => `Für ${n} Termine speichern`,
  },
});

/** @param {{ event: EventJson, onChange: (event: EventJson) => void }} props */
export function EditTab({ event, onChange }) {
  if (event.cancellation) return html`<${Empty} text=${e.closed} />`;
  return html`
    ${event.run && html`<p class="hint">${t.onlyThis} <a href="/office/runs/${event.run}/edit">${t.wholeRun}</a></p>`}
    <${EventEditor} event=${event} others=${[]} onSaved=${onChange} />`;
}

/**
 * The form shows `event`. The `others` get the fields that were changed, and keep the rest.
 *
 * @param {{ event: EventJson, others: EventJson[], onSaved: (event: EventJson) => void }} props
 */
export function EventEditor({ event, others, onSaved }) {
  const categories = categoriesOf(event);
  const names = {
    ...labels,
    ...Object.fromEntries(categories.map((name) => [priceKey(name), `${labels.prices}, ${name}`])),
  };
  const lastTry = useRef({ changes: '', done: new Set() });
  const form = useEditing({
    resource: event,
    valuesOf,
    labels: names,
    onSaved,
    load: () => api(CATALOG, 'GetEvent', { name: event.name }),
    store: async (before, values, changed) => {
      const changes = Object.fromEntries(changed.map((key) => [key, values[key]]));
      /** @type {(date: EventJson, validateOnly: boolean) => Promise<EventJson>} */
      const update = (date, validateOnly) => {
        const place = { startTime: date.startTime, categories: categoriesOf(date), currencyCode: currencyOf(date) };
        const next = { ...eventOf({ ...valuesOf(date), ...changes }, place), name: date.name, etag: date.etag };
        return api(CATALOG, 'UpdateEvent', { event: next, updateMask: maskOf(changed), validateOnly });
      };
      if (others.length === 0) return update(before, false);
      if (lastTry.current.changes !== JSON.stringify(changes)) {
        lastTry.current = { changes: JSON.stringify(changes), done: new Set() };
      }
      // Read again, so that a date that was cancelled or deleted meanwhile does not stop each try.
      const current = (await listEvents({ run: before.run })).filter(
        (date) => isToCome(date) && others.some(({ name }) => name === date.name),
      );
      let saved = before;
      /** @param {EventJson} date */
      const change = async (date) => {
        saved = await update(date, false);
      };
      // The date in the form is last, so that the form stays unsaved until all are done.
      await forEachDate([...current, before], change, {
        check: (date) => update(date, true),
        done: lastTry.current.done,
      });
      return saved;
    },
  });
  return html`
    <div class="long-form">
      <${Form} action=${form.save} label=${others.length > 0 ? t.saveAll(others.length + 1) : s.save} labels=${names}>
        <${AboutFields} form=${form} />
        <${PriceFields} form=${form} categories=${categories} currency=${currencyOf(event)} />
        <${SaleFields} form=${form} zone=${event.timeZone ?? houseZone()} start=${event.startTime} />
        ${form.conflict}
      <//>
    </div>`;
}
