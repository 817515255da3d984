/** The texts that several staff pages use. A page's own texts are in an `ownWords` beside it. */
import { ownWords } from '../shared/own-words.js';
import { site } from '../shared/site.js';
import { language, longDate, shortDate, zonedClock } from '../shared/words.js';

/** @import { PageRow } from '../shared/site.js' */

export const s = ownWords({
  en: {
    forStaff: 'Office, counter and gate',
    awaitsServer: 'The server has not answered yet. This page opens by itself when it does.',
    notAllowed: 'This page is not for your role',
    needsRole: (/** @type {string} */ roles) =>
      `It needs one of these roles: ${roles}. An operator can give it to you.`,
    notFoundText: 'The address may be mistyped, or what it led to was deleted.',
    toStart: 'Go to the start',
    groups: { programme: 'Programme', sales: 'Sales', door: 'Front of house', house: 'House' },
    roles: {
      ORGANIZER: 'Organizer',
      BOX_OFFICE: 'Box office',
      GATE: 'Gate',
      FINANCE: 'Finance',
      OPERATOR: 'Operator',
      AUDITOR: 'Auditor',
    },
    shop: 'Shop',
    cluster: 'Cluster',
    events: 'Events',
    eventPages: 'Pages of this event',
    states: {
      draft: 'Draft',
      scheduled: 'Sale starts later',
      open: 'On sale',
      soldOut: 'Sold out',
      paused: 'Paused',
      ended: 'Sale ended',
      cancelled: 'Cancelled',
    },
    timings: { today: 'Today', running: 'Has begun', later: 'Not today', over: 'Over' },
    isOver: 'This performance is over',
    isMeant: 'Yes, I mean this date',
    all: 'All',
    none: 'None',
    save: 'Save',
    saved: 'Saved.',
    cancel: 'Cancel',
    back: 'Back',
    edit: 'Edit',
    remove: 'Remove',
    delete: 'Delete',
    more: 'Show more',
    loadingRest: 'Loading the rest of the list…',
    incomplete: 'The list below is incomplete.',
    actions: 'Actions',
    nothingHere: 'Nothing here yet.',
    optional: 'optional',
    date: 'Date',
    time: 'Time',
    badAmount: (/** @type {string} */ example) => `Please type an amount such as ${example}.`,
    badTime: 'Please type a date, and a time such as 19:30.',
    skippedTime: 'This time does not exist on that day, because the clocks go forward.',
    repeatedTime: 'The clocks go back that night. This is the first of the two times.',
    faults: {
      empty: 'Please fill this in.',
      tooLong: (/** @type {string} */ length, /** @type {string} */ limit) =>
        `This has ${length} characters; at most ${limit} are allowed.`,
      tooShort: (/** @type {number} */ limit) => `Please type at least ${limit} characters.`,
      noNumber: 'Please type a whole number.',
      atLeast: (/** @type {string} */ limit) => `Please type ${limit} or more.`,
      atMost: (/** @type {string} */ limit) => `Please type ${limit} or less.`,
      noDate: 'Please type a date that exists, with day, month and year.',
      tooEarly: 'Please choose a later date.',
      noEmail: 'Please type an email address such as name@example.org.',
      noWebAddress: 'Please type a web address such as https://example.org.',
    },
    leave: 'Your changes are not saved. Leave this page and lose them?',
    overtaken: 'Somebody else has changed this meanwhile',
    overtakenText: 'You have changed nothing. The page now shows how it stands.',
    failed: 'That did not work',
    problems: {
      unavailable: [
        'No server answers',
        'It is not known whether your request arrived. Try again: nothing is done twice.',
      ],
      deadline_exceeded: [
        'The server did not answer in time',
        'It is not known whether it was done. Try again: nothing is done twice.',
      ],
      PROVIDER_UNAVAILABLE: ['The payment provider does not answer', 'Try again later: nothing is done twice.'],
      ROLE_REQUIRED: ['Your role may not do this', 'An operator can give you the role that it needs.'],
      ETAG_MISMATCH: ['Somebody else has changed this meanwhile', 'Nothing was changed. Check it, and try again.'],
      EMAIL_MALFORMED: ['This is not an email address', 'Check it for a missing @ or a space.'],
      CREDIT_EXCEEDS_PRICE: ['This is more than is left of a ticket’s price', 'Type a lower amount, or none.'],
      RESOURCE_NOT_FOUND: ['This is not here', 'It may have been deleted, or the address is mistyped.'],
      GROUP_FULL: ['A limit is reached'],
      DIRECTORY_FULL: ['A limit is reached'],
      PROMO_CODE_LIMIT: ['A date takes at most 1,000 promo codes', 'Delete some of its codes to make room.'],
      BLOCK_LIMIT: ['A date takes at most 20 blocks', 'Use the label of one of them, or release one.'],
      'full events': ['There is no room for more events', 'Delete events that have never sold a ticket.'],
      'full promo_codes': [
        'There is no room for more promo codes',
        'Each date has its own copy of a code. Delete codes to make room, or choose fewer dates.',
      ],
      'full blocks': ['There is no room for more blocks', 'Release whole blocks to make room, or choose fewer dates.'],
      'full plans': [
        'There is no room for more seating plans',
        'Delete venues that have no events, or ask the operator for more memory.',
      ],
      'full pictures': [
        'There is no room for more pictures',
        'Remove the pictures of other events, or choose a smaller one.',
      ],
      'full price_lists': [
        'There is no room for more changes of prices',
        'Delete events that have never sold a ticket.',
      ],
    },
  },
  de: {
    forStaff: 'Büro, Kasse und Einlass',
    awaitsServer: 'Der Server hat noch nicht geantwortet. Die Seite öffnet sich von selbst, sobald er es tut.',
    notAllowed: 'Diese Seite ist nicht für Ihre Rolle',
    needsRole: (roles) => `Sie braucht eine dieser Rollen: ${roles}. Die Administration kann sie Ihnen geben.`,
    notFoundText: 'Vielleicht ist die Adresse vertippt, oder ihr Ziel wurde gelöscht.',
    toStart: 'Zum Anfang',
    groups: { programme: 'Spielplan', sales: 'Verkauf', door: 'Vorderhaus', house: 'Haus' },
    roles: {
      ORGANIZER: 'Veranstalter',
      BOX_OFFICE: 'Kasse',
      GATE: 'Einlass',
      FINANCE: 'Buchhaltung',
      OPERATOR: 'Administration',
      AUDITOR: 'Revision',
    },
    shop: 'Shop',
    cluster: 'Cluster',
    events: 'Veranstaltungen',
    eventPages: 'Seiten dieser Veranstaltung',
    states: {
      draft: 'Entwurf',
      scheduled: 'Verkauf geplant',
      open: 'Im Verkauf',
      soldOut: 'Ausverkauft',
      paused: 'Pausiert',
      ended: 'Verkauf beendet',
      cancelled: 'Abgesagt',
    },
    timings: { today: 'Heute', running: 'Hat begonnen', later: 'Nicht heute', over: 'Vorbei' },
    isOver: 'Diese Vorstellung ist vorbei',
    isMeant: 'Ja, ich meine diesen Termin',
    all: 'Alle',
    none: 'Keine',
    save: 'Speichern',
    saved: 'Gespeichert.',
    cancel: 'Abbrechen',
    back: 'Zurück',
    edit: 'Bearbeiten',
    remove: 'Entfernen',
    delete: 'Löschen',
    more: 'Mehr anzeigen',
    loadingRest: 'Der Rest der Liste wird geladen …',
    incomplete: 'Die folgende Liste ist unvollständig.',
    actions: 'Aktionen',
    nothingHere: 'Hier ist noch nichts.',
    optional: 'optional',
    date: 'Datum',
    time: 'Uhrzeit',
    badAmount: (example) => `Bitte geben Sie einen Betrag wie ${example} ein.`,
    badTime: 'Bitte geben Sie ein Datum und eine Uhrzeit wie 19:30 ein.',
    skippedTime: 'Diese Uhrzeit gibt es an dem Tag nicht, weil die Uhren vorgestellt werden.',
    repeatedTime: 'In dieser Nacht werden die Uhren zurückgestellt. Gemeint ist die erste der beiden Zeiten.',
    faults: {
      empty: 'Bitte füllen Sie dieses Feld aus.',
      tooLong: (length, limit) => `Das sind ${length} Zeichen; höchstens ${limit} sind erlaubt.`,
      tooShort: (limit) => `Bitte geben Sie mindestens ${limit} Zeichen ein.`,
      noNumber: 'Bitte geben Sie eine ganze Zahl ein.',
      atLeast: (limit) => `Bitte geben Sie mindestens ${limit} ein.`,
      atMost: (limit) => `Bitte geben Sie höchstens ${limit} ein.`,
      noDate: 'Bitte geben Sie ein gültiges Datum mit Tag, Monat und Jahr ein.',
      tooEarly: 'Bitte wählen Sie ein späteres Datum.',
      noEmail: 'Bitte geben Sie eine E-Mail-Adresse wie name@example.org ein.',
      noWebAddress: 'Bitte geben Sie eine Webadresse wie https://example.org ein.',
    },
    leave: 'Ihre Änderungen sind nicht gespeichert. Seite verlassen und Änderungen verwerfen?',
    overtaken: 'Jemand anderes hat das inzwischen geändert',
    overtakenText: 'Sie haben nichts geändert. Die Seite zeigt jetzt den neuen Stand.',
    failed: 'Das hat nicht geklappt',
    problems: {
      unavailable: [
        'Kein Server antwortet',
        'Ob Ihre Anfrage ankam, ist nicht bekannt. Versuchen Sie es noch einmal: Nichts geschieht doppelt.',
      ],
      deadline_exceeded: [
        'Der Server hat nicht rechtzeitig geantwortet',
        'Ob es ausgeführt wurde, ist nicht bekannt. Versuchen Sie es noch einmal: Nichts geschieht doppelt.',
      ],
      PROVIDER_UNAVAILABLE: [
        'Der Zahlungsdienst antwortet nicht',
        'Versuchen Sie es später noch einmal: Nichts geschieht doppelt.',
      ],
      ROLE_REQUIRED: ['Ihre Rolle darf das nicht', 'Die Administration kann Ihnen die nötige Rolle geben.'],
      ETAG_MISMATCH: [
        'Jemand anderes hat das inzwischen geändert',
        'Nichts wurde geändert. Bitte prüfen Sie es und versuchen Sie es noch einmal.',
      ],
      EMAIL_MALFORMED: ['Das ist keine E-Mail-Adresse', 'Fehlt das @, oder steht ein Leerzeichen darin?'],
      CREDIT_EXCEEDS_PRICE: [
        'Das ist mehr, als vom Preis einer Karte übrig ist',
        'Geben Sie weniger ein, oder nichts.',
      ],
      RESOURCE_NOT_FOUND: ['Das gibt es hier nicht', 'Vielleicht wurde es gelöscht, oder die Adresse ist vertippt.'],
      GROUP_FULL: ['Eine Grenze ist erreicht'],
      DIRECTORY_FULL: ['Eine Grenze ist erreicht'],
      PROMO_CODE_LIMIT: ['Ein Termin hat höchstens 1.000 Aktionscodes', 'Löschen Sie einige seiner Codes.'],
      BLOCK_LIMIT: ['Ein Termin hat höchstens 20 Sperren', 'Verwenden Sie eine davon, oder heben Sie eine auf.'],
      'full events': [
        'Kein Platz für weitere Veranstaltungen',
        'Löschen Sie Veranstaltungen, für die nie eine Karte verkauft wurde.',
      ],
      'full promo_codes': [
        'Kein Platz für weitere Aktionscodes',
        'Ein Code zählt für jeden Termin einzeln. Löschen Sie Codes, oder wählen Sie weniger Termine.',
      ],
      'full blocks': [
        'Kein Platz für weitere Sperren',
        'Heben Sie ganze Sperren auf, oder wählen Sie weniger Termine.',
      ],
      'full plans': [
        'Kein Platz für weitere Saalpläne',
        'Löschen Sie Spielstätten ohne Veranstaltungen, oder bitten Sie den Betreiber um mehr Speicher.',
      ],
      'full pictures': [
        'Kein Platz für weitere Bilder',
        'Entfernen Sie die Bilder anderer Veranstaltungen, oder wählen Sie ein kleineres.',
      ],
      'full price_lists': [
        'Kein Platz für weitere Preisänderungen',
        'Löschen Sie Veranstaltungen, für die nie eine Karte verkauft wurde.',
      ],
    },
  },
});

/** @param {PageRow} row */
export const titleOf = ({ title = {} }) => title[language.value] ?? title.en ?? '';

/** The zone of times that belong to no event. */
export const houseZone = () => site.house.timeZone || Intl.DateTimeFormat().resolvedOptions().timeZone;

/**
 * For tables: "Fri 1 Mar, 20:00", with the year unless it is this one. Empty without a time.
 *
 * @param {string | undefined} time
 * @param {string} [zone]
 */
export const when = (time, zone) => (time ? `${day(time, zone)}, ${zonedClock(time, zone)}` : '');

/**
 * Returns the day of `when` alone, such as for a due date.
 *
 * @param {string | undefined} time
 * @param {string} [zone]
 */
export function day(time, zone) {
  if (!time) return '';
  const [year] = /\d{4}/.exec(longDate(time, zone)) ?? [];
  const isThisYear = year === String(new Date().getFullYear());
  return `${shortDate(time, zone)}${year && !isThisYear ? ` ${year}` : ''}`;
}
