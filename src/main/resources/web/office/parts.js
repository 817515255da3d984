/** Small parts of several pages of the office. */
import { html, useEffect, useState } from '../shared/preact.js';
import { CheckField, SelectField } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';

/** @import { Content } from '../staff/layout.js' */

/** @param {{ title: string, text?: string, children?: Content }} props a part of a long form, with its title at the side */
export const FormSection = ({ title, text, children }) => html`
  <section class="form-section">
    <div><h2>${title}</h2>${text && html`<p class="hint">${text}</p>`}</div>
    <div class="stack">${children}</div>
  </section>`;

/** @param {{ title: string, text: string, children?: Content }} props something that can be done, and its button */
export const Task = ({ title, text, children }) => html`
  <li class="task"><div><strong>${title}</strong><p class="hint">${text}</p></div>${children}</li>`;

/** @param {{ label: string, onClick: () => void }} props */
export const AddButton = ({ label, ...button }) => html`
  <button type="button" class="quiet add-button" ...${button}><${Icon} name="plus" />${label}</button>`;

/** @param {{ label: string, onClick: () => void }} props */
export const RemoveButton = ({ label, onClick }) => html`
  <button type="button" class="icon-button" aria-label=${label} title=${label} onClick=${onClick}><${Icon} name="close" /></button>`;

/** @param {{ label: string, hint?: string, options: string[][], value: string[], onChange: (value: string[]) => void }} props */
export const ChoicesField = ({ label, hint, options, value, onChange }) => html`
  <fieldset class="field">
    <legend>${label}</legend>
    <div class="choice-list">
      ${options.map(
        ([option, text]) => html`<${CheckField} label=${text} value=${value.includes(option)}
          onChange=${(/** @type {boolean} */ isOn) => onChange(isOn ? [...value, option] : value.filter((other) => other !== option))} />`,
      )}
    </div>
    ${hint && html`<small>${hint}</small>`}
  </fieldset>`;

/** @param {{ value: string }} props as those of `SelectField` */
export function ZoneField(props) {
  const known = Intl.supportedValuesOf?.('timeZone') ?? [Intl.DateTimeFormat().resolvedOptions().timeZone];
  const zones = [...new Set([props.value, 'UTC', ...known])].sort();
  return html`<${SelectField} ...${props} options=${zones.map((zone) => [zone, zone.replaceAll('_', ' ')])} />`;
}

/**
 * The rows of a form that has a list, such as the kinds of ticket. Each has a `field` as `useValues` does.
 *
 * @template {object} Row
 * @param {Row[]} rows
 * @param {(rows: Row[]) => void} onChange
 */
export const editRows = (rows, onChange) =>
  rows.map((row, i) => ({
    row,
    remove: () => onChange(rows.toSpliced(i, 1)),
    /** @param {keyof Row & string} name */
    field: (name) => ({
      name,
      value: row[name],
      onChange: (/** @type {unknown} */ value) => onChange(rows.with(i, { ...row, [name]: value })),
    }),
  }));

/**
 * Follows a value once it has stopped changing.
 *
 * @template Value
 * @param {Value} value
 * @param {number} ms
 */
export function useSettled(value, ms) {
  const [settled, setSettled] = useState(value);
  useEffect(() => {
    const timer = setTimeout(() => setSettled(value), ms);
    return () => clearTimeout(timer);
  }, [value]);
  return settled;
}

/**
 * As `useState`, but Back and a reload bring the value back. It is not in the address, since a filter may name a person.
 *
 * @template Value
 * @param {string} key
 * @param {Value} initial
 * @returns {[Value, (value: Value) => void]}
 */
export function usePageState(key, initial) {
  const [value, setValue] = useState(history.state?.[key] ?? initial);
  /** @param {Value} next */
  const set = (next) => {
    setValue(next);
    history.replaceState({ ...history.state, [key]: next }, '');
  };
  return [value, set];
}
