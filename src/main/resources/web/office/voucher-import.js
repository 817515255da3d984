/** Takes over the vouchers of another system, after it has shown what the node reads in the file. */

import { useAction } from '../shared/action.js';
import { Note, Waiting } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Facts } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { exactMoney } from './amounts.js';
import { FileButton, readTable, UPLOAD } from './files.js';
import { Mapping } from './import-mapping.js';
import { ExpectedFields, expectedLabels, Sums } from './import-sums.js';
import { q } from './question-words.js';

import { useCurrency, VOUCHERS } from './voucher-parts.js';
import { v } from './voucher-words.js';

/** @import { ImportVouchersResponseJson } from '@api/order/v1/voucher_service_pb.js' */
/** @import { ExpectedSumsJson } from '@api/table/v1/question_pb.js' */

const COUNTS = /** @type {const} */ (['newCount', 'expiredCount', 'knownCount', 'skippedCount']);

/** @param {{ onDone: (notice: string) => void, onClose: () => void }} props */
export function VoucherImport({ onDone, onClose }) {
  const [input, setInput] = useState({ name: '', content: '', answers: {} });
  const { name, content, answers } = input;
  const currency = useCurrency();
  const [expected, setExpected] = useState(/** @type {ExpectedSumsJson | undefined} */ (undefined));
  const choose = useAction(async (/** @type {File} */ file) => {
    const table = await readTable(file);
    setExpected(undefined);
    setInput({ ...table, answers: {} });
  });
  const setAnswers = (/** @type {object} */ next) => setInput({ ...input, answers: next });
  /** @param {boolean} validateOnly */
  const send = (validateOnly) =>
    api(
      VOUCHERS,
      'ImportVouchers',
      { file: content, answers, currencyCode: currency.code, expected, keepMapping: true, validateOnly },
      UPLOAD,
    );
  const { value: report, error } = useLoaded(
    async () => (expected && currency.code ? send(true) : undefined),
    [input, expected, currency.code],
  );
  return html`
    <${Confirm} isWide title=${v.import} label=${v.import} text=${v.importText} onClose=${onClose} labels=${v}
      action=${() => send(false).then(() => onDone(v.imported))} disabled=${!report?.newCount || choose.isBusy || Boolean(report.faultyCount)}>
      <div class="cluster"><${FileButton} label=${v.choose} onFile=${choose.run} /><bdi>${name}</bdi></div>
      ${currency.field}
      ${name && html`<${ExpectedFields} things="vouchers" value=${expected} onChange=${setExpected} />`}
      ${expected && html`<${Mapping} key=${content} read=${report} value=${answers} onChange=${setAnswers} />`}
      ${expected && html`<${Sums} things="vouchers" sums=${report?.sums} isBusy=${!report && !error} value=${answers} onChange=${setAnswers} />`}
      <${Problem} error=${choose.error ?? error} labels=${{ ...v, ...expectedLabels() }} />
      ${report?.problems && !report.total && html`<${Faults} ...${report} />`}
      ${report?.total ? html`<${Preview} ...${report} />` : expected && !report && !error && html`<${Waiting} lines=${2} />`}
    <//>`;
}

/** @param {ImportVouchersResponseJson} report */
function Faults(report) {
  const problems = report.problems?.map(
    ({ line, value, code = '', description }) =>
      html`<li>${q.line} ${line}, <q><bdi>${value}</bdi></q>: ${Reflect.get(v.faults, code) ?? description}</li>`,
  );
  return problems && html`<ul>${problems}</ul>`;
}

/** @param {ImportVouchersResponseJson} report */
function Preview(report) {
  return html`
    <${Facts} kind="sums" rows=${[...COUNTS.map((count) => [v[count], report[count]]), [v.balance, exactMoney(report.total)]]} />
    ${report.faultyCount && html`<${Note} title=${v.faulty(report.faultyCount)} />`}
    <${Faults} ...${report} />`;
}
