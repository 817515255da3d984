/** The number of seats of a wish, for an event or a subscription. */
import { html } from '../shared/preact.js';
import { w } from '../shared/words.js';

/** @param {{ count: number, limit: number, onChange: (changes: { count: number }) => void }} props */
export const SeatStepper = ({ count, limit, onChange }) => html`
  <div class="stepper" role="group" aria-label=${w.howMany}>
    <button type="button" aria-label=${w.oneSeatLess} disabled=${count <= 1} onClick=${() => onChange({ count: count - 1 })}>−</button>
    <output aria-live="polite">${w.seatCount(count)}</output>
    <button type="button" aria-label=${w.oneSeatMore} disabled=${count >= limit} onClick=${() => onChange({ count: count + 1 })}>+</button>
  </div>`;
