/**
 * The seats of a hall, painted on a canvas of their own. While the hall moves, HallMap can show the last
 * picture at another place and size instead of painting 20,000 seats again.
 */
import { BOOKED, FREE, KINDS } from './plan.js';
import { FONT, paintShapes, pathOf } from './shape-painting.js';

/** Distances between seats in CSS pixels from which on rows have names, and then seats have numbers. */
export const LETTERS_FROM = 13;
export const NUMBERS_FROM = 22;

/** Corners of the seats by price, as parts of their size: a second sign beside the colour. */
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

export class SeatLayer {
  #plan;
  #canvas = document.createElement('canvas');
  #context = this.#canvas.getContext('2d');
  /** Below the seats, so that one of them can be erased. */
  #ground = document.createElement('canvas');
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
    this.#canvas.width = this.#ground.width = width;
    this.#canvas.height = this.#ground.height = height;
    this.#ratio = ratio;
    this.#view = null;
  }

  /** Forgets the picture and the colours. */
  clear() {
    this.#view = null;
    this.#spriteSize = 0;
  }

  /** @param look `{ states, floor, onlyAccessible, colours }`, kept for `update` */
  paint(view, look) {
    const startMs = performance.now();
    this.#view = view;
    this.#look = look;
    this.#context.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
    this.#paintGround();
    const paint = this.#painter();
    for (let seat = 0; seat < this.#plan.numbered; seat++) paint(seat);
    this.paintMs = performance.now() - startMs;
  }

  /** Paints the seats again whose states have changed. */
  update(seats) {
    if (this.isPainted) seats.forEach(this.#painter({ over: true }));
  }

  /** Draws the picture as it looks from `view`, on a context in device pixels. */
  drawOn(context, view) {
    const by = view.scale / this.#view.scale;
    for (const picture of [this.#ground, this.#canvas]) {
      context.drawImage(
        picture,
        (view.x - this.#view.x * by) * this.#ratio,
        (view.y - this.#view.y * by) * this.#ratio,
        picture.width * by,
        picture.height * by,
      );
    }
  }

  #paintGround() {
    const { stage, shapes, areas, kind } = this.#plan;
    const { colours, floor } = this.#look;
    const context = this.#ground.getContext('2d');
    const scale = this.#view.scale * this.#ratio;
    context.resetTransform();
    context.clearRect(0, 0, this.#ground.width, this.#ground.height);
    context.setTransform(scale, 0, 0, scale, this.#view.x * this.#ratio, this.#view.y * this.#ratio);
    context.lineJoin = 'round';
    if (floor === 0) paintShapes(context, shapes, { ...colours, scale });
    context.fillStyle = context.strokeStyle = colours.stage;
    context.lineWidth = (3 * this.#ratio) / scale;
    context.fill(pathOf(stage.outline));
    context.stroke(pathOf(stage.outline));
    context.lineWidth = (2 * this.#ratio) / scale;
    for (const { outline, seats } of floor === 0 ? areas : []) {
      context.fillStyle = context.strokeStyle = colours.categories[kind[seats[0]]];
      context.globalAlpha = 0.2;
      context.fill(pathOf(outline));
      context.globalAlpha = 1;
      context.stroke(pathOf(outline));
    }
  }

  #writeIn(context, size) {
    context.font = `600 ${Math.round(size)}px ${FONT}`;
    context.textAlign = 'center';
    context.textBaseline = 'middle';
  }

  /** A function that paints one seat; `over` an earlier picture of it. */
  #painter({ over = false } = {}) {
    const { x, y, kind: kinds, access, floor, pitch, seats } = this.#plan;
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
      const kind = kinds[seat];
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
        context.fillText(seats[seat].number, left + size / 2, top + size * 0.53, size * 0.9);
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
    // Taken seats are smaller and faint, so that free ones are seen first.
    const inset = state === FREE ? 0 : size * 0.2;
    const side = size - 2 * inset;
    const corners = (state === FREE ? SHAPES[kind] : [0.24]).map((part) => part * size);
    context.fillStyle = this.#colourOf(state, kind);
    context.beginPath();
    context.roundRect(inset, inset, side, side, corners);
    context.fill();
    if (state === FREE && access && size >= SMALLEST_SIGN) this.#paintSign(context, size, kind, access);
  }
}
