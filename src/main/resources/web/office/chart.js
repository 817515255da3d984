/** Amounts over time, drawn by uPlot. The line above it tells the value under the pointer. */
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { language } from '../shared/words.js';
import uPlot from '../vendor/uplot.js';

/** @typedef {{ label: string, tick: string, value: number, text: string }} Point `tick` is the short label of the axis */

const HEIGHT = 220;
const MAX_BAR_WIDTH = 40;
const MIN_TICK_SPACE = 70;
const CHARACTER_WIDTH = 7.5;
const WHOLE_STEPS = [1, 2, 3, 4, 6, 7, 14, 28, 56, 112, 365, 730];

/**
 * @param {{ label: string, points: Point[], currency: string, isLine?: boolean }} props bars, unless `isLine`
 */
export function Chart({ label, points, currency, isLine }) {
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const [pointed, setPointed] = useState(/** @type {number | null} */ (null));
  useLayoutEffect(() => {
    const element = /** @type {HTMLElement} */ (box.current);
    const data = [points.map((_, i) => i), points.map(({ value }) => value)];
    const plot = new uPlot(optionsOf(element, { points, currency, isLine }, setPointed), data, element);
    const resizes = new ResizeObserver(() => plot.setSize({ width: element.clientWidth, height: HEIGHT }));
    const scheme = matchMedia('(prefers-color-scheme: dark)');
    const redraw = () => plot.redraw();
    resizes.observe(element);
    scheme.addEventListener('change', redraw);
    return () => {
      scheme.removeEventListener('change', redraw);
      resizes.disconnect();
      plot.destroy();
    };
  }, [JSON.stringify(points), currency, isLine]);
  const point = points[pointed ?? -1];
  return html`
    <div class="chart" role="img" aria-label=${label}>
      <p>${point && html`${point.label} <b>${point.text}</b>`}</p>
      <div class="chart-area" ref=${box}></div>
    </div>`;
}

/**
 * @param {HTMLElement} element its style has the colours, since a canvas cannot read `var()`
 * @param {{ points: Point[], currency: string, isLine?: boolean }} chart
 * @param {(index: number | null) => void} onPoint
 */
function optionsOf(element, { points, currency, isLine }, onPoint) {
  const style = getComputedStyle(element);
  const short = new Intl.NumberFormat(language.value, {
    style: 'currency',
    currency,
    notation: 'compact',
    maximumSignificantDigits: 3,
  });
  const axis = { stroke: () => style.color, font: `12px ${style.fontFamily}`, ticks: { show: false } };
  const values = points.map(({ value }) => value);
  const [low, high] = [Math.min(0, ...values), Math.max(0, ...values)];
  return {
    width: element.clientWidth,
    height: HEIGHT,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { y: false, points: { show: false }, drag: { x: false, y: false } },
    hooks: { setCursor: [(/** @type {uPlot} */ plot) => onPoint(plot.cursor.idx ?? null)] },
    scales: {
      x: { time: false, range: () => [-0.5, points.length - 0.5] },
      y: { range: () => [low * 1.1, high * 1.1 || (low ? 0 : 10)] },
    },
    axes: [
      {
        ...axis,
        size: 28,
        space: Math.max(MIN_TICK_SPACE, ...points.map(({ tick }) => (tick.length + 2) * CHARACTER_WIDTH)),
        incrs: WHOLE_STEPS,
        grid: { show: false },
        values: (/** @type {uPlot} */ _, /** @type {number[]} */ ticks) => ticks.map((i) => points[i]?.tick),
      },
      {
        ...axis,
        size: 64,
        space: 40,
        grid: { stroke: () => style.borderTopColor, width: 1 },
        values: (/** @type {uPlot} */ _, /** @type {number[]} */ ticks) => ticks.map(short.format),
      },
    ],
    series: [
      {},
      isLine
        ? { stroke: () => style.stroke, fill: () => style.fill, width: 2, points: { show: points.length < 3 } }
        : {
            fill: () => style.stroke,
            width: 0,
            points: { show: false },
            paths: uPlot.paths.bars({ size: [0.7, MAX_BAR_WIDTH] }),
          },
    ],
  };
}
