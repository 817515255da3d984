/** Notices that somebody else has changed what a form is about. The page then says so, and is read again. */
import { Note } from '../shared/parts.js';
import { html, useEffect, useLayoutEffect, useRef } from '../shared/preact.js';
import { path } from '../shared/router.js';
import { Store, useStore } from '../shared/store.js';
import { hasChangedNothing } from './api.js';
import { s } from './words.js';

/**
 * Reads the page's subject again, and returns a sentence about it if it is no longer as the page shows it.
 *
 * @typedef {() => Promise<string | false>} News
 */

const told = new Store('');
path.subscribe(() => told.set(''));

/** @type {((isRefused: boolean) => Promise<boolean>) | undefined} */
let check;

/**
 * Asks for `news` when a form appears, and whenever the server refuses it.
 *
 * @param {unknown} form any value that stands for the form, and is unset while none is shown
 * @param {News | undefined} news
 * @param {() => void} onOvertaken closes the form and reads the page again, or leads to another page
 */
export function useOvertaken(form, news, onOvertaken) {
  const latest = useRef({ news, onOvertaken });
  latest.current = { news, onOvertaken };
  useLayoutEffect(() => {
    if (!form || !news) return undefined;
    /** @param {boolean} isRefused */
    const own = async (isRefused) => {
      const text = await latest.current.news?.().catch(() => '');
      // While the form is being sent, the change may be its own.
      const isSent = !isRefused && document.querySelector('.form-buttons [aria-busy=true]');
      if (!text || check !== own || isSent) return false;
      latest.current.onOvertaken();
      told.set(text);
      return true;
    };
    check = own;
    own(false);
    return () => {
      if (check === own) check = undefined;
    };
  }, [form]);
}

/** Whether another person's change explains this error. The page has then said so. @param {unknown} error */
export const isOvertaken = async (error) => Boolean(hasChangedNothing(error) && (await check?.(true)));

export const forgetOvertaken = () => told.set('');

/** Takes the keyboard, so that a further Enter presses nothing on the changed page. */
export function OvertakenNote() {
  const text = useStore(told);
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  useEffect(() => box.current?.focus(), [text]);
  return (
    text &&
    html`<div class="overtaken" tabindex="-1" ref=${box}><${Note} title=${s.overtaken}><p>${text} ${s.overtakenText}</p><//></div>`
  );
}
