/** A form for something that others may change at the same time. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { useValues } from '../staff/fields.js';
import { notify } from '../staff/notice.js';
import { useUnsaved } from '../staff/unsaved.js';
import { s } from '../staff/words.js';
import { exactMoney } from './amounts.js';

const t = ownWords({
  en: {
    title: 'Not saved yet: somebody else has changed this meanwhile',
    taken: (label = '') => `${label}: their change is now in the form.`,
    clash: (label = '', theirs = '') =>
      `${label}: you both changed it${theirs && `; they wrote “${theirs}”`}. The form has yours.`,
    next: 'All that you typed is still here. Check it, and save again.',
  },
  de: {
    title: 'Noch nicht gespeichert: Jemand anderes hat das inzwischen geändert',
    taken: (label = '') => `${label}: Die andere Änderung steht jetzt im Formular.`,
    clash: (label = '', theirs = '') =>
      `${label}: von beiden geändert${theirs && `, dort zu „${theirs}“`}. Im Formular steht Ihre Eingabe.`,
    next: 'Alle Ihre Eingaben sind noch da. Bitte prüfen und noch einmal speichern.',
  },
});

const MAX_QUOTE_LENGTH = 120;

/** @type {<Values extends object>(one: Values, other: Values) => (keyof Values & string)[]} */
export const differences = (one, other) =>
  /** @type {never[]} */ (Object.keys({ ...one, ...other })).filter(
    (key) => JSON.stringify(one[key]) !== JSON.stringify(other[key]),
  );

/** Joins the key of a row, such as a kind of ticket, with that of one of its values. No name contains it. */
export const PART = '\0';

/** @type {<Key extends string>(keys: Key[]) => Key[]} without the values of rows that are among the keys themselves */
export const outermost = (keys) => keys.filter((key) => !keys.some((row) => key.startsWith(row + PART)));

/** @param {unknown} value */
function quote(value) {
  if (Object(value).currencyCode) return exactMoney(Object(value));
  return typeof value === 'string' && value.length <= MAX_QUOTE_LENGTH && !/^\d{4}-.*Z$/.test(value) ? value : '';
}

/**
 * Saves the fields that were changed, with the etag of what the form began with. If that is outdated, it takes the other
 * person's changes into the form, keeps what was typed, and says so in `conflict`.
 *
 * @template {{ etag?: string }} Resource
 * @template {object} Values
 * @param {{ resource: Resource, valuesOf: (resource: Resource) => Values, labels?: Record<string, string>,
 *   labelOf?: (key: string, one: Values, other: Values) => string, isAlwaysStored?: boolean,
 *   load: () => Promise<Resource>, onSaved?: (resource: Resource) => void, suggested?: Partial<Values>,
 *   store: (before: Resource, values: Values, changed: (keyof Values & string)[]) => Promise<Resource> }} editor
 */
export function useEditing({
  resource,
  valuesOf,
  labels = {},
  labelOf = (key) => labels[key],
  load,
  store,
  onSaved,
  suggested,
  isAlwaysStored,
}) {
  const [base, setBase] = useState(resource);
  const form = useValues(() => ({ ...valuesOf(resource), ...suggested }));
  const [findings, setFindings] = useState(/** @type {string[]} */ ([]));
  const { values, setValues } = form;
  const mine = differences(values, valuesOf(base));
  useUnsaved(form.isTouched && mine.length > 0);

  /** @type {(before: Resource) => Promise<void>} */
  const save = async (before) => {
    try {
      const saved = mine.length > 0 || isAlwaysStored ? await store(before, values, mine) : before;
      setBase(saved);
      setValues((typed) => (typed === values ? valuesOf(saved) : typed));
      setFindings([]);
      notify(s.saved);
      onSaved?.(saved);
    } catch (error) {
      if (Object(error).reason !== 'ETAG_MISMATCH' || Object(error).dates) throw error;
      const latest = await load();
      if (latest.etag === before.etag) throw error;
      const theirs = valuesOf(latest);
      const unlikeMine = differences(theirs, values);
      const news = differences(theirs, valuesOf(base)).filter((key) => unlikeMine.includes(key));
      // What this form does not show, such as a picture, is no reason to stop.
      if (news.length === 0) return save(latest);
      setBase(latest);
      setValues((typed) => ({
        ...theirs,
        ...Object.fromEntries(differences(typed, valuesOf(base)).map((key) => [key, typed[key]])),
      }));
      setFindings(
        outermost(news).map((key) => {
          const label = labelOf(key, theirs, values);
          return mine.includes(key) ? t.clash(label, quote(theirs[key])) : t.taken(label);
        }),
      );
    }
  };
  const conflict =
    findings.length > 0 &&
    html`<${Note} title=${t.title}><ul>${findings.map((text) => html`<li>${text}</li>`)}</ul><p>${t.next}</p><//>`;
  return { ...form, base, changed: mine, conflict, save: () => save(base) };
}
