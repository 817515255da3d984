import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { dateRange, number, sum } from '../shared/words.js';
import { hasRole } from '../staff/api.js';
import { EventBadge, stateOf } from '../staff/event-frame.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { toLocal } from '../staff/typed.js';
import { houseZone, s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { pathOf } from './catalog.js';
import { currencyOf } from './event-values.js';
import { e, labels } from './event-words.js';
import { getSales } from './report-parts.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Column } from '../staff/table.js' */

/**
 * The ledger's totals by event name. They load after the list, and are missing for a role that may not read them.
 *
 * @param {EventJson[]} events
 */
function useSales(events) {
  const days = events
    .map(({ startTime = '', timeZone = houseZone() }) => toLocal(startTime, timeZone).split('T')[0])
    .sort();
  const performanceDays = { firstDay: days[0], lastDay: days.at(-1) };
  return useLoaded(async () => {
    if (days.length === 0 || !hasRole('ORGANIZER', 'BOX_OFFICE', 'FINANCE')) return undefined;
    const { currencies = [] } = await getSales({
      grouping: 'GROUPING_EVENT',
      performanceDays,
    });
    return new Map(currencies.flatMap(({ rows = [] }) => rows.map(({ event, totals }) => [event?.name, totals])));
  }, Object.values(performanceDays));
}

/** @type {(events: EventJson[], keyOf: (event: EventJson) => unknown) => EventJson[][]} in the order of each group's first */
function grouped(events, keyOf) {
  const groups = new Map();
  for (const event of events) groups.set(keyOf(event), [...(groups.get(keyOf(event)) ?? []), event]);
  return [...groups.values()];
}

/** @param {EventJson[]} dates */
function timeOf(dates) {
  const [{ startTime, timeZone }] = dates;
  if (dates.length === 1) return html`<span class="unbroken">${when(startTime, timeZone)}</span>`;
  const starts = dates.map((date) => Date.parse(date.startTime ?? ''));
  return `${e.dates(dates.length)} · ${dateRange(Math.min(...starts), Math.max(...starts), timeZone)}`;
}

/** @type {(dates: EventJson[], isComplete: boolean) => Content} */
const named = (dates, isComplete) => html`
  <span class="event-name">
    ${dates[0].pictureUri ? html`<img src=${dates[0].pictureUri} alt="" loading="lazy" />` : html`<i></i>`}
    <span><bdi>${dates[0].displayName}</bdi><small>${isComplete && html`${timeOf(dates)} · `}${dates[0].venueDisplayName}</small></span>
  </span>`;

/** @param {EventJson[]} dates */
const states = (dates) =>
  grouped(dates, (date) => stateOf(date)[0]).map(
    (some) =>
      html`<div class="unbroken"><${EventBadge} event=${some[0]} />${some.length < dates.length && ` × ${some.length}`}</div>`,
  );

/** @param {EventJson[]} dates */
function taken(dates) {
  const played = dates.filter(({ cancellation }) => !cancellation);
  if (played.length === 0) return '–';
  const all = played.reduce((count, { seatCount = 0 }) => count + seatCount, 0);
  const gone = played.reduce((count, { freeSeatCount = 0 }) => count - freeSeatCount, all);
  return html`
    <span class="taken">
      <span>${number(gone)} <span class="hint">/ ${number(all)}</span></span>
      <progress max=${all} value=${gone} aria-hidden="true"></progress>
    </span>`;
}

/**
 * @param {{ rows?: EventJson[], isRun?: boolean, isByRun?: boolean, isPartial?: boolean }} props `isRun` says that all rows are of one run, and
 *   `isByRun` joins the dates of each run. The others are those of `Table`.
 */
export function EventTable({ rows, isRun, isByRun, ...table }) {
  const { value: sales, error, reload } = useSales((!table.isPartial && rows) || []);
  /** A production may have further dates on a page that is still to come. @param {EventJson[]} dates */
  const isComplete = ([{ run }]) => !(table.isPartial && run);
  /** @type {(cell: Column<EventJson[]>['cell']) => Column<EventJson[]>['cell']} */
  const ifComplete = (cell) => (dates) => (isComplete(dates) ? cell(dates) : '…');
  /** @param {EventJson[]} dates */
  const sold = (dates) => {
    if (error) return '–';
    const amounts = grouped(dates, currencyOf).map((some) => some.flatMap(({ name }) => sales?.get(name)?.sales ?? []));
    return sales && (amounts.flatMap((some) => (some.length > 0 ? exactMoney(sum(some)) : [])).join(', ') || '–');
  };
  const run = isRun ? rows : undefined;
  /** @type {Column<EventJson[]>[]} */
  const columns = [
    run
      ? { title: labels.startTime, cell: timeOf, total: e.dates(run.length) }
      : { title: e.event, cell: (dates) => named(dates, isComplete(dates)) },
    { title: e.state, cell: ifComplete(states) },
    { title: e.taken, kind: 'number', isMinor: true, cell: ifComplete(taken), total: run && taken(run) },
    { title: e.sales, kind: 'number', isMinor: true, cell: sold, total: run && sold(run) },
  ];
  /** @param {EventJson[]} dates */
  const href = (dates) => (dates[1] || !isComplete(dates) ? `/office/runs/${dates[0].run}` : pathOf(dates[0]));
  return html`
    <${Problem} error=${error && Object.assign(error, { subject: e.sales })} retry=${reload} />
    <${Table} label=${s.events} ...${table} rows=${rows && grouped(rows, (event) => (isByRun && event.run) || event)} columns=${columns} href=${href} />`;
}
