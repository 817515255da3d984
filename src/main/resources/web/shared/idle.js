/** Tells the requests that a person waits for from those of an idle page. Loading the page counts as a press. */

const IDLE_AFTER_MS = 10_000;

let pressedMs = Date.now();

export function notePress() {
  pressedMs = Date.now();
}

export const isIdle = () => Date.now() - pressedMs > IDLE_AFTER_MS;

for (const type of ['click', 'input', 'keydown', 'pointerdown', 'popstate', 'focus']) {
  globalThis.addEventListener?.(type, notePress, { capture: true, passive: true });
}
