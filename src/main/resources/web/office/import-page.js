/** Takes over the tickets that another system has sold: reads a file, tries each event, then imports. */

import { useAction } from '../shared/action.js';
import { Note } from '../shared/parts.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { api } from '../staff/api.js';
import { CheckField } from '../staff/fields.js';
import { Card, PageHeader } from '../staff/layout.js';
import { Problem } from '../staff/notice.js';
import { useUnsaved } from '../staff/unsaved.js';
import { s } from '../staff/words.js';
import { CollectiveNumbers } from './collective-numbers.js';
import { FileButton, readTable, UPLOAD } from './files.js';
import { Mapping } from './import-mapping.js';
import { countOf, ImportResults, Lines } from './import-results.js';
import { ExpectedFields, expectedLabels, Sums } from './import-sums.js';
import { t } from './import-words.js';
import { PastImports } from './past-imports.js';

import { t as seriesWords } from './series-words.js';

/** @import { EventTicketsJson, ImportTicketsRequestJson, LineProblemJson, ReadSoldTicketsResponseJson } from '@api/imports/v1/import_service_pb.js' */
/** @import { ExpectedSumsJson } from '@api/table/v1/question_pb.js' */
/** @import { Result } from './import-results.js' */
/** @import { Answers } from './questions.js' */

export const IMPORTS = 'imports.ImportService';
export const MAX_SENT_BYTES = 8_000 << 10;
const OF_ONE_EVENT = ['failed_precondition', 'invalid_argument', 'aborted', 'not_found'];

/**
 * What every request for an event of one file repeats.
 *
 * @param {ReadSoldTicketsResponseJson | undefined} read
 * @param {string[]} numbers the collective customer numbers
 * @returns {ImportTicketsRequestJson}
 */
const ofFile = (read, numbers) => ({
  importName: read?.importName,
  collectiveNumbers: { numbers },
});

/**
 * Goes on after a refusal of one event.
 *
 * @param {EventTicketsJson[]} events
 * @param {ImportTicketsRequestJson} options
 * @param {(results: Result[]) => void} show
 * @param {AbortSignal} [signal]
 */
async function sendEach(events, options, show, signal) {
  /** @type {Result[]} */
  let results = [];
  show(results);
  for (const { event: label = {}, tickets } of events) {
    const request = { ...options, parent: label.name, tickets, wholeFile: true };
    const result = await api(IMPORTS, 'ImportTickets', request, { ...UPLOAD, signal }).catch((error) => {
      if (!OF_ONE_EVENT.includes(error.code)) throw error;
      return { error };
    });
    results = [...results, { ...result, label }];
    show(results);
  }
}

/**
 * Reads the file with each change of the answers or the collective numbers, and tries its events.
 *
 * @param {string} file in base64
 * @param {ExpectedSumsJson} expected
 * @param {string} [series]
 */
function useDryRun(file, expected, series) {
  const [answers, setAnswers] = useState(/** @type {Answers} */ ({}));
  const [numbers, setNumbers] = useState(/** @type {string[]} */ ([]));
  const [state, setState] = useState(
    /** @type {{ read?: ReadSoldTicketsResponseJson, results?: Result[], error?: Error, isBusy?: boolean }} */ ({}),
  );
  useLayoutEffect(() => {
    const end = new AbortController();
    /** @param {typeof state} change */
    const show = (change) => end.signal.aborted || setState((before) => ({ ...before, ...change }));
    const run = async () => {
      setState({ isBusy: true });
      const read = await api(
        IMPORTS,
        'ReadSoldTickets',
        {
          file,
          answers,
          series,
          expected,
          keepMapping: true,
          collectiveNumbers: { numbers },
        },
        { ...UPLOAD, signal: end.signal },
      );
      show({ read });
      if (!read.questions && read.sums && read.sums?.verdict !== 'VERDICT_DIFFER')
        await sendEach(
          read.events ?? [],
          { validateOnly: true, ...ofFile(read, numbers) },
          (results) => show({ results }),
          end.signal,
        );
    };
    run().then(
      () => show({ isBusy: false }),
      (error) => show({ error, isBusy: false }),
    );
    return () => end.abort();
  }, [answers, numbers, expected]);
  return { ...state, answers, setAnswers, numbers, setNumbers };
}

/** @param {{ id?: string }} props of the series whose subscribers the file has */
export function ImportPage({ id }) {
  const series = id && `series/${id}`;
  const [file, setFile] = useState({ name: '', content: '', turn: 0 });
  const [expected, setExpected] = useState(/** @type {ExpectedSumsJson | undefined} */ (undefined));
  const [imports, setImports] = useState(0);
  const choose = useAction(async (/** @type {File} */ chosen) => {
    const table = await readTable(chosen, MAX_SENT_BYTES);
    setExpected(undefined);
    setFile({ ...table, turn: file.turn + 1 });
  });
  return html`
    <${PageHeader} title=${series ? seriesWords.import : t.title} text=${t.text} back=${series ? { href: `/office/${series}`, text: s.back } : { href: '/office', text: s.events }}>
      <a class="quiet" href="/office/import/customers">${t.customers.title}</a>
    <//>
    <${Card} title=${t.file} text=${series ? seriesWords.importHint : t.fileHint}>
      <div class="cluster"><${FileButton} label=${t.choose} onFile=${choose.run} /><bdi>${file.name}</bdi></div>
      <${Problem} error=${choose.error} />
      ${file.name && html`<${ExpectedFields} things=${series ? 'seats' : 'tickets'} value=${expected} onChange=${setExpected} />`}
    <//>
    ${expected && html`<${DryRun} key=${file.turn} file=${file.content} expected=${expected} series=${series} onImported=${() => setImports(imports + 1)} />`}
    <${PastImports} kind="tickets" turn=${imports} onTakenBack=${() => setFile({ ...file, turn: file.turn + 1 })} />`;
}

/** @param {{ file: string, expected: ExpectedSumsJson, series?: string, onImported: () => void }} props */
function DryRun({ file, expected, series, onImported }) {
  const { read, results, error, isBusy, answers, setAnswers, numbers, setNumbers } = useDryRun(file, expected, series);
  const events = read?.events ?? [];
  return html`
    <${Card} title=${t.understood}>
      <${Mapping} read=${read} value=${answers} onChange=${setAnswers} />
      <${CollectiveNumbers} mapping=${read?.mapping} value=${numbers} onChange=${setNumbers} />
      <${Sums} things=${series ? 'seats' : 'tickets'} sums=${read?.sums} isBusy=${isBusy} value=${answers} onChange=${setAnswers} />
      ${read?.skippedCount && html`<p class="hint">${t.skipped(number(read.skippedCount))}</p>`}
      ${isBusy && html`<progress aria-label=${t.checking} max=${events.length || 1} value=${results?.length}></progress>`}
      <${Problem} error=${error} labels=${{ file: t.file, collectiveNumbers: t.collective, ...expectedLabels() }} retry=${() => setAnswers({ ...answers })} />
    <//>
    ${read?.problems && !results && !isBusy && html`<${Lines} problems=${read.problems} hint=${t.differHint} />`}
    ${results && !isBusy && !error && html`<${Import} events=${events} tried=${results} problems=${read?.problems} options=${ofFile(read, numbers)} onImported=${onImported} />`}`;
}

/** @param {{ events: EventTicketsJson[], tried: Result[], problems?: LineProblemJson[], options: ImportTicketsRequestJson, onImported: () => void }} props */
function Import({ events, tried, problems, options, onImported }) {
  const [sendMail, setSendMail] = useState(false);
  const [skipFaulty, setSkipFaulty] = useState(false);
  const [done, setDone] = useState(/** @type {Result[]} */ ([]));
  const start = useAction(() => sendEach(events, { sendMail, skipFaulty, ...options }, setDone).finally(onImported));
  useUnsaved(Boolean(start.isBusy));
  const results = [...done, ...tried.slice(done.length)];
  const left = tried.filter((_, i) => !done[i]?.imported);
  const takable = left.filter(({ faultyCount }) => skipFaulty || !faultyCount);
  const ready = countOf(takable, 'newCount');
  const updates = countOf(takable, 'updatedBuyerCount') > 0;
  const hasUpdated = done.some((each) => each.imported && each.updatedBuyerCount);
  const added = countOf(
    done.filter(({ imported }) => imported),
    'newCount',
  );
  return html`
    <${ImportResults} results=${results} ofFile=${problems} />
    <${Card}>
      ${!start.isBusy && added > 0 && html`<${Note} tone="offer" title=${t.added(number(added))} />`}
      ${!start.isBusy && added === 0 && hasUpdated && html`<${Note} tone="offer" title=${t.buyersUpdated} />`}
      ${left.some(({ faultyCount }) => faultyCount) && html`<${CheckField} label=${t.skipFaulty} hint=${t.skipFaultyHint} value=${skipFaulty} onChange=${setSkipFaulty} />`}
      ${start.isBusy && html`<progress aria-label=${t.title} max=${events.length} value=${done.length}></progress>`}
      <${Problem} error=${start.error} />
      ${
        ready > 0 || updates
          ? html`
          ${ready > 0 && html`<${CheckField} label=${t.sendMail} hint=${t.sendMailHint} value=${sendMail} onChange=${setSendMail} />`}
          <div><button class="primary" disabled=${start.isBusy} onClick=${start.run}>${ready > 0 ? t.start(ready) : t.updateBuyers}</button></div>`
          : added === 0 && !hasUpdated && html`<p>${t.nothing}</p>`
      }
    <//>`;
}
