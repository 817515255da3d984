/** One customer, with all that is theirs. */

import { UnlessUnanswered } from '../counter/frame.js';
import { useSettleColumn } from '../counter/settle.js';
import { Settle } from '../counter/settle-dialog.js';
import { beginSale } from '../counter/till.js';
import { t } from '../counter/words.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded } from '../shared/store.js';
import { sum } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Badge, Card, Facts, Figures, Loaded, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { BookingBadge, bookingColumns, EventName } from './booking-parts.js';
import { b } from './booking-words.js';
import { EditDialog, EndLinksDialog, GiveBackDialog, MergeDialog, UndoMergeDialog } from './customer-dialogs.js';
import {
  CUSTOMERS,
  CustomerBadges,
  CustomerSummary,
  customerPath,
  nameOfCustomer,
  OtherAddress,
} from './customer-field.js';
import { Refusals } from './customer-refusals.js';
import { c } from './customer-words.js';
import { FoundOrders } from './order-parts.js';
import { o } from './order-words.js';
import { EraseDialog, ErasureResult, ExportDialog } from './person-dialogs.js';
import { SCAN } from './report-parts.js';
import {
  byPurchase,
  foldSubscriptions,
  rowPath,
  subscriptionActions,
  useSubscriptionCell,
} from './subscription-rows.js';

/** @import { CustomerBookingJson, CustomerFileJson, CustomerRecordJson as Customer, ErasureJson } from '@api/customer/v1/customer_service_pb.js' */
/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Column } from '../staff/table.js' */

const back = () => ({ href: inArea('customers'), text: c.customers });

/** @param {{ id: string }} props */
export const CustomerPage = ({ id }) => html`<${UnlessUnanswered}><${Page} key=${id} name="users/${id}" /><//>`;

/** @param {{ name: string }} props */
function Page({ name }) {
  const state = useLoaded(() => api(CUSTOMERS, 'GetCustomer', { name }, SCAN), []);
  const [erasure, setErasure] = useState(/** @type {ErasureJson | undefined} */ (undefined));
  const mergedInto = state.value?.customer?.mergedInto;
  useLayoutEffect(() => {
    if (mergedInto) navigate(customerPath(mergedInto), { replace: true });
  }, [mergedInto]);
  if (erasure) return html`<${PageHeader} title=${c.erased} back=${back()} /><${ErasureResult} ...${erasure} />`;
  if (state.error) {
    return html`<${PageHeader} title=${c.customer} back=${back()} /><${Problem} error=${state.error} retry=${state.reload} texts=${c.problems} />`;
  }
  /** @param {Customer} changed a new one, if this was a guest */
  const onDone = (changed) =>
    changed.name === name ? state.reload() : navigate(customerPath(changed.name), { replace: true });
  return html`
    <${Loaded} state=${mergedInto ? {} : state}>${(/** @type {CustomerFileJson} */ file) => html`<${CustomerFile} file=${file} onDone=${onDone} onErased=${setErasure} />`}<//>`;
}

/** @param {Money[]} amounts */
function sums(amounts) {
  const currencies = [...new Set(amounts.map(({ currencyCode }) => currencyCode))];
  return (
    currencies.map((code) => exactMoney(sum(amounts.filter((each) => each.currencyCode === code)))).join(', ') || '–'
  );
}

/** @param {{ file: CustomerFileJson, onDone: (customer: Customer) => void, onErased: (erasure: ErasureJson) => void }} props */
function CustomerFile({ file, onDone, onErased }) {
  const { customer = {}, bookings = [], orders, vouchers = [], unpaid = [], owed = [], donated = [] } = file;
  const [dialog, setDialog] = useState(/** @type {Content} */ (null));
  const props = { customer, onDone, onClose: () => setDialog(null) };
  const similar = useSimilar(customer.name);
  const accounts = [customer, ...(file.merged ?? [])].filter((each) => each.account);
  const rows = foldSubscriptions(bookings);
  const open = rows.filter(({ booking }) => booking?.state === 'STATE_RESERVED' || booking?.balance?.toSettle);
  const others = rows.filter((row) => !open.includes(row));
  const hasBill = open.some(({ booking }) => booking?.state === 'STATE_RESERVED');
  /** @param {string} text */
  const onSettled = (text) => {
    notify(text);
    onDone(customer);
  };
  const settle = () =>
    setDialog(html`<${Settle} bill="${customer.name}/bill" onDone=${onSettled} onClose=${props.onClose} />`);
  const figures = [
    { label: c.unpaid, value: sums(unpaid) },
    { label: c.owed, value: sums(owed) },
    {
      label: c.credit,
      value: sums(vouchers.flatMap(({ balance, expired }) => (balance && !expired ? [balance] : []))),
    },
    { label: c.donated, value: sums(donated) },
  ];
  return html`
    <${PageHeader} title=${nameOfCustomer(customer)} back=${back()}
      badge=${html`<${CustomerBadges} ...${customer} />`}>
      ${hasBill && html`<button class="primary" name="settle" onClick=${settle}>${t.settle}</button>`}
      ${hasRole('BOX_OFFICE') && customer.hasProfile && html`<button class="quiet" onClick=${() => beginSale(customer)}>${t.newSale}</button>`}
      ${hasRole('BOX_OFFICE') && html`<button class="quiet" onClick=${() => setDialog(html`<${EditDialog} ...${props} file=${file} />`)}>${c.edit}</button>`}
      ${hasRole('BOX_OFFICE') && html`<button class="quiet" name="endLinks" onClick=${() => setDialog(html`<${EndLinksDialog} ...${props} file=${file} />`)}>${c.endLinks}</button>`}
      ${hasRole('OPERATOR') && accounts.map((account) => html`<button class="quiet" name="giveBack" onClick=${() => setDialog(html`<${GiveBackDialog} ...${props} customer=${account} onDone=${() => onDone(customer)} />`)}>${c.giveBack}${accounts.length > 1 && `: ${account.email}`}</button>`)}
      <button class="quiet" onClick=${() => setDialog(html`<${ExportDialog} ...${props} />`)}>${c.export}</button>
      ${hasRole('OPERATOR') && html`<button class="quiet" onClick=${() => setDialog(html`<${EraseDialog} ...${props} onDone=${onErased} />`)}>${c.erase}</button>`}
    <//>
    <div class="stack">
      <${Contact} ...${file} />
      <${Figures} figures=${figures} />
      <${FurtherRecords} own=${[customer, ...(file.merged ?? [])]} similar=${similar.value?.customers} />
      ${file.incomplete && html`<p class="hint">${c.incomplete}</p>`}
      ${open.length > 0 && html`<${Bookings} title=${c.open} rows=${open} email=${customer.email} reload=${() => onDone(customer)} />`}
      ${(others.length > 0 || open.length === 0) && html`<${Bookings} title=${b.bookings} rows=${others} email=${customer.email} />`}
      ${orders && html`<${Card} title=${o.orders}><${FoundOrders} orders=${orders} email=${customer.email} /><//>`}
      ${vouchers.length > 0 && html`<${Vouchers} vouchers=${vouchers} />`}
      <${Refusals} name=${customer.name} />
      <${Duplicates} ...${file} similar=${similar} onDone=${onDone}
        onMerge=${(/** @type {Customer=} */ other) => setDialog(html`<${MergeDialog} ...${props} other=${other} />`)} />
      ${!hasRole('OPERATOR') && html`<p class="hint">${c.onlyOperator}</p>`}
    </div>
    ${dialog}`;
}

/** @param {string} [name] */
const useSimilar = (name) => useLoaded(() => api(CUSTOMERS, 'SearchCustomers', { similarTo: name }, SCAN), [name]);

/** Each purchase of a guest can be a record of its own. @param {{ own: Customer[], similar?: Customer[] }} props */
function FurtherRecords({ own, similar = [] }) {
  const further = similar.filter(({ email }) => email && own.some((each) => each.email === email));
  const links = further.map(
    (each) => html`<p><a href=${customerPath(each.name)}><${CustomerSummary} customer=${each} /></a></p>`,
  );
  return (
    links.length > 0 && html`<div class="note" data-tone="question"><strong>${c.furtherRecords}</strong>${links}</div>`
  );
}

/** @param {CustomerFileJson} props */
function Contact({ customer = {}, merged = [], subscriptions, waitingFor, newsletterEmails }) {
  const lines = (text = '') => text && html`<bdi class="customer-lines">${text}</bdi>`;
  const numbers = new Set([customer, ...merged].map((each) => each.customerNumber));
  const formerEmails = [customer, ...merged].flatMap((each) => each.formerEmails ?? []);
  const subscribed = subscriptions?.map(({ series, displayName, dateCount = 0 }) => {
    const title = html`<bdi>${displayName || c.subscription}</bdi>`;
    return html`<p>${displayName && hasRole('BOX_OFFICE') ? html`<a href="/office/${series}">${title}</a>` : title} · ${c.dates(dateCount)}</p>`;
  });
  const rows = [
    [c.customerNumber, lines([...numbers].filter(Boolean).join(', '))],
    [c.address, lines(customer.postalAddress)],
    [c.telephone, lines(customer.telephone)],
    [
      c.email,
      customer.email &&
        html`${lines(customer.email)}${customer.unprovedAddress && html`<p class="hint">${c.unprovedText}</p>`}`,
    ],
    [c.formerEmails, lines([...new Set(formerEmails)].filter((each) => each !== customer.email).join(', '))],
    [c.note, lines(customer.note)],
    [c.subscriptions, subscribed],
    [
      c.waitingFor,
      waitingFor?.map(
        (event) => html`<p><bdi>${event.displayName}</bdi> · ${when(event.startTime, event.timeZone)}</p>`,
      ),
    ],
    [c.newsletter, newsletterEmails?.join(', ')],
    [c.since, when(customer.createTime, houseZone())],
  ];
  return html`<${Card} title=${c.contact}><${Facts} rows=${rows} /><//>`;
}

/** @param {{ title: string, rows: (CustomerBookingJson & { dateCount?: number })[], email?: string, reload?: () => void }} props with the customer's address */
function Bookings({ title, rows, email, reload = () => {} }) {
  const settle = useSettleColumn(reload);
  const { number, total } = bookingColumns();
  const subscriptionCell = useSubscriptionCell(rows);
  // A purchase's sums stand in only one of its rows.
  const firstRows = byPurchase(rows, (row) => row.booking).map(([first]) => first);
  // The button at the top settles the reservations.
  const sold = firstRows.filter(({ booking }) => booking?.balance?.toSettle && booking.state !== 'STATE_RESERVED');
  /** @type {Column<(typeof rows)[number]> | false} */
  const settling = sold.length > 0 && {
    ...settle.column,
    cell: (row) => sold.includes(row) && settle.column.cell(row),
  };
  /** @type {Column<(typeof rows)[number]>[]} */
  const columns = [
    {
      title: b.event,
      cell: (row) => (row.dateCount ? subscriptionCell(row) : html`<${EventName} event=${row.event} />`),
    },
    { ...number, isMinor: true, cell: (row) => !row.dateCount && number.cell(row) },
    { title: b.tickets, kind: 'number', isMinor: true, cell: ({ booking }) => booking?.seats?.length },
    total,
    {
      title: b.state,
      cell: (row) => {
        const { booking = {}, buyerDisplayName } = row;
        const balance = firstRows.includes(row) ? booking.balance : undefined;
        return html`
        ${booking.received ? html`<${Badge}>${c.received}<//>` : html`<${BookingBadge} booking=${booking} />`}
        ${balance?.toPay && html`<small>${c.unpaid}: ${exactMoney(balance.toPay)}</small>`}
        ${balance?.owed && html`<small>${c.owed}: ${exactMoney(balance.owed)}</small>`}
        <${OtherAddress} email=${row.email} usual=${email} />
        ${buyerDisplayName && booking.receipts && html`<small>${booking.receipts[0].number} · <bdi>${c.invoiceTo(buyerDisplayName)}</bdi></small>`}`;
      },
    },
  ];
  return html`
    <${Card} title=${title}>
      <${Table} label=${title} rows=${rows} columns=${[...columns, subscriptionActions(rows), settling]} empty=${c.noBookings} href=${rowPath} />
    <//>
    ${settle.dialog}`;
}

/** @param {{ vouchers: VoucherJson[] }} props */
function Vouchers({ vouchers }) {
  /** @type {Column<VoucherJson>[]} */
  const columns = [
    { title: c.vouchers, cell: ({ number = 0 }) => c.voucher(number) },
    { title: b.booked, isMinor: true, cell: ({ createTime }) => when(createTime, houseZone()) },
    { title: c.value, kind: 'number', cell: ({ initial }) => exactMoney(initial) },
    { title: c.balance, kind: 'number', cell: ({ balance }) => exactMoney(balance) },
  ];
  return html`
    <${Card} title=${c.vouchers}>
      <${Table} label=${c.vouchers} rows=${vouchers} columns=${columns} href=${(/** @type {VoucherJson} */ { name }) => inArea(name)} />
    <//>`;
}

/** @param {CustomerFileJson & { similar: ReturnType<typeof useSimilar>, onDone: (customer: Customer) => void, onMerge: (other?: Customer) => void }} props */
function Duplicates({ customer = {}, merged, similar, onDone, onMerge }) {
  const [leaving, setLeaving] = useState(/** @type {Customer | undefined} */ (undefined));
  const mayMerge = hasRole('BOX_OFFICE');
  /** @type {(label: string, action: (other: Customer) => unknown) => (Column<Customer> | false)[]} */
  const columns = (label, action) => [
    { title: c.name, cell: (other) => html`<${CustomerSummary} customer=${other} />` },
    mayMerge && {
      title: label,
      kind: 'actions',
      cell: (other) => html`<button class="link" onClick=${() => action(other)}>${label}</button>`,
    },
  ];
  return html`
    ${
      merged &&
      html`
      <${Card} title=${c.merged}>
        <${Table} label=${c.merged} rows=${merged} columns=${columns(c.undo, setLeaving)} />
        ${leaving && html`<${UndoMergeDialog} other=${leaving} ...${{ customer, onDone }} onClose=${() => setLeaving(undefined)} />`}
      <//>`
    }
    <${Card} title=${c.similar} text=${similar.value?.customers && c.similarText}
      actions=${mayMerge && html`<button class="link" onClick=${() => onMerge()}>${c.another}</button>`}>
      <${Table} label=${c.similar} rows=${similar.value && (similar.value.customers ?? [])} error=${similar.error} reload=${similar.reload}
        columns=${columns(c.merge, onMerge)} empty=${c.noneSimilar} href=${(/** @type {Customer} */ other) => customerPath(other.name)} />
    <//>`;
}
