/** How full several performances are, by days before each. It is SVG, so that paper gets its own colours. */
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { language, number } from '../shared/words.js';
import { SelectField } from '../staff/fields.js';
import { Card, Empty, Loaded } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { toLocal } from '../staff/typed.js';
import { houseZone, when } from '../staff/words.js';
import { isToCome, pathOf, useEvents } from './catalog.js';
import { RemoveButton, usePageState } from './parts.js';
import { ReportsHeader } from './report-choice.js';
import { daysBetween, today } from './report-days.js';
import { getSales } from './report-parts.js';
import { getSeats } from './seat-figures.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {Awaited<ReturnType<typeof loadCurve>>} Curve */

const t = ownWords({
  en: {
    title: 'Seats sold, by days before the performance',
    axis: 'Days before the performance',
    add: 'Compare with',
    choose: 'Choose a performance',
    isFull: (n = 0) => `At most ${n} performances. Remove one first.`,
    none: 'No performance is chosen.',
    performance: 'Performance',
    sold: 'Sold',
    now: 'Now',
    before: (n = 0) => (n === 0 ? 'On the day' : n === 1 ? '1 day before' : `${n} days before`),
    remove: (name = '') => `Remove ${name}`,
  },
  de: {
    title: 'Verkaufte Plätze, nach Tagen vor der Vorstellung',
    axis: 'Tage vor der Vorstellung',
    add: 'Vergleichen mit',
    choose: 'Vorstellung wählen',
    isFull: (n = 0) => `Höchstens ${n} Vorstellungen. Entfernen Sie zuerst eine.`,
    none: 'Keine Vorstellung ist gewählt.',
    performance: 'Vorstellung',
    sold: 'Verkauft',
    now: 'Jetzt',
    before: (n = 0) => (n === 0 ? 'Am Tag selbst' : n === 1 ? '1 Tag vorher' : `${n} Tage vorher`),
    remove: (name = '') => `${name} entfernen`,
  },
});

const FIRST_CURVES = 4;
const MAX_CURVES = 6;
/** Last season's performances are there to compare with. */
const PAST_MS = 550 * 24 * 3_600_000;
const MAX_TICKS = 7;
const TICK_STEPS = [1, 2, 7, 14, 30, 60, 120];
const GRID = [0, 0.25, 0.5, 0.75, 1];

/** @param {number} share */
const percent = (share) => share.toLocaleString(language.value, { style: 'percent' });

/** @param {EventJson} event */
const nameOf = ({ displayName, startTime, timeZone }) => `${displayName}, ${when(startTime, timeZone)}`;

/** @param {EventJson} event */
async function loadCurve(event) {
  const { currencies = [] } = await getSales({ grouping: 'GROUPING_DAY', event: event.name });
  const { seatCount = 0 } = await getSeats(event.name);
  const startDay = toLocal(event.startTime ?? '', houseZone()).slice(0, 10);
  /** @param {string} day */
  const before = (day) => Math.max(0, daysBetween(day, startDay));
  const changes = (currencies[0]?.rows ?? []).map(({ period = '', totals = {} }) => ({
    days: before(period),
    count: Number(totals.ticketCount ?? 0) + Number(totals.importedCount ?? 0),
  }));
  /** @param {number} days at the end of that day */
  const soldAt = (days) => changes.reduce((sold, each) => (each.days >= days ? sold + each.count : sold), 0);
  const last = before(today());
  return { event, seatCount, soldAt, first: changes[0]?.days ?? last, last };
}

export function OccupancyPage() {
  const state = useEvents(PAST_MS);
  /** @param {EventJson[]} all */
  const show = (all) =>
    html`<${Occupancy} events=${all.filter(({ state }) => state !== 'STATE_DRAFT' && state !== 'STATE_CANCELLED')} />`;
  return html`<${ReportsHeader} tab="occupancy" /><${Loaded} state=${state}>${show}<//>`;
}

/** @param {{ events: EventJson[] }} props */
function Occupancy({ events }) {
  const next = events.some(isToCome) ? events.filter(isToCome).slice(0, FIRST_CURVES) : events.slice(-FIRST_CURVES);
  const [names, setNames] = usePageState(
    'events',
    next.map(({ name }) => name),
  );
  const chosen = names.flatMap((name) => events.filter((event) => event.name === name));
  const state = useLoaded(() => Promise.all(chosen.map(loadCurve)), [names.join()]);
  const options = events.filter((event) => !chosen.includes(event)).map((event) => [event.name, nameOf(event)]);
  const isFull = chosen.length >= MAX_CURVES;
  /** @param {EventJson} event */
  const onRemove = (event) => setNames(names.filter((name) => name !== event.name));
  /** @param {Curve[]} curves */
  const show = (curves) =>
    curves.length > 0 ? html`<${Plot} ...${{ curves, onRemove }} />` : html`<${Empty} text=${t.none} />`;
  return html`
    <div class="report-choice">
      <${SelectField} name="event" label=${t.add} value="" disabled=${isFull} options=${[['', isFull ? t.isFull(MAX_CURVES) : t.choose], ...options]}
        onChange=${(/** @type {string} */ name) => setNames([...names, name])} />
    </div>
    <${Card} title=${t.title}><${Loaded} state=${state}>${show}<//><//>`;
}

/** @param {{ curves: Curve[], onRemove: (event: EventJson) => void }} props the table below has the figures of the day pointed at */
function Plot({ curves, onRemove }) {
  const span = Math.max(MAX_TICKS, ...curves.map(({ first }) => first)) + 1;
  // The last day that all of them have reached.
  const [day, setDay] = useState(Math.max(...curves.map(({ last }) => last)));
  const step = TICK_STEPS.find((each) => span / each <= MAX_TICKS) ?? Math.ceil(span / MAX_TICKS);
  const ticks = Array.from({ length: Math.floor(span / step) + 1 }, (_, i) => i * step);
  /** @param {number} days */
  const x = (days) => 100 - (100 * days) / span;
  /** @type {(curve: Curve, days: number) => number} */
  const share = ({ soldAt, seatCount }, days) => soldAt(days) / (seatCount || 1);
  /** @type {(curve: Curve, days: number) => number} */
  const y = (curve, days) => 100 - 100 * share(curve, days);
  /** @param {Curve} curve */
  const points = (curve) =>
    Array.from(
      { length: curve.first + 2 - curve.last },
      (_, i) => `${x(curve.last + i)},${y(curve, curve.last + i)}`,
    ).join(' ');
  /** @param {PointerEvent & { currentTarget: Element }} move */
  const point = ({ clientX, currentTarget }) => {
    const { right, width } = currentTarget.getBoundingClientRect();
    setDay(Math.max(0, Math.min(span, Math.round((span * (right - clientX)) / width))));
  };
  /** @type {Column<Curve>[]} */
  const columns = [
    {
      title: t.performance,
      cell: (curve) => html`
        <svg class="curve-key" aria-hidden="true"><line data-curve=${curves.indexOf(curve)} x2="100%" y1="50%" y2="50%" /></svg>
        <a href="${pathOf(curve.event)}/sales"><bdi>${curve.event.displayName}</bdi></a>
        <small>${when(curve.event.startTime, curve.event.timeZone)}</small>`,
    },
    { title: t.before(day), kind: 'number', cell: (curve) => (day < curve.last ? '–' : percent(share(curve, day))) },
    { title: t.now, kind: 'number', cell: (curve) => percent(share(curve, 0)) },
    {
      title: t.sold,
      kind: 'number',
      isMinor: true,
      cell: ({ soldAt, seatCount }) => `${number(soldAt(0))} / ${number(seatCount)}`,
    },
    {
      title: t.remove(t.performance),
      kind: 'actions',
      cell: ({ event }) =>
        html`<span class="screen-only"><${RemoveButton} label=${t.remove(nameOf(event))} onClick=${() => onRemove(event)} /></span>`,
    },
  ];
  return html`
    <div class="curves">
      <svg role="img" aria-label=${t.title} onPointerMove=${point} onPointerDown=${point}>
        ${GRID.map((level) => html`<line x2="100%" y1="${100 - 100 * level}%" y2="${100 - 100 * level}%" /><text x="-8" y="${100 - 100 * level}%" dy="4" text-anchor="end">${percent(level)}</text>`)}
        ${ticks.map((days) => html`<text x="${x(days)}%" y="100%" dy="20" text-anchor="middle">${number(days)}</text>`)}
        <text x="50%" y="100%" dy="40" text-anchor="middle">${t.axis}</text>
        <line class="pointed" x1="${x(day)}%" x2="${x(day)}%" y2="100%" />
        <svg viewBox="0 0 100 100" preserveAspectRatio="none">
          ${curves.map((curve, i) => html`<polyline data-curve=${i} points=${points(curve)} />`)}
        </svg>
        ${curves.map((curve, i) => html`<circle data-curve=${i} r="3.5" cx="${x(curve.last)}%" cy="${y(curve, curve.last)}%" />`)}
      </svg>
    </div>
    <${Table} label=${t.title} rows=${curves} columns=${columns} />`;
}
