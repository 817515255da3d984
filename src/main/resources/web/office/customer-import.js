/** Takes over an address file: shows what it would save, then saves it. */
import { useAction } from '../shared/action.js';
import { Note } from '../shared/parts.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { CheckField } from '../staff/fields.js';
import { Card, Facts, PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';

import { useUnsaved } from '../staff/unsaved.js';
import { s } from '../staff/words.js';

import { CollectiveNumbers } from './collective-numbers.js';
import { FileButton, readTable, UPLOAD } from './files.js';
import { Mapping } from './import-mapping.js';
import { IMPORTS, MAX_SENT_BYTES } from './import-page.js';
import { Lines } from './import-results.js';
import { t } from './import-words.js';

/** @import { ImportCustomerListResponseJson as Report } from '@api/imports/v1/import_service_pb.js' */
/** @import { Answers } from './questions.js' */

export function CustomerImportPage() {
  const [file, setFile] = useState({ name: '', content: '', turn: 0 });
  const choose = useAction(async (/** @type {File} */ chosen) =>
    setFile({ ...(await readTable(chosen, MAX_SENT_BYTES)), turn: file.turn + 1 }),
  );
  const back = { href: hasRole('BOX_OFFICE') ? '/office/customers' : '/office/import', text: s.back };
  return html`
    <${PageHeader} title=${t.customers.title} text=${t.customers.text} back=${back} />
    <${Card} title=${t.file} text=${t.customers.fileHint}>
      <div class="cluster"><${FileButton} label=${t.choose} onFile=${choose.run} /><bdi>${file.name}</bdi></div>
      <${Problem} error=${choose.error} />
    <//>
    ${file.name && html`<${Preview} key=${file.turn} file=${file.content} />`}`;
}

/** Tries the file with each change of the answers or the collective numbers. @param {{ file: string }} props in base64 */
function Preview({ file }) {
  const [answers, setAnswers] = useState(/** @type {Answers} */ ({}));
  const [numbers, setNumbers] = useState(/** @type {string[]} */ ([]));
  const [{ report, error }, setState] = useState(/** @type {{ report?: Report, error?: Error }} */ ({}));
  const request = { file, answers, keepMapping: true, collectiveNumbers: { numbers } };
  useLayoutEffect(() => {
    const end = new AbortController();
    setState({});
    api(IMPORTS, 'ImportCustomerList', { ...request, validateOnly: true }, { ...UPLOAD, signal: end.signal }).then(
      (tried) => end.signal.aborted || setState({ report: tried }),
      (failure) => end.signal.aborted || setState({ error: failure }),
    );
    return () => end.abort();
  }, [answers, numbers]);
  const save = async (/** @type {boolean} */ skipFaulty) =>
    setState({ report: await api(IMPORTS, 'ImportCustomerList', { ...request, skipFaulty }, UPLOAD) });

  return html`
    <${Card} title=${t.understood}>
      <${Mapping} read=${report} value=${answers} onChange=${setAnswers} />
      <${CollectiveNumbers} mapping=${report?.mapping} value=${numbers} onChange=${setNumbers} />
      ${report?.skippedCount && html`<p class="hint">${t.skipped(number(report.skippedCount))}</p>`}
      ${!report && !error && html`<progress aria-label=${t.checking}></progress>`}
      <${Problem} error=${error} labels=${{ file: t.file, collectiveNumbers: t.collective }} retry=${() => setAnswers({ ...answers })} />
    <//>
    ${report?.mapping && !report.mapping.provisional && html`<${Result} report=${report} save=${save} />`}`;
}

/** @param {{ report: Report, save: (skipFaulty: boolean) => Promise<void> }} props */
function Result({ report, save }) {
  const { imported, newCount = 0, completedCount = 0, knownCount = 0, faultyCount = 0 } = report;
  const { problems = [], problemCount = 0 } = report;
  const [skipFaulty, setSkipFaulty] = useState(false);
  const start = useAction(() => save(skipFaulty));
  useUnsaved(Boolean(start.isBusy));
  const count = newCount + completedCount;
  const facts = [
    [t.new, number(newCount)],
    [t.customers.completed, number(completedCount)],
    [t.known, number(knownCount)],
    [t.faulty, number(faultyCount)],
  ];
  const form = html`
    ${faultyCount > 0 && html`<${CheckField} label=${t.customers.skipFaulty} value=${skipFaulty} onChange=${setSkipFaulty} />`}
    <${Problem} error=${start.error} texts=${t.customers.refusals} />
    <div><button class="primary" aria-busy=${start.isBusy} disabled=${start.isBusy || (faultyCount > 0 && !skipFaulty)} onClick=${start.run}>${t.customers.start(count)}</button></div>`;
  return html`
    <${Card} title=${t.customers.result}>
      <${Facts} rows=${facts} />
      ${imported && html`<${Note} tone="offer" title=${t.customers.saved(number(count))} />`}
      ${!imported && (count > 0 ? form : html`<p>${t.nothing}</p>`)}
    <//>
    ${problemCount > 0 && html`<${Lines} problems=${problems} hint=${t.customers.linesHint} />`}
    ${problemCount > problems.length && html`<p class="hint">${t.customers.moreProblems(number(problemCount - problems.length))}</p>`}`;
}
