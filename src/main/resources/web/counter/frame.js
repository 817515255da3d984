/** What stands around every page of the counter. A page is shown only while this browser's till has an open shift. */

import { o } from '../office/order-words.js';
import { useAction } from '../shared/action.js';
import { Note, Title } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { isUndecided } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { useEscape } from '../staff/keyboard.js';
import { Loaded } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { isSending } from '../staff/unsaved.js';
import { CloseShift, OpenShift } from './shift.js';
import {
  finishSale,
  hasUnanswered,
  isUnansweredPayment,
  nameOfUnanswered,
  repeatUnanswered,
  useSaleKey,
  useShifts,
} from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */

/** The pause before an unanswered call is made again. */
const AGAIN_MS = 5_000;

/** @param {{ title: string, children: (shift: ShiftJson, reload: () => void) => Content }} props */
export function CounterFrame({ title, children }) {
  const { loaded, own } = useShifts();
  /** @param {ShiftJson[]} shifts */
  const page = (shifts) => {
    if (own?.state === 'STATE_OPEN') return children(own, loaded.reload);
    if (own?.state === 'STATE_CLOSING') return html`<${CloseShift} shift=${own} onClosed=${loaded.reload} />`;
    return html`<${OpenShift} shifts=${shifts} last=${own} onOpen=${loaded.reload} />`;
  };
  return html`
    <div class="unseen"><${Title}>${title}<//></div>
    <${UnlessUnanswered}><${Loaded} state=${loaded}>${page}<//><//>`;
}

/** @param {{ children: Content }} props whatever can move money; it is hidden while an earlier payment is repeated */
export function UnlessUnanswered({ children }) {
  const [isRepeating, setRepeating] = useState(false);
  const [refusal, setRefusal] = useState(/** @type {Error | undefined} */ (undefined));
  const [{ isPayment, about }, setCall] = useState(/** @type {{ isPayment?: boolean, about?: string }} */ ({}));
  if (!useStore(isSending) && hasUnanswered() && !isRepeating) {
    setRepeating(true);
    setRefusal(undefined);
    setCall({ isPayment: isUnansweredPayment(), about: nameOfUnanswered() });
  }
  const forget = () => setRefusal(undefined);
  useLayoutEffect(forget, [useSaleKey()]);
  useEscape(forget);
  const words = isPayment ? t : t.withoutMoney;
  /** @param {Error} error */
  const refused = (error) => {
    setRefusal(error);
    setRepeating(false);
  };
  return html`
    ${refusal && html`<p><b>${words.notRecorded}</b> <bdi>${about}</bdi></p><${Problem} error=${refusal} texts=${{ ...o.problems, ...t.problems }} />`}
    ${isRepeating ? html`<${Unanswered} words=${words} about=${about} onRefused=${refused} onRecorded=${() => setRepeating(false)} />` : children}`;
}

/**
 * Returns the key of a page that changes tickets or a reservation. Esc gives it a new one, so that the page begins again.
 * An order that waits is no part of that change, and stays.
 */
export function useChangeKey() {
  const [key, setKey] = useState(0);
  useEscape(() => {
    finishSale();
    setKey(key + 1);
  });
  return key;
}

/** @param {{ words: typeof t.withoutMoney, about?: string, onRecorded: () => void, onRefused: (error: Error) => void }} props */
function Unanswered({ words, about, onRecorded, onRefused }) {
  const { run, isBusy, error } = useAction(() =>
    repeatUnanswered().then(
      (booking) => {
        notify(words.recorded);
        onRecorded();
        navigate(inArea(booking.name));
      },
      (failure) => (hasUnanswered() ? Promise.reject(failure) : onRefused(failure)),
    ),
  );
  // A busy button holds keys back, which a repetition that nobody has asked for must not do.
  const [isAsked, setAsked] = useState(true);
  /** @param {boolean} byPerson */
  const ask = (byPerson) => {
    setAsked(byPerson);
    run();
  };
  useEffect(() => void run(), []);
  useEffect(() => {
    const timer = isUndecided(error) ? setTimeout(() => ask(false), AGAIN_MS) : undefined;
    return () => clearTimeout(timer);
  }, [error]);
  return html`
    <${Note} title=${words.unanswered}>
      ${about && html`<p><bdi>${about}</bdi></p>`}
      <p>${words.unansweredText}</p>
      <button class="quiet" aria-busy=${isBusy && isAsked} onClick=${() => ask(true)}>${w.tryAgain}</button>
    <//>`;
}
