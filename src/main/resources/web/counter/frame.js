/** What stands around every page of the counter. A page is shown only while this browser's till has an open shift. */
import { useAction } from '../shared/action.js';
import { Note } from '../shared/parts.js';
import { html, useEffect, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded, useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Loaded, PageHeader } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { CloseShift, OpenShift } from './shift.js';
import { COUNTER, counterPath, hasUnanswered, isSending, numberOf, ownTill, repeatUnanswered, tillOf } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */

const TABS = /** @type {const} */ ([
  ['sell', '/counter'],
  ['bookings', '/counter/bookings'],
  ['shift', '/counter/shift'],
]);

/** @param {{ tab: (typeof TABS)[number][0], children: (shift: ShiftJson, reload: () => void) => Content }} props */
export function CounterFrame({ tab, children }) {
  const loaded = useLoaded(async () => (await api(COUNTER, 'ListShifts', { parent: 'tills/-' })).shifts ?? [], []);
  const own = loaded.value?.find((shift) => tillOf(shift) === ownTill());
  const [isRepeating, setRepeating] = useState(false);
  const [refusal, setRefusal] = useState(/** @type {Error | undefined} */ (undefined));
  if (!useStore(isSending) && hasUnanswered() && !isRepeating) setRepeating(true);
  /** @param {Error} error */
  const refused = (error) => {
    setRefusal(error);
    setRepeating(false);
  };
  /** @param {ShiftJson[]} shifts */
  const page = (shifts) => {
    if (own?.state === 'STATE_OPEN') return children(own, loaded.reload);
    if (own?.state === 'STATE_CLOSING') return html`<${CloseShift} shift=${own} onClosed=${loaded.reload} />`;
    return html`<${OpenShift} shifts=${shifts} last=${own} onOpen=${loaded.reload} />`;
  };
  return html`
    <${PageHeader} title=${t.counter} badge=${own?.state === 'STATE_OPEN' && html`<span class="hint">${t.atTill(tillOf(own), numberOf(own))}</span>`} />
    <nav class="tabs" aria-label=${t.pages}>
      ${TABS.map(([name, href]) => html`<a href=${href} aria-current=${name === tab ? 'page' : undefined}>${t[name]}</a>`)}
    </nav>
    ${refusal && html`<p><b>${t.notRecorded}</b></p><${Problem} error=${refusal} texts=${t.problems} />`}
    ${isRepeating ? html`<${Unanswered} onRefused=${refused} onRecorded=${() => setRepeating(false)} />` : html`<${Loaded} state=${loaded}>${page}<//>`}`;
}

/** @param {{ onRecorded: () => void, onRefused: (error: Error) => void }} props */
function Unanswered({ onRecorded, onRefused }) {
  const { run, isBusy } = useAction(() =>
    repeatUnanswered().then(
      (booking) => {
        notify(t.recorded);
        onRecorded();
        navigate(counterPath(booking));
      },
      (error) => hasUnanswered() || onRefused(error),
    ),
  );
  useEffect(() => void run(), []);
  return html`
    <${Note} title=${t.unanswered}>
      <p>${t.unansweredText}</p>
      <button class="quiet" aria-busy=${isBusy} onClick=${() => run()}>${w.tryAgain}</button>
    <//>`;
}
