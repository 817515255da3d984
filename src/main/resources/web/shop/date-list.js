/** The dates of the programme and of a production, with what each offers. */
import { html, useState } from '../shared/preact.js';
import { dayOfMonth, monthAndYear, translated, w, weekday, zonedClock } from '../shared/words.js';
import { isCancelled } from './event-status.js';
import { useEventsOfCode } from './kept-code.js';
import { canBook, groupBy, offerOf } from './programme.js';
import { Poster, placeOf } from './programme-parts.js';
import { t } from './programme-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const PAGE_SIZE = 120;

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
