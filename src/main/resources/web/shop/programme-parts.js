/** What the programme, a production's page and an event's page all show. */
import { html, useState } from '../shared/preact.js';
import { dayOfMonth, monthAndYear, translated, w, weekday, zonedClock } from '../shared/words.js';
import { isCancelled } from './event-status.js';
import { useEventsOfCode } from './kept-code.js';
import { canBook, groupBy, offerOf } from './programme.js';
import { t } from './programme-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const PATTERNS = 6;
const MAX_LEAD_LENGTH = 160;
const PAGE_SIZE = 120;
const MAX_PHONE_WIDTH = 600;
/** Pictures of another shape are shown whole, because cropping would cut off a poster's title. */
const [MIN_SHAPE, MAX_SHAPE] = [1.25, 1.85];

/**
 * The picture in a frame of 3:2. Without one, a pattern in the house's colour that is the same for a name.
 *
 * @param {{ uri?: string, name?: string, isEager?: boolean, isLarge?: boolean }} props `isLarge`: half a desktop wide
 */
export function Poster({ uri, name = '', isEager, isLarge }) {
  const [state, setState] = useState('');
  if (!uri || state === 'failed') {
    const hash = [...name].reduce((sum, letter) => (sum * 31 + (letter.codePointAt(0) ?? 0)) % 9973, 0);
    const initial = /[\p{L}\p{N}]/u.exec(name.replace(/^(the|a|der|die|das) /i, ''))?.[0] ?? '';
    return html`<div class="poster pattern-${hash % PATTERNS}" data-initial=${initial} aria-hidden="true"></div>`;
  }
  const onLoad = (/** @type {{ target: HTMLImageElement }} */ { target }) => {
    const shape = target.naturalWidth / target.naturalHeight;
    if (shape < MIN_SHAPE || shape > MAX_SHAPE) setState('whole');
  };
  const src = isLarge && innerWidth > MAX_PHONE_WIDTH ? uri : `${uri}?size=small`;
  return html`
    <div class="poster ${state}">
      ${state === 'whole' && html`<img src=${src} alt="" />`}
      <img loading=${isEager ? 'eager' : 'lazy'} src=${src} alt="" onLoad=${onLoad} onError=${() => setState('failed')} />
    </div>`;
}

/** A short first paragraph stands under the title. */
export function splitDescription(description = '') {
  const parts = translated(description)
    .split(/\n\s*\n/)
    .filter((part) => part.trim());
  const hasLead = parts.length > 0 && parts[0].length <= MAX_LEAD_LENGTH;
  return { lead: hasLead ? parts[0] : '', rest: parts.slice(hasLead ? 1 : 0) };
}

export const placeOf = (/** @type {EventJson} */ { venueDisplayName, city }) =>
  [translated(venueDisplayName), city].filter(Boolean).join(', ');

/** Length and age. */
export const traitsOf = (/** @type {EventJson} */ { duration, minimumAge }) => [
  ...(duration ? [t.length(Math.round(Number.parseFloat(duration) / 60))] : []),
  ...(minimumAge ? [t.age(minimumAge)] : []),
];

/** @param {{ dates: EventJson[] }} props */
export function Offer({ dates }) {
  const { price, status } = offerOf(dates);
  const { code, events } = useEventsOfCode();
  return html`
    <span class="sale-offer">
      ${dates.some(({ name = '' }) => events?.has(name)) && html`<span class="tag">${w.code} <bdi>${code}</bdi></span>`}
      ${status && html`<span class=${price ? 'tag urgent' : 'tag'}>${status}</span>`}
      ${price && html`<b>${price}</b>`}
    </span>`;
}

/**
 * The first items of a long list, and a button for more.
 *
 * @template Item
 * @param {Item[]} items
 */
export function useFirst(items) {
  const [count, setCount] = useState(PAGE_SIZE);
  const button = html`<p class="aside"><button class="quiet" onClick=${() => setCount(count + PAGE_SIZE)}>${t.showMore}</button></p>`;
  return { shown: items.slice(0, count), more: items.length > count && button };
}

/**
 * Dates by month.
 *
 * @param {{ events: EventJson[], production?: string }} props `production`: the name that the page has said already
 */
export function DateList({ events, production }) {
  const { shown, more } = useFirst(events);
  const months = groupBy(shown, ({ startTime = '', timeZone }) => monthAndYear(startTime, timeZone));
  const heading = production ? 'h3' : 'h2';
  const sections = [...months].map(
    ([month, dates]) => html`
      <section class="month" key=${month}>
        <${heading}>${month}<//>
        <ul>${dates.map((event) => html`<${DateRow} key=${event.name} event=${event} production=${production} />`)}</ul>
      </section>`,
  );
  return html`${sections}${more}`;
}

/** @param {{ event: EventJson, production?: string }} props */
function DateRow({ event, production }) {
  const { startTime = '', timeZone, displayName } = event;
  const time = zonedClock(startTime, timeZone);
  const [title, ...facts] =
    displayName === production ? [time, placeOf(event)] : [translated(displayName), time, placeOf(event)];
  return html`
    <li>
      <a class="date-row ${isCancelled(event) ? 'called-off' : ''}" href="/${event.name}">
        <time datetime=${startTime}><span>${weekday(startTime, timeZone)}</span> <b>${dayOfMonth(startTime, timeZone)}</b></time>
        ${!production && html`<${Poster} uri=${event.pictureUri} name=${translated(displayName)} />`}
        <span class="date-what">
          <strong><bdi>${title}</bdi></strong>
          <span>
            ${facts.map((fact, index) => html`${index > 0 && ' · '}<bdi>${fact}</bdi>`)}
            ${event.movedFromTime && !isCancelled(event) && html` <span class="tag">${t.moved}</span>`}
          </span>
        </span>
        <${Offer} dates=${[event]} />
        <span class="date-go">${canBook(event) && html`<span class="quiet">${t.book}</span>`}</span>
      </a>
    </li>`;
}
