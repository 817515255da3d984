/**
 * Asks before a link, Back or a reload drops what was typed. Its listener for Back must be added before the router's, so
 * `main.js` imports it first.
 */
import { useLayoutEffect } from '../shared/preact.js';
import { Store } from '../shared/store.js';
import { s } from './words.js';

/**
 * The address of each form that has unsaved changes.
 *
 * @type {Set<URL>}
 */
const unsaved = new Set();

/** @param {boolean} isChanged */
export function useUnsaved(isChanged) {
  useLayoutEffect(() => {
    if (!isChanged) return undefined;
    const address = new URL(location.href);
    unsaved.add(address);
    return () => unsaved.delete(address);
  }, [isChanged]);
}

/** Whether a call that moves money or seats is on its way. Its dialog then stays open, to show the outcome. */
export const isSending = new Store(false);

export const hasUnsaved = () => unsaved.size > 0;

/** For a button that leaves the page. `navigate` does not ask, since forms call it when they have saved. */
export const mayLeave = () => unsaved.size === 0 || confirm(s.leave);

addEventListener('beforeunload', (event) => {
  if (unsaved.size > 0) event.preventDefault();
});

addEventListener('popstate', (event) => {
  const [address] = unsaved;
  if (!address || address.pathname === location.pathname || mayLeave()) return;
  event.stopImmediatePropagation();
  history.pushState(null, '', address);
});

addEventListener(
  'click',
  (event) => {
    const link = event.target instanceof Element && event.target.closest('a[href^="/"]:not([target], [download])');
    const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey || event.altKey;
    if (!link || opensElsewhere || link.getAttribute('href') === location.pathname || mayLeave()) return;
    event.preventDefault();
    event.stopPropagation();
  },
  { capture: true },
);
