/** What the programme, a production's page and an event's page all show. */
import { html, useState } from '../shared/preact.js';
import { translated } from '../shared/words.js';
import { t } from './programme-words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const PATTERNS = 6;
const MAX_LEAD_LENGTH = 160;
const MAX_PHONE_WIDTH = 600;
/** Pictures of another shape are shown whole, because cropping would cut off a poster's title. */
const [MIN_SHAPE, MAX_SHAPE] = [1.25, 1.85];

/**
 * The picture in a frame of 3:2. Without one, a pattern in the house's colour that is the same for a name.
 *
 * @param {{ uri?: string, name?: string, isEager?: boolean, isLarge?: boolean }} props `isLarge`: half a desktop wide
 */
export function Poster({ uri, name = '', isEager, isLarge }) {
  const [state, setState] = useState('');
  if (!uri || state === 'failed') {
    const hash = [...name].reduce((sum, letter) => (sum * 31 + (letter.codePointAt(0) ?? 0)) % 9973, 0);
    const initial = /[\p{L}\p{N}]/u.exec(name.replace(/^(the|a|der|die|das) /i, ''))?.[0] ?? '';
    return html`<div class="poster pattern-${hash % PATTERNS}" data-initial=${initial} aria-hidden="true"></div>`;
  }
  const onLoad = (/** @type {{ target: HTMLImageElement }} */ { target }) => {
    const shape = target.naturalWidth / target.naturalHeight;
    if (shape < MIN_SHAPE || shape > MAX_SHAPE) setState('whole');
  };
  const src = isLarge && innerWidth > MAX_PHONE_WIDTH ? uri : `${uri}?size=small`;
  return html`
    <div class="poster ${state}">
      ${state === 'whole' && html`<img src=${src} alt="" />`}
      <img loading=${isEager ? 'eager' : 'lazy'} src=${src} alt="" onLoad=${onLoad} onError=${() => setState('failed')} />
    </div>`;
}

/** A short first paragraph stands under the title. */
export function splitDescription(description = '') {
  const parts = translated(description)
    .split(/\n\s*\n/)
    .filter((part) => part.trim());
  const hasLead = parts.length > 0 && parts[0].length <= MAX_LEAD_LENGTH;
  return { lead: hasLead ? parts[0] : '', rest: parts.slice(hasLead ? 1 : 0) };
}

export const placeOf = (/** @type {EventJson} */ { venueDisplayName, city }) =>
  [translated(venueDisplayName), city].filter(Boolean).join(', ');

/** Length and age. */
export const traitsOf = (/** @type {EventJson} */ { duration, minimumAge }) => [
  ...(duration ? [t.length(Math.round(Number.parseFloat(duration) / 60))] : []),
  ...(minimumAge ? [t.age(minimumAge)] : []),
];
