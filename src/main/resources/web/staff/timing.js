/** Which performance the counter and the gate most likely mean. */
import { endMsOf } from '../shared/event-length.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const HOUR_MS = 3_600_000;
const LATECOMERS_MS = HOUR_MS / 2;
/** A show soon after midnight belongs to this evening. */
const SOON_MS = 4 * HOUR_MS;
const ORDER = /** @type {const} */ (['today', 'running', 'later', 'over']);

/** @type {(ms: number, timeZone?: string) => string} */
export const dayOf = (ms, timeZone) => new Date(ms).toLocaleDateString('en', { timeZone });

/** @type {(event: EventJson, nowMs: number) => (typeof ORDER)[number]} */
export function timingOf(event, nowMs) {
  const { startTime = '', timeZone } = event;
  const startMs = Date.parse(startTime);
  if (nowMs > endMsOf(event)) return 'over';
  if (nowMs > startMs + LATECOMERS_MS) return 'running';
  return startMs - nowMs < SOON_MS || dayOf(startMs, timeZone) === dayOf(nowMs, timeZone) ? 'today' : 'later';
}

/** @type {(byStart: EventJson[], nowMs: number) => EventJson[]} */
export function nextFirst(byStart, nowMs) {
  const timings = byStart.map((event) => timingOf(event, nowMs));
  return ORDER.flatMap((timing) => byStart.filter((_, i) => timings[i] === timing));
}
