/** What the pages of API keys and of webhooks share. */

import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { Dialog } from '../staff/dialog.js';
import { Form } from '../staff/fields.js';
import { ShownOnce } from './shown-once.js';

const t = ownWords({
  en: {
    title: 'The secret',
    once: 'Copy it now, and keep it like a password. It is not shown again.',
    lost: 'It has worked, but the answer with the secret was lost. Choose “New secret” to get another one.',
    done: 'Done',
  },
  de: {
    title: 'Das Geheimnis',
    once: 'Kopieren Sie es jetzt und verwahren Sie es wie ein Passwort. Es wird nicht wieder angezeigt.',
    lost: 'Es hat geklappt, aber die Antwort mit dem Geheimnis ging verloren. „Neues Geheimnis“ erzeugt ein anderes.',
    done: 'Fertig',
  },
});

/** @param {{ secret?: string, onClose: () => void }} props a repeated request has no secret */
export const SecretDialog = ({ secret, onClose }) => html`
  <${Dialog} title=${t.title} onClose=${onClose}>
    <p>${secret ? t.once : t.lost}</p>
    ${secret && html`<${ShownOnce} text=${secret} />`}
    <${Form} label=${t.done} action=${async () => onClose()} />
  <//>`;
