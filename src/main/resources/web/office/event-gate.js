/** The tab of an event for its doors: who is inside, the conflicts, and the devices. */

import { Conflicts, UndoDialog } from '../gate/conflicts.js';
import { RENEW_MS, TicketList } from '../gate/ticket-list.js';
import { t as gate, placeOf, whenAndWhere } from '../gate/words.js';
import { newRequestId } from '../shared/ids.js';
import { useLive } from '../shared/live.js';
import { ownWords } from '../shared/own-words.js';
import { html, useMemo, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { Age } from '../staff/age.js';
import { api } from '../staff/api.js';
import { TextField } from '../staff/fields.js';
import { Card, Figures } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { s } from '../staff/words.js';
import { GateDevices } from './gate-devices.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @typedef {ReturnType<TicketList['tickets']>[number]} ListedTicket */

const ROWS = 20;

const t = ownWords({
  en: {
    inside: 'Inside',
    expected: 'Still expected',
    scans: 'Latest scans',
    search: 'Booking number, seat or gate',
    noScans: 'No scans.',
  },
  de: {
    inside: 'Im Haus',
    expected: 'Noch erwartet',
    scans: 'Letzte Scans',
    search: 'Buchungsnummer, Platz oder Eingang',
    noScans: 'Keine Scans.',
  },
});

/** @param {string} event */
function useTicketList(event) {
  const list = useMemo(() => new TicketList(event), [event]);
  const load = async () => {
    list.apply(await list.fetch(api));
    return { tickets: list.tickets(), conflicts: list.head.conflictCount ?? 0 };
  };
  return useLive(load, [list], { pauseMs: () => RENEW_MS });
}

/** @param {{ event: EventJson }} props */
export function EventGate({ event }) {
  const state = useTicketList(event.name ?? '');
  const { tickets, conflicts } = state.value ?? {};
  const inside = tickets?.filter(({ admission }) => admission);
  /** @type {(label: string, count?: number) => { label: string, value?: string }} */
  const figure = (label, count) => ({ label, value: count === undefined ? undefined : number(count) });
  const figures = [
    figure(t.inside, inside?.length),
    figure(t.expected, tickets && inside && tickets.length - inside.length),
    figure(gate.conflicts, conflicts),
  ];
  return html`
    <${Problem} error=${state.error} retry=${state.reload} />
    <${Age} ...${state} />
    <${Figures} figures=${figures} />
    <${GateDevices} event=${event} />
    <${Card} title=${gate.conflicts} text=${gate.conflictsText}>
      <${Conflicts} event=${event} send=${api} count=${conflicts ?? 0} />
    <//>
    ${(inside || !state.error) && html`<${Scans} inside=${inside} zone=${event.timeZone} />`}`;
}

/** @param {{ inside?: ListedTicket[], zone?: string }} props */
function Scans({ inside, zone }) {
  const [search, setSearch] = useState('');
  const [limit, setLimit] = useState(ROWS);
  const [undo, setUndo] = useState(/** @type {ListedTicket | undefined} */ (undefined));
  const wanted = search.trim().toLowerCase();
  const found = inside
    ?.filter(
      (each) =>
        !wanted || `${each.number} ${placeOf(each)} ${each.admission?.gate ?? ''}`.toLowerCase().includes(wanted),
    )
    .sort((a, b) => Number(b.admission?.revision) - Number(a.admission?.revision));
  /** @type {import('../staff/table.js').Column<ListedTicket>[]} */
  const columns = [
    { title: gate.scanned, cell: ({ admission }) => whenAndWhere(admission, zone) },
    { title: gate.ticket, cell: placeOf },
    { title: gate.booking, cell: (ticket) => ticket.number, isMinor: true },
    {
      title: s.actions,
      kind: 'actions',
      cell: (ticket) => html`<button class="link" onClick=${() => setUndo(ticket)}>${gate.undo}</button>`,
    },
  ];
  const request = { name: undo?.name, revision: undo?.admission?.revision };
  return html`
    <${Card} title=${t.scans}>
      <${TextField} type="search" label=${t.search} value=${search} onChange=${setSearch} />
      <${Table} label=${t.scans} rows=${found?.slice(0, limit)} columns=${columns} empty=${t.noScans}
        more=${found && found.length > limit ? () => setLimit(limit + 5 * ROWS) : undefined} />
    <//>
    ${
      undo &&
      html`<${UndoDialog} ticket=${undo} zone=${zone} onClose=${() => setUndo(undefined)}
        action=${() => api('gate.GateService', 'UndoScan', { ...request, requestId: newRequestId() })} />`
    }`;
}
