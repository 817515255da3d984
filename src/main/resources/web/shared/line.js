/** Waiting in a node's line during a rush (docs/operating/on-sale.md). */

/** A node waits half of a call's timeout. Those far behind ask less often, or asking would cost more than selling. */
const MS_PER_PLACE = 20;
const MAX_MORE_MS = 40_000;
/** Keeps a page from asking in a loop while the line is full and answers at once. */
const MIN_ATTEMPT_MS = 2_000;

/**
 * How much longer than its timeout a page waits for an answer. It grows while nodes are silent: a crowd that hangs up
 * and calls again would keep them busy with callers who have gone.
 */
export const grace = {
  ms: 500,
  /** @param {number} usedMs the grace of the attempt that got no answer */
  grow(usedMs) {
    grace.ms = Math.max(grace.ms, Math.min(60_000, 2 * usedMs + 8_000));
  },
  reset() {
    grace.ms = 500;
  },
};

/** @type {Map<object, number>} */
const places = new Map();

/** @type {Set<(place: number) => void>} */
const listeners = new Set();

/** @param {(place: number) => void} listener gets the best place of this page's waiting calls, or 0 when none waits */
export function onPlace(listener) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

function publish() {
  for (const listener of listeners) listener(places.size > 0 ? Math.min(...places.values()) : 0);
}

/** @param {unknown} error */
export const placeOf = (error) => Number(/** @type {{ metadata?: { place?: string } }} */ (error).metadata?.place ?? 0);

/**
 * Repeats a call for as long as its answer is a place in line.
 *
 * @template Response
 * @param {(moreMs: number) => Promise<Response>} attempt gets the time to add to its timeout
 */
export async function inLine(attempt) {
  const key = {};
  try {
    for (let place = 0; ; ) {
      const startMs = Date.now();
      try {
        return await attempt(Math.min(MAX_MORE_MS, place * MS_PER_PLACE));
      } catch (error) {
        place = placeOf(error);
        if (!place) throw error;
      }
      places.set(key, place);
      publish();
      await new Promise((resolve) => setTimeout(resolve, startMs + MIN_ATTEMPT_MS - Date.now()));
    }
  } finally {
    if (places.delete(key)) publish();
  }
}
