/** What is on: the productions, or a calendar of their dates, with a search and a choice of month. */
import { DateList, Offer, useFirst } from './date-list.js';
import { listWords } from './events-words.js';
import { offerPages, titleOf } from './footer.js';
import { html, useMemo } from '../shared/preact.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal, Title } from '../shared/parts.js';
import { path } from '../shared/router.js';
import { useStore } from '../shared/store.js';
import { dateRange, monthKey, monthName, shortDate, translated, w, zonedClock } from '../shared/words.js';
import { promoCode } from './kept-code.js';
import { addressOf, byStart, canBook, groupBy, matching, useProgramme } from './programme.js';
import { Poster, splitDescription } from './programme-parts.js';
import { t } from './programme-words.js';

/** With fewer dates there is nothing to search for. */
const MIN_DATES_FOR_FILTERS = 5;
const EAGER_POSTERS = 4;

const monthOf = (event) => monthKey(event.startTime, event.timeZone);

/** Kept in the address, so that Back and a shared link show the same list. */
function useFilter() {
  useStore(path);
  const filter = Object.fromEntries(new URLSearchParams(location.search));
  const change = (changes) => {
    const query = String(new URLSearchParams(Object.entries({ ...filter, ...changes }).filter(([, value]) => value)));
    history.replaceState(null, '', query ? `/?${query}` : '/');
    path.set('/');
  };
  return [filter, change];
}

export function EventsPage() {
  const { productions, error, reload } = useProgramme();
  const code = useStore(promoCode);
  const offers = offerPages();
  return html`
    <div class="wide season">
      <${Title}>${w.onSale}<//>
      ${offers.length > 0 && html`<p class="season-offers">${offers.map((page) => html`<a class="button quiet" href=${page}>${titleOf(page)}</a>`)}</p>`}
      ${code && html`<${Lazy} module="code-events.js" component="WhereCodeWorks" />`}
      ${error && html`<${Refusal} error=${error} retry=${reload} />`}
      ${!error && !productions && html`<${Loading} />`}
      ${productions?.length === 0 && html`<${Nothing} title=${listWords.comingSoon} text=${listWords.nothingOnSale} />`}
      ${productions?.length > 0 && html`<${Programme} productions=${productions} />`}
    </div>`;
}

const Loading = () => html`
  <div class="bills" aria-busy="true">
    ${Array.from({ length: 6 }, () => html`<div><div class="poster"></div><div class="bill-line"></div><div class="bill-line"></div></div>`)}
    <p class="unseen" role="status">${w.loading}</p>
  </div>`;

const Nothing = ({ title, text, children }) => html`
  <div class="nothing"><${Poster} /><h2>${title}</h2><p>${text}</p>${children}</div>`;

function Programme({ productions }) {
  const [{ q = '', month = '', view = '' }, change] = useFilter();
  const events = useMemo(() => productions.flatMap(({ dates }) => dates).sort(byStart), [productions]);
  const months = useMemo(() => groupBy(events, monthOf), [events]);
  const found = (month ? (months.get(month) ?? []) : events).filter(matching(q));
  const isFound = new Set(found);
  const bills = productions
    .map((production) => ({ production, dates: production.dates.filter((event) => isFound.has(event)) }))
    .filter(({ dates }) => dates.length > 0)
    .sort((a, b) => byStart(a.dates[0], b.dates[0]));
  const isFiltered = Boolean(q || month);
  const isCalendar = view === 'calendar';
  const choice = (label, isChosen, changes) =>
    html`<button aria-pressed=${isChosen} onClick=${() => change(changes)}>${label}</button>`;
  const filters = html`
    <input class="season-search" type="search" aria-label=${listWords.search} placeholder=${listWords.search} value=${q}
      onInput=${(event) => change({ q: event.target.value })} />
    <div class="season-filters">
      <div class="pills" role="group" aria-label=${listWords.month}>
        ${choice(listWords.allMonths, !month, { month: '' })}
        ${[...months].map(([key, [first]]) => choice(monthName(first.startTime, first.timeZone), key === month, { month: key }))}
      </div>
      <div class="switch" role="group" aria-label=${listWords.showAs}>
        ${choice(listWords.productions, !isCalendar, { view: '' })} ${choice(listWords.calendar, isCalendar, { view: 'calendar' })}
      </div>
    </div>`;
  return html`
    ${(events.length >= MIN_DATES_FOR_FILTERS || isFiltered || isCalendar) && filters}
    <p class="unseen" role="status">${isFiltered ? listWords.found(isCalendar ? found.length : bills.length) : ''}</p>
    ${
      found.length === 0
        ? html`
          <${Nothing} title=${listWords.nothingFound} text=${listWords.nothingFoundText}>
            <button class="quiet" onClick=${() => change({ q: '', month: '' })}>${listWords.showAll}</button>
          <//>`
        : isCalendar
          ? html`<div><${DateList} events=${found} /></div>`
          : html`<${Bills} bills=${bills} mayFeature=${!isFiltered} />`
    }`;
}

function Bills({ bills, mayFeature }) {
  const next = bills.find(({ dates }) => dates.some(canBook));
  const hasFeature = mayFeature && Boolean(next?.production.pictureUri);
  const { shown, more } = useFirst(hasFeature ? [next, ...bills.filter((bill) => bill !== next)] : bills);
  return html`
    <ul class="bills">
      ${shown.map(
        (bill, index) => html`
          <${Bill} key=${bill.production.name} ...${bill} isFeature=${hasFeature && index === 0}
            isEager=${index < EAGER_POSTERS} />`,
      )}
    </ul>
    ${more}`;
}

/** @param props `dates`: those of the production that fit the filter */
function Bill({ production, dates, isFeature, isEager }) {
  const { name, pictureUri, description } = production;
  const [{ startTime, timeZone }] = dates;
  const when =
    dates.length === 1
      ? `${shortDate(startTime, timeZone)}, ${zonedClock(startTime, timeZone)}`
      : `${dateRange(startTime, dates.at(-1).startTime, timeZone)} · ${listWords.dateCount(dates.length)}`;
  const { lead, rest } = splitDescription(description);
  const teaser = lead || rest[0];
  return html`
    <li class=${isFeature ? 'bill feature' : 'bill'}>
      <a href=${addressOf(production)}>
        <${Poster} uri=${pictureUri} name=${translated(name)} isEager=${isEager} isLarge=${isFeature} />
        <div class="bill-text">
          <p class="bill-when">${when}</p>
          <h2><bdi>${translated(name)}</bdi></h2>
          ${teaser && html`<p class="bill-teaser" dir="auto">${teaser}</p>`}
          <p class="bill-foot">
            <bdi>${[...new Set(dates.map(({ venueDisplayName }) => translated(venueDisplayName)))].join(', ')}</bdi>
            <${Offer} dates=${dates} />
          </p>
          ${isFeature && html`<span class="primary">${dates.length === 1 ? t.book : t.dates}</span>`}
        </div>
      </a>
    </li>`;
}
