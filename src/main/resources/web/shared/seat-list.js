/**
 * The hall as a list for keyboards and screen readers: section, row, seat. Only what is open is in the page.
 */
import { html, useEffect, useState } from './preact.js';
import { t } from './map-words.js';
import { WHEELCHAIR } from './plan.js';
import { price, translated, w } from './words.js';

/** With more sections, or more rows in one, the list gets a search field. */
const SEARCH_FROM = 20;

const nameOf = ({ name, label }) => label || (name ? t.row(name) : w.seat);

export function SeatList({ sale, chosen, own, onlyAccessible, onToggle }) {
  const [section, setSection] = useState(sale.plan.sections.length === 1 ? sale.plan.sections[0].name : null);
  const [row, setRow] = useState(null);
  const [, render] = useState(0);
  useEffect(() => sale.subscribe(() => render((count) => count + 1)), [sale]);
  const [search, setSearch] = useState('');
  const all = onlyAccessible ? accessibleSections(sale.plan) : sale.plan.sections;
  const sections = matching(all, search);
  const isLong = [sale.plan.sections, ...sale.plan.sections.map(({ rows }) => rows)].some(({ length }) => length > SEARCH_FROM);
  const onSearch = ({ target: { value } }) => {
    const found = matching(all, value);
    setSearch(value);
    if (found.length === 1) setSection(found[0].name);
  };

  return html`
    <div class="listing">
    ${
      isLong &&
      html`<label class="field">${t.findRow}<input type="search" value=${search} onInput=${onSearch} /></label>`
    }
    <p class="hint" role="status">${sections.length === 0 ? t.noSuchRow : ''}</p>
    <ul class="seat-list">
      ${sections.map(
        ({ name, rows }) => html`
        <li key=${name}>
          <${Opener} name=${translated(name)} sale=${sale} own=${own} seats=${rows.flatMap(({ seats }) => seats)}
            isOpen=${name === section} onOpen=${() => {
              setSection(name === section ? null : name);
              setRow(null);
            }} />
          ${
            name === section &&
            html`
            <ul>
              ${rows.map(
                (one) => html`
                <li key=${one.name}>
                  <${Opener} name=${nameOf(one)} sale=${sale} own=${own} seats=${one.seats} isOpen=${one.name === row}
                    onOpen=${() => setRow(one.name === row ? null : one.name)} />
                  ${
                    one.name === row &&
                    html`<${Seats} sale=${sale} seats=${one.seats} chosen=${chosen} own=${own} onToggle=${onToggle} />`
                  }
                </li>`,
              )}
            </ul>`
          }
        </li>`,
      )}
    </ul>
    </div>`;
}

/** The rows whose name and section have all words of the search. Three letters may be the start of a word. */
function matching(sections, search) {
  const words = (text) => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  const wanted = words(search);
  const isWanted = (row) => {
    const known = words(`${translated(row.section)} ${nameOf(row)}`);
    return wanted.every((word) => known.some((each) => (word.length > 2 ? each.startsWith(word) : each === word)));
  };
  return sections.map(({ name, rows }) => ({ name, rows: rows.filter(isWanted) })).filter(({ rows }) => rows.length > 0);
}

/** The sections and rows that have seats for wheelchair users or companions, with these seats only. */
function accessibleSections({ sections, access }) {
  const narrow = (row) => ({ ...row, seats: row.seats.filter((seat) => access[seat]) });
  return sections
    .map(({ name, rows }) => ({ name, rows: rows.map(narrow).filter(({ seats }) => seats.length > 0) }))
    .filter(({ rows }) => rows.length > 0);
}

function Opener({ name, sale, own, seats, isOpen, onOpen }) {
  const ownCount = seats.filter((seat) => own.has(seat)).length;
  const hasWheelchairSpace = seats.some((seat) => sale.plan.access[seat] === WHEELCHAIR && sale.isFree(seat));
  // Prices are numbered from the dearest.
  const lowest = seats.reduce((most, seat) => (sale.isFree(seat) && !sale.plan.access[seat] ? Math.max(most, sale.plan.price[seat]) : most), -1);
  return html`
    <button class="opener" aria-expanded=${isOpen} onClick=${onOpen}>
      <span>${name}</span>
      <span>
        ${ownCount > 0 && `${t.ownCount(ownCount)} · `}
        ${hasWheelchairSpace && `${w.access[WHEELCHAIR]} · `}${t.freeCount(sale.freeCount(seats))}
        ${lowest >= 0 && sale.prices.length > 1 && ` · ${w.from(price(sale.prices[lowest].amount))}`}
      </span>
    </button>`;
}

function Seats({ sale, seats, chosen, own, onToggle }) {
  const shown = seats.filter((seat) => sale.isFree(seat) || own.has(seat));
  if (shown.length === 0) return html`<p class="hint">${t.rowFull}</p>`;
  return html`
    <ul class="seats">
      ${shown.map(
        (seat) => html`
        <li key=${seat}>
          <button class=${own.has(seat) ? 'own' : ''} aria-pressed=${chosen.includes(seat)} onClick=${() => onToggle(seat)}>
            <b>${sale.plan.seats[seat].seatLabel || `${w.seat} ${sale.plan.seats[seat].number}`}</b> ${t.own[own.get(seat)] ?? price(sale.price(seat))}
            ${sale.plan.access[seat] > 0 && ` · ${w.access[sale.plan.access[seat]]}`}
          </button>
        </li>`,
      )}
    </ul>`;
}
