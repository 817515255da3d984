/** The list of series, and one series. */
import { lastPart } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { CallError, serverNow } from '../shared/rpc.js';
import { dateCount, listSeries, loadDates, obstacleOf, SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { t as shopWords } from '../shop/series-words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { Badge, Card, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { Table, useWholeList } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { pathOf } from './catalog.js';
import { t } from './series-words.js';
import { Renewal, Subscribers } from './subscribers.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { SeriesJson, Series_PriceJson } from '@api/order/v1/series_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {Awaited<ReturnType<typeof loadSeries>>} Shown */

/** @param {string} id */
export async function loadSeries(id) {
  const all = await listSeries(api);
  const series = all.find(({ name }) => name === `series/${id}`);
  if (!series) throw new CallError({ code: 'not_found' });
  return { all, series, dates: await loadDates(series, api) };
}

/** @type {(price: Series_PriceJson, date?: EventJson) => string} */
export const priceLabel = ({ category = '', kindId }, date) =>
  kindId === 'full'
    ? category
    : `${category}, ${date?.ticketKinds?.find((kind) => kind.kindId === kindId)?.displayName ?? kindId}`;

/** @param {EventJson} date */
export function dateNote(date) {
  const obstacle = obstacleOf(date);
  return html`${when(date.startTime, date.timeZone)} ${obstacle && html`<${Badge} tone="warn">${date.state === 'STATE_DRAFT' ? s.states.draft : shopWords.obstacles[obstacle]}<//>`}`;
}

/** @param {SeriesJson} series */
const termsOf = (series) =>
  `${shopWords.dates(dateCount(series), series.events?.length)} · ${series.sameSeat ? shopWords.sameSeat : shopWords.bestSeats}`;

/** @param {SeriesJson} series */
const badgeOf = ({ published }) =>
  html`<${Badge} tone=${published && 'good'}>${published ? t.online : t.counterOnly}<//>`;

export function SeriesListPage() {
  const list = useWholeList(async (pageToken) => {
    const { series, nextPageToken } = await api(SERIES, 'ListSeries', { pageToken });
    return { rows: series, nextPageToken };
  }, []);
  /** @type {Column<SeriesJson>[]} */
  const columns = [
    { title: t.labels.displayName, cell: ({ displayName }) => html`<bdi>${displayName}</bdi>` },
    { title: t.labels.events, cell: termsOf },
    { title: s.groups.sales, cell: badgeOf },
  ];
  return html`
    <${PageHeader} title=${t.title}>${hasRole('ORGANIZER') && html`<a class="button primary" href="/office/series/_new">${t.add}</a>`}<//>
    <${Table} label=${t.title} ...${list} columns=${columns} href=${(/** @type {SeriesJson} */ { name }) => inArea(name)} empty=${t.none} />`;
}

/** @param {{ id: string }} props */
export const SeriesPage = ({ id }) =>
  html`<${Loaded} state=${useLoaded(() => loadSeries(id), [id])}>${(/** @type {Shown} */ shown) => html`<${Series} ...${shown} />`}<//>`;

/** @param {Shown} props */
function Series({ all, series, dates }) {
  const [isDeleting, setDeleting] = useState(false);
  const remove = () => api(SERIES, 'DeleteSeries', { name: series.name }).then(() => navigate('/office/series'));
  const others = all.filter((each) => each !== series && each.sameSeat);
  const isFixed = series.sameSeat && dateCount(series) === dates.length;
  // The shares of late joiners rest on the dates that are over, so the advice is only for dates to come.
  const toCome = dates.filter(({ startTime }) => !startTime || Date.parse(startTime) > serverNow());
  const needsDates =
    toCome.length >= dateCount(series) && toCome.filter((date) => !obstacleOf(date)).length < dateCount(series);
  /** @type {Column<EventJson>[]} */
  const columns = [
    { title: t.labels.displayName, cell: ({ name, displayName }) => html`<bdi>${displayName ?? lastPart(name)}</bdi>` },
    { title: s.date, cell: dateNote },
  ];
  return html`
    <${PageHeader} title=${series.displayName} text=${termsOf(series)} badge=${badgeOf(series)} back=${{ href: '/office/series', text: t.title }}>
      ${series.published && html`<a class="button quiet" href="/subscriptions/${lastPart(series.name)}" target="_blank">${s.shop}</a>`}
      ${hasRole('OPERATOR') && isFixed && html`<a class="button quiet" href="${pathOf(series)}/import">${t.import}</a>`}
      ${hasRole('ORGANIZER') && html`<button class="quiet" onClick=${() => setDeleting(true)}>${s.delete}</button><a class="button quiet" href="${pathOf(series)}/edit">${s.edit}</a>`}
    <//>
    ${series.published && needsDates && html`<${Note} title=${t.tooFew}><p>${t.tooFewText}</p><//>`}
    <div class="columns">
      <${Card} title=${t.labels.events}>
        <${Table} label=${t.labels.events} rows=${dates} columns=${columns} href=${(/** @type {EventJson} */ date) => date.state && pathOf(date)} />
      <//>
      <${Card} title=${t.labels.prices}>
        <${Facts} rows=${[
          ...(series.prices ?? []).map((each) => [priceLabel(each, dates[0]), exactMoney(each.price)]),
          [t.labels.saleStartTime, when(series.saleStartTime, houseZone())],
          [t.labels.saleEndTime, when(series.saleEndTime, houseZone())],
          [t.labels.block, series.block],
        ]} />
      <//>
    </div>
    ${series.sameSeat && (others.length > 0 || series.renewedSeries) && hasRole('ORGANIZER', 'BOX_OFFICE') && html`<${Renewal} series=${series} others=${others} />`}
    ${hasRole('BOX_OFFICE') ? html`<${Subscribers} series=${series} />` : html`<${Card} title=${t.subscribers} text=${t.needsRole} />`}
    ${isDeleting && html`<${Confirm} isDanger title=${series.displayName} label=${s.delete} text=${t.deleteText} action=${remove} onClose=${() => setDeleting(false)} />`}`;
}
