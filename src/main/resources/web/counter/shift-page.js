/** The shift of this till with its count and the shifts before it, and the page of any one shift. */
import { exactMoney } from '../office/amounts.js';
import { html } from '../shared/preact.js';
import { dateAndTime } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Card, Facts, PageHeader } from '../staff/layout.js';
import { Table, usePaged } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { PaperField } from './print.js';
import { CloseShift, sumsOf } from './shift.js';
import { ShiftEntries, ShiftSales, WithDetails } from './shift-details.js';
import { COUNTER, counterPath, nameOfTill, numberOf, ownTill } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Column } from '../staff/table.js' */
/** @import { Details } from './shift-details.js' */

export const ShiftPage = () => html`
  <${CounterFrame} title=${t.shift}>${(/** @type {ShiftJson} */ shift, /** @type {() => void} */ reload) => html`
    <${WithDetails} name=${shift.name}>${(/** @type {Details} */ details) => html`
      <${CloseShift} shift=${shift} onClosed=${reload}><div class="stack"><${ShiftEntries} ...${details} /><${Card}><${PaperField} /><//></div><//>
      <${ShiftSales} ...${details} />`}
    <//>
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
    {
      title: t.difference,
      kind: 'number',
      cell: ({ difference, lateCash, remainingDifference = difference }) =>
        html`${exactMoney(remainingDifference)}${lateCash && html`<small>${t.atCount(exactMoney(difference))}</small>`}`,
    },
  ];
  return html`<${Card} title=${t.earlier}><${Table} label=${t.earlier} columns=${columns} href=${counterPath} ...${earlier} /><//>`;
}

/** @param {{ till: string, number: string }} props it is laid out for the paper that it is printed on, also a roll */
export const OneShiftPage = ({ till, number }) =>
  html`<${WithDetails} name="tills/${till}/shifts/${number}">${(/** @type {Details} */ details) => html`<${OneShift} ...${details} />`}<//>`;

/** @param {Details} details */
function OneShift(details) {
  const { shift, names } = details;
  /** @type {(time?: string, user?: string) => string | undefined} */
  const signed = (time, user = '') => time && [dateAndTime(time, houseZone()), names[user]].filter(Boolean).join(' · ');
  return html`
    <div class="stack shift-report">
      <${PageHeader} title=${t.atTill(nameOfTill(shift), numberOf(shift))}>
        <button class="quiet no-print" aria-keyshortcuts="P" disabled=${details.isPartial} onClick=${() => print()}>${t.print}</button>
      <//>
      <div class="counter-pair">
        <${Card}>
          <${Facts} rows=${[[t.opened, signed(shift.openTime, shift.openUser)], [t.closed, signed(shift.closeTime, shift.closeUser)]]} />
          ${shift.closeTime ? html`<${Facts} kind="sums" rows=${sumsOf(shift)} />` : html`<p class="hint">${t.blind}</p>`}
        <//>
        <${ShiftEntries} ...${details} />
      </div>
      <${ShiftSales} ...${details} />
    </div>`;
}
