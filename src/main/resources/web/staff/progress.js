/** Shows how far a long act has come. A page runs one such act at a time. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { Store, useStore } from '../shared/store.js';

const t = ownWords({
  en: {
    checking: (n = 0, count = 0) => `${n} of ${count} dates checked`,
    doing: (n = 0, count = 0) => `${n} of ${count} dates done`,
  },
  de: {
    checking: (n = 0, count = 0) => `${n} von ${count} Terminen geprüft`,
    doing: (n = 0, count = 0) => `${n} von ${count} Terminen erledigt`,
  },
});

/** @typedef {{ text: string, done?: number, count?: number }} Step without `done`, it is not known how far it is */

const current = new Store(/** @type {Step | undefined} */ (undefined));

/**
 * Runs an act that reports its steps. The form whose button has started the act shows them.
 *
 * @type {<Result>(act: (show: (step: Step) => void) => Promise<Result>) => Promise<Result>}
 */
export const withProgress = (act) => act((step) => current.set(step)).finally(() => current.set(undefined));

/** @type {(kind: 'checking' | 'doing', done: number, count: number) => Step} */
export const datesStep = (kind, done, count) => ({ text: t[kind](done, count), done, count });

export function Progress() {
  const step = useStore(current);
  if (!step) return null;
  const bar = step.done === undefined ? {} : { max: step.count, value: step.done };
  return html`<progress key=${typeof step.done} aria-label=${step.text} ...${bar}></progress><p class="hint">${step.text}</p>`;
}
