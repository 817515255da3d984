/** Signs that stay readable wherever the map is moved: names of rows and of the stage, prices, standing areas. */
import { FONT } from './shape-painting.js';

/** @import { Box, Point } from './shapes.js' */
/** @typedef {{ ink: string, soft: string, surface: string, line: string, stage: string }} Colours */
/** @typedef {Point & { name: string, side: number, seats: number[], isPlaced: boolean }} RowName */

/** From the edge of the canvas to the middle of a sign, in CSS pixels. */
const EDGE = 14;
const ARROWS = '→↘↓↙←↖↑↗';

/** @type {(value: number, low: number, high: number) => number} */
const clamp = (value, low, high) => Math.max(low, Math.min(high, value));

/** The signs of one frame. A sign that would touch an earlier one is left out. */
export class Signs {
  /** @type {Box[]} */
  #taken = [];

  /**
   * @param {CanvasRenderingContext2D} context in CSS pixels
   * @param {{ scale: number, x: number, y: number, width: number, height: number, em: number }} view
   * @param {Colours} colours
   */
  constructor(context, view, colours) {
    this.context = context;
    this.view = view;
    this.colours = colours;
  }

  /** @param {Point} point of the plan */
  #onCanvas({ x, y }) {
    return { x: x * this.view.scale + this.view.x, y: y * this.view.scale + this.view.y };
  }

  /** @param {Point} point */
  #isInView({ x, y }, edge = EDGE) {
    return x >= edge && y >= edge && x <= this.view.width - edge && y <= this.view.height - edge;
  }

  /**
   * The part of a box of the plan that is on the canvas.
   *
   * @param {Box} box
   */
  #visible({ left, right, top, bottom }) {
    const [from, to] = [this.#onCanvas({ x: left, y: top }), this.#onCanvas({ x: right, y: bottom })];
    const [x, y] = [Math.max(0, from.x), Math.max(0, from.y)];
    const [width, height] = [Math.min(this.view.width, to.x) - x, Math.min(this.view.height, to.y) - y];
    return { x: x + width / 2, y: y + height / 2, width, height };
  }

  /**
   * A text on a ground of its own, wholly on the canvas.
   *
   * @param {string} text
   * @param {Point} at
   * @param {{ size?: number, ground?: string, ink?: string, border?: string }} look
   */
  #pill(text, at, { size = 12 * this.view.em, ground = this.colours.surface, ink = this.colours.ink, border }) {
    const { context, view } = this;
    context.font = `650 ${Math.round(size)}px ${FONT}`;
    const height = size * 1.55;
    const width = Math.max(height, context.measureText(text).width + size);
    const left = clamp(at.x - width / 2, 1, view.width - width - 1);
    const top = clamp(at.y - height / 2, 1, view.height - height - 1);
    const box = { left, top, right: left + width, bottom: top + height };
    if (this.#taken.some((it) => it.left < box.right && left < it.right && it.top < box.bottom && top < it.bottom)) {
      return;
    }
    this.#taken.push(box);
    context.beginPath();
    context.roundRect(left, top, width, height, height / 2);
    context.fillStyle = ground;
    context.strokeStyle = border ?? this.colours.line;
    context.lineWidth = border ? 2 : 1;
    context.fill();
    context.stroke();
    context.fillStyle = ink;
    context.fillText(text, left + width / 2, top + height / 2 + 0.5);
  }

  /**
   * On the stage, or at the edge of the canvas with an arrow to it.
   *
   * @param {string} text
   * @param {Box} box
   */
  stage(text, box) {
    const { context, view } = this;
    const part = this.#visible(box);
    if (part.width >= 24 && part.height >= 8) {
      const isUpright = part.height > 2 * part.width;
      const [length, room] = isUpright ? [part.height, part.width] : [part.width, part.height];
      context.save();
      context.translate(part.x, part.y);
      if (isUpright) context.rotate(-Math.PI / 2);
      context.font = `600 ${Math.round(clamp(Math.min(room * 0.6, length / 7), 11, 22 * view.em))}px ${FONT}`;
      context.fillStyle = this.colours.ink;
      context.fillText(text, 0, 0, Math.max(length, 60));
      context.restore();
      return;
    }
    const at = this.#onCanvas({ x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 });
    const eighths = Math.round(Math.atan2(at.y - view.height / 2, at.x - view.width / 2) / (Math.PI / 4));
    this.#pill(this.#isInView(at) ? text : `${ARROWS[(eighths + 8) % 8]} ${text}`, at, { ground: this.colours.stage });
  }

  /**
   * Beside the rows. A row that begins outside the canvas has its name in a margin that is cleared of seats.
   *
   * @param {RowName[]} names
   * @param {{ x: Float64Array, y: Float64Array, pitch: number }} plan
   * @returns {Box[]} the margins
   */
  rows(names, { x, y, pitch }) {
    const { context, view } = this;
    const size = clamp(pitch * view.scale * 0.6, 8, 14 * view.em);
    context.font = `500 ${Math.round(size)}px ${FONT}`;
    const longest = names.reduce((most, { name }) => (name.length > most.length ? name : most), '');
    const [wide, high] = [Math.min(context.measureText(longest).width + size, view.width / 5), size * 1.6];
    const whole = { left: 0, top: 0, right: view.width, bottom: view.height };
    const [left, right] = [
      { ...whole, right: wide },
      { ...whole, left: view.width - wide },
    ];
    const [top, bottom] = [
      { ...whole, bottom: high },
      { ...whole, top: view.height - high },
    ];

    const cut = names.flatMap((row) => {
      if (this.#isInView(this.#onCanvas(row), size / 2)) return [];
      const places = [row, ...row.seats.map((seat) => ({ x: x[seat], y: y[seat] }))].map((at) => this.#onCanvas(at));
      const first = places.findIndex((at) => this.#isInView(at, high));
      if (first < 1) return [];
      const [from, to] = [places[first - 1], places[first]];
      const isLevel = Math.abs(to.x - from.x) >= Math.abs(to.y - from.y);
      const margin = isLevel
        ? (from.x < high && left) || (from.x > view.width - high && right)
        : (from.y < high && top) || (from.y > view.height - high && bottom);
      if (!margin) return [];
      const at = isLevel
        ? { x: margin.left + wide / 2, y: (from.y + to.y) / 2 }
        : { x: to.x, y: margin.top + high / 2 };
      return [{ name: row.name, margin, at }];
    });
    const margins = [...new Set(cut.map(({ margin }) => margin))];
    for (const box of margins) context.clearRect(box.left, box.top, box.right - box.left, box.bottom - box.top);

    context.fillStyle = this.colours.soft;
    for (const row of names) {
      const at = this.#onCanvas(row);
      if (!row.isPlaced || !this.#isInView(at, size / 2)) continue;
      // A long name grows away from its row.
      const half = context.measureText(row.name).width / 2;
      const middle = at.x + row.side * Math.max(0, half - size * 0.6);
      context.fillText(row.name, clamp(middle, half, view.width - half), at.y);
    }
    for (const { name, at } of cut)
      this.#pill(name, at, { size: size * 0.9, ground: 'transparent', border: 'transparent' });
    return margins;
  }

  /**
   * @param {string} text
   * @param {Point & { side?: number }} place in the plan; with `side`, the sign starts there
   * @param {string} colour of the seats that have this price
   */
  price(text, place, colour) {
    const at = this.#onCanvas(place);
    const size = 11 * this.view.em;
    this.context.font = `650 ${size}px ${FONT}`;
    const x = at.x + (place.side ?? 0) * ((this.context.measureText(text).width + size) / 2 + 2);
    if (this.#isInView({ x, y: at.y }, size)) this.#pill(text, { x, y: at.y }, { size, border: colour });
  }

  /**
   * As many of the lines as have room in a standing area.
   *
   * @param {string[]} lines
   * @param {Box} box
   */
  area(lines, box) {
    const { context } = this;
    const part = this.#visible(box);
    if (part.width < 20 || part.height < 10) return;
    const size = clamp(Math.min(part.height / 3, part.width / 12), 11, 16 * this.view.em);
    const shown = lines.slice(0, Math.max(1, Math.floor(part.height / (size * 1.25))));
    context.fillStyle = this.colours.ink;
    shown.forEach((line, i) => {
      context.font = `${i === 0 ? 650 : 400} ${Math.round(size)}px ${FONT}`;
      context.fillText(line, part.x, part.y + (i - (shown.length - 1) / 2) * size * 1.25, part.width - 4);
    });
  }
}
