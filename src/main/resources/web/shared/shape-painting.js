/** Draws a plan's shapes. Pages without a map do not load it. */
import { pointOf } from './shapes.js';
import { translated } from './translated.js';

/** @import { Point, Shape } from './shapes.js' */

export const FONT = 'system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif';

/** In device pixels. */
const SMALLEST_TEXT = 6;

/** @param {Point[]} corners */
export function pathOf(corners) {
  const path = new Path2D();
  for (const { x, y } of corners) path.lineTo(x, y);
  path.closePath();
  return path;
}

/**
 * @param {Point[]} corners
 * @param {Point} point
 */
export const contains = (corners, { x, y }) =>
  corners.filter((one, i) => {
    const next = corners[(i + 1) % corners.length] ?? one;
    return one.y > y !== next.y > y && x < one.x + ((y - one.y) / (next.y - one.y)) * (next.x - one.x);
  }).length %
    2 ===
  1;

/**
 * The file's colours are meant for white paper, so they only tint the ground; lines and texts take the page's.
 *
 * @param {CanvasRenderingContext2D} context in the units of the plan
 * @param {Shape[]} shapes
 * @param {{ scale: number, line: string, soft: string, isDark: boolean }} look `scale`: device pixels for a unit
 */
export function paintShapes(context, shapes, { scale, line, soft, isDark }) {
  context.textAlign = 'center';
  context.textBaseline = 'middle';
  context.lineWidth = 1.5 / scale;
  context.strokeStyle = line;
  for (const { outline = [], ellipse, rotation = 0, fillColor, text, textPosition, textSize } of shapes) {
    const angle = (Number(rotation) * Math.PI) / 180;
    const path = pathOf(outline.map(pointOf));
    if (ellipse) {
      const { x, y } = pointOf(ellipse.center);
      path.ellipse(x, y, Math.abs(Number(ellipse.radiusX ?? 0)), Math.abs(Number(ellipse.radiusY ?? 0)), angle, 0, 7);
    }
    context.globalAlpha = isDark ? 0.14 : 0.45;
    context.fillStyle = fillColor || 'transparent';
    context.fill(path);
    context.globalAlpha = 1;
    context.stroke(path);
    const size = Number(textSize ?? 16) * scale;
    if (!text || size < SMALLEST_TEXT) continue;
    const { x, y } = pointOf(textPosition);
    context.save();
    context.translate(x, y);
    context.rotate(angle);
    context.scale(1 / scale, 1 / scale);
    context.font = `500 ${size}px ${FONT}`;
    context.fillStyle = soft;
    context.fillText(translated(text), 0, 0);
    context.restore();
  }
}
