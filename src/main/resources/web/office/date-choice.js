/** Lets a form of one event apply to other dates of its run. */
import { ownWords } from '../shared/own-words.js';
import { html, useRef, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { Switch } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { isToCome, listEvents } from './catalog.js';
import { dateOf, forEachDate } from './each-date.js';
import { ChoicesField } from './parts.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { DateAction } from './each-date.js' */

const t = ownWords({
  en: { title: 'Applies to', own: 'This date', all: (n = 0) => `All ${n} dates`, some: 'Chosen dates' },
  de: { title: 'Gilt für', own: 'Diesen Termin', all: (n = 0) => `Alle ${n} Termine`, some: 'Auswahl' },
});

/**
 * Offers the event and the run's dates to come. `chosen` is empty while they load.
 *
 * @param {EventJson} event
 * @param {boolean} [isForRun] all are chosen at first
 */
export function useDateChoice(event, isForRun) {
  const { run, name } = event;
  const loaded = useLoaded(async () => (run ? listEvents({ run }) : []), [run]);
  const [scope, setScope] = useState(isForRun ? 'all' : 'own');
  const [ticked, setTicked] = useState([name]);
  const lastTry = useRef({ content: '', done: new Set() });
  const dates = (loaded.value ?? []).filter((date) => date.name === name || isToCome(date));
  const chosen = scope === 'own' ? [event] : dates.filter((date) => scope === 'all' || ticked.includes(date.name));
  /** @param {string} next */
  const choose = (next) => {
    setTicked(chosen.map((date) => date.name));
    setScope(next);
  };
  /** @type {(request: unknown, action: DateAction) => Promise<void>} the same request again does the rest */
  const applyToEach = (request, action) => {
    const content = JSON.stringify(request);
    if (lastTry.current.content !== content) lastTry.current = { content, done: new Set() };
    return forEachDate(chosen, action, { done: lastTry.current.done });
  };
  const options = Object.entries({ ...(!isForRun && { own: t.own }), all: t.all(dates.length), some: t.some });
  const field = html`
    <${Problem} error=${loaded.error} retry=${loaded.reload} />
    ${dates.length > 1 && html`<div class="cluster">${t.title}<${Switch} label=${t.title} value=${scope} onChange=${choose} options=${options} /></div>`}
    ${scope === 'some' && html`<${ChoicesField} label=${t.some} options=${dates.map((date) => [date.name, dateOf(date)])} value=${ticked} onChange=${setTicked} />`}`;
  return { dates, chosen, applyToEach, field };
}

/** @param {unknown} error of removing something from a date, which need not have had it */
export function ignoreMissing(error) {
  if (Object(error).reason !== 'RESOURCE_NOT_FOUND') throw error;
  return undefined;
}
