/** Who has a series, and their renewal. */
import { saveFile } from '../shared/download.js';
import { lastPart } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, language, w } from '../shared/words.js';
import { api } from '../staff/api.js';
import { toCsv } from '../staff/csv.js';
import { Form, SelectField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Card } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { houseZone } from '../staff/words.js';
import { allPages } from './catalog.js';
import { loadHall } from './hall-places.js';
import { SCAN } from './report-parts.js';
import { t } from './series-words.js';

/** @import { RenewSeriesResponseJson, SeriesJson, SubscriberJson } from '@api/order/v1/series_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const ROWS_PER_PAGE = 50;

/** By name. @param {string} [name] of the series */
export async function listSubscribers(name) {
  const pages = await allPages((pageToken) => api(SERIES, 'ListSubscribers', { name, pageToken }, SCAN));
  return pages.flatMap(({ subscribers = [] }) => subscribers).sort((a, b) => nameOf(a).localeCompare(nameOf(b)));
}

/** @param {SubscriberJson} subscriber */
export const nameOf = ({ displayName, email }) => displayName ?? email ?? t.unknown;

/** @type {(query: string) => (subscriber: SubscriberJson) => boolean} */
export const matching =
  (query) =>
  ({ displayName, email, seatIds }) =>
    [displayName, email, seatIds].join(' ').toLowerCase().includes(query.trim().toLowerCase());

/** Seats are shown by their ids while the plan is unknown. @param {SeriesJson} series */
export function useSeatNames({ events = [] }) {
  const { places } = useLoaded(() => loadHall(events.at(-1) ?? ''), []).value ?? {};
  return (/** @type {string[]} */ ids = []) =>
    [...describeSeats(ids.flatMap((id) => places?.get(id) ?? [])), ...ids.filter((id) => !places?.has(id))].join('; ');
}

/** @param {{ series: SeriesJson }} props */
export function Subscribers({ series }) {
  const { value: all, error, reload } = useLoaded(() => listSubscribers(series.name), []);
  const seatNames = useSeatNames(series);
  const [query, setQuery] = useState('');
  const [count, setCount] = useState(ROWS_PER_PAGE);
  /** @type {Column<SubscriberJson>[]} */
  const columns = [
    { title: t.labels.displayName, cell: nameOf },
    { title: w.email, isMinor: true, cell: ({ email }) => email },
    { title: t.seats, cell: ({ seatIds }) => series.sameSeat && seatNames(seatIds) },
  ];
  const download = () => {
    const rows = (all ?? []).map((row) => columns.map(({ cell }) => String(cell(row) || '')));
    saveFile(
      new File(
        [toCsv([columns.map(({ title }) => title), ...rows], language.value)],
        `subscribers-${lastPart(series.name)}.csv`,
      ),
    );
  };
  const found = all?.filter(matching(query));
  return html`
    <${Card} title="${t.subscribers}${all ? `: ${all.length}` : ''}" actions=${all?.[0] && html`<button class="quiet" onClick=${download}><${Icon} name="download" />CSV</button>`}>
      ${all?.[0] && html`<${TextField} label=${t.find} type="search" value=${query} onChange=${setQuery} />`}
      <${Table} label=${t.subscribers} rows=${found?.slice(0, count)} ...${{ columns, error, reload }} empty=${query ? undefined : t.noSubscribers}
        href=${(/** @type {SubscriberJson} */ { booking }) => `/office/${booking}`} more=${found?.[count] && (() => setCount(2 * count))} />
    <//>`;
}

/** @param {{ series: SeriesJson, others: SeriesJson[] }} props */
export function Renewal({ series, others }) {
  const { values, field } = useValues({ renewedSeries: series.renewedSeries, renewEndTime: series.renewEndTime });
  const [result, setResult] = useState(/** @type {RenewSeriesResponseJson | undefined} */ (undefined));
  const seatNames = useSeatNames(series);
  const renew = async () => {
    setResult(undefined);
    setResult(await api(SERIES, 'RenewSeries', { name: series.name, ...values }, SCAN));
  };
  return html`
    <${Card} title=${t.renewal} text=${t.renewalText}>
      <${Form} action=${renew} label=${t.renew} labels=${t.labels}>
        <div class="field-row">
          <${SelectField} label=${t.labels.renewedSeries} required options=${[['', ''], ...others.map(({ name, displayName }) => [name, displayName])]} ...${field('renewedSeries')} />
          <${TimeField} label=${t.labels.renewEndTime} required zone=${houseZone()} ...${field('renewEndTime')} />
        </div>
      <//>
      ${result && html`<${Note} tone="offer" title=${t.kept(result.keptCount)}>${result.takenSeatIds && html`<p>${t.taken} ${seatNames(result.takenSeatIds)}</p>`}<//>`}
    <//>`;
}
