import { html } from '../shared/preact.js';
import { Card, Facts } from '../staff/layout.js';
import { s, when } from '../staff/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

/** @param {{ event: EventJson }} props */
export const EventOverview = ({ event }) => html`
  <${Card}><${Facts} rows=${[[s.date, when(event.startTime, event.timeZone)]]} /><//>`;
