/** What stands above each of the reports. */
import { html } from '../shared/preact.js';
import { SelectField, TextField } from '../staff/fields.js';
import { PageHeader } from '../staff/layout.js';
import { usePageState } from './parts.js';
import { daysText, periods } from './report-days.js';
import { t } from './report-words.js';

/** @import { DayRangeJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */

const PATHS = { sales: '', statement: '/statement', occupancy: '/occupancy' };

/** @param {{ tab: keyof typeof PATHS, text?: Content }} props */
export const ReportsHeader = ({ tab, text }) => html`
  <${PageHeader} title=${t.reports} text=${text} />
  <nav class="tabs" aria-label=${t.reports}>
    ${Object.entries(PATHS).map(
      ([key, path]) =>
        html`<a href="/office/reports${path}" aria-current=${key === tab ? 'page' : undefined}>${Reflect.get(t.tabs, key)}</a>`,
    )}
  </nav>`;

/** While a year is typed, a date field passes through the years 2, 20 and 202. */
const isTyped = (day = '') => !day || /^[12]\d{3}-/.test(day);

/** The period that was last chosen holds for the other reports too. @type {DayRangeJson | undefined} */
let chosen;

/** @param {string} initial a key of `periods` */
export function usePeriod(initial) {
  const [days, showDays] = usePageState('days', chosen ?? periods()[initial]);
  /** @param {DayRangeJson} next */
  const setDays = (next) => {
    chosen = next;
    showDays(next);
  };
  const { firstDay = '', lastDay = '' } = days;
  const isValid = isTyped(firstDay) && isTyped(lastDay) && (!lastDay || firstDay <= lastDay);
  const [period = 'own'] =
    Object.entries(periods()).find(([, each]) => each.firstDay === firstDay && each.lastDay === lastDay) ?? [];
  /** @type {(label: string, name: keyof DayRangeJson) => unknown} */
  const dayField = (label, name) => html`
    <${TextField} type="date" name=${name} max="2999-12-31" label=${label} value=${days[name]}
      onChange=${(/** @type {string} */ day) => setDays({ ...days, [name]: day })} />`;
  const fields = html`
    <${SelectField} name="period" label=${t.period} value=${period}
      options=${Object.entries(t.periods).filter(([key]) => key !== 'own' || key === period)}
      onChange=${(/** @type {string} */ key) => setDays(periods()[key])} />
    ${dayField(t.from, 'firstDay')}
    ${dayField(t.to, 'lastDay')}`;
  return { days, isValid, fields, text: isValid && (daysText(days) || t.periods[period === 'all' ? 'all' : 'own']) };
}
