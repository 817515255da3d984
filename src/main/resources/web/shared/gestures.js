/**
 * Turns pointer and wheel events of an element into moving, zooming, pointing and tapping.
 *
 *   const end = listenToGestures(canvas, {
 *     move(dx, dy), zoom(factor, x, y), point(x, y) or point(), tap({ x, y, isTouch, isDouble }),
 *     sweepsFrom(at), sweep(from, to, isDone),   // in place of `move`, for a mouse without Shift
 *   });
 *
 * `zoom` returns false if it changed nothing; the wheel then scrolls the page.
 */
const TAP_DISTANCE = 8;
const DOUBLE_TAP_MS = 320;

export function listenToGestures(element, handlers) {
  const end = new AbortController();
  const pointers = new Map();
  let pressed = null;
  let sweepStart = null;
  let lastTap = null;
  let hasTapped = false;
  const on = (type, handler) =>
    element.addEventListener(type, handler, { signal: end.signal, passive: type !== 'wheel' && type !== 'touchend' });
  const near = (one, other, distance) => Math.hypot(one.x - other.x, one.y - other.y) < distance;

  on('pointerdown', (event) => {
    const at = { x: event.offsetX, y: event.offsetY };
    pointers.set(event.pointerId, at);
    pressed = pointers.size === 1 ? at : null;
    sweepStart = event.pointerType === 'mouse' && !event.shiftKey && handlers.sweepsFrom(at) ? at : null;
    element.setPointerCapture(event.pointerId);
  });

  on('pointermove', (event) => {
    const now = { x: event.offsetX, y: event.offsetY };
    const before = pointers.get(event.pointerId);
    if (!before) {
      if (event.pointerType !== 'touch') handlers.point(now.x, now.y);
      return;
    }
    if (pressed && near(now, pressed, TAP_DISTANCE)) return;
    if (pressed) handlers.point();
    pressed = null;
    if (sweepStart) return handlers.sweep(sweepStart, now, false);
    pointers.set(event.pointerId, now);
    const other = [...pointers].find(([id]) => id !== event.pointerId)?.[1];
    const fingers = other ? 2 : 1;
    handlers.move((now.x - before.x) / fingers, (now.y - before.y) / fingers);
    if (other) {
      const spread = (point) => Math.max(1, Math.hypot(point.x - other.x, point.y - other.y));
      handlers.zoom(spread(now) / spread(before), (now.x + other.x) / 2, (now.y + other.y) / 2);
    }
  });

  on('pointerup', (event) => {
    pointers.delete(event.pointerId);
    if (sweepStart && !pressed) handlers.sweep(sweepStart, { x: event.offsetX, y: event.offsetY }, true);
    sweepStart = null;
    hasTapped = Boolean(pressed);
    if (!pressed) return;
    const isDouble =
      lastTap !== null && event.timeStamp - lastTap.time < DOUBLE_TAP_MS && near(pressed, lastTap, 3 * TAP_DISTANCE);
    lastTap = isDouble ? null : { ...pressed, time: event.timeStamp };
    handlers.tap({ ...pressed, isDouble, isTouch: event.pointerType === 'touch' });
    pressed = null;
  });

  // A browser follows a finger's tap with a click on whatever stands there by then, such as a button that the tap has shown.
  on('touchend', (event) => {
    if (hasTapped && event.cancelable) event.preventDefault();
    hasTapped = false;
  });

  on('pointercancel', (event) => {
    hasTapped = false;
    pointers.delete(event.pointerId);
    pressed = null;
  });
  on('pointerleave', () => handlers.point());

  on('wheel', (event) => {
    const speed = event.deltaMode === 1 ? 0.06 : event.ctrlKey ? 0.012 : 0.0022;
    if (handlers.zoom(Math.exp(-event.deltaY * speed), event.offsetX, event.offsetY)) event.preventDefault();
  });
  return () => end.abort();
}
