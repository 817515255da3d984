/** The newsletter's list as a file, and the consent of one address. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { w } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Form, TextField } from '../staff/fields.js';
import { Card, Facts, PageHeader } from '../staff/layout.js';
import { houseZone, when } from '../staff/words.js';
import { Downloads } from './downloads.js';

/** @import { ConsentJson } from '@api/newsletter/v1/newsletter_service_pb.js' */

const t = ownWords({
  en: {
    title: 'Newsletter',
    text: 'Usher keeps the consents, and your mailing tool sends the newsletter.',
    off: 'The shop asks nobody, because the settings have no wording of the consent.',
    list: 'The list',
    listText: 'Fetch it before each mailing, and write only to the rows whose state is “given”.',
    needsRole: 'Only the box office can fetch it.',
    one: 'One address',
    find: 'Look up',
    none: 'This address has not consented.',
    wording: 'Wording',
    linkAt: 'Link requested',
    givenAt: 'Consented',
    withdrawnAt: 'Withdrawn',
    erasedAt: 'Erased',
    withdraw: 'Withdraw',
    withdrawText: 'Only the owner of the address can consent again.',
    erase: 'Erase',
    eraseText: 'Erases the address and the proof of its consent. Delete it in your mailing tool too.',
  },
  de: {
    title: 'Newsletter',
    text: 'Usher verwahrt die Einwilligungen, und Ihr Versandprogramm verschickt den Newsletter.',
    off: 'Der Shop fragt niemanden, weil in den Einstellungen der Wortlaut der Einwilligung fehlt.',
    list: 'Die Liste',
    listText: 'Laden Sie sie vor jedem Versand, und schreiben Sie nur an Zeilen mit dem Stand „given“.',
    needsRole: 'Nur die Kasse kann sie laden.',
    one: 'Eine Adresse',
    find: 'Nachschlagen',
    none: 'Für diese Adresse gibt es keine Einwilligung.',
    wording: 'Wortlaut',
    linkAt: 'Link angefordert',
    givenAt: 'Eingewilligt',
    withdrawnAt: 'Widerrufen',
    erasedAt: 'Gelöscht',
    withdraw: 'Widerrufen',
    withdrawText: 'Nur die Person selbst kann erneut einwilligen.',
    erase: 'Löschen',
    eraseText: 'Löscht die Adresse und den Nachweis ihrer Einwilligung. Löschen Sie sie auch im Versandprogramm.',
  },
});

const NEWSLETTER = 'newsletter.NewsletterService';

export function NewsletterPage() {
  const [email, setEmail] = useState('');
  const [found, setFound] = useState(/** @type {ConsentJson | undefined} */ (undefined));
  const find = async () => {
    setFound(undefined);
    setFound(await api(NEWSLETTER, 'GetConsent', { email }));
  };
  return html`
    <${PageHeader} title=${t.title} text=${t.text} />
    ${!site.house.newsletterWording && html`<${Note}><p>${t.off}</p><//>`}
    <${Card} title=${t.list} text=${t.listText}>
      ${hasRole('BOX_OFFICE') ? html`<${Downloads} what=${t.title} request=${{ newsletter: {} }} />` : html`<p>${t.needsRole}</p>`}
    <//>
    <${Card} title=${t.one}>
      <${Form} action=${find} label=${t.find}>
        <${TextField} name="email" label=${w.email} inputmode="email" required value=${email} onChange=${setEmail} />
      <//>
      <div class="stack" aria-live="polite">${found && html`<${FoundConsent} consent=${found} onChange=${setFound} />`}</div>
    <//>`;
}

/** @param {{ consent: ConsentJson, onChange: (consent: ConsentJson) => void }} props */
function FoundConsent({ consent: { state, email, wording, linkTime, consentTime, withdrawTime }, onChange }) {
  const [asked, setAsked] = useState(/** @type {'' | 'withdraw' | 'erase'} */ (''));
  const once = useRequestId();
  const end = () =>
    once({ email, erase: asked === 'erase' }, (request) => api(NEWSLETTER, 'WithdrawConsent', request)).then(onChange);
  if (!state) return html`<p>${t.none}</p>`;
  const at = (time = '') => time && when(time, houseZone());
  const rows = [
    [w.email, email],
    [t.wording, wording],
    [t.linkAt, at(linkTime)],
    [t.givenAt, at(consentTime)],
    [email ? t.withdrawnAt : t.erasedAt, at(withdrawTime)],
  ];
  return html`
    <${Facts} rows=${rows} />
    <div class="cluster">
      ${state === 'STATE_GIVEN' && html`<button class="quiet" onClick=${() => setAsked('withdraw')}>${t.withdraw}</button>`}
      ${email && html`<button class="quiet" onClick=${() => setAsked('erase')}>${t.erase}</button>`}
    </div>
    ${asked && html`<${Confirm} title=${email} text=${t[`${asked}Text`]} label=${t[asked]} isDanger action=${end} onClose=${() => setAsked('')} />`}`;
}
