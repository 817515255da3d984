/** Standing areas, whose places are chosen by their number. */
import { t } from '../shared/map-words.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { price, translated, w } from '../shared/words.js';

/** @import { Sale } from '../shared/sale.js' */
/** @typedef {{ areaId: string, displayName: string, seats: number[] }} Area */

/**
 * @param {object} props
 * @param {Sale} props.sale
 * @param {Record<string, number>} props.standing how many places are chosen, by the id of the area
 * @param {(area: Area) => number} props.placesLeft
 * @param {(area: Area, count: number) => void} props.onCount
 */
export function StandingAreas({ sale, standing, placesLeft, onCount }) {
  const [, render] = useState(0);
  useEffect(() => sale.subscribe(() => render((count) => count + 1)), [sale]);
  const lines = sale.plan.areas.map((/** @type {Area} */ area) => {
    const count = standing[area.areaId] ?? 0;
    const left = placesLeft(area);
    return html`
      <li key=${area.areaId}>
        <p>
          <b>${translated(area.displayName)}</b>
          <small>${t.standing} · ${price(sale.price(area.seats[0] ?? 0))} · ${t.placesLeft(left)}</small>
        </p>
        <div class="stepper" role="group" aria-label=${`${w.howMany}: ${translated(area.displayName)}`}>
          <button aria-label=${t.onePlaceLess(translated(area.displayName))} disabled=${count === 0}
            onClick=${() => onCount(area, count - 1)}>−</button>
          <output aria-live="polite">${count}</output>
          <button aria-label=${t.onePlaceMore(translated(area.displayName))} disabled=${count >= left}
            onClick=${() => onCount(area, count + 1)}>+</button>
        </div>
      </li>`;
  });
  return lines.length > 0 && html`<ul class="standing">${lines}</ul>`;
}
