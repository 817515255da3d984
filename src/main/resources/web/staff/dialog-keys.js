/**
 * Makes Enter do what a dialog shows. The keyboard begins on a field, on what is selected, or on the main button, and
 * never on a button that would change the dialog or cancel it.
 */

/** Marks the selected one of several choices. Enter there presses the main button, as it does in a field. */
const CHOSEN = '[data-chosen]';
const FIELD = ':is(input, select, textarea):enabled';

/** @type {(parent: Element | null, selector: string) => HTMLElement | undefined} */
const firstShown = (parent, selector) =>
  /** @type {HTMLElement[]} */ ([...(parent?.querySelectorAll(selector) ?? [])]).find((each) => each.offsetParent);

/** Returns the dialog itself while it has nothing that Enter should press. @param {HTMLElement} dialog */
function startOf(dialog) {
  const first =
    firstShown(dialog, `${FIELD}, ${CHOSEN}, .primary`) ?? firstShown(dialog, '.waiting, a[href], button:enabled');
  if (!first || first.matches('.waiting, :disabled')) return dialog;
  return (first.matches('[type=checkbox]') && firstShown(first.closest('fieldset'), ':checked:enabled')) || first;
}

/**
 * Gives the keyboard to the start of a dialog, also when that changes while the dialog loads. It stops once the user has
 * done something, and leaves a focus alone that has moved elsewhere. Returns the function that ends it.
 *
 * @param {HTMLElement} dialog
 */
export function focusStart(dialog) {
  let start = startOf(dialog);
  start.focus();
  const changes = new MutationObserver(() => {
    if (![start, dialog, document.body].some((each) => each === document.activeElement)) return;
    start = startOf(dialog);
    start.focus();
  });
  changes.observe(dialog, { subtree: true, childList: true, attributeFilter: ['disabled', 'data-chosen'] });
  const stop = () => changes.disconnect();
  for (const type of ['input', 'click']) dialog.addEventListener(type, stop, true);
  return stop;
}

/** @param {KeyboardEvent & { target: HTMLElement }} press */
export function confirmChosen(press) {
  if (press.key !== 'Enter' || !press.target.matches(CHOSEN)) return;
  press.preventDefault();
  firstShown(press.target.closest('form'), '.form-buttons .primary')?.click();
}
