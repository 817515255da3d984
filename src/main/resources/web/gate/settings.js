import { useAction } from '../shared/action.js';
import { html } from '../shared/preact.js';
import { logOut } from '../shared/session.js';
import { useStore } from '../shared/store.js';
import { Dialog } from '../staff/dialog.js';
import { CheckField, TextField } from '../staff/fields.js';
import { LanguageSwitch } from '../staff/navigation.js';
import { Problem } from '../staff/notice.js';
import { device, MAX_GATE_LENGTH, setUp } from './device.js';
import { forgetList } from './storage.js';
import { t } from './words.js';

/** Scans that are not uploaded stay on the device. */
export function SignOut() {
  const { run, error } = useAction(async () => {
    if (!device.value.key) await logOut();
    setUp({ key: undefined, event: undefined, wanted: undefined });
    await forgetList();
  });
  return html`<button class="quiet" onClick=${run}>${t.signOut}</button><${Problem} error=${error} />`;
}

/** @param {{ unsentCount: number, opensOffline: boolean, onClose: () => void }} props */
export function Settings({ unsentCount, opensOffline, onClose }) {
  const { gate, isSilent } = useStore(device);
  return html`
    <${Dialog} title=${t.settings} onClose=${onClose}>
      <${TextField} label=${t.gateName} hint=${t.gateNameHint} maxlength=${MAX_GATE_LENGTH} value=${gate}
        onChange=${(/** @type {string} */ name) => setUp({ gate: name })} />
      <${CheckField} label=${t.sound} value=${!isSilent} onChange=${() => setUp({ isSilent: !isSilent })} />
      <p>${opensOffline ? t.opensOffline : t.opensOnline}</p>
      ${unsentCount > 0 && html`<p class="gate-warning">${t.unsent(unsentCount)}</p>`}
      <div class="cluster">
        <button class="quiet" onClick=${() => setUp({ event: undefined, wanted: undefined })}>${t.otherEvent}</button>
        <${SignOut} />
        <${LanguageSwitch} />
      </div>
    <//>`;
}
