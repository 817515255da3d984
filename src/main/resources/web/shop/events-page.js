/** What is on: all events that can be booked, the next one first. */
import { html } from '../shared/preact.js';
import { isOnSale, saleStatus } from './event-status.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { call, serverNow } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { dayOfMonth, isFree, money, monthName, nanos, w, weekday, zonedClock } from '../shared/words.js';

export async function loadEvents() {
  const events = [];
  let pageToken = '';
  do {
    const page = await call('catalog.CatalogService', 'ListEvents', { pageSize: 500, pageToken });
    events.push(...(page.events ?? []));
    pageToken = page.nextPageToken;
  } while (pageToken);
  return events;
}

export function EventsPage() {
  const { value, error, reload } = useLoaded(loadEvents, []);
  const events = value
    ?.filter((event) => Date.parse(event.startTime) > serverNow())
    .sort((a, b) => Date.parse(a.startTime) - Date.parse(b.startTime));
  return html`
    <div class="narrow">
      <${Title}>${w.onSale}<//>
      ${error && html`<${Refusal} error=${error} retry=${reload} />`}
      ${!error && !events && html`<${Waiting} lines=${4} />`}
      ${events?.length === 0 && html`<p class="empty">${w.nothingOnSale}</p>`}
      <ul class="programme">${events?.map((event) => html`<li key=${event.name}><${EventLink} event=${event} /></li>`)}</ul>
    </div>`;
}

function EventLink({ event }) {
  const { displayName, startTime, venueDisplayName, city, freeSeatCount = 0, seatCount = 0, prices = [] } = event;
  const sorted = prices.map(({ price }) => price).sort((a, b) => nanos(a) - nanos(b));
  // Companions of wheelchair users often pay nothing. That is not what others pay.
  const cheapest = sorted.find((price) => nanos(price) > 0) ?? sorted[0];
  const isFewLeft = isOnSale(event) && freeSeatCount > 0 && freeSeatCount < seatCount / 10;
  return html`
    <a href="/${event.name}">
      <time datetime=${startTime}>
        <b>${dayOfMonth(startTime, event.timeZone)}</b><span>${monthName(startTime, event.timeZone)}</span>
      </time>
      <span class="what">
        <strong>${displayName}</strong>
        <span>${weekday(startTime, event.timeZone)} ${zonedClock(startTime, event.timeZone)} · ${[venueDisplayName, city].filter(Boolean).join(', ')}</span>
      </span>
      <span class="price">
        ${saleStatus(event) || (freeSeatCount === 0 ? w.soldOut : cheapest && (isFree(cheapest) ? w.free : w.from(money(cheapest))))}
        ${isFewLeft && html`<small>${w.fewLeft(freeSeatCount)}</small>`}
      </span>
    </a>`;
}
