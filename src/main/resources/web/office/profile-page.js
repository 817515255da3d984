/** One's own password and second factor. */

import { ownWords } from '../shared/own-words.js';
import { html, useState } from '../shared/preact.js';
import { changePassword, loadUser } from '../shared/session.js';
import { useLoaded, useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { api, staff } from '../staff/api.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { TextField, useValues } from '../staff/fields.js';
import { Card, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { s } from '../staff/words.js';
import { Task } from './parts.js';
import { ShownOnce } from './shown-once.js';

/** @import { TotpSecretJson } from '@api/auth/v1/auth_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Your login',
    change: 'Change the password',
    changeText: 'Ends your sessions on other devices.',
    changeButton: 'Change…',
    factor: 'Second factor',
    isOn: 'Each login asks for a code from your authenticator app.',
    isOff: 'A code from an app on your phone protects the account if its password gets out.',
    setUp: 'Set up…',
    turnOn: 'Turn on',
    turnOff: 'Turn off',
    scan: 'Scan this with an authenticator app, or type the key into it.',
    qr: 'QR code for the authenticator app',
    recovery: 'Recovery codes',
    recoveryText: 'Each works once in place of a code. They are shown only now: keep them away from your phone.',
    wrongPassword: ['This password is wrong', 'Please type your current one.'],
  },
  de: {
    title: 'Ihre Anmeldung',
    change: 'Passwort ändern',
    changeText: 'Beendet Ihre Sitzungen auf anderen Geräten.',
    changeButton: 'Ändern…',
    factor: 'Zweiter Faktor',
    isOn: 'Jede Anmeldung fragt nach einem Code aus Ihrer Authenticator-App.',
    isOff: 'Ein Code aus einer App auf Ihrem Telefon schützt das Konto, falls das Passwort bekannt wird.',
    setUp: 'Einrichten…',
    turnOn: 'Einschalten',
    turnOff: 'Ausschalten',
    scan: 'Scannen Sie dies mit einer Authenticator-App, oder tippen Sie den Schlüssel dort ein.',
    qr: 'QR-Code für die Authenticator-App',
    recovery: 'Ersatzcodes',
    recoveryText:
      'Jeder gilt einmal statt eines Codes. Sie werden nur jetzt angezeigt: Bewahren Sie sie getrennt vom Telefon auf.',
    wrongPassword: ['Dieses Passwort ist falsch', 'Bitte geben Sie Ihr aktuelles ein.'],
  },
});

const AUTH = 'auth.AuthService';

const problems = () => ({
  CREDENTIALS_INVALID: t.wrongPassword,
  TOTP_CODE_INVALID: Object.values(w.refusals.TOTP_CODE_INVALID),
  PASSWORD_WEAK: Object.values(w.refusals.PASSWORD_WEAK),
});

export function ProfilePage() {
  const { email, totpEnabled } = useStore(staff) ?? {};
  const [Open, setOpen] = useState(/** @type {unknown} */ (undefined));
  const [codes, setCodes] = useState(/** @type {string[]} */ ([]));
  return html`
    <div class="stack profile">
      <${PageHeader} title=${t.title} text=${email} />
      <${Card}>
        <ul class="tasks">
          <${Task} title=${w.password} text=${t.changeText}><button class="quiet" onClick=${() => setOpen(() => PasswordDialog)}>${t.changeButton}</button><//>
          <${Task} title=${t.factor} text=${totpEnabled ? t.isOn : t.isOff}>
            <button class="quiet" onClick=${() => setOpen(() => (totpEnabled ? TurnOffDialog : TurnOnDialog))}>${totpEnabled ? `${t.turnOff}…` : t.setUp}</button>
          <//>
        </ul>
      <//>
    </div>
    ${Open && html`<${Open} onCodes=${setCodes} onClose=${() => setOpen(undefined)} />`}
    ${
      !Open &&
      codes.length > 0 &&
      html`<${Dialog} title=${t.recovery} onClose=${() => setCodes([])}><p>${t.recoveryText}</p><${ShownOnce} text=${codes.join('\n')} /><//>`
    }`;
}

/** @param {object} props */
const PasswordField = (props) =>
  html`<${TextField} label=${w.password} type="password" autocomplete="current-password" required ...${props} />`;

/** @param {object} props */
const CodeField = (props) => html`<${TextField} label=${w.code} autocomplete="one-time-code" required ...${props} />`;

/** @param {{ onClose: () => void }} props */
function PasswordDialog({ onClose }) {
  const { email = '', totpEnabled } = staff.value ?? {};
  const { values, field } = useValues({ password: '', newPassword: '', totpCode: '' });
  const change = async () => {
    await changePassword(email, values.password, values.newPassword, values.totpCode);
    notify(s.saved);
  };
  return html`
    <${Confirm} title=${t.change} label=${s.save} action=${change} texts=${problems()} onClose=${onClose}>
      <${PasswordField} ...${field('password')} />
      <${PasswordField} label=${w.newPassword} autocomplete="new-password" hint=${w.staffPasswordRule} ...${field('newPassword')} />
      ${totpEnabled && html`<${CodeField} ...${field('totpCode')} />`}
    <//>`;
}

/** @param {{ onCodes: (codes: string[]) => void, onClose: () => void }} props */
function TurnOnDialog({ onCodes, onClose }) {
  const loaded = useLoaded(() => api(AUTH, 'CreateTotpSecret', {}), []);
  const { values, field } = useValues({ password: '', totpCode: '' });
  const turnOn = async () => {
    onCodes((await api(AUTH, 'EnableTotp', { ...values, secret: loaded.value?.secret })).recoveryCodes ?? []);
    await loadUser();
  };
  /** @param {TotpSecretJson} key */
  const show = ({ secret, qrCodeSvg = '' }) => html`
    <img class="key-code" alt=${t.qr} src="data:image/svg+xml,${encodeURIComponent(qrCodeSvg)}" /><code class="shown-once">${secret}</code>`;
  return html`
    <${Confirm} title=${t.factor} text=${t.scan} label=${t.turnOn} action=${turnOn} texts=${problems()} onClose=${onClose}>
      <${Loaded} state=${loaded}>${show}<//>
      <div class="field-row"><${CodeField} ...${field('totpCode')} /><${PasswordField} ...${field('password')} /></div>
    <//>`;
}

/** @param {{ onClose: () => void }} props */
function TurnOffDialog({ onClose }) {
  const { values, field } = useValues({ password: '', totpCode: '' });
  const turnOff = () => api(AUTH, 'DisableTotp', { name: 'users/me', ...values }).then(loadUser);
  return html`
    <${Confirm} title=${t.factor} label=${t.turnOff} isDanger action=${turnOff} texts=${problems()} onClose=${onClose}>
      <div class="field-row"><${CodeField} ...${field('totpCode')} /><${PasswordField} ...${field('password')} /></div>
    <//>`;
}
