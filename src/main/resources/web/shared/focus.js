/**
 * Keeps the keyboard's place when the focused control goes. The focus moves to what has appeared instead, back to the
 * button that opened a dialog, or to the part of the page around it. A page that sets the focus itself has its way.
 */

const OVERLAY = 'dialog, aside';

/**
 * The focused element, followed by its ancestors at that time.
 *
 * @type {HTMLElement[]}
 */
let trail = [];
/** @type {HTMLElement | undefined} */
let opener;

function remember() {
  const active = /** @type {HTMLElement | null} */ (document.activeElement);
  if (!active || active === document.body) return;
  // Not a field, whose keyboard would cover a phone's screen.
  if (!active.closest(OVERLAY)) opener = active.matches('input') ? undefined : active;
  trail = [];
  for (let each = /** @type {HTMLElement | null} */ (active); each; each = each.parentElement) trail.push(each);
}

/** @param {HTMLElement} element */
function moveTo(element) {
  if (element.tabIndex < 0 && !element.hasAttribute('tabindex')) {
    element.tabIndex = -1;
    element.addEventListener('blur', () => document.hasFocus() && element.removeAttribute('tabindex'), { once: true });
  }
  element.focus({ preventScroll: true });
  return document.activeElement === element;
}

/** @param {MutationRecord[]} changes */
function restore(changes) {
  const [last] = trail;
  if (!last || document.activeElement !== document.body) return;
  if (last.isConnected) {
    // A control loses the focus while it is disabled.
    if (changes.some(({ attributeName, target }) => attributeName && target.contains(last))) moveTo(last);
    return;
  }
  const around = trail.filter(({ isConnected }) => isConnected);
  const appeared = changes
    .flatMap(({ addedNodes }) => [...addedNodes])
    .filter((node) => node instanceof HTMLElement)
    .filter((element) => around[0].contains(element))
    .map((element) => /** @type {HTMLElement} */ (element.querySelector('h1, h2') ?? element));
  const hasClosed = trail.some((element) => !element.isConnected && element.matches(OVERLAY));
  [...(hasClosed && opener ? [opener] : []), ...appeared, ...around].some(moveTo);
}

addEventListener('focusin', remember);
// The only sign that the focus has gone into a frame, such as the card form.
addEventListener('blur', () => setTimeout(remember));
addEventListener('pointerdown', ({ target }) => {
  if (!trail[0]?.contains(/** @type {Node} */ (target))) trail = [];
});
new MutationObserver(restore).observe(document.body, { subtree: true, childList: true, attributeFilter: ['disabled'] });
