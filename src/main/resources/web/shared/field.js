import { html } from './preact.js';

/** For an address. With type="email" a browser refuses or rewrites some that the server can send to. */
export const EMAIL_INPUT = { type: 'text', inputmode: 'email', autocapitalize: 'none', spellcheck: false };

/**
 * A required input with its label. Other properties go to the input.
 *
 * @param {{ label: string, hint?: string, type?: string }} props
 */
export const Field = ({ label, hint, type = 'text', ...input }) => html`
  <label class="field">
    <span>${label}</span>
    <input ...${type === 'email' ? EMAIL_INPUT : { type }} required ...${input} />
    ${hint && html`<small>${hint}</small>`}
  </label>`;
