/** What the server says against a field, in the page's language. */
import { language, number } from '../shared/words.js';

/** @import { CallError } from '../shared/rpc.js' */

/**
 * The first phrase that the server's English text contains decides. `#` is that text's last number. ServerFaultsTest fails
 * if the server no longer has a phrase.
 */
const GERMAN = [
  ['is required unless the code opens', 'Der Rabatt muss über 0 liegen.'],
  ['is required', 'Bitte füllen Sie dieses Feld aus.'],
  ['must not be empty', 'Bitte füllen Sie dieses Feld aus.'],
  [' characters; at most ', 'Das ist zu lang: Höchstens # Zeichen sind erlaubt.'],
  [' characters besides spaces and dashes', 'Bitte mindestens # Zeichen, Leerzeichen und Striche nicht gezählt.'],
  ['must be one line', 'Bitte entfernen Sie den Zeilenumbruch.'],
  [
    'must not contain the control character',
    'Der Text enthält ein unsichtbares Steuerzeichen. Bitte tippen Sie ihn neu.',
  ],
  ['lost in a change of encoding', 'Ein Zeichen ist beschädigt. Bitte tippen Sie es neu.'],
  ['must be one address', 'Bitte geben Sie eine E-Mail-Adresse wie name@example.org ein.'],
  ['must be a web address without', 'Bitte geben Sie eine Webadresse ohne Fragezeichen und Raute ein.'],
  ['must be a web address', 'Bitte geben Sie eine Webadresse wie https://example.org ein.'],
  ['start with a letter', 'Erlaubt sind a–z, 0–9 und Striche. Am Anfang steht ein Buchstabe, am Ende kein Strich.'],
  ['is a duplicate', 'Das kommt doppelt vor.'],
  ['must not be negative', 'Das darf nicht negativ sein.'],
  ['is too large', 'Das ist zu groß.'],
  ['must be above 0;', 'Der Betrag muss über 0 liegen. Lassen Sie das Feld leer, um den ganzen Rest gutzuschreiben.'],
  [' minor units', 'Dieser Betrag ist zu hoch.'],
  ['with at most two decimals', 'Bitte geben Sie 0 bis 100 ein, mit höchstens zwei Nachkommastellen.'],
  ['the payment provider takes no payments in', 'Der Zahlungsanbieter nimmt diese Währung nicht an.'],
  ['the payment provider takes at most', 'So viel kann der Zahlungsanbieter nicht abbuchen.'],
  ['cannot be charged in', 'Diesen Betrag kann der Zahlungsanbieter in dieser Währung nicht abbuchen.'],
  ['must have a price for', 'Hier fehlt ein Preis.'],
  ['is part of the price', 'Die Gebühr ist im Preis enthalten und darf deshalb über keinem Preis liegen.'],
  ['is in the past', 'Das liegt in der Vergangenheit.'],
  ["and after the code's start", 'Das muss in der Zukunft liegen, und nach „Gültig ab“.'],
  ['and at most a day after the event', 'Das muss in der Zukunft liegen, höchstens einen Tag nach dem Beginn.'],
  ['in the future', 'Das muss in der Zukunft liegen.'],
  ['expiry has passed', 'Das Ablaufdatum muss in der Zukunft liegen.'],
  ['is more than 100 years ahead', 'Das liegt mehr als 100 Jahre in der Zukunft.'],
  ['must be in the years', 'Bitte prüfen Sie die Jahreszahl.'],
  ['is after the start', 'Das liegt nach dem Beginn.'],
  ['is more than a day before the start', 'Das liegt mehr als einen Tag vor dem Beginn.'],
  ['is more than a year before the start', 'Das liegt mehr als ein Jahr vor dem Beginn.'],
  ['is more than a year after the start', 'Das liegt mehr als ein Jahr nach dem Beginn.'],
  ['is not before the end of the sale', 'Der Verkauf muss vor seinem Ende beginnen.'],
  ['is not after the start of the sale', 'Der Verkauf muss nach seinem Beginn enden.'],
  ['Usher uses the label', 'Diese Bezeichnung verwendet Usher selbst. Bitte wählen Sie eine andere.'],
];

/**
 * @param {string} description the server's
 * @returns {{ text: string, lang: string }} the description itself if it has no translation
 */
export function translate(description) {
  const found = language.value === 'de' && GERMAN.find(([phrase]) => description.includes(phrase));
  if (!found) return { text: description, lang: 'en' };
  return { text: found[1].replace('#', () => number(description.match(/\d+/g)?.at(-1) ?? 0)), lang: 'de' };
}

/**
 * @param {Partial<CallError>} error
 * @returns {{ names: string[], text: string, lang: string }[]} `names` are the parts of the field's path as in JSON, such as
 *   `event`, `ticketKinds[0]` and `prices`
 */
export function faultsOf({ fields = [], reason, metadata, message }) {
  // A refusal from the log names its field in the metadata.
  const isOfLog = fields.length === 0 && reason === 'FIELD_INVALID';
  return (isOfLog ? [{ field: metadata?.field, description: message }] : fields).map(
    ({ field = '', description = '' }) => ({
      names: field.replace(/_(\w)/g, (_, letter) => letter.toUpperCase()).split('.'),
      ...translate(description),
    }),
  );
}
