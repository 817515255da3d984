/** What a plan has besides its seats: the stage, walls, tables, texts and standing areas. */

/** @import { SeatingPlanJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @typedef {NonNullable<SeatingPlanJson['shapes']>[number]} Shape */
/** @typedef {{ x: number, y: number }} Point */
/** @typedef {{ left: number, right: number, top: number, bottom: number }} Box */

/**
 * JSON leaves out what is 0.
 *
 * @param {Shape['textPosition']} point
 * @returns {Point}
 */
export const pointOf = ({ x = 0, y = 0 } = {}) => ({ x: Number(x), y: Number(y) });

/**
 * @param {Point[]} points
 * @returns {Box}
 */
export function boxOf(points, margin = 0) {
  const box = { left: Infinity, right: -Infinity, top: Infinity, bottom: -Infinity };
  for (const { x, y } of points) {
    box.left = Math.min(box.left, x - margin);
    box.right = Math.max(box.right, x + margin);
    box.top = Math.min(box.top, y - margin);
    box.bottom = Math.max(box.bottom, y + margin);
  }
  return box;
}

/**
 * Points that enclose a shape.
 *
 * @param {Shape} shape
 */
export function cornersOf({ outline = [], ellipse, text, textPosition }) {
  const { x, y } = pointOf(ellipse?.center);
  const [across, down] = [Number(ellipse?.radiusX ?? 0), Number(ellipse?.radiusY ?? 0)];
  const around = ellipse ? [-1, 1].map((side) => ({ x: x + side * across, y: y + side * down })) : [];
  return [...outline.map(pointOf), ...around, ...(text ? [pointOf(textPosition)] : [])];
}
