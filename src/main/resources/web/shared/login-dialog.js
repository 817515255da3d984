/** Login and sign-up, over the page that needs it. What was chosen or entered there stays. */
import { html, useEffect, useRef, useState } from './preact.js';
import { newRequestId } from './ids.js';
import { Refusal } from './parts.js';
import { changePassword, logIn, pendingLogin, signUp } from './session.js';
import { useStore } from './store.js';
import { w } from './words.js';

/** @param isForStaff leaves out the sign-up, which makes buyers' accounts only */
export function LoginDialog({ isForStaff = false }) {
  const pending = useStore(pendingLogin);
  return pending && html`<${Login} done=${pending.done} isForStaff=${isForStaff} />`;
}

function Login({ done, isForStaff }) {
  const dialog = useRef(null);
  const [isNew, setNew] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState(null);
  /** What else this account's login asks for. */
  const [needs, setNeeds] = useState({ code: false, newPassword: false });
  const requestId = useRef(newRequestId());
  useEffect(() => dialog.current.showModal(), []);

  const submit = async (event) => {
    event.preventDefault();
    const form = event.target;
    const { name, email, password, newPassword, totpCode } = Object.fromEntries(new FormData(form));
    setBusy(true);
    setError(null);
    try {
      if (newPassword) {
        await changePassword(email, password, newPassword, totpCode);
        form.elements.password.value = newPassword;
        setNeeds({ ...needs, newPassword: false });
      }
      await (isNew
        ? signUp(name, email, password, requestId.current)
        : logIn(email, newPassword ?? password, totpCode));
      done(true);
    } catch (refusal) {
      requestId.current = newRequestId();
      if (refusal.reason?.startsWith('TOTP_CODE')) setNeeds((all) => ({ ...all, code: true }));
      if (refusal.reason === 'PASSWORD_EXPIRED') setNeeds((all) => ({ ...all, newPassword: true }));
      setError(refusal);
      setBusy(false);
    }
  };
  return html`
    <dialog ref=${dialog} class="login" aria-labelledby="login-title" onClose=${() => done(false)}>
      <form onSubmit=${submit}>
        <h2 id="login-title">${isNew ? w.signUp : w.logIn}</h2>
        <p class="hint" hidden=${isForStaff}>${w.loginWhy}</p>
        ${error && html`<${Refusal} error=${error} />`}
        ${isNew && html`<${Field} name="name" label=${w.yourName} autocomplete="name" />`}
        <${Field} name="email" type="email" label=${w.email} autocomplete="username" />
        <${Field} name="password" type="password" label=${w.password} minlength=${isNew ? 8 : 1}
          autocomplete=${isNew ? 'new-password' : 'current-password'} hint=${isNew ? w.passwordRule : ''} />
        ${
          needs.newPassword &&
          html`<${Field} name="newPassword" type="password" label=${w.newPassword} minlength="8"
            autocomplete="new-password" hint=${w.passwordRule} />`
        }
        ${needs.code && html`<${Field} name="totpCode" label=${w.code} autocomplete="one-time-code" />`}
        <button class="primary" disabled=${isBusy}>${isNew ? w.signUp : w.logIn}</button>
        <button type="button" class="link" hidden=${isForStaff} onClick=${() => {
          setNew(!isNew);
          setError(null);
        }}>
          ${isNew ? w.haveAccount : w.noAccount}
        </button>
        <button type="button" class="close" aria-label=${w.close} onClick=${() => dialog.current.close()}>×</button>
      </form>
    </dialog>`;
}

const Field = ({ name, label, hint, type = 'text', ...more }) => html`
  <label class="field">
    <span>${label}</span>
    <input name=${name} type=${type} required ...${more} />
    ${hint && html`<small>${hint}</small>`}
  </label>`;
