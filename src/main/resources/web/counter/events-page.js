/** Chooses the event to sell. */

import { useEvents } from '../office/catalog.js';
import { CustomerField } from '../office/customer-field.js';
import { html, useMemo, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { serverNow } from '../shared/rpc.js';
import { matches } from '../shared/spelling.js';
import { useStore } from '../shared/store.js';
import { number } from '../shared/words.js';
import { EventBadge } from '../staff/event-frame.js';
import { TextField } from '../staff/fields.js';
import { useFirstControl } from '../staff/first-control.js';
import { useEscape } from '../staff/keyboard.js';
import { TimingBadge } from '../staff/performance.js';
import { Table } from '../staff/table.js';
import { nextFirst, timingOf } from '../staff/timing.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { caller, clearSale, counterPath, useSaleKey } from './till.js';
import { t } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** Latecomers still buy, also for an event that lasts all day. */
const LISTED_AFTER_START_MS = 12 * 3_600_000;

/** @param {EventJson} event */
const isSold = ({ state, startTime = '' }) =>
  state !== 'STATE_DRAFT' && state !== 'STATE_CANCELLED' && Date.parse(startTime) + LISTED_AFTER_START_MS > serverNow();

/** Lists the events that the counter sells, the most likely one first. */
export function useOffered() {
  const { rows, isPartial, error, reload } = useEvents(LISTED_AFTER_START_MS);
  return { rows: useMemo(() => rows && nextFirst(rows.filter(isSold), serverNow()), [rows]), isPartial, error, reload };
}

export const CounterEventsPage = () => html`<${CounterFrame} title=${t.sell}>${() => html`<${LiveEvents} />`}<//>`;

function LiveEvents() {
  useEscape(clearSale);
  return html`<${Events} key=${useSaleKey()} events=${useOffered()} />`;
}

/** @param {{ events: ReturnType<typeof useOffered> }} props */
function Events({ events }) {
  const [text, setText] = useState('');
  const customer = useStore(caller);
  const { ref } = useFirstControl();
  const rows = events.rows?.filter((event) =>
    matches(text, event.displayName, event.venueDisplayName, when(event.startTime, event.timeZone)),
  );
  /** @param {Event} submit */
  const takeFirst = (submit) => {
    submit.preventDefault();
    if (rows?.[0] && !events.isPartial) navigate(counterPath(rows[0]));
  };
  /** @type {Column<EventJson>[]} */
  const columns = [
    { title: t.event, cell: (event) => html`<bdi>${event.displayName}</bdi>` },
    {
      title: t.start,
      cell: (event) =>
        html`${when(event.startTime, event.timeZone)} ${timingOf(event, serverNow()) !== 'later' && html`<${TimingBadge} event=${event} />`}`,
    },
    { title: t.sell, isMinor: true, cell: (event) => html`<${EventBadge} event=${event} />` },
    { title: t.free, kind: 'number', cell: (event) => number(event.freeSeatCount ?? 0) },
  ];
  return html`
    <div class="counter-find">
      <details open=${Boolean(customer)}><summary>${t.forCustomer}</summary><${CustomerField} value=${customer ?? undefined} onChange=${caller.set} /></details>
    </div>
    <form class="counter-find" ref=${ref} onSubmit=${takeFirst}>
      <${TextField} label=${t.findEvent} name="event" type="search" value=${text} onChange=${setText} />
    </form>
    <${Table} label=${t.event} columns=${columns} ...${events} rows=${rows} isFiltered=${text.trim() !== ''} href=${counterPath} empty=${t.noEvents} />`;
}
