/** Small parts that several pages use: notes, waiting, icons. */
import { html, useEffect, useState } from './preact.js';
import { explain } from './refusals.js';
import { siteName } from './site.js';
import { Store, useStore } from './store.js';
import { number, timeSpan, w } from './words.js';

const announcement = new Store('');

/** Says a text to screen readers, politely. */
export function announce(text) {
  announcement.set('');
  requestAnimationFrame(() => announcement.set(text));
}

export const Announcer = () => html`<p class="unseen" role="status">${useStore(announcement)}</p>`;

/** On a phone, a new note is often outside the screen. */
const reveal = (note) => note && requestAnimationFrame(() => note.scrollIntoView({ block: 'nearest' }));

/**
 * Something to know, with what can be done about it as children. Its `tone` is 'offer', 'question', or 'over' for
 * what has ended; without one it is a warning.
 */
export const Note = ({ title, tone, children }) => html`
  <div class="note" data-tone=${tone} role="alert" ref=${reveal}>${title && html`<strong>${title}</strong>`} ${children}</div>`;

/** What went wrong, in the words of `refusals.js`. */
export const Refusal = ({ error, retry }) => html`
  <${Note} title=${explain(error).title}>
    <p>${explain(error).text}</p>
    ${retry && html`<button class="quiet" onClick=${retry}>${w.tryAgain}</button>`}
    <${Receipt} ...${error.metadata} />
  <//>`;

/** Who was first, from the metadata of SEAT_UNAVAILABLE. A request refused by the preflight check has no entry. */
export const Receipt = ({ winnerRevision, revision, laterMillis, preflight }) =>
  winnerRevision &&
  html`
  <details class="receipt">
    <summary>${w.whyNotMe}</summary>
    <p>${w.receipt(number(winnerRevision), !preflight && number(revision), timeSpan(laterMillis))}</p>
  </details>`;

/** Empty space of the size of what is loading; says so only if it takes long. */
export function Waiting({ lines = 3 }) {
  const [isLong, setLong] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setLong(true), 1_000);
    return () => clearTimeout(timer);
  }, []);
  return html`
    <div class="waiting" aria-busy="true">
      ${Array.from({ length: lines }, () => html`<span></span>`)}
      <p role="status">${isLong ? w.loading : ''}</p>
    </div>`;
}

/** A heading that names the page in the browser's title, too. */
export function Title({ children }) {
  const text = [children].flat(Infinity).join('');
  useEffect(() => {
    document.title = `${text} · ${siteName()}`;
  }, [text]);
  const size = text.length > 80 ? 'very-long' : text.length > 50 || /\S{13}/.test(text) ? 'long' : undefined;
  return html`<h1 data-size=${size}><bdi>${text}</bdi></h1>`;
}
