/** The words of the imports of sold tickets and of customers. */
import { ownWords } from '../shared/own-words.js';
import { number } from '../shared/words.js';

export const t = ownWords({
  en: {
    title: 'Import tickets',
    text: 'Tickets that another system has sold keep their seats, and their barcodes admit.',
    file: 'File',
    fileHint:
      'CSV or xlsx with one line for each ticket: event, seat, buyer, price paid and barcode. Exports of pretix and Eventbrite work as they are. You see the result before anything changes.',
    choose: 'Choose a file',
    collective: 'Collective number',
    understood: 'How the file is read',
    checking: 'Checking the file',
    skipped: (count = '') => `Lines with totals, or left out by an answer: ${count}`,
    event: 'Event',
    total: 'Total',
    new: 'New',
    paid: 'Paid',
    known: 'Already here',
    knownStay:
      'Tickets that are already here keep the kinds and bookings of their first import. To correct those, take that import back first. The address file decides the names and addresses of buyers, and a corrected address file changes them.',
    cancelled: 'Cancelled',
    faulty: 'Faulty',
    stopped: 'Stopped',
    nothingNew: 'Nothing new',
    imported: 'Imported',
    ready: 'Ready',
    without: (codes = '', addresses = '') =>
      `New tickets without a barcode: ${codes}. Without an email address: ${addresses}.`,
    lines: 'Lines to look at',
    linesHint: 'A faulty line stops its event. Correct it, and choose the file again.',
    line: 'Line',
    cause: 'Cause',
    warning: 'Warning',
    skipFaulty: 'Import stopped events without their faulty lines',
    skipFaultyHint: 'The seats of these lines stay on sale.',
    sendMail: 'Mail new tickets to the buyers',
    sendMailHint: 'Not needed if their old tickets have barcodes.',
    start: (n = 0) => (n === 1 ? 'Import 1 ticket' : `Import ${number(n)} tickets`),
    added: (count = '') => `Tickets imported: ${count}`,
    nothing: 'There is nothing to import.',
    openCustomer: 'Open the customer',
    kept: 'Stays:',
    otherKind:
      'The stored ticket has another kind or order, and keeps it. If that is wrong, take its booking back under “Earlier imports”, then import it again.',
    others: {
      VALUE_REPLACED: 'Before:',
      EMAIL_REPLACED: 'Before:',
      EMAIL_REMOVED: 'Before:',
      OTHER_BUYER: 'Stored for:',
      NOT_IN_FILE: 'Stored for:',
    },
    differHint: 'A faulty line may be why the figures differ. Correct it, and choose the file again.',
    updateBuyers: 'Update the buyers',
    buyersUpdated: 'The buyers are updated',
    customers: {
      title: 'Import customers',
      text: 'People from an address file become customers, also without an email address.',
      fileHint:
        'CSV or xlsx with one line for each person. People are recognized by their customer number, or else by email address and name. The file corrects earlier imports, but nothing that staff have edited. Nobody gets a mail, an account or a consent to the newsletter. The import cannot be taken back, so read the preview.',
      result: 'Result',
      completed: 'Already here, and completed or corrected',
      linesHint: 'A faulty line stops the import; a warning does not. Correct the file, and choose it again.',
      moreProblems: (count = '') => `Further lines to look at, which are not shown: ${count}`,
      skipFaulty: 'Import without the faulty lines',
      start: (n = 0) => (n === 1 ? 'Save 1 customer' : `Save ${number(n)} customers`),
      saved: (count = '') => `Customers saved: ${count}`,
      all: 'Export all customers',
      refusals: {
        ETAG_MISMATCH: [
          'A customer was edited meanwhile',
          'A part of the file may be saved. Try again: nobody is saved twice.',
        ],
      },
    },
    refusals: {
      SALE_NOT_STARTED: ['No mail for a draft', 'Pause its sale and publish it, or import without mail.'],
      ETAG_MISMATCH: ['A seat was taken meanwhile', 'What is imported so far stays. Please try again.'],
    },
    faults: {
      TOO_MANY_CELLS:
        'The line has more cells than the header. Put a text that has the separator into quotation marks.',
      CODE_MASKED: 'The export hides a part of the code. Ask the old system for the whole codes.',
      SEAT_UNKNOWN: 'The plan has no such seat.',
      SEAT_AMBIGUOUS: 'Several seats have this name. Add the section, the block or the seat’s ID.',
      SEAT_RENAMED: 'The seat’s ID belongs to a seat with another name. The ticket gets that one.',
      SOLD_AND_REFUNDED:
        'Another line cancels or refunds this ticket. Leave this line out, or remove the other if the ticket is valid.',
      SEAT_TAKEN: 'The seat is already sold, reserved or held here.',
      SEAT_TWICE: 'Another line has the same seat.',
      AREA_FULL: 'The standing area has no free place left.',
      PRICE_INVALID: 'The price is no clear amount in the event’s currency. Write 0 for a free ticket.',
      PRICE_MISSING: 'Neither the line nor the series has a price for this seat and kind.',
      BARCODE_INVALID: 'This cannot be a barcode.',
      BARCODE_ROUNDED: 'A spreadsheet has rounded the barcode. Use the export as it came.',
      BARCODE_TWICE: 'Another line has the same barcode.',
      QUANTITY: 'The quantity is not that of the line’s seats. Export one line for each ticket.',
      TEXT_INVALID: 'The text is too long, or has a broken character.',
      CHANGED:
        'The ticket was imported with another seat or price. Take its booking back under “Earlier imports”, then import it again.',
      READ_DIFFERENTLY:
        'This file was imported with other columns or answers, so the ticket may be here already. Take that import back first.',
      CANCELLED_SINCE: 'Cancelled in the file, but imported earlier and still valid. Return the ticket.',
      CONTACT_INVALID: 'The postal address or telephone number is too long or garbled, so both are left out.',
      EMAIL_INVALID: 'This is no email address, so this person gets no mail.',
      NAME_MISSING: 'The line has neither a name nor an email address.',
      ERASED: 'This person was erased here. Remove the line.',
      VALUE_INVALID: 'The value is invalid, garbled or too long, so it is left out.',
      VALUE_DAMAGED: 'A spreadsheet seems to have dropped a zero, reformatted this number or made it a date.',
      VALUE_NOTED: 'This is no single telephone number, or a second email address, so it goes into the note.',
      VALUE_DIFFERS: 'The customer already has another value, which stays.',
      NOTE_CUT: 'The note has more than 500 characters, so this end is left out.',
      NAME_ONLY: 'The line has only a name. Check that it is a person.',
      SAME_PERSON: 'An earlier line has the same person, so both make one customer.',
      OTHER_BUYER:
        'The ticket is stored for another buyer, and stays theirs. Take its booking back under “Earlier imports”, then import the file again.',
      NOT_IN_FILE: 'Imported earlier and still valid, but not in this file. Return the ticket if it was refunded.',
      EVENT_NOT_IN_FILE:
        'The file has no line for this event. Its imported tickets are still valid; return them if they were refunded.',
      NUMBER_INVALID: 'The customer number is too long, garbled or rounded, so it is left out.',
      TWO_ADDRESSES:
        'The columns seem to have two postal addresses, which are mixed. Choose the columns of one, or correct the line.',
      VALUE_REPLACED: 'An earlier import wrote another value, which this one replaces.',
      ADDRESS_FILE_DECIDES:
        'The address file decides this value, so it stays. Import a corrected address file to change it.',
      EMAIL_REPLACED:
        'This replaces the email address of an earlier import. Links in earlier mails end, and an import mails no new ones, so send the tickets again.',
      EMAIL_REMOVED:
        'The email cell is empty, so the address from an earlier address file is removed. Links in earlier mails end, and this person gets no more mail.',
      EMAIL_KEPT:
        'The line has no email address, but the stored one stays and gets mail. If it is wrong, edit the customer.',
    },
  },
  de: {
    title: 'Karten importieren',
    text: 'Karten aus einem anderen System behalten ihre Plätze, und ihre Barcodes gelten am Einlass.',
    file: 'Datei',
    fileHint:
      'CSV oder xlsx mit einer Zeile je Karte: Veranstaltung, Platz, Käufer, bezahlter Preis und Barcode. Exporte von pretix und Eventbrite gehen unverändert. Sie sehen das Ergebnis, bevor sich etwas ändert.',
    choose: 'Datei wählen',
    collective: 'Sammelnummer',
    understood: 'So wird die Datei gelesen',
    checking: 'Datei wird geprüft',
    skipped: (count = '') => `Summenzeilen und durch Antworten ausgelassene Zeilen: ${count}`,
    event: 'Veranstaltung',
    total: 'Summe',
    new: 'Neu',
    paid: 'Bezahlt',
    known: 'Schon da',
    knownStay:
      'Karten, die schon da sind, behalten Kartenart und Buchung ihres ersten Imports. Um diese zu korrigieren, nehmen Sie jenen Import zuerst zurück. Namen und Adressen bestimmt die Adressdatei; eine korrigierte Adressdatei ändert sie.',
    cancelled: 'Storniert',
    faulty: 'Fehlerhaft',
    stopped: 'Angehalten',
    nothingNew: 'Nichts Neues',
    imported: 'Importiert',
    ready: 'Bereit',
    without: (codes = '', addresses = '') => `Neue Karten ohne Barcode: ${codes}. Ohne E-Mail-Adresse: ${addresses}.`,
    lines: 'Zeilen zum Prüfen',
    linesHint:
      'Eine fehlerhafte Zeile hält ihre Veranstaltung an. Korrigieren Sie sie und wählen Sie die Datei erneut.',
    line: 'Zeile',
    cause: 'Grund',
    warning: 'Hinweis',
    skipFaulty: 'Angehaltene Veranstaltungen ohne die fehlerhaften Zeilen importieren',
    skipFaultyHint: 'Die Plätze dieser Zeilen bleiben im Verkauf.',
    sendMail: 'Neue Karten per E-Mail senden',
    sendMailHint: 'Nicht nötig, wenn die alten Karten Barcodes haben.',
    start: (n = 0) => (n === 1 ? '1 Karte importieren' : `${number(n)} Karten importieren`),
    added: (count = '') => `Importierte Karten: ${count}`,
    nothing: 'Es gibt nichts zu importieren.',
    openCustomer: 'Person öffnen',
    kept: 'Es bleibt:',
    otherKind:
      'Die gespeicherte Karte hat eine andere Kartenart oder Bestellung und behält sie. Ist das falsch, nehmen Sie ihre Buchung unter „Frühere Importe“ zurück und importieren Sie erneut.',
    others: {
      VALUE_REPLACED: 'Bisher:',
      EMAIL_REPLACED: 'Bisher:',
      EMAIL_REMOVED: 'Bisher:',
      OTHER_BUYER: 'Gespeichert für:',
      NOT_IN_FILE: 'Gespeichert für:',
    },
    differHint:
      'Eine fehlerhafte Zeile kann der Grund für die Abweichung sein. Korrigieren Sie sie und wählen Sie die Datei erneut.',
    updateBuyers: 'Käuferdaten aktualisieren',
    buyersUpdated: 'Die Käuferdaten sind aktualisiert',
    customers: {
      title: 'Kundschaft importieren',
      text: 'Personen aus einer Adressdatei werden als Kundschaft gespeichert, auch ohne E-Mail-Adresse.',
      fileHint:
        'CSV oder xlsx mit einer Zeile je Person. Personen werden an der Kundennummer erkannt, sonst an E-Mail-Adresse und Name. Die Datei korrigiert frühere Importe, aber nichts, was von Hand geändert wurde. Niemand erhält eine E-Mail, ein Konto oder eine Einwilligung zum Newsletter. Der Import lässt sich nicht zurücknehmen; lesen Sie die Vorschau.',
      result: 'Ergebnis',
      completed: 'Schon da, mit Ergänzungen oder Korrekturen',
      linesHint:
        'Eine fehlerhafte Zeile hält den Import an, ein Hinweis nicht. Korrigieren Sie die Datei und wählen Sie sie erneut.',
      moreProblems: (count = '') => `Weitere Zeilen zum Prüfen, die nicht gezeigt werden: ${count}`,
      skipFaulty: 'Ohne die fehlerhaften Zeilen importieren',
      start: (n = 0) => (n === 1 ? '1 Person speichern' : `${number(n)} Personen speichern`),
      saved: (count = '') => `Gespeicherte Personen: ${count}`,
      all: 'Gesamte Kundschaft exportieren',
      refusals: {
        ETAG_MISMATCH: [
          'Eine Person wurde inzwischen bearbeitet',
          'Ein Teil der Datei ist vielleicht gespeichert. Versuchen Sie es noch einmal: Niemand wird doppelt gespeichert.',
        ],
      },
    },
    refusals: {
      SALE_NOT_STARTED: [
        'Keine E-Mails für einen Entwurf',
        'Pausieren Sie den Verkauf und veröffentlichen Sie ihn, oder importieren Sie ohne E-Mails.',
      ],
      ETAG_MISMATCH: [
        'Ein Platz wurde inzwischen vergeben',
        'Was schon importiert ist, bleibt. Bitte versuchen Sie es noch einmal.',
      ],
    },
    faults: {
      TOO_MANY_CELLS:
        'Die Zeile hat mehr Zellen als die Kopfzeile. Setzen Sie einen Text mit Trennzeichen in Anführungszeichen.',
      CODE_MASKED: 'Der Export verbirgt einen Teil des Codes. Fordern Sie die vollständigen Codes an.',
      SEAT_UNKNOWN: 'Diesen Platz gibt es im Saalplan nicht.',
      SEAT_AMBIGUOUS: 'Mehrere Plätze heißen so. Ergänzen Sie Bereich, Block oder Platz-ID.',
      SEAT_RENAMED: 'Die Platz-ID gehört zu einem Platz mit anderem Namen. Die Karte bekommt diesen.',
      SOLD_AND_REFUNDED:
        'Eine andere Zeile storniert oder erstattet diese Karte. Lassen Sie diese Zeile aus, oder entfernen Sie die andere, wenn die Karte gilt.',
      SEAT_TAKEN: 'Der Platz ist hier schon verkauft oder reserviert.',
      SEAT_TWICE: 'Eine andere Zeile hat denselben Platz.',
      AREA_FULL: 'Im Stehbereich ist kein Platz mehr frei.',
      PRICE_INVALID:
        'Der Preis ist kein eindeutiger Betrag in der Währung der Veranstaltung. Schreiben Sie 0 für eine Freikarte.',
      PRICE_MISSING: 'Weder die Zeile noch die Reihe hat einen Preis für diesen Platz und diese Kartenart.',
      BARCODE_INVALID: 'Das kann kein Barcode sein.',
      BARCODE_ROUNDED: 'Eine Tabellenkalkulation hat den Barcode gerundet. Nehmen Sie den unveränderten Export.',
      BARCODE_TWICE: 'Eine andere Zeile hat denselben Barcode.',
      QUANTITY: 'Die Anzahl passt nicht zu den Plätzen der Zeile. Exportieren Sie eine Zeile je Karte.',
      TEXT_INVALID: 'Der Text ist zu lang oder enthält ein defektes Zeichen.',
      CHANGED:
        'Die Karte wurde mit anderem Platz oder Preis importiert. Nehmen Sie ihre Buchung unter „Frühere Importe“ zurück und importieren Sie erneut.',
      READ_DIFFERENTLY:
        'Diese Datei wurde mit anderen Spalten oder Antworten importiert; die Karte ist vielleicht schon da. Nehmen Sie jenen Import zuerst zurück.',
      CANCELLED_SINCE: 'In der Datei storniert, aber früher importiert und noch gültig. Nehmen Sie die Karte zurück.',
      CONTACT_INVALID: 'Anschrift oder Telefonnummer ist zu lang oder fehlerhaft; beide werden ausgelassen.',
      EMAIL_INVALID: 'Das ist keine E-Mail-Adresse; es gehen keine E-Mails an diese Person.',
      NAME_MISSING: 'Die Zeile hat weder Namen noch E-Mail-Adresse.',
      ERASED: 'Diese Person wurde hier gelöscht. Entfernen Sie die Zeile.',
      VALUE_INVALID: 'Der Wert ist ungültig, fehlerhaft oder zu lang und wird ausgelassen.',
      VALUE_DAMAGED:
        'Eine Tabellenkalkulation hat hier wohl eine Null entfernt, die Zahl verändert oder ein Datum daraus gemacht.',
      VALUE_NOTED:
        'Das ist keine einzelne Telefonnummer oder eine zweite E-Mail-Adresse und kommt deshalb in die Notiz.',
      VALUE_DIFFERS: 'Für diese Person ist schon ein anderer Wert gespeichert; er bleibt.',
      NOTE_CUT: 'Die Notiz hat mehr als 500 Zeichen; dieses Ende wird ausgelassen.',
      NAME_ONLY: 'Die Zeile enthält nur einen Namen. Prüfen Sie, ob es eine Person ist.',
      SAME_PERSON: 'Eine frühere Zeile nennt dieselbe Person; beide ergeben einen Eintrag.',
      OTHER_BUYER:
        'Die Karte ist für jemand anderen gespeichert und bleibt dort. Nehmen Sie ihre Buchung unter „Frühere Importe“ zurück und importieren Sie die Datei erneut.',
      NOT_IN_FILE:
        'Früher importiert und noch gültig, aber nicht in dieser Datei. Nehmen Sie die Karte zurück, wenn sie erstattet wurde.',
      EVENT_NOT_IN_FILE:
        'Die Datei hat keine Zeile für diese Veranstaltung. Ihre importierten Karten gelten weiter; nehmen Sie erstattete zurück.',
      NUMBER_INVALID: 'Die Kundennummer ist zu lang, fehlerhaft oder gerundet und wird ausgelassen.',
      TWO_ADDRESSES:
        'Die Spalten enthalten wohl zwei Anschriften, die vermischt werden. Wählen Sie die Spalten einer Anschrift oder korrigieren Sie die Zeile.',
      VALUE_REPLACED: 'Ein früherer Import hat einen anderen Wert gespeichert; dieser ersetzt ihn.',
      ADDRESS_FILE_DECIDES:
        'Diesen Wert bestimmt die Adressdatei; er bleibt. Um ihn zu ändern, importieren Sie eine korrigierte Adressdatei.',
      EMAIL_REPLACED:
        'Das ersetzt die E-Mail-Adresse eines früheren Imports. Links in früheren E-Mails enden, und ein Import versendet keine neuen. Senden Sie die Karten deshalb erneut.',
      EMAIL_REMOVED:
        'Die Zelle für die E-Mail ist leer; die Adresse aus einer früheren Adressdatei wird entfernt. Links in früheren E-Mails enden, und diese Person erhält keine E-Mails mehr.',
      EMAIL_KEPT:
        'Die Zeile hat keine E-Mail-Adresse, aber die gespeicherte bleibt und erhält E-Mails. Ist sie falsch, bearbeiten Sie die Person.',
    },
  },
});
