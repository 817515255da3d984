/** The page that a mailed link opens to confirm an account's address. For a new address it first shows what moves. */
import { useAction } from '../shared/action.js';
import { describeRecord, hasCodes } from '../shared/mail-record.js';
import { ownWords } from '../shared/own-words.js';
import { Note, Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { CallError, call } from '../shared/rpc.js';
import { askForLogin, loadUser, user } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { t } from './account-words.js';
import { isBadLink, Notice, useToken } from './link-pages.js';
import { wayBack } from './way-back.js';

/** @import { PreviewMailMoveResponseJson, UserJson } from '@api/auth/v1/auth_service_pb.js' */
/** @import { MailMoveJson, MailRecordJson } from '@api/auth/v1/mail_move_pb.js' */

const AUTH = 'auth.AuthService';

const m = ownWords({
  en: {
    title: 'Confirm your new address',
    text: (/** @type {string} */ from, /** @type {string} */ to) =>
      `From now on you log in with ${to}, and our emails go there. Your links in the emails to ${from} stop working.`,
    moves: 'What moves with you',
    old: 'Your old address',
    account: 'Bought with your account',
    guest: 'Bought as a guest or at the box office',
    named: (/** @type {string} */ name) => `Bought in the name of ${name}. Tick it if that is you.`,
    newsletter: 'The newsletter ends. You can subscribe again in your account.',
    incomplete: 'There are more purchases than can move at once. Please ask the box office about the rest.',
    shared: (/** @type {string} */ from) =>
      `If you share ${from} with somebody, untick what is theirs. It stays there.`,
    wrong: (/** @type {string} */ from) => `${from} was mistyped, or somebody else can read it`,
    newCodes:
      'We then email you tickets and vouchers with new codes. Printed and saved ones stop working, and so do vouchers that you have given away.',
    button: 'Confirm the address',
    tooOften: 'Your tickets have got new codes too often. Please ask the box office.',
    newCodesSent: 'Your new tickets and vouchers are on their way to you. The earlier ones no longer work.',
  },
  de: {
    title: 'Neue Adresse bestätigen',
    text: (from, to) =>
      `Ab jetzt melden Sie sich mit ${to} an, und unsere E-Mails gehen dorthin. Ihre Links in den E-Mails an ${from} gelten nicht mehr.`,
    moves: 'Was mit umzieht',
    old: 'Ihre alte Adresse',
    account: 'Mit Ihrem Konto gekauft',
    guest: 'Als Gast oder an der Kasse gekauft',
    named: (name) => `Auf den Namen ${name} gekauft. Wählen Sie es aus, wenn Sie das sind.`,
    newsletter: 'Der Newsletter endet. Sie können ihn in Ihrem Konto neu bestellen.',
    incomplete: 'Es gibt mehr Käufe, als auf einmal umziehen können. Fragen Sie wegen der übrigen bitte an der Kasse.',
    shared: (from) => `Wenn Sie ${from} mit jemandem teilen, wählen Sie ab, was dieser Person gehört. Es bleibt dort.`,
    wrong: (from) => `${from} war vertippt, oder jemand anderes kann dort mitlesen`,
    newCodes:
      'Wir senden Ihnen dann Karten und Gutscheine mit neuen Codes. Gedruckte und gespeicherte gelten nicht mehr, auch verschenkte Gutscheine nicht.',
    button: 'Adresse bestätigen',
    tooOften: 'Ihre Karten haben zu oft neue Codes bekommen. Bitte fragen Sie an der Kasse.',
    newCodesSent: 'Ihre neuen Karten und Gutscheine sind unterwegs. Die früheren gelten nicht mehr.',
  },
});

/** @param {string} token @param {MailMoveJson} [move] */
async function confirm(token, move) {
  await call(AUTH, 'ConfirmEmail', { token, move });
  await loadUser();
}

/** Confirms the address at once, unless there is something to choose. Returns the records to choose from. @param {string} token */
async function confirmOrAsk(token) {
  await loadUser();
  /** @type {UserJson | null} */
  const account = user.value;
  const isNew = account?.pendingEmail && `users/${token}`.startsWith(`${account.name}.`);
  /** @type {PreviewMailMoveResponseJson} */
  const preview = isNew ? await call(AUTH, 'PreviewMailMove', { name: 'users/me' }) : {};
  const listed = (preview.records ?? []).filter((each) => !each.own || hasCodes(each));
  if (listed.length === 0) await confirm(token);
  return { account: account ?? {}, records: listed, newsletter: preview.newsletter, incomplete: preview.incomplete };
}

export function ConfirmPage() {
  const token = useToken();
  return html`<${Confirmation} key=${token} token=${token} />`;
}

/** @param {{ token: string }} props */
function Confirmation({ token }) {
  const { value, error: loadError, reload } = useLoaded(() => confirmOrAsk(token), []);
  const [made, setMade] = useState(/** @type {MailMoveJson | undefined} */ (undefined));
  const send = useAction(async (/** @type {MailMoveJson} */ move) => {
    await confirm(token, move);
    setMade(move);
  });
  const toAccount = html`<a class="button primary" href="/account">${t.toAccount}</a>`;
  if (made || value?.records.length === 0) {
    const exchange = user.value?.email && wayBack(user.value.email);
    return html`
      <${Notice} title=${t.confirmDone} text=${[made?.replaceCodes && m.newCodesSent, value?.newsletter && m.newsletter].filter(Boolean).join(' ')}>
        ${exchange ? html`<a class="button primary" href=${exchange}>${t.toExchange}</a>` : toAccount}
      <//>`;
  }
  const error = loadError ?? send.error;
  if (isBadLink(error)) return html`<${Notice} ...${w.refusals.LINK_INVALID}>${toAccount}<//>`;
  if (value) return html`<${Choice} ...${value} ...${send} />`;
  if (error instanceof CallError && (error.reason === 'ACCOUNT_REQUIRED' || error.code === 'unauthenticated')) {
    return html`<${LogInFirst} onLogin=${reload} />`;
  }
  return html`
    <div class="narrow">
      <${Title}>${t.confirm}<//>
      ${error ? html`<${Refusal} error=${error} retry=${reload} />` : html`<${Waiting} lines=${1} />`}
    </div>`;
}

/** The page goes on after any login, also after one by the header. @param {{ onLogin: () => void }} props */
function LogInFirst({ onLogin }) {
  useLayoutEffect(() => user.subscribe(() => user.value && onLogin()), []);
  return html`
    <${Notice} title=${t.confirm} text=${t.confirmLogIn}>
      <button class="primary" onClick=${() => askForLogin()}>${w.logIn}</button>
      <button class="quiet" onClick=${() => askForLogin({ mode: 'forgot' })}>${t.reset}</button>
    <//>`;
}

/** @param {{ label: string, hint: string, isOn: boolean, onChange?: () => void }} props without `onChange` it is fixed */
const Tick = ({ label, hint, isOn, onChange }) => html`
  <label class="check">
    <input type="checkbox" checked=${isOn} disabled=${!onChange} onChange=${onChange} />
    <span>${label}<br /><small>${hint}</small></span>
  </label>`;

/**
 * @param {{ account: UserJson, records: MailRecordJson[], incomplete?: boolean, run: (move: MailMoveJson) => void,
 *   isBusy: boolean, error?: unknown }} props
 */
function Choice({
  account: { email = '', pendingEmail = '', emailConfirmed },
  records,
  incomplete,
  run,
  isBusy,
  error,
}) {
  const [staying, setStaying] = useState(records.filter((each) => each.otherName));
  // Nobody has shown that an unconfirmed address is the buyer's.
  const [isWrong, setWrong] = useState(!emailConfirmed);
  const asksWhy = records.some((each) => hasCodes(each) && !staying.includes(each));
  /** @param {MailRecordJson} record */
  const toggle = (record) =>
    setStaying(staying.includes(record) ? staying.filter((each) => each !== record) : [...staying, record]);
  const submit = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    run({ replaceCodes: isWrong && asksWhy, except: staying.flatMap(({ key }) => key ?? []) });
  };
  const isTooOften = error instanceof CallError && error.reason === 'TRANSFER_LIMIT';
  return html`
    <div class="narrow account single">
      <${Title}>${m.title}<//>
      <p>${m.text(email, pendingEmail)}</p>
      <section>
        <form class="account-form" onSubmit=${submit}>
          <h2>${m.moves}</h2>
          ${records.map(
            (each) => html`
              <${Tick} label=${describeRecord(each)} hint=${each.own ? m.account : each.otherName ? m.named(each.displayName ?? '') : m.guest} isOn=${!staying.includes(each)}
                onChange=${each.own ? undefined : () => toggle(each)} />`,
          )}
          ${records.some((each) => !each.own) && html`<p>${m.shared(email)}</p>`}
          ${incomplete && html`<p>${m.incomplete}</p>`}
          ${asksWhy && html`<h2>${m.old}</h2><${Tick} label=${m.wrong(email)} hint=${m.newCodes} isOn=${isWrong} onChange=${() => setWrong(!isWrong)} />`}
          ${isTooOften ? html`<${Note} title=${m.tooOften} />` : error && html`<${Refusal} error=${error} />`}
          <button class="primary" disabled=${isBusy}>${m.button}</button>
        </form>
      </section>
    </div>`;
}
