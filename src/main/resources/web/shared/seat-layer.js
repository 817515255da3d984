/**
 * The seats of a hall, painted on a canvas of their own. While the hall moves, HallMap can show the last
 * picture at another place and size instead of painting 20,000 seats again.
 */
import { BOOKED, FREE } from './plan.js';

export const FONT = 'system-ui, -apple-system, "Segoe UI", Roboto, "Liberation Sans", sans-serif';
/** Distances between seats in CSS pixels from which on they have letters, and then numbers. */
export const LETTERS_FROM = 13;
export const NUMBERS_FROM = 22;

/** Corners of the seats by category, as parts of their size: a second sign beside the colour. */
const SHAPES = [
  [0.5],
  [0.24],
  [0.04],
  [0.5, 0.5, 0.06, 0.06],
  [0.06, 0.06, 0.5, 0.5],
  [0.5, 0.06],
  [0.06, 0.5],
  [0.5, 0.06, 0.06, 0.06],
];

/** Signs of seats for wheelchair users and companions by `Plan.access`: lines in a square of 24. */
export const SIGNS = [
  '',
  'M10.5 4h.01M10 8v6.5h6l3 5M10 11h5M7 12a5.5 5.5 0 1 0 7.4 7.4',
  'M14.5 7a2.5 2.5 0 1 1-5 0a2.5 2.5 0 1 1 5 0M6 20v-1a6 5.5 0 0 1 12 0v1',
];
/** In device pixels. */
const SMALLEST_SIGN = 8;
/** Smaller seats are squares without gaps, which are faster to paint and show no moiré. */
const SMALLEST_SHAPE = 4;

/** How many categories have a colour and a shape of their own; further ones begin again. */
export const KINDS = SHAPES.length;

/** Letter of a category, on the map and in the legend. */
export const letterOf = (category) => String.fromCharCode(65 + (category % KINDS));

export class SeatLayer {
  #plan;
  #canvas = document.createElement('canvas');
  #context = this.#canvas.getContext('2d');
  #ratio = 1;
  /** Where the hall was when it was painted; null: there is no picture. */
  #view = null;
  #look = {};
  #sprites = new Map();
  #spriteSize = 0;
  /** Duration of the last painting. */
  paintMs = 0;

  constructor(plan) {
    this.#plan = plan;
  }

  get isPainted() {
    return this.#view !== null;
  }

  resize({ width, height }, ratio) {
    this.#canvas.width = width;
    this.#canvas.height = height;
    this.#ratio = ratio;
    this.#view = null;
  }

  /** Forgets the picture and the colours. */
  clear() {
    this.#view = null;
    this.#spriteSize = 0;
  }

  /** @param look `{ states, floor, onlyAccessible, colours, stage }`, kept for `update` */
  paint(view, look) {
    const startMs = performance.now();
    this.#view = view;
    this.#look = look;
    this.#context.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
    if (look.stage) this.#paintStage();
    const paint = this.#painter();
    for (let seat = 0; seat < this.#plan.seats.length; seat++) paint(seat);
    this.paintMs = performance.now() - startMs;
  }

  /** Paints the seats again whose states have changed. */
  update(seats) {
    if (this.isPainted) seats.forEach(this.#painter({ over: true }));
  }

  /** Draws the picture as it looks from `view`, on a context in device pixels. */
  drawOn(context, view) {
    const by = view.scale / this.#view.scale;
    context.drawImage(
      this.#canvas,
      (view.x - this.#view.x * by) * this.#ratio,
      (view.y - this.#view.y * by) * this.#ratio,
      this.#canvas.width * by,
      this.#canvas.height * by,
    );
  }

  /** In units of the plan. At least as large as its text. */
  stageSize(scale) {
    const { pitch, bounds } = this.#plan;
    const width = Math.min(bounds.right - bounds.left, 24 * pitch) * 0.5;
    return { width: Math.max(64 / scale, width), height: Math.max(18 / scale, pitch) };
  }

  #paintStage() {
    const { stage } = this.#plan;
    const { colours } = this.#look;
    const ratio = this.#ratio;
    const scale = this.#view.scale * ratio;
    const size = this.stageSize(this.#view.scale);
    const width = size.width * scale;
    const height = size.height * scale;
    const x = stage.x * scale + this.#view.x * ratio;
    const y = stage.y * scale + this.#view.y * ratio;
    this.#context.fillStyle = colours.stage;
    this.#context.beginPath();
    this.#context.roundRect(x - width / 2, y - height / 2, width, height, height * 0.25);
    this.#context.fill();
    this.#context.fillStyle = colours.ink;
    this.#writeIn(this.#context, Math.min(height * 0.6, 28 * ratio));
    this.#context.fillText(this.#look.stage, x, y);
  }

  #writeIn(context, size) {
    context.font = `600 ${Math.round(size)}px ${FONT}`;
    context.textAlign = 'center';
    context.textBaseline = 'middle';
  }

  /** A function that paints one seat; `over` an earlier picture of it. */
  #painter({ over = false } = {}) {
    const { x, y, category, access, floor, pitch, seats } = this.#plan;
    const { states, colours, onlyAccessible, floor: shownFloor } = this.#look;
    const { scale, x: shiftX, y: shiftY } = this.#view;
    const context = this.#context;
    const { width, height } = this.#canvas;
    const size = Math.max(1, Math.round(pitch * scale * 0.8 * this.#ratio));
    const hasNumbers = pitch * scale >= NUMBERS_FROM;
    this.#writeIn(context, size * 0.42);
    const square = Math.ceil(pitch * scale * this.#ratio);
    let lastColour;
    return (seat) => {
      if (floor[seat] !== shownFloor) return;
      const left = Math.round((x[seat] * scale + shiftX) * this.#ratio - size / 2);
      const top = Math.round((y[seat] * scale + shiftY) * this.#ratio - size / 2);
      if (left < -size || top < -size || left > width || top > height) return;
      const kind = category[seat] % KINDS;
      if (over) context.clearRect(left, top, size, size);
      const state = onlyAccessible && !access[seat] ? BOOKED : states[seat];
      if (size < SMALLEST_SHAPE) {
        const colour = this.#colourOf(state, kind);
        if (colour !== lastColour) context.fillStyle = lastColour = colour;
        context.fillRect(left, top, square, square);
        return;
      }
      context.drawImage(this.#sprite(size, state, kind, access[seat]), left, top);
      if (hasNumbers && state === FREE && !access[seat]) {
        context.fillStyle = colours.onCategories[kind];
        context.fillText(seats[seat].number, left + size / 2, top + size * 0.53);
      }
    };
  }

  #colourOf(state, kind) {
    const { categories, held, booked } = this.#look.colours;
    return [categories[kind], held, booked][state];
  }

  /** The picture of one kind of seat, made once for each size. */
  #sprite(size, state, kind, access) {
    if (this.#spriteSize !== size) this.#sprites.clear();
    this.#spriteSize = size;
    const key = state === FREE ? access * KINDS + kind : -state;
    let sprite = this.#sprites.get(key);
    if (!sprite) {
      sprite = document.createElement('canvas');
      sprite.width = sprite.height = size;
      this.#paintSprite(sprite.getContext('2d'), size, state, kind, access);
      this.#sprites.set(key, sprite);
    }
    return sprite;
  }

  #paintSign(context, size, kind, access) {
    const scale = (size * 0.84) / 24;
    context.setTransform(scale, 0, 0, scale, size * 0.08, size * 0.08);
    context.strokeStyle = this.#look.colours.onCategories[kind];
    context.lineWidth = 2.6;
    context.lineCap = 'round';
    context.lineJoin = 'round';
    context.stroke(new Path2D(SIGNS[access]));
  }

  #paintSprite(context, size, state, kind, access) {
    const { onCategories } = this.#look.colours;
    const distance = this.#plan.pitch * this.#view.scale;
    // Taken seats are smaller and faint, so that free ones are seen first.
    const inset = state === FREE ? 0 : size * 0.16;
    const side = size - 2 * inset;
    const corners = (state === FREE ? SHAPES[kind] : [0.24]).map((part) => part * size);
    context.fillStyle = this.#colourOf(state, kind);
    context.beginPath();
    context.roundRect(inset, inset, side, side, corners);
    context.fill();
    const hasLetter = this.#plan.categories.length > 1 && distance >= LETTERS_FROM && distance < NUMBERS_FROM;
    if (state === FREE && access) {
      if (size >= SMALLEST_SIGN) this.#paintSign(context, size, kind, access);
    } else if (state === FREE && hasLetter) {
      context.fillStyle = onCategories[kind];
      this.#writeIn(context, size * 0.62);
      context.fillText(letterOf(kind), size / 2, size * 0.54);
    }
  }
}
