/** The dates of a run may be in different seat groups, so no call changes them all at once. */
import { ownWords } from '../shared/own-words.js';
import { number } from '../shared/words.js';
import { isUndecided } from '../staff/api.js';
import { datesStep, withProgress } from '../staff/progress.js';
import { when } from '../staff/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */

/**
 * The first change also gets the names of the dates that follow. It sends them as `laterEvents` if it adds something, and the
 * node then refuses it unless there is room for all.
 *
 * @typedef {(event: EventJson, laterEvents?: string[]) => Promise<unknown>} DateAction
 */

/** The most dates in one request. */
export const MAX_DATES = 400;

const t = ownWords({
  en: {
    none: 'No date was changed.',
    done: 'Changed',
    unknown: 'Not known',
    left: 'Not changed',
    repeat: 'Once the cause is gone, press the button again to do the rest.',
    room: (needed = '', free = '') => `This needs room for ${needed}, and there is room for ${free}.`,
  },
  de: {
    none: 'Kein Termin wurde geändert.',
    done: 'Geändert',
    unknown: 'Nicht bekannt',
    left: 'Nicht geändert',
    repeat: 'Ist die Ursache behoben, erledigt dieselbe Schaltfläche den Rest.',
    room: (needed = '', free = '') => `Gebraucht wird Platz für ${needed}, frei ist Platz für ${free}.`,
  },
});

/** @param {EventJson} event */
export const dateOf = ({ startTime, timeZone }) => when(startTime, timeZone);

/**
 * Acts on one date after the other, and stops at the first failure. That error's `subject` is the date, and its `dates` say
 * which are changed and which are not.
 *
 * @param {EventJson[]} events
 * @param {DateAction} action
 * @param {{ check?: DateAction, done?: Set<string | undefined> }} options `check` runs for all dates first. `done` has the names
 *   of those that an earlier try has changed, and gets the others.
 */
export function forEachDate(events, action, { check, done = new Set() } = {}) {
  const rest = events.filter(({ name }) => !done.has(name));
  const later = rest.slice(1, 1 + MAX_DATES).map(({ name = '' }) => name);
  return withProgress(async (show) => {
    for (const step of check ? [check, action] : [action]) {
      for (const [i, event] of rest.entries()) {
        const isChange = step === action;
        if (events.length > 1)
          show(datesStep(isChange ? 'doing' : 'checking', events.length - rest.length + i, events.length));
        await withinRate(() => step(event, isChange && i === 0 && later.length > 0 ? later : undefined)).catch(
          (error) => {
            if (events.length === 1) throw error;
            const unknown = isChange && isUndecided(error) ? event : undefined;
            const refused = error.metadata?.allEvents ? events.find(({ name }) => name === error.metadata.name) : event;
            const dates = [...missingRoom(error), ...outcomeOf(events, done, unknown)];
            throw Object.assign(error, { subject: refused && dateOf(refused), dates });
          },
        );
        if (isChange) done.add(event.name);
      }
    }
  });
}

/** @type {(error: Partial<CallError>) => string[]} a line with the figures, if a seat group has no room for an act */
export function missingRoom({ metadata: { needed, free, unit } = {} }) {
  /** @param {string} amount */
  const text = (amount) => `${number(Number(amount))} ${unit ?? ''}`.trim();
  return needed ? [t.room(text(needed), text(free))] : [];
}

/** @type {<Result>(call: () => Promise<Result>) => Promise<Result>} */
export async function withinRate(call) {
  for (;;) {
    try {
      return await call();
    } catch (caught) {
      const error = /** @type {CallError} */ (caught);
      if (error.reason !== 'RATE_LIMITED') throw error;
      await new Promise((resolve) => setTimeout(resolve, error.retryMs || 1_000));
    }
  }
}

/** @type {(events: EventJson[], done: Set<string | undefined>, unknown?: EventJson) => string[]} */
function outcomeOf(events, done, unknown) {
  if (done.size === 0 && !unknown) return [t.none];
  const sorted = events.toSorted((a, b) => Date.parse(a.startTime ?? '') - Date.parse(b.startTime ?? ''));
  /** @param {EventJson} event */
  const stateOf = (event) => (done.has(event.name) ? t.done : event === unknown ? t.unknown : t.left);
  const lines = [t.done, t.unknown, t.left].flatMap((state) => {
    const dates = sorted.filter((event) => stateOf(event) === state);
    return dates.length > 0 ? `${state} (${dates.length}): ${dates.map(dateOf).join('; ')}` : [];
  });
  return [...lines, t.repeat];
}
