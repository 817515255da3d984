/** The texts of the gate. */
import { lastPart } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { clock, describeSeats, shortDate } from '../shared/words.js';

/** @import { AdmissionJson, GateTicketJson } from '@api/gate/v1/gate_service_pb.js' */

export const t = ownWords({
  en: {
    gate: 'Gate',
    signInText: 'Open the link or scan the QR code that the box office has made for this device, or log in.',
    chooseEvent: 'Which event do you admit to?',
    noEvents: 'No event is coming up.',
    otherTab: 'The gate is open in another tab.',
    continueHere: 'Continue here',
    ready: 'Ready',
    readyText: 'Show a ticket to the camera, or use a hand scanner.',
    checking: 'Checking …',
    admit: 'Come in',
    checkProof: 'Check the proof',
    alone: 'Decided without a network',
    cameIn: (/** @type {string} */ when) => `Came in: ${when}`,
    inside: 'inside',
    of: (/** @type {string} */ total) => `of ${total}`,
    online: 'Online',
    connecting: 'Connecting …',
    offline: (/** @type {string} */ time) => `Offline · list of ${time}`,
    offlineWithoutList: 'Offline · no list yet',
    unsent: (/** @type {number} */ count) => (count === 1 ? '1 scan to upload' : `${count} scans to upload`),
    lockedOut: 'This device is not signed in for this event. Its scans are kept until it is.',
    needsNetwork: 'This browser cannot check tickets without a network. It needs HTTPS and a recent version.',
    codeOrNumber: 'Code or booking number',
    check: 'Check',
    camera: 'Camera',
    cameraRefused: 'The camera is not allowed. Allow it in the browser’s settings for this site.',
    noCamera: 'The camera cannot be used. Close other apps that use it. An iPhone needs iOS 16.',
    cameraNeedsHttps: 'The camera works only with HTTPS.',
    again: 'Try again',
    settings: 'Settings',
    gateName: 'Name of this gate',
    gateNameHint: 'Such as “North door”. It stays on record, so name no person.',
    sound: 'Sound',
    opensOffline: 'This page opens without a network.',
    opensOnline: 'Do not reload this page without a network: it would not open.',
    otherEvent: 'Choose another event',
    signOut: 'Sign this device out',
    booking: 'Booking',
    letIn: 'Let in',
    undo: 'Undo',
    undoTitle: 'Undo this scan?',
    undoText: 'The ticket counts as unused, and admits again.',
    undone: 'The scan is undone.',
    otherScan: ['Nothing was undone', 'The ticket counts as used by another scan. Look it up by its booking number.'],
    conflicts: 'Conflicts',
    conflictsText: 'These people were let in without a network, and would have been refused with one.',
    noConflicts: 'No conflicts.',
    listFull: 'The list is full. Further conflicts are only counted.',
    unlisted: (/** @type {string} */ count) => `Conflicts that are not listed: ${count}`,
    scanned: 'Scanned',
    ticket: 'Ticket',
    problem: 'Problem',
    refused: ['Not valid', 'Please ask at the box office.'],
    reasons: {
      TICKET_ALREADY_REDEEMED: ['Already used', ''],
      TICKET_CANCELLED: ['Returned', 'The ticket was returned or exchanged.'],
      TICKET_REPLACED: ['Old code', 'The ticket has a newer code. Ask for the latest mail.'],
      TICKET_OF_OTHER_EVENT: ['Other event', 'Check the title and date on the ticket.'],
      TICKET_FORGED: ['Not genuine', 'This code was not issued here, or was revoked.'],
      TICKET_UNPAID: ['Not paid', 'Please ask at the box office.'],
      TICKET_REFUNDED: ['Refunded', 'The payment was refunded.'],
      TICKET_DISPUTED: ['Payment disputed', 'Please ask at the box office.'],
      EVENT_CANCELLED: ['Event cancelled', ''],
      RESOURCE_NOT_FOUND: ['Unknown ticket', 'Please ask at the box office.'],
      CODE_UNREADABLE: ['Not a ticket', 'Scan again, or type the booking number.'],
      NO_SUCH_NUMBER: ['Unknown number', 'This event has no booking with this number.'],
      SCAN_AGAIN: ['Scan again', ''],
      CANNOT_DECIDE: ['No network', 'This device cannot check the ticket alone.'],
      NOT_STORED: ['Not stored', 'There is no network, and this device cannot store the scan.'],
      LOCKED_OUT: ['Signed out', 'Sign this device in again.'],
    },
  },
  de: {
    gate: 'Einlass',
    signInText:
      'Öffnen Sie den Link oder scannen Sie den QR-Code, den die Kasse für dieses Gerät erstellt hat, oder melden Sie sich an.',
    chooseEvent: 'Zu welcher Veranstaltung lassen Sie ein?',
    noEvents: 'Es steht keine Veranstaltung an.',
    otherTab: 'Der Einlass ist in einem anderen Tab geöffnet.',
    continueHere: 'Hier weitermachen',
    ready: 'Bereit',
    readyText: 'Halten Sie ein Ticket vor die Kamera, oder nutzen Sie einen Handscanner.',
    checking: 'Wird geprüft …',
    admit: 'Gültig',
    checkProof: 'Nachweis prüfen',
    alone: 'Ohne Netz entschieden',
    cameIn: (when) => `Eingelassen: ${when}`,
    inside: 'im Haus',
    of: (total) => `von ${total}`,
    online: 'Online',
    connecting: 'Verbinde …',
    offline: (time) => `Offline · Liste von ${time}`,
    offlineWithoutList: 'Offline · noch keine Liste',
    unsent: (count) => (count === 1 ? '1 Scan zu übertragen' : `${count} Scans zu übertragen`),
    lockedOut: 'Dieses Gerät ist für diese Veranstaltung nicht angemeldet. Seine Scans bleiben bis dahin gespeichert.',
    needsNetwork: 'Dieser Browser kann Tickets nicht ohne Netz prüfen. Er braucht HTTPS und eine neuere Version.',
    codeOrNumber: 'Code oder Buchungsnr.',
    check: 'Prüfen',
    camera: 'Kamera',
    cameraRefused: 'Die Kamera ist gesperrt. Erlauben Sie sie in den Browser-Einstellungen für diese Seite.',
    noCamera:
      'Die Kamera lässt sich nicht nutzen. Schließen Sie andere Apps, die sie verwenden. Ein iPhone braucht iOS 16.',
    cameraNeedsHttps: 'Die Kamera funktioniert nur mit HTTPS.',
    again: 'Noch einmal',
    settings: 'Einstellungen',
    gateName: 'Name dieses Eingangs',
    gateNameHint: 'Etwa „Nordeingang“. Er bleibt gespeichert, nennen Sie also keine Person.',
    sound: 'Ton',
    opensOffline: 'Diese Seite öffnet sich auch ohne Netz.',
    opensOnline: 'Laden Sie diese Seite nicht ohne Netz neu: Sie würde sich nicht öffnen.',
    otherEvent: 'Andere Veranstaltung wählen',
    signOut: 'Dieses Gerät abmelden',
    booking: 'Buchung',
    letIn: 'Einlassen',
    undo: 'Zurücknehmen',
    undoTitle: 'Diesen Scan zurücknehmen?',
    undoText: 'Das Ticket gilt als unbenutzt und berechtigt wieder zum Einlass.',
    undone: 'Der Scan ist zurückgenommen.',
    otherScan: [
      'Nichts wurde zurückgenommen',
      'Das Ticket gilt durch einen anderen Scan als benutzt. Suchen Sie es über die Buchungsnummer.',
    ],
    conflicts: 'Konflikte',
    conflictsText: 'Diese Personen wurden ohne Netz eingelassen und wären mit Netz abgewiesen worden.',
    noConflicts: 'Keine Konflikte.',
    listFull: 'Die Liste ist voll. Weitere Konflikte werden nur gezählt.',
    unlisted: (/** @type {string} */ count) => `Nicht aufgeführte Konflikte: ${count}`,
    scanned: 'Gescannt',
    ticket: 'Ticket',
    problem: 'Problem',
    refused: ['Ungültig', 'Bitte an der Kasse nachfragen.'],
    reasons: {
      TICKET_ALREADY_REDEEMED: ['Schon benutzt', ''],
      TICKET_CANCELLED: ['Storniert', 'Das Ticket wurde zurückgegeben oder umgetauscht.'],
      TICKET_REPLACED: ['Alter Code', 'Das Ticket hat einen neueren Code. Fragen Sie nach der letzten E-Mail.'],
      TICKET_OF_OTHER_EVENT: ['Andere Vorstellung', 'Prüfen Sie Titel und Datum auf dem Ticket.'],
      TICKET_FORGED: ['Nicht echt', 'Dieser Code wurde nicht hier ausgestellt oder ist widerrufen.'],
      TICKET_UNPAID: ['Nicht bezahlt', 'Bitte an der Kasse nachfragen.'],
      TICKET_REFUNDED: ['Erstattet', 'Die Zahlung wurde erstattet.'],
      TICKET_DISPUTED: ['Zahlung strittig', 'Bitte an der Kasse nachfragen.'],
      EVENT_CANCELLED: ['Abgesagt', ''],
      RESOURCE_NOT_FOUND: ['Ticket unbekannt', 'Bitte an der Kasse nachfragen.'],
      CODE_UNREADABLE: ['Kein Ticket', 'Scannen Sie noch einmal, oder tippen Sie die Buchungsnummer.'],
      NO_SUCH_NUMBER: ['Nummer unbekannt', 'Diese Veranstaltung hat keine Buchung mit dieser Nummer.'],
      SCAN_AGAIN: ['Erneut scannen', ''],
      CANNOT_DECIDE: ['Kein Netz', 'Dieses Gerät kann das Ticket nicht allein prüfen.'],
      NOT_STORED: ['Nicht gespeichert', 'Es gibt kein Netz, und dieses Gerät kann den Scan nicht speichern.'],
      LOCKED_OUT: ['Abgemeldet', 'Melden Sie dieses Gerät wieder an.'],
    },
  },
});

/** @type {(ticket?: GateTicketJson) => string} */
export const placeOf = (ticket) => (ticket?.seat ? describeSeats([ticket.seat])[0] : lastPart(ticket?.name ?? ''));

/** @type {(admission: AdmissionJson | undefined, zone?: string) => string} */
export function whenAndWhere({ time = '', gate } = {}, zone) {
  const day = shortDate(time, zone);
  return [day !== shortDate(Date.now(), zone) && day, clock(time, zone), gate].filter(Boolean).join(', ');
}

/**
 * The title and the text of a refusal.
 *
 * @param {{ reason?: string, ticket?: GateTicketJson }} refusal
 * @param {string} [zone]
 * @returns {string[]}
 */
export function explain({ reason = '', ticket }, zone) {
  const [title, text] = Reflect.get(t.reasons, reason) ?? t.refused;
  const isRepeat = reason === 'TICKET_ALREADY_REDEEMED' && ticket?.admission;
  return [title, isRepeat ? t.cameIn(whenAndWhere(ticket.admission, zone)) : text];
}
