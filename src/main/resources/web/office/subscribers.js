/** Who has a series, and their renewal. */
import { loadPdfOfAll, printPdf } from '../counter/print.js';
import { useAction } from '../shared/action.js';
import { lastPart, newRequestId } from '../shared/ids.js';
import { Note } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { SERIES } from '../shared/series.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime, describeSeats, w } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { CheckField, Form, SelectField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Card } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone } from '../staff/words.js';
import { allPages } from './catalog.js';
import { contactWords, savePeople } from './contact-columns.js';
import { loadHall } from './hall-places.js';
import { SCAN } from './report-parts.js';
import { t } from './series-words.js';

/** @import { RenewSeriesResponseJson, SeriesJson, SubscriberJson } from '@api/order/v1/series_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const ROWS_PER_PAGE = 50;
const LETTERS_PER_FILE = 200;

/** By name. @param {string} [name] of the series @param {string} [renewingSeries] */
export async function listSubscribers(name, renewingSeries) {
  const pages = await allPages((pageToken) =>
    api(SERIES, 'ListSubscribers', { name, renewingSeries, pageToken }, SCAN),
  );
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

/** @param {{ series: SeriesJson, renewed?: string }} props with `renewed`, how far that series' subscribers have got with this one */
export function Subscribers({ series, renewed }) {
  const {
    value: all,
    error,
    reload,
  } = useLoaded(() => (renewed ? listSubscribers(renewed, series.name) : listSubscribers(series.name)), []);
  const [stage, setStage] = useState('');
  const seatNames = useSeatNames(series);
  const [query, setQuery] = useState('');
  const [count, setCount] = useState(ROWS_PER_PAGE);
  /** @type {Column<SubscriberJson>[]} */
  const columns = [
    { title: t.labels.displayName, cell: nameOf },
    { title: w.email, isMinor: true, cell: ({ email }) => email },
    { title: t.seats, cell: ({ seatIds }) => series.sameSeat && seatNames(seatIds) },
    ...(renewed
      ? [
          {
            title: t.renewal,
            cell: (/** @type {SubscriberJson} */ { renewal = 'RENEWAL_UNSPECIFIED' }) => Reflect.get(t.stages, renewal),
          },
        ]
      : []),
  ];
  const countOf = (stage = '') => all?.filter(({ renewal }) => renewal === stage).length ?? 0;
  const stages = Object.entries(t.stages)
    .filter(([each]) => countOf(each) > 0)
    .map(([each, text]) => [each, `${text}: ${countOf(each)}`]);
  const title = renewed ? t.renewers : t.subscribers;
  const download = () => savePeople(`subscribers-${lastPart(series.name)}.csv`, columns, all ?? []);
  /** @type {Column<SubscriberJson>} */
  const telephone = { title: contactWords.telephone, isMinor: true, cell: ({ contact }) => contact?.telephone };
  const found = all?.filter(matching(query)).filter(({ renewal }) => !stage || renewal === stage);
  return html`
    <${Card} title="${title}${all ? `: ${all.length}` : ''}" text=${stages.map(([, text]) => text).join(' · ')} actions=${all?.[0] && html`<button class="quiet" onClick=${download}><${Icon} name="download" />CSV</button>`}>
      ${all?.[0] && html`<${TextField} label=${t.find} type="search" value=${query} onChange=${setQuery} />`}
      ${stages.length > 1 && html`<${SelectField} label=${t.renewal} options=${[['', t.allStages], ...stages]} value=${stage} onChange=${setStage} />`}
      <${Letters} subscribers=${all?.filter(({ renewal, email }) => renewal === 'RENEWAL_OPEN' && !email) ?? []} />
      <${Table} label=${title} rows=${found?.slice(0, count)} columns=${[...columns, telephone]} ...${{ error, reload }} empty=${query ? undefined : t.noSubscribers}
        href=${(/** @type {SubscriberJson} */ { booking, renewalBooking }) => `/office/${renewalBooking ?? booking}/subscription`} more=${found?.[count] && (() => setCount(2 * count))} />
    <//>`;
}

/** @param {{ subscribers: SubscriberJson[] }} props those without an email address */
function Letters({ subscribers }) {
  const { run, isBusy, error } = useAction(async (/** @type {number} */ from) => {
    const names = subscribers.slice(from, from + LETTERS_PER_FILE).map(({ renewalBooking }) => renewalBooking);
    await printPdf(await loadPdfOfAll(names, 'CONTENT_RESERVATION'));
  });
  const firsts = subscribers.map((_, i) => i).filter((i) => i % LETTERS_PER_FILE === 0);
  const button = (from = 0) =>
    html`<button class="quiet" aria-busy=${isBusy} onClick=${() => run(from)}>${t.letters(from + 1, Math.min(from + LETTERS_PER_FILE, subscribers.length))}</button>`;
  return firsts.length > 0 && html`<div class="cluster">${firsts.map(button)}</div><${Problem} error=${error} />`;
}

/** @param {{ series: SeriesJson, others: SeriesJson[] }} props */
export function Renewal({ series, others }) {
  const isClerk = hasRole('BOX_OFFICE');
  const { values, field } = useValues({
    renewedSeries: series.renewedSeries,
    renewEndTime: series.renewEndTime,
    reserve: false,
  });
  const [running, setRunning] = useState({ renewedSeries: series.renewedSeries, renewEndTime: series.renewEndTime });
  const [result, setResult] = useState(/** @type {RenewSeriesResponseJson | undefined} */ (undefined));
  const seatNames = useSeatNames(series);
  // The same after an error, so that the next try finishes what this one has begun.
  const requestId = useRef(newRequestId());
  const renew = async () => {
    const sums = { reservedCount: 0, problems: /** @type {string[]} */ ([]) };
    setResult(undefined);
    await allPages(async (pageToken) => {
      const page = await api(
        SERIES,
        'RenewSeries',
        { name: series.name, ...values, pageToken, requestId: requestId.current },
        SCAN,
      );
      sums.reservedCount += page.reservedCount ?? 0;
      sums.problems = [...new Set([...sums.problems, ...(page.problems ?? [])])];
      setResult(values.reserve ? { ...sums } : page);
      return page;
    });
    requestId.current = newRequestId();
    setRunning({ ...values });
  };
  return html`
    <${Card} title=${t.renewal} text=${running.renewEndTime ? t.runsUntil(dateAndTime(running.renewEndTime, houseZone())) : t.renewalText}>
      <${Form} action=${renew} label=${values.reserve ? t.invite : t.renew} labels=${t.labels}>
        <div class="field-row">
          <${SelectField} label=${t.labels.renewedSeries} required options=${[['', ''], ...others.map(({ name, displayName }) => [name, displayName])]} ...${field('renewedSeries')} />
          <${TimeField} label=${t.labels.renewEndTime} required zone=${houseZone()} ...${field('renewEndTime')} />
        </div>
        ${isClerk && html`<${CheckField} label=${t.labels.reserve} hint=${t.reserveHint} ...${field('reserve')} />`}
      <//>
      ${result && html`<${Note} tone="offer" title=${result.problems ? t.invited(result.reservedCount) : t.kept(result.keptCount)}>${result.problems?.map((text) => html`<p lang="en">${text}</p>`)}${result.takenSeatIds && html`<p>${t.taken} ${seatNames(result.takenSeatIds)}</p>`}<//>`}
    <//>
    ${isClerk && running.renewedSeries && html`<${Subscribers} key=${running} series=${series} renewed=${running.renewedSeries} />`}`;
}
