/** What the gate and the office both show: the conflicts, and the question before a scan is undone. */
import { html, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { Confirm } from '../staff/dialog.js';
import { notify } from '../staff/notice.js';
import { Table, usePaged } from '../staff/table.js';
import { explain, placeOf, t, whenAndWhere } from './words.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { GateTicketJson, ScanConflictJson } from '@api/gate/v1/gate_service_pb.js' */
/** @import { call } from '../shared/rpc.js' */

/** @param {{ event: EventJson, send: typeof call, count?: number }} props it loads again when `count` changes */
export function Conflicts({ event: { name: parent, timeZone }, send, count }) {
  const [warning, setWarning] = useState('');
  const conflicts = usePaged(
    async (pageToken) => {
      const page = await send('gate.GateService', 'ListScanConflicts', { parent, pageToken });
      const unlisted = page.unlistedCount && t.unlisted(number(page.unlistedCount));
      setWarning([page.full && t.listFull, unlisted].filter(Boolean).join(' '));
      return { rows: page.conflicts, nextPageToken: page.nextPageToken };
    },
    [parent, count],
  );
  /** @type {import('../staff/table.js').Column<ScanConflictJson>[]} */
  const columns = [
    { title: t.scanned, cell: ({ admission }) => whenAndWhere(admission, timeZone) },
    {
      title: t.ticket,
      cell: ({ ticket, bookingNumber }) => html`${placeOf(ticket)}<br /><small>${bookingNumber}</small>`,
    },
    {
      title: t.problem,
      cell: (conflict) => {
        const [title, text] = explain(conflict, timeZone);
        return html`${title}<br /><small>${conflict.ticket?.admission && text}</small>`;
      },
    },
  ];
  return html`
    ${warning && html`<p class="gate-warning">${warning}</p>`}
    <div class="gate-table"><${Table} label=${t.conflicts} ...${conflicts} columns=${columns} empty=${t.noConflicts} /></div>`;
}

/** @param {{ ticket: GateTicketJson, zone?: string, action: () => Promise<unknown>, onClose: () => void }} props */
export const UndoDialog = ({ ticket, zone, action, onClose }) => html`
  <${Confirm} title=${t.undoTitle} text=${t.undoText} label=${t.undo} onClose=${onClose}
    texts=${{ ETAG_MISMATCH: t.otherScan }}
    sums=${[[t.ticket, placeOf(ticket)], ticket.admission && [t.scanned, whenAndWhere(ticket.admission, zone)]]}
    action=${() => action().then(() => notify(t.undone))} />`;
