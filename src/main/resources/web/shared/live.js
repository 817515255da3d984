/** Loads figures that age, so that a page can say how old they are. */
import { usePoll } from './poll.js';
import { useLayoutEffect, useRef, useState } from './preact.js';
import { isTemporary } from './repetition.js';
import { serverNow } from './rpc.js';
import { SessionDeclined } from './session.js';

/** A read that takes longer leaves the value before it in doubt. */
const LATE_MS = 3_000;
/** The pause after a read that no node has answered. */
const AGAIN_MS = 10_000;

/**
 * @typedef {object} Freshness
 * @property {number} [readMs] when the value was read, by the server's clock
 * @property {boolean} [isBehind] a later read has failed, or is late
 */

/** Whether asking again would get the same answer. @param {unknown} error */
export const isRefusal = (error) =>
  error instanceof SessionDeclined ||
  ['permission_denied', 'unauthenticated', 'not_found', 'invalid_argument'].includes(Object(error).code);

/**
 * As `useLoaded`, but the value stays in sight during a `reload`, and after a failure that may pass. A refusal removes
 * the value, and ends the renewals. A read that no node has answered is repeated until one does.
 *
 * @template Value
 * @param {() => Promise<Value>} load
 * @param {unknown[]} inputs
 * @param {{ pauseMs?: (reads: number) => number, until?: (value: Value) => boolean }} [renewal] with `pauseMs` it loads
 *   again and again while the page is in sight. That keeps a session from ending as idle.
 */
export function useLive(load, inputs, { pauseMs, until } = {}) {
  const [state, setState] = useState(/** @type {Freshness & { value?: Value, error?: Error }} */ ({}));
  const latest = useRef({ load, turn: 0, isReading: false }).current;
  latest.load = load;
  const reload = async () => {
    const turn = ++latest.turn;
    /** @param {(before: typeof state) => typeof state} change */
    const show = (change) => turn === latest.turn && setState(change);
    const timer = setTimeout(() => show((before) => ({ ...before, isBehind: true })), LATE_MS);
    latest.isReading = true;
    await latest.load().then(
      (value) => show(() => ({ value, readMs: serverNow() })),
      (error) => show((before) => (isRefusal(error) ? { error } : { ...before, error, isBehind: true })),
    );
    clearTimeout(timer);
    if (turn === latest.turn) latest.isReading = false;
  };
  useLayoutEffect(() => {
    setState({});
    reload();
    return () => latest.turn++;
  }, inputs);
  const isFinal = isRefusal(state.error) || (state.value !== undefined && until?.(state.value));
  const isOn = pauseMs ? !isFinal : isTemporary(Object(state.error));
  usePoll(isOn, async () => latest.isReading || reload(), pauseMs ?? (() => AGAIN_MS));
  /** The error goes at once, which shows that the press was taken. */
  const retry = () => {
    setState((before) => ({ ...before, error: undefined }));
    return reload();
  };
  return { ...state, reload: retry };
}
