/** What stands around the choice of seats: above it what, when and where; below it all else that a buyer may ask. */
import { Title } from '../shared/parts.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { clock, dateAndTime, money, shortDate, translated, w, zonedClock } from '../shared/words.js';
import { Description, Visit } from './event-details.js';
import { isCancelled, isOnSale } from './event-status.js';
import { Prices, Returns } from './event-terms.js';
import { addressOf, availabilityOf, byStart, canBook, offerOf, paidPrices, useProgramme } from './programme.js';
import { Poster, placeOf, splitDescription, traitsOf } from './programme-parts.js';
import { t } from './programme-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const NEAR_DATES = 6;

/** A browser's first date takes as long to format as the hall to paint, so dates follow the first frame. */
function useIsPainted() {
  const [isPainted, setPainted] = useState(false);
  useEffect(() => {
    requestAnimationFrame(() => setTimeout(() => setPainted(true)));
  }, []);
  return isPainted;
}

/** @param {{ event: EventJson, children: unknown }} props */
export function EventFrame({ event, children }) {
  const isPainted = useIsPainted();
  const { lead, rest } = splitDescription(event.description);
  const isOff = isCancelled(event);
  // A run keeps room for its dates at the top. Whether another event has any is not known before they are loaded.
  const details = html`
    <div class="wide details">
      ${!event.run && html`<${OtherDates} event=${event} />`}
      <${Description} paragraphs=${rest} />
      ${!isOff && html`<${Prices} event=${event} /><${Visit} name=${event.venue} /><${Returns} event=${event} />`}
    </div>`;
  return html`
    <div class="event-intro">
      <${Poster} uri=${event.pictureUri} name=${translated(event.displayName)} isEager />
      <div class="event-title">
        <${Title}>${translated(event.displayName)}<//>
        ${lead && html`<p class="lead" dir="auto">${lead}</p>`}
      </div>
      <${Facts} event=${event} isPainted=${isPainted} />
      ${event.run && html`<div class="near-dates">${isPainted && html`<${OtherDates} event=${event} />`}</div>`}
    </div>
    ${children}
    ${isPainted && details}`;
}

/** @param {{ event: EventJson, isPainted: boolean }} props */
function Facts({ event, isPainted }) {
  const { startTime = '', timeZone, doorsOpenTime, movedFromTime } = event;
  const isOff = isCancelled(event);
  const paid = canBook(event) ? availabilityOf(event).paid : paidPrices([event]);
  const range = paid.length > 0 ? w.priceRange([...new Set([paid[0], paid.at(-1)].map(money))]) : w.free;
  const doors =
    doorsOpenTime && !isOff ? [t.doors(isPainted ? clock(doorsOpenTime, timeZone) : '\u2007'.repeat(5))] : [];
  return html`
    <div class="event-facts">
      <p class=${isOff ? 'event-when called-off' : 'event-when'}>
        <time datetime=${startTime}>${isPainted ? dateAndTime(startTime, timeZone) : '\u00a0'}</time>
        ${movedFromTime && !isOff && html`<span class="tag urgent">${t.movedFrom(shortDate(movedFromTime, timeZone))}</span>`}
        ${isOnSale(event) && !canBook(event) && html`<span class="tag">${offerOf([event]).status}</span>`}
      </p>
      <ul class="traits">
        ${[placeOf(event), ...doors, ...traitsOf(event)].map((trait) => html`<li><bdi>${trait}</bdi></li>`)}
        ${!isOff && html`<li><b>${range}</b></li>`}
      </ul>
    </div>`;
}

/** @param {{ event: EventJson }} props */
function OtherDates({ event }) {
  const production = useProgramme().productions?.find(
    ({ name, dates }) => name === event.displayName || dates.some(({ run }) => run && run === event.run),
  );
  const others = production?.dates.filter(({ name }) => name !== event.name) ?? [];
  if (!production || others.length === 0) return null;
  const earlier = others.filter((other) => byStart(other, event) < 0).length;
  const first = Math.max(0, Math.min(earlier - 1, others.length - NEAR_DATES));
  const links = others.slice(first, first + NEAR_DATES).map((other) => {
    const { name, startTime = '', timeZone } = other;
    const { price, status } = offerOf([other]);
    return html`
      <a key=${name} href="/${name}">
        ${shortDate(startTime, timeZone)}, ${zonedClock(startTime, timeZone)}${!price && html` <small>${status}</small>`}
      </a>`;
  });
  return html`
    <nav class="pills" aria-label=${t.otherDates}>
      <span>${t.otherDates}</span>
      ${links}
      ${others.length > NEAR_DATES && html`<a href=${addressOf(production)}>${t.allDates(production.dates.length)}</a>`}
    </nav>`;
}
