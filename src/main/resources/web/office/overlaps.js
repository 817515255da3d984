/** Asks before two performances are in one venue at the same time. `HallOverlaps` of the command line has the same rule. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { CheckField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { listEvents } from './catalog.js';
import { dateOf } from './each-date.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    title: 'The hall is in use at that time',
    overlaps: (date = '', other = '') => `${date} overlaps ${other}`,
    usual: 'An event without a length counts as two hours.',
    accept: 'This is intended',
  },
  de: {
    title: 'Der Saal ist zu dieser Zeit belegt',
    overlaps: (date = '', other = '') => `${date} überschneidet sich mit ${other}`,
    usual: 'Eine Veranstaltung ohne Dauer zählt zwei Stunden.',
    accept: 'Das ist so gewollt',
  },
});

const USUAL_LENGTH = '7200s';
const MAX_LENGTH_MS = 86_400_000;

/** @param {EventJson} event */
function spanOf(event) {
  const start = Date.parse(event.startTime ?? '');
  return { event, start, end: start + Number.parseInt(event.duration ?? USUAL_LENGTH, 10) * 1_000 };
}

/**
 * A form that has the `question` is not sent until it is answered. It should wait while `isLoading`.
 *
 * @param {EventJson[]} planned new or changed events, as they would be
 */
export function useOverlaps(planned) {
  const stored = useLoaded(() => listEvents({ startsFrom: new Date(serverNow() - MAX_LENGTH_MS).toISOString() }), []);
  const [accepted, setAccepted] = useState('');
  const names = new Set(planned.map(({ name }) => name));
  const spans = [
    ...planned,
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
        ${pairs.flat().some(({ duration }) => !duration) && html`<p>${t.usual}</p>`}
        <${CheckField} label=${t.accept} required value=${accepted === times} onChange=${(/** @type {boolean} */ isOn) => setAccepted(isOn ? times : '')} />
      <//>`
      : html`<${Problem} error=${stored.error} retry=${stored.reload} />`;
  return { question, isLoading: !stored.value && !stored.error };
}
