/** All dates of a run, and what is done to them together. Dates that are over or cancelled stay as they are. */
import { lastPart } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { dateRange } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Card, Empty, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { usePaged } from '../staff/table.js';
import { s } from '../staff/words.js';
import { CATALOG, isToCome, listEvents, pathOf } from './catalog.js';
import { forEachDate } from './each-date.js';
import { t as d } from './event-dialogs.js';
import { EventEditor } from './event-editor.js';
import { EventTable } from './event-table.js';
import { e } from './event-words.js';
import { Task } from './parts.js';
import { PictureCard } from './picture-card.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    none: 'This run has no dates, or none that are still to come.',
    addDates: 'Add dates',
    together: 'All dates to come',
    seats: ['Block seats', 'Choose them on one date, then the dates they apply to.', 'Seats'],
    codes: ['Promo codes', 'Create, change or delete a code for chosen dates.', 'Codes'],
    publish: ['Publish the drafts', 'Buyers see them at once.', 'Publish'],
    pause: ['Pause the sale', 'Buyers who hold seats can still pay.', 'Pause'],
    resume: ['Resume the sale', 'For the dates that are paused.', 'Resume'],
    delete: ['Delete the drafts', 'This cannot be undone.', 'Delete'],
    count: 'Dates',
    done: (dates = '') => `Done for ${dates}.`,
  },
  de: {
    none: 'Diese Serie hat keine Termine, oder keine kommenden.',
    addDates: 'Termine hinzufügen',
    together: 'Alle kommenden Termine',
    seats: ['Plätze sperren', 'An einem Termin wählen, dann die Termine dazu.', 'Plätze'],
    codes: ['Aktionscodes', 'Für gewählte Termine anlegen, ändern oder löschen.', 'Codes'],
    publish: ['Entwürfe veröffentlichen', 'Sie sind sofort im Shop zu sehen.', 'Veröffentlichen'],
    pause: ['Verkauf pausieren', 'Wer schon Plätze hält, kann noch zahlen.', 'Pausieren'],
    resume: ['Verkauf fortsetzen', 'Für die pausierten Termine.', 'Fortsetzen'],
    delete: ['Entwürfe löschen', 'Das lässt sich nicht rückgängig machen.', 'Löschen'],
    count: 'Termine',
    done: (dates = '') => `Erledigt für ${dates}.`,
  },
});

/** @type {(paused: boolean) => (event: EventJson) => Promise<unknown>} */
const setPaused =
  (paused) =>
  ({ name }) =>
    api(CATALOG, 'UpdateEvent', { event: { name, paused }, updateMask: 'paused' });

/** @param {EventJson} event */
const isDraft = ({ state }) => state === 'STATE_DRAFT';

/** @type {Record<'publish' | 'pause' | 'resume' | 'delete', { fits: (event: EventJson) => unknown, run: (event: EventJson) => Promise<unknown> }>} */
const ACTIONS = {
  publish: { fits: isDraft, run: ({ name }) => api(CATALOG, 'PublishEvent', { name }) },
  pause: { fits: (event) => !isDraft(event) && !event.paused, run: setPaused(true) },
  resume: { fits: ({ paused }) => paused, run: setPaused(false) },
  delete: { fits: isDraft, run: ({ name, etag }) => api(CATALOG, 'DeleteEvent', { name, etag }) },
};

/** @param {string} run */
function useRun(run) {
  const { rows, error, reload } = usePaged(async () => ({ rows: await listEvents({ run }) }), [run]);
  return { value: rows, error, reload };
}

/** @param {{ id: string }} props */
export function RunPage({ id }) {
  const dates = useRun(id);
  const [open, setOpen] = useState(/** @type {keyof typeof ACTIONS | ''} */ (''));
  const back = { href: '/office', text: s.events };
  /** @param {EventJson[]} events */
  const page = (events) => {
    if (events.length === 0) return html`<${PageHeader} title=${id} back=${back} /><${Empty} text=${t.none} />`;
    const [first, last] = [events[0], events[events.length - 1]];
    const like = events.findLast(({ cancellation }) => !cancellation) ?? last;
    const coming = hasRole('ORGANIZER') ? events.filter(isToCome) : [];
    const fitting = (/** @type {keyof typeof ACTIONS} */ key) => coming.filter(ACTIONS[key].fits);
    /** @param {keyof typeof ACTIONS} key */
    const task = (key) =>
      fitting(key).length > 0 &&
      html`
      <${Task} title=${t[key][0]} text="${e.dates(fitting(key).length)}. ${t[key][1]}">
        <button class=${{ publish: 'primary', delete: 'quiet danger' }[String(key)] ?? 'quiet'} onClick=${() => setOpen(key)}>${t[key][2]}…</button>
      <//>`;
    /** @param {'seats' | 'codes'} key */
    const tab = (key) => html`
      <${Task} title=${t[key][0]} text=${t[key][1]}><a class="quiet" href="${pathOf(coming[0])}/${key}">${t[key][2]}</a><//>`;
    /** @param {keyof typeof ACTIONS} key */
    const act = async (key) => {
      const chosen = fitting(key);
      await forEachDate(chosen, ACTIONS[key].run).finally(dates.reload);
      notify(t.done(e.dates(chosen.length)));
    };
    return html`
      <${PageHeader} title=${last.displayName} back=${back}
        text="${e.dates(events.length)} · ${dateRange(first.startTime ?? 0, last.startTime ?? 0, first.timeZone)} · ${first.venueDisplayName}">
        ${hasRole('ORGANIZER') && html`<a class="quiet" href="/office/new-event?like=${lastPart(like.name)}">${t.addDates}</a>`}
        ${coming.length > 0 && html`<a class="quiet" href="/office/runs/${id}/edit">${s.edit}</a>`}
      <//>
      ${fitting('publish').length > 0 && html`<ul class="banner">${task('publish')}</ul>`}
      <div class="columns overview">
        <${EventTable} rows=${events} isRun />
        ${
          coming.length > 0 &&
          html`
          <div class="stack">
            <${PictureCard} events=${coming} onDone=${dates.reload} />
            <${Card} title=${t.together}><ul class="tasks">${tab('seats')}${tab('codes')}${task('pause')}${task('resume')}${task('delete')}</ul><//>
          </div>`
        }
      </div>
      ${
        open &&
        html`
        <${Confirm} title=${t[open][0]} text=${t[open][1]} label=${t[open][2]} isDanger=${open === 'delete'} texts=${d.problems}
          sums=${[[t.count, fitting(open).length]]} action=${() => act(open)} onClose=${() => setOpen('')} />`
      }`;
  };
  return html`<${Loaded} state=${dates}>${page}<//>`;
}

/** @param {{ id: string }} props */
export function EditRunPage({ id }) {
  const href = `/office/runs/${id}`;
  /** @param {EventJson[]} events */
  const page = (events) => {
    const first = events.find(isToCome);
    return html`
      <${PageHeader} title=${first?.displayName ?? id} back=${{ href, text: s.back }} />
      ${first ? html`<${EventEditor} event=${first} isForRun onSaved=${() => navigate(href)} />` : html`<${Empty} text=${t.none} />`}`;
  };
  return html`<${Loaded} state=${useRun(id)}>${page}<//>`;
}
