/**
 * Addresses within the page. Links with a path of this site change the page without loading it again.
 *
 *   navigate('/events/hamlet');
 */
import { Store } from './store.js';

export const path = new Store(location.pathname);

export function navigate(to, { replace = false } = {}) {
  history[replace ? 'replaceState' : 'pushState'](null, '', to);
  path.set(location.pathname);
  scrollTo(0, 0);
  // Screen readers and the next Tab start at the new page.
  requestAnimationFrame(() => document.querySelector('main')?.focus({ preventScroll: true }));
}

addEventListener('popstate', () => path.set(location.pathname));

addEventListener('click', (event) => {
  const link = event.target instanceof Element ? event.target.closest('a[href^="/"]') : null;
  const isPlain = event.button === 0 && !event.ctrlKey && !event.metaKey && !event.shiftKey && !event.altKey;
  if (!link || !isPlain || link.target || link.hasAttribute('download')) return;
  event.preventDefault();
  navigate(link.getAttribute('href'));
});
