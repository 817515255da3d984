/** A production: its picture and description, all its dates, and where it is played. */
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { callPublic } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { dateRange, translated, w } from '../shared/words.js';
import { DateList, Offer } from './date-list.js';
import { Description, Visit } from './event-details.js';
import { NotFound } from './pages.js';
import { useProgramme } from './programme.js';
import { Poster, placeOf, splitDescription, traitsOf } from './programme-parts.js';
import { t } from './programme-words.js';

/** @import { Production } from './programme.js' */

/** @param {{ id: string }} props that of a run, or of any event of the production */
export function ProductionPage({ id }) {
  const { productions, isCurrent, error, reload } = useProgramme();
  if (error) return html`<div class="narrow"><${Refusal} error=${error} retry=${reload} /></div>`;
  const production =
    productions?.find(({ dates }) => dates.some(({ run }) => run === id)) ??
    productions?.find(({ dates }) => dates.some(({ name }) => name === `events/${id}`));
  if (production) return html`<${ProductionView} production=${production} />`;
  return isCurrent ? html`<${OfPastEvent} id=${id} productions=${productions} />` : html`<${Loading} />`;
}

const Loading = () => html`<div class="wide"><${Waiting} lines=${5} /></div>`;

/**
 * A link keeps working after the date that gave it its id.
 *
 * @param {{ id: string, productions: Production[] }} props
 */
function OfPastEvent({ id, productions }) {
  const { value, error } = useLoaded(
    () => callPublic('catalog.CatalogService', 'GetEvent', { name: `events/${id}` }),
    [id],
  );
  if (!value && !error) return html`<${Loading} />`;
  const production = productions.find(({ dates }) =>
    dates.some(({ displayName }) => displayName === value?.displayName),
  );
  return production ? html`<${ProductionView} production=${production} />` : html`<${NotFound} />`;
}

/** @param {{ production: Production }} props */
function ProductionView({ production: { name, pictureUri, description, dates } }) {
  const { lead, rest } = splitDescription(description);
  const [{ startTime = '', timeZone }] = dates;
  const sharedTraits = traitsOf(dates[0]).filter((trait) => dates.every((event) => traitsOf(event).includes(trait)));
  const venues = [...new Set(dates.map(({ venue }) => venue))];
  return html`
    <div class="wide production">
      <div class="production-top">
        <${Poster} uri=${pictureUri} name=${translated(name)} isEager isLarge />
        <div class="production-text">
          <a class="back" href="/">${w.onSale}</a>
          <${Title}>${translated(name)}<//>
          ${lead && html`<p class="lead" dir="auto">${lead}</p>`}
          <p class="bill-when">${dateRange(startTime, dates.at(-1)?.startTime ?? '', timeZone)}</p>
          <ul class="traits">
            ${[...new Set(dates.map(placeOf)), ...sharedTraits].map((trait) => html`<li><bdi>${trait}</bdi></li>`)}
          </ul>
          <${Offer} dates=${dates} />
        </div>
      </div>
      <section class="production-dates">
        <h2>${t.dates}</h2>
        <${DateList} events=${dates} production=${name} />
      </section>
      <div class="details">
        <${Description} paragraphs=${rest} />
        ${venues.map((venue) => html`<${Visit} key=${venue} name=${venue} />`)}
      </div>
    </div>`;
}
