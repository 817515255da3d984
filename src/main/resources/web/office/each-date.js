/** The dates of a run may be in different seat groups, so no call changes them all at once. */
import { ownWords } from '../shared/own-words.js';
import { isUndecided } from '../staff/api.js';
import { when } from '../staff/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */

/** @typedef {(event: EventJson) => Promise<unknown>} DateAction */

const t = ownWords({
  en: {
    none: 'No date was changed.',
    done: 'Changed',
    unknown: 'Not known',
    left: 'Not changed',
    repeat: 'Once the cause is gone, press the button again to do the rest.',
  },
  de: {
    none: 'Kein Termin wurde geändert.',
    done: 'Geändert',
    unknown: 'Nicht bekannt',
    left: 'Nicht geändert',
    repeat: 'Ist die Ursache behoben, erledigt dieselbe Schaltfläche den Rest.',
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
export async function forEachDate(events, action, { check, done = new Set() } = {}) {
  const rest = events.filter(({ name }) => !done.has(name));
  for (const step of check ? [check, action] : [action]) {
    for (const event of rest) {
      await withinRate(() => step(event)).catch((error) => {
        if (events.length === 1) throw error;
        const unknown = step === action && isUndecided(error) ? event : undefined;
        throw Object.assign(error, { subject: dateOf(event), dates: outcomeOf(events, done, unknown) });
      });
      if (step === action) done.add(event.name);
    }
  }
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
