/** A period in debit and credit. */
import { html, useEffect, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, isFree, nanos, number } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { Dialog } from '../staff/dialog.js';
import { Form, TextField, useValues } from '../staff/fields.js';
import { Card, Empty, Loaded } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { s } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { Downloads } from './downloads.js';
import { ReportsHeader, usePeriod } from './report-choice.js';
import { daysText, today } from './report-days.js';
import { EndsHint, REPORTS, SCAN } from './report-parts.js';
import { ShiftsCard } from './report-shifts.js';
import { t as reportWords } from './report-words.js';
import { t } from './statement-words.js';

/** @import { HouseJson } from '@api/house/v1/house_service_pb.js' */
/** @import { AccountBalanceJson, CurrencyStatementJson, DayRangeJson, GetStatementRequestJson, StatementJson } from '@api/report/v1/report_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {AccountBalanceJson & { isPart?: boolean }} Row */

const HOUSE = 'house.HouseService';
const NUMBER = String.raw`\s*[\p{L}\p{N}][\p{L}\p{N}.:_\/\-]*\s*`;

/** @param {AccountBalanceJson} row */
function partName({ account, part = '', displayName }) {
  if (account === 'cash') return displayName ?? part;
  return Reflect.get(t.parts, part) ?? `${number(part)} %`;
}

/** @param {AccountBalanceJson} row */
const fullName = (row) =>
  `${Reflect.get(t.accounts, row.account ?? '') ?? row.account}${row.part ? `: ${partName(row)}` : ''}`;

export function StatementPage() {
  const { days, isValid, fields, text } = usePeriod('month');
  // Performances that are still to come have earned nothing yet.
  const isRunning = (days.firstDay ?? '') <= today() && (days.lastDay ?? '') > today();
  const asked = isRunning ? { ...days, lastDay: today() } : days;
  return html`
    <${ReportsHeader} tab="statement" text=${(isValid && daysText(asked)) || text} />
    <div class="report-choice">${fields}</div>
    ${isValid ? html`<${Statement} key=${JSON.stringify(asked)} days=${asked} />` : html`<${Empty} text=${reportWords.badPeriod} />`}`;
}

/**
 * Asks again while the node prepares its books. The node holds each such answer back for a second.
 *
 * @param {DayRangeJson} days
 */
function useStatement(days) {
  const state = useLoaded(() => api(REPORTS, 'GetStatement', { days, allowPreparing: true }, SCAN), []);
  const [lastPercent, setLastPercent] = useState(/** @type {number | undefined} */ (undefined));
  const percent = state.value?.preparingPercent;
  useEffect(() => {
    if (!state.value && !state.error) return;
    setLastPercent(percent);
    if (percent !== undefined) state.reload();
  }, [state.value, state.error]);
  return { state, percent: state.value || state.error ? percent : lastPercent };
}

/** @param {{ days: DayRangeJson }} props */
function Statement({ days }) {
  const { state, percent } = useStatement(days);
  const [isEditing, setEditing] = useState(false);
  const onSaved = () => {
    notify(t.saved);
    setEditing(false);
    state.reload();
  };
  // The request has days, zone and ends, so the files have the figures that are on the screen.
  /** @param {StatementJson} statement */
  const show = ({ currencies = [], ...request }) => html`
    ${currencies.length === 0 && html`<${Empty} text=${t.nothing} />`}
    ${currencies.map((each) => html`<${Balances} statement=${each} request=${request} />`)}
    <div class="screen-only">
      <${Card} title=${t.postings} text=${t.postingsText} actions=${html`
        ${hasRole('FINANCE', 'ORGANIZER') && html`<button class="quiet" onClick=${() => setEditing(true)}>${t.numbers}</button>`}
        <${Downloads} what=${t.postings} request=${{ postings: request }} />`} />
    </div>
    ${hasRole('BOX_OFFICE', 'FINANCE') && html`<${ShiftsCard} days=${days} />`}
    <${EndsHint} ...${request} />
    ${isEditing && html`<${NumbersDialog} ...${{ currencies, onSaved }} onClose=${() => setEditing(false)} />`}`;
  if (percent === undefined) return html`<${Loaded} state=${state}>${show}<//>`;
  return html`
    <div role="status">
      <${Empty} title=${t.preparing} text=${t.preparingText}>
        <progress max="100" value=${percent} aria-label=${t.preparing}></progress>
      <//>
    </div>`;
}

/** @param {Money} [amount] */
const balance = (amount) =>
  html`${exactMoney(nanos(amount) < 0 ? difference({ currencyCode: amount?.currencyCode }, amount) : amount)}
    <span class="side">${!isFree(amount) && (nanos(amount) > 0 ? t.inDebit : t.inCredit)}</span>`;

/** @param {{ statement: CurrencyStatementJson, request: GetStatementRequestJson }} props */
function Balances({ statement, request }) {
  const { accounts = [], currencyCode, turnover, balances, openDisputes, pendingRefunds, expiredVouchers } = statement;
  /** @type {Row[]} */
  const rows = accounts.flatMap((whole) =>
    whole.parts?.length === 1
      ? whole.parts
      : [whole, ...(whole.parts ?? []).map((each) => ({ ...each, isPart: true }))],
  );
  /** @type {(cell: (row: Row) => unknown) => Column<Row>['cell']} */
  const styled = (cell) => (row) => html`<span class=${row.isPart && 'account-part'}>${cell(row)}</span>`;
  /** @type {(side: 'debit' | 'credit') => Column<Row>} */
  const movement = (side) => ({
    title: t[side],
    kind: 'number',
    isMinor: true,
    cell: styled((row) => !isFree(row[side]) && exactMoney(row[side])),
    total: exactMoney(turnover),
  });
  /** @type {Column<Row>[]} */
  const columns = [
    {
      title: t.account,
      cell: styled(
        (row) => html`<bdi>${row.isPart ? partName(row) : fullName(row)}</bdi> <bdi class="hint">${row.number}</bdi>`,
      ),
      total: t.eachSide,
    },
    { title: t.opening, kind: 'number', isMinor: true, cell: styled((row) => balance(row.opening)) },
    movement('debit'),
    movement('credit'),
    {
      title: t.closing,
      kind: 'number',
      cell: styled((row) => balance(row.closing)),
      total: html`${exactMoney(balances)}<span class="side"></span>`,
    },
  ];
  return html`
    <div class="statement">
      <${Card} title="${t.statement}, ${currencyCode}" actions=${html`<${Downloads} what=${t.statement} request=${{ statement: request }} />`}>
        <${Table} label="${t.statement}, ${currencyCode}" rows=${rows} columns=${columns} />
        ${!isFree(openDisputes) && html`<p>${t.openDisputes}: <b>${exactMoney(openDisputes)}</b></p>`}
        ${!isFree(pendingRefunds) && html`<p>${t.pendingRefunds}: <b>${exactMoney(pendingRefunds)}</b></p>`}
        ${!isFree(expiredVouchers) && html`<p>${t.expiredVouchers}: <b>${exactMoney(expiredVouchers)}</b></p>`}
        <p class="hint">${t.transit}</p>
      <//>
    </div>`;
}

/** @typedef {{ currencies: CurrencyStatementJson[], onSaved: () => void, onClose: () => void }} NumbersProps */

/** @param {NumbersProps} props */
function NumbersDialog(props) {
  const state = useLoaded(() => api(HOUSE, 'GetHouse', { omitTexts: true }), []);
  return html`
    <${Dialog} title=${t.numbers} onClose=${props.onClose} isWide>
      <${Loaded} state=${state}>${(/** @type {HouseJson} */ house) => html`<${NumbersForm} ...${props} house=${house} />`}<//>
    <//>`;
}

/** @param {NumbersProps & { house: HouseJson }} props has a field for each account, and for the parts that are known */
function NumbersForm({ house: { accountNumbers = '', etag }, currencies, onSaved, onClose }) {
  /** @type {Record<string, string>} */
  const stored = Object.fromEntries(accountNumbers.split(' ').flatMap((entry) => (entry ? [entry.split('=')] : [])));
  const { values, field } = useValues(stored);
  const posted = currencies.flatMap(({ accounts = [] }) => accounts.flatMap(({ parts = [] }) => parts));
  const numbered = Object.keys(stored).map((id) => ({ account: id.split(':')[0], part: id.split(':')[1] }));
  const known = Object.keys(t.accounts).flatMap((account) => [
    { account, part: '' },
    ...[...numbered, ...posted].filter((each) => each.account === account),
  ]);
  const labels = new Map(known.map((row) => [row.part ? `${row.account}:${row.part}` : row.account, fullName(row)]));
  const save = async () => {
    const entries = Object.entries(values).flatMap(([id, typed]) => (typed.trim() ? `${id}=${typed.trim()}` : []));
    await api(HOUSE, 'UpdateHouse', {
      house: { accountNumbers: entries.join(' '), etag },
      updateMask: 'accountNumbers',
    });
    onSaved();
  };
  return html`
    <${Form} action=${save} label=${s.save} onCancel=${onClose} labels=${{ accountNumbers: t.numbers }}>
      <p>${t.numbersText}</p>
      <div class="account-numbers">
        ${[...labels].map(([id = '', label]) => html`<${TextField} key=${id} label=${label} maxlength="40" pattern=${NUMBER} title=${t.badNumber} ...${field(id)} />`)}
      </div>
    <//>`;
}
