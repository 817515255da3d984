/** Keeps the fields that a dialog rarely needs behind one link. */
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';

/** @import { Content } from './layout.js' */

/** @typedef {[name: string, fields: Content, isUsed?: boolean] | false | undefined} Part the name is written as inside a sentence */

/**
 * The link names the parts. Once shown they stay, and a part that is used shows at once, so nothing typed is sent unseen.
 *
 * @param {{ parts: Part[], onUnfold?: () => void }} props
 */
export function Folded({ parts, onUnfold }) {
  const [isUnfolded, setUnfolded] = useState(false);
  const box = useRef(/** @type {HTMLElement | null} */ (null));
  const isShown = useRef(false);
  useLayoutEffect(() => {
    if (!isUnfolded) return;
    const first = box.current?.querySelector('input');
    first?.focus();
    first?.select();
  }, [isUnfolded]);
  const offered = parts.flatMap((part) => (part ? [part] : []));
  if (offered.length === 0) return null;
  isShown.current ||= isUnfolded || offered.some(([, , isUsed]) => isUsed);
  if (isShown.current)
    return html`<div class="stack unfolded" ref=${box}>${offered.map(([name, fields]) => html`<div class="stack" key=${name}>${fields}</div>`)}</div>`;
  const names = offered.map(([name]) => name).join(', ');
  const unfold = () => {
    setUnfolded(true);
    onUnfold?.();
  };
  return html`<button type="button" class="link unfold" onClick=${unfold}>${names[0].toUpperCase()}${names.slice(1)}…</button>`;
}
