/** The further bookings and orders that a page's balance covers, each with its show, date and state. */

import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { inArea } from '../staff/area.js';
import { Badge, Card } from '../staff/layout.js';
import { Table } from '../staff/table.js';
import { houseZone } from '../staff/words.js';
import { titleOf } from './balance-parts.js';
import { EventName, isOrder } from './booking-parts.js';
import { b } from './booking-words.js';

/** @import { PurchaseBalance_MemberJson as Member, PurchaseBalanceJson as Balance } from '@api/booking/v1/balance_pb.js' */
/** @import { Column } from '../staff/table.js' */

const t = ownWords({
  en: { title: 'Rest of the purchase', text: 'The sums above cover this too.' },
  de: { title: 'Rest des Kaufs', text: 'Die Beträge oben umfassen auch dies.' },
});

/** @param {Member} member */
const showOf = ({ name, eventDisplayName: displayName, startTime, timeZone = houseZone() }) =>
  !isOrder(name) && html`<${EventName} event=${{ displayName, startTime, timeZone }} />`;

/** @param {{ balance?: Balance, shown: (string | undefined)[] }} props `shown` are the members that the page has elsewhere */
export function PurchaseMembers({ balance: { members = [] } = {}, shown }) {
  const rest = members.filter(({ name }) => !shown.includes(name));
  if (rest.length === 0) return null;
  /** @type {Column<Member>[]} */
  const columns = [
    {
      title: b.number,
      cell: (member) =>
        isOrder(member.name) ? titleOf(member) : html`<span class="booking-number">${member.number}</span>`,
    },
    { title: b.event, cell: showOf },
    { title: b.tickets, kind: 'number', isMinor: true, cell: ({ ticketCount }) => ticketCount },
    { title: b.state, cell: ({ status }) => status && html`<${Badge}>${Reflect.get(b.statuses, status)}<//>` },
  ];
  return html`
    <${Card} title=${t.title} text=${t.text}>
      <${Table} label=${t.title} rows=${rest} columns=${columns} href=${(/** @type {Member} */ { name }) => inArea(name)} />
    <//>`;
}
