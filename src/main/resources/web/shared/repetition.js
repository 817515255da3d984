/**
 * Decides when a request is repeated, so that a failure never adds to the load (docs/operating/on-sale.md).
 * PageRepetition.java does the same for the benchmark, and repetitions.csv tests both.
 */
import { isIdle } from './idle.js';
import { load } from './load.js';

/** @import { CallError } from './rpc.js' */

/** A node answers within `attemptMs`, and its answer has `graceMs` to arrive. All attempts together have `timeoutMs`. */
const LIMITS = {
  calm: { attemptMs: 8_000, graceMs: 500, timeoutMs: 30_000 },
  late: { attemptMs: 20_000, graceMs: 5_000, timeoutMs: 30_000 },
  busy: { attemptMs: 20_000, graceMs: 5_000, timeoutMs: 120_000 },
};

/** The time of a long call's attempt. A node that is dead or silent is left much sooner. */
const LONG_ATTEMPT_MS = 3_600_000;

const MIN_PAUSE_MS = 200;
/** A pause is this many times as long as the failures have lasted. */
const GROWTH = 4;
const MAX_PAUSE_MS = 8_000;
const MAX_IDLE_PAUSE_MS = 30_000;
const MAX_NAMED_PAUSE_MS = 120_000;
/** A failure that comes this long after the end of the last pause is the first one again. */
const FORGET_MS = 60_000;

/** A node waits half of a call's timeout. Those far behind ask less often, or asking would cost more than selling. */
const MS_PER_PLACE = 20;
const MAX_MORE_MS = 40_000;
/** Keeps a page from asking in a loop while the line is full and answers at once. */
const MIN_ATTEMPT_MS = 2_000;
/** In a busy house, a request that takes longer is shown as waiting. */
const SHOW_WAIT_MS = 3_000;

/** The place of a request that waits without a number. */
export const NO_PLACE = Number.POSITIVE_INFINITY;

/** @type {Map<object, number>} */
const places = new Map();

/** @type {Set<(place: number) => void>} */
const listeners = new Set();

/** @param {(place: number) => void} listener gets the best place of this page's waiting requests, or 0 when none waits */
export function onPlace(listener) {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/** @type {(request: object, place: number) => void} the place 0 ends the wait */
export function showPlace(request, place) {
  if (place) places.set(request, place);
  else if (!places.delete(request)) return;
  for (const listener of listeners) listener(places.size > 0 ? Math.min(...places.values()) : 0);
}

/** @param {CallError} error */
export const placeOf = (error) => Number(error.metadata?.place ?? 0);

/** @param {CallError} error */
export const isTemporary = (error) => (error.code === 'unavailable' && !error.isAnswer) || Boolean(error.mustWait);

/** Whether the failure means that the house has no time. Otherwise the connection is lost. @param {CallError} error */
export const isWait = (error) => Boolean(error.mustWait) || (load.state === 'busy' && !error.isCut);

/**
 * Ends early when one of the signals is aborted.
 *
 * @type {(ms: number, ...signals: (AbortSignal | undefined)[]) => Promise<void>}
 */
export const pause = (ms, ...signals) =>
  new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      for (const signal of signals) signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, ms);
    for (const signal of signals) signal?.addEventListener('abort', end);
  });

/** The failures since the last answer. Requests share them, so a poll that begins anew does not begin with haste. */
export class Failures {
  #firstMs = 0;
  #forgetMs = Number.NEGATIVE_INFINITY;
  #end = new AbortController();

  /** Is aborted by the next answer. */
  get ended() {
    return this.#end.signal;
  }

  /**
   * Counts a failure, and returns the pause before the next request. The pause is random, or a crowd would come back in
   * the same millisecond.
   *
   * @param {CallError} error
   * @param {boolean} isAwaited a person has just asked for the answer
   */
  add({ mustWait, retryMs }, isAwaited) {
    const nowMs = Date.now();
    if (nowMs > this.#forgetMs) this.#firstMs = nowMs;
    const maxMs = isAwaited && !mustWait ? MAX_PAUSE_MS : MAX_IDLE_PAUSE_MS;
    const ownMs = Math.min(Math.max(MIN_PAUSE_MS, GROWTH * (nowMs - this.#firstMs)), maxMs);
    const spread = 1 + Math.random();
    const pauseMs = Math.round(Math.max(ownMs / 2, Math.min(retryMs, MAX_NAMED_PAUSE_MS)) * spread);
    this.#forgetMs = nowMs + pauseMs + FORGET_MS;
    return pauseMs;
  }

  end() {
    this.#forgetMs = Number.NEGATIVE_INFINITY;
    this.#end.abort();
    this.#end = new AbortController();
  }
}

/**
 * @typedef {object} Limits each replaces the limit that follows from the load of the house
 * @property {number} [attemptMs]
 * @property {number} [graceMs]
 * @property {number} [timeoutMs] without it, the request waits for as long as the house tells it to
 * @property {boolean} [isLong] for a method with EFFECT_LONG_WRITE: an attempt lasts while its node works, and `timeoutMs`
 *   limits only the search for a node
 * @property {boolean} [isOnce] the caller repeats a failed request itself, after the error's `retryMs`
 * @property {string[]} [answers] reasons of "unavailable" that count as a node's answer, and are thrown at once
 * @property {AbortSignal} [signal]
 * @property {(error: CallError) => void} [onRetry]
 */

/**
 * Repeats a request after a temporary failure, and for as long as its answer is a place in line.
 *
 * @template Answer
 * @param {Failures} failures
 * @param {Limits} options
 * @param {(limitMs: number, graceMs: number) => Promise<Answer>} attempt
 */
export async function repeat(failures, options, attempt) {
  const { isOnce, signal, onRetry } = options;
  const isAwaited = !isIdle();
  const request = {};
  const showWait = () => showPlace(request, places.get(request) ?? NO_PLACE);
  const timer = setTimeout(() => isAwaited && load.state === 'busy' && showWait(), SHOW_WAIT_MS);
  let sinceMs = Date.now();
  let moreMs = 0;
  const limits = () => ({ ...LIMITS[load.state], ...options });
  const leftMs = () => sinceMs + limits().timeoutMs + moreMs - Date.now();
  try {
    for (;;) {
      const startMs = Date.now();
      const { attemptMs, graceMs } = limits();
      try {
        const limitMs = options.isLong ? LONG_ATTEMPT_MS : Math.max(1, Math.min(attemptMs + moreMs, leftMs()));
        const answer = await attempt(limitMs, graceMs);
        failures.end();
        return answer;
      } catch (thrown) {
        const error = /** @type {CallError} */ (thrown);
        if (signal?.aborted) throw error;
        if (!isTemporary(error)) {
          failures.end();
          const place = placeOf(error);
          if (!place) throw error;
          // A waiting room shows another place beside it.
          showPlace(request, error.metadata.line === 'arrival' ? NO_PLACE : place);
          moreMs = Math.min(MAX_MORE_MS, place * MS_PER_PLACE);
          await pause(startMs + MIN_ATTEMPT_MS - Date.now(), signal);
          sinceMs = Date.now();
          continue;
        }
        error.retryMs = failures.add(error, isAwaited);
        if (error.mustWait && !options.timeoutMs) sinceMs = Date.now() + error.retryMs;
        if (isOnce || error.retryMs >= leftMs()) throw error;
        if (isWait(error)) showWait();
        else showPlace(request, 0);
        onRetry?.(error);
        await pause(error.retryMs, signal, error.mustWait || error.keepsPause ? undefined : failures.ended);
      }
    }
  } finally {
    clearTimeout(timer);
    showPlace(request, 0);
  }
}
