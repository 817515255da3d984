/** On a phone the list of chosen seats lies over the foot of the map, and grows with each seat. */

/**
 * Scrolls the page until a seat's row is above that list.
 *
 * @param {HTMLElement} canvas
 * @param {{ y: number, size: number }} place the seat's place on the canvas
 */
export function scrollClearOfChoice(canvas, { y, size }) {
  const choice = canvas.closest('.choosing')?.querySelector('.choice');
  if (!choice || getComputedStyle(choice).position !== 'sticky') return;
  const covered = canvas.getBoundingClientRect().top + y + size - choice.getBoundingClientRect().top;
  if (covered > 0) scrollBy(0, covered);
}
