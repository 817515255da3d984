/**
 * A seating plan with what follows from it: sections, rows, seats side by side, floors, and the stage.
 * Seats are named by their index in `GetSeatingPlan`, as in the states of the seats.
 *
 *   const plan = new Plan(await call('catalog.CatalogService', 'GetSeatingPlan', { name }), ['Premium', 'Standard']);
 */
export const FREE = 0;
export const HELD = 1;
export const BOOKED = 2;

/** Whom a seat is for, in `Plan.access`; 0: everybody. */
export const WHEELCHAIR = 1;
export const COMPANION = 2;
const ACCESS = { ACCESS_WHEELCHAIR: WHEELCHAIR, ACCESS_COMPANION: COMPANION };

/** Two seats of a row have an aisle between them if they are this many times farther apart than most. */
const AISLE = 1.5;

export class Plan {
  /** @param categories the dearest first; unknown ones follow in the order of the plan */
  constructor({ seats = [] }, categories = []) {
    this.seats = seats.map(({ seatId = '', section = '', row = '', number = '', category = '' }) => ({
      seatId,
      section,
      row,
      number,
      category,
    }));
    this.x = new Float64Array(seats.map((seat) => seat.x ?? 0));
    this.y = new Float64Array(seats.map((seat) => seat.y ?? 0));
    this.access = new Uint8Array(seats.map((seat) => ACCESS[seat.access] ?? 0));
    this.categories = [...new Set([...categories, ...this.seats.map((seat) => seat.category)])];
    this.category = new Uint8Array(this.seats.map((seat) => this.categories.indexOf(seat.category)));
    /** Whom all seats of a category are for, as in `access`; 0 also if they differ. */
    this.categoryAccess = this.categories.map((_, i) => {
      const kinds = new Set(this.access.filter((__, seat) => this.category[seat] === i));
      return kinds.size === 1 ? [...kinds][0] : 0;
    });
    /** `{ name, rows: [{ name, section, seats: [index] }], x, y }`; x and y are its middle. */
    this.sections = this.#readSections();
    this.rows = this.sections.flatMap((section) => section.rows);
    /** Distance between neighbours in most rows. */
    this.pitch = median(this.rows.flatMap((row) => this.#gaps(row.seats))) || 1;
    /** Blocks of seats side by side: lists of indexes. */
    this.blocks = this.rows.flatMap((row) => this.#cutAtAisles(row.seats));
    this.bounds = this.#readBounds();
    /** Sections that lie above each other on the plan are on different floors: lists of their names. */
    this.floors = this.#readFloors();
    const floorOf = new Map(this.floors.flatMap((names, floor) => names.map((name) => [name, floor])));
    this.floor = new Uint8Array(this.seats.map((seat) => floorOf.get(seat.section)));
    this.stage = this.#findStage();
  }

  distance(one, other) {
    return Math.hypot(this.x[one] - this.x[other], this.y[one] - this.y[other]);
  }

  #readSections() {
    const sections = new Map();
    this.seats.forEach((seat, i) => {
      const rows = sections.get(seat.section) ?? sections.set(seat.section, new Map()).get(seat.section);
      (rows.get(seat.row) ?? rows.set(seat.row, []).get(seat.row)).push(i);
    });
    return [...sections].map(([name, rows]) => {
      const all = [...rows.values()].flat();
      const middle = (values) => all.reduce((sum, i) => sum + values[i], 0) / all.length;
      return {
        name,
        x: middle(this.x),
        y: middle(this.y),
        rows: [...rows].map(([row, seats]) => ({ name: row, section: name, seats })),
      };
    });
  }

  #gaps(row) {
    return row.slice(1).map((seat, i) => this.distance(seat, row[i]));
  }

  #cutAtAisles(row) {
    const gaps = this.#gaps(row);
    const usual = median(gaps);
    const blocks = [[row[0]]];
    gaps.forEach((gap, i) => {
      if (gap > usual * AISLE) blocks.push([]);
      blocks.at(-1).push(row[i + 1]);
    });
    return blocks;
  }

  #readBounds() {
    const half = this.pitch / 2;
    const least = (values) => values.reduce((a, b) => Math.min(a, b), Infinity) - half;
    const most = (values) => values.reduce((a, b) => Math.max(a, b), -Infinity) + half;
    return { left: least(this.x), right: most(this.x), top: least(this.y), bottom: most(this.y) };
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

  /** Plans show the stage above their upper edge, unless the seats are around an empty middle. */
  #findStage() {
    const { left, right, top, bottom } = this.bounds;
    const centre = { x: (left + right) / 2, y: (top + bottom) / 2 };
    const above = { x: centre.x, y: top - Math.max(this.pitch * 2.8, (right - left) / 20) };
    const sides = [0, 0, 0, 0];
    for (let i = 0; i < this.seats.length; i++) {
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
