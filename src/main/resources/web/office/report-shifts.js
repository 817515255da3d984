/** The cash counts that belong to a report. */
import { nameOfTill, tillOf } from '../counter/till.js';
import { t as counterWords } from '../counter/words.js';
import { html } from '../shared/preact.js';
import { isFree } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Badge, Card } from '../staff/layout.js';
import { joinedLists, Table, useWholeList } from '../staff/table.js';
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
const shiftsOf = ({ firstDay = '', lastDay }) =>
  joinedLists(
    async () => ((await listShifts('-')).shifts ?? []).map(tillOf),
    async (till, pageToken) => {
      const { shifts = [], nextPageToken } = await listShifts(till, pageToken);
      const since = shifts.filter(({ closeTime }) => dayOf(closeTime) >= firstDay);
      const rows = since.filter(({ openTime }) => !lastDay || dayOf(openTime) <= lastDay);
      return { rows, nextPageToken: since.length === shifts.length ? nextPageToken : '' };
    },
  );

/** @param {{ days: DayRangeJson }} props shows nothing if there was no shift */
export function ShiftsCard({ days }) {
  const list = useWholeList(shiftsOf(days), []);
  const shifts = list.rows?.toSorted((a, b) => tillOf(a).localeCompare(tillOf(b)));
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
  if (!list.error && !shifts?.length) return null;
  return html`<${Card} title=${t.shifts}><${Table} label=${t.shifts} ...${list} rows=${shifts} href=${(/** @type {ShiftJson} */ { name }) => `/office/${name}`} columns=${columns} /><//>`;
}
