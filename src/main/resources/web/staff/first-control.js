import { useLayoutEffect, useRef } from '../shared/preact.js';
import { path } from '../shared/router.js';

/**
 * Gives the keyboard to the first such control inside an element: when that appears, and after a link has given it to
 * `main` in the next frame.
 */
export function useFirstControl(selector = 'input') {
  const parent = useRef(/** @type {HTMLElement | null} */ (null));
  const focus = () => /** @type {HTMLElement | null | undefined} */ (parent.current?.querySelector(selector))?.focus();
  // In that same frame, so that no key is lost between the two.
  const takeBack = () =>
    queueMicrotask(() => requestAnimationFrame(() => document.activeElement?.matches('main') && focus()));
  useLayoutEffect(() => {
    focus();
    takeBack();
    return path.subscribe(takeBack);
  }, []);
  return { ref: parent, focus };
}
