import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { money, number } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { EventBadge } from '../staff/event-frame.js';
import { Table } from '../staff/table.js';
import { toLocal } from '../staff/typed.js';
import { houseZone, s, when } from '../staff/words.js';
import { pathOf } from './catalog.js';
import { e, labels } from './event-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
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
    const { currencies = [] } = await api('report.ReportService', 'GetSalesReport', {
      grouping: 'GROUPING_EVENT',
      performanceDays,
    });
    return new Map(currencies.flatMap(({ rows = [] }) => rows.map(({ event, totals }) => [event?.name, totals])));
  }, Object.values(performanceDays)).value;
}

/** @param {{ rows?: EventJson[], isRun?: boolean }} props the others are those of `Table` */
export function EventTable({ isRun, ...table }) {
  const sales = useSales(table.rows ?? []);
  /** @param {EventJson} event */
  const start = (event) => html`<span class="unbroken">${when(event.startTime, event.timeZone)}</span>`;
  /** @param {EventJson} event */
  const named = (event) => html`
    <span class="event-name">
      ${event.pictureUri ? html`<img src=${event.pictureUri} alt="" loading="lazy" />` : html`<i></i>`}
      <span><bdi>${event.displayName}</bdi><small>${start(event)} · ${event.venueDisplayName}</small></span>
    </span>`;
  /** @param {EventJson} event */
  const taken = ({ seatCount = 0, freeSeatCount = 0 }) => html`
    <span class="taken">
      <span>${number(seatCount - freeSeatCount)} <span class="hint">/ ${number(seatCount)}</span></span>
      <progress max=${seatCount} value=${seatCount - freeSeatCount} aria-hidden="true"></progress>
    </span>`;
  /** @param {EventJson} event */
  const sum = ({ name }) => {
    const amount = sales?.get(name)?.sales;
    return amount ? money(amount) : sales && '–';
  };
  /** @type {Column<EventJson>[]} */
  const columns = [
    isRun ? { title: labels.startTime, cell: start } : { title: e.event, cell: named },
    { title: e.state, cell: (event) => html`<${EventBadge} event=${event} />` },
    { title: e.taken, kind: 'number', isMinor: true, cell: (event) => (event.cancellation ? '–' : taken(event)) },
    { title: e.sales, kind: 'number', isMinor: true, cell: sum },
  ];
  return html`<${Table} label=${s.events} ...${table} columns=${columns} href=${pathOf} />`;
}
