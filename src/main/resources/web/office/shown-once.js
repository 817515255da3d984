/** A secret that its reader has to take along now. */
import { useAction } from '../shared/action.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { Problem } from '../staff/notice.js';

const t = ownWords({
  en: { copy: 'Copy', copied: 'Copied' },
  de: { copy: 'Kopieren', copied: 'Kopiert' },
});

/** A browser offers its clipboard only over HTTPS, and on the machine itself. @param {{ text: string }} props */
export function ShownOnce({ text }) {
  const [isCopied, setCopied] = useState(false);
  const copy = useAction(() => navigator.clipboard.writeText(text).then(() => setCopied(true)));
  return html`
    <code class="shown-once">${text}</code>
    ${navigator.clipboard && html`<p><button type="button" class="quiet" aria-live="polite" onClick=${copy.run}>${isCopied ? t.copied : t.copy}</button></p>`}
    <${Problem} error=${copy.error} />`;
}
