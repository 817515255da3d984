/** Says what has worked, and what has not. */
import { Note } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { SessionDeclined } from '../shared/session.js';
import { Store, useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { Icon } from './icons.js';
import { faultsOf } from './server-faults.js';
import { s } from './words.js';

/** @import { CallError } from '../shared/rpc.js' */

const SHOWN_MS = 5_000;
const notice = new Store('');
let timer = 0;

/**
 * Shows for a few seconds that an action has worked. It stays when the page changes.
 *
 * @param {string} text
 */
export function notify(text) {
  notice.set(text);
  clearTimeout(timer);
  timer = setTimeout(() => notice.set(''), SHOWN_MS);
}

export function Notices() {
  const text = useStore(notice);
  return html`<div class="notices" role="status">${text && html`<p><${Icon} name="check" />${text}</p>`}</div>`;
}

/**
 * Why a call failed; nothing without an error. A reason without a text here gets the server's message, which is English.
 *
 * @param {{ error?: Error & Partial<CallError> & { subject?: string, dates?: string[] }, retry?: () => void, texts?: Record<string, string[]>,
 *   labels?: Record<string, string> }} props `texts` has a title and a text for the reasons that the page expects, and `labels` what
 *   the page calls the API's fields, by their names in JSON. An error's `dates` say how far an action on several dates has come.
 */
export function Problem({ error, retry, texts, labels = {} }) {
  if (!error) return null;
  /** @type {Record<string, string[]>} */
  const all = { ...s.problems, ...texts };
  const [title, text] =
    error instanceof SessionDeclined
      ? [w.logIn]
      : (all[`full ${error.metadata?.full}`] ?? all[error.reason ?? ''] ?? all[error.code ?? ''] ?? [s.failed]);
  /** @param {string[]} names */
  const labelOf = (names) => names.map((name) => labels[name.replace(/\[.*/, '')]).find(Boolean) ?? names.join('.');
  const faults = faultsOf(error).map(
    ({ names, text, lang }) =>
      html`<li>${labelOf(names) && `${labelOf(names)}: `}<span lang=${lang}>${text}</span></li>`,
  );
  const said = faults.length > 0 ? html`<ul>${faults}</ul>` : html`<p lang=${error.code && 'en'}>${error.message}</p>`;
  return html`
    <${Note} title=${error.subject ? `${error.subject}: ${title}` : title}>
      ${text ? html`<p>${text}</p>` : said}
      ${error.dates?.map((line) => html`<p>${line}</p>`)}
      ${retry && html`<button type="button" class="quiet" onClick=${retry}>${w.tryAgain}</button>`}
    <//>`;
}
