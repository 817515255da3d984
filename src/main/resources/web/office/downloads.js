/** Saves reports as files. */
import { useAction } from '../shared/action.js';
import { fromBase64, saveFile } from '../shared/download.js';
import { html } from '../shared/preact.js';
import { CallError, stream } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { language } from '../shared/words.js';
import { Icon } from '../staff/icons.js';
import { Problem } from '../staff/notice.js';
import { t } from './report-words.js';

/** @import { ExportReportRequestJson } from '@api/report/v1/report_service_pb.js' */

const MAX_ATTEMPTS = 5;

/**
 * Begins again at another node if the stream is cut.
 *
 * @param {ExportReportRequestJson} request
 * @returns {Promise<File>}
 */
const fetchExport = (request) =>
  new Promise((resolve, reject) => {
    /** @type {BlobPart[]} */
    let parts = [];
    let name = '';
    let attempts = 0;
    const begin = () => {
      parts = [];
      if (++attempts > MAX_ATTEMPTS) {
        close();
        reject(new CallError({ code: 'unavailable' }));
      }
      return request;
    };
    const close = stream('report.ReportService', 'ExportReport', begin, {
      onMessage: ({ fileName, content = '', last }) => {
        name = fileName ?? name;
        parts.push(fromBase64(content));
        if (!last) return;
        close();
        resolve(new File(parts, name));
      },
      onError: reject,
    });
  });

/** @param {{ what: string, request: ExportReportRequestJson, isNamed?: boolean }} props `isNamed` shows `what` */
export function Downloads({ what, request, isNamed }) {
  const { run, isBusy, error } = useAction(async (/** @type {ExportReportRequestJson['format']} */ format) =>
    saveFile(await withSession(() => fetchExport({ ...request, format }))),
  );
  const hasDecimalComma = (1.5).toLocaleString(language.value).includes(',');
  /** @type {[string, ExportReportRequestJson['format']][]} */
  const formats = [
    ['Excel', 'FORMAT_XLSX'],
    ['CSV', hasDecimalComma ? 'FORMAT_EXCEL_CSV_SEMICOLON' : 'FORMAT_EXCEL_CSV'],
  ];
  return html`
    <div class="cluster downloads">
      ${isNamed && html`<span class="hint">${what}</span>`}
      ${formats.map(
        ([name, format]) => html`
        <button class="quiet" aria-label=${t.download(what, name)} aria-busy=${isBusy} onClick=${() => run(format)}>
          <${Icon} name="download" />${name}
        </button>`,
      )}
    </div>
    <${Problem} error=${error} />`;
}
