/** The list of venues, and the page of one. */
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, number } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Form, TextField } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Card, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table, useWholeList } from '../staff/table.js';
import { s } from '../staff/words.js';
import { byVenueName, CATALOG, pageOfVenues, pathOf } from './catalog.js';
import { useEditing } from './editing.js';
import { e } from './event-words.js';
import { ZoneField } from './parts.js';
import { VenuePlan } from './plan-view.js';
import { t } from './plan-words.js';
import { labels, v } from './venue-words.js';

/** @import { VenueJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

export function VenuesPage() {
  const venues = useWholeList(pageOfVenues, []);
  /** @type {Column<VenueJson>[]} */
  const columns = [
    { title: labels.displayName, cell: (venue) => venue.displayName },
    { title: labels.city, cell: (venue) => venue.city },
    { title: v.categories, isMinor: true, cell: (venue) => venue.categories?.join(', ') },
    { title: v.places, kind: 'number', cell: (venue) => number(venue.seatCount ?? 0) },
  ];
  return html`
    <${PageHeader} title=${e.venues}><a class="primary" href="/office/venues/_new"><${Icon} name="plus" />${e.newVenue}</a><//>
    <${Table} label=${e.venues} ...${venues} rows=${venues.rows?.toSorted(byVenueName)} columns=${columns} href=${pathOf} empty=${v.none} />`;
}

/** @param {{ id: string }} props */
export function VenuePage({ id }) {
  const name = `venues/${id}`;
  const loaded = useLoaded(() => api(CATALOG, 'GetVenue', { name }), [name]);
  return html`<${Loaded} state=${loaded}>${(/** @type {VenueJson} */ venue) => html`<${Venue} id=${id} first=${venue} />`}<//>`;
}

/** @param {VenueJson} venue */
const valuesOf = ({
  displayName = '',
  city = '',
  timeZone = '',
  address = '',
  accessibility = '',
  parking = '',
  bestSeatId = '',
}) => ({
  displayName,
  city,
  timeZone,
  address,
  accessibility,
  parking,
  bestSeatId,
});

/** @param {{ id: string, first: VenueJson }} props */
function Venue({ id, first }) {
  const [venue, setVenue] = useState(first);
  const [isDeleting, setDeleting] = useState(false);
  const { name } = venue;
  const plan = useLoaded(() => api(CATALOG, 'GetVenuePlan', { name }), [name]);
  const once = useRequestId();
  const form = useEditing({
    resource: first,
    valuesOf,
    labels,
    onSaved: setVenue,
    load: () => api(CATALOG, 'GetVenue', { name }),
    store: ({ etag }, values, changed) =>
      api(CATALOG, 'UpdateVenue', { venue: { ...values, name, etag }, updateMask: changed.join(',') }),
  });
  const remove = async () => {
    await once({ name }, (request) => api(CATALOG, 'DeleteVenue', request));
    notify(v.deleted);
    navigate('/office/venues', { replace: true });
  };
  /** @param {keyof typeof labels} key */
  const field = (key) => ({ label: labels[key], ...form.field(key) });
  const seats = plan.value?.seats?.filter(({ standingArea }) => !standingArea) ?? [];
  const best = seats.find(({ seatId }) => seatId === form.values.bestSeatId);
  const setBest = form.field('bestSeatId').onChange;
  const choose = (/** @type {number} */ seat) => setBest(seats[seat]?.seatId ?? '');
  const bestSeat = html`
    <div class="field">
      <span>${labels.bestSeatId}</span>
      <p role="status">
        ${best ? describeSeats([best])[0] : v.nearestToStage}${' '}
        ${best && html`<button type="button" class="link" onClick=${() => setBest('')}>${v.noBestSeat}</button>`}
      </p>
      <small>${v.bestSeatHint}</small>
    </div>`;
  return html`
    <${PageHeader} title=${venue.displayName} back=${{ href: '/office/venues', text: e.venues }}
      text=${v.placeCount(number(venue.seatCount ?? 0))}>
      <button class="quiet danger" onClick=${() => setDeleting(true)}>${s.delete}…</button>
      <a class="button quiet" href="/office/venues/${id}/plan">${t.title}</a>
      <a class="primary" href="/office/new-event?venue=${id}"><${Icon} name="plus" />${e.newEvent}</a>
    <//>
    <div class="columns overview">
      <div><${Loaded} state=${plan}>${(/** @type {object} */ json) => html`<${VenuePlan} plan=${json} onChoose=${choose} />`}<//></div>
      <${Card} title=${v.details}>
        <${Form} action=${form.save} label=${s.save} labels=${labels}>
          <${TextField} ...${field('displayName')} required maxlength="200" />
          <${TextField} ...${field('city')} maxlength="200" />
          <${ZoneField} ...${field('timeZone')} hint=${v.zoneHint} />
          <${TextField} ...${field('address')} hint=${v.addressHint} rows=${2} maxlength="500" />
          <${TextField} ...${field('accessibility')} rows=${2} maxlength="500" />
          <${TextField} ...${field('parking')} rows=${2} maxlength="500" />
          ${seats.length > 0 && bestSeat}
          ${form.conflict}
        <//>
      <//>
    </div>
    ${
      isDeleting &&
      html`<${Confirm} title="${v.delete}: ${venue.displayName}" text=${v.deleteText} label=${s.delete} isDanger action=${remove} texts=${v.problems}
        onClose=${() => setDeleting(false)} />`
    }`;
}
