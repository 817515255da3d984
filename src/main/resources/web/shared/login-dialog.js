/** Login, sign-up and a forgotten password, over the page that needs them. What was chosen or entered there stays. */
import { html, useEffect, useRef, useState } from './preact.js';
import { Field } from './field.js';
import { Refusal } from './parts.js';
import { call } from './rpc.js';
import { changePassword, logIn, pendingLogin, sendsMail, signUp, user } from './session.js';
import { useLoaded, useStore } from './store.js';
import { language, w } from './words.js';

/** @param isForStaff leaves out the sign-up, which makes buyers' accounts only */
export function LoginDialog({ isForStaff = false }) {
  const pending = useStore(pendingLogin);
  return pending && html`<${Login} ...${pending} isForStaff=${isForStaff} />`;
}

function Login({ done, why, mode: firstMode = 'logIn', isForStaff }) {
  const dialog = useRef(null);
  const [mode, setMode] = useState(firstMode);
  const [isBusy, setBusy] = useState(false);
  const [error, setError] = useState(null);
  const [sentTo, setSentTo] = useState('');
  /** What else this account's login asks for. */
  const [needs, setNeeds] = useState({ code: false, newPassword: false });
  const { value: canMail } = useLoaded(sendsMail, []);
  useEffect(() => dialog.current.showModal(), []);
  const isNew = mode === 'signUp';
  const isLogin = mode === 'logIn';

  const submit = async (event) => {
    event.preventDefault();
    const form = event.target;
    const { name, email, password, newPassword, totpCode } = Object.fromEntries(new FormData(form));
    setBusy(true);
    setError(null);
    setSentTo('');
    try {
      if (mode === 'forgot') {
        await call('auth.AuthService', 'SendPasswordLink', { email, language: language.value });
        setSentTo(email);
      } else {
        if (newPassword) {
          await changePassword(email, password, newPassword, totpCode);
          form.elements.password.value = newPassword;
          setNeeds({ ...needs, newPassword: false });
        }
        await (isNew ? signUp(name, email, password) : logIn(email, newPassword ?? password, totpCode));
        done(true);
      }
    } catch (refusal) {
      if (refusal.reason?.startsWith('TOTP_CODE')) setNeeds((all) => ({ ...all, code: true }));
      if (refusal.reason === 'PASSWORD_EXPIRED') setNeeds((all) => ({ ...all, newPassword: true }));
      setError(refusal);
    }
    setBusy(false);
  };
  const switchTo = (next, text) => {
    const onClick = () => {
      setMode(next);
      setError(null);
      setSentTo('');
      dialog.current.querySelector('[name=email]').focus();
    };
    return html`<button type="button" class="link" onClick=${onClick}>${text}</button>`;
  };
  const close = () => dialog.current.close();
  const intro = mode === 'forgot' ? (canMail === false ? w.forgotWithoutMail : w.forgotWhy) : !isForStaff && w.loginWhy;
  const reason = mode !== 'forgot' && w.accountNeeded[why];
  return html`
    <dialog ref=${dialog} class="login" aria-labelledby="login-title" onClose=${() => done(false)}>
      <form onSubmit=${submit}>
        <h2 id="login-title">${w[mode]}</h2>
        ${reason ? html`<p class="note">${reason}</p>` : html`<p class="hint">${intro}</p>`}
        ${error && html`<${Refusal} error=${error} />`}
        ${isNew && html`<${Field} name="name" label=${w.yourName} autocomplete="name" />`}
        <${Field} name="email" type="email" label=${w.email} autocomplete="username" defaultValue=${user.value?.email} />
        ${
          mode !== 'forgot' &&
          html`<${Field} name="password" type="password" label=${w.password} minlength=${isNew ? 8 : 1}
            autocomplete=${isNew ? 'new-password' : 'current-password'} hint=${isNew ? w.passwordRule : ''} />`
        }
        ${
          isLogin &&
          needs.newPassword &&
          html`<${Field} name="newPassword" type="password" label=${w.newPassword} minlength="8"
            autocomplete="new-password" hint=${isForStaff ? w.staffPasswordRule : w.passwordRule} />`
        }
        ${isLogin && needs.code && html`<${Field} name="totpCode" label=${w.code} autocomplete="one-time-code" />`}
        ${sentTo && html`<p class="note" role="alert">${w.forgotSent(sentTo)}</p>`}
        <button class="primary" disabled=${isBusy || (mode === 'forgot' && !canMail)}>
          ${mode === 'forgot' ? w.sendLink : w[mode]}
        </button>
        <div class="login-more">
          ${isLogin && (canMail || !isForStaff) && switchTo('forgot', w.forgot)}
          ${isLogin && !isForStaff && switchTo('signUp', w.noAccount)}
          ${!isLogin && switchTo('logIn', isNew ? w.haveAccount : w.backToLogin)}
          ${isLogin && canMail && !isForStaff && !user.value?.email && !why && html`<a class="link" href="/find-tickets" onClick=${close}>${w.boughtAsGuest}</a>`}
          ${isLogin && !isForStaff && user.value?.email && !why && html`<a class="link" href="/account" onClick=${close}>${w.notYou}</a>`}
        </div>
        <button type="button" class="close" aria-label=${w.close} onClick=${close}>×</button>
      </form>
    </dialog>`;
}
