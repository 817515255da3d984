/** The bookings and orders that one balance covers, each with its show, date and state. */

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
  en: { title: 'The whole purchase', text: 'The sums above cover all of this.', here: 'This page' },
  de: { title: 'Der ganze Kauf', text: 'Die Beträge oben umfassen all dies.', here: 'Diese Seite' },
});

/** @param {Member} member */
const showOf = ({ name, eventDisplayName: displayName, startTime, timeZone = houseZone() }) =>
  !isOrder(name) && html`<${EventName} event=${{ displayName, startTime, timeZone }} />`;

/**
 * Shows nothing if the page lists all members itself.
 *
 * @param {{ balance?: Balance, own?: string, shown?: (string | undefined)[] }} props `own` is the page's member, and `shown` are the others that it lists
 */
export function PurchaseMembers({ balance: { members = [] } = {}, own, shown = [] }) {
  if (members.every(({ name }) => name === own || shown.includes(name))) return null;
  /** @type {Column<Member>[]} */
  const columns = [
    {
      title: b.number,
      cell: (member) =>
        html`${isOrder(member.name) ? titleOf(member) : html`<span class="booking-number">${member.number}</span>`}${member.name === own && html`<small>${t.here}</small>`}`,
    },
    { title: b.event, cell: showOf },
    { title: b.tickets, kind: 'number', isMinor: true, cell: ({ ticketCount }) => ticketCount },
    { title: b.state, cell: ({ status }) => status && html`<${Badge}>${Reflect.get(b.statuses, status)}<//>` },
  ];
  return html`
    <${Card} title=${t.title} text=${t.text}>
      <${Table} label=${t.title} rows=${members} columns=${columns} href=${(/** @type {Member} */ { name }) => (name === own ? undefined : inArea(name))} />
    <//>`;
}
