/** Promo codes from a file, which the node reads. */
import { useAction } from '../shared/action.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { Problem } from '../staff/notice.js';
import { FileButton, readTable, UPLOAD } from './files.js';
import { Mapping } from './import-mapping.js';

/** @import { PromoCodeJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    choose: 'Many codes from a file',
    other: 'Another file',
    file: 'File',
    found: (n = 0) => (n === 1 ? '1 code' : `${n} codes`),
    existing: (n = 0) => `Already there, and left unchanged: ${n}.`,
    ownTerms: (limits = 0, ends = 0) =>
      `With a limit from the file: ${limits}. With an end from the file: ${ends}. The others have only what you enter below.`,
    ended: (n = 0) => `Left out, since their end has passed: ${n}.`,
    usedUp: (n = 0) => `Left out, since they are used up: ${n}.`,
  },
  de: {
    choose: 'Viele Codes aus einer Datei',
    other: 'Andere Datei',
    file: 'Datei',
    found: (n = 0) => (n === 1 ? '1 Code' : `${n} Codes`),
    existing: (n = 0) => `Schon vorhanden und unverändert: ${n}.`,
    ownTerms: (limits = 0, ends = 0) =>
      `Mit Höchstzahl aus der Datei: ${limits}. Mit Ende aus der Datei: ${ends}. Für die übrigen gilt nur, was Sie unten eintragen.`,
    ended: (n = 0) => `Ausgelassen, da schon abgelaufen: ${n}.`,
    usedUp: (n = 0) => `Ausgelassen, da schon aufgebraucht: ${n}.`,
  },
});

const MAX_SENT_BYTES = 1 << 20;
const SHOWN_CODES = 4;

/** @param {EventJson} event */
export function useCodeFile(event) {
  const [input, setInput] = useState({ name: '', content: '', answers: {} });
  const { name, content, answers } = input;
  const choose = useAction(async (/** @type {File} */ file) =>
    setInput({ ...(await readTable(file, MAX_SENT_BYTES)), answers: {} }),
  );
  /**
   * @param {EventJson} date
   * @param {PromoCodeJson} [promoCode] the terms; without them the file is only checked
   * @param {string[]} [laterEvents]
   */
  const send = (date, promoCode, laterEvents) =>
    api(
      'booking.BookingService',
      'ImportPromoCodes',
      {
        parent: date.name,
        file: content,
        answers,
        promoCode,
        laterEvents,
        keepMapping: !promoCode,
        validateOnly: !promoCode,
      },
      UPLOAD,
    );
  const loaded = useLoaded(async () => ({ input, read: name ? await send(event) : {} }), [input]);
  const read = loaded.value?.input === input ? loaded.value.read : undefined;
  const { codes = [], endedCount, usedUpCount } = read ?? {};
  const names = codes.map(({ code }) => code);
  const shown = names.length > SHOWN_CODES + 1 ? [...names.slice(0, SHOWN_CODES), '…', names.at(-1)] : names;
  const existing = codes.filter(({ existed }) => existed).length;
  const field = html`
    <div class="cluster"><${FileButton} label=${name ? t.other : t.choose} onFile=${choose.run} /><bdi>${name}</bdi></div>
    <${Mapping} key=${content} read=${read} value=${answers} onChange=${(/** @type {object} */ next) => setInput({ ...input, answers: next })} />
    <${Problem} error=${choose.error ?? loaded.error} labels=${{ file: t.file }} />
    ${codes.length > 0 && html`<p role="status"><strong>${t.found(codes.length)}:</strong> ${shown.join(', ')}. ${existing > 0 && t.existing(existing)} ${t.ownTerms(codes.filter((each) => each.ticketLimit).length, codes.filter((each) => each.endTime).length)}</p>`}
    ${endedCount && html`<p>${t.ended(endedCount)}</p>`}
    ${usedUpCount && html`<p>${t.usedUp(usedUpCount)}</p>`}`;
  return { field, send, isChosen: Boolean(name), isUnclear: choose.isBusy || (Boolean(name) && codes.length === 0) };
}
