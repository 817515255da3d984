/** The columns that say how to reach a person. Each list of people has them, as in ContactColumns.java. */
import { saveFile } from '../shared/download.js';
import { ownWords } from '../shared/own-words.js';
import { html } from '../shared/preact.js';
import { language } from '../shared/words.js';
import { toCsv } from '../staff/csv.js';

/** @import { ContactDetailsJson } from '@api/table/v1/contact_pb.js' */
/** @import { Column } from '../staff/table.js' */

/** The import of customers knows these headings. */
export const contactWords = ownWords({
  en: {
    displayName: 'Name',
    email: 'Email',
    postalAddress: 'Postal address',
    telephone: 'Telephone',
    language: 'Language',
  },
  de: { displayName: 'Name', email: 'E-Mail', postalAddress: 'Anschrift', telephone: 'Telefon', language: 'Sprache' },
});

const FIELDS = /** @type {const} */ (['postalAddress', 'telephone', 'language']);

/** A contact in one cell, which also fits a phone. @param {{ contact?: ContactDetailsJson }} props */
export const ContactLines = ({ contact: { displayName, telephone, email, postalAddress, note } = {} }) => html`
  <bdi>${displayName}</bdi>
  ${[telephone, email, postalAddress?.replaceAll('\n', ', '), note].map((text) => text && html`<small><bdi>${text}</bdi></small>`)}`;

/**
 * Saves a list of people as CSV: its own columns, and then those of the contact.
 *
 * @template {{ contact?: ContactDetailsJson }} Row
 * @param {string} fileName
 * @param {Column<Row>[]} columns whose cells are plain text
 * @param {Row[]} rows
 */
export function savePeople(fileName, columns, rows) {
  const headings = [...columns.map(({ title }) => title), ...FIELDS.map((field) => contactWords[field])];
  const lines = rows.map((row) => [
    ...columns.map(({ cell }) => String(cell(row) || '')),
    ...FIELDS.map((field) => row.contact?.[field] ?? ''),
  ]);
  saveFile(new File([toCsv([headings, ...lines], language.value)], fileName));
}
