/**
 * A value that several parts of a page show.
 *
 *   const user = new Store(null);
 *   user.set({ name: 'Ada' });
 *   const shown = useStore(user); // in a component: renders it again after each change
 */
import { useLayoutEffect, useState } from './preact.js';

export class Store {
  #listeners = new Set();

  constructor(value) {
    this.value = value;
  }

  set(value) {
    this.value = value;
    this.#listeners.forEach((listener) => listener(value));
  }

  subscribe(listener) {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}

export function useStore(store) {
  const [, render] = useState(0);
  // At once: useEffect waits for the next frame, and would miss a change before it.
  useLayoutEffect(() => store.subscribe(() => render((count) => count + 1)), [store]);
  return store.value;
}

/**
 * What an asynchronous function returns: `{ value, error, reload }`, both unset while it runs. Runs again
 * when one of `inputs` has changed; an answer that comes too late is dropped.
 */
export function useLoaded(load, inputs) {
  const [state, setState] = useState({});
  const [attempt, setAttempt] = useState(0);
  useLayoutEffect(() => {
    let isCurrent = true;
    const show = (next) => isCurrent && setState(next);
    setState({});
    load().then(
      (value) => show({ value }),
      (error) => show({ error }),
    );
    return () => {
      isCurrent = false;
    };
  }, [...inputs, attempt]);
  return { ...state, reload: () => setAttempt(attempt + 1) };
}
