/** The number of seats of a wish, for an event or a subscription. */
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { w } from '../shared/words.js';

const t = ownWords({
  en: { fewer: 'One seat less', more: 'One seat more' },
  de: { fewer: 'Ein Platz weniger', more: 'Ein Platz mehr' },
});

/** @param {{ count: number, limit: number, onChange: (changes: { count: number }) => void }} props */
export const SeatStepper = ({ count, limit, onChange }) => html`
  <div class="stepper" role="group" aria-label=${w.howMany}>
    <button type="button" aria-label=${t.fewer} disabled=${count <= 1} onClick=${() => onChange({ count: count - 1 })}>−</button>
    <output aria-live="polite">${w.seatCount(count)}</output>
    <button type="button" aria-label=${t.more} disabled=${count >= limit} onClick=${() => onChange({ count: count + 1 })}>+</button>
  </div>`;
