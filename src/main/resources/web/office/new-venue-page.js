/** A hall from rows and blocks, or from a file. The preview is the node's own reading of it. */
import { useAction } from '../shared/action.js';
import { Note } from '../shared/parts.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { number } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Form, Switch, TextField, useValues } from '../staff/fields.js';
import { Card, Empty, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { useUnsaved } from '../staff/unsaved.js';
import { houseZone } from '../staff/words.js';
import { CATALOG, idOf, pathOf, withFreeId } from './catalog.js';
import { MAX_SEATS, seatCount, seatList } from './drawn-hall.js';
import { e } from './event-words.js';
import { FileButton, readPlan, toBase64, UPLOAD } from './files.js';
import { useSettled, ZoneField } from './parts.js';
import {
  FileOptions,
  faultOf,
  firstPlan,
  MarkFields,
  NO_FILE_OPTIONS,
  NO_MARKS,
  optionsOf,
  RowFields,
  StandingFields,
  withNextMark,
} from './plan-fields.js';
import { VenuePlan } from './plan-view.js';
import { QuestionFields } from './questions.js';
import { labels, v } from './venue-words.js';

/** @import { VenueJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { CallError } from '../shared/rpc.js' */
/** @import { PlanValues } from './plan-fields.js' */

const TYPING_MS = 400;

/**
 * Undefined while there is nothing to read. Throws for what the form itself can tell is wrong.
 *
 * @param {PlanValues} values
 */
async function planOf(values) {
  const { source, parts, file } = values;
  const planOptions = optionsOf(values);
  if (source === 'file') return file && { seatingPlan: file.content, planOptions };
  const fault = parts.map(faultOf).find(Boolean) || (seatCount(parts) > MAX_SEATS && v.tooMany(number(MAX_SEATS)));
  if (fault) throw new Error(fault);
  if (parts.length === 0) return planOptions.standing?.length ? { planOptions } : undefined;
  return { seatingPlan: await toBase64(new Blob([seatList(parts, values.countsFromRight)])), planOptions };
}

/**
 * Keeps the last hall in sight while the next one is read, or has a fault.
 *
 * @param {PlanValues} typed
 */
function usePreview(typed) {
  const values = useSettled(typed, TYPING_MS);
  const [shown, setShown] = useState(
    /** @type {{ of?: PlanValues, venue?: VenueJson, error?: CallError, sections: string[] }} */ ({ sections: [] }),
  );
  useEffect(() => {
    const end = new AbortController();
    const read = async () => {
      const plan = await planOf(values);
      const request = { ...plan, venueId: 'hall', validateOnly: true, previewPlan: true, returnQuestions: true };
      const venue = plan && (await api(CATALOG, 'CreateVenue', request, { ...UPLOAD, signal: end.signal }));
      const isRenamed = Object.keys(plan?.planOptions.sectionNames ?? {}).length > 0;
      const found = new Set(
        venue?.plan?.seats?.filter(({ standingArea }) => !standingArea).map(({ section = '' }) => section),
      );
      if (!end.signal.aborted)
        setShown(({ sections }) => ({ of: values, venue, sections: isRenamed ? sections : [...found] }));
    };
    read().catch((error) => {
      if (end.signal.aborted) return;
      setShown(({ of, venue, sections }) => {
        const isSame = of?.source === values.source && of.file === values.file;
        return { of: values, error, venue: isSame ? venue : undefined, sections: isSame ? sections : [] };
      });
    });
    return () => end.abort();
  }, [values]);
  return { ...shown, isBusy: shown.of !== typed };
}

/**
 * Leaves out advice about the command line's options, for which this page has fields.
 *
 * @param {string} finding
 */
const withoutFlags = (finding) => finding.replace(/[.;] (?:(?![.;] ).)*--[a-z].*$/, '.');

export function NewVenuePage() {
  const details = useValues({ displayName: '', city: '', timeZone: houseZone() });
  const form = useValues(firstPlan);
  useUnsaved(details.isTouched || form.isTouched);
  const { source, file } = form.values;
  const preview = usePreview(form.values);
  const choose = useAction(async (/** @type {File} */ chosen) => {
    const isOther = chosen.name !== file?.name;
    form.change({
      file: await readPlan(chosen),
      answers: {},
      ...(isOther && { ...NO_MARKS, ...NO_FILE_OPTIONS }),
    });
  });
  const isCurrent = preview.venue?.plan && !preview.isBusy && !preview.error && !choose.isBusy;
  const create = async () => {
    const request = { ...(await planOf(form.values)), venue: details.values };
    const venue = await withFreeId([idOf(details.values.displayName, 'hall')], (venueId) =>
      api(CATALOG, 'CreateVenue', { ...request, venueId }, UPLOAD),
    );
    notify(v.created);
    navigate(pathOf(venue), { replace: true });
  };
  /** @param {number} seat */
  const mark = (seat) =>
    form.setValues((values) => ({ ...values, ...withNextMark(values, preview.venue?.plan?.seats?.[seat] ?? {}) }));
  return html`
    <${PageHeader} title=${e.newVenue} text=${v.newText} back=${{ href: '/office/venues', text: e.venues }} />
    <div class="new-venue">
      <${Form} action=${create} label=${v.create} labels=${labels} disabled=${!isCurrent}>
        <${Card}>
          <${TextField} label=${labels.displayName} required maxlength="200" ...${details.field('displayName')} />
          <div class="field-row">
            <${TextField} label=${labels.city} maxlength="200" ...${details.field('city')} />
            <${ZoneField} label=${labels.timeZone} ...${details.field('timeZone')} />
          </div>
        <//>
        <${Card} title=${v.source} actions=${html`<${Switch} label=${v.source} value=${source} options=${[['drawn', v.draw], ['file', v.fromFile]]}
          onChange=${(/** @type {string} */ next) => form.change({ source: next, answers: {}, ...NO_MARKS })} />`}>
          ${
            source === 'drawn'
              ? html`<${RowFields} form=${form} />`
              : html`
              <p class="hint">${v.fileHint}</p>
              <div class="cluster"><${FileButton} label=${v.chooseFile} onFile=${choose.run} /><bdi>${file?.name}</bdi></div>
              <${Problem} error=${choose.error} />
              ${file && html`<${QuestionFields} key=${file.content} open=${preview.of?.file === file ? preview.venue?.questions : undefined} ...${form.field('answers')} />`}
              ${file && html`<${FileOptions} form=${form} sections=${preview.sections} />`}`
          }
        <//>
        <${Card} title=${v.standing}><${StandingFields} form=${form} /><//>
        <${Card} title=${v.access} text=${v.accessHint}><${MarkFields} form=${form} /><//>
      <//>
      <${Preview} ...${preview} isFile=${source === 'file'} onChoose=${mark} retry=${() => form.change({})} />
    </div>`;
}

/** @param {ReturnType<typeof usePreview> & { isFile: boolean, onChoose: (seat: number) => void, retry: () => void }} props */
function Preview({ venue, error, isBusy, isFile, onChoose, retry }) {
  /** @type {(title: string, lines?: string[]) => unknown} */
  const list = (title, lines = []) =>
    lines.length > 0 &&
    html`<div class="findings"><h3>${title}</h3><ul lang="en">${lines.map((line) => html`<li>${line}</li>`)}</ul></div>`;
  const faults = (error?.fields ?? []).map(({ field = '', description = '' }) =>
    [field.replace(/^seating_plan\.?/, ''), withoutFlags(description)].filter(Boolean).join(': '),
  );
  return html`
    <section class="stack preview" aria-label=${v.preview} aria-busy=${isBusy}>
      <h2>${v.preview}${venue?.plan && !error && html` <span class="hint" role="status">${v.placeCount(number(venue.seatCount ?? 0))}</span>`}</h2>
      ${faults.length > 0 ? html`<${Note} title=${v.faulty}><ul lang="en">${faults.map((fault) => html`<li>${fault}</li>`)}</ul><//>` : error?.code && html`<${Problem} error=${error} retry=${retry} />`}
      ${error && !error.code && html`<p class="fault">${error.message}</p>`}
      ${venue?.plan ? html`<${VenuePlan} plan=${venue.plan} onChoose=${onChoose} />` : !error && html`<${Empty} text=${venue?.questions ? v.answerFirst : v.noPreview} />`}
      ${list(v.repairs, venue?.repairs?.map(withoutFlags))}
      ${isFile && list(v.findings, venue?.findings?.map(withoutFlags))}
    </section>`;
}
