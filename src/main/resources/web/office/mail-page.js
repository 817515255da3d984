/** How far mail has got, and which mails were given up. */
import { useLive } from '../shared/live.js';
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { Empty, Figures, Loaded, PageHeader } from '../staff/layout.js';
import { notify } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';

/** @import { MailStatusJson, UndeliveredMailJson } from '@api/mail/v1/mail_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

const t = ownWords({
  en: {
    title: 'Outbox',
    text: 'How far emails to buyers have got, and the bookings with one that was refused or given up.',
    off: 'This cluster sends no email',
    stopped: 'The mail server takes no email. Nothing is lost meanwhile.',
    accepted: 'Sent',
    waiting: 'To be tried later',
    backlog: 'Changes still to mail',
    failed: 'Given up',
    notYet: 'Not yet; will be tried again',
    none: 'No email has been given up',
    booking: 'Booking',
    waitlist: 'Waiting list',
    answer: 'Answer',
    resend: 'Send all again',
    resendText:
      'Every email that was given up is tried again. If an address is wrong, correct it on its booking instead.',
    queued: 'The emails are on their way.',
  },
  de: {
    title: 'Postausgang',
    text: 'Wie weit die E-Mails ans Publikum sind, und bei welchen Buchungen eine abgelehnt wurde oder gescheitert ist.',
    off: 'Dieser Cluster sendet keine E-Mails',
    stopped: 'Der Mailserver nimmt keine E-Mails an. Dabei geht nichts verloren.',
    accepted: 'Gesendet',
    waiting: 'Zurückgestellt',
    backlog: 'Offene Vorgänge',
    failed: 'Gescheitert',
    notYet: 'Noch nicht; wird erneut versucht',
    none: 'Keine E-Mail ist gescheitert',
    booking: 'Buchung',
    waitlist: 'Warteliste',
    answer: 'Antwort',
    resend: 'Alle erneut senden',
    resendText:
      'Jede gescheiterte E-Mail wird noch einmal versucht. Eine falsche Adresse korrigieren Sie in ihrer Buchung.',
    queued: 'Die E-Mails sind unterwegs.',
  },
});

export function MailPage() {
  const state = useLive(() => api('mail.MailService', 'GetMailStatus', {}), []);
  const [isAsking, setAsking] = useState(false);
  const once = useRequestId();
  const resend = async () => {
    await once({}, (request) => api('mail.MailService', 'ResendFailedMail', request));
    notify(t.queued);
    state.reload();
  };
  const canResend = state.value?.destination && state.value.failures;
  return html`
    <${PageHeader} title=${t.title} text=${t.text}>
      ${canResend && html`<button class="primary" onClick=${() => setAsking(true)}>${t.resend}</button>`}
    <//>
    <${Loaded} state=${state}>${showStatus}<//>
    ${isAsking && html`<${Confirm} title=${t.resend} text=${t.resendText} label=${t.resend} action=${resend} onClose=${() => setAsking(false)} />`}`;
}

/** @param {MailStatusJson} status */
function showStatus({ destination, problem, groups = [], failures = [], deferrals = [] }) {
  /** @param {'acceptedCount' | 'waitingCount' | 'backlogCount' | 'noticeCount'} key */
  const sum = (key) => groups.reduce((total, group) => total + Number(group[key] ?? 0), 0);
  const figures = [
    { label: t.accepted, value: number(sum('acceptedCount')) },
    { label: t.backlog, value: number(sum('backlogCount') + sum('noticeCount')) },
    { label: t.waiting, value: number(sum('waitingCount')) },
  ];
  /** @type {Column<UndeliveredMailJson>[]} */
  const columns = [
    { title: t.booking, cell: bookingOf },
    { title: t.answer, cell: (mail) => mail.status },
    { title: t.failed, cell: (mail) => (mail.failTime ? when(mail.failTime, houseZone()) : t.notYet) },
  ];
  return html`
    ${!destination && html`<${Note} title=${t.off} />`}
    ${problem && html`<${Note} title=${t.stopped}><p lang="en">${problem}</p><//>`}
    <${Figures} figures=${figures} />
    <${Table} label=${t.failed} rows=${[...failures, ...deferrals]} columns=${columns} empty=${html`<${Empty} title=${t.none} />`} />`;
}

/** @param {UndeliveredMailJson} mail */
function bookingOf({ booking, bookingNumber }) {
  if (!bookingNumber) return t.waitlist;
  return hasRole('BOX_OFFICE')
    ? html`<a class="booking-number" href="/office/${booking}">${bookingNumber}</a>`
    : bookingNumber;
}
