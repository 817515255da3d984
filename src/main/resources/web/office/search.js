/** The office's search field, and its results. The query is in no address, since it may be a name. */
import { html, useEffect, useRef } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { Store, useLoaded, useStore } from '../shared/store.js';
import { api, staff } from '../staff/api.js';
import { Icon } from '../staff/icons.js';
import { Empty, Loaded, PageHeader } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { mayLeave } from '../staff/unsaved.js';
import { bookingColumns, bookingPath, EventName, nameOf, PersonName } from './booking-parts.js';
import { b } from './booking-words.js';
import { REPORTS, SCAN } from './report-parts.js';

/** @import { FoundBookingJson, SearchBookingsResponseJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** Each search is a new object, also with the same text. */
const asked = new Store({ query: '' });
staff.subscribe((person) => person || asked.set({ query: '' }));

const EXACT = ['MATCH_BOOKING', 'MATCH_RECEIPT', 'MATCH_TICKET_CODE'];

/** @param {string} query */
export function search(query) {
  asked.set({ query: query.trim() });
  navigate('/office/search', { replace: location.pathname === '/office/search' });
}

export function SearchField() {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useEffect(() => {
    /** @param {KeyboardEvent} event */
    const focus = (event) => {
      const isTyping = /** @type {Element} */ (event.target).closest('input, textarea, select, dialog');
      if (event.key !== '/' || isTyping || event.ctrlKey || event.metaKey) return;
      event.preventDefault();
      input.current?.focus();
      input.current?.select();
    };
    addEventListener('keydown', focus);
    return () => removeEventListener('keydown', focus);
  }, []);
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    if (mayLeave()) search(input.current?.value ?? '');
  };
  return html`
    <form class="search" role="search" onSubmit=${submit}>
      <${Icon} name="search" />
      <input ref=${input} type="search" name="query" required minlength="2" maxlength="500" autocomplete="off" spellcheck=${false}
        aria-label=${b.searchLabel} aria-keyshortcuts="/" placeholder=${b.searchLabel} title=${b.searchHint} />
      <kbd aria-hidden="true">/</kbd>
    </form>`;
}

export function SearchPage() {
  const current = useStore(asked);
  const { query } = current;
  const state = useLoaded(async () => (query ? api(REPORTS, 'SearchBookings', { query }, SCAN) : undefined), [current]);
  useEffect(() => {
    const [only, ...others] = state.value?.bookings ?? [];
    if (only && others.length === 0 && EXACT.includes(only.match ?? '')) navigate(bookingPath(only), { replace: true });
  }, [state.value]);
  if (!query) return html`<${PageHeader} title=${b.search} /><${Empty} title=${b.searchHint} text=${b.searchText} />`;
  const { number, seats, total, state: badge } = bookingColumns();
  /** @type {Column<FoundBookingJson>[]} */
  const columns = [
    number,
    {
      title: b.buyer,
      cell: ({ buyer, holder }) =>
        html`<${PersonName} person=${buyer} />${holder && html`<small>${b.sentTo(nameOf(holder))}</small>`}`,
    },
    { title: b.event, cell: ({ event }) => html`<${EventName} event=${event} />` },
    seats,
    total,
    { ...badge, isMinor: true },
  ];
  /** @param {SearchBookingsResponseJson} found */
  const show = ({ bookings = [], incomplete }) => html`
    ${incomplete && html`<p class="hint">${b.incomplete}</p>`}
    <${Table} label=${b.bookings} rows=${bookings} columns=${columns} href=${bookingPath}
      empty=${html`<${Empty} title=${b.nothingFound} text=${b.nothingFoundText} />`} />`;
  return html`<${PageHeader} title=${b.search} text=${b.resultsFor(query)} /><${Loaded} state=${state}>${show}<//>`;
}
