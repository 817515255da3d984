/**
 * The map of a hall on a canvas: 20,000 seats, zoomed and moved by wheel, fingers, mouse and keyboard.
 *
 *   import { HallMap } from './hall.js';
 *
 *   const hall = new HallMap(canvas, plan, {       // plan: the answer of GetSeatingPlan, or a Plan (plan.js)
 *     prices: ['€45', '€30'],                      // written on the map; one for each price of the Plan
 *     label: 'Map of the hall',                    // for screen readers
 *     stage: 'Stage',                              // written on the stage, unless the plan has its own word
 *     describeArea: (area) => ['Yard', '12 left'], // written in a standing area
 *     onChooseArea: (area) => …,
 *     onChoose: (index) => …,                      // a seat was clicked, tapped, or chosen with Enter
 *     onPoint: (index, place) => …,                // the seat under the pointer or cursor; -1: none
 *     onSweep: (indexes) => …,                     // the free seats in a box that the mouse dragged from a seat
 *     onDrawSeats: (context, hall, floor) => …,    // as onDraw, but below names and chosen seats
 *     onDraw: (context, hall) => …,                // draws more on top, in CSS pixels; see place(index)
 *   });
 *   hall.setStates(response.map);                  // SeatMap, from ListSeats or WatchSeats with map_only
 *   hall.applyChange(response.mapChange);          // SeatMapChange
 *   hall.select([17, 18]);                         // "yours"; indexes into plan.seats, as everywhere here
 *   hall.markOwn([3, 4]);                          // reserved or booked by this buyer
 *   hall.showFloor(1);                             // of hall.plan.floors, if sections lie above each other
 *   hall.destroy();
 *
 * Give the canvas a size in CSS. Colours are the tokens --seat-… of theme.css; set them on the canvas to
 * change them. Seats are painted on a layer of their own, and a change repaints only the seats it names.
 */
import { listenToGestures } from './gestures.js';
import { Signs } from './map-signs.js';
import { placeSectionNames, placeSigns } from './names.js';
import { FREE, KINDS, Plan, changeStates, seatStates } from './plan.js';
import { LETTERS_FROM, NUMBERS_FROM, SeatLayer } from './seat-layer.js';
import { FONT, contains } from './shape-painting.js';
import { boxOf } from './shapes.js';
import { translated } from './translated.js';

const FRAME_BUDGET_MS = 8;
const GLIDE_MS = 180;
const SETTLE_MS = 90;
const MARGIN = 12;
/** Distances between seats in CSS pixels: so that a finger hits one, and the largest. */
const FINGER_FROM = 20;
const LARGEST = 96;
const LARGEST_NAME = 30;

export class HallMap {
  #canvas;
  #context;
  #options;
  #layer;
  #isStale = true;
  #view = { scale: 1, x: 0, y: 0 };
  #fit = this.#view;
  #glide = null;
  #movedAt = 0;
  #width = 0;
  #height = 0;
  #ratio = 1;
  /** Size of text on this page, 1 for 16 pixels: larger on very large screens. */
  #em = 1;
  #colours = {};
  #signs;
  /** The strips at the edges that show row names instead of seats. */
  #margins = [];
  #bounds;
  /** By floor, for the current size of the canvas. */
  #sectionNames = new Map();
  #frame = 0;
  #floor = 0;
  #onlyAccessible = false;
  #pointed = -1;
  #selected = new Set();
  #own = [];
  #swept = [];
  #end = new AbortController();

  constructor(canvas, plan, options = {}) {
    this.plan = plan instanceof Plan ? plan : new Plan(plan);
    this.#bounds = this.plan.boundsOf(0);
    this.states = new Uint8Array(this.plan.seats.length);
    this.#canvas = canvas;
    this.#context = canvas.getContext('2d');
    this.#options = options;
    this.#layer = new SeatLayer(this.plan);
    canvas.tabIndex = 0;
    canvas.setAttribute('role', 'application');
    canvas.setAttribute('aria-label', options.label ?? 'Map');
    this.#listen();
    this.refreshColours();
    this.#resize();
  }

  /** Takes a SeatMap, or a Uint8Array of states that it then shares with the caller. */
  setStates(map) {
    this.states = map instanceof Uint8Array ? map : seatStates(map, this.plan.seats.length);
    this.#repaint();
  }

  applyChange(change) {
    this.#layer.update(changeStates(this.states, change));
    this.redraw();
  }

  select(seats) {
    this.#selected = new Set(seats);
    this.redraw();
  }

  markOwn(seats) {
    this.#own = seats;
    this.redraw();
  }

  /** Fades all seats but those for wheelchair users and companions. */
  showOnlyAccessible(isOn) {
    this.#onlyAccessible = isOn;
    this.#repaint();
  }

  /** For another language. */
  setTexts({ label, ...texts }) {
    this.#options = { ...this.#options, ...texts };
    this.#canvas.setAttribute('aria-label', label);
    this.#repaint();
  }

  showFloor(floor) {
    this.#floor = floor;
    this.#bounds = this.plan.boundsOf(floor);
    this.#point(-1);
    this.#findFit();
    this.#moveTo(this.#fit);
    this.#repaint();
  }

  /** Shows these seats in the middle, near enough to be read. Without seats: the whole hall. */
  show(seats = []) {
    if (seats.length === 0) {
      this.#glideTo(this.#fit);
      return;
    }
    const { x, y, pitch, floor } = this.plan;
    if (floor[seats[0]] !== this.#floor) this.showFloor(floor[seats[0]]);
    const middle = (values) => seats.reduce((sum, seat) => sum + values[seat], 0) / seats.length;
    // Where seats can be told apart and hit, the whole hall says more than a part of it.
    if (this.#view.scale <= this.#fit.scale && pitch * this.#fit.scale >= FINGER_FROM * 0.8) return;
    const scale = Math.max(this.#view.scale, Math.min((NUMBERS_FROM * 1.2) / pitch, this.#largestScale()));
    // Towards the stage, as far as the seats stay well inside.
    const towards = (seat, stage, size) => size / 2 - seat * scale - Math.max(-size / 6, Math.min(size / 6, (stage - seat) * scale));
    this.#glideTo(
      this.#bounded(
        { scale, x: this.#width / 2 - middle(x) * scale, y: towards(middle(y), this.plan.stage.y, this.#height) },
        0.04,
      ),
    );
  }

  zoom(factor, x = this.#width / 2, y = this.#height / 2) {
    this.#glideTo(this.#zoomed(this.#glide?.to ?? this.#view, factor, x, y));
  }

  /** Where a seat is on the canvas, and how far it is to the next one, in CSS pixels. */
  place(seat) {
    const { scale, x, y } = this.#view;
    return { x: this.plan.x[seat] * scale + x, y: this.plan.y[seat] * scale + y, size: this.plan.pitch * scale };
  }

  /** Reads the colours again, for when the tokens change. */
  refreshColours() {
    const style = getComputedStyle(this.#canvas);
    const read = (token) => {
      this.#canvas.style.color = `var(${token})`;
      return style.color;
    };
    const categories = Array.from({ length: KINDS }, (_, i) => read(`--seat-${i + 1}`));
    this.#colours = {
      categories,
      onCategories: categories.map((colour) => (lightness(colour) > 0.18 ? '#111' : '#fff')),
      held: read('--seat-held'),
      booked: read('--seat-booked'),
      mine: read('--seat-mine'),
      onMine: read('--on-seat-mine'),
      stage: read('--stage'),
      line: read('--edge'),
      isDark: lightness(read('--surface')) < 0.18,
      ink: read('--ink'),
      soft: read('--ink-soft'),
      surface: read('--surface'),
    };
    this.#canvas.style.color = '';
    this.#repaint();
  }

  /** Draws the next frame, for an onDraw with something new. */
  redraw() {
    this.#frame ||= requestAnimationFrame((now) => {
      this.#frame = 0;
      if (!this.#end.signal.aborted && this.#width > 0) this.#compose(now);
    });
  }

  destroy() {
    this.#end.abort();
  }

  // ---- what is in view

  #resize() {
    const { clientWidth: width, clientHeight: height } = this.#canvas;
    // Setting a canvas's size erases it, also if the size is the same.
    if (width === 0 || height === 0 || (width === this.#width && height === this.#height)) return;
    const wasFit = this.#view.scale <= this.#fit.scale;
    const { x, y } = this.#view;
    const sameMiddle = { ...this.#view, x: x + (width - this.#width) / 2, y: y + (height - this.#height) / 2 };
    this.#width = width;
    this.#height = height;
    this.#ratio = Math.min(2, globalThis.devicePixelRatio || 1);
    this.#em = parseFloat(getComputedStyle(document.documentElement).fontSize) / 16;
    this.#canvas.width = Math.round(width * this.#ratio);
    this.#canvas.height = Math.round(height * this.#ratio);
    this.#layer.resize(this.#canvas, this.#ratio);
    this.#findFit();
    this.#view = wasFit ? this.#fit : this.#bounded(sameMiddle);
    this.#sectionNames.clear();
    this.#repaint();
  }

  #findFit() {
    const { left, right, top, bottom } = this.#bounds;
    const [width, height] = [this.#width, this.#height];
    const scale = Math.min(
      (width - 2 * MARGIN) / (right - left),
      (height - 2 * MARGIN) / (bottom - top),
      (0.6 * LARGEST * this.#em) / this.plan.pitch,
    );
    this.#fit = { scale, x: (width - (left + right) * scale) / 2, y: (height - (top + bottom) * scale) / 2 };
  }

  #largestScale() {
    return Math.max(this.#fit.scale, (LARGEST * this.#em) / this.plan.pitch);
  }

  #zoomed(view, factor, x, y) {
    const scale = Math.max(this.#fit.scale, Math.min(this.#largestScale(), view.scale * factor));
    const by = scale / view.scale;
    return this.#bounded({ scale, x: x - (x - view.x) * by, y: y - (y - view.y) * by });
  }

  /** Keeps the canvas full: at most the share `beside` of it is beside the hall. */
  #bounded({ scale, x, y }, beside = 0.25) {
    if (scale <= this.#fit.scale) return this.#fit;
    const { left, right, top, bottom } = this.#bounds;
    const within = (value, size, from, to) => {
      const [low, high] = [size * (1 - beside) - to * scale, size * beside - from * scale];
      return low > high ? (low + high) / 2 : Math.max(low, Math.min(high, value));
    };
    return { scale, x: within(x, this.#width, left, right), y: within(y, this.#height, top, bottom) };
  }

  #glideTo(to) {
    if (matchMedia('(prefers-reduced-motion: reduce)').matches) {
      this.#moveTo(to);
    } else {
      this.#glide = { from: this.#view, to, startMs: performance.now() };
      this.redraw();
    }
  }

  #stepGlide(now) {
    const { from, to, startMs } = this.#glide;
    const part = Math.min(1, Math.max(0, (now - startMs) / GLIDE_MS));
    const between = (a, b) => a + (b - a) * (1 - (1 - part) ** 3);
    const glide = part < 1 ? this.#glide : null;
    this.#moveTo(
      part === 1 ? to : { scale: between(from.scale, to.scale), x: between(from.x, to.x), y: between(from.y, to.y) },
    );
    this.#glide = glide;
  }

  #moveTo(view) {
    this.#glide = null;
    this.#view = view;
    this.#isStale = true;
    this.#movedAt = performance.now();
    // While the whole hall is shown a finger scrolls the page; later it moves the hall.
    this.#canvas.style.touchAction = view.scale > this.#fit.scale ? 'none' : 'pan-y';
    this.redraw();
  }

  // ---- drawing

  #repaint() {
    this.#isStale = true;
    this.#layer.clear();
    this.redraw();
  }

  /** On a slow device a moving hall is the last picture, moved. It is painted again when it rests. */
  #compose(now) {
    if (this.#glide) this.#stepGlide(now);
    const isMoving = now - this.#movedAt < SETTLE_MS;
    const canPaint = !isMoving || this.#layer.paintMs < FRAME_BUDGET_MS;
    // For measurements: the timer runs when the browser has rendered the first frame.
    if (this.#layer.paintMs === 0) setTimeout(() => performance.mark('hall'));
    if (!this.#layer.isPainted || (this.#isStale && canPaint)) {
      this.#layer.paint(this.#view, {
        states: this.states,
        floor: this.#floor,
        onlyAccessible: this.#onlyAccessible,
        colours: this.#colours,
      });
      this.#isStale = false;
    }
    const context = this.#context;
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.clearRect(0, 0, this.#canvas.width, this.#canvas.height);
    this.#layer.drawOn(context, this.#view);
    context.setTransform(this.#ratio, 0, 0, this.#ratio, 0, 0);
    context.textAlign = 'center';
    context.textBaseline = 'middle';
    context.lineJoin = 'round';
    context.strokeStyle = this.#colours.surface;
    this.#options.onDrawSeats?.(context, this, this.#floor);
    this.#drawSectionNames(context);
    this.#drawSigns(context);
    this.#drawSelection(context);
    this.#options.onDraw?.(context, this);
    if (this.#glide || this.#isStale) this.redraw();
  }

  #drawSectionNames(context) {
    const { scale, x, y } = this.#view;
    if (this.plan.floors[this.#floor].length < 2) return;
    if (!this.#sectionNames.has(this.#floor)) this.#placeSectionNames(context);
    context.font = `650 ${this.#nameSize(scale)}px ${FONT}`;
    context.fillStyle = this.#colours.ink;
    context.lineWidth = 5;
    for (const name of this.#sectionNames.get(this.#floor)) {
      // From near a name over its section would hide seats.
      if (name.isOver && !this.#isFar()) continue;
      const top = name.y * scale + y - (name.isOver && this.#options.prices ? this.#nameSize(scale) * 1.4 : 0);
      context.strokeText(name.name, name.x * scale + x, top);
      context.fillText(name.name, name.x * scale + x, top);
    }
  }

  #drawSigns(context) {
    const { stage, areas } = this.plan;
    const { prices, describeArea } = this.#options;
    const view = { ...this.#view, width: this.#width, height: this.#height, em: this.#em };
    const signs = new Signs(context, view, this.#colours);
    this.#margins = this.#isFar() ? [] : signs.rows(this.#signsOfFloor('rows'), this.plan);
    signs.stage(translated(stage.label) || this.#options.stage, stage.box);
    for (const area of this.#floor === 0 ? areas : []) {
      signs.area(describeArea?.(area) ?? [area.displayName], boxOf(area.outline));
    }
    for (const { price, over, beside } of prices ? this.#signsOfFloor('prices') : []) {
      const place = this.#isFar() ? over : beside;
      if (place && prices[price]) signs.price(prices[price], place, this.#colours.categories[price % KINDS]);
    }
  }

  #isInMargin(x, y) {
    return this.#margins.some(({ left, right, top, bottom }) => x >= left && x <= right && y >= top && y <= bottom);
  }

  #isFar() {
    return this.plan.pitch * this.#view.scale < LETTERS_FROM;
  }

  #signsOfFloor(kind) {
    this.#signs ??= placeSigns(this.plan);
    return this.#signs[kind].filter(({ floor }) => floor === this.#floor);
  }

  /** Of a section's name: larger on large screens, and where seats are large. */
  #nameSize(scale) {
    const least = Math.max(11, Math.min(15 * this.#em, this.#width / 40));
    return Math.round(Math.max(least, Math.min(this.plan.pitch * scale * 0.42, LARGEST_NAME)));
  }

  #placeSectionNames(context) {
    const { scale, x } = this.#fit;
    const height = this.#nameSize(scale);
    context.font = `650 ${height}px ${FONT}`;
    const space = {
      left: -x / scale,
      right: (this.#width - x) / scale,
      rowNames: this.plan.pitch * scale < LETTERS_FROM ? [] : this.#signsOfFloor('rows'),
      sizeOf: (name) => ({ width: context.measureText(name).width / scale, height: height / scale }),
    };
    this.#sectionNames.set(this.#floor, placeSectionNames(this.plan, this.#floor, space));
  }

  #drawSelection(context) {
    const { mine, onMine, ink, surface } = this.#colours;
    context.lineCap = 'round';
    // Own seats are rings with a tick, chosen ones are filled.
    for (const seat of new Set([...this.#own, ...this.#swept, ...this.#selected])) {
      if (this.plan.floor[seat] !== this.#floor) continue;
      const isChosen = this.#selected.has(seat);
      const { x, y, size } = this.place(seat);
      if (this.#isInMargin(x, y)) continue;
      const radius = Math.max(6, size * 0.5) * (isChosen ? 1 : 0.85);
      context.beginPath();
      context.arc(x, y, radius, 0, 2 * Math.PI);
      context.fillStyle = isChosen ? mine : surface;
      context.strokeStyle = isChosen ? surface : mine;
      context.lineWidth = Math.max(3, radius * 0.3);
      context.stroke();
      context.fill();
      context.beginPath();
      context.moveTo(x - radius * 0.42, y + radius * 0.04);
      context.lineTo(x - radius * 0.1, y + radius * 0.36);
      context.lineTo(x + radius * 0.46, y - radius * 0.32);
      context.strokeStyle = isChosen ? onMine : mine;
      context.lineWidth = radius * 0.24;
      context.stroke();
    }
    if (this.#pointed >= 0) {
      const { x, y, size } = this.place(this.#pointed);
      const half = Math.max(6, size * 0.5);
      context.beginPath();
      context.roundRect(x - half, y - half, 2 * half, 2 * half, half * 0.6);
      context.strokeStyle = ink;
      context.lineWidth = 2.5;
      context.stroke();
    }
  }

  // ---- pointer and keyboard

  #listen() {
    const { signal } = this.#end;
    const resizes = new ResizeObserver(() => this.#resize());
    resizes.observe(this.#canvas);
    const endGestures = listenToGestures(this.#canvas, {
      point: (x, y) => this.#point(x === undefined ? -1 : this.#seatAt(x, y)),
      move: (dx, dy) => this.#moveTo(this.#bounded({ ...this.#view, x: this.#view.x + dx, y: this.#view.y + dy })),
      zoom: (factor, x, y) => {
        if (factor < 1 && this.#view.scale <= this.#fit.scale) return false;
        this.#moveTo(this.#zoomed(this.#view, factor, x, y));
        return true;
      },
      sweepsFrom: ({ x, y }) => this.#options.onSweep && this.#seatAt(x, y) >= 0,
      sweep: (from, to, isDone) => this.#sweep(from, to, isDone),
      tap: (tap) => this.#tap(tap),
    });
    signal.addEventListener('abort', () => {
      resizes.disconnect();
      endGestures();
    });
    this.#canvas.addEventListener('keydown', (event) => this.#key(event), { signal });
    this.#canvas.addEventListener('blur', () => this.#point(-1), { signal });
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => this.refreshColours(), { signal });
  }

  #point(seat) {
    if (seat === this.#pointed) return;
    this.#pointed = seat;
    this.#options.onPoint?.(seat, seat < 0 ? null : this.place(seat));
    this.redraw();
  }

  #seatAt(px, py) {
    if (this.#isInMargin(px, py)) return -1;
    const { x, y, pitch, floor } = this.plan;
    const { scale, x: left, y: top } = this.#view;
    let found = -1;
    let nearest = (pitch * 0.6) ** 2;
    for (let seat = 0; seat < x.length; seat++) {
      const distance = (x[seat] - (px - left) / scale) ** 2 + (y[seat] - (py - top) / scale) ** 2;
      if (distance < nearest && floor[seat] === this.#floor) {
        nearest = distance;
        found = seat;
      }
    }
    return found;
  }

  #sweep(from, to, isDone) {
    const { left, right, top, bottom } = boxOf([from, to], this.plan.pitch * this.#view.scale * 0.5);
    const seats = [...this.plan.x.keys()].filter((seat) => {
      const { x, y } = this.place(seat);
      const isInside = x >= left && x <= right && y >= top && y <= bottom;
      return isInside && this.states[seat] === FREE && this.plan.floor[seat] === this.#floor;
    });
    this.#swept = isDone ? [] : seats;
    if (isDone) this.#options.onSweep(seats);
    this.redraw();
  }

  #tap({ x, y, isTouch, isDouble }) {
    const seat = this.#seatAt(x, y);
    const distance = this.plan.pitch * this.#view.scale;
    const at = { x: (x - this.#view.x) / this.#view.scale, y: (y - this.#view.y) / this.#view.scale };
    const area = seat < 0 && this.#floor === 0 && this.plan.areas.find(({ outline }) => contains(outline, at));
    const isTooSmall = distance < (isTouch ? FINGER_FROM : LETTERS_FROM / 2);
    if (area) {
      this.#options.onChooseArea?.(area);
    } else if (seat >= 0 && !isTooSmall) {
      this.#options.onChoose?.(seat);
    } else if (isTooSmall || isDouble) {
      this.zoom(Math.max(2, (FINGER_FROM * 1.4) / distance), x, y);
    }
  }

  #key(event) {
    const step = { ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1] }[event.key];
    if (step) {
      this.#step(...step);
    } else if ((event.key === 'Enter' || event.key === ' ') && this.#pointed >= 0) {
      this.#options.onChoose?.(this.#pointed);
    } else if (event.key === '+' || event.key === '-') {
      this.zoom(event.key === '+' ? 1.6 : 1 / 1.6);
    } else if (event.key === '0') {
      this.show();
    } else {
      return;
    }
    event.preventDefault();
  }

  /** Moves the cursor to the next seat in a direction; at first to the one nearest to the stage. */
  #step(dx, dy) {
    const { x, y, stage, floor } = this.plan;
    const from = this.#pointed;
    let found = from;
    let nearest = Infinity;
    for (let seat = 0; seat < x.length; seat++) {
      if (seat === from || floor[seat] !== this.#floor) continue;
      let cost = Math.hypot(x[seat] - stage.x, y[seat] - stage.y);
      if (from >= 0) {
        const along = (x[seat] - x[from]) * dx + (y[seat] - y[from]) * dy;
        const aside = Math.abs((x[seat] - x[from]) * dy) + Math.abs((y[seat] - y[from]) * dx);
        cost = along > 1e-6 && aside <= along * 1.5 ? along + 2 * aside : Infinity;
      }
      if (cost < nearest) {
        nearest = cost;
        found = seat;
      }
    }
    if (found < 0) return;
    const at = this.place(found);
    const isHidden = at.x < MARGIN || at.y < MARGIN || at.x > this.#width - MARGIN || at.y > this.#height - MARGIN;
    if (isHidden || this.#isInMargin(at.x, at.y) || this.#isFar()) this.show([found]);
    this.#point(found);
  }
}

/** Relative luminance of an rgb() colour, 0 to 1. */
function lightness(colour) {
  const [red, green, blue] = (colour.match(/[\d.]+/g) ?? []).slice(0, 3).map((value) => (value / 255) ** 2.2);
  return 0.2126 * red + 0.7152 * green + 0.0722 * blue;
}
