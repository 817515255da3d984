/** Asks which customer numbers of a file stand for several buyers. Send the request again whenever they change. */
import { ownWords } from '../shared/own-words.js';
import { Note } from '../shared/parts.js';
import { html, useRef, useState } from '../shared/preact.js';
import { number } from '../shared/words.js';
import { CheckField, TextField } from '../staff/fields.js';

/** @import { ImportMappingJson, SharedNumbers_NumberJson as Shared } from '@api/table/v1/question_pb.js' */

const t = ownWords({
  en: {
    title: 'Collective customer numbers',
    question: 'Which of these customer numbers are collective?',
    hint: 'Their lines name different buyers, or some a buyer and some none. Tick each number that stands for several buyers, such as one for all sales at the door. A number without a tick is one customer, who gets all its tickets.',
    isCollective: (given = '') => `${given} is a collective number`,
    lines: (count = '') => `${count} lines:`,
    nobody: 'no buyer',
    moreBuyers: (count = '') => `and ${count} more`,
    showAll: (count = '') => `Show all ${count} numbers`,
    cut: (listed = '', all = '') =>
      `${all} numbers have different buyers. Only the ${listed} with the most are listed; enter any other below.`,
    other: 'Enter a collective number',
    number: 'Customer number',
    otherHint: 'A number that was collective in another file is collective in this one too, so enter it again.',
    add: 'Add',
  },
  de: {
    title: 'Sammelnummern',
    question: 'Welche dieser Kundennummern sind Sammelnummern?',
    hint: 'Ihre Zeilen nennen verschiedene Personen, oder teils eine und teils keine. Haken Sie jede Nummer an, die für mehrere steht, etwa für alle Verkäufe an der Abendkasse. Eine Nummer ohne Haken ist eine Person, die alle ihre Karten erhält.',
    isCollective: (given = '') => `${given} ist eine Sammelnummer`,
    lines: (count = '') => `${count} Zeilen:`,
    nobody: 'ohne Person',
    moreBuyers: (count = '') => `und ${count} weitere`,
    showAll: (count = '') => `Alle ${count} Nummern zeigen`,
    cut: (listed = '', all = '') =>
      `${all} Nummern haben verschiedene Personen. Nur die ${listed} mit den meisten stehen hier; geben Sie weitere unten ein.`,
    other: 'Sammelnummer eingeben',
    number: 'Kundennummer',
    otherHint: 'Eine Sammelnummer aus einer anderen Datei ist auch in dieser eine. Geben Sie sie deshalb erneut ein.',
    add: 'Hinzufügen',
  },
});

const FIRST_SHOWN = 10;
const MAX_NUMBER_LENGTH = 40;

/** @param {Shared} shared */
function buyersOf({ lineCount = 0, buyers = [], buyerCount = 0 }) {
  const names = buyers.map((buyer, i) => html`${i > 0 && ' · '}<bdi>${buyer || t.nobody}</bdi>`);
  const more = buyerCount - buyers.length;
  return html`${t.lines(number(lineCount))} ${names} ${more > 0 && t.moreBuyers(number(more))}`;
}

/**
 * The last list stays in sight while the file is read again, and after an error, so that a tick can be undone.
 *
 * @param {{ mapping?: ImportMappingJson, value: string[], onChange: (numbers: string[]) => void }} props
 */
export function CollectiveNumbers({ mapping: fresh, value, onChange }) {
  const kept = useRef(/** @type {{ mapping?: ImportMappingJson }} */ ({})).current;
  if (fresh) kept.mapping = fresh;
  const [showsAll, setShowsAll] = useState(false);
  const { sharedNumbers, fields } = kept.mapping ?? {};
  if (!sharedNumbers || !fields?.some(({ key, columns }) => key === 'customer-number' && columns)) return null;
  const { numbers = [], totalCount = 0 } = sharedNumbers;
  const shown = numbers.filter((each, i) => showsAll || i < FIRST_SHOWN || each.collective);
  const entered = value.filter((given) => !shown.some((each) => each.number === given));
  /** @type {(given: string) => (isTicked: boolean) => void} */
  const tick = (given) => (isTicked) =>
    onChange([...value.filter((each) => each !== given), ...(isTicked ? [given] : [])]);
  /** The node also knows a number that was entered in another spelling. @param {Shared} shared */
  const listed = (shared) => {
    const given = shared.number ?? '';
    return html`<${CheckField} key=${given} label=${t.isCollective(given)} hint=${buyersOf(shared)}
      value=${value.includes(given) || (fresh && shared.collective && entered.length > 0)} onChange=${tick(given)} />`;
  };
  return html`
    <div class="stack" role="group" aria-label=${t.title}>
      ${numbers.length > 0 && html`<${Note} tone="question" title=${t.question}><p>${t.hint}</p><//>`}
      ${shown.map(listed)}
      ${shown.length < numbers.length && html`<div><button type="button" class="link" onClick=${() => setShowsAll(true)}>${t.showAll(number(numbers.length))}</button></div>`}
      ${totalCount > numbers.length && html`<p>${t.cut(number(numbers.length), number(totalCount))}</p>`}
      ${entered.map((given) => html`<${CheckField} key=${given} label=${t.isCollective(given)} value=${true} onChange=${tick(given)} />`)}
      <${OtherNumber} onAdd=${(/** @type {string} */ given) => tick(given)(true)} />
    </div>`;
}

/** For a number that the list lacks. @param {{ onAdd: (given: string) => void }} props */
function OtherNumber({ onAdd }) {
  const [typed, setTyped] = useState('');
  /** @param {Event} event */
  const submit = (event) => {
    event.preventDefault();
    onAdd(typed.trim());
    setTyped('');
  };
  return html`
    <details>
      <summary>${t.other}</summary>
      <form class="stack" onSubmit=${submit}>
        <${TextField} label=${t.number} hint=${t.otherHint} name="collectiveNumber" required maxlength=${MAX_NUMBER_LENGTH} value=${typed} onChange=${setTyped} />
        <div><button class="quiet">${t.add}</button></div>
      </form>
    </details>`;
}
