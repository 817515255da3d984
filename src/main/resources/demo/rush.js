/** The rush: its button, its numbers, and the sale over time. */
import { html, useState } from './assets/shared/preact.js';

/**
 * @typedef {Record<'at' | 'arrived' | 'waiting' | 'served' | 'tooLate' | 'gaveUp' | 'errors', number>} Sample
 * @typedef {{ event: string, people: number, seats: number, done: boolean, problem: string, samples: Sample[] }} View
 */

/** The chart's time axis is at least this long, so that the first seconds do not fill it. */
const MIN_MILLIS = 30_000;
const NOBODY = { at: 0, arrived: 0, waiting: 0, served: 0, tooLate: 0, gaveUp: 0, errors: 0 };

/** @param {{ rush?: View, onStart: () => void }} props */
export function RushButton({ rush, onStart }) {
  const label = !rush ? 'Start a rush' : rush.done ? 'Another rush' : 'The rush is on…';
  return html`<button type="button" disabled=${rush && !rush.done} onClick=${onStart}>${label}</button>`;
}

/** @param {View} rush */
function story({ event, people, seats, done, problem, samples }) {
  const { at, served, gaveUp } = samples.at(-1) ?? NOBODY;
  if (problem) return `The rush has stopped: ${problem}`;
  if (!event) return 'Announcing a gala in another hall…';
  if (!done)
    return `${people} people want the ${seats} seats of a gala. A waiting room draws their order. Kill a node!`;
  const outcome = served === seats ? `Sold out: ${seats} seats` : `Sold ${served} of ${seats} seats`;
  return `${outcome} in ${Math.round((at - samples[0].at) / 1000)} s.${gaveUp ? ` ${gaveUp} people gave up.` : ''}`;
}

/**
 * Everybody who has arrived, stacked by what became of them.
 *
 * @param {{ rush: View, kills: number[] }} props
 */
function Chart({ rush: { samples, people }, kills }) {
  const start = samples[0]?.at ?? 0;
  const end = samples.at(-1)?.at ?? 0;
  const width = Math.max(MIN_MILLIS, end - start);
  /** @type {(kind: string, height: (sample: Sample) => number) => unknown} */
  const area = (kind, height) => {
    const top = samples.map((sample) => `${sample.at - start},${people - height(sample)}`);
    return html`<polygon class=${kind} points=${[`0,${people}`, ...top, `${end - start},${people}`].join(' ')} />`;
  };
  const marks = kills.filter((at) => at >= start && at <= end);
  return html`
    <figure>
      <svg viewBox=${`0 0 ${width} ${people}`} preserveAspectRatio="none" role="img"
        aria-label="People who wait, were served and came too late, over time">
        ${area('waiting', ({ served, tooLate, waiting }) => served + tooLate + waiting)}
        ${area('late', ({ served, tooLate }) => served + tooLate)}
        ${area('served', ({ served }) => served)}
        ${marks.map((at) => html`<line x1=${at - start} x2=${at - start} y1="0" y2=${people} />`)}
      </svg>
      <figcaption><span>0 s</span>${marks.length > 0 && html`<span>dashed line: a node was killed</span>`}
        <span>${Math.round(width / 1000)} s</span></figcaption>
    </figure>`;
}

/** @param {{ rush?: View, kills: number[], shopPage: (path: string) => string }} props */
export function Rush({ rush, kills, shopPage }) {
  const [closed, setClosed] = useState(/** @type {string | undefined} */ (undefined));
  if (!rush || (rush.done && rush.event === closed)) return null;
  const now = rush.samples.at(-1) ?? NOBODY;
  /** @type {(kind: string, value: number, label: string) => unknown} */
  const count = (kind, value, label) => html`<div class=${`count ${kind}`}><b>${value}</b><span>${label}</span></div>`;
  return html`
    <p><span role="status">${story(rush)}</span>
      ${rush.event && html`<a href=${shopPage(rush.event)} target="_blank" rel="noopener noreferrer">Its page</a>`}
      ${rush.done && html`<button type="button" onClick=${() => setClosed(rush.event)}>Close</button>`}</p>
    <div class="rush-counts">
      ${count('arrived', now.arrived, 'arrived')}
      ${count('waiting', now.waiting, 'waiting')}
      ${count('served', now.served, 'served')}
      ${count('late', now.tooLate, 'too late')}
      ${count(now.errors ? 'seen bad' : 'seen good', now.errors, 'errors seen')}
    </div>
    <${Chart} rush=${rush} kills=${kills} />`;
}
