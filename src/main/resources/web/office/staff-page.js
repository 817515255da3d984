/** The accounts that have a role other than customer. */

import { EMAIL_INPUT } from '../shared/field.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { loadUser } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { api, hasRole, staff, useRequestId } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { CheckField, Form, TextField, useValues } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Badge, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { joinedLists, Table, useWholeList } from '../staff/table.js';
import { s, when } from '../staff/words.js';
import { useEditing } from './editing.js';
import { Task } from './parts.js';
import { ShownOnce } from './shown-once.js';

/** @import { ApiKeyJson } from '@api/apikey/v1/api_key_service_pb.js' */
/** @import { RoleJson, UserJson } from '@api/auth/v1/auth_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const t = ownWords({
  en: {
    title: 'Staff',
    text: 'No role includes another. Give each person those that their work needs.',
    add: 'Add a person',
    person: 'Person',
    roles: 'Roles',
    login: 'Login',
    can: {
      ORGANIZER: 'Venues, events, prices, codes and the house’s settings',
      BOX_OFFICE: 'Sells at the counter, finds bookings, takes tickets back',
      GATE: 'Scans tickets',
      FINANCE: 'Reports, exports, credits and refunds',
      OPERATOR: 'Staff, keys and the cluster',
      AUDITOR: 'Reads the list of staff and the cluster’s state',
    },
    you: 'You',
    disabled: 'Disabled',
    invited: 'Temporary password',
    secondFactor: 'Second factor',
    password: 'Password',
    noRole: 'Choose at least one role.',
    rolesHint: 'A new role ends their sessions.',
    exists: 'There is an account with this address',
    giveRoles: 'Give it these roles',
    existsText: (name = '', time = '') => `It was created on ${time}${name && ` by “${name}”`}.`,
    confirmed: 'Its address is confirmed.',
    enables: 'It is disabled, and the roles enable it again.',
    unconfirmed: 'Its address is not confirmed, so anybody may have created it. Ask the person first.',
    temporary: (email = '', time = '') =>
      `Give ${email} this temporary password. It is shown only now, and works until ${time}, to choose one of their own at`,
    reset: ['Reset the password', 'Ends their sessions, and gives you a temporary password for them.', 'Reset'],
    dropFactor: ['Remove the second factor', 'For a lost phone. Ends their sessions.', 'Remove'],
    enable: ['Enable the account', 'It cannot log in at the moment.', 'Enable'],
    remove: ['Remove from the staff', 'They lose all roles at once. The books still name them.', 'Remove'],
    disable: 'Also disable the account',
    disableHint: 'Otherwise they keep a buyer’s account, which lists all that is sold to this email address.',
    theirKeys: 'The API keys that they made are revoked. Keep:',
    keptHint: 'They may still know the secret of a key that you keep, so give it a new one under API keys.',
    problems: {
      EMAIL_UNCONFIRMED: [
        'This account gets no role yet',
        'Ask the person to confirm the address in the shop, or to choose a new password there.',
      ],
      LAST_OPERATOR: ['This is the last operator', 'Give somebody else the role first.'],
    },
  },
  de: {
    title: 'Team',
    text: 'Keine Rolle schließt eine andere ein. Geben Sie jeder Person, was ihre Arbeit braucht.',
    add: 'Person hinzufügen',
    person: 'Person',
    roles: 'Rollen',
    login: 'Anmeldung',
    can: {
      ORGANIZER: 'Spielstätten, Veranstaltungen, Preise, Codes und Einstellungen',
      BOX_OFFICE: 'Verkauft an der Kasse, findet Buchungen, nimmt Karten zurück',
      GATE: 'Scannt Karten',
      FINANCE: 'Berichte, Exporte, Gutschriften und Erstattungen',
      OPERATOR: 'Team, Schlüssel und Cluster',
      AUDITOR: 'Liest die Liste des Teams und den Zustand des Clusters',
    },
    you: 'Sie',
    disabled: 'Gesperrt',
    invited: 'Vorläufiges Passwort',
    secondFactor: 'Zweiter Faktor',
    password: 'Passwort',
    noRole: 'Wählen Sie mindestens eine Rolle.',
    rolesHint: 'Eine neue Rolle beendet die Sitzungen der Person.',
    exists: 'Mit dieser Adresse gibt es schon ein Konto',
    giveRoles: 'Ihm diese Rollen geben',
    existsText: (name = '', time = '') => `Es wurde am ${time}${name && ` von „${name}“`} angelegt.`,
    confirmed: 'Seine Adresse ist bestätigt.',
    enables: 'Es ist gesperrt, und wird mit den Rollen entsperrt.',
    unconfirmed: 'Seine Adresse ist nicht bestätigt; jeder kann es angelegt haben. Fragen Sie erst die Person.',
    temporary: (email = '', time = '') =>
      `Geben Sie ${email} dieses vorläufige Passwort. Es wird nur jetzt angezeigt und dient bis ${time} dazu, ein eigenes zu wählen, unter`,
    reset: [
      'Passwort zurücksetzen',
      'Beendet die Sitzungen und gibt Ihnen ein vorläufiges Passwort für die Person.',
      'Zurücksetzen',
    ],
    dropFactor: ['Zweiten Faktor entfernen', 'Für ein verlorenes Telefon. Beendet die Sitzungen.', 'Entfernen'],
    enable: ['Konto entsperren', 'Es kann sich zurzeit nicht anmelden.', 'Entsperren'],
    remove: [
      'Aus dem Team entfernen',
      'Alle Rollen entfallen sofort. Die Bücher nennen die Person weiter.',
      'Entfernen',
    ],
    disable: 'Auch das Konto sperren',
    disableHint:
      'Sonst behält die Person ein Konto im Shop, das alles zeigt, was an diese E-Mail-Adresse verkauft wird.',
    theirKeys: 'Die API-Schlüssel, die die Person erstellt hat, werden widerrufen. Behalten:',
    keptHint:
      'Die Person kennt vielleicht noch das Geheimnis eines behaltenen Schlüssels. Vergeben Sie unter API-Schlüssel ein neues.',
    problems: {
      EMAIL_UNCONFIRMED: [
        'Dieses Konto bekommt noch keine Rolle',
        'Bitten Sie die Person, die Adresse im Shop zu bestätigen oder dort ein neues Passwort zu wählen.',
      ],
      LAST_OPERATOR: [
        'Das ist die letzte Person mit der Rolle Administration',
        'Geben Sie die Rolle erst jemand anderem.',
      ],
    },
  },
});

const AUTH = 'auth.AuthService';
const ROLES = /** @type {(keyof typeof s.roles)[]} */ (Object.keys(s.roles));
const USERS_PER_PAGE = 1000;

/** @type {(role: keyof typeof s.roles) => RoleJson} */
const inApi = (role) => `ROLE_${role}`;

/** @param {UserJson} [person] */
const rolesOf = (person) => ROLES.filter((role) => person?.roles?.includes(inApi(role)));

/** @param {UserJson} person */
const nameOf = ({ displayName, email = '' }) => displayName || email;

const loadStaff = joinedLists(
  () => ROLES.map(inApi),
  async (role, pageToken) => {
    const request = { role: /** @type {RoleJson} */ (role), pageSize: USERS_PER_PAGE, pageToken };
    const { users, nextPageToken } = await api(AUTH, 'ListUsers', request);
    return { rows: users, nextPageToken };
  },
);

/** Somebody with several roles is listed for each of them. @param {UserJson[]} listed */
const eachOnce = (listed) =>
  [...new Map(listed.map((person) => [person.name, person])).values()].sort((a, b) =>
    nameOf(a).localeCompare(nameOf(b)),
  );

/**
 * Everybody keeps the role customer, so that an account always has one.
 *
 * @type {(person: UserJson, roles: (keyof typeof s.roles)[], enables?: boolean) => Promise<UserJson>}
 */
const setRoles = ({ name, etag }, roles, enables) =>
  api(AUTH, 'UpdateUser', {
    user: { name, roles: ['ROLE_CUSTOMER', ...roles.map(inApi)] },
    updateMask: enables ? 'roles,disabled' : 'roles',
    etag,
    requestId: newRequestId(),
  });

/** @type {Record<'reset' | 'dropFactor' | 'enable' | 'remove', { fits: (person: UserJson) => unknown, run: (person: UserJson, disables?: boolean, keepApiKeys?: string[]) => Promise<unknown> }>} */
const ACTIONS = {
  enable: {
    fits: ({ disabled }) => disabled,
    run: ({ name }) => api(AUTH, 'UpdateUser', { user: { name }, updateMask: 'disabled' }),
  },
  reset: { fits: ({ name }) => name !== staff.value?.name, run: ({ name }) => api(AUTH, 'ResetPassword', { name }) },
  dropFactor: {
    fits: ({ name, totpEnabled }) => totpEnabled && name !== staff.value?.name,
    run: ({ name }) => api(AUTH, 'DisableTotp', { name }),
  },
  remove: {
    fits: () => true,
    run: ({ name }, disables, keepApiKeys) =>
      api(AUTH, 'UpdateUser', {
        user: { name, roles: ['ROLE_CUSTOMER'], disabled: disables },
        updateMask: disables ? 'roles,disabled' : 'roles',
        keepApiKeys,
        requestId: newRequestId(),
      }),
  },
};

export function StaffPage() {
  const people = useWholeList(loadStaff, []);
  const [dialog, setDialog] = useState(
    /** @type {{ person?: UserJson, action?: keyof typeof ACTIONS } | undefined} */ (undefined),
  );
  const [secret, setSecret] = useState(
    /** @type {{ email?: string, temporaryPassword?: string, expireTime?: string }} */ ({}),
  );
  const [disables, setDisables] = useState(true);
  const [keptKeys, setKeptKeys] = useState(/** @type {string[]} */ ([]));
  const mayChange = hasRole('OPERATOR');
  /** @type {(Column<UserJson> | false)[]} */
  const columns = [
    {
      title: t.person,
      cell: (person) => html`
        <strong><bdi>${nameOf(person)}</bdi></strong> ${person.name === staff.value?.name && html`<${Badge} tone="accent">${t.you}<//>`}
        ${person.displayName && html`<small>${person.email}</small>`}`,
    },
    {
      title: t.roles,
      cell: (person) =>
        html`<span class="cluster">${rolesOf(person).map((role) => html`<${Badge}>${s.roles[role]}<//>`)}</span>`,
    },
    { title: t.login, isMinor: true, cell: loginOf },
    mayChange && {
      title: s.actions,
      kind: 'actions',
      cell: (person) => html`<button class="quiet" onClick=${() => setDialog({ person })}>${s.edit}</button>`,
    },
  ];
  const onClose = () => {
    setDialog(undefined);
    setDisables(true);
    setKeptKeys([]);
  };
  /** @type {(person: UserJson, result: unknown) => Promise<void>} */
  const onDone = async (person, result) => {
    if (Object(result).temporaryPassword) setSecret({ email: person.email, ...Object(result) });
    else notify(s.saved);
    onClose();
    await (person.name === staff.value?.name ? loadUser() : undefined);
    await people.reload();
  };
  const { person, action } = dialog ?? {};
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      ${mayChange && html`<button class="primary" onClick=${() => setDialog({})}><${Icon} name="plus" />${t.add}</button>`}
    <//>
    <${Table} label=${t.title} ...${people} rows=${people.rows && eachOnce(people.rows)} columns=${columns} />
    ${dialog && !person && html`<${AddDialog} ...${{ onDone, onClose }} />`}
    ${person && !action && html`<${PersonDialog} ...${{ person, onDone, onClose }} onAction=${(/** @type {typeof action} */ key) => setDialog({ person, action: key })} />`}
    ${
      person &&
      action &&
      html`<${Confirm} title="${t[action][0]}: ${nameOf(person)}" text=${t[action][1]} label=${t[action][2]} isDanger=${action !== 'enable'} texts=${t.problems}
        action=${async () => onDone(person, await ACTIONS[action].run(person, disables, keptKeys))} onClose=${onClose}>
        ${action === 'remove' && html`<${CheckField} label=${t.disable} hint=${t.disableHint} value=${disables} onChange=${setDisables} /><${KeysMadeBy} person=${person} kept=${keptKeys} onChange=${setKeptKeys} />`}
      <//>`
    }
    ${
      secret.temporaryPassword &&
      html`
      <${Dialog} title=${t.invited} onClose=${() => setSecret({})}>
        <p>${t.temporary(secret.email, when(secret.expireTime))} ${location.origin}/office.</p>
        <${ShownOnce} text=${secret.temporaryPassword} />
      <//>`
    }`;
}

/** @param {{ person: UserJson, kept: string[], onChange: (kept: string[]) => void }} props shows nothing if the person has made no key */
function KeysMadeBy({ person, kept, onChange }) {
  const state = useLoaded(async () => {
    const { apiKeys = [] } = await api('apikey.ApiKeyService', 'ListApiKeys', {});
    return apiKeys.filter(({ creator, expired }) => creator === person.name && !expired);
  }, [person.name]);
  return html`<${Loaded} state=${state}>${(/** @type {ApiKeyJson[]} */ keys) =>
    keys.length > 0 &&
    html`
      <fieldset class="check-list">
        <legend>${t.theirKeys}</legend>
        <div class="check-options">${keys.map(
          ({
            name = '',
            displayName,
          }) => html`<${CheckField} key=${name} label=${html`<bdi>${displayName}</bdi>`} value=${kept.includes(name)}
            onChange=${(/** @type {boolean} */ isOn) => onChange(isOn ? [...kept, name] : kept.filter((other) => other !== name))} />`,
        )}</div>
        <p class="hint">${t.keptHint}</p>
      </fieldset>`}<//>`;
}

/** @param {UserJson} person */
function loginOf({ disabled, passwordExpireTime, totpEnabled }) {
  if (disabled) return html`<${Badge} tone="bad">${t.disabled}<//>`;
  if (passwordExpireTime) return html`<${Badge} tone="warn">${t.invited}<//>`;
  return totpEnabled ? html`<${Badge} tone="good">${t.secondFactor}<//>` : t.password;
}

/** @param {{ value: string[], onChange: (roles: string[]) => void }} props */
const RoleFields = ({ value, onChange }) => html`
  <fieldset class="roles">
    <legend>${t.roles}</legend>
    ${ROLES.map(
      (role) => html`<${CheckField} label=${s.roles[role]} hint=${t.can[role]} value=${value.includes(role)}
        onChange=${(/** @type {boolean} */ isOn) => onChange(ROLES.filter((other) => (other === role ? isOn : value.includes(other))))} />`,
    )}
  </fieldset>`;

/** @typedef {{ onDone: (person: UserJson, result: unknown) => Promise<void>, onClose: () => void }} DialogProps */

/** @param {DialogProps} props */
function AddDialog({ onDone, onClose }) {
  const { values, field } = useValues({ displayName: '', email: '', roles: rolesOf() });
  const [known, setKnown] = useState(/** @type {{ email: string, account: UserJson } | undefined} */ (undefined));
  // Nobody learns it: it is replaced with a temporary one at once.
  const [password] = useState(newRequestId);
  const once = useRequestId();
  const { email, displayName, roles } = values;
  const account = known?.email === email ? known.account : undefined;
  const add = async () => {
    if (roles.length === 0) throw new Error(t.noRole);
    if (account) {
      const latest = await api(AUTH, 'GetUser', { name: account.name });
      const person = await setRoles(latest, [...new Set([...rolesOf(latest), ...roles])], account.disabled);
      // A temporary password of the time before the removal is probably lost, or has expired.
      const isBack = rolesOf(latest).length === 0 && person.passwordExpireTime;
      return onDone(person, isBack ? await ACTIONS.reset.run(person) : person);
    }
    try {
      const user = { email, displayName, roles: [/** @type {RoleJson} */ ('ROLE_CUSTOMER'), ...roles.map(inApi)] };
      const person = await once({ user, password }, (request) => api(AUTH, 'CreateUser', request));
      await onDone(person, await ACTIONS.reset.run(person));
    } catch (error) {
      if (Object(error).reason !== 'USER_EXISTS') throw error;
      const { users: [found] = [] } = await api(AUTH, 'ListUsers', { email });
      if (!found) throw error;
      setKnown({ email, account: found });
    }
  };
  return html`
    <${Dialog} title=${t.add} onClose=${onClose}>
      <${Form} action=${add} label=${account ? t.giveRoles : t.add} texts=${t.problems} onCancel=${onClose}>
        <${TextField} label=${w.yourName} required maxlength="100" ...${field('displayName')} />
        <${TextField} label=${w.email} ...${EMAIL_INPUT} required ...${field('email')} />
        <${RoleFields} ...${field('roles')} />
        ${
          account &&
          html`<${Note} title=${t.exists}><p>${t.existsText(account.displayName, when(account.createTime))} ${account.emailConfirmed ? t.confirmed : t.unconfirmed} ${account.disabled && t.enables}</p><//>`
        }
      <//>
    <//>`;
}

/** @param {string[]} roles each is a value of its own, so that the edits of two people can be joined */
const ticksOf = (roles) => Object.fromEntries(ROLES.map((role) => [role, roles.includes(role)]));

/** @param {DialogProps & { person: UserJson, onAction: (action: string) => void }} props */
function PersonDialog({ person, onAction, onDone, onClose }) {
  const form = useEditing({
    resource: person,
    valuesOf: (user) => ticksOf(rolesOf(user)),
    labels: s.roles,
    load: () => api(AUTH, 'GetUser', { name: person.name }),
    store: (before, ticks) =>
      setRoles(
        before,
        ROLES.filter((role) => ticks[role]),
      ),
    onSaved: (saved) => onDone(person, saved),
  });
  const roles = ROLES.filter((role) => form.values[role]);
  const keys = /** @type {(keyof typeof ACTIONS)[]} */ (Object.keys(ACTIONS)).filter((key) =>
    ACTIONS[key].fits(person),
  );
  const save = async () => (roles.length === 0 ? onAction('remove') : form.save());
  return html`
    <${Dialog} title=${nameOf(person)} onClose=${onClose}>
      <${Form} action=${save} label=${s.save} texts=${t.problems} onCancel=${onClose}>
        <${RoleFields} value=${roles} onChange=${(/** @type {string[]} */ next) => form.change(ticksOf(next))} />
        <p class="hint">${t.rolesHint}</p>
        ${form.conflict}
      <//>
      <ul class="tasks apart">
        ${keys.map((key) => html`<${Task} title=${t[key][0]} text=${t[key][1]}><button class="quiet" onClick=${() => onAction(key)}>${t[key][2]}…</button><//>`)}
      </ul>
    <//>`;
}
