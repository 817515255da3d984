/** A hall on the map, coloured by category. */
import { HallMap } from '../shared/hall.js';
import { t as mapWords } from '../shared/map-words.js';
import { ownWords } from '../shared/own-words.js';
import { announce } from '../shared/parts.js';
import { KINDS, Plan } from '../shared/plan.js';
import { html, useLayoutEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { describeSeats, number, w } from '../shared/words.js';
import { SelectField } from '../staff/fields.js';

/** @import { SeatingPlanJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */

const t = ownWords({
  en: {
    label: 'Map of the hall. Arrow keys move from seat to seat, Enter chooses, plus and minus zoom.',
    legend: 'Legend',
  },
  de: {
    label: 'Saalplan. Pfeiltasten gehen von Platz zu Platz, Enter wählt, Plus und Minus zoomen.',
    legend: 'Legende',
  },
});

/**
 * @param {{ plan: Plan, legend: string[], onChoose?: (seat: number) => void, stateOf?: (seat: number) => string,
 *   onDraw?: (context: CanvasRenderingContext2D, map: HallMap, floor: number) => void, onUpdate?: (map: HallMap) => void,
 *   children?: Content }} props `legend` names the plan's colours, and children are further entries of it. `onUpdate` runs
 *   after each rendering
 */
export function PlanView(props) {
  const { plan, legend, stateOf, onUpdate, children } = props;
  const canvas = useRef(null);
  const map = useRef(/** @type {HallMap | undefined} */ (undefined));
  const [pointed, setPointed] = useState(-1);
  const [floor, setFloor] = useState(0);
  const latest = useRef({ ...props, floor });
  latest.current = { ...props, floor };
  useLayoutEffect(() => {
    const hall = new HallMap(canvas.current, plan, {
      label: t.label,
      stage: mapWords.stage,
      describeArea: (/** @type {{ displayName: string, seats: number[] }} */ area) => [
        area.displayName,
        number(area.seats.length),
      ],
      onChoose: (/** @type {number} */ seat) => latest.current.onChoose?.(seat),
      onPoint: setPointed,
      onDraw: (/** @type {CanvasRenderingContext2D} */ context) =>
        latest.current.onDraw?.(context, hall, latest.current.floor),
    });
    map.current = hall;
    setPointed(-1);
    setFloor(0);
    return () => hall.destroy();
  }, [plan, mapWords.stage]);
  useLayoutEffect(() => {
    if (map.current) onUpdate?.(map.current);
  });
  const seat = plan.seats[pointed];
  const facts = seat
    ? [describeSeats([seat])[0], seat.category, w.access[plan.access[pointed]], stateOf?.(pointed)]
        .filter(Boolean)
        .join(' · ')
    : '';
  useLayoutEffect(() => {
    if (facts) announce(facts);
  }, [facts]);
  /** @param {string} next */
  const showFloor = (next) => {
    setFloor(Number(next));
    map.current?.showFloor(Number(next));
  };
  return html`
    <div class="plan-view">
      <div class="plan-tools">
        <p aria-hidden="true">${facts}</p>
        ${
          plan.floors.length > 1 &&
          html`<${SelectField} label=${mapWords.floor} isLabelHidden value=${String(floor)} onChange=${showFloor}
            options=${plan.floors.map((/** @type {string[]} */ names, /** @type {number} */ i) => [String(i), names.join(', ')])} />`
        }
        <button type="button" class="icon-button" aria-label=${mapWords.zoomIn} onClick=${() => map.current?.zoom(1.8)}>+</button>
        <button type="button" class="icon-button" aria-label=${mapWords.zoomOut} onClick=${() => map.current?.zoom(1 / 1.8)}>−</button>
      </div>
      <div class="map"><canvas ref=${canvas}></canvas></div>
      <ul class="legend" aria-label=${t.legend}>
        ${legend.map((name, i) => html`<li><i class="swatch seat-${(i % KINDS) + 1}"></i><span>${name}</span></li>`)}
        ${children}
      </ul>
    </div>`;
}

/**
 * A venue's plan, which has no prices yet. Standing areas are listed below it, because not all are drawn.
 *
 * @param {{ plan: SeatingPlanJson, chosen?: number[], onChoose?: (seat: number) => void }} props
 */
export function VenuePlan({ plan: json, chosen, onChoose }) {
  const { plan, legend } = useMemo(() => {
    const categories = [...new Set(json.seats?.map(({ category = '' }) => category))];
    const hasSeats = json.seats?.some(({ standingArea }) => !standingArea);
    return { plan: hasSeats && new Plan(Object(json), Object(categories.map((name) => [name]))), legend: categories };
  }, [json]);
  const mark = (/** @type {HallMap} */ map) => chosen && map.select(chosen);
  const areas = (json.standingAreas ?? []).map(
    ({ displayName, capacity }) => html`<p>${w.standingPlaces(displayName, capacity)}</p>`,
  );
  return html`<div class="stack">${plan && html`<${PlanView} plan=${plan} legend=${legend} onChoose=${onChoose} onUpdate=${mark} />`}${areas}</div>`;
}
