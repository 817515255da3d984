/** Takes seats off the sale and puts them back: chosen on the map, or by row, section or count. */
import { lastPart } from '../shared/ids.js';
import { ownWords } from '../shared/own-words.js';
import { BOOKED } from '../shared/plan.js';
import { html, useEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { useLoaded } from '../shared/store.js';
import { describeSeats, number, w } from '../shared/words.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { NumberField, SelectField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Card, Empty, Loaded } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { usePaged } from '../staff/table.js';
import { houseZone, s, when } from '../staff/words.js';
import { allPages } from './catalog.js';
import { e } from './event-words.js';
import { PlanView } from './plan-view.js';

/** @import { BlockJson, SeatSelectorJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { HallMap } from '../shared/hall.js' */

const t = ownWords({
  en: {
    blocks: 'Blocks',
    blocksText: 'Buyers see blocked seats as taken. The box office can sell them.',
    none: 'No seats are blocked.',
    choice: 'Chosen seats',
    choiceText: 'Click seats on the map. With Shift, a click takes all seats of the row up to it.',
    clear: 'Clear',
    block: (n = 0) => `Block ${w.seatCount(n)}…`,
    unblock: (n = 0) => `Release ${w.seatCount(n)}…`,
    byName: 'Block a row or an area…',
    blockTitle: 'Block seats',
    confirm: 'Block',
    label: 'Label',
    labelHint: 'Such as “press”. Name no person: a label cannot be erased.',
    part: 'Section or area',
    allRows: 'All rows',
    count: 'Places',
    releaseTime: 'Goes on sale at',
    never: 'Empty: only when you release it.',
    asBefore: 'For the whole block. Empty: never, or as the block has it.',
    releases: (time = '') => `on sale ${time}`,
    time: 'Time…',
    release: 'Release…',
    releaseTitle: 'Release seats',
    releaseText: 'They go on sale at once.',
    confirmRelease: 'Release',
    seats: 'Seats',
    counts: (blocked = 0, taken = 0) => `${blocked} blocked${taken ? `, ${taken} sold or reserved` : ''}`,
    blocked: (n = 0, skipped = 0) => `${w.seatCount(n)} blocked.${skipped ? ` ${skipped} were not free.` : ''}`,
    released: (n = 0) => `${w.seatCount(n)} released.`,
    inBlock: (label = '') => `blocked: ${label}`,
    sold: 'sold',
    reserved: 'reserved',
    blockedSeats: 'blocked',
    limit: (n = 0) => `At most ${n} seats can be chosen at once.`,
    problems: {
      SEAT_UNAVAILABLE: [
        'These seats are not free',
        'Nothing was blocked. Somebody may have reserved one a moment ago.',
      ],
    },
  },
  de: {
    blocks: 'Sperren',
    blocksText: 'Im Shop erscheinen gesperrte Plätze als vergeben. Die Kasse kann sie verkaufen.',
    none: 'Kein Platz ist gesperrt.',
    choice: 'Gewählte Plätze',
    choiceText: 'Klicken Sie Plätze im Plan an. Mit Umschalt wählt ein Klick alle Plätze der Reihe bis dorthin.',
    clear: 'Abwählen',
    block: (n = 0) => `${w.seatCount(n)} sperren…`,
    unblock: (n = 0) => `${w.seatCount(n)} freigeben…`,
    byName: 'Reihe oder Bereich sperren…',
    blockTitle: 'Plätze sperren',
    confirm: 'Sperren',
    label: 'Bezeichnung',
    labelHint: 'Etwa „Presse“. Nennen Sie keine Person: Sie lässt sich nicht löschen.',
    part: 'Bereich oder Fläche',
    allRows: 'Alle Reihen',
    count: 'Plätze',
    releaseTime: 'Geht in den Verkauf am',
    never: 'Leer: erst, wenn Sie sie freigeben.',
    asBefore: 'Für die ganze Sperre. Leer: nie, oder wie bisher.',
    releases: (time = '') => `frei ab ${time}`,
    time: 'Zeit…',
    release: 'Freigeben…',
    releaseTitle: 'Plätze freigeben',
    releaseText: 'Sie gehen sofort in den Verkauf.',
    confirmRelease: 'Freigeben',
    seats: 'Plätze',
    counts: (blocked = 0, taken = 0) => `${blocked} gesperrt${taken ? `, ${taken} verkauft oder reserviert` : ''}`,
    blocked: (n = 0, skipped = 0) => `${w.seatCount(n)} gesperrt.${skipped ? ` ${skipped} waren nicht frei.` : ''}`,
    released: (n = 0) => `${w.seatCount(n)} freigegeben.`,
    inBlock: (label = '') => `gesperrt: ${label}`,
    sold: 'verkauft',
    reserved: 'reserviert',
    blockedSeats: 'gesperrt',
    limit: (n = 0) => `Auf einmal lassen sich höchstens ${n} Plätze wählen.`,
    problems: {
      SEAT_UNAVAILABLE: [
        'Diese Plätze sind nicht frei',
        'Nichts wurde gesperrt. Vielleicht hat gerade jemand einen reserviert.',
      ],
    },
  },
});

const BOOKING = 'booking.BookingService';
/** Of named seats in one call. */
const MAX_CHOSEN = 100;
const SEATS_PER_PAGE = 5000;

/** @param {{ event: EventJson }} props */
export function BlocksTab({ event }) {
  if (event.cancellation) return html`<${Empty} text=${e.closed} />`;
  return html`<${LiveSeats} event=${event} />`;
}

/** @param {{ event: EventJson }} props */
function LiveSeats({ event }) {
  const loaded = useLoaded(() => new Sale(event.name ?? '').ready, [event.name]);
  useEffect(() => () => loaded.value?.close(), [loaded.value]);
  return html`<${Loaded} state=${loaded}>${(/** @type {Sale} */ sale) => html`<${Blocks} sale=${sale} zone=${event.timeZone ?? houseZone()} />`}<//>`;
}

/**
 * Each block with its seats, as indexes into the plan.
 *
 * @param {Sale} sale
 */
async function loadBlocks({ name: parent, plan }) {
  const { blocks = [] } = await api(BOOKING, 'ListBlocks', { parent });
  const pages =
    blocks.length > 0
      ? await allPages((pageToken) => api(BOOKING, 'ListSeats', { parent, pageToken, pageSize: SEATS_PER_PAGE }))
      : [];
  const labels = new Map(pages.flatMap(({ seats = [] }) => seats.map(({ name, block }) => [lastPart(name), block])));
  /** @type {(string | undefined)[]} */
  const bySeat = plan.seats.map((/** @type {{ seatId: string }} */ { seatId }) => labels.get(seatId));
  return {
    rows: blocks.map((block) => ({
      ...block,
      seats: bySeat.flatMap((label, seat) => (label === block.label ? [seat] : [])),
    })),
  };
}

/** @param {{ sale: Sale, zone: string }} props */
function Blocks({ sale, zone }) {
  const { plan } = sale;
  const blocks = usePaged(() => loadBlocks(sale), [sale]);
  const { rows = [] } = blocks;
  const [picked, setPicked] = useState(/** @type {number[]} */ ([]));
  const [dialog, setDialog] = useState(
    /** @type {{ Component: unknown, seats?: number[], block?: BlockJson } | undefined} */ (undefined),
  );
  const [version, setVersion] = useState(0);
  const isShiftDown = useRef(false);
  useEffect(() => sale.subscribe(() => setVersion((n) => n + 1)), [sale]);
  const blockOf = useMemo(() => new Map(rows.flatMap(({ seats }, i) => seats.map((seat) => [seat, i]))), [blocks.rows]);
  const isBlocked = (/** @type {number} */ seat) =>
    blockOf.has(seat) && !sale.isFree(seat) && sale.states[seat] !== BOOKED;
  const mayChoose = (/** @type {number} */ seat) => sale.isFree(seat) || isBlocked(seat);
  const chosen = picked.filter(mayChoose);
  const chosenBlocked = chosen.filter(isBlocked);

  /** @param {number} seat */
  const choose = (seat) => {
    const walk = plan.rows.find((/** @type {{ seats: number[] }} */ { seats }) => seats.includes(seat))?.walk ?? [];
    const ends = [walk.indexOf(chosen.at(-1)), walk.indexOf(seat)].sort((a, b) => a - b);
    const added = isShiftDown.current && ends[0] >= 0 ? walk.slice(ends[0], ends[1] + 1) : [seat];
    const next =
      added.length === 1 && chosen.includes(seat)
        ? chosen.filter((other) => other !== seat)
        : [...new Set([...chosen, ...added])];
    setPicked(next.filter(mayChoose).slice(0, MAX_CHOSEN));
  };
  /** @param {number} seat */
  const stateOf = (seat) => {
    if (isBlocked(seat)) return t.inBlock(rows[blockOf.get(seat) ?? 0].label);
    return sale.isFree(seat) ? '' : sale.states[seat] === BOOKED ? t.sold : t.reserved;
  };
  /** @type {(context: CanvasRenderingContext2D, map: HallMap, floor: number) => void} */
  const drawBlocks = (context, map, floor) => {
    const { color, backgroundColor } = getComputedStyle(document.body);
    for (const [seat, block] of blockOf) {
      if (plan.floor[seat] !== floor || !isBlocked(seat) || chosen.includes(seat)) continue;
      const { x, y, size } = map.place(seat);
      context.beginPath();
      context.roundRect(x - size * 0.42, y - size * 0.42, size * 0.84, size * 0.84, size * 0.15);
      context.fillStyle = color;
      context.fill();
      context.fillStyle = backgroundColor;
      context.font = `600 ${size * 0.5}px system-ui`;
      context.fillText(String(block + 1), x, y);
    }
  };
  const drawn = useRef({ map: {}, version });
  /** @param {HallMap} map */
  const update = (map) => {
    if (drawn.current.map !== map || drawn.current.version !== version) map.setStates(sale.states);
    drawn.current = { map, version };
    map.select(chosen);
  };
  /** @param {KeyboardEvent} event */
  const noteShift = (event) => {
    isShiftDown.current = event.shiftKey;
  };
  const onDone = async (/** @type {string} */ text) => {
    notify(text);
    setPicked([]);
    await blocks.reload();
  };
  return html`
    <div class="columns overview">
      <div onPointerDownCapture=${noteShift} onKeyDownCapture=${noteShift}>
        ${
          plan.numbered > 0 &&
          html`
          <${PlanView} plan=${plan} legend=${sale.prices.map(({ categories }) => categories.join(', '))} onChoose=${choose} stateOf=${stateOf}
            onDraw=${drawBlocks} onUpdate=${update}>
            <li><i class="swatch booked"></i><span>${w.notFree}</span></li>
            <li><i class="swatch blocked"></i><span>${t.blockedSeats}</span></li>
          <//>`
        }
      </div>
      <div class="stack">
        <${Card} title=${t.choice} text=${chosen.length === 0 && t.choiceText}>
          ${chosen.length > 0 && html`<ul>${describeSeats(chosen.toSorted((a, b) => a - b).map((seat) => plan.seats[seat])).map((text) => html`<li>${text}</li>`)}</ul>`}
          ${chosen.length === MAX_CHOSEN && html`<p class="hint" role="status">${t.limit(MAX_CHOSEN)}</p>`}
          <div class="cluster">
            ${
              chosen.length > 0
                ? html`<button class="primary" onClick=${() => setDialog({ Component: BlockDialog, seats: chosen })}>${t.block(chosen.length)}</button>`
                : html`<button class="quiet" onClick=${() => setDialog({ Component: BlockDialog })}>${t.byName}</button>`
            }
            ${
              chosenBlocked.length > 0 &&
              html`<button class="quiet" onClick=${() => setDialog({ Component: ReleaseDialog, seats: chosenBlocked })}>${t.unblock(chosenBlocked.length)}</button>`
            }
            ${chosen.length > 0 && html`<button class="quiet" onClick=${() => setPicked([])}>${t.clear}</button>`}
          </div>
        <//>
        <${Card} title=${t.blocks} text=${t.blocksText}>
          <${Problem} error=${blocks.error} retry=${blocks.reload} />
          ${blocks.rows?.length === 0 && html`<p>${t.none}</p>`}
          <ul class="tasks">
            ${rows.map(
              (block, i) => html`
              <li class="task" key=${block.label}>
                <i class="swatch blocked" aria-hidden="true">${i + 1}</i>
                <div>
                  <strong>${block.label}</strong>
                  <p class="hint">${t.counts(block.blockedCount, block.takenCount)}${block.releaseTime && ` · ${t.releases(when(block.releaseTime, zone))}`}</p>
                </div>
                <button class="quiet" onClick=${() => setDialog({ Component: TimeDialog, block })}>${t.time}</button>
                <button class="quiet" onClick=${() => setDialog({ Component: ReleaseDialog, block })}>${t.release}</button>
              </li>`,
            )}
          </ul>
        <//>
      </div>
    </div>
    ${dialog && html`<${dialog.Component} ...${{ sale, zone, onDone }} seats=${dialog.seats} block=${dialog.block} blocks=${rows} onClose=${() => setDialog(undefined)} />`}`;
}

/**
 * @typedef {{ sale: Sale, zone: string, seats?: number[], block?: BlockJson, blocks: BlockJson[],
 *   onDone: (text: string) => Promise<void>, onClose: () => void }} DialogProps
 */

/** @param {DialogProps} props without `seats`, it asks for a section, a row or standing places */
function BlockDialog({ sale, zone, seats, blocks, onDone, onClose }) {
  /** @type {{ sections: { name: string, rows: { name: string, label?: string }[] }[], areas: { areaId: string, displayName: string }[] }} */
  const { sections, areas } = sale.plan;
  const { values, field, change } = useValues({
    label: '',
    part: '0',
    row: '',
    count: 1,
    releaseTime: /** @type {string | undefined} */ (undefined),
  });
  const { label, releaseTime, row, count } = values;
  const section = sections[Number(values.part)];
  const area = areas[Number(values.part) - sections.length];
  const once = useRequestId();
  /** @type {SeatSelectorJson} */
  const selector = seats
    ? { seats: seats.map((seat) => sale.seatName(seat)) }
    : section
      ? { section: section.name, row }
      : { standing: { areaId: area.areaId, count } };
  const block = async () => {
    const { seatCount, skippedCount } = await once({ parent: sale.name, label, selector, releaseTime }, (request) =>
      api(BOOKING, 'BlockSeats', request),
    );
    await onDone(t.blocked(seatCount, skippedCount));
  };
  const parts = [...sections.map(({ name }) => name), ...areas.map(({ displayName }) => displayName)];
  return html`
    <${Confirm} title=${t.blockTitle} label=${t.confirm} action=${block} texts=${t.problems} onClose=${onClose} sums=${seats && [[t.seats, seats.length]]}>
      <${TextField} label=${t.label} hint=${t.labelHint} required maxlength="40" list="block-labels" ...${field('label')} />
      <datalist id="block-labels">${blocks.map((known) => html`<option value=${known.label} />`)}</datalist>
      ${
        !seats &&
        html`
        <div class="field-row">
          <${SelectField} label=${t.part} value=${values.part} options=${parts.map((name, i) => [String(i), name])}
            onChange=${(/** @type {string} */ part) => change({ part, row: '' })} />
          ${
            section
              ? html`<${SelectField} label=${w.rowName} ...${field('row')} options=${[['', t.allRows], ...section.rows.map((one) => [one.name, one.label || one.name])]} />`
              : html`<${NumberField} label=${t.count} required min="1" ...${field('count')} />`
          }
        </div>`
      }
      <${TimeField} label=${t.releaseTime} hint=${t.asBefore} zone=${zone} ...${field('releaseTime')} />
    <//>`;
}

/** @param {DialogProps} props */
function TimeDialog({ sale, zone, block: { label, releaseTime } = {}, onDone, onClose }) {
  const { values, field } = useValues({ releaseTime });
  const save = () => api(BOOKING, 'BlockSeats', { parent: sale.name, label, ...values }).then(() => onDone(s.saved));
  return html`
    <${Confirm} title=${label} label=${s.save} action=${save} onClose=${onClose}>
      <${TimeField} label=${t.releaseTime} hint=${t.never} zone=${zone} ...${field('releaseTime')} />
    <//>`;
}

/** @param {DialogProps} props has either `seats` or a `block` */
function ReleaseDialog({ sale, seats, block, onDone, onClose }) {
  const once = useRequestId();
  const release = async () => {
    const selector = seats && { seats: seats.map((seat) => sale.seatName(seat)) };
    const { seatCount } = await once({ parent: sale.name, label: block?.label, selector }, (request) =>
      api(BOOKING, 'UnblockSeats', request),
    );
    await onDone(t.released(seatCount));
  };
  return html`
    <${Confirm} title=${t.releaseTitle} text=${t.releaseText} label=${t.confirmRelease} action=${release} onClose=${onClose}
      sums=${[[t.label, block?.label], [t.seats, number(seats?.length ?? block?.blockedCount ?? 0)]]} />`;
}
