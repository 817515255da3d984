import { lastPart } from '../shared/ids.js';
import { html } from '../shared/preact.js';
import { api } from '../staff/api.js';
import { EventBadge } from '../staff/event-frame.js';
import { PageHeader } from '../staff/layout.js';
import { Table, usePaged } from '../staff/table.js';
import { s, when } from '../staff/words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

export function EventsPage() {
  const events = usePaged(async (pageToken) => {
    const page = await api('catalog.CatalogService', 'ListEvents', { pageToken, orderBy: 'start_time' });
    return { rows: page.events, nextPageToken: page.nextPageToken };
  }, []);
  /** @type {Column<EventJson>[]} */
  const columns = [
    { title: s.events, cell: (event) => html`${event.displayName} <${EventBadge} event=${event} />` },
    { title: s.date, cell: (event) => when(event.startTime, event.timeZone) },
  ];
  return html`
    <${PageHeader} title=${s.events} />
    <${Table} label=${s.events} ...${events} columns=${columns}
      href=${(/** @type {EventJson} */ event) => `/office/events/${lastPart(event.name)}`} />`;
}
