/** Days such as "2027-03-01" in the house's zone, and the rows of a report along a time axis. */
import { serverNow } from '../shared/rpc.js';
import { clock, dateRange, longDate, monthAndYear, monthName, nanos, number, shortDate, sum } from '../shared/words.js';
import { toLocal } from '../staff/typed.js';
import { houseZone } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { t } from './report-words.js';

/** @import { CurrencyReportJson, DayRangeJson, SalesRowJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Point } from './chart.js' */

/** @typedef {'GROUPING_HOUR' | 'GROUPING_DAY' | 'GROUPING_MONTH'} Step */

const DAY_MS = 86_400_000;
const MAX_DAYS = 92;
/** A longer axis gets no points for the times without sales. */
const MAX_POINTS = 2_000;

export const today = () => toLocal(new Date(serverNow()).toISOString(), houseZone()).slice(0, 10);

/** @type {(day: string, count: number) => string} */
export const addDays = (day, count) => new Date(Date.parse(day) + count * DAY_MS).toISOString().slice(0, 10);

/** @type {(first: string, last: string) => number} */
export const daysBetween = (first, last) => (Date.parse(last) - Date.parse(first)) / DAY_MS;

/** @type {(day: string, count: number) => string} the first day of that month */
function addMonths(day, count) {
  const date = new Date(`${day.slice(0, 7)}-01`);
  date.setUTCMonth(date.getUTCMonth() + count);
  return date.toISOString().slice(0, 10);
}

/** @returns {Record<string, DayRangeJson>} by their keys in `t.periods` */
export function periods() {
  const day = today();
  /** @param {number} back */
  const month = (back) => ({ firstDay: addMonths(day, -back), lastDay: addDays(addMonths(day, 1 - back), -1) });
  return {
    today: { firstDay: day, lastDay: day },
    yesterday: { firstDay: addDays(day, -1), lastDay: addDays(day, -1) },
    month: month(0),
    lastMonth: month(1),
    year: { firstDay: `${day.slice(0, 4)}-01-01`, lastDay: `${day.slice(0, 4)}-12-31` },
    all: { firstDay: '', lastDay: '' },
  };
}

/** @type {(days: DayRangeJson) => Step} */
export function stepFor({ firstDay = '', lastDay = '' }) {
  const count = daysBetween(firstDay, lastDay || today()) + 1;
  return count === 1 ? 'GROUPING_HOUR' : count <= MAX_DAYS ? 'GROUPING_DAY' : 'GROUPING_MONTH';
}

/** @param {DayRangeJson} days */
export function daysText({ firstDay, lastDay }) {
  if (!firstDay || !lastDay) return '';
  return firstDay === lastDay ? longDate(firstDay, 'UTC') : dateRange(firstDay, lastDay, 'UTC');
}

/** @param {string} [period] an hour, a day or a month, as a row has it */
export function periodText(period = '') {
  if (period.includes('T')) return clock(`${period.slice(0, 16)}Z`, 'UTC');
  if (!period) return t.undated;
  return period.length > 7 ? longDate(period, 'UTC') : monthAndYear(period, 'UTC');
}

/** @type {(step: Step, first: string, last: string) => string[]} */
function axisOf(step, first, last) {
  if (step === 'GROUPING_HOUR') {
    return Array.from({ length: 24 }, (_, hour) => `${first.slice(0, 10)}T${String(hour).padStart(2, '0')}:00`);
  }
  const isDays = step === 'GROUPING_DAY';
  const cut = (/** @type {string} */ day) => day.slice(0, isDays ? 10 : 7);
  const all = [cut(first)];
  while (all[all.length - 1] < cut(last) && all.length < MAX_POINTS) {
    all.push(cut((isDays ? addDays : addMonths)(all[all.length - 1], 1)));
  }
  return all;
}

/**
 * One point for each step of the days, also those without sales. An hour that the clocks repeat is one point.
 *
 * @param {CurrencyReportJson} report
 * @param {{ step: Step, days?: DayRangeJson, isSummed?: boolean }} axis `isSummed` adds all earlier points to each
 * @returns {Point[]}
 */
export function pointsOf({ rows = [], currencyCode }, { step, days = {}, isSummed }) {
  const dated = rows.filter(({ period }) => period);
  /** @param {SalesRowJson} [row] */
  const keyOf = (row) => row?.period?.slice(0, 16) ?? today();
  const axis = axisOf(step, days.firstDay || keyOf(dated[0]), days.lastDay || keyOf(dated.at(-1)));
  return [...new Set([...axis, ...dated.map(keyOf)])].sort().map((key) => {
    const totals = dated.filter((row) => (isSummed ? keyOf(row) <= key : keyOf(row) === key)).map((row) => row.totals);
    const sales = { ...sum(totals.map((each) => each?.sales ?? {})), currencyCode };
    const tickets = totals.reduce((count, each) => count + Number(each?.ticketCount ?? 0), 0);
    const tick = { GROUPING_HOUR: periodText, GROUPING_DAY: shortDate, GROUPING_MONTH: monthName }[step](key, 'UTC');
    const text = `${exactMoney(sales)} · ${t.ticketCount(number(tickets))}`;
    return { label: periodText(key), tick, value: nanos(sales) / 1e9, text };
  });
}
