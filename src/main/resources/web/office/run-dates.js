/** The dates of a new event: one, or a run. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { weekday } from '../shared/words.js';
import { CheckField, TextField, TimeField } from '../staff/fields.js';
import { toLocal } from '../staff/typed.js';
import { when } from '../staff/words.js';
import { MAX_DATES } from './each-date.js';
import { e, labels } from './event-words.js';
import { AddButton, editRows, FormSection, RemoveButton } from './parts.js';

/** @typedef {{ start?: string, repeats?: boolean, lastDay?: string, weekdays?: number[] }} Series Sunday is 0 */
/** @typedef {{ series: Series[], skipped: string[] }} Schedule */

const t = ownWords({
  en: {
    text: (zone = '') => `Times are those of ${zone}. Several dates make a run.`,
    repeats: 'Repeat',
    lastDay: 'Last day',
    days: 'On these days',
    add: 'Add another date',
    remove: 'Remove this date',
    skip: (date = '') => `Leave out ${date}`,
    restore: 'Bring back those left out',
    tooMany: (n = 0) => `A run has at most ${n} dates.`,
  },
  de: {
    text: (zone = '') => `Zeiten gelten in ${zone}. Mehrere Termine bilden eine Serie.`,
    repeats: 'Wiederholen',
    lastDay: 'Letzter Tag',
    days: 'An diesen Tagen',
    add: 'Weiteren Termin hinzufügen',
    remove: 'Diesen Termin entfernen',
    skip: (date = '') => `${date} auslassen`,
    restore: 'Ausgelassene zurückholen',
    tooMany: (n = 0) => `Eine Serie hat höchstens ${n} Termine.`,
  },
});

const DAY_MS = 86_400_000;
const WEEK = [1, 2, 3, 4, 5, 6, 0];
/** The first Sunday of 1970. */
const SUNDAY_MS = 3 * DAY_MS;

/** @type {(series: Series, zone: string) => number[]} */
const weekdaysOf = ({ start, weekdays }, zone) =>
  weekdays ?? (start ? [new Date(`${toLocal(start, zone)}Z`).getUTCDay()] : []);

/**
 * Each date keeps its local time when the clocks change.
 *
 * @param {Schedule} schedule
 * @param {string} zone
 * @returns {string[]} such as "2030-03-01T20:00", the earliest first
 */
export function datesOf({ series, skipped }, zone) {
  const dates = series.flatMap((one) => {
    if (!one.start) return [];
    const first = toLocal(one.start, zone);
    if (!one.repeats || !one.lastDay) return [first];
    const days = weekdaysOf(one, zone);
    const found = [];
    const endMs = Date.parse(`${one.lastDay}T23:59Z`);
    for (
      let ms = Date.parse(`${first}Z`);
      ms <= endMs && days.length > 0 && found.length <= 2 * MAX_DATES;
      ms += DAY_MS
    ) {
      if (days.includes(new Date(ms).getUTCDay())) found.push(new Date(ms).toISOString().slice(0, first.length));
    }
    return found;
  });
  return [...new Set(dates)].filter((date) => !skipped.includes(date)).sort();
}

/** @param {{ schedule: Schedule, onChange: (schedule: Schedule) => void, zone: string, children?: unknown }} props */
export function DateFields({ schedule, onChange, zone, children }) {
  const { series, skipped } = schedule;
  const dates = datesOf(schedule, zone);
  /** @param {string} date */
  const chip = (date) => {
    const text = when(`${date}Z`, 'UTC').replace(/ UTC$/, '');
    return html`<li key=${date}>${text}<${RemoveButton} label=${t.skip(text)} onClick=${() => onChange({ series, skipped: [...skipped, date] })} /></li>`;
  };
  return html`
    <${FormSection} title=${labels.localStartTimes} text=${t.text(zone)}>
      ${editRows(series, (next) => onChange({ skipped, series: next })).map(({ row, field, remove }) => {
        const days = weekdaysOf(row, zone);
        const setDays = field('weekdays').onChange;
        return html`
          <div class="part">
            <div class="series">
              <${TimeField} label=${labels.startTime} zone=${zone} required ...${field('start')} name=${series.length === 1 ? 'startTime' : undefined} />
              <${CheckField} label=${t.repeats} ...${field('repeats')} />
            </div>
            ${
              row.repeats &&
              html`
              <div class="series">
                <${TextField} type="date" label=${t.lastDay} required min=${row.start && toLocal(row.start, zone).split('T')[0]} ...${field('lastDay')} />
                <div class="switch" role="group" aria-label=${t.days}>
                  ${WEEK.map(
                    (day) => html`
                    <button type="button" aria-pressed=${days.includes(day)}
                      onClick=${() => setDays(days.includes(day) ? days.filter((other) => other !== day) : [...days, day])}>
                      ${weekday(SUNDAY_MS + day * DAY_MS, 'UTC')}
                    </button>`,
                  )}
                </div>
              </div>`
            }
            ${series.length > 1 && html`<${RemoveButton} label=${t.remove} onClick=${remove} />`}
          </div>`;
      })}
      <${AddButton} label=${t.add} onClick=${() => onChange({ skipped, series: [...series, {}] })} />
      ${dates.length > MAX_DATES && html`<p class="fault" role="alert">${t.tooMany(MAX_DATES)}</p>`}
      ${dates.length > 1 && dates.length <= MAX_DATES && html`<strong role="status">${e.dates(dates.length)}</strong><ul class="chips">${dates.map(chip)}</ul>`}
      ${skipped.length > 0 && html`<button type="button" class="quiet add-button" onClick=${() => onChange({ series, skipped: [] })}>${t.restore}</button>`}
      ${children}
    <//>`;
}
