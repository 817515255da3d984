/**
 * A seating plan as it is drawn: sections, rows, floors, standing areas, shapes and the stage. Which seats are the
 * best is the node's business. Seats are named by their index in `GetSeatingPlan`, as in the states of the seats.
 *
 *   const plan = new Plan(await call('catalog.CatalogService', 'GetSeatingPlan', { name }), [['Box'], ['Stalls']]);
 */
import { boxOf, cornersOf, pointOf } from './shapes.js';

export const FREE = 0;
export const HELD = 1;
export const BOOKED = 2;

/** Whom a seat is for, in `Plan.access`; 0: everybody. */
export const WHEELCHAIR = 1;
export const COMPANION = 2;
const ACCESS = { ACCESS_WHEELCHAIR: WHEELCHAIR, ACCESS_COMPANION: COMPANION };

/** How many prices have a colour and a shape of their own; further ones begin again. */
export const KINDS = 8;

export class Plan {
  /** @param prices for each price its categories, the dearest first */
  constructor({ seats = [], stage, shapes = [], standingAreas = [] }, prices = []) {
    this.seats = seats.map((seat) => ({ seatId: '', section: '', row: '', number: '', category: '', ...seat }));
    /** Standing places follow the numbered seats. */
    this.numbered = standingAreas.length > 0 ? (standingAreas[0].firstIndex ?? 0) : seats.length;
    const numbered = seats.slice(0, this.numbered);
    this.x = new Float64Array(numbered.map((seat) => seat.x ?? 0));
    this.y = new Float64Array(numbered.map((seat) => seat.y ?? 0));
    this.access = new Uint8Array(seats.map((seat) => ACCESS[seat.access] ?? 0));
    const priceOf = new Map(prices.flatMap((categories, i) => categories.map((category) => [category, i])));
    /** By seat: the index of its price, and of its colour and shape. */
    this.price = new Uint8Array(this.seats.map((seat) => priceOf.get(seat.category) ?? 0));
    this.kind = this.price.map((price) => price % KINDS);
    this.shapes = shapes;
    this.areas = standingAreas.map(({ areaId, displayName, firstIndex = 0, capacity, outline = [] }) => ({
      areaId,
      displayName,
      seats: Array.from({ length: capacity }, (_, i) => firstIndex + i),
      outline: outline.map(pointOf),
    }));
    /** `{ name, rows: [{ name, label, section, seats: [index], walk: [index] }], x, y }`; x and y are its middle. */
    this.sections = this.#readSections();
    this.rows = this.sections.flatMap((section) => section.rows);
    /** Distance between neighbours in most rows. */
    this.pitch = median(this.rows.flatMap((row) => this.#gaps(row.walk)).filter(Boolean)) || 25;
    this.bounds = this.#boxOf(this.rows);
    /** Sections that lie above each other on the plan are on different floors: lists of their names. */
    this.floors = this.#readFloors();
    const floorOf = new Map(this.floors.flatMap((names, floor) => names.map((name) => [name, floor])));
    this.floor = new Uint8Array(numbered.map((seat) => floorOf.get(seat.section ?? '')));
    /** Its focus `x` and `y`, `outline`, `box` and `label`. */
    this.stage = this.#readStage(stage);
  }

  /** What the map of a floor shows. Upper floors have only their seats and the near side of the stage. */
  boundsOf(floor) {
    const rows = this.rows.filter(({ seats }) => this.floor[seats[0]] === floor);
    const { left, right, top, bottom } = this.#boxOf(rows);
    const longest = rows.reduce((most, { name, label }) => Math.max(most, (label || name).length), 1);
    // Room for the names of rows on one side, and for prices on the other.
    const aside = this.pitch * Math.min(4, Math.max(1.2, longest * 0.35));
    const corners = [
      { x: left - aside, y: top },
      { x: right + aside, y: bottom },
    ];
    const { box } = this.stage;
    const near = {
      x: Math.max(box.left, Math.min(box.right, (left + right) / 2)),
      y: Math.max(box.top, Math.min(box.bottom, (top + bottom) / 2)),
    };
    const around = [-1, 1].map((side) => ({ x: near.x + side * 2 * this.pitch, y: near.y + side * 2 * this.pitch }));
    const others = [this.stage.outline, ...this.shapes.map(cornersOf), ...this.areas.map(({ outline }) => outline)];
    return boxOf([...corners, ...(floor === 0 ? others.flat() : around)]);
  }

  /** The wheelchair space of a companion's seat; -1 for other seats. */
  spaceOf(seat) {
    const { companionOf } = this.seats[seat];
    return companionOf ? this.seats.findIndex(({ seatId }) => seatId === companionOf) : -1;
  }

  distance(one, other) {
    return Math.hypot(this.x[one] - this.x[other], this.y[one] - this.y[other]);
  }

  #readSections() {
    const sections = new Map();
    this.seats.slice(0, this.numbered).forEach((seat, i) => {
      const rows = sections.get(seat.section) ?? sections.set(seat.section, new Map()).get(seat.section);
      (rows.get(seat.row) ?? rows.set(seat.row, []).get(seat.row)).push(i);
    });
    if (this.x.every((x, i) => x === this.x[0] && this.y[i] === this.y[0])) {
      this.#arrange([...sections.values()].map((rows) => [...rows.values()]));
    }
    return [...sections].map(([name, rows]) => {
      const all = [...rows.values()].flat();
      const middle = (values) => all.reduce((sum, i) => sum + values[i], 0) / all.length;
      return {
        name,
        x: middle(this.x),
        y: middle(this.y),
        rows: [...rows].map(([row, seats]) => ({
          name: row,
          label: this.seats[seats[0]].rowLabel,
          section: name,
          seats,
          walk: this.#walk(seats),
        })),
      };
    });
  }

  #gaps(row) {
    return row.slice(1).map((seat, i) => this.distance(seat, row[i]));
  }

  /** For a plan without positions. */
  #arrange(sections) {
    let y = 0;
    for (const rows of sections) {
      for (const row of rows) {
        row.forEach((seat, i) => {
          this.x[seat] = (i - (row.length - 1) / 2) * 25;
          this.y[seat] = y;
        });
        y += 30;
      }
      y += 30;
    }
  }

  /** The seats of a row from one end to the other, the left one first. */
  #walk(row) {
    const { x, y } = this;
    const farthest = (from) => row.reduce((a, b) => (this.distance(b, from) > this.distance(a, from) ? b : a));
    const end = farthest(row[0]);
    const start = farthest(end);
    const along = (seat) => x[seat] * (x[end] - x[start]) + y[seat] * (y[end] - y[start]);
    const length = (walk) => this.#gaps(walk).reduce((all, gap) => all + gap, 0);
    const sorted = [...row].sort((a, b) => along(a) - along(b));
    const walk = length(sorted) < length(row) ? sorted : [...row];
    return x[walk[0]] > x[walk.at(-1)] ? walk.reverse() : walk;
  }

  #boxOf(rows) {
    return boxOf(
      rows.flatMap(({ seats }) => seats.map((i) => ({ x: this.x[i], y: this.y[i] }))),
      this.pitch / 2,
    );
  }

  #readFloors() {
    const floors = [];
    for (const { name, rows } of this.sections) {
      const seats = rows.flatMap((row) => row.seats);
      let floor = floors.find(({ places }) => !seats.some((i) => places.isTaken(this.x[i], this.y[i])));
      if (!floor) floors.push((floor = { names: [], places: new Places(this.pitch / 2) }));
      floor.names.push(name);
      seats.forEach((i) => floor.places.add(this.x[i], this.y[i]));
    }
    return floors.map(({ names }) => names);
  }

  #readStage(stage) {
    const focus = stage ? pointOf(stage.focus) : this.#guessStage();
    const half = Math.max(2 * this.pitch, Math.min(this.bounds.right - this.bounds.left, 24 * this.pitch) / 4);
    const bar = [[-1, -1], [1, -1], [1, 1], [-1, 1]].map(([x, y]) => ({ x: focus.x + x * half, y: focus.y + y * this.pitch * 0.8 }));
    const outline = stage?.outline?.map(pointOf) ?? bar;
    return { ...focus, outline, box: boxOf(outline), label: stage?.label ?? '' };
  }

  /** As the node does: above the upper edge, unless the seats are around an empty middle. */
  #guessStage() {
    const { left, right, top, bottom } = this.bounds;
    const centre = { x: (left + right) / 2, y: (top + bottom) / 2 };
    const first = this.areas.flatMap(({ outline }) => outline).reduce((least, { y }) => Math.min(least, y), top);
    const above = { x: centre.x, y: first - Math.max(this.pitch * 2.8, (right - left) / 20) };
    const sides = [0, 0, 0, 0];
    for (let i = 0; i < this.numbered; i++) {
      const dx = (this.x[i] - centre.x) / (right - left);
      const dy = (this.y[i] - centre.y) / (bottom - top);
      if (Math.hypot(dx, dy) < 0.2) return above;
      if (Math.abs(dx) < 0.1) sides[dy < 0 ? 0 : 1]++;
      if (Math.abs(dy) < 0.1) sides[dx < 0 ? 2 : 3]++;
    }
    return sides.every((count) => count > 0) ? centre : above;
  }
}

const COLUMN = 2 ** 16;
/** From the number of a cell to itself and its eight neighbours. */
const AROUND = [-COLUMN, 0, COLUMN].flatMap((step) => [step - 1, step, step + 1]);

/** Finds out whether a place is already taken, without comparing it with all others. */
export class Places {
  #cells = new Set();

  constructor(size) {
    this.size = size;
  }

  add(x, y) {
    this.#cells.add(this.#cell(x, y));
  }

  isTaken(x, y) {
    const cell = this.#cell(x, y);
    return AROUND.some((step) => this.#cells.has(cell + step));
  }

  #cell(x, y) {
    return Math.floor(x / this.size) * COLUMN + Math.floor(y / this.size);
  }
}

/** The states of `count` seats, from the bit sets of a SeatMap. */
export function seatStates(map, count) {
  const states = new Uint8Array(count);
  for (const [bits, state] of [
    [map?.held, HELD],
    [map?.booked, BOOKED],
  ]) {
    const bytes = atob(bits ?? '');
    for (let i = 0; i < count && i >> 3 < bytes.length; i++) {
      if ((bytes.charCodeAt(i >> 3) >> (i & 7)) & 1) states[i] = state;
    }
  }
  return states;
}

/** Applies a SeatMapChange to `states`, and returns the indexes that it names. */
export function changeStates(states, { free = [], held = [], booked = [] }) {
  free.forEach((i) => {
    states[i] = FREE;
  });
  held.forEach((i) => {
    states[i] = HELD;
  });
  booked.forEach((i) => {
    states[i] = BOOKED;
  });
  return [...free, ...held, ...booked];
}

function median(values) {
  return new Float64Array(values).sort()[(values.length - 1) >> 1] ?? 0;
}
