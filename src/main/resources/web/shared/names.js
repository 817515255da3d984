/** Where the names of sections and rows, and the prices, stand on the map, so that they hide no seat. */
import { Places } from './plan.js';
import { boxOf } from './shapes.js';
import { translated } from './translated.js';

/** How far beyond the ends of a row a section's name may stand, in distances between seats. */
const MOST_ASIDE = 6;

/**
 * The name of each section of a floor, above its first row if there is room, or below its last:
 * `{ name, x, y }`. Elsewhere it stands in the middle, with `isOver` set.
 *
 * @param space where the whole hall is shown, in units of the plan: `left` and `right` edge of the canvas,
 *   `rowNames` that are shown, and `sizeOf(name)` with the size of a section's name
 */
export function placeSectionNames(plan, shown, { left, right, rowNames, sizeOf }) {
  const { sections, floors, pitch, x, y } = plan;
  const here = sections.filter(({ name }) => floors[shown].includes(name)).map((section) => withBounds(section, plan));
  const taken = rowNames.map((name) => ({ x: name.x, y: name.y, width: pitch, height: pitch }));
  for (const box of [plan.stage.box, ...plan.areas.map(({ outline }) => boxOf(outline))]) {
    const [width, height] = [box.right - box.left, box.bottom - box.top];
    taken.push({ x: box.left + width / 2, y: box.top + height / 2, width, height });
  }
  const touches = (box, other, room = 0) =>
    Math.abs(box.x - other.x) < (box.width + other.width) / 2 + room &&
    Math.abs(box.y - other.y) < (box.height + other.height) / 2 + room;
  const seat = { x: 0, y: 0, width: pitch, height: pitch };
  const hides = (box, i) => {
    seat.x = x[i];
    seat.y = y[i];
    return touches(box, seat);
  };
  const hidesSeatOf = (box, { bounds, rows, seats }) =>
    touches(box, bounds, pitch) && (rows ? rows.some((row) => hidesSeatOf(box, row)) : seats.some((i) => hides(box, i)));
  const isFree = (box) =>
    box.x - box.width / 2 > left &&
    box.x + box.width / 2 < right &&
    !taken.some((other) => touches(box, other)) &&
    !here.some((section) => hidesSeatOf(box, section));
  return here.map(({ name: original, rows, x: middle, y: level }) => {
    const name = translated(original);
    const size = sizeOf(name);
    const away = size.height / 2 + pitch * 0.6;
    const beside = (row, by) => {
      const ends = Array.from({ length: MOST_ASIDE }, (_, i) => (i + 1) * pitch).flatMap((aside) => [
        [x[row.seats[0]] - aside, y[row.seats[0]]],
        [x[row.seats.at(-1)] + aside, y[row.seats.at(-1)]],
      ]);
      return [...row.seats.map((i) => [x[i], y[i]]), ...ends]
        .map(([at, from]) => ({ x: at, y: from + by, ...size }))
        .sort((one, other) => Math.abs(one.x - middle) - Math.abs(other.x - middle));
    };
    const place = [...beside(rows[0], -away), ...beside(rows.at(-1), away)].find(isFree);
    if (place) taken.push(place);
    return place ? { name, x: place.x, y: place.y } : { name, x: middle, y: level, isOver: true };
  });
}

function withBounds(section, plan) {
  const rows = section.rows.map(({ walk }) => ({ seats: walk, bounds: boundsOf(walk, plan) }));
  rows.sort((one, other) => one.bounds.y - other.bounds.y);
  return { ...section, rows, bounds: boundsOf(rows.flatMap((row) => row.seats), plan) };
}

function boundsOf(seats, { x, y }) {
  const [left, right] = range(seats, x);
  const [top, bottom] = range(seats, y);
  return { x: (left + right) / 2, y: (top + bottom) / 2, width: right - left, height: bottom - top };
}

function range(seats, values) {
  let [least, most] = [Infinity, -Infinity];
  for (const seat of seats) {
    least = Math.min(least, values[seat]);
    most = Math.max(most, values[seat]);
  }
  return [least, most];
}

/**
 * `rows`: the name of each, beside one of its ends if there is room (`isPlaced`), or in the middle of a table.
 * `prices`: one for the seats of a section that have it, `over` these seats and, if there is room, `beside` them.
 */
export function placeSigns(plan) {
  const { x, y, pitch, floor, floors } = plan;
  const taken = floors.map(() => new Places(pitch * 0.4));
  x.forEach((_, seat) => taken[floor[seat]].add(x[seat], y[seat]));
  const beyond = ([end, next], pitches, side = -1) => {
    const length = next === undefined ? 1 : plan.distance(end, next) || 1;
    const dx = next === undefined ? side : (x[end] - x[next]) / length;
    const dy = next === undefined ? 0 : (y[end] - y[next]) / length;
    return { x: x[end] + dx * pitch * pitches, y: y[end] + dy * pitch * pitches, side: Math.round(dx) };
  };
  const take = (seat, ...places) => {
    const isFree = !places.some((place) => taken[floor[seat]].isTaken(place.x, place.y));
    if (isFree) places.forEach((place) => taken[floor[seat]].add(place.x, place.y));
    return isFree;
  };
  const rows = plan.rows.map(({ name, label, walk }) => {
    const { width, height, ...middle } = boundsOf(walk, plan);
    const isTable = walk.length > 3 && plan.distance(walk[0], walk.at(-1)) < 1.5 * plan.distance(walk[0], walk[1]);
    const places = [...(isTable ? [{ ...middle, side: 0 }] : []), beyond(walk, 1), beyond(walk.slice(-2).reverse(), 1)];
    const place = places.find((each) => take(walk[0], each));
    return {
      // Earlier releases added " (2nd)" to repeated names; on the map the place tells them apart.
      name: (!isTable && label) || name.replace(/ \(\d+\w*\)$/, ''),
      floor: floor[walk[0]],
      seats: place === places.at(-1) ? [...walk].reverse() : walk,
      isPlaced: Boolean(place),
      ...(place ?? beyond(walk, 1)),
    };
  });
  const prices = plan.sections.flatMap((section) =>
    [...seatsByPrice(section, plan)].map(([price, seats]) => {
      const middle = boundsOf(seats, plan);
      const away = (seat) => Math.hypot(x[seat] - middle.x, y[seat] - middle.y);
      const over = seats.reduce((a, b) => (away(b) < away(a) ? b : a));
      const end = section.rows
        .map(({ walk }) => walk.slice(-2).reverse())
        .filter(([last]) => plan.price[last] === price)
        .sort((a, b) => Math.abs(y[a[0]] - y[over]) - Math.abs(y[b[0]] - y[over]))
        .find((last) => beyond(last, 1, 1).side > 0 && take(over, ...[1, 2, 3].map((n) => beyond(last, n, 1))));
      return { price, floor: floor[over], over: { x: x[over], y: y[over] }, beside: end && beyond(end, 0.6, 1) };
    }),
  );
  return { rows, prices };
}

function seatsByPrice({ rows }, { price, access }) {
  const groups = new Map();
  for (const seat of rows.flatMap(({ seats }) => seats).filter((each) => !access[each])) {
    (groups.get(price[seat]) ?? groups.set(price[seat], []).get(price[seat])).push(seat);
  }
  return groups;
}
