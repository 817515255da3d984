/** Operators manage all keys here, the box office only gate keys; auditors look. */

import { lastPart } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { SelectField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Badge, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { useEvents } from './catalog.js';
import { SecretDialog } from './integration-parts.js';
import { ChoicesField } from './parts.js';

/** @import { ApiKeyJson } from '@api/apikey/v1/api_key_service_pb.js' */
/** @import { RoleJson } from '@api/auth/v1/auth_service_pb.js' */
/** @typedef {{ apiKey: ApiKeyJson, onDone: (made?: ApiKeyJson) => void, onClose: () => void }} KeyDialogProps */

const t = ownWords({
  en: {
    title: 'API keys',
    text: 'For scanners and the house’s own programs. A key has roles, as a person has.',
    none: 'There is no key yet.',
    create: 'New key',
    name: 'Name',
    roles: 'Roles',
    creator: 'Created by',
    keyRoles: { CUSTOMER: 'Customer', SITE: 'Own site', READER: 'Reader' },
    allEvents: 'All',
    eventsHint: 'Choose none for all events. A limited key reaches nothing of the others.',
    expires: 'Valid until',
    never: 'No end',
    expired: 'Expired',
    expiresHint: 'Leave it empty for no end.',
    rotate: 'New secret',
    rotateText: 'The key keeps its roles and events.',
    overlap: 'The old secret works',
    overlaps: { '0s': 'no longer', '3600s': 'for an hour', '86400s': 'for a day', '604800s': 'for a week' },
    revoke: 'Revoke',
    revokeText: 'The key stops working at once. This cannot be undone.',
    revoked: 'The key is revoked.',
    problems: { INTEGRATION_LIMIT: ['There are too many keys', 'Revoke one that is no longer needed.'] },
  },
  de: {
    title: 'API-Schlüssel',
    text: 'Für Scanner und die eigenen Programme des Hauses. Ein Schlüssel hat Rollen wie eine Person.',
    none: 'Es gibt noch keinen Schlüssel.',
    create: 'Neuer Schlüssel',
    name: 'Name',
    roles: 'Rollen',
    creator: 'Erstellt von',
    keyRoles: { CUSTOMER: 'Kundschaft', SITE: 'Eigene Website', READER: 'Nur lesen' },
    allEvents: 'Alle',
    eventsHint: 'Ohne Auswahl gilt er für alle. Ein beschränkter Schlüssel erreicht nichts von den anderen.',
    expires: 'Gültig bis',
    never: 'Unbefristet',
    expired: 'Abgelaufen',
    expiresHint: 'Leer bedeutet unbefristet.',
    rotate: 'Neues Geheimnis',
    rotateText: 'Der Schlüssel behält seine Rollen und Veranstaltungen.',
    overlap: 'Das alte Geheimnis gilt',
    overlaps: {
      '0s': 'nicht mehr',
      '3600s': 'noch eine Stunde',
      '86400s': 'noch einen Tag',
      '604800s': 'noch eine Woche',
    },
    revoke: 'Widerrufen',
    revokeText: 'Der Schlüssel gilt sofort nicht mehr. Das lässt sich nicht rückgängig machen.',
    revoked: 'Der Schlüssel ist widerrufen.',
    problems: {
      INTEGRATION_LIMIT: ['Es gibt zu viele Schlüssel', 'Widerrufen Sie einen, der nicht mehr gebraucht wird.'],
    },
  },
});

const KEYS = 'apikey.ApiKeyService';
const ROLES = ['ROLE_GATE', 'ROLE_BOX_OFFICE', 'ROLE_FINANCE', 'ROLE_ORGANIZER', 'ROLE_AUDITOR', 'ROLE_CUSTOMER'];
/** A key with one of these roles has no other. */
const SOLE_ROLES = ['ROLE_SITE', 'ROLE_READER'];
const DAY_MS = 86_400_000;

/** @param {string} role */
const roleText = (role) => Object({ ...s.roles, ...t.keyRoles })[role.slice('ROLE_'.length)];

/** @param {ApiKeyJson} key */
const mayChange = ({ roles }) => hasRole('OPERATOR') || (hasRole('BOX_OFFICE') && String(roles) === 'ROLE_GATE');

export function ApiKeysPage() {
  const keys = useLoaded(async () => (await api(KEYS, 'ListApiKeys', {})).apiKeys ?? [], []);
  const [open, setOpen] = useState(/** @type {{ Dialog?: Function, apiKey?: ApiKeyJson }} */ ({}));
  const [made, setMade] = useState(/** @type {ApiKeyJson | undefined} */ (undefined));
  /** @param {ApiKeyJson} [key] */
  const onDone = (key) => {
    setMade(key);
    keys.reload();
  };
  /** @type {import('../staff/table.js').Column<ApiKeyJson>[]} */
  const columns = [
    { title: t.name, cell: (key) => html`<bdi>${key.displayName}</bdi>` },
    { title: t.roles, cell: (key) => key.roles?.map(roleText).join(', ') },
    { title: s.events, isMinor: true, cell: (key) => key.events?.map(lastPart).join(', ') || t.allEvents },
    { title: t.creator, isMinor: true, cell: (key) => html`<bdi>${key.creatorDisplayName}</bdi>` },
    {
      title: t.expires,
      cell: (key) =>
        key.expired ? html`<${Badge} tone="bad">${t.expired}<//>` : when(key.expireTime, houseZone()) || t.never,
    },
    {
      title: s.actions,
      kind: 'actions',
      cell: (apiKey) =>
        mayChange(apiKey) &&
        html`
      <button class="quiet" onClick=${() => setOpen({ Dialog: Rotation, apiKey })}>${t.rotate}</button>${' '}
      <button class="quiet" onClick=${() => setOpen({ Dialog: Revocation, apiKey })}>${t.revoke}</button>`,
    },
  ];
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      ${hasRole('OPERATOR', 'BOX_OFFICE') && html`<button class="primary" onClick=${() => setOpen({ Dialog: NewKey })}><${Icon} name="plus" />${t.create}</button>`}
    <//>
    <${Table} label=${t.title} rows=${keys.value} error=${keys.error} reload=${keys.reload} columns=${columns} empty=${t.none} />
    ${open.Dialog && html`<${open.Dialog} apiKey=${open.apiKey} onDone=${onDone} onClose=${() => setOpen({})} />`}
    ${made && !open.Dialog && html`<${SecretDialog} secret=${made.secret} onClose=${() => setMade(undefined)} />`}`;
}

/** @param {KeyDialogProps} props */
function NewKey({ onDone, onClose }) {
  const once = useRequestId();
  const events = useEvents(DAY_MS);
  const { values, field } = useValues({
    displayName: '',
    roles: /** @type {RoleJson[]} */ (['ROLE_GATE']),
    events: /** @type {string[]} */ ([]),
    expireTime: /** @type {string | undefined} */ (undefined),
  });
  const create = () => once({ apiKey: values }, (request) => api(KEYS, 'CreateApiKey', request)).then(onDone);
  const roles = hasRole('OPERATOR') ? [...ROLES, ...SOLE_ROLES] : ['ROLE_GATE'];
  /** @param {RoleJson[]} chosen */
  const chooseRoles = (chosen) => {
    const added = chosen.filter((role) => !values.roles.includes(role));
    field('roles').onChange(chosen.some((role) => SOLE_ROLES.includes(role)) ? added : chosen);
  };
  return html`
    <${Confirm} title=${t.create} label=${s.save} action=${create} onClose=${onClose} texts=${t.problems} isWide>
      <${TextField} label=${t.name} required maxlength="100" ...${field('displayName')} />
      <${ChoicesField} label=${t.roles} options=${roles.map((role) => [role, roleText(role)])} ...${field('roles')} onChange=${chooseRoles} />
      <${Loaded} state=${events}>${(/** @type {NonNullable<typeof events.value>} */ all) => html`
        <${ChoicesField} label=${s.events} hint=${t.eventsHint} ...${field('events')}
          options=${all.map((event) => [event.name, `${event.displayName}, ${when(event.startTime, event.timeZone)}`])} />`}
      <//>
      <${TimeField} label=${t.expires} hint=${t.expiresHint} zone=${houseZone()} ...${field('expireTime')} />
    <//>`;
}

/** @param {KeyDialogProps} props */
function Rotation({ apiKey, onDone, onClose }) {
  const once = useRequestId();
  const { values, field } = useValues({ overlap: '0s', expireTime: apiKey.expired ? undefined : apiKey.expireTime });
  const rotate = () =>
    once({ name: apiKey.name, ...values }, (request) => api(KEYS, 'RotateApiKey', request)).then(onDone);
  return html`
    <${Confirm} title="${t.rotate}: ${apiKey.displayName}" text=${t.rotateText} label=${t.rotate} action=${rotate} onClose=${onClose}>
      ${!apiKey.expired && html`<${SelectField} label=${t.overlap} options=${Object.entries(t.overlaps)} ...${field('overlap')} />`}
      ${apiKey.expireTime && html`<${TimeField} label=${t.expires} required zone=${houseZone()} ...${field('expireTime')} />`}
    <//>`;
}

/** @param {KeyDialogProps} props */
function Revocation({ apiKey, onDone, onClose }) {
  const revoke = async () => {
    await api(KEYS, 'RevokeApiKey', { name: apiKey.name });
    notify(t.revoked);
    onDone();
  };
  return html`<${Confirm} title="${t.revoke}: ${apiKey.displayName}" text=${t.revokeText} label=${t.revoke} isDanger action=${revoke} onClose=${onClose} />`;
}
