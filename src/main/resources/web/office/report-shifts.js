/** The cash counts that belong to a report. */
import { nameOfTill, tillOf } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { isFree } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Badge, Card } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { toLocal } from '../staff/typed.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { today } from './report-days.js';
import { t } from './report-words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { DayRangeJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const PAGE_SIZE = 500;

/** @param {string} [time] none while a shift is open */
const dayOf = (time) => (time ? toLocal(time, houseZone()).slice(0, 10) : today());

/** @type {(till: string, pageToken?: string) => Promise<{ shifts?: ShiftJson[], nextPageToken?: string }>} */
const listShifts = (till, pageToken) =>
  api('counter.CounterService', 'ListShifts', { parent: `tills/${till}`, pageSize: PAGE_SIZE, pageToken });

/** @param {DayRangeJson} days the shifts that were open on one of them */
async function shiftsOf({ firstDay = '', lastDay }) {
  const found = [];
  for (const newest of (await listShifts('-')).shifts ?? []) {
    let pageToken = '';
    do {
      const { shifts = [], nextPageToken = '' } = await listShifts(tillOf(newest), pageToken);
      const since = shifts.filter(({ closeTime }) => dayOf(closeTime) >= firstDay);
      found.push(...since.filter(({ openTime }) => !lastDay || dayOf(openTime) <= lastDay));
      pageToken = since.length === shifts.length ? nextPageToken : '';
    } while (pageToken);
  }
  return found;
}

/** @param {{ days: DayRangeJson }} props shows nothing if there was no shift */
export function ShiftsCard({ days }) {
  const { value: shifts, error, reload } = useLoaded(() => shiftsOf(days), []);
  /** @type {Column<ShiftJson>[]} */
  const columns = [
    {
      title: t.till,
      cell: (shift) => html`${nameOfTill(shift)}<small>${when(shift.openTime, houseZone())}</small>`,
    },
    {
      title: t.expected,
      kind: 'number',
      cell: ({ countedCash, expectedCash }) => countedCash && exactMoney(expectedCash),
    },
    { title: t.counted, kind: 'number', cell: ({ countedCash }) => countedCash && exactMoney(countedCash) },
    {
      title: t.difference,
      kind: 'number',
      cell: ({ difference, lateCash, remainingDifference = difference }) =>
        remainingDifference
          ? html`
            <${Badge} tone=${isFree(remainingDifference) ? 'good' : 'bad'}>${exactMoney(remainingDifference)}<//>
            ${lateCash && html`<small>${counterWords.atCount(exactMoney(difference))}</small>`}`
          : html`<${Badge}>${t.stillOpen}<//>`,
    },
  ];
  if (!error && !shifts?.length) return null;
  return html`<${Card} title=${t.shifts}><${Table} label=${t.shifts} rows=${shifts} href=${(/** @type {ShiftJson} */ { name }) => `/office/${name}`} ...${{ columns, error, reload }} /><//>`;
}
