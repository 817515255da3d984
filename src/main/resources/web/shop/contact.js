/** Where the tickets go: a guest's one field, or the address of the account or of a site's buyer. */
import { Field } from '../shared/field.js';
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { askForLogin, isAccount, setUser, user, withSession } from '../shared/session.js';
import { site } from '../shared/site.js';
import { siteCheckout } from '../shared/site-checkout.js';
import { tabStorage } from '../shared/storage.js';
import { useStore } from '../shared/store.js';
import { language, w } from '../shared/words.js';
import { t } from './checkout-words.js';
import { EmailTypo } from './email-typo.js';

/** What was typed and not sent yet. Kept for the tab, so that it survives a reload. */
const KEY = 'usher.email';
/** A buyer who presses Pay waits this long for a single machine that is being upgraded. */
const RESTART_MS = 120_000;

export function useContact() {
  const person = useStore(user);
  const [typed, setTyped] = useState(() => tabStorage.getItem(KEY));
  const email = typed ?? person?.email ?? '';
  return {
    person,
    email,
    /** @param {string} text */
    type(text) {
      tabStorage.setItem(KEY, text);
      setTyped(text);
    },
    /**
     * Gives a guest its address, and returns the buyer's. Call it before each order.
     *
     * @param {string} [ofWallet] used if nothing was typed
     */
    async save(ofWallet = '') {
      const request = { name: 'users/me', email: email.trim() || ofWallet, language: language.value };
      const isKnown = request.email.toLowerCase() === person?.email && request.language === person.language;
      if (person?.guest && !person.site && !isKnown) {
        if (!request.email) throw new Error(w.refusals.EMAIL_REQUIRED.text);
        // The buyer may have to log in meanwhile, and an account keeps its address.
        await withSession(async () => {
          if (user.value?.guest)
            setUser(await call('auth.AuthService', 'UpdateContact', request, { timeoutMs: RESTART_MS }));
        });
      }
      // An account that staff have made has no language, and would get its tickets in the house's.
      if (isAccount(person) && !person?.language && language.value !== (site.house.languageCode || 'en')) {
        await call('auth.AuthService', 'UpdateContact', { name: 'users/me', language: language.value }).then(
          setUser,
          () => {},
        );
      }
      tabStorage.removeItem(KEY);
      return user.value?.email;
    },
  };
}

/** @param {{ contact: ReturnType<typeof useContact>, words?: typeof t, isBusy: boolean, sendsMail: boolean, children: unknown }} props */
export function Contact({ contact: { person, email, type }, words = t, isBusy, sendsMail, children }) {
  if (person?.site)
    return html`<p class="goes-to">${sendsMail && !siteCheckout.value?.withoutMail ? words.goesTo : t.buyingAs} <b>${person.email}</b></p>`;
  if (isAccount(person))
    return html`<p class="goes-to">${sendsMail ? words.goesTo : words.keptFor} <b>${person?.email}</b></p>`;
  // With type="email" a browser refuses addresses that the server can read, such as one pasted with its name.
  return html`
    <div class="contact">
      <h2>${words.yourTickets}</h2>
      <${Field} name="email" label=${w.email} inputmode="email" autocomplete="email" autocapitalize="none"
        spellcheck=${false} value=${email} readonly=${isBusy} hint=${t.emailHint}
        onInput=${(/** @type {{ target: HTMLInputElement }} */ { target }) => type(target.value)} />
      ${!isBusy && html`<${EmailTypo} email=${email} onChange=${type} />`}
      ${children}
      <p class="hint">
        ${t.haveAccount}${' '}
        <button type="button" class="link" disabled=${isBusy} onClick=${() => askForLogin()}>${w.logIn}</button>
      </p>
    </div>`;
}
