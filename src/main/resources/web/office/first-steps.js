/** Leads an organizer from an empty cluster to an event on sale. What is done is read from the cluster. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { api, hasRole } from '../staff/api.js';
import { Icon } from '../staff/icons.js';
import { PageHeader } from '../staff/layout.js';
import { CATALOG, listVenues, pathOf } from './catalog.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Welcome',
    text: 'Four steps put your first event on sale. You can leave at any point, and go on here.',
    done: 'Done',
    check: 'See what else the first sale needs',
    noBoxOffice: 'Counter and Gate need the role “Box office”, which you do not have.',
    takeRole: 'Give yourself the role under Staff',
    steps: [
      ['Your house', 'Its name, logo and colour make the shop yours. Receipts need the seller.', 'Set up the house'],
      ['A hall', 'Draw it from rows and blocks, or read a spreadsheet or a seating plan.', 'Add a hall'],
      ['An event', 'One date or a whole run, with its prices.', 'Create an event'],
      ['On sale', 'Look at the draft, block seats if you need to, and publish it.', 'Open the draft'],
    ],
  },
  de: {
    title: 'Willkommen',
    text: 'In vier Schritten ist Ihre erste Veranstaltung im Verkauf. Sie können jederzeit unterbrechen und hier weitermachen.',
    done: 'Erledigt',
    check: 'Was der erste Verkauf sonst noch braucht',
    noBoxOffice: 'Für Kasse und Einlass fehlt Ihnen die Rolle „Kasse“.',
    takeRole: 'Geben Sie sich die Rolle unter Team',
    steps: [
      ['Ihr Haus', 'Name, Logo und Farbe machen den Shop zu Ihrem. Belege brauchen den Verkäufer.', 'Haus einrichten'],
      [
        'Ein Saal',
        'Zeichnen Sie ihn aus Reihen und Blöcken, oder lesen Sie eine Tabelle oder einen Saalplan ein.',
        'Saal anlegen',
      ],
      ['Eine Veranstaltung', 'Ein Termin oder eine ganze Serie, mit ihren Preisen.', 'Veranstaltung anlegen'],
      [
        'Im Verkauf',
        'Sehen Sie den Entwurf an, sperren Sie bei Bedarf Plätze, und veröffentlichen Sie ihn.',
        'Entwurf öffnen',
      ],
    ],
  },
});

/** Undefined once an event is published, and for other roles. */
export function useFirstSteps() {
  return useLoaded(async () => {
    if (!hasRole('ORGANIZER')) return undefined;
    const { events = [] } = await api(CATALOG, 'ListEvents', { orderBy: 'start_time' });
    if (events.some(({ state }) => state !== 'STATE_DRAFT')) return undefined;
    return { draft: events.at(0), hasVenue: (await listVenues()).length > 0 };
  }, []).value;
}

/** @param {{ draft?: EventJson, hasVenue: boolean }} props */
export function FirstSteps({ draft, hasVenue }) {
  const steps = [
    { isDone: Boolean(site.house.displayName), href: '/office/house?first' },
    { isDone: hasVenue, href: '/office/venues/_new' },
    { isDone: Boolean(draft), href: hasVenue && '/office/new-event' },
    { isDone: false, href: draft && (draft.run ? `/office/runs/${draft.run}` : pathOf(draft)) },
  ];
  const next = steps.findIndex(({ isDone }) => !isDone);
  const lacksBoxOffice = hasRole('OPERATOR') && !hasRole('BOX_OFFICE');
  return html`
    <div class="stack first-steps" data-alone=${!draft}>
      ${!draft && html`<${PageHeader} title=${t.title} text=${t.text} />`}
      <ol>
        ${steps.map(({ isDone, href }, i) => {
          const [title, text, label] = t.steps[i];
          return html`
            <li class="task" data-done=${isDone} aria-current=${i === next ? 'step' : undefined}>
              <span class="step" aria-hidden="true">${isDone ? html`<${Icon} name="check" />` : i + 1}</span>
              <div><strong>${title}</strong><p class="hint">${text}</p></div>
              ${isDone ? html`<span class="hint">${t.done}</span>` : href && html`<a class=${i === next ? 'primary' : 'quiet'} href=${href}>${label}</a>`}
            </li>`;
        })}
      </ol>
      <p class="hint"><a href="/office/checklist">${t.check}</a></p>
      ${lacksBoxOffice && html`<p class="hint">${t.noBoxOffice} <a href="/office/staff">${t.takeRole}</a>.</p>`}
    </div>`;
}
