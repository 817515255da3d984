/** The devices that scan an event's tickets. Each has a gate key of its own. */
import { MAX_GATE_LENGTH, setupLink } from '../gate/device.js';
import { t as gate } from '../gate/words.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { CheckField, Form, TextField, useValues } from '../staff/fields.js';
import { Card, Loaded } from '../staff/layout.js';
import { Table, usePaged } from '../staff/table.js';
import { s } from '../staff/words.js';

/** @import { ApiKeyJson } from '@api/apikey/v1/api_key_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */

const KEYS = 'apikey.ApiKeyService';
/** Leaves time to upload scans, and for an event that starts a little later. */
const VALID_AFTER_START_MS = 7 * 86_400_000;

const t = ownWords({
  en: {
    devices: 'Devices',
    none: 'No device is set up. A phone needs only a browser.',
    setUp: 'Set up a device',
    allEvents: 'For all events',
    allEventsHint: 'Otherwise only for this one, until a week after its start.',
    scope: 'Events',
    chosen: (/** @type {number} */ count) => (count === 1 ? 'Only this one' : `${count} events`),
    create: 'Show the QR code',
    scanIt:
      'Scan this with the device’s camera app, or open the link there. It is shown only once. Whoever has it can admit people.',
    qrCode: 'QR code that sets up the device',
    link: 'Link',
    removeTitle: 'Sign this device out?',
    removeText: 'It can neither scan online nor upload until it is set up again. Check that it has no scans to upload.',
  },
  de: {
    devices: 'Geräte',
    none: 'Kein Gerät ist eingerichtet. Ein Telefon braucht nur einen Browser.',
    setUp: 'Gerät einrichten',
    allEvents: 'Für alle Veranstaltungen',
    allEventsHint: 'Sonst nur für diese, bis eine Woche nach ihrem Beginn.',
    scope: 'Veranstaltungen',
    chosen: (count) => (count === 1 ? 'Nur diese' : `${count} Veranstaltungen`),
    create: 'QR-Code anzeigen',
    scanIt:
      'Scannen Sie dies mit der Kamera-App des Geräts, oder öffnen Sie dort den Link. Er wird nur einmal angezeigt. Wer ihn hat, kann Personen einlassen.',
    qrCode: 'QR-Code zum Einrichten des Geräts',
    link: 'Link',
    removeTitle: 'Dieses Gerät abmelden?',
    removeText:
      'Es kann weder online scannen noch übertragen, bis es neu eingerichtet ist. Prüfen Sie, dass es keine Scans mehr zu übertragen hat.',
  },
});

/** @param {{ event: EventJson }} props */
export function GateDevices({ event }) {
  const [isAdding, setAdding] = useState(false);
  const [removed, setRemoved] = useState(/** @type {ApiKeyJson | undefined} */ (undefined));
  /** @param {ApiKeyJson} key */
  const admitsHere = ({ roles, events, expired }) =>
    !expired && String(roles) === 'ROLE_GATE' && (!events || events.includes(event.name ?? ''));
  const keys = usePaged(async () => ({ rows: (await api(KEYS, 'ListApiKeys')).apiKeys?.filter(admitsHere) }), []);
  /** @type {import('../staff/table.js').Column<ApiKeyJson>[]} */
  const columns = [
    { title: gate.gate, cell: (key) => key.displayName },
    { title: t.scope, cell: ({ events }) => (events ? t.chosen(events.length) : t.allEvents) },
    {
      title: s.actions,
      kind: 'actions',
      cell: (key) => html`<button class="link" onClick=${() => setRemoved(key)}>${s.remove}</button>`,
    },
  ];
  return html`
    <${Card} title=${t.devices} actions=${html`<button class="primary" onClick=${() => setAdding(true)}>${t.setUp}</button>`}>
      <${Table} label=${t.devices} ...${keys} columns=${columns} empty=${t.none} />
    <//>
    ${isAdding && html`<${NewDevice} event=${event} onCreate=${keys.reload} onClose=${() => setAdding(false)} />`}
    ${
      removed &&
      html`<${Confirm} title=${t.removeTitle} text=${t.removeText} sums=${[[gate.gate, removed.displayName]]} label=${s.remove} isDanger
        action=${() => api(KEYS, 'RevokeApiKey', { name: removed.name }).then(keys.reload)} onClose=${() => setRemoved(undefined)} />`
    }`;
}

/** @param {{ event: EventJson, onCreate: () => void, onClose: () => void }} props */
function NewDevice({ event: { name = '', startTime = '' }, onCreate, onClose }) {
  const { values, field } = useValues({ gate: '', isForAll: false });
  const [openMs] = useState(Date.now);
  const [link, setLink] = useState('');
  const once = useRequestId();
  const create = async () => {
    const expireTime = new Date(Math.max(openMs, Date.parse(startTime)) + VALID_AFTER_START_MS).toISOString();
    /** @type {ApiKeyJson} */
    const apiKey = {
      displayName: values.gate,
      roles: ['ROLE_GATE'],
      ...(!values.isForAll && { events: [name], expireTime }),
    };
    const created = await once({ apiKey }, (request) => api(KEYS, 'CreateApiKey', request));
    // The answer to a repeated request has no secret.
    const { secret = '' } = created.secret
      ? created
      : await api(KEYS, 'RotateApiKey', { name: created.name, requestId: newRequestId() });
    setLink(setupLink({ key: secret, gate: values.gate.trim(), event: name }));
    onCreate();
  };
  return html`
    <${Dialog} title=${t.setUp} onClose=${onClose}>
      ${
        link
          ? html`<${SetupCode} uri=${link} />`
          : html`
            <${Form} action=${create} label=${t.create} onCancel=${onClose}>
              <${TextField} label=${gate.gateName} hint=${gate.gateNameHint} required maxlength=${MAX_GATE_LENGTH} ...${field('gate')} />
              <${CheckField} label=${t.allEvents} hint=${t.allEventsHint} ...${field('isForAll')} />
            <//>`
      }
    <//>`;
}

/** @param {{ uri: string }} props */
function SetupCode({ uri }) {
  const drawn = useLoaded(() => api('gate.GateService', 'DrawSetupLink', { uri }), [uri]);
  /** @param {{ qrCodeSvg?: string }} code */
  const picture = ({ qrCodeSvg = '' }) =>
    html`<img class="gate-setup-code" alt=${t.qrCode} src="data:image/svg+xml,${encodeURIComponent(qrCodeSvg)}" />`;
  return html`
    <p>${t.scanIt}</p>
    <${Loaded} state=${drawn}>${picture}<//>
    <${TextField} label=${t.link} readonly value=${uri}
      onFocus=${(/** @type {{ currentTarget: HTMLInputElement }} */ { currentTarget }) => currentTarget.select()} />`;
}
