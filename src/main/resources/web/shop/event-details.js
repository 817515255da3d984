/** The sections that describe an event or a production, and its venue. */
import { html } from '../shared/preact.js';
import { callCached } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { translated } from '../shared/words.js';
import { t } from './programme-words.js';

/** @param {{ paragraphs: string[] }} props */
export function Description({ paragraphs }) {
  if (paragraphs.length === 0) return null;
  return html`
    <section><h2>${t.about}</h2>${paragraphs.map((text) => html`<p class="lines" dir="auto">${text}</p>`)}</section>`;
}

/** @param {{ name: string }} props the venue's */
export function Visit({ name }) {
  const { value: venue } = useLoaded(() => callCached('catalog.CatalogService', 'GetVenue', { name }), [name]);
  const { displayName, address = '', city = '', parking, accessibility } = venue ?? {};
  if (!address && !parking && !accessibility) return null;
  const place = address.includes(city) ? address : [address, city].filter(Boolean).join(', ');
  const map = `https://www.openstreetmap.org/search?${new URLSearchParams({ query: place })}`;
  const entry = (/** @type {string} */ term, /** @type {string | undefined} */ text) =>
    text && html`<dt>${term}</dt><dd class="lines" dir="auto">${text}</dd>`;
  return html`
    <section>
      <h2>${t.visit}</h2>
      <dl>
        <dt><bdi>${translated(displayName)}</bdi></dt>
        <dd class="lines">
          <bdi>${place}</bdi>${address && html` · <a href=${map} target="_blank" rel="noopener noreferrer">${t.onMap}</a>`}
        </dd>
        ${entry(t.gettingThere, translated(parking))} ${entry(t.access, translated(accessibility))}
      </dl>
    </section>`;
}
