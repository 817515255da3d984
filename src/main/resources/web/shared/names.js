/** Where the names of sections and rows stand on the map, so that they hide no seat. */
import { Places } from './plan.js';

/** How far beyond the ends of a row a section's name may stand, in distances between seats. */
const MOST_ASIDE = 6;

/**
 * The name of each section of a floor, above its first row if there is room, or below its last:
 * `{ name, x, y }`. Elsewhere it stands in the middle, with `isOver` set.
 *
 * @param space where the whole hall is shown, in units of the plan: `left` and `right` edge of the canvas,
 *   `stage` with its `width` and `height`, undefined if there is none, `rowNames` that are shown, and
 *   `sizeOf(name)` with the size of a section's name
 */
export function placeSectionNames(plan, shown, { left, right, stage, rowNames, sizeOf }) {
  const { sections, floors, pitch, x, y } = plan;
  const here = sections.filter(({ name }) => floors[shown].includes(name)).map((section) => withBounds(section, plan));
  const taken = rowNames.map((name) => ({ x: name.x, y: name.y, width: pitch, height: pitch }));
  if (stage) taken.push({ ...plan.stage, ...stage });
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
  return here.map(({ name, rows, x: middle, y: level }) => {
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
  const rows = section.rows.map(({ seats }) => ({ seats, bounds: boundsOf(seats, plan) }));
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

/** Beside the first or the last seat of each row, where there is room. */
export function placeRowNames({ rows, x, y, pitch, floor, floors }) {
  const taken = floors.map(() => new Places(pitch * 0.4));
  x.forEach((_, seat) => taken[floor[seat]].add(x[seat], y[seat]));
  const names = [];
  for (const { name, seats } of rows) {
    for (const [end, next] of [
      [seats[0], seats[1]],
      [seats.at(-1), seats.at(-2)],
    ]) {
      const length = next === undefined ? 1 : Math.hypot(x[end] - x[next], y[end] - y[next]) || 1;
      const dx = next === undefined ? -1 : (x[end] - x[next]) / length;
      const dy = next === undefined ? 0 : (y[end] - y[next]) / length;
      const place = { x: x[end] + dx * pitch, y: y[end] + dy * pitch };
      if (!taken[floor[end]].isTaken(place.x, place.y)) {
        taken[floor[end]].add(place.x, place.y);
        // The import adds " (2nd)" to repeated names; on the map the place tells them apart.
        names.push({ name: name.replace(/ \(\d+\w*\)$/, ''), floor: floor[end], ...place });
        break;
      }
    }
  }
  return names;
}
