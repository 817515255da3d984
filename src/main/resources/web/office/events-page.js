/** The office's first page. `?show=past` lists what is over. */
import { ownWords } from '../shared/own-words.js';
import { html, useRef, useState } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { api, hasRole } from '../staff/api.js';
import { Switch, TextField } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { PageHeader } from '../staff/layout.js';
import { usePaged } from '../staff/table.js';
import { s } from '../staff/words.js';
import { CATALOG, pageOfEvents } from './catalog.js';
import { EventTable } from './event-table.js';
import { e } from './event-words.js';
import { FirstSteps, useFirstSteps } from './first-steps.js';
import { usePageState, useSettled } from './parts.js';

const t = ownWords({
  en: {
    importTickets: 'Import tickets',
    show: 'Show',
    upcoming: 'Upcoming',
    past: 'Past',
    rows: 'Rows',
    byRun: 'Productions',
    byDate: 'Dates',
    filter: 'Filter by name or venue',
    none: { upcoming: 'No event is coming up.', past: 'No event is over yet.' },
    noMatch: 'No event here has such a name or venue.',
  },
  de: {
    importTickets: 'Karten importieren',
    show: 'Anzeigen',
    upcoming: 'Kommende',
    past: 'Vergangene',
    rows: 'Zeilen',
    byRun: 'Produktionen',
    byDate: 'Termine',
    filter: 'Nach Name oder Spielstätte filtern',
    none: { upcoming: 'Es steht keine Veranstaltung an.', past: 'Noch ist keine Veranstaltung vorbei.' },
    noMatch: 'Keine Veranstaltung hier passt dazu.',
  },
});

/** Tonight's event stays in sight while it runs. */
const RUNNING_MS = 6 * 3_600_000;
const TYPING_MS = 200;

export function EventsPage() {
  const [show, setShow] = useState(
    /** @type {'upcoming' | 'past'} */ (location.search === '?show=past' ? 'past' : 'upcoming'),
  );
  const [typed, setTyped] = usePageState('query', '');
  const [rows, setRows] = usePageState('rows', 'runs');
  const query = useSettled(typed, TYPING_MS);
  const steps = useFirstSteps();
  const now = useRef('');
  const events = usePaged(
    async (pageToken) => {
      if (!pageToken) now.current = new Date(serverNow() - RUNNING_MS).toISOString();
      const part =
        show === 'past'
          ? { startsBefore: now.current, orderBy: 'start_time desc' }
          : { startsFrom: now.current, orderBy: 'start_time' };
      if (rows === 'runs') return pageOfEvents({ ...part, query }, pageToken);
      const page = await api(CATALOG, 'ListEvents', { ...part, query, pageToken });
      return { rows: page.events, nextPageToken: page.nextPageToken };
    },
    [show, query, rows],
    // The row of a production needs all of its dates.
    rows === 'runs',
  );
  /** @param {typeof show} next */
  const switchTo = (next) => {
    history.replaceState(history.state, '', next === 'past' ? '?show=past' : location.pathname);
    setShow(next);
  };
  if (steps && !steps.draft) return html`<${FirstSteps} ...${steps} />`;
  return html`
    <${PageHeader} title=${s.events}>
      ${hasRole('OPERATOR') && html`<a class="quiet" href="/office/import"><${Icon} name="upload" />${t.importTickets}</a>`}
      ${hasRole('ORGANIZER') && html`<a class=${steps ? 'quiet' : 'primary'} href="/office/new-event"><${Icon} name="plus" />${e.newEvent}</a>`}
    <//>
    ${steps && html`<${FirstSteps} ...${steps} />`}
    <div class="list-tools">
      <div class="cluster">
        <${Switch} label=${t.show} value=${show} onChange=${switchTo} options=${[['upcoming', t.upcoming], ['past', t.past]]} />
        <${Switch} label=${t.rows} value=${rows} onChange=${setRows} options=${Object.entries({ runs: t.byRun, dates: t.byDate })} />
      </div>
      <${TextField} type="search" label=${t.filter} isLabelHidden placeholder=${t.filter} maxlength="200" value=${typed} onChange=${setTyped} />
    </div>
    <${EventTable} ...${events} isByRun=${rows === 'runs'} empty=${query ? t.noMatch : t.none[show]} />`;
}
