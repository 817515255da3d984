/** Asks before two performances are in one venue at the same time. `HallOverlaps` of the command line has the same rule. */
import { endMsOf, lengthMsOf } from '../shared/event-length.js';
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { CheckField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { useEvents } from './catalog.js';
import { dateOf } from './each-date.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    title: 'The hall is in use at that time',
    overlaps: (date = '', other = '') => `${date} overlaps ${other}`,
    usual: (minutes = 0) => `An event without a length counts as ${minutes} minutes.`,
    accept: 'This is intended',
  },
  de: {
    title: 'Der Saal ist zu dieser Zeit belegt',
    overlaps: (date = '', other = '') => `${date} überschneidet sich mit ${other}`,
    usual: (minutes = 0) => `Eine Veranstaltung ohne Dauer zählt ${minutes} Minuten.`,
    accept: 'Das ist so gewollt',
  },
});

const MAX_LENGTH_MS = 86_400_000;

/** @param {EventJson} event */
const spanOf = (event) => ({ event, start: Date.parse(event.startTime ?? ''), end: endMsOf(event) });

/**
 * A form that has the `question` is not sent until it is answered. It should wait while `isLoading`.
 *
 * @param {EventJson[]} planned new or changed events, as they would be
 */
export function useOverlaps(planned) {
  const stored = useEvents(MAX_LENGTH_MS);
  const [accepted, setAccepted] = useState('');
  const names = new Set(planned.map(({ name }) => name));
  // A new event has not been at the server yet, and all events have one default.
  const defaultDuration = stored.value?.[0]?.defaultDuration;
  const spans = [
    ...planned.map((event) => ({ defaultDuration, ...event })),
    ...(stored.value ?? []).filter(({ name, cancellation }) => !cancellation && !names.has(name)),
  ].map(spanOf);
  const pairs = spans.slice(0, planned.length).flatMap(({ event, start, end }, i) => {
    const found = spans.find(
      (other, j) => j > i && other.start < end && start < other.end && other.event.venue === event.venue,
    );
    return found ? [[event, found.event]] : [];
  });
  const times = pairs
    .flat()
    .map(({ startTime }) => startTime)
    .join();
  const question =
    pairs.length > 0
      ? html`
      <${Note} tone="question" title=${t.title}>
        <ul>${pairs.map(([own, other]) => html`<li>${t.overlaps(dateOf(own), `${other.displayName} (${dateOf(other)})`)}</li>`)}</ul>
        ${pairs.flat().some(({ duration }) => !duration) && html`<p>${t.usual(lengthMsOf({ defaultDuration }) / 60_000)}</p>`}
        <${CheckField} label=${t.accept} required value=${accepted === times} onChange=${(/** @type {boolean} */ isOn) => setAccepted(isOn ? times : '')} />
      <//>`
      : html`<${Problem} error=${stored.error} retry=${stored.reload} />`;
  return { question, isLoading: !stored.value && !stored.error };
}
