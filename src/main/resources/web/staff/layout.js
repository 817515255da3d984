/** What staff pages are made of. `.stack`, `.cluster`, `.columns` and `.field-row` in layout.css arrange them. */

import { Title, Waiting } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { Age } from './age.js';
import { Problem } from './notice.js';

/** @import { Freshness } from '../shared/live.js' */

/** @typedef {import('../vendor/preact.js').ComponentChildren} Content */

/**
 * Its children are the page's actions.
 *
 * @param {{ title: string, text?: Content, badge?: Content, back?: { href: string, text: string }, children?: Content }} props
 */
export const PageHeader = ({ title, text, badge, back, children }) => html`
  <div class="page-header">
    <div>
      ${back && html`<a class="back" href=${back.href}>${back.text}</a>`}
      <div class="cluster"><${Title}>${title}<//>${badge}</div>
      ${text && html`<p>${text}</p>`}
    </div>
    ${children && html`<div class="cluster">${children}</div>`}
  </div>`;

/** @param {{ title?: string, text?: Content, actions?: Content, children?: Content }} props */
export const Card = ({ title, text, actions, children }) => html`
  <section class="card">
    ${
      title &&
      html`
      <div class="card-header">
        <div><h2>${title}</h2>${text && html`<p class="hint">${text}</p>`}</div>
        ${actions && html`<div class="cluster">${actions}</div>`}
      </div>`
    }
    ${children}
  </section>`;

/** @typedef {([string, Content] | false | undefined | '')[]} FactRows names and values; rows without a value are left out */

/** @param {{ rows: FactRows, kind?: 'sums' }} props `sums` aligns the values at the right, and stresses the last */
export const Facts = ({ rows, kind }) => html`
  <dl class=${kind ?? 'fact-list'}>
    ${rows.map((row) => row && (row[1] || row[1] === 0) && html`<div><dt>${row[0]}</dt><dd>${row[1]}</dd></div>`)}
  </dl>`;

/** @param {{ figures: { label: string, value?: Content, hint?: Content }[] }} props an unknown value is a dash */
export const Figures = ({ figures }) => html`
  <dl class="figures">
    ${figures.map(
      ({ label, value, hint }) =>
        html`<div><dt>${label}</dt><dd><b>${value ?? '–'}</b>${hint && html`<small>${hint}</small>`}</dd></div>`,
    )}
  </dl>`;

/** @param {{ tone?: 'good' | 'warn' | 'bad' | 'accent', children?: Content }} props */
export const Badge = ({ tone, children }) => html`<span class="badge" data-tone=${tone}>${children}</span>`;

/**
 * In place of a list that has nothing. Its children are what to do about it.
 *
 * @param {{ title?: string, text: string, children?: Content }} props
 */
export const Empty = ({ title, text, children }) => html`
  <div class="nothing">
    ${title && html`<strong>${title}</strong>`}
    <p>${text}</p>
    ${children && html`<div class="cluster">${children}</div>`}
  </div>`;

/**
 * Shows what `useLoaded` or `useLive` has loaded: `<${Loaded} state=${state}>${(value) => …}<//>`. Its child never
 * runs without an answer, and a value that is old comes with its age.
 *
 * @template Value
 * @param {{ state: Freshness & { value?: Value, error?: Error, reload: () => void }, children: (value: Value) => Content }} props
 */
export function Loaded({ state, children }) {
  const { value, error, reload, readMs } = state;
  const problem = html`<${Problem} error=${error} retry=${reload} />`;
  if (value === undefined || (error && !readMs)) return error ? problem : html`<${Waiting} />`;
  return html`${problem}<${Age} ...${state} />${children(value)}`;
}
