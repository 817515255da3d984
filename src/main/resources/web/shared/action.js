import { useRef, useState } from './preact.js';
import { SessionDeclined } from './session.js';

/**
 * What a button does: runs once at a time, and keeps its error until the next run. Closing the login is no error.
 *
 *   const giveBack = useAction(() => releaseHold(name));
 *   html`<button disabled=${giveBack.isBusy} onClick=${giveBack.run}>…</button>`
 *
 * @template {unknown[]} Arguments
 * @param {(...values: Arguments) => Promise<unknown>} action
 */
export function useAction(action) {
  const [state, setState] = useState(/** @type {{ isBusy?: boolean, error?: Error }} */ ({}));
  const isRunning = useRef(false);
  /** @param {Arguments} values */
  const run = async (...values) => {
    if (isRunning.current) return;
    isRunning.current = true;
    setState({ isBusy: true });
    try {
      await action(...values);
      setState({});
    } catch (error) {
      setState(error instanceof SessionDeclined ? {} : { error: /** @type {Error} */ (error) });
    }
    isRunning.current = false;
  };
  return { ...state, run };
}
