/** What has happened in a shift: its sales, cash for the safe, and notes. */
import { exactMoney, negated } from '../office/amounts.js';
import { b } from '../office/booking-words.js';
import { SCAN } from '../office/report-parts.js';
import { methodName } from '../office/report-words.js';
import { html, useMemo, useState } from '../shared/preact.js';
import { nanos } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { AmountField, TextField, useValues } from '../staff/fields.js';
import { Card, Loaded } from '../staff/layout.js';
import { Table, useWholeList } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { COUNTER } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { LedgerRecordJson, ListLedgerRecordsResponseJson, MoneyMovementJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Column, Page, Progress } from '../staff/table.js' */

/**
 * @typedef {LedgerRecordJson & MoneyMovementJson} Movement
 * @typedef {{ shift: ShiftJson, movements: Movement[], names: Record<string, string>, reload: () => void } & Progress} Details
 * @typedef {ListLedgerRecordsResponseJson & { shift?: ShiftJson }} Part only the first has the shift
 * @typedef {'toSafe' | 'fromSafe' | 'note'} EntryKind
 */

const PAGE_SIZE = 1000;

/** @type {(name: string, pageToken: string) => Promise<Page<Part>>} */
async function loadPart(name, pageToken) {
  const shift = pageToken ? undefined : await api(COUNTER, 'GetShift', { name });
  const request = { parent: name, pageSize: PAGE_SIZE, pageToken };
  const page = await api('ledger.LedgerService', 'ListShiftRecords', request, SCAN);
  return { rows: [{ ...page, shift }], nextPageToken: page.nextPageToken };
}

/** @param {Part[]} parts */
function detailsOf(parts) {
  const [{ shift }] = parts;
  const records = parts.flatMap((part) => part.records ?? []);
  const names = Object.assign({}, ...parts.map(({ displayNames }) => displayNames));
  records.sort((one, other) => Date.parse(other.createTime ?? '') - Date.parse(one.createTime ?? ''));
  const movements = records.flatMap((record) =>
    (record.money ?? []).filter((money) => money.shift).map((money) => ({ ...record, ...money })),
  );
  return { shift, movements, names };
}

/** @param {{ name: string, children: (details: Details) => Content }} props */
export function WithDetails({ name, children }) {
  const { rows, isPartial, error, reload } = useWholeList((pageToken) => loadPart(name, pageToken), [name]);
  const details = useMemo(() => rows && detailsOf(rows), [rows]);
  return html`<${Loaded} state=${{ value: details, error: details ? undefined : error, reload }}>${(/** @type {Details} */ loaded) => children({ ...loaded, isPartial, error, reload })}<//>`;
}

/** @param {Details} props */
export function ShiftSales({ movements, names, isPartial, error, reload }) {
  /** @type {Column<Movement>[]} */
  const columns = [
    {
      title: t.booking,
      cell: ({ bookingNumber, createTime, type = '', afterClose }) => html`
        ${bookingNumber ?? methodName('voucher')}<small>${when(createTime, houseZone())}</small>
        ${(type !== 'sale' || afterClose) && html`<small>${Reflect.get(b.types, type)}${afterClose && `, ${t.afterClose}`}</small>`}`,
    },
    {
      title: t.event,
      isMinor: true,
      cell: ({ event, reason }) => html`<bdi>${event?.displayName}</bdi><small><bdi>${reason}</bdi></small>`,
    },
    { title: t.clerk, isMinor: true, cell: ({ staffUser = '' }) => html`<bdi>${names[staffUser]}</bdi>` },
    {
      title: t.amount,
      kind: 'number',
      cell: ({ amount, method, reference }) =>
        html`${exactMoney(amount)}<small>${methodName(method)} <bdi>${reference}</bdi></small>`,
    },
  ];
  return html`
    <${Card} title=${t.sales}>
      <${Table} label=${t.sales} rows=${movements} ...${{ columns, isPartial, error, reload }} empty=${t.noSales} href=${(/** @type {Movement} */ { booking, voucher }) => inArea(booking ?? voucher)} />
    <//>`;
}

/** @param {Details} props */
export function ShiftEntries({ shift, names, reload }) {
  const [kind, setKind] = useState(/** @type {EntryKind | undefined} */ (undefined));
  /** @type {EntryKind[]} */
  const kinds = shift.closeTime ? ['note'] : ['toSafe', 'fromSafe', 'note'];
  /** @param {Money} cash */
  const moved = (cash) =>
    nanos(cash) < 0 ? `${t.fromSafe}: ${exactMoney(negated(cash))}` : `${t.toSafe}: ${exactMoney(cash)}`;
  return html`
    <${Card} title=${t.entries}>
      ${shift.entries?.map(
        ({ createTime, user = '', cashToSafe, note }) => html`
        <div class="shift-entry">
          ${cashToSafe && html`<b>${moved(cashToSafe)}</b>`}
          <p><bdi>${note}</bdi></p>
          <p class="hint">${when(createTime, houseZone())} · <bdi>${names[user]}</bdi></p>
        </div>`,
      )}
      <div class="cluster no-print">${kinds.map((each) => html`<button class="quiet" onClick=${() => setKind(each)}>${t[each]}…</button>`)}</div>
      ${kind && html`<${EntryDialog} ...${{ shift, kind, reload }} onClose=${() => setKind(undefined)} />`}
    <//>`;
}

/** @param {{ shift: ShiftJson, kind: EntryKind, reload: () => void, onClose: () => void }} props */
function EntryDialog({ shift: { name, openingFloat }, kind, reload, onClose }) {
  const { values, field } = useValues({ note: '', cashToSafe: /** @type {Money | undefined} */ (undefined) });
  const once = useRequestId();
  const cashToSafe = values.cashToSafe && kind === 'fromSafe' ? negated(values.cashToSafe) : values.cashToSafe;
  const add = () =>
    once({ name, note: values.note, cashToSafe }, (request) => api(COUNTER, 'AddShiftEntry', request)).then(reload);
  return html`
    <${Confirm} title=${t[kind]} label=${t.record} action=${add} onClose=${onClose} texts=${t.problems}>
      ${kind !== 'note' && html`<${AmountField} label=${t.amount} currency=${openingFloat?.currencyCode} required ...${field('cashToSafe')} />`}
      <${TextField} label=${t.note} required=${kind === 'note'} maxlength="500" ...${field('note')} />
    <//>`;
}
