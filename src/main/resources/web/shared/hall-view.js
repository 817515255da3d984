/** The map with its legend, tools, floors, and the facts of the seat that is pointed at. */
import { html, useEffect, useLayoutEffect, useRef, useState } from './preact.js';
import { HallMap } from './hall.js';
import { announce } from './parts.js';
import { COMPANION, WHEELCHAIR } from './plan.js';
import { SIGNS, letterOf } from './seat-layer.js';
import { describeSeats, price, w } from './words.js';

export function HallView({ sale, chosen, own, focus, onlyAccessible, onToggle }) {
  const canvas = useRef(null);
  const hall = useRef(null);
  const choose = useRef(onToggle);
  choose.current = onToggle;
  const [pointed, setPointed] = useState(null);
  const [floor, setFloor] = useState(0);
  const { plan } = sale;

  // Not after the next frame, which would have an empty canvas.
  useLayoutEffect(() => {
    const map = new HallMap(canvas.current, plan, {
      label: w.mapLabel,
      stage: w.stage,
      onChoose: (seat) => choose.current(seat),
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
  useLayoutEffect(() => hall.current.select(chosen), [chosen]);
  useLayoutEffect(() => hall.current.markOwn([...own.keys()]), [own]);
  useLayoutEffect(() => hall.current.showOnlyAccessible(onlyAccessible), [onlyAccessible]);
  useLayoutEffect(() => hall.current.setTexts({ label: w.mapLabel, stage: w.stage }), [w.mapLabel]);
  useEffect(() => {
    if (focus.length === 0) return;
    setFloor(plan.floor[focus[0]]);
    hall.current.show(focus);
    canvas.current.scrollIntoView({ block: 'nearest' });
  }, [focus]);

  const showFloor = (index) => {
    setFloor(index);
    hall.current.showFloor(index);
  };
  return html`
    ${
      plan.floors.length > 1 &&
      html`
      <div class="switch" role="group" aria-label=${w.floor}>
        ${plan.floors.map(
          (names, i) => html`
          <button aria-pressed=${i === floor} onClick=${() => showFloor(i)}>${names.join(', ')}</button>`,
        )}
      </div>`
    }
    <div class="map" ref=${(map) => map?.style.setProperty('--shape', shapeOf(plan))}>
      <canvas ref=${canvas}></canvas>
      ${
        pointed &&
        html`<${SeatFacts} sale=${sale} pointed=${pointed} isChosen=${chosen.includes(pointed.seat)}
          ownKind=${own.get(pointed.seat)} />`
      }
      <div class="tools">
        <button aria-label=${w.zoomIn} onClick=${() => hall.current.zoom(1.8)}>+</button>
        <button aria-label=${w.zoomOut} onClick=${() => hall.current.zoom(1 / 1.8)}>−</button>
        <button aria-label=${w.wholeHall} onClick=${() => hall.current.show()}>
          <svg viewBox="0 0 16 16" aria-hidden="true"><path d="M2 6V2h4M10 2h4v4M14 10v4h-4M6 14H2v-4" /></svg>
        </button>
      </div>
    </div>
    <${Legend} sale=${sale} hasOwn=${own.size > 0} />`;
}

/** Width of the hall with its stage, divided by the height. */
function shapeOf({ bounds: { left, right, top, bottom }, stage, pitch }) {
  return (right - left) / (bottom - Math.min(top, stage.y - pitch));
}

function SeatFacts({ sale, pointed: { seat, place }, isChosen, ownKind }) {
  const text = describeSeats([sale.plan.seats[seat]])[0];
  const access = sale.plan.access[seat];
  const free = [price(sale.price(seat)), w.access[access]].filter(Boolean).join(', ');
  const state = isChosen ? w.yours : sale.isFree(seat) ? free : (w.own[ownKind] ?? w.notFree);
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
function viewFrom({ x, y, stage, bounds }, seat) {
  const { left, right, top, bottom } = bounds;
  const depth = Math.hypot(x[seat] - stage.x, y[seat] - stage.y) / Math.hypot((right - left) / 2, bottom - top);
  const isMiddle = Math.abs(x[seat] - stage.x) < (right - left) / 6;
  return [
    depth < 0.33 ? w.nearStage : depth < 0.66 ? w.halfWay : w.farBack,
    isMiddle ? w.inTheMiddle : w.atTheSide,
  ].join(', ');
}

function Legend({ sale, hasOwn }) {
  const { plan } = sale;
  const used = new Set(plan.category);
  const letterOrSign = (i) => (plan.categoryAccess[i] ? sign(plan.categoryAccess[i]) : letterOf(i % 8));
  const sign = (access) => html`<svg viewBox="0 0 24 24" aria-hidden="true"><path d=${SIGNS[access]} /></svg>`;
  return html`
    <ul class="legend">
      ${sale.event.prices.map(
        ({ category, price: amount }, i) =>
          used.has(i) &&
          html`
        <li><i class="seat-${(i % 8) + 1}" aria-hidden="true">${letterOrSign(i)}</i>${category} <b>${price(amount)}</b></li>`,
      )}
      ${[WHEELCHAIR, COMPANION].map(
        (access) =>
          plan.access.includes(access) &&
          !plan.categoryAccess.includes(access) &&
          html`
        <li>${sign(access)}${w.access[access]}</li>`,
      )}
      <li><i class="booked" aria-hidden="true"></i>${w.notFree}</li>
      ${hasOwn && html`<li><i class="own" aria-hidden="true">✓</i>${w.ownSeats}</li>`}
    </ul>`;
}
