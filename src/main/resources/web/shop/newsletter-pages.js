/** The newsletter on the account's page, and the pages of its links. Mail scanners open links, so only a button acts. */
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { CallError, call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';
import { useLoaded } from '../shared/store.js';
import { w } from '../shared/words.js';
import { AccountForm } from './account-form.js';
import { isBadLink, Notice, useToken } from './link-pages.js';
import { giveConsent, NEWSLETTER, NewsletterBox, shownWording, useHasNewsletter } from './newsletter-box.js';

/** @import { ConsentJson } from '@api/newsletter/v1/newsletter_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Newsletter',
    subscribe: 'Subscribe',
    unsubscribe: 'Unsubscribe',
    given: 'You have subscribed',
    withdrawn: 'You have unsubscribed',
    linkSent: 'Please confirm with the link that we are sending you.',
    ofAddress: 'If you change your address, subscribe again.',
    confirm: 'Do you want our newsletter?',
    withdraw: 'No more newsletters?',
    ticketsGoOn: 'You still get the emails about your tickets.',
    none: 'We have no newsletter at present',
    changed: 'The wording has just changed',
    readAgain: 'Read the new wording',
    badLink: 'It is old or incomplete. Your account page and the box office can help.',
  },
  de: {
    title: 'Newsletter',
    subscribe: 'Bestellen',
    unsubscribe: 'Abbestellen',
    given: 'Der Newsletter ist bestellt',
    withdrawn: 'Der Newsletter ist abbestellt',
    linkSent: 'Bitte bestätigen Sie mit dem Link, den wir Ihnen senden.',
    ofAddress: 'Wenn Sie Ihre Adresse ändern, bestellen Sie ihn bitte neu.',
    confirm: 'Möchten Sie unseren Newsletter?',
    withdraw: 'Keinen Newsletter mehr?',
    ticketsGoOn: 'E-Mails zu Ihren Karten erhalten Sie weiterhin.',
    none: 'Wir haben zurzeit keinen Newsletter',
    changed: 'Der Wortlaut hat sich gerade geändert',
    readAgain: 'Neuen Wortlaut lesen',
    badLink: 'Er ist alt oder unvollständig. Ihr Konto und die Kasse helfen weiter.',
  },
});

/** A consent can be withdrawn here even after the house has removed its wording. */
export function NewsletterSection() {
  const hasNewsletter = useHasNewsletter();
  const { value, error, reload } = useLoaded(() => call(NEWSLETTER, 'GetConsent', {}), []);
  const [changed, setChanged] = useState(/** @type {ConsentJson | undefined} */ (undefined));
  const consent = changed ?? value;
  const isGiven = consent?.state === 'STATE_GIVEN';
  const submit = async () => {
    const withdraw = () => call(NEWSLETTER, 'WithdrawConsent', { requestId: newRequestId() });
    const next = await withSession(isGiven ? withdraw : giveConsent);
    setChanged(next);
    if (next.state === 'STATE_LINK_SENT') return t.linkSent;
    return next.state === 'STATE_GIVEN' ? t.given : t.withdrawn;
  };
  if (!hasNewsletter && !isGiven) return null;
  const given = html`<p><bdi>${consent?.wording}</bdi></p><p class="hint">${t.ofAddress}</p>`;
  const form = html`
    <${AccountForm} button=${isGiven ? t.unsubscribe : t.subscribe} onSubmit=${submit}>
      ${isGiven ? given : html`<${NewsletterBox} key=${consent} required />`}
    <//>`;
  return html`
    <section>
      <h2>${t.title}</h2>
      ${error && html`<${Refusal} error=${error} retry=${reload} />`}
      ${!error && (consent ? form : html`<p class="hint">${w.loading}</p>`)}
    </section>`;
}

const toShop = () => html`<a class="button primary" href="/">${w.seeWhatIsOn}</a>`;

export function ConfirmConsentPage() {
  const token = useToken();
  const shown = shownWording();
  if (!shown.wording) return html`<${Notice} title=${t.none}>${toShop()}<//>`;
  return html`<${LinkQuestion} key=${token} title=${t.confirm} text=${shown.wording} button=${t.subscribe} done=${t.given}
    send=${() => call(NEWSLETTER, 'ConfirmConsent', { token, ...shown })} />`;
}

export function WithdrawConsentPage() {
  // Mailing tools append their parameters to links.
  const token = useToken().replace(/[?&].*/, '');
  return html`<${LinkQuestion} key=${token} title=${t.withdraw} text=${t.ticketsGoOn} button=${t.unsubscribe}
    done=${t.withdrawn} send=${() => call(NEWSLETTER, 'WithdrawConsentByLink', { token })} />`;
}

/** @param {{ title: string, text: string, button: string, done: string, send: () => Promise<ConsentJson> }} props */
function LinkQuestion({ title, text, button, done, send }) {
  const [answer, setAnswer] = useState(/** @type {ConsentJson | undefined} */ (undefined));
  const { run, isBusy, error } = useAction(() => send().then(setAnswer));
  if (answer) {
    return html`
      <${Notice} key="done" title=${done} text=${answer.email}>
        ${toShop()}
        ${answer.withdrawalLink && html`<a class="button quiet" href=${answer.withdrawalLink}>${t.unsubscribe}</a>`}
      <//>`;
  }
  if (isBadLink(error))
    return html`<${Notice} title=${w.refusals.LINK_INVALID.title} text=${t.badLink}>${toShop()}<//>`;
  if (error instanceof CallError && error.reason === 'ETAG_MISMATCH') {
    return html`<${Notice} title=${t.changed}><button class="primary" onClick=${() => location.reload()}>${t.readAgain}</button><//>`;
  }
  return html`
    <${Notice} title=${title} text=${text}><button class="primary" disabled=${isBusy} onClick=${run}>${button}</button><//>
    ${error && html`<div class="narrow"><${Refusal} error=${error} /></div>`}`;
}
