/** What the house needs to sell: the list of `usher doctor`. */
import { useLive } from '../shared/live.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { language } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Badge, Card, Loaded, PageHeader } from '../staff/layout.js';
import { inGerman } from './setup-words.js';

/** @import { CheckSetupResponseJson, SetupFindingJson } from '@api/cluster/v1/cluster_service_pb.js' */

/** The node waits 10 s for other servers. */
const ATTEMPT_MS = 15_000;
const TONES = { STATUS_OK: 'good', STATUS_WARNING: 'warn', STATUS_FAILED: 'bad' };
const MENDED_IN_SETTINGS = ['ADDRESS_LINKS_DIFFER', 'SELLER_INCOMPLETE', 'TEXTS_INCOMPLETE'];

const t = ownWords({
  en: {
    title: 'Checklist',
    text: 'What the house needs to sell. Checking makes no payment and sends no email.',
    again: 'Check again',
    statuses: { STATUS_OK: 'OK', STATUS_WARNING: 'Warning', STATUS_FAILED: 'Failed', STATUS_SKIPPED: 'Not checked' },
    subjects: {
      address: 'Address',
      visitors: 'Visitors’ addresses',
      certificate: 'Certificate',
      proxy: 'Machines’ proxies',
      provider: 'Payment provider',
      ways: 'Ways to pay',
      webhook: 'Provider’s webhook',
      mail: 'Email',
      sender: 'Sender’s domain',
      seller: 'Seller',
      texts: 'Legal texts',
      password: 'First password',
      factor: 'Second factor',
      nodes: 'Nodes',
      clocks: 'Clocks',
      disk: 'Disk space',
      backup: 'Backup',
      tls: 'Nodes’ certificates',
      heap: 'Memory',
      integrations: 'Integrations',
      settlements: 'Open payments',
      limits: 'Limits',
      sales: 'Sales',
    },
  },
  de: {
    title: 'Checkliste',
    text: 'Was das Haus zum Verkaufen braucht. Die Prüfung löst keine Zahlung und keine E-Mail aus.',
    again: 'Erneut prüfen',
    statuses: {
      STATUS_OK: 'In Ordnung',
      STATUS_WARNING: 'Warnung',
      STATUS_FAILED: 'Fehler',
      STATUS_SKIPPED: 'Nicht geprüft',
    },
    subjects: {
      address: 'Adresse',
      visitors: 'Adressen der Besuche',
      certificate: 'Zertifikat',
      proxy: 'Proxys der Maschinen',
      provider: 'Zahlungsanbieter',
      ways: 'Zahlungsarten',
      webhook: 'Webhook des Anbieters',
      mail: 'E-Mail',
      sender: 'Domain des Absenders',
      seller: 'Verkäufer',
      texts: 'Rechtstexte',
      password: 'Erstes Passwort',
      factor: 'Zweiter Faktor',
      nodes: 'Knoten',
      clocks: 'Uhren',
      disk: 'Speicherplatz',
      backup: 'Sicherung',
      tls: 'Zertifikate der Knoten',
      heap: 'Arbeitsspeicher',
      integrations: 'Integrationen',
      settlements: 'Offene Zahlungen',
      limits: 'Grenzen',
      sales: 'Verkauf',
    },
  },
});

export function SetupPage() {
  // A new check shows no verdict of the one before.
  const [check, setCheck] = useState(0);
  const state = useLive(() => api('cluster.ClusterService', 'CheckSetup', {}, { attemptMs: ATTEMPT_MS }), [check]);
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      <button class="primary" onClick=${() => setCheck(check + 1)}>${t.again}</button>
    <//>
    <${Loaded} state=${state}>${showFindings}<//>`;
}

/** @param {CheckSetupResponseJson} response */
function showFindings({ findings = [] }) {
  const translated = language.value === 'de' ? findings.map(inGerman) : findings;
  return html`<${Card}><ul class="tasks setup-list">${translated.map(showFinding)}</ul><//>`;
}

/** @param {SetupFindingJson} finding */
function showFinding({ subject = '', status = 'STATUS_SKIPPED', code = '', message, nextStep }) {
  const step = MENDED_IN_SETTINGS.includes(code) ? html`<a href="/office/house">${nextStep}</a>` : nextStep;
  return html`
    <li>
      <div class="cluster">
        <strong>${Reflect.get(t.subjects, subject) ?? subject}</strong>
        <${Badge} tone=${Reflect.get(TONES, status)}>${Reflect.get(t.statuses, status)}<//>
      </div>
      <p>${message}</p>
      ${step && html`<p class="hint">${step}</p>`}
    </li>`;
}
