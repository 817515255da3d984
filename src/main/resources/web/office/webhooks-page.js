import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm, Dialog as Sheet } from '../staff/dialog.js';
import { Form, TextField, TimeField, useValues } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Badge, Card, Empty, Facts, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { houseZone, s, when } from '../staff/words.js';
import { useEditing } from './editing.js';
import { SecretDialog } from './integration-parts.js';
import { ChoicesField } from './parts.js';

/** @import { WebhookEndpointJson as Endpoint } from '@api/webhook/v1/webhook_service_pb.js' */
/** @typedef {{ endpoint: Endpoint, types: string[], onDone: (made?: Endpoint) => void, onClose: () => void }} EndpointDialogProps */

const t = ownWords({
  en: {
    title: 'Webhooks',
    text: 'Tell the house’s own systems of each sale, return and change.',
    none: 'There is no endpoint yet.',
    create: 'New endpoint',
    refresh: 'Refresh',
    name: 'Name',
    uri: 'URL',
    types: 'Types',
    allTypes: 'All',
    typesHint: 'Choose none for all types.',
    states: { STATE_ACTIVE: 'Active', STATE_FAILING: 'Failing', STATE_SWITCHED_OFF: 'Switched off' },
    delivered: 'Delivered',
    waiting: 'Waiting',
    lastError: 'Last error',
    nextTry: 'Next try',
    twoSignatures: 'Two signatures until',
    test: 'Send a test',
    testText: 'The receiver gets a signed message of the type “test”.',
    tested: 'The test was delivered.',
    rotate: 'New secret',
    rotateText: 'For a day, messages are signed with both the new secret and the old one.',
    resume: 'Resume',
    resumeText: 'Delivery is tried again at once.',
    resumed: 'The endpoint is resumed.',
    from: 'Send records from',
    fromHint: 'Leave it empty to go on where delivery stands. Records before this time are not sent.',
    deleteText: 'What the endpoint has not got yet is not sent.',
    deleted: 'The endpoint is deleted.',
    problems: { INTEGRATION_LIMIT: ['There are too many endpoints', 'Delete one that is no longer needed.'] },
  },
  de: {
    title: 'Webhooks',
    text: 'Melden den eigenen Systemen des Hauses jeden Verkauf, jede Rückgabe und jede Änderung.',
    none: 'Es gibt noch keinen Endpunkt.',
    create: 'Neuer Endpunkt',
    refresh: 'Aktualisieren',
    name: 'Name',
    uri: 'URL',
    types: 'Typen',
    allTypes: 'Alle',
    typesHint: 'Ohne Auswahl werden alle Typen gesendet.',
    states: { STATE_ACTIVE: 'Aktiv', STATE_FAILING: 'Gestört', STATE_SWITCHED_OFF: 'Abgeschaltet' },
    delivered: 'Zugestellt',
    waiting: 'Wartend',
    lastError: 'Letzter Fehler',
    nextTry: 'Nächster Versuch',
    twoSignatures: 'Zwei Signaturen bis',
    test: 'Test senden',
    testText: 'Der Empfänger bekommt eine signierte Nachricht vom Typ „test“.',
    tested: 'Der Test wurde zugestellt.',
    rotate: 'Neues Geheimnis',
    rotateText: 'Einen Tag lang werden Nachrichten mit dem neuen und dem alten Geheimnis signiert.',
    resume: 'Fortsetzen',
    resumeText: 'Die Zustellung wird sofort wieder versucht.',
    resumed: 'Der Endpunkt läuft wieder.',
    from: 'Einträge senden ab',
    fromHint: 'Leer setzt dort fort, wo die Zustellung steht. Einträge vor dieser Zeit werden nicht gesendet.',
    deleteText: 'Was der Endpunkt noch nicht bekommen hat, wird nicht mehr gesendet.',
    deleted: 'Der Endpunkt ist gelöscht.',
    problems: {
      INTEGRATION_LIMIT: ['Es gibt zu viele Endpunkte', 'Löschen Sie einen, der nicht mehr gebraucht wird.'],
    },
  },
});

const WEBHOOKS = 'webhook.WebhookService';
const TONES = { STATE_ACTIVE: 'good', STATE_FAILING: 'warn', STATE_SWITCHED_OFF: 'bad' };
/** A receiver has ten seconds. */
const TEST_MS = 15_000;

/** @param {Endpoint} endpoint */
const nameOf = ({ displayName, uri = '' }) => displayName || new URL(uri).host;

export function WebhooksPage() {
  const list = useLoaded(() => api(WEBHOOKS, 'ListWebhookEndpoints', {}), []);
  const [open, setOpen] = useState(/** @type {{ Dialog?: Function, endpoint?: Endpoint }} */ ({}));
  const [made, setMade] = useState(/** @type {Endpoint | undefined} */ (undefined));
  /** @param {Endpoint} [endpoint] */
  const onDone = (endpoint) => {
    setMade(endpoint);
    list.reload();
  };
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      <button class="quiet" onClick=${list.reload}>${t.refresh}</button>
      <button class="primary" onClick=${() => setOpen({ Dialog: Editor, endpoint: {} })}><${Icon} name="plus" />${t.create}</button>
    <//>
    <${Loaded} state=${list}>${(/** @type {NonNullable<typeof list.value>} */ { webhookEndpoints = [] }) =>
      webhookEndpoints.length === 0
        ? html`<${Empty} text=${t.none} />`
        : webhookEndpoints.map(
            (endpoint) => html`<${EndpointCard} key=${endpoint.name} endpoint=${endpoint} onOpen=${setOpen} />`,
          )}
    <//>
    ${open.Dialog && html`<${open.Dialog} endpoint=${open.endpoint} types=${list.value?.knownTypes ?? []} onDone=${onDone} onClose=${() => setOpen({})} />`}
    ${made && !open.Dialog && html`<${SecretDialog} secret=${made.secret} onClose=${() => setMade(undefined)} />`}`;
}

/** @param {{ endpoint: Endpoint, onOpen: (open: { Dialog: Function, endpoint: Endpoint }) => void }} props */
function EndpointCard({ endpoint, onOpen }) {
  const { uri, types, state = '', groups = [] } = endpoint;
  /** @param {'deliveredCount' | 'backlogCount'} key */
  const sum = (key) => groups.reduce((total, group) => total + Number(group[key] ?? 0), 0);
  const [failed] = groups
    .filter((group) => group.lastError)
    .sort((a, b) => Date.parse(b.lastErrorTime ?? '') - Date.parse(a.lastErrorTime ?? ''));
  const rows = [
    [t.uri, html`<span class="endpoint-uri">${uri}</span>`],
    [t.types, types?.join(', ') || t.allTypes],
    [t.delivered, sum('deliveredCount')],
    [t.waiting, sum('backlogCount')],
    failed && [
      t.lastError,
      html`<span lang="en">${failed.lastError}</span> (${when(failed.lastErrorTime, houseZone())})`,
    ],
    [t.nextTry, when(groups.find((group) => group.nextTryTime)?.nextTryTime, houseZone())],
    [t.twoSignatures, when(endpoint.oldSecretExpireTime, houseZone())],
  ];
  /** @type {(text: string, Dialog: Function) => unknown} */
  const button = (text, Dialog) =>
    html`<button class="quiet" onClick=${() => onOpen({ Dialog, endpoint })}>${text}</button>`;
  return html`
    <${Card} title=${nameOf(endpoint)} actions=${html`<${Badge} tone=${Object(TONES)[state]}>${Object(t.states)[state]}<//>`}>
      <${Facts} rows=${rows} />
      <div class="cluster">
        ${button(t.test, Test)}${button(s.edit, Editor)}${button(t.resume, Resumption)}${button(t.rotate, Rotation)}${button(s.delete, Deletion)}
      </div>
    <//>`;
}

/** @param {EndpointDialogProps} props */
function Editor({ endpoint, types, onDone, onClose }) {
  const { name } = endpoint;
  const once = useRequestId();
  const { field, save, conflict } = useEditing({
    resource: endpoint,
    valuesOf: ({ uri = '', displayName = '', types: chosen = [] }) => ({ uri, displayName, types: chosen }),
    labels: { uri: t.uri, displayName: t.name, types: t.types },
    load: async () =>
      (await api(WEBHOOKS, 'ListWebhookEndpoints', {})).webhookEndpoints?.find((each) => each.name === name) ??
      endpoint,
    store: ({ etag }, values) =>
      once({ webhookEndpoint: { name, ...values }, etag }, (request) =>
        api(WEBHOOKS, name ? 'UpdateWebhookEndpoint' : 'CreateWebhookEndpoint', request),
      ),
    onSaved: (saved) => {
      onDone(name ? undefined : saved);
      onClose();
    },
  });
  return html`
    <${Sheet} title=${name ? s.edit : t.create} onClose=${onClose} isWide>
      <${Form} label=${s.save} action=${save} onCancel=${onClose} texts=${t.problems}>
        <${TextField} label=${t.uri} type="url" required maxlength="2000" placeholder="https://" ...${field('uri')} />
        <${TextField} label=${t.name} hint=${s.optional} maxlength="100" ...${field('displayName')} />
        <${ChoicesField} label=${t.types} hint=${t.typesHint} options=${types.map((type) => [type, type])} ...${field('types')} />
        ${conflict}
      <//>
    <//>`;
}

/** @param {EndpointDialogProps} props */
function Test({ endpoint, onClose }) {
  const send = async () => {
    const { problem } = await api(
      WEBHOOKS,
      'SendTestWebhook',
      { name: endpoint.name },
      { timeoutMs: TEST_MS, attemptMs: TEST_MS },
    );
    if (problem) throw new Error(problem);
    notify(t.tested);
  };
  return html`<${Confirm} title="${t.test}: ${nameOf(endpoint)}" text=${t.testText} label=${t.test} action=${send} onClose=${onClose} />`;
}

/** @param {EndpointDialogProps} props */
function Resumption({ endpoint, onDone, onClose }) {
  const once = useRequestId();
  const { values, field } = useValues({ startTime: /** @type {string | undefined} */ (undefined) });
  const resume = async () => {
    await once({ name: endpoint.name, ...values }, (request) => api(WEBHOOKS, 'ResumeWebhookEndpoint', request));
    notify(t.resumed);
    onDone();
  };
  return html`
    <${Confirm} title="${t.resume}: ${nameOf(endpoint)}" text=${t.resumeText} label=${t.resume} action=${resume} onClose=${onClose}>
      <${TimeField} label=${t.from} hint=${t.fromHint} zone=${houseZone()} ...${field('startTime')} />
    <//>`;
}

/** @param {EndpointDialogProps} props */
function Rotation({ endpoint, onDone, onClose }) {
  const once = useRequestId();
  const rotate = () =>
    once({ name: endpoint.name }, (request) => api(WEBHOOKS, 'RotateWebhookSecret', request)).then(onDone);
  return html`<${Confirm} title="${t.rotate}: ${nameOf(endpoint)}" text=${t.rotateText} label=${t.rotate} action=${rotate} onClose=${onClose} />`;
}

/** @param {EndpointDialogProps} props */
function Deletion({ endpoint, onDone, onClose }) {
  const once = useRequestId();
  const remove = async () => {
    await once({ name: endpoint.name }, (request) => api(WEBHOOKS, 'DeleteWebhookEndpoint', request));
    notify(t.deleted);
    onDone();
  };
  return html`<${Confirm} title="${s.delete}: ${nameOf(endpoint)}" text=${t.deleteText} label=${s.delete} isDanger action=${remove} onClose=${onClose} />`;
}
