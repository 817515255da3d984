/** A dialog is open while it is rendered: `${isOpen && html`<${Dialog} onClose=${() => setOpen(false)}>…`}`. */
import { Waiting } from '../shared/parts.js';
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { confirmChosen, focusStart } from './dialog-keys.js';
import { useElementId } from './element-id.js';
import { Form } from './fields.js';
import { Icon } from './icons.js';
import { Facts } from './layout.js';
import { notify, Problem } from './notice.js';
import { forgetOvertaken, useOvertaken } from './overtaken.js';
import { isSending, useUnsaved } from './unsaved.js';

/** @import { Content, FactRows } from './layout.js' */
/** @import { News } from './overtaken.js' */

/** @param {{ title: string, onClose: () => void, isWide?: boolean, children?: Content }} props */
export function Dialog({ title, onClose, isWide, children }) {
  const dialog = useRef(/** @type {HTMLDialogElement | null} */ (null));
  const id = useElementId();
  const [isTouched, setTouched] = useState(false);
  // The counter keeps a sale across a reload.
  useUnsaved(isTouched && location.pathname.startsWith('/office'));
  useLayoutEffect(() => {
    const opener = /** @type {HTMLElement | null} */ (document.activeElement);
    const shown = dialog.current;
    shown?.showModal();
    forgetOvertaken();
    const stop = shown && focusStart(shown);
    return () => {
      stop?.();
      // When the browser closes a dialog, it gives the focus back itself, and the user may have moved on since.
      if (shown?.hasAttribute('open')) queueMicrotask(() => opener?.focus());
    };
  }, []);
  /** Closes at once, so that the key after Esc already finds the page ready. @param {Event} event */
  const onCancel = (event) => {
    if (event.target !== dialog.current || !event.cancelable) return;
    event.preventDefault();
    if (!isSending.value) onClose();
  };
  // The browser reports its own closing a frame later, when another dialog may have taken this one's place.
  const onClosed = () => dialog.current && (isSending.value ? dialog.current.showModal() : onClose());
  return html`
    <dialog ref=${dialog} class="sheet" tabindex="-1" data-wide=${isWide || undefined} aria-labelledby=${id} onClose=${onClosed} onInput=${() => setTouched(true)}
      onKeyDown=${confirmChosen} onCancel=${onCancel}>
      <h2 id=${id}>${title}</h2>
      <div class="stack">${children}</div>
      <button type="button" class="icon-button close" aria-label=${w.close} onClick=${() => isSending.value || onClose()}><${Icon} name="close" /></button>
    </dialog>`;
}

/** The sums of a dialog. As a child of its form, they and its children stay in sight with the buttons. @param {{ rows?: FactRows | false, children?: Content }} props */
export const Sums = ({ rows, children }) =>
  html`<div class="dialog-sums" role="status">${rows && rows.length > 0 && html`<${Facts} kind="sums" rows=${rows} />`}${children}</div>`;

/**
 * Asks before an action, and closes when it has worked. `sums` are shown first; if they are a function, the button waits
 * for its answer. Children may be fields.
 *
 * @param {{ title: string, head?: Content, text?: Content, sums?: FactRows | (() => Promise<FactRows>), label: string, isDanger?: boolean,
 *   disabled?: boolean, isWide?: boolean, action: () => Promise<unknown>, onClose: () => void, texts?: Record<string, string[]>, children?: Content }} props
 */
export function Confirm({ title, head, text, sums, action, onClose, isWide, children, ...form }) {
  const loaded = useLoaded(async () => (typeof sums === 'function' ? sums() : []), []);
  const rows = typeof sums === 'function' ? loaded.value : (sums ?? []);
  return html`
    <${Dialog} ...${{ title, onClose, isWide }}>
      <${Form} ...${form} action=${() => action().then(onClose)} disabled=${!rows || form.disabled} onCancel=${onClose}>
        ${head}
        ${text && html`<p>${text}</p>`}
        ${rows ? rows.length > 0 && html`<${Sums} rows=${rows} />` : !loaded.error && html`<${Waiting} lines=${2} />`}
        <${Problem} error=${loaded.error} retry=${loaded.reload} texts=${form.texts} />
        ${children}
      <//>
    <//>`;
}

/** @typedef {(Component: Function, more?: object) => () => void} Open returns what a button does to open a dialog */

/**
 * Keeps a page's one open dialog. That gets `props`, `reload`, `onClose`, and an `onDone` that shows a notice and reloads.
 *
 * @param {object} props
 * @param {() => void} reload
 * @param {{ news?: News, linked?: Record<string, Function | false> }} [options] `news` closes a dialog that somebody else has
 *   overtaken. `linked` are the dialogs that a link opens by its `#fragment`, which counts only once.
 */
export function useDialogs(props, reload, { news, linked = {} } = {}) {
  const [arrival] = useState(location.hash);
  useLayoutEffect(() => history.replaceState(history.state, '', location.pathname + location.search), []);
  const [{ Component, more }, setDialog] = useState(
    /** @type {{ Component?: Function | false, more?: object }} */ ({ Component: linked[arrival] }),
  );
  /** @type {Open} */
  const open = (Component, more) => () => setDialog({ Component, more });
  const onClose = () => setDialog({});
  useOvertaken(Component, news, () => {
    onClose();
    reload();
  });
  /** @param {string} text */
  const onDone = (text) => {
    onClose();
    notify(text);
    reload();
  };
  return {
    arrival,
    open,
    onDone,
    dialog: Component && html`<${Component} ...${props} ...${more} ...${{ reload, onDone, onClose }} />`,
  };
}
