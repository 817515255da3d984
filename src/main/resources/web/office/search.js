/** The search of office and counter, and its results. The query is in no address, since it may be a name. */

import { html, useLayoutEffect, useRef } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { Store, useLoaded, useStore } from '../shared/store.js';
import { api, staff } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { useFirstControl } from '../staff/first-control.js';
import { Icon } from '../staff/icons.js';
import { Empty, Loaded, PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { mayLeave } from '../staff/unsaved.js';
import { exactMoney } from './amounts.js';
import { bookingColumns, EventName, nameOf, PersonName } from './booking-parts.js';
import { b } from './booking-words.js';
import { useCustomerSearch } from './customer-field.js';
import { RefusalsByNumber } from './customer-refusals.js';
import { c } from './customer-words.js';
import { FoundCustomers } from './customers-page.js';
import { FoundOrders } from './order-parts.js';
import { REPORTS, SCAN } from './report-parts.js';
import { foldSubscriptions, rowPath, subscriptionActions, useSubscriptionCell } from './subscription-rows.js';
import { findVoucher } from './voucher-parts.js';

/** @import { FoundBookingJson, SearchBookingsResponseJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** Each search is a new object, also with the same text. */
const asked = new Store(/** @type {string[]} */ ([]));
staff.subscribe((person) => person || asked.set([]));

const MAX_LENGTH = 500;
/** Only Usher's own, since each other search would count as a wrong code. */
const VOUCHER_CODE = /^(\w{4}[ -]?){2}\w{3}0[ -]?\w{4}$/;

/** @param {string[]} readings what was typed, or the ways to read a scan */
export function search(...readings) {
  asked.set(readings.map((text) => text.trim().slice(0, MAX_LENGTH)));
  navigate(inArea('search'), { replace: location.pathname === inArea('search') });
}

/** @param {Pick<FoundBookingJson, 'match'>} found */
const isExact = ({ match }) => match !== 'MATCH_BUYER' && match !== 'MATCH_HOLDER' && match !== 'MATCH_TELEPHONE';

/** @param {Error & { reason?: string }} error */
const ignoreWrongCode = (error) => (error.reason === 'VOUCHER_UNKNOWN' ? undefined : Promise.reject(error));

/** @type {(readings: string[]) => Promise<SearchBookingsResponseJson & { exact?: string }>} `exact` names the only result of a number or code */
async function find(readings) {
  const answers = await Promise.all(
    readings.map((query) => api(REPORTS, 'SearchBookings', { query, wholeNight: true }, SCAN)),
  );
  const found = answers.find(({ bookings }) => bookings?.some(isExact)) ?? answers[0] ?? {};
  const [only, ...others] = [
    ...(found.bookings ?? []).map(({ booking, match }) => ({ name: booking?.name, match })),
    ...(found.orders ?? []),
  ];
  if (only) return { ...found, exact: others.length === 0 && isExact(only) ? only.name : undefined };
  const codes = readings.filter((text) => VOUCHER_CODE.test(text));
  const voucher = codes.length > 0 ? await findVoucher(codes).catch(ignoreWrongCode) : undefined;
  return { ...found, exact: voucher?.name };
}

export function SearchField() {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    if (mayLeave()) search(input.current?.value ?? '');
  };
  return html`
    <form class="search" role="search" onSubmit=${submit}>
      <${Icon} name="search" />
      <input ref=${input} type="search" name="query" required minlength="2" maxlength=${MAX_LENGTH} autocomplete="off" spellcheck=${false}
        aria-label=${b.searchLabel} aria-keyshortcuts="/" placeholder=${b.searchLabel} title=${b.searchHint} />
      <kbd aria-hidden="true">/</kbd>
    </form>`;
}

export function SearchPage() {
  const current = useStore(asked);
  const [query] = current;
  const state = useLoaded(() => find(query ? current : []), [current]);
  useLayoutEffect(() => {
    if (state.value?.exact) navigate(inArea(state.value.exact), { replace: true });
  }, [state.value]);
  if (!query) return html`<${PageHeader} title=${b.search} /><${Empty} title=${b.searchHint} text=${b.searchText} />`;
  const show = (/** @type {SearchBookingsResponseJson} */ found) => html`<${Results} ...${found} query=${query} />`;
  return html`<${PageHeader} title=${b.search} text=${b.resultsFor(query)} /><${Loaded} state=${state}>${show}<//>`;
}

/** @param {SearchBookingsResponseJson & { query: string }} props Enter opens the first */
function Results({ query, bookings = [], orders, incomplete }) {
  const { customers, status, error } = useCustomerSearch(query);
  const { ref } = useFirstControl('a');
  const { number, total, state: badge } = bookingColumns();
  // Somebody who was sent a ticket has that booking, and not the subscription.
  const rows = foldSubscriptions(
    bookings.map((row) => (row.holder ? { ...row, booking: { ...row.booking, subscription: undefined } } : row)),
  );
  const subscriptionCell = useSubscriptionCell(rows);
  /** @type {Column<(typeof rows)[number]>[]} */
  const columns = [
    { ...number, cell: (row) => (row.dateCount ? c.subscription : number.cell(row)) },
    {
      title: b.buyer,
      cell: ({ buyer, holder }) =>
        html`<${PersonName} person=${buyer} />${holder && html`<small>${b.sentTo(nameOf(holder))}</small>`}`,
    },
    {
      title: b.event,
      cell: (row) => (row.dateCount ? subscriptionCell(row) : html`<${EventName} event=${row.event} />`),
    },
    {
      title: b.tickets,
      kind: 'number',
      isMinor: true,
      cell: (row) =>
        (row.dateCount ? row.subscriptionTicketCount : (row.nightTicketCount ?? row.booking?.seats?.length)) ?? 0,
    },
    { ...total, cell: (row) => (row.nightTotal && !row.dateCount ? exactMoney(row.nightTotal) : total.cell(row)) },
    { ...badge, isMinor: true },
  ];
  const nothing = html`<${Empty} title=${b.nothingFound} text=${b.nothingFoundText} />`;
  return html`
    ${incomplete && html`<p class="hint">${b.incomplete}</p>`}
    <div class="stack" ref=${ref}>
      ${
        (bookings.length > 0 || (!orders && !customers && !error && status !== '…')) &&
        html`<${Table} label=${b.bookings} rows=${rows} columns=${[...columns, subscriptionActions(rows)]} href=${rowPath}
        empty=${html`<${RefusalsByNumber} query=${query} otherwise=${nothing} />`} />`
      }
      ${orders && html`<${FoundOrders} orders=${orders} />`}
      <${FoundCustomers} customers=${customers} />
      <${Problem} error=${error} retry=${() => search(query)} />
    </div>`;
}
