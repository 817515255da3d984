/** Edits something that each date of a run has its own copy of: the event itself, a code or a block. */
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { CheckField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { datesStep, withProgress } from '../staff/progress.js';
import { s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { useDateChoice } from './date-choice.js';
import { dateOf, forEachDate, withinRate } from './each-date.js';
import { differences, outermost, PART, useEditing } from './editing.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Step } from '../staff/progress.js' */

const t = ownWords({
  en: {
    saveAll: (n = 0) => `Save for ${n} dates`,
    differ: (date = '') => `Some dates differ from ${date}`,
    keep: 'They keep their own values. Only what is ticked gets the value in this form.',
    clash: (date = '', label = '', theirs = '') => `${date}: “${label}” is now ${theirs}. Saving again replaces that.`,
    here: (label = '', own = '') => `${label} (here: ${own})`,
    more: (n = 0) => ` and ${n} more`,
    yes: 'yes',
    no: 'no',
    none: 'none',
  },
  de: {
    saveAll: (n = 0) => `Für ${n} Termine speichern`,
    differ: (date = '') => `Manche Termine weichen von ${date} ab`,
    keep: 'Sie behalten ihre eigenen Werte. Nur was angekreuzt ist, erhält den Wert aus diesem Formular.',
    clash: (date = '', label = '', theirs = '') =>
      `${date}: „${label}“ ist jetzt ${theirs}. Erneutes Speichern ersetzt das.`,
    here: (label = '', own = '') => `${label} (hier: ${own})`,
    more: (n = 0) => ` und ${n} weitere`,
    yes: 'ja',
    no: 'nein',
    none: 'ohne',
  },
});

const MAX_NAMED_DATES = 5;
const MAX_TEXT_LENGTH = 60;

/** @param {string[]} texts one for each date */
const some = (texts) =>
  texts.slice(0, MAX_NAMED_DATES).join('; ') +
  (texts.length > MAX_NAMED_DATES ? t.more(texts.length - MAX_NAMED_DATES) : '');

/** @type {(key: string, value: unknown, zone?: string) => string} */
function plainText(key, value, zone) {
  if (typeof value === 'boolean') return value ? t.yes : t.no;
  if (!value) return t.none;
  if (Object(value).currencyCode) return exactMoney(Object(value));
  const text = String(value);
  if (key.endsWith('Time')) return when(text, zone);
  return text.length > MAX_TEXT_LENGTH ? `${text.slice(0, MAX_TEXT_LENGTH)}…` : text;
}

/** @param {string[]} [dates] what has changed on other dates than the form's */
const mismatch = (dates) => Object.assign(new Error(), { reason: 'ETAG_MISMATCH', dates });

/**
 * @template Resource, Values
 * @typedef {object} RunEditor
 * @property {EventJson} event
 * @property {boolean} [isForRun]
 * @property {Resource} resource that of `event`, which the form shows
 * @property {(resource: Resource) => Values} valuesOf
 * @property {(key: string, one: Values, other: Values) => string} labelOf
 * @property {(key: string, values: Values, date: EventJson) => string | false} [textOf] for values that need words
 * @property {(date: EventJson) => Promise<Resource | undefined>} read
 * @property {string} missing says what happens to the dates that have no such resource
 * @property {(edit: DateEdit<Resource, Values>) => Promise<unknown>} [check] runs for all dates before the first `write`
 * @property {(edit: DateEdit<Resource, Values>) => Promise<Resource | undefined>} write
 * @property {(resource: Resource) => void} onSaved
 */

/**
 * @template Resource, Values
 * @typedef {{ date: EventJson, before?: Resource, values: Values, keys: string[], laterEvents?: string[] }} DateEdit
 */

/**
 * As `useEditing`. Each chosen date gets the values that were changed, and keeps its others. Nothing is saved if somebody
 * else has changed one of these values on any date since the form showed it.
 *
 * @template {{ etag?: string }} Resource
 * @template {object} Values
 * @param {RunEditor<Resource, Values>} editor
 */
export function useRunEditing(editor) {
  const { event, valuesOf, labelOf, read, write, check } = editor;
  const { dates, chosen, field } = useDateChoice(event, editor.isForRun);
  const others = chosen.filter(({ name }) => name !== event.name);
  const [aligned, setAligned] = useState(/** @type {string[]} */ ([]));
  /**
   * @param {EventJson[]} all
   * @param {(step: Step) => void} [show]
   */
  const readEach = async (all, show) => {
    const found = /** @type {Map<string | undefined, Resource | undefined>} */ (new Map());
    for (const date of all) {
      if (all.length > 1) show?.(datesStep('checking', found.size, all.length));
      found.set(date.name, await withinRate(() => read(date)));
    }
    return found;
  };
  const loaded = useLoaded(() => readEach(others.length > 0 ? dates : []), [others.length > 0]);
  const [newer, setNewer] = useState(/** @type {NonNullable<typeof loaded.value>} */ (new Map()));
  const seen = new Map([...(loaded.value ?? []), ...newer]);
  /** @type {(key: string, values: Values, date: EventJson) => string} */
  const textOf = (key, values, date) =>
    editor.textOf?.(key, values, date) || plainText(key, Reflect.get(values, key), date.timeZone);

  /** @param {DateEdit<Resource, Values>} edit */
  const clashesOf = ({ date, before, values, keys }) => {
    const shown = seen.get(date.name);
    if (date.name === event.name) return [];
    if (!before) return shown ? [`${editor.missing} ${dateOf(date)}`] : [];
    const theirs = valuesOf(before);
    return differences(theirs, shown ? valuesOf(shown) : values)
      .filter((key) => keys.includes(key))
      .map((key) => t.clash(dateOf(date), labelOf(key, theirs, values), textOf(key, theirs, date)));
  };

  /** @type {(own: Resource, values: Values, changed: string[]) => Promise<Resource>} */
  const store = async (own, values, changed) => {
    const latest = await withProgress((show) => readEach(chosen, show));
    if (latest.has(event.name) && latest.get(event.name)?.etag !== own.etag) throw mismatch();
    /** @param {EventJson} date */
    const editOf = (date) => {
      const before = latest.get(date.name);
      if (!before) return { date, values, keys: Object.keys(values) };
      const keys = differences(valuesOf(before), values).filter(
        (key) => changed.includes(key) || aligned.includes(key) || aligned.includes(key.split(PART)[0]),
      );
      return {
        date,
        before,
        keys,
        values: { ...valuesOf(before), ...Object.fromEntries(keys.map((key) => [key, values[key]])) },
      };
    };
    // The form's date is last, so that the form stays unsaved until all are done.
    const due = (latest.has(event.name) ? [...others, event] : others).filter((date) => editOf(date).keys.length > 0);
    try {
      const clashes = due.map(editOf).flatMap(clashesOf);
      if (clashes.length > 0) throw mismatch(clashes);
      await forEachDate(
        due,
        async (date, laterEvents) => latest.set(date.name, await write({ ...editOf(date), laterEvents })),
        {
          check: async (date) => others.length > 0 && check?.(editOf(date)),
        },
      );
    } finally {
      setNewer((all) => new Map([...all, ...latest]));
    }
    setAligned([]);
    return latest.get(event.name) ?? own;
  };
  const load = async () => {
    const found = await read(event);
    if (!found) throw Object.assign(new Error(), { reason: 'RESOURCE_NOT_FOUND' });
    return found;
  };
  const form = useEditing({ ...editor, load, store, isAlwaysStored: others.length > 0 });

  const shown = valuesOf(form.base);
  const unlike = others.flatMap((date) => {
    const resource = seen.get(date.name);
    const values = resource ? valuesOf(resource) : shown;
    return outermost(differences(shown, values)).map((key) => ({
      key,
      label: t.here(labelOf(key, shown, values), textOf(key, form.values, event)),
      text: `${dateOf(date)} → ${textOf(key, values, date)}`,
    }));
  });
  const lacking = others.filter(({ name }) => seen.has(name) && !seen.get(name));
  return {
    ...form,
    button: {
      action: form.save,
      label: chosen.length > 1 ? t.saveAll(chosen.length) : s.save,
      disabled: chosen.length === 0 || !others.every(({ name }) => seen.has(name)),
    },
    chosen,
    dates: html`
      ${field}
      <${Problem} error=${loaded.error} retry=${loaded.reload} />
      ${lacking.length > 0 && html`<p class="hint">${editor.missing} ${some(lacking.map(dateOf))}</p>`}
      ${unlike.length > 0 && html`<${Differences} ...${{ event, unlike, aligned }} changed=${form.changed} onChange=${setAligned} />`}`,
  };
}

/**
 * @param {{ event: EventJson, unlike: { key: string, label: string, text: string }[], changed: string[], aligned: string[],
 *   onChange: (aligned: string[]) => void }} props
 */
const Differences = ({ event, unlike, changed, aligned, onChange }) => html`
  <fieldset class="part">
    <legend>${t.differ(dateOf(event))}</legend>
    <p class="hint">${t.keep}</p>
    ${[...new Map(unlike.map(({ key, label }) => [key, label]))].map(
      ([key, label]) => html`
      <${CheckField} key=${key} label=${label} hint=${some(unlike.filter((each) => each.key === key).map(({ text }) => text))}
        value=${changed.includes(key) || aligned.includes(key)} disabled=${changed.includes(key)}
        onChange=${(/** @type {boolean} */ isOn) => onChange(isOn ? [...aligned, key] : aligned.filter((other) => other !== key))} />`,
    )}
  </fieldset>`;
