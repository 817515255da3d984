/**
 * The hall as a list for keyboards and screen readers: section, row, seat. Only what is open is in the page.
 */
import { html, useEffect, useState } from './preact.js';
import { WHEELCHAIR } from './plan.js';
import { price, w } from './words.js';

export function SeatList({ sale, chosen, own, onlyAccessible, onToggle }) {
  const [section, setSection] = useState(sale.plan.sections.length === 1 ? sale.plan.sections[0].name : null);
  const [row, setRow] = useState(null);
  const [, render] = useState(0);
  useEffect(() => sale.subscribe(() => render((count) => count + 1)), [sale]);
  const sections = onlyAccessible ? accessibleSections(sale.plan) : sale.plan.sections;

  return html`
    <ul class="seat-list">
      ${sections.map(
        ({ name, rows }) => html`
        <li key=${name}>
          <${Opener} name=${name} sale=${sale} own=${own} seats=${rows.flatMap(({ seats }) => seats)}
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
                  <${Opener} name=${w.row(one.name)} sale=${sale} own=${own} seats=${one.seats} isOpen=${one.name === row}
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
    </ul>`;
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
  return html`
    <button class="opener" aria-expanded=${isOpen} onClick=${onOpen}>
      <span>${name}</span>
      <span>
        ${ownCount > 0 && `${w.ownCount(ownCount)} · `}
        ${hasWheelchairSpace && `${w.access[WHEELCHAIR]} · `}${w.freeCount(sale.freeCount(seats))}
      </span>
    </button>`;
}

function Seats({ sale, seats, chosen, own, onToggle }) {
  const shown = seats.filter((seat) => sale.isFree(seat) || own.has(seat));
  if (shown.length === 0) return html`<p class="hint">${w.rowFull}</p>`;
  return html`
    <ul class="seats">
      ${shown.map(
        (seat) => html`
        <li key=${seat}>
          <button class=${own.has(seat) ? 'own' : ''} aria-pressed=${chosen.includes(seat)} onClick=${() => onToggle(seat)}>
            <b>${w.seat} ${sale.plan.seats[seat].number}</b> ${w.own[own.get(seat)] ?? price(sale.price(seat))}
            ${sale.plan.access[seat] > 0 && ` · ${w.access[sale.plan.access[seat]]}`}
          </button>
        </li>`,
      )}
    </ul>`;
}
