import { html } from '../shared/preact.js';
import { CheckField } from './fields.js';
import { s } from './words.js';

/** @import { Content } from './layout.js' */

/**
 * Several of many. A long list scrolls, so that what follows it stays in sight.
 *
 * @param {{ label: string, options: [value: string, text: string, hint?: Content][], value: string[],
 *   onChange: (value: string[]) => void }} props
 */
export function CheckList({ label, options, value, onChange }) {
  const all = options.map(([option]) => option);
  return html`
    <fieldset class="check-list">
      <legend>${label} <small>${value.length} / ${all.length}</small></legend>
      ${
        all.length > 1 &&
        html`
        <div class="cluster">
          <button type="button" class="link" onClick=${() => onChange(all)}>${s.all}</button>
          <button type="button" class="link" onClick=${() => onChange([])}>${s.none}</button>
        </div>`
      }
      <div class="check-options">
        ${options.map(
          ([option, text, hint]) => html`
          <${CheckField} key=${option} label=${text} hint=${hint} value=${value.includes(option)}
            onChange=${(/** @type {boolean} */ isOn) => onChange(all.filter((each) => (each === option ? isOn : value.includes(each))))} />`,
        )}
      </div>
    </fieldset>`;
}
