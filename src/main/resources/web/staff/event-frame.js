/** What stands around each tab of an event's page. */
import { Lazy } from '../shared/page-loader.js';
import { html, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { useLoaded } from '../shared/store.js';
import { dateAndTime } from '../shared/words.js';
import { api, maySee } from './api.js';
import { Badge, Loaded, PageHeader } from './layout.js';
import { s, titleOf } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { findPage } from '../shared/page-loader.js' */

/** @param {{ page: NonNullable<ReturnType<typeof findPage>> }} props */
export function EventFrame({ page }) {
  const { id } = page.props;
  const loaded = useLoaded(() => api('catalog.CatalogService', 'GetEvent', { name: `events/${id}` }), [id]);
  const [changed, onChange] = useState(/** @type {EventJson | undefined} */ (undefined));
  const tabs = site.pages.filter((row) => row.tab && maySee(row));
  /** @param {EventJson} event */
  const frame = (event) => html`
    <${PageHeader} title=${event.displayName} back=${{ href: '/office', text: s.events }} badge=${html`<${EventBadge} event=${event} />`}
      text="${dateAndTime(event.startTime ?? 0, event.timeZone)} · ${event.venueDisplayName}" />
    <nav class="tabs" aria-label=${s.eventPages}>
      ${tabs.map(
        (row) =>
          html`<a href=${row.path?.replace(':id', id)} aria-current=${row === page.row ? 'page' : undefined}>${titleOf(row)}</a>`,
      )}
    </nav>
    <${Lazy} key=${page.row.path} ...${page} props=${{ ...page.props, event, onChange }} />`;
  return html`<${Loaded} state=${{ ...loaded, value: changed ?? loaded.value }}>${frame}<//>`;
}

/** @param {{ event: EventJson }} props */
export function EventBadge({ event }) {
  const [state, tone] = stateOf(event);
  return html`<${Badge} tone=${tone}>${s.states[state]}<//>`;
}

/** @type {(event: EventJson) => [keyof typeof s.states, string?]} */
export function stateOf({ state, saleState, freeSeatCount, availability = { seatCount: freeSeatCount } }) {
  if (state === 'STATE_DRAFT') return ['draft'];
  if (state === 'STATE_CANCELLED') return ['cancelled', 'bad'];
  if (saleState === 'SALE_STATE_ENDED') return ['ended'];
  if (saleState === 'SALE_STATE_PAUSED') return ['paused', 'warn'];
  if (saleState === 'SALE_STATE_NOT_STARTED') return ['scheduled', 'warn'];
  return availability.seatCount ? ['open', 'good'] : ['soldOut', 'accent'];
}
