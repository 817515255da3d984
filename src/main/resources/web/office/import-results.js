/** The sums of an import of tickets by event, and the lines that it cannot take. */
import { html, useState } from '../shared/preact.js';
import { number, sum } from '../shared/words.js';
import { hasRole } from '../staff/api.js';
import { Badge, Card } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { customerPath } from './customer-field.js';
import { t } from './import-words.js';

/** @import { ImportTicketsResponseJson, LineProblemJson } from '@api/imports/v1/import_service_pb.js' */
/** @import { RecordedEventJson } from '@api/ledger/v1/ledger_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {ImportTicketsResponseJson & { label: RecordedEventJson, error?: Error }} Result */
/** @typedef {keyof Result & `${string}Count`} Count */

const LINES_PER_PAGE = 50;

/** @type {(results: Result[], count: Count) => number} */
export const countOf = (results, count) => results.reduce((all, result) => all + (result[count] ?? 0), 0);

/** Problems without a line come last. @type {(a: LineProblemJson, b: LineProblemJson) => number} */
const byLine = ({ line: a = Number.MAX_SAFE_INTEGER }, { line: b = Number.MAX_SAFE_INTEGER }) => a - b;

/** @param {Result[]} results */
function totalOf(results) {
  const amounts = results.flatMap(({ paid }) => paid ?? []);
  const currencies = new Set(amounts.map(({ currencyCode }) => currencyCode));
  return [...currencies]
    .map((code) => exactMoney(sum(amounts.filter(({ currencyCode }) => currencyCode === code))))
    .join(' + ');
}

/** @param {Result} result */
function stateOf({ imported, faultyCount, newCount, error }) {
  if (error || (faultyCount && !imported)) return html`<${Badge} tone="bad">${t.stopped}<//>`;
  if (!newCount) return html`<${Badge}>${t.nothingNew}<//>`;
  return html`<${Badge} tone=${imported ? 'good' : 'accent'}>${imported ? t.imported : t.ready}<//>`;
}

/** @param {{ results: Result[], ofFile?: LineProblemJson[] }} props `ofFile` are the problems of no single event */
export function ImportResults({ results, ofFile = [] }) {
  /** @type {(title: string, count: Count) => Column<Result>} */
  const counted = (title, count) => ({
    title,
    kind: 'number',
    isMinor: count !== 'newCount',
    cell: (result) => number(result[count] ?? 0),
    total: number(countOf(results, count)),
  });
  /** @type {Column<Result>[]} */
  const columns = [
    {
      title: t.event,
      total: t.total,
      cell: (result) =>
        html`<bdi>${result.label.displayName}</bdi> ${stateOf(result)}<small>${when(result.label.startTime, result.label.timeZone)}</small>`,
    },
    counted(t.new, 'newCount'),
    { title: t.paid, kind: 'number', cell: ({ paid }) => paid && exactMoney(paid), total: totalOf(results) },
    counted(t.known, 'knownCount'),
    counted(t.cancelled, 'cancelledCount'),
    counted(t.faulty, 'faultyCount'),
  ];
  const problems = [...results.flatMap((result) => result.problems ?? []), ...ofFile].sort(byLine);
  return html`
    <${Card} title=${s.events}>
      <${Table} label=${s.events} rows=${results} columns=${columns} />
      <p class="hint">${t.without(number(countOf(results, 'noBarcodeCount')), number(countOf(results, 'noEmailCount')))}</p>
      ${countOf(results, 'knownCount') > 0 && html`<p>${t.knownStay}</p>`}
      <${Problem} error=${results.find(({ error }) => error)?.error} texts=${t.refusals} />
    <//>
    ${problems.length > 0 && html`<${Lines} problems=${problems} />`}`;
}

/** @param {LineProblemJson} problem */
const otherPerson = ({ user, otherLine }) =>
  user && hasRole('BOX_OFFICE', 'FINANCE')
    ? html` <a href=${customerPath(user)} target="_blank">${t.openCustomer}</a>`
    : otherLine && ` (${t.line} ${otherLine})`;

/** CHANGED is a warning if only the kind or the order differs. @param {LineProblemJson} problem */
const causeOf = ({ code = '', warning, description }) =>
  code === 'CHANGED' && warning ? t.otherKind : (Reflect.get(t.faults, code) ?? description);

/** @param {{ problems: LineProblemJson[], hint?: string }} props */
export function Lines({ problems, hint = t.linesHint }) {
  const [count, setCount] = useState(LINES_PER_PAGE);
  /** @type {Column<LineProblemJson>[]} */
  const columns = [
    { title: t.line, cell: ({ line }) => line ?? '–' },
    {
      title: t.cause,
      cell: (problem) => html`
        ${problem.warning && html`<${Badge} tone="warn">${t.warning}<//>`} ${causeOf(problem)}${otherPerson(problem)}
        <small><bdi>${problem.value}</bdi></small>${problem.keptValue && html`<small>${Reflect.get(t.others, problem.code ?? '') ?? t.kept} <bdi>${problem.keptValue}</bdi></small>`}`,
    },
  ];
  return html`
    <${Card} title=${t.lines} text=${hint}>
      <${Table} label=${t.lines} rows=${problems.slice(0, count)} columns=${columns} more=${count < problems.length ? () => setCount(2 * count) : undefined} />
    <//>`;
}
