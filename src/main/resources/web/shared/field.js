import { html } from './preact.js';

/**
 * A required input with its label. Other properties go to the input.
 *
 * @param {{ label: string, hint?: string, type?: string }} props
 */
export const Field = ({ label, hint, type = 'text', ...input }) => html`
  <label class="field">
    <span>${label}</span>
    <input type=${type} required ...${input} />
    ${hint && html`<small>${hint}</small>`}
  </label>`;
