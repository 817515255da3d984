/** The newsletter's box, for any form that orders. */
import { newRequestId } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { html, useLayoutEffect, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { sendsMail, user } from '../shared/session.js';
import { site } from '../shared/site.js';
import { useLoaded, useStore } from '../shared/store.js';
import { language, translated } from '../shared/words.js';

const t = ownWords({
  en: { byLink: 'We will email you a link to confirm this.' },
  de: { byLink: 'Wir senden Ihnen einen Link, mit dem Sie das bestätigen.' },
});

export const NEWSLETTER = 'newsletter.NewsletterService';

/** What the page shows, and so what is recorded. */
export const shownWording = () => ({ wording: translated(site.house.newsletterWording), language: language.value });

export const giveConsent = () => call(NEWSLETTER, 'GiveConsent', { ...shownWording(), requestId: newRequestId() });

/** Whether the house has a newsletter, and the buyer can prove an address. */
export function useHasNewsletter() {
  const { value: canMail } = useLoaded(sendsMail, []);
  const person = useStore(user);
  return Boolean(site.house.newsletterWording && (canMail || person?.emailConfirmed));
}

/**
 * A tick is sent when `isOrdering` becomes true, once for each address; a guest must have its address by then. The
 * order neither waits for that nor fails with it.
 *
 * @param {{ isOrdering?: boolean, required?: boolean }} props
 */
export function NewsletterBox({ isOrdering, required }) {
  const [isTicked, setTicked] = useState(false);
  const [sentFor, setSentFor] = useState('');
  const hasNewsletter = useHasNewsletter();
  const { email = '', emailConfirmed } = user.value ?? {};
  const isSent = Boolean(email) && sentFor === email;
  useLayoutEffect(() => {
    if (!isOrdering || !isTicked || isSent) return;
    setSentFor(email);
    giveConsent().catch(() => setSentFor(''));
  }, [isOrdering]);
  if (!hasNewsletter) return null;
  return html`
    <label class="check">
      <input type="checkbox" name="newsletter" checked=${isTicked} required=${required} disabled=${isOrdering || isSent}
        onChange=${() => setTicked(!isTicked)} />
      <bdi>${shownWording().wording}</bdi>
    </label>
    ${isTicked && !emailConfirmed && html`<p class="hint">${t.byLink}</p>`}`;
}
