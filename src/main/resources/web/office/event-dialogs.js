/** What cannot be taken back: a move, a message to the holders, a cancellation, a deletion. */

import { useLive } from '../shared/live.js';
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { serverNow } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { isFree, number, sum } from '../shared/words.js';
import { api, hasRole, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { TextField, TimeField, useValues } from '../staff/fields.js';
import { Icon } from '../staff/icons.js';
import { Card } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Table } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { exactMoney } from './amounts.js';
import { CATALOG } from './catalog.js';
import { ContactLines, contactWords, savePeople } from './contact-columns.js';
import { labels } from './event-words.js';
import { useOverlaps } from './overlaps.js';
import { SCAN } from './report-parts.js';

/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { UnreachableBookingJson as Unreached } from '@api/mail/v1/mail_service_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** @typedef {{ event: EventJson, onChange: (event: EventJson) => void, onClose: () => void }} Props */

export const t = ownWords({
  en: {
    move: 'Move the event',
    newStart: 'New start',
    was: 'Start so far',
    moveText:
      'Tickets stay valid, and those sold can be returned with their fees for 14 days. Everybody who has seats or waits for some gets an email.',
    times: 'Doors, the end of sale and returns, and the usual deadline of reservations move along.',
    saleStart: 'Start of the sale stays',
    codeTimes: (code = '', more = 0) => `Times of the code ${code}${more ? ` and ${more} more` : ''} stay`,
    fixedDeadlines: 'Reservations whose own deadline stays, unless the new start is before it',
    openOrders: 'Open orders with seats here, which a cancellation ends',
    release: (label = '') => `Release of “${label}” stays`,
    tellYourself: 'Tell these customers yourself',
    withDuplicates:
      'The list includes bookings of merged duplicates whose email does not go to the customer’s address.',
    unlisted: 'Further bookings that do not fit into this list',
    askBoxOffice: 'The box office sees their names and telephone numbers at this event.',
    booking: 'Booking',
    moved: (time = '') => `Moved to ${time}.`,
    zone: (zone = '') => `Time in ${zone}`,
    message: 'Write to ticket holders',
    messageText: 'Each booking with a ticket and each reservation gets one email. It cannot be called back.',
    subject: 'Subject',
    text: 'Message',
    recipients: 'Emails to send',
    unreachable: 'Bookings without an email address',
    untold: 'Bookings whose customer may have missed the email about the cancellation',
    send: 'Send the message',
    sent: (n = 0) => (n === 1 ? '1 email is on its way.' : `${n} emails are on their way.`),
    cancel: 'Cancel the event',
    cancelText: 'Every ticket stops being valid, and what was paid is refunded with its fees. This cannot be undone.',
    reasonHint: 'Buyers read it in the email, and everybody in the shop, for good. Name no person.',
    bookings: 'Bookings',
    tickets: 'Tickets',
    voided: 'Reserved online, to be released',
    to: {
      cards: 'Back to cards and other online payments',
      vouchers: 'Back to vouchers',
      counter: 'Back through the counter',
      sites: 'Refunded by your own site',
      outside: 'Too old for the provider; finance pays it',
    },
    offInvoices: 'Never paid, and taken off invoices',
    refund: 'Refunds in all',
    confirmCancel: 'Cancel the event and refund',
    delete: 'Delete the event',
    deleteText: 'It goes with its prices, picture and promo codes. This cannot be undone.',
    deleted: 'Deleted.',
    problems: {
      RESOURCE_IN_USE: [
        'This event is in use',
        'It has sold tickets, or has reserved or blocked seats. Release the blocks, or cancel it instead.',
      ],
      MAIL_UNAVAILABLE: ['This cluster sends no email', 'An operator has to set up a mail relay first.'],
    },
  },
  de: {
    move: 'Veranstaltung verlegen',
    newStart: 'Neuer Beginn',
    was: 'Bisheriger Beginn',
    moveText:
      'Karten bleiben gültig; verkaufte können 14 Tage lang samt Gebühr zurückgegeben werden. Wer Plätze hat oder auf welche wartet, erhält eine E-Mail.',
    times: 'Einlass, Ende von Verkauf und Rückgabe und die übliche Frist von Reservierungen wandern mit.',
    saleStart: 'Verkaufsbeginn bleibt',
    codeTimes: (code = '', more = 0) => `Zeiten des Codes ${code}${more ? ` und ${more} weiterer` : ''} bleiben`,
    fixedDeadlines: 'Reservierungen, deren eigene Frist bleibt, sofern der neue Beginn nicht davor liegt',
    openOrders: 'Offene Bestellungen mit Plätzen hier, die eine Absage beendet',
    release: (label = '') => `Freigabe von „${label}“ bleibt`,
    tellYourself: 'Bitte selbst benachrichtigen',
    withDuplicates:
      'Die Liste enthält auch Buchungen zusammengeführter Dubletten, deren E-Mail nicht an die Adresse der Person geht.',
    unlisted: 'Weitere Buchungen, die nicht in diese Liste passen',
    askBoxOffice: 'Die Kasse sieht Namen und Telefonnummern bei dieser Veranstaltung.',
    booking: 'Buchung',
    moved: (time = '') => `Verlegt auf ${time}.`,
    zone: (zone = '') => `Zeit in ${zone}`,
    message: 'An alle mit Karten schreiben',
    messageText:
      'Jede Buchung mit einer Karte und jede Reservierung erhält eine E-Mail. Sie lässt sich nicht zurückholen.',
    subject: 'Betreff',
    text: 'Nachricht',
    recipients: 'Zu sendende E-Mails',
    unreachable: 'Buchungen ohne E-Mail-Adresse',
    untold: 'Buchungen, deren Kundschaft die E-Mail zur Absage vielleicht nicht erhalten hat',
    send: 'Nachricht senden',
    sent: (n = 0) => (n === 1 ? '1 E-Mail ist unterwegs.' : `${n} E-Mails sind unterwegs.`),
    cancel: 'Veranstaltung absagen',
    cancelText:
      'Alle Karten werden ungültig, und Bezahltes wird samt Gebühren erstattet. Das lässt sich nicht rückgängig machen.',
    reasonHint: 'Er steht in der E-Mail an die Kundschaft und auf Dauer für alle im Shop. Nennen Sie keine Person.',
    bookings: 'Buchungen',
    tickets: 'Karten',
    voided: 'Vorgemerkt, wird freigegeben',
    to: {
      cards: 'Zurück auf Zahlungskarten und andere Online-Zahlungen',
      vouchers: 'Zurück auf Gutscheine',
      counter: 'Zurück über die Kasse',
      sites: 'Von der eigenen Website zu erstatten',
      outside: 'Zu alt für den Anbieter; die Buchhaltung zahlt',
    },
    offInvoices: 'Nie bezahlt, von Rechnungen abgezogen',
    refund: 'Erstattungen insgesamt',
    confirmCancel: 'Absagen und erstatten',
    delete: 'Veranstaltung löschen',
    deleteText: 'Preise, Bild und Aktionscodes gehen mit. Das lässt sich nicht rückgängig machen.',
    deleted: 'Gelöscht.',
    problems: {
      RESOURCE_IN_USE: [
        'Diese Veranstaltung wird benutzt',
        'Sie hat Karten verkauft oder hat reservierte oder gesperrte Plätze. Heben Sie die Sperren auf, oder sagen Sie sie ab.',
      ],
      MAIL_UNAVAILABLE: [
        'Dieser Cluster sendet keine E-Mails',
        'Die Administration muss erst einen Mailserver einrichten.',
      ],
    },
  },
});

/**
 * Sends the etag of the event that the dialog shows. If that is outdated, it shows the new one for the second try.
 *
 * @type {(props: Props, change: Promise<unknown>) => Promise<unknown>}
 */
const orRefresh = ({ event, onChange }, change) =>
  change.catch(async (error) => {
    if (error.reason === 'ETAG_MISMATCH') onChange(await api(CATALOG, 'GetEvent', { name: event.name }));
    throw error;
  });

/** Counts who has seats, and sends nothing. */
const useAudience = (/** @type {EventJson} */ { name }) =>
  useLoaded(
    () => api('mail.MailService', 'MessageHolders', { name, subject: t.subject, text: t.text, validateOnly: true }),
    [name],
  );

const seesCustomers = () => hasRole('BOX_OFFICE') || hasRole('FINANCE');

/** @param {Unreached[]} all */
const links = (all) =>
  all.map((booking) =>
    seesCustomers()
      ? html` <a class="booking-number" href="/office/${booking.name}" target="_blank">${booking.number}</a>`
      : ` ${booking.number}`,
  );

/** @param {{ bookings: Unreached[] }} props */
function CallList({ bookings }) {
  if (!seesCustomers()) return html`<p>${t.tellYourself}:${links(bookings)}</p><p class="hint">${t.askBoxOffice}</p>`;
  /** @param {Unreached} booking */
  const nameOf = ({ contact }) => contact?.displayName ?? '';
  const rows = [...bookings].sort((a, b) => nameOf(a).localeCompare(nameOf(b)));
  /** @type {Column<Unreached>[]} */
  const saved = [
    { title: t.booking, cell: (booking) => booking.number },
    { title: contactWords.displayName, cell: nameOf },
    { title: contactWords.email, cell: ({ contact }) => contact?.email },
  ];
  /** @type {Column<Unreached>[]} */
  const shown = [
    { title: t.tellYourself, cell: ({ contact }) => html`<${ContactLines} contact=${contact} />` },
    { title: t.booking, cell: (booking) => links([booking]) },
  ];
  return html`
    <div><button type="button" class="quiet" onClick=${() => savePeople('customers-to-tell.csv', saved, rows)}><${Icon} name="download" />CSV</button></div>
    <${Table} label=${t.tellYourself} rows=${rows} columns=${shown} />
    <p class="hint">${t.withDuplicates}</p>`;
}

/** @param {{ count?: number }} props */
const Unlisted = ({ count }) => count && html`<${Note} tone="question" title="${t.unlisted}: ${number(count)}" />`;

/** @param {{ audience: ReturnType<typeof useAudience> }} props */
function Unreachable({ audience: { value, error } }) {
  if (error) return html`<${Problem} error=${error} texts=${t.problems} />`;
  const { unreachableCount, unreachableBookings, unlistedCount, openOrders } = value ?? {};
  return html`
    ${openOrders && html`<p>${t.openOrders}:${links(openOrders)}</p>`}
    ${unreachableCount && html`<${Note} tone="question" title="${t.unreachable}: ${number(unreachableCount)}" />`}
    <${Unlisted} count=${unlistedCount} />
    ${unreachableBookings && html`<${CallList} bookings=${unreachableBookings} />`}`;
}

/** The buyers of a cancelled event whom no mail has reached. @param {{ event: EventJson }} props */
export function StillToTell({ event }) {
  const { value, error, reload } = useAudience(event);
  if (error && Object(error).reason !== 'MAIL_UNAVAILABLE') return html`<${Problem} error=${error} retry=${reload} />`;
  const { unreachableBookings: bookings, unlistedCount } = value ?? {};
  return (
    bookings &&
    html`<${Card} title="${t.untold}: ${number(bookings.length + (unlistedCount ?? 0))}"><${Unlisted} count=${unlistedCount} /><${CallList} bookings=${bookings} /><//>`
  );
}

/** @param {EventJson} event its times to come that a move does not take along, as rows of sums */
async function timesThatStay({ name: parent, saleStartTime, timeZone }) {
  const [{ blocks = [] }, { promoCodes = [] }] = await Promise.all([
    api('booking.BookingService', 'ListBlocks', { parent }),
    api('booking.BookingService', 'ListPromoCodes', { parent }),
  ]);
  const ahead = (time = '') => (Date.parse(time) > serverNow() ? when(time, timeZone) : '');
  const codes = promoCodes.filter(({ startTime, endTime }) => ahead(startTime) || ahead(endTime));
  const spans = codes.map(({ startTime, endTime }) => `${ahead(startTime) || '…'} – ${ahead(endTime) || '…'}`);
  return [
    [t.saleStart, ahead(saleStartTime)],
    ...blocks.map(({ label, releaseTime }) => [t.release(label), ahead(releaseTime)]),
    ...[...new Set(spans)].map((span) => {
      const [first, ...more] = codes.filter((_, i) => spans[i] === span);
      return [t.codeTimes(first.code, more.length), span];
    }),
  ];
}

/** @param {Props} props */
export function MoveDialog(props) {
  const { event, onChange, onClose } = props;
  const { name, etag, timeZone: zone = houseZone() } = event;
  const { values, field } = useValues({ startTime: event.startTime });
  const once = useRequestId();
  const audience = useAudience(event);
  const staying = useLoaded(() => timesThatStay(event), [etag]);
  const isUnchanged = Date.parse(values.startTime ?? '') === Date.parse(event.startTime ?? '');
  const overlaps = useOverlaps(isUnchanged ? [] : [{ ...event, ...values }]);
  const isLoading = overlaps.isLoading || [audience, staying].some(({ value, error }) => !value && !error);
  const sums = [
    [t.fixedDeadlines, audience.value?.fixedDeadlineCount],
    ...(staying.value ?? []),
    [t.was, when(event.startTime, zone)],
  ];
  const move = () =>
    once({ event: { name, etag, ...values }, updateMask: 'startTime' }, async (request) => {
      onChange(await api(CATALOG, 'UpdateEvent', request));
      notify(t.moved(when(values.startTime, zone)));
    });
  return html`
    <${Confirm} title=${t.move} text=${t.moveText} label=${t.move} labels=${labels} action=${() => orRefresh(props, move())} onClose=${onClose}
      sums=${sums} disabled=${isLoading || isUnchanged}>
      <${Problem} error=${staying.error} retry=${staying.reload} />
      <${TimeField} label=${t.newStart} zone=${zone} hint=${t.zone(zone)} required ...${field('startTime')} />
      ${overlaps.question}
      <p class="hint">${t.times}</p>
      <${Unreachable} audience=${audience} />
    <//>`;
}

/** @param {Props} props */
export function MessageDialog({ event: { name, displayName = '' }, onClose }) {
  const { values, field } = useValues({ subject: '', text: '' });
  const once = useRequestId();
  const audience = useAudience({ name });
  const sums = audience.value && [[t.recipients, number(audience.value.recipientCount ?? 0)]];
  const send = () =>
    once({ name, ...values }, async (request) => {
      notify(t.sent((await api('mail.MailService', 'MessageHolders', request)).recipientCount));
    });
  return html`
    <${Confirm} title=${t.message} text=${t.messageText} label=${t.send} sums=${sums} disabled=${!sums} action=${send} texts=${t.problems} onClose=${onClose} isWide>
      <${TextField} label=${t.subject} placeholder=${displayName} required maxlength="150" ...${field('subject')} />
      <${TextField} label=${t.text} rows=${8} required maxlength="5000" ...${field('text')} />
      <${Unreachable} audience=${audience} />
    <//>`;
}

/** @param {Props} props */
export function CancelDialog(props) {
  const { name, etag, displayName, startTime, timeZone } = props.event;
  const { values, field } = useValues({ reason: '' });
  const audience = useAudience(props.event);
  const sums = async () => sumsOf(await previewCancellation(name));
  const cancel = async () =>
    props.onChange((await api(CATALOG, 'CancelEvent', { name, etag, ...values })).event ?? props.event);
  return html`
    <${Confirm} title="${t.cancel}: ${displayName}, ${when(startTime, timeZone)}" text=${t.cancelText} label=${t.confirmCancel} isDanger
      cancelLabel=${s.back} sums=${sums} action=${() => orRefresh(props, cancel())} onClose=${props.onClose}>
      <${TextField} label=${labels.reason} hint=${t.reasonHint} required maxlength="500" ...${field('reason')} />
      <${Unreachable} audience=${audience} />
    <//>`;
}

const FIRST_PAUSE_MS = 1_000;
const MAX_PAUSE_MS = 60_000;

/** Adds up a cancellation, before or after it is made. @param {string} [name] of the event */
const previewCancellation = (name) => api(CATALOG, 'CancelEvent', { name, reason: t.cancel, validateOnly: true }, SCAN);

/** @param {import('@api/catalog/v1/catalog_service_pb.js').CancelEventResponseJson} sums */
function sumsOf({ bookingCount = 0, ticketCount = 0, voided, offInvoices, destinations }) {
  const shares = Object.entries(destinations ?? {});
  return [
    [t.bookings, number(bookingCount)],
    [t.tickets, number(ticketCount)],
    !isFree(voided) && [t.voided, exactMoney(voided)],
    !isFree(offInvoices) && [t.offInvoices, exactMoney(offInvoices)],
    ...shares.map(([key, amount]) => !isFree(amount) && [Reflect.get(t.to, key), exactMoney(amount)]),
    destinations && [t.refund, exactMoney(sum(Object.values(destinations)))],
  ];
}

/**
 * The sums of a cancelled event, with what is still to be credited. They are read again while a refund is under way,
 * and ever less often, since that reads each purchase.
 *
 * @param {EventJson} event
 */
export function useCancellationSums({ name, cancellation }) {
  const load = async () => {
    const sums = await previewCancellation(name);
    return { total: sums.bookingCount ?? 0, rows: sumsOf(sums), progress: sums.progress ?? {} };
  };
  return useLive(load, [name, cancellation?.complete], {
    pauseMs: (reads) => Math.min(FIRST_PAUSE_MS * 2 ** reads, MAX_PAUSE_MS),
    until: ({ progress }) => isFree(progress.pending) && isFree(progress.failed),
  });
}

/** @param {Props} props */
export function DeleteDialog({ event: { name, displayName, run }, onClose }) {
  const once = useRequestId();
  const remove = async () => {
    await once({ name }, (request) => api(CATALOG, 'DeleteEvent', request));
    notify(t.deleted);
    navigate(run ? `/office/runs/${run}` : '/office', { replace: true });
  };
  return html`
    <${Confirm} title="${t.delete}: ${displayName}" text=${t.deleteText} label=${s.delete} isDanger action=${remove} texts=${t.problems} onClose=${onClose} />`;
}
