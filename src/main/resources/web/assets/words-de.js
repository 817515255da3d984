/** Die Texte der Seiten auf Deutsch. Gleiche Schlüssel wie words-en.js. */
const rules = new Intl.PluralRules('de');
const count = (n, one, other) => `${n} ${rules.select(n) === 'one' ? one : other}`;

export const de = {
  languageName: 'Deutsch',
  siteName: 'Usher',
  menu: 'Menü',
  skip: 'Zum Inhalt',
  help: 'Hilfe',
  close: 'Schließen',
  loading: 'Einen Moment…',
  tryAgain: 'Noch einmal versuchen',
  notFound: 'Diese Seite gibt es nicht',
  connectionLost: 'Die Verbindung ist unterbrochen. Wir suchen eine andere; Ihre Auswahl bleibt erhalten.',

  onSale: 'Spielplan',
  nothingOnSale: 'Zurzeit ist nichts im Verkauf. Neue Termine stehen hier.',
  seeWhatIsOn: 'Zum Spielplan',
  soldOut: 'Ausverkauft',
  from: (price) => `ab ${price}`,
  fewLeft: (n) => `noch ${n}`,

  hall: 'Der Saal',
  showAs: 'Saal zeigen als',
  map: 'Plan',
  list: 'Liste',
  mapLabel:
    'Saalplan. Pfeiltasten gehen von Platz zu Platz, Eingabe wählt aus, Plus und Minus vergrößern und ' +
    'verkleinern. Dieselben Plätze stehen in der Liste.',
  stage: 'Bühne',
  floor: 'Ebene',
  zoomIn: 'Vergrößern',
  zoomOut: 'Verkleinern',
  wholeHall: 'Ganzer Saal',
  notFree: 'nicht frei',
  yours: 'Ihre Auswahl',
  nearStage: 'nah an der Bühne',
  halfWay: 'im mittleren Bereich',
  farBack: 'weit hinten',
  inTheMiddle: 'in der Mitte',
  atTheSide: 'an der Seite',
  section: 'Bereich',
  rowName: 'Reihe',
  seat: 'Platz',
  row: (name) => `Reihe ${name}`,
  freeCount: (n) => (n === 0 ? 'keiner frei' : `${n} frei`),
  rowFull: 'In dieser Reihe ist kein Platz frei.',
  seats: (section, row, numbers, list) =>
    `${section}, Reihe ${row}, ${numbers.length === 1 ? 'Platz' : 'Plätze'} ${list(numbers)}`,

  howMany: 'Wie viele Plätze',
  seatCount: (n) => count(n, 'Platz', 'Plätze'),
  fewer: 'Ein Platz weniger',
  more: 'Ein Platz mehr',
  highestPrice: 'Höchster Preis für einen Platz',
  anyPrice: 'zu jedem Preis',
  upTo: (price) => `bis ${price}`,
  sideBySide: 'Nebeneinander',
  withWheelchair: 'Mit Rollstuhlplatz',
  access: ['', 'Rollstuhlplatz', 'Begleitplatz'],
  findBest: 'Beste Plätze finden',
  soldOutHint: 'Alle Plätze sind vergeben. Reservierte Plätze, die nicht bezahlt werden, erscheinen wieder hier.',
  noneFound: (n, together) =>
    together && n > 1
      ? `Zu diesem Preis sind keine ${n} Plätze nebeneinander frei. Versuchen Sie es mit weniger, zu einem höheren Preis oder getrennt.`
      : 'Zu diesem Preis sind nicht genug Plätze frei. Versuchen Sie es mit weniger oder zu einem höheren Preis.',

  noWheelchairSpace:
    'Zu diesem Preis ist kein Rollstuhlplatz mit genug Plätzen daneben frei. Versuchen Sie es mit weniger Plätzen, oder fragen Sie die Theaterkasse.',

  yourSeats: 'Ihre Plätze',
  remove: (seat) => `${seat} entfernen`,
  reserve: (n, price) => `${count(n, 'Platz', 'Plätze')} reservieren · ${price}`,
  payLater: 'Wir halten sie 15 Minuten frei, während Sie bezahlen.',
  reserved: 'Ihre Plätze sind reserviert.',
  taken: (seat) => `${seat} ist nicht frei`,
  chooseAnother: 'Bitte wählen Sie einen anderen Platz.',
  justTaken: (seats) => `${seats.join('; ')}: gerade von jemand anderem genommen.`,
  nothingCharged: 'Es wurde nichts abgebucht.',
  offer: (seats) => `Noch frei: ${seats.join('; ')}.`,
  takeThem: (n) => (n === 1 ? 'Diesen Platz nehmen' : 'Diese Plätze nehmen'),
  limit: (n) => `Sie können bis zu ${count(n, 'Platz', 'Plätze')} auf einmal buchen.`,
  limitNext: 'Entfernen Sie einen, um einen anderen zu wählen, oder buchen Sie die übrigen danach.',

  logIn: 'Anmelden',
  logOut: 'Abmelden',
  signUp: 'Konto anlegen',
  loginWhy: 'Ihre Karten liegen in Ihrem Konto. Ihre Auswahl bleibt erhalten.',
  yourName: 'Name',
  email: 'E-Mail',
  password: 'Passwort',
  newPassword: 'Neues Passwort',
  code: 'Code',
  passwordRule: 'Mindestens 8 Zeichen.',
  noAccount: 'Neu hier? Konto anlegen',
  haveAccount: 'Ich habe ein Konto',

  yourSeatsAreReserved: 'Ihre Plätze sind reserviert',
  timeLeft: 'Zeit zum Bezahlen:',
  moreTime: 'Brauchen Sie mehr Zeit?',
  extend: 'Plätze 10 Minuten länger halten',
  extended: 'Sie haben 10 Minuten mehr.',
  total: 'Summe',
  giveBack: 'Plätze zurückgeben',
  holdEnded: 'Ihre Reservierung ist abgelaufen',
  holdEndedText: 'Die Plätze sind wieder im Verkauf. Es wurde nichts abgebucht.',
  reserveAgain: 'Noch einmal reservieren',
  chooseOthers: 'Andere Plätze wählen',

  payment: 'Bezahlung',
  card: 'Karte',
  cardDetails: 'Kartendaten',
  savedCard: (brand, last4) => `${brand.charAt(0).toUpperCase()}${brand.slice(1)} mit der Endung ${last4}`,
  anotherCard: 'Andere Karte',
  noCardForm: 'Das Kartenformular lässt sich nicht laden. Bitte prüfen Sie Ihre Verbindung.',
  pay: (price) => `${price} bezahlen`,
  paying: 'Wird bezahlt…',
  chargedOnce: 'Es wird einmal abgebucht, und nur, wenn Sie die Plätze bekommen.',
  bankIsSlow: 'Ihre Bank hat noch nicht geantwortet. Wir fragen weiter; es wird nicht zweimal abgebucht.',
  bankAsks: 'Ihre Bank bittet um Bestätigung',
  bankPage: 'Seite Ihrer Bank',
  bankHint: 'Diese Seite geht von selbst weiter, sobald Sie bestätigt haben.',
  openBank: 'Seite Ihrer Bank in einem neuen Tab öffnen',
  paymentFailed: 'Die Zahlung ist fehlgeschlagen',
  paymentFailedText:
    'Ihre Bank hat am Ende nicht gezahlt, darum sind die Plätze wieder im Verkauf. Es wurde nichts abgebucht.',

  myTickets: 'Meine Karten',
  noTickets: 'Sie haben noch keine Karten.',
  loginForTickets: 'Melden Sie sich an, um Ihre Karten zu sehen.',
  tickets: (n) => count(n, 'Karte', 'Karten'),
  seeTickets: 'Karten ansehen',
  enjoy: (event) => `Viel Vergnügen bei ${event}`,
  print: 'Drucken oder als PDF sichern',
  addToCalendar: 'In den Kalender',
  qrCode: 'QR-Code für den Einlass',
  redeemed: (time) => `Benutzt um ${time} Uhr`,
  cancelBooking: 'Diese Buchung stornieren',
  cancelSure: (n) => `${count(n, 'Karte', 'Karten')} stornieren?`,
  cancelText: (price) => `Sie bekommen ${price} auf Ihre Karte zurück. Die Plätze gehen sofort wieder in den Verkauf.`,
  cancelYes: 'Buchung stornieren',
  cancelNo: 'Karten behalten',
  cancelled: 'Storniert',
  refunded: (price) => `${price} gehen zurück auf Ihre Karte. Banken brauchen dafür einige Tage.`,
  bookAgain: 'Neu buchen',

  assistant: 'Assistent',
  assistantHello:
    'Guten Tag! Fragen Sie mich nach dem Spielplan, oder sagen Sie, was Sie möchten: „zwei Karten für Samstag, bis 50 Euro“.',
  conversation: 'Gespräch',
  yourMessage: 'Ihre Nachricht',
  messageExample: 'Zwei Karten für Samstag',
  send: 'Senden',

  declined: {
    title: 'Ihre Bank hat die Karte abgelehnt',
    insufficient_funds: 'Das Guthaben reicht nicht.',
    expired_card: 'Sie ist abgelaufen.',
    incorrect_cvc: 'Die Prüfnummer stimmt nicht.',
    processing_error: 'Dort ist etwas schiefgegangen.',
    authentication_required: 'Die Zahlung wurde nicht bestätigt.',
    next:
      'Es wurde nichts abgebucht, und Ihre Plätze sind weiter reserviert. Versuchen Sie es noch einmal oder mit einer ' +
      'anderen Karte, oder fragen Sie Ihre Bank.',
  },
  refusals: {
    other: { title: 'Das hat nicht geklappt' },
    unavailable: {
      title: 'Die Theaterkasse antwortet nicht',
      text: 'Es wurde nichts abgebucht, und Ihre Auswahl ist noch da. Bitte versuchen Sie es gleich noch einmal.',
    },
    SEAT_UNAVAILABLE: {
      title: 'Diese Plätze wurden gerade vergeben',
      text: ({ laterMillis }) =>
        `${laterMillis < 10_000 ? `Jemand war ${laterMillis} ms schneller. ` : ''}Es wurde nichts abgebucht. Bitte wählen Sie andere Plätze.`,
    },
    HOLD_EXPIRED: {
      title: 'Ihre Reservierung ist abgelaufen',
      text: 'Es wurde nichts abgebucht. Bitte wählen Sie Ihre Plätze noch einmal.',
    },
    PRICE_CHANGED: {
      title: 'Der Preis hat sich geändert',
      text: 'Es wurde nichts abgebucht. Wählen Sie die Plätze noch einmal, um den neuen Preis zu sehen.',
    },
    SALE_ENDED: {
      title: 'Der Verkauf ist beendet',
      text: 'Es wurde nichts abgebucht. Vielleicht gibt es noch Karten an der Abendkasse.',
    },
    SALE_NOT_STARTED: {
      title: 'Der Verkauf hat noch nicht begonnen',
      text: 'Es wurde nichts abgebucht. Bitte kommen Sie später wieder.',
    },
    SEAT_LIMIT_PER_BOOKING: {
      title: 'Das sind zu viele Plätze für eine Buchung',
      text: 'Es wurde nichts abgebucht. Entfernen Sie einige, und buchen Sie sie danach.',
    },
    SEAT_LIMIT_PER_USER: {
      title: 'Sie haben schon viele Plätze reserviert',
      text: 'Es wurde nichts abgebucht. Bezahlen Sie diese, oder geben Sie sie zurück.',
    },
    HOLD_MAX_TTL: { title: 'Länger geht es nicht', text: 'Bitte bezahlen Sie, bevor die Zeit abläuft.' },
    REFUND_WINDOW_CLOSED: {
      title: 'Zum Stornieren ist es zu spät',
      text: 'Ihre Karten bleiben gültig. Die Theaterkasse hilft Ihnen weiter.',
    },
    TICKET_ALREADY_REDEEMED: {
      title: 'Eine Karte wurde schon benutzt',
      text: 'Diese Buchung kann nicht mehr storniert werden. Es hat sich nichts geändert.',
    },
    PAYMENT_METHOD_LIMIT: {
      title: 'Sie haben schon viele Karten gespeichert',
      text: 'Es wurde nichts abgebucht. Bezahlen Sie mit einer davon.',
    },
    PAYMENT_THROTTLED: {
      title: 'Zu viele Karten wurden abgelehnt',
      text: 'Es wurde nichts abgebucht. Versuchen Sie es in einer Stunde, oder fragen Sie Ihre Bank.',
    },
    CREDENTIALS_INVALID: {
      title: 'E-Mail oder Passwort stimmt nicht',
      text: 'Bitte prüfen Sie beides, oder legen Sie ein Konto an.',
    },
    TOTP_CODE_REQUIRED: {
      title: 'Bitte geben Sie einen Code ein',
      text: 'Ihre Authenticator-App zeigt ihn an. Ein Wiederherstellungscode geht auch.',
    },
    TOTP_CODE_INVALID: {
      title: 'Dieser Code gilt nicht',
      text: 'Jeder gilt einmal. Bitte geben Sie den nächsten ein.',
    },
    PASSWORD_EXPIRED: { title: 'Wählen Sie ein eigenes Passwort', text: 'Das bisherige galt nur für einmal.' },
    USER_DISABLED: { title: 'Dieses Konto ist geschlossen', text: 'Die Theaterkasse hilft Ihnen weiter.' },
    LOGIN_THROTTLED: { title: 'Zu viele Versuche', text: 'Bitte warten Sie einige Minuten.' },
    USER_EXISTS: { title: 'Zu dieser E-Mail gibt es schon ein Konto', text: 'Melden Sie sich an.' },
    PASSWORD_WEAK: {
      title: 'Dieses Passwort ist leicht zu erraten',
      text: 'Wählen Sie ein längeres; drei ungewöhnliche Wörter sind gut.',
    },
    EMAIL_MALFORMED: { title: 'Das ist keine E-Mail-Adresse', text: 'Bitte prüfen Sie sie: name@example.org.' },
    RESOURCE_NOT_FOUND: {
      title: 'Das gibt es hier nicht',
      text: 'Vielleicht ist es abgelaufen oder gehört zu einem anderen Konto.',
    },
    RATE_LIMITED: {
      title: 'Das ging sehr schnell',
      text: 'Es wurde nichts abgebucht. Bitte versuchen Sie es gleich noch einmal.',
    },
    OVERLOADED: {
      title: 'Gerade buchen sehr viele',
      text: 'Es wurde nichts abgebucht. Bitte versuchen Sie es gleich noch einmal.',
    },
  },
};
