/** Words for receipts and the buyer on them, in the shop and in the office. */
import { ownWords } from './own-words.js';

export const t = ownWords({
  en: {
    download: 'Download the receipts',
    downloadInvoice: 'Download the invoice',
    title: 'Name and address on the receipt',
    buyerDisplayName: 'Name, school or firm',
    buyerPostalAddress: 'Postal address',
    hint: 'Up to six lines. Empty both fields to remove them.',
    save: 'Save',
    cancel: 'Cancel',
    saved: 'Saved. Download the receipt again, and keep it.',
  },
  de: {
    download: 'Belege herunterladen',
    downloadInvoice: 'Rechnung herunterladen',
    title: 'Name und Anschrift auf dem Beleg',
    buyerDisplayName: 'Name, Schule oder Firma',
    buyerPostalAddress: 'Anschrift',
    hint: 'Bis zu sechs Zeilen. Zum Entfernen beide Felder leeren.',
    save: 'Speichern',
    cancel: 'Abbrechen',
    saved: 'Gespeichert. Bitte laden Sie den Beleg neu herunter und bewahren Sie ihn auf.',
  },
});
