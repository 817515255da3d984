import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { api } from '../staff/api.js';
import { Card } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Progress } from '../staff/progress.js';
import { s } from '../staff/words.js';
import { CATALOG } from './catalog.js';
import { forEachDate } from './each-date.js';
import { FileButton, readPicture, UPLOAD } from './files.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Picture',
    hint: 'The shop shows it in a frame of 3:2. A large photo is made smaller.',
    choose: 'Choose a picture',
  },
  de: {
    title: 'Bild',
    hint: 'Der Shop zeigt es im Format 3:2. Ein großes Foto wird verkleinert.',
    choose: 'Bild wählen',
  },
});

const LIMITS = { maxBytes: 2 << 20, maxSide: 2400, type: 'image/jpeg' };

/** @param {{ events: EventJson[], onDone: () => Promise<unknown> }} props all of the events get the picture */
export function PictureCard({ events, onDone }) {
  const uri = events.find(({ pictureUri }) => pictureUri)?.pictureUri;
  const set = useAction(async (/** @type {File=} */ file) => {
    const content = file ? await readPicture(file, LIMITS) : '';
    await forEachDate(events, ({ name, etag }, laterEvents) =>
      api(CATALOG, 'SetEventPicture', { name, content, etag, laterEvents, requestId: newRequestId() }, UPLOAD),
    ).finally(onDone);
    notify(s.saved);
  });
  return html`
    <${Card} title=${t.title} text=${!uri && t.hint}>
      ${uri && html`<img class="event-picture" src=${uri} alt="" />`}
      <div class="cluster" aria-busy=${set.isBusy}>
        <${FileButton} label=${t.choose} accept="image/*" disabled=${set.isBusy} onFile=${set.run} />
        ${uri && html`<button class="quiet" onClick=${() => set.run(undefined)}>${s.remove}</button>`}
      </div>
      ${set.isBusy && html`<${Progress} />`}
      <${Problem} error=${set.error} />
    <//>`;
}
