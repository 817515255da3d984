/** The shift of this till with its count, and the shifts before it. */
import { exactMoney } from '../office/amounts.js';
import { html } from '../shared/preact.js';
import { api } from '../staff/api.js';
import { Card } from '../staff/layout.js';
import { Table, usePaged } from '../staff/table.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { CloseShift } from './shift.js';
import { COUNTER, numberOf, ownTill } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

export const ShiftPage = () => html`
  <${CounterFrame} title=${t.shift}>${(/** @type {ShiftJson} */ shift, /** @type {() => void} */ reload) => html`
    <${CloseShift} shift=${shift} onClosed=${reload} />
    ${numberOf(shift) > 1 && html`<${EarlierShifts} />`}`}
  <//>`;

function EarlierShifts() {
  const earlier = usePaged(async (pageToken) => {
    const { shifts = [], nextPageToken } = await api(COUNTER, 'ListShifts', {
      parent: `tills/${ownTill()}`,
      pageSize: 10,
      pageToken,
    });
    return { rows: shifts.filter(({ closeTime }) => closeTime), nextPageToken };
  }, []);
  /** @type {Column<ShiftJson>[]} */
  const columns = [
    { title: t.shift, cell: numberOf },
    { title: t.closed, cell: ({ closeTime }) => when(closeTime) },
    { title: t.expected, kind: 'number', isMinor: true, cell: ({ expectedCash }) => exactMoney(expectedCash) },
    { title: t.counted, kind: 'number', isMinor: true, cell: ({ countedCash }) => exactMoney(countedCash) },
    { title: t.difference, kind: 'number', cell: ({ difference }) => exactMoney(difference) },
  ];
  return html`<${Card} title=${t.earlier}><${Table} label=${t.earlier} columns=${columns} ...${earlier} /><//>`;
}
