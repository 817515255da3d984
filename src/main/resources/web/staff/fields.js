/**
 * The form and its fields. A field has `label`, `value` and `onChange(value)`; other properties go to its input.
 *
 *   const { values, field } = useValues({ name: '', price: undefined });
 *   html`<${Form} action=${() => save(values)} label=${s.save}>
 *     <${TextField} label="Name" required ...${field('name')} />
 *     <${AmountField} label="Price" currency="EUR" ...${field('price')} />
 *   <//>`
 */

import { useAction } from '../shared/action.js';
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { language, number } from '../shared/words.js';
import { useElementId } from './element-id.js';
import { checkFields, showRefusal, useFieldFault } from './field-faults.js';
import { Problem } from './notice.js';
import { isOvertaken } from './overtaken.js';
import { Progress } from './progress.js';
import { formatAmount, instantsOf, parseAmount, parseClock, toLocal } from './typed.js';
import { isSending } from './unsaved.js';
import { s } from './words.js';

/** @import { Money } from '../shared/words.js' */
/** @import { Content } from './layout.js' */

/**
 * @template Value
 * @typedef {{ label: string, value: Value, onChange: (value: Value) => void, hint?: Content, isLabelHidden?: boolean }} FieldProps
 */

/** @typedef {{ currentTarget: HTMLInputElement }} Typing */

/**
 * @template {object} Values
 * @param {Values | (() => Values)} initial
 */
export function useValues(initial) {
  const [values, setValues] = useState(initial);
  const [first] = useState(values);
  /** @param {Partial<Values>} changes */
  const change = (changes) => setValues((all) => ({ ...all, ...changes }));
  /** @param {keyof Values & string} name */
  const field = (name) => ({
    name,
    value: values[name],
    onChange: (/** @type {unknown} */ value) => setValues((all) => ({ ...all, [name]: value })),
  });
  return { values, change, field, setValues, isTouched: values !== first };
}

/**
 * Runs `action` once at a time, and shows its error at the fields that it is about, or else above the buttons. What was typed stays.
 *
 * @param {{ action: () => Promise<unknown>, label: string, isDanger?: boolean, disabled?: boolean, onCancel?: () => void,
 *   buttons?: Content, cancelLabel?: string, texts?: Record<string, string[]>, labels?: Record<string, string>,
 *   children?: Content }} props `texts` and `labels` as in `Problem`
 */
export function Form({ action, label, isDanger, disabled, onCancel, cancelLabel, buttons, texts, labels, children }) {
  const { run, isBusy, error } = useAction(async (/** @type {HTMLFormElement} */ form) => {
    try {
      await action();
    } catch (refusal) {
      if (await isOvertaken(refusal)) return;
      if (!showRefusal(form, Object(refusal), texts) || Object(refusal).dates) throw refusal;
    }
  });
  /** @param {Event & { currentTarget: HTMLFormElement }} event */
  const submit = (event) => {
    event.preventDefault();
    if (checkFields(event.currentTarget)) run(event.currentTarget);
  };
  return html`
    <form class="stack" novalidate onSubmit=${submit}>
      ${children}
      <${Problem} error=${error} texts=${texts} labels=${labels} />
      ${isBusy && html`<${Progress} />`}
      <div class="cluster form-buttons">
        <button class=${isDanger ? 'primary danger' : 'primary'} disabled=${disabled} aria-busy=${isBusy}>${label}</button>
        ${buttons}
        ${onCancel && html`<button type="button" class="quiet" onClick=${() => isSending.value || onCancel()}>${cancelLabel ?? s.cancel}</button>`}
      </div>
    </form>`;
}

/**
 * @param {{ label: string, hint?: Content, fault?: string, isLabelHidden?: boolean,
 *   children: (input: object) => Content }} props
 */
function Labelled({ label, hint, fault: typed, isLabelHidden, children }) {
  const id = useElementId();
  const { fault: refused, box } = useFieldFault();
  const fault = typed || refused?.text;
  const note = fault || hint;
  return html`
    <div class="field" ...${box}>
      <label for=${id} class=${isLabelHidden && 'unseen'}>${label}</label>
      ${children({ id, 'aria-describedby': note ? `${id}-note` : undefined, 'aria-invalid': fault ? true : undefined })}
      ${note && html`<small id="${id}-note" class=${fault && 'fault'} lang=${refused?.lang}>${note}</small>`}
    </div>`;
}

/**
 * The browser would cut off what is pasted beyond `maxlength` without a word, so this field says that it is too long.
 *
 * @param {FieldProps<string> & { rows?: number, maxlength?: string | number }} props with `rows`, it has several lines
 */
export function TextField({ label, hint, isLabelHidden, value, onChange, maxlength = Infinity, ...input }) {
  const fault = value?.length > Number(maxlength) ? s.faults.tooLong(number(value.length), number(maxlength)) : '';
  const isBlank = Reflect.get(input, 'required') && /^\s+$/.test(value);
  const ref = useFault(isBlank ? s.faults.empty : fault);
  return html`
    <${Labelled} ...${{ label, hint, fault, isLabelHidden }}>${(/** @type {object} */ own) => html`
      <${input.rows ? 'textarea' : 'input'} autocomplete="off" ...${own} ...${input} ref=${ref} value=${value ?? ''}
        onInput=${(/** @type {Typing} */ event) => onChange(event.currentTarget.value)} />`}
    <//>`;
}

/** @param {FieldProps<number | undefined>} props a whole number; undefined while it is empty */
export const NumberField = ({ value, onChange, ...rest }) => html`
  <${TextField} type="number" min="0" ...${rest} value=${value}
    onChange=${(/** @type {string} */ text) => onChange(text === '' ? undefined : Number(text))} />`;

/** @param {FieldProps<string> & { options: [value: string, text: string][] }} props */
export const SelectField = ({ label, hint, isLabelHidden, value, onChange, options, ...input }) => html`
  <${Labelled} ...${{ label, hint, isLabelHidden }}>${(/** @type {object} */ own) => html`
    <select ...${own} ...${input} value=${value ?? ''} onChange=${(/** @type {Typing} */ event) => onChange(event.currentTarget.value)}>
      ${options.map(([option, text]) => html`<option value=${option}>${text}</option>`)}
    </select>`}
  <//>`;

/** @param {FieldProps<boolean>} props */
export const CheckField = ({ label, hint, value, onChange, ...input }) => html`
  <label class="check">
    <input type="checkbox" ...${input} checked=${Boolean(value)}
      onChange=${(/** @type {Typing} */ event) => onChange(event.currentTarget.checked)} />
    <span>${label}${hint && html` <small>${hint}</small>`}</span>
  </label>`;

/** @param {FieldProps<string> & { options: [value: string, text: string][] }} props a few choices side by side */
export const Switch = ({ label, value, onChange, options }) => html`
  <div class="switch" role="group" aria-label=${label}>
    ${options.map(
      ([option, text]) =>
        html`<button type="button" aria-pressed=${option === value} data-chosen=${option === value || undefined} onClick=${() => onChange(option)}>${text}</button>`,
    )}
  </div>`;

/**
 * What is typed for a value. It is kept until the value, or what `shown` depends on, changes from outside.
 *
 * @template Text
 * @param {Text} shown the text of the current value
 * @returns {[Text, (text: Text, shownNext: Text) => void]}
 */
function useTyped(shown) {
  const [typed, setTyped] = useState({ text: shown, shown });
  const isCurrent = JSON.stringify(typed.shown) === JSON.stringify(shown);
  if (!isCurrent) setTyped({ text: shown, shown });
  return [isCurrent ? typed.text : shown, (text, shownNext) => setTyped({ text, shown: shownNext })];
}

/**
 * A form is not sent while an input has a fault.
 *
 * @param {string} fault
 */
function useFault(fault) {
  const input = useRef(/** @type {HTMLInputElement | null} */ (null));
  useLayoutEffect(() => input.current?.setCustomValidity(fault), [fault]);
  return input;
}

/** @param {FieldProps<Money | undefined> & { currency: string }} props the value is undefined unless it is an amount */
export function AmountField({ label, hint, isLabelHidden, value, onChange, currency, ...input }) {
  /** @param {Money} [amount] */
  const format = (amount) => (amount ? formatAmount(amount, currency, language.value) : '');
  const [text, setText] = useTyped(format(value));
  const [isLeft, setLeft] = useState(false);
  const fault = text.trim() && !value ? s.badAmount(format({ units: '12', nanos: 5e8 })) : '';
  const ref = useFault(fault);
  /** @param {Typing} event */
  const type = ({ currentTarget: { value: typed } }) => {
    const amount = parseAmount(typed, currency, language.value);
    setText(typed, format(amount));
    setLeft(false);
    onChange(amount);
  };
  const leave = () => (value ? setText(format(value), format(value)) : setLeft(true));
  return html`
    <${Labelled} ...${{ label, hint, isLabelHidden }} fault=${isLeft && fault}>${(/** @type {object} */ own) => html`
      <span class="amount">
        <input inputmode="decimal" autocomplete="off" ...${own} ...${input} ref=${ref} value=${text} onInput=${type} onBlur=${leave} />
        <span>${currency}</span>
      </span>`}
    <//>`;
}

/**
 * A date and a time on the clocks of `zone`. The value is a timestamp, or undefined unless both are valid.
 *
 * @param {FieldProps<string | undefined> & { zone: string, name?: string, required?: boolean }} props
 */
export function TimeField({ label, hint, value, onChange, zone, name, required }) {
  /** @param {string} [time] */
  const format = (time) => (time ? toLocal(time, zone).split('T') : ['', '']);
  const [[day, clock], setText] = useTyped(format(value));
  const [isLeft, setLeft] = useState(false);
  /** @type {(day: string, clock: string) => string[] | undefined} */
  const read = (day, clock) =>
    /^[12]\d{3}-/.test(day) && parseClock(clock) ? instantsOf(`${day}T${parseClock(clock)}`, zone) : undefined;
  const instants = read(day, clock);
  const fault = value || (!day && !clock.trim()) ? '' : instants ? s.skippedTime : s.badTime;
  const ref = useFault(fault);
  /** @type {(day: string, clock: string) => void} */
  const type = (day, clock) => {
    const time = read(day, clock)?.[0];
    setText([day, clock], format(time));
    setLeft(false);
    onChange(time);
  };
  const leave = () => (value ? setText(format(value), format(value)) : setLeft(true));
  const { fault: refused, box } = useFieldFault();
  const shownFault = (isLeft && fault) || refused?.text;
  const own = shownFault ? { 'aria-invalid': true, 'aria-describedby': `${box.id}-note` } : {};
  const note = shownFault || (instants?.length === 2 && instants[0] === value && s.repeatedTime) || hint;
  return html`
    <fieldset class="field" ...${box}>
      <legend>${label}</legend>
      <span class="day-and-clock">
        <input type="date" name=${name} ...${own} aria-label="${label}: ${s.date}" max="9999-12-31" required=${required} value=${day}
          onInput=${(/** @type {Typing} */ event) => type(event.currentTarget.value, clock)} />
        <input ...${own} aria-label="${label}: ${s.time}" placeholder="hh:mm" autocomplete="off" required=${required} ref=${ref} value=${clock}
          onInput=${(/** @type {Typing} */ event) => type(day, event.currentTarget.value)} onBlur=${leave} />
      </span>
      ${note && html`<small id="${box.id}-note" class=${shownFault && 'fault'} lang=${refused?.lang}>${note}</small>`}
    </fieldset>`;
}
