/** Names the date that a sale or a gate is for. */
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { serverNow } from '../shared/rpc.js';
import { dateAndTime } from '../shared/words.js';
import { CheckField } from './fields.js';
import { Badge } from './layout.js';
import { timingOf } from './timing.js';
import { s } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const TONES = { today: 'good', running: 'warn', later: 'accent', over: 'bad' };

/** @param {{ event: EventJson }} props */
export function TimingBadge({ event }) {
  const timing = timingOf(event, serverNow());
  return html`<${Badge} tone=${TONES[timing]}>${s.timings[timing]}<//>`;
}

/** @param {{ event: EventJson, isSale?: boolean }} props the form of a sale is not sent for a past date without a tick */
export function Performance({ event, isSale }) {
  const [isMeant, setMeant] = useState(false);
  return html`
    <p class="performance">
      <strong><bdi>${event.displayName}</bdi></strong><br />
      ${dateAndTime(event.startTime ?? 0, event.timeZone)} <${TimingBadge} event=${event} />
    </p>
    ${isSale && timingOf(event, serverNow()) === 'over' && html`<${Note} title=${s.isOver}><${CheckField} label=${s.isMeant} required value=${isMeant} onChange=${setMeant} /><//>`}`;
}
