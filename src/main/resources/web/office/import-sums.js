/** The old system's figures, and what the node says that a file and its columns add up to. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { CheckField, NumberField, SelectField, TextField } from '../staff/fields.js';
import { Table } from '../staff/table.js';
import { exactMoney } from './amounts.js';
import { q } from './question-words.js';

/** @import { ExpectedSumsJson, ImportSums_ValueJson, ImportSumsJson } from '@api/table/v1/question_pb.js' */
/** @import { Column } from '../staff/table.js' */
/** @import { Answers } from './questions.js' */

/** @typedef {'tickets' | 'seats' | 'vouchers'} Things */

const t = ownWords({
  en: {
    report: 'What does the old system’s report say?',
    reportHint: 'Usher imports the file only if it adds up to the same.',
    counts: { tickets: 'Valid tickets', seats: 'Subscribers’ seats', vouchers: 'Vouchers' },
    sums: { tickets: 'Paid for them', seats: 'Paid for them', vouchers: 'Left on them' },
    compare: 'Compare the file',
    without: 'Go on without figures',
    agree: 'The file agrees with the report',
    differ: 'The file does not agree with the report',
    differHint:
      'Nothing is imported. Choose another column, or leave lines out. If nothing helps, export the file and the report again at the same time.',
    uncompared: 'The file is not compared with a report',
    found: (things = '', count = '', sum = '') => `${things} in the file: ${count}, with ${sum}.`,
    cancelled: (count = '') => `Cancelled or skipped, and not counted: ${count}.`,
    unsummed: (lines = '') => `Not in the sum, since they are unclear or refunded: lines ${lines}.`,
    expired: (count = '') => `Expired vouchers, which the report leaves out: ${count}. They are imported as expired.`,
    adjust: 'Choose the amount, or leave lines out',
    less: 'Less',
    nothing: 'Nothing',
    count: 'Count',
    sum: 'Sum',
    filled: '(filled)',
  },
  de: {
    report: 'Was steht im Bericht des alten Systems?',
    reportHint: 'Usher importiert die Datei nur, wenn sie dasselbe ergibt.',
    counts: { tickets: 'Gültige Karten', seats: 'Aboplätze', vouchers: 'Gutscheine' },
    sums: { tickets: 'Dafür bezahlt', seats: 'Dafür bezahlt', vouchers: 'Restguthaben' },
    compare: 'Datei vergleichen',
    without: 'Ohne Zahlen fortfahren',
    agree: 'Die Datei stimmt mit dem Bericht überein',
    differ: 'Die Datei stimmt nicht mit dem Bericht überein',
    differHint:
      'Es wird nichts importiert. Wählen Sie eine andere Spalte oder lassen Sie Zeilen aus. Hilft beides nicht, exportieren Sie Datei und Bericht noch einmal zur selben Zeit.',
    uncompared: 'Die Datei wird mit keinem Bericht verglichen',
    found: (things = '', count = '', sum = '') => `${things} in der Datei: ${count}, mit ${sum}.`,
    cancelled: (count = '') => `Storniert oder ausgelassen und nicht gezählt: ${count}.`,
    unsummed: (lines = '') => `Nicht in der Summe, da unklar oder erstattet: Zeilen ${lines}.`,
    expired: (count = '') =>
      `Abgelaufene Gutscheine, die der Bericht auslässt: ${count}. Sie werden als abgelaufen importiert.`,
    adjust: 'Betrag wählen oder Zeilen auslassen',
    less: 'Abzüglich',
    nothing: 'Nichts',
    count: 'Anzahl',
    sum: 'Summe',
    filled: '(ausgefüllt)',
  },
});

/** For `Problem`. */
export const expectedLabels = () => ({ expected: t.sum });

/**
 * It is no form, so that it can stand in one.
 *
 * @param {{ things: Things, value?: ExpectedSumsJson, onChange: (expected: ExpectedSumsJson) => void }} props
 */
export function ExpectedFields({ things, value, onChange }) {
  const [count, setCount] = useState(/** @type {number | undefined} */ (undefined));
  const [sum, setSum] = useState('');
  const isNew = (count !== undefined || sum.trim()) && (count !== value?.count || sum !== value?.sum);
  /** @param {KeyboardEvent} event */
  const onKeyDown = (event) => {
    if (event.key !== 'Enter') return;
    event.preventDefault();
    if (isNew) onChange({ count, sum });
  };
  return html`
    <div class="stack" role="group" aria-label=${t.report}>
      <h3>${t.report}</h3>
      <p class="hint">${t.reportHint}</p>
      <div class="columns">
        <${NumberField} label=${t.counts[things]} name="expectedCount" max="1000000" value=${count} onChange=${setCount} onKeyDown=${onKeyDown} />
        <${TextField} label=${t.sums[things]} name="expectedSum" inputmode="decimal" value=${sum} onChange=${setSum} onKeyDown=${onKeyDown} />
      </div>
      <div class="cluster">
        <button type="button" class=${value ? 'quiet' : 'primary'} disabled=${!isNew} onClick=${() => onChange({ count, sum })}>${t.compare}</button>
        ${(!value || value.count !== undefined || value.sum) && html`<button type="button" class="link" onClick=${() => onChange({})}>${t.without}</button>`}
      </div>
    </div>`;
}

/** @param {{ column?: string, heading?: string }} of */
const titleOf = ({ column, heading }) => heading || `${q.column} ${column}`;

/**
 * The last sums stay in sight while the file is read again.
 *
 * @param {{ things: Things, sums?: ImportSumsJson, isBusy?: boolean, value: Answers, onChange: (answers: Answers) => void }} props
 */
export function Sums({ things, sums: fresh, isBusy, value: answers, onChange }) {
  const kept = useRef(/** @type {{ sums?: ImportSumsJson, isOpen?: boolean }} */ ({})).current;
  if (fresh || !isBusy) kept.sums = fresh;
  if (!kept.sums) return null;
  const { verdict, count = 0, sum, amountKey = '', amountColumn, lessColumn, amounts = [], groups = [] } = kept.sums;
  const { cancelledCount, unsummedLines, expiredCount } = kept.sums;
  const differs = verdict === 'VERDICT_DIFFER';
  if (differs) kept.isOpen = true;
  /** @type {(key: string) => (answer: string) => void} */
  const answer = (key) => (chosen) => onChange({ ...answers, [key]: chosen });
  const options = amounts.map((each) => [each.column, `${titleOf(each)}: ${exactMoney(each.sum)}`]);
  /** @type {(title: string) => Column<ImportSums_ValueJson>[]} */
  const columns = (title) => [
    {
      title,
      cell: ({ text, key = '', leftOut }) =>
        html`<${CheckField} label=${html`<bdi>${text === '*' ? t.filled : text || q.empty}</bdi>`} value=${key in answers ? answers[key] !== 'skip' : !leftOut}
          onChange=${(/** @type {boolean} */ isTaken) => answer(key)(isTaken ? 'take' : 'skip')} />`,
    },
    { title: t.count, kind: 'number', cell: (each) => number(each.count ?? 0) },
    { title: t.sum, kind: 'number', cell: (each) => exactMoney(each.sum) },
  ];
  return html`
    <${Note} tone=${differs ? undefined : verdict ? 'good' : 'question'} title=${differs ? t.differ : verdict ? t.agree : t.uncompared}>
      <p>${t.found(t.counts[things], number(count), exactMoney(sum))} ${differs && t.differHint}</p>
      ${cancelledCount && html`<p>${t.cancelled(number(cancelledCount))}</p>`}
      ${expiredCount && html`<p>${t.expired(number(expiredCount))}</p>`}
      ${unsummedLines && html`<p>${t.unsummed(unsummedLines.join(', '))}</p>`}
    <//>
    ${
      (amounts.some(({ column }) => column !== amountColumn) || groups.length > 0) &&
      html`
      <details open=${kept.isOpen} aria-busy=${isBusy}>
        <summary>${t.adjust}</summary>
        <div class="stack">
          ${
            amounts.some(({ column }) => column !== amountColumn) &&
            html`
            <div class="columns">
              <${SelectField} label=${things === 'vouchers' ? q.fields.balance : q.fields.price} value=${amountColumn}
                options=${amountColumn ? options : [['', q.choose], ...options]} onChange=${answer(amountKey)} />
              <${SelectField} label=${t.less} value=${lessColumn ?? 'none'} onChange=${answer('less')}
                options=${[['none', t.nothing], ...options.filter(([column]) => column !== amountColumn || column === lessColumn)]} />
            </div>`
          }
          ${groups.map((group) => html`<${Table} key=${group.column} label=${titleOf(group)} rows=${group.values} columns=${columns(titleOf(group))} />`)}
        </div>
      </details>`
    }`;
}
