/** The map with its tools, floors and the facts of the seat that is pointed at, and its legend. */
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from './preact.js';
import { scrollClearOfChoice } from './clear-of-choice.js';
import { HallMap } from './hall.js';
import { t } from './map-words.js';
import { announce } from './parts.js';
import { COMPANION, KINDS, WHEELCHAIR } from './plan.js';
import { SIGNS } from './seat-layer.js';
import { describeSeats, price, translated, w } from './words.js';

/** `forStaff` is `{ drawSigns, describe, onSweep }` of the counter, whose map neither zooms by itself nor covers seats with prices. */
export function HallView({ sale, chosen, standing, own, focus, onlyAccessible, onToggle, onAddPlace, forStaff, format = price }) {
  const canvas = useRef(null);
  const hall = useRef(null);
  const latest = useRef(null);
  const tapped = useRef(-1);
  latest.current = { onToggle, onAddPlace, standing, forStaff };
  const [pointed, setPointed] = useState(null);
  const [floor, setFloor] = useState(0);
  const { plan } = sale;

  // Not after the next frame, which would have an empty canvas.
  useLayoutEffect(() => {
    const map = new HallMap(canvas.current, plan, {
      label: t.mapLabel,
      stage: t.stage,
      describeArea: ({ areaId, displayName, seats }) => [
        latest.current.standing[areaId] ? `✓ ${latest.current.standing[areaId]} × ${translated(displayName)}` : translated(displayName),
        `${format(sale.price(seats[0]))} · ${t.placesLeft(sale.freeCount(seats))}`,
      ],
      onChoose: (seat) => {
        tapped.current = seat;
        latest.current.onToggle(seat);
      },
      onChooseArea: (area) => latest.current.onAddPlace(area),
      onSweep: forStaff && ((seats) => latest.current.forStaff.onSweep(seats)),
      onDrawSeats: forStaff && ((...all) => latest.current.forStaff.drawSigns(...all)),
      onPoint: (seat, place) => setPointed(seat < 0 ? null : { seat, place }),
    });
    map.setStates(sale.states);
    hall.current = map;
    const stop = sale.subscribe((changed, change) => (changed ? map.applyChange(change) : map.setStates(sale.states)));
    return () => {
      stop();
      map.destroy();
    };
  }, [sale]);
  useLayoutEffect(() => hall.current.select(chosen), [chosen, standing, forStaff]);
  useLayoutEffect(() => {
    if (chosen.includes(tapped.current)) scrollClearOfChoice(canvas.current, hall.current.place(tapped.current));
    tapped.current = -1;
  }, [chosen.length]);
  useLayoutEffect(() => hall.current.markOwn([...own.keys()]), [own]);
  useLayoutEffect(() => hall.current.showOnlyAccessible(onlyAccessible), [onlyAccessible]);
  useLayoutEffect(() => {
    const differ = sale.prices.filter(({ isForAll }) => isForAll).length > 1;
    const prices = differ && !forStaff ? sale.prices.map(({ amount }) => format(amount)) : undefined;
    hall.current.setTexts({ label: t.mapLabel, stage: t.stage, prices });
  }, [sale, t.mapLabel]);
  useEffect(() => {
    if (forStaff && focus) showFloor(plan.floor[focus[0]] ?? floor);
    if (forStaff || focus.length === 0) return;
    setFloor(plan.floor[focus[0]]);
    hall.current.show(focus);
  }, [focus]);

  const setShape = useMemo(() => (map) => map?.style.setProperty('--shape', shapeOf(plan)), [plan]);
  const showFloor = (index) => {
    setFloor(index);
    hall.current.showFloor(index);
  };
  return html`
    ${
      plan.floors.length > 1 &&
      html`
      <label class="select floors">
        <span class="unseen">${t.floor}</span>
        <select value=${floor} onChange=${(event) => showFloor(Number(event.target.value))}>
          ${plan.floors.map((names, i) => html`<option value=${i}>${nameOfFloor(names)}</option>`)}
        </select>
      </label>`
    }
    <div class="tools">
      <button aria-label=${t.zoomIn} onClick=${() => hall.current.zoom(1.8)}>+</button>
      <button aria-label=${t.zoomOut} onClick=${() => hall.current.zoom(1 / 1.8)}>−</button>
      <button aria-label=${t.wholeHall} onClick=${() => hall.current.show()}>
        <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M2 6V2h4M10 2h4v4M14 10v4h-4M6 14H2v-4" /></svg>
      </button>
    </div>
    <div class="map" ref=${setShape}>
      <canvas ref=${canvas} aria-keyshortcuts=${forStaff && 'M'}></canvas>
      ${
        pointed &&
        html`<${SeatFacts} sale=${sale} format=${format} pointed=${pointed} isChosen=${chosen.includes(pointed.seat)}
          taken=${forStaff?.describe(pointed.seat) ?? t.own[own.get(pointed.seat)]} />`
      }
    </div>`;
}

/** "Ground floor" for the sections "Ground floor, block 1" and "Ground floor, block 2". */
const nameOfFloor = (sections) => [...new Set(sections.map((name) => translated(name).split(', ')[0]))].join(', ');

/** Width of the hall with its stage, divided by the height. */
function shapeOf(plan) {
  const { left, right, top, bottom } = plan.boundsOf(0);
  return (right - left) / (bottom - top);
}

function SeatFacts({ sale, format, pointed: { seat, place }, isChosen, taken = t.notFree }) {
  const text = describeSeats([sale.plan.seats[seat]])[0];
  const access = sale.plan.access[seat];
  const free = [format(sale.price(seat)), w.access[access]].filter(Boolean).join(', ');
  const state = isChosen ? t.yours : sale.isFree(seat) ? free : taken;
  const view = viewFrom(sale.plan, seat);
  useEffect(() => announce(`${text}, ${state}, ${view}`), [seat, state]);
  const facts = useRef(null);
  // Set here, because style attributes are forbidden by the page's security policy.
  useLayoutEffect(() => {
    const { offsetWidth: width, offsetHeight: height, parentElement: map, style } = facts.current;
    const above = place.y - place.size / 2 - height - 8;
    style.left = `${Math.max(0, Math.min(place.x - width / 2, map.clientWidth - width))}px`;
    style.top = `${above >= 0 ? above : place.y + place.size / 2 + 8}px`;
  });
  return html`
    <div class="seat-facts" ref=${facts} aria-hidden="true">
      <strong>${text}</strong><span>${state} · ${view}</span>
    </div>`;
}

/** What can be said about the view from a seat by its place on the plan. */
function viewFrom({ x, y, stage, bounds: { left, right, top, bottom }, pitch }, seat) {
  const away = (i) => Math.hypot(x[i] - stage.x, y[i] - stage.y);
  const [near, far] = x.reduce(([least, most], _, i) => [Math.min(least, away(i)), Math.max(most, away(i))], [Infinity, 0]);
  const depth = (away(seat) - near) / (far - near + pitch);
  const where = depth < 0.33 ? t.nearStage : depth < 0.66 ? t.halfWay : t.farBack;
  const [dx, dy] = [(left + right) / 2 - stage.x, (top + bottom) / 2 - stage.y];
  const length = Math.hypot(dx, dy);
  // Seats around the stage have no middle.
  if (length < near) return where;
  const aside = Math.abs((x[seat] - stage.x) * dy - (y[seat] - stage.y) * dx) / length;
  const width = Math.abs(dy) > Math.abs(dx) ? right - left : bottom - top;
  return `${where}, ${aside < width / 6 ? t.inTheMiddle : t.atTheSide}`;
}

/** Two lists: the colours of ordinary seats with their prices, and the signs. */
export function Legend({ sale, hasOwn, taken = t.notFree, format = price, children }) {
  const { access, price: prices, seats } = sale.plan;
  const { ordinary, pricesOf } = useMemo(() => {
    const pricesOf = w.access.map(() => new Set());
    prices.forEach((i, seat) => pricesOf[access[seat]].add(i));
    return { ordinary: new Set(seats.filter((_, seat) => !access[seat]).map(({ category }) => category)), pricesOf };
  }, [sale]);
  const colour = ({ amount, categories }, i) => {
    const names = categories.filter((name) => ordinary.has(name));
    if (names.length === 0) return null;
    return html`
      <li>
        <i class="swatch seat-${(i % KINDS) + 1}"></i>
        <b>${format(amount)}</b> <span>${names.slice(0, 3).map(translated).join(', ')}${names.length > 3 && ', …'}</span>
      </li>`;
  };
  const sign = (kind) => {
    const amounts = sale.prices.filter((_, i) => pricesOf[kind].has(i)).map(({ amount }) => format(amount));
    if (amounts.length === 0) return null;
    return html`
      <li>
        <svg viewBox="0 0 24 24" aria-hidden="true"><path d=${SIGNS[kind]} /></svg>
        <span>${w.access[kind]}:</span> <b>${amounts.join(' / ')}</b>
      </li>`;
  };
  return html`
    <ul class="legend" aria-label=${t.prices}>${sale.prices.map(colour)}</ul>
    <ul class="legend signs">
      ${[WHEELCHAIR, COMPANION].map(sign)}
      <li><i class="swatch booked"></i><span>${taken}</span></li>
      ${children}
      ${hasOwn && html`<li><i class="swatch own" aria-hidden="true">✓</i><span>${t.ownSeats}</span></li>`}
    </ul>`;
}
