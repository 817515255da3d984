/** Takes seats off the sale and puts them back: chosen on the map, or by row, section or count. */

import { lastPart } from '../shared/ids.js';
import { t as mapWords } from '../shared/map-words.js';
import { Note } from '../shared/parts.js';
import { BOOKED } from '../shared/plan.js';
import { html, useEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { Sale } from '../shared/sale.js';
import { seatRanges } from '../shared/seat-ranges.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { Card, Empty, Loaded } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { useWholeList } from '../staff/table.js';
import { houseZone, when } from '../staff/words.js';
import { BlockDialog, ReleaseDialog, TimeDialog } from './block-dialogs.js';
import { t } from './block-words.js';
import { e } from './event-words.js';
import { PlanView } from './plan-view.js';

/** @import { BlockJson, SeatJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { EventJson } from '@api/catalog/v1/catalog_service_pb.js' */
/** @import { HallMap } from '../shared/hall.js' */
/** @import { Page } from '../staff/table.js' */

/** @typedef {{ blocks: BlockJson[], seats?: SeatJson[] }} BlocksPart */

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
  return html`<${Loaded} state=${loaded}>${(/** @type {Sale} */ sale) => html`<${Blocks} sale=${sale} event=${event} />`}<//>`;
}

/**
 * The first page has the blocks, and each page has a part of the seats.
 *
 * @type {(parent: string, pageToken: string) => Promise<Page<BlocksPart>>}
 */
async function loadPart(parent, pageToken) {
  const { blocks = [] } = pageToken ? {} : await api(BOOKING, 'ListBlocks', { parent });
  if (!pageToken && blocks.length === 0) return {};
  const { seats, nextPageToken } = await api(BOOKING, 'ListSeats', { parent, pageToken, pageSize: SEATS_PER_PAGE });
  return { rows: [{ blocks, seats }], nextPageToken };
}

/**
 * Each block with its seats, as indexes into the plan.
 *
 * @param {BlocksPart[]} pages
 * @param {Sale} sale
 */
function blocksOf(pages, { plan }) {
  const labels = new Map(pages.flatMap(({ seats = [] }) => seats.map(({ name, block }) => [lastPart(name), block])));
  /** @type {(string | undefined)[]} */
  const bySeat = plan.seats.map((/** @type {{ seatId: string }} */ { seatId }) => labels.get(seatId));
  return (pages[0]?.blocks ?? []).map((block) => ({
    ...block,
    seats: bySeat.flatMap((label, seat) => (label === block.label ? [seat] : [])),
  }));
}

/** @param {{ sale: Sale, event: EventJson }} props */
function Blocks({ sale, event }) {
  const zone = event.timeZone ?? houseZone();
  const { plan } = sale;
  const blocks = useWholeList((pageToken) => loadPart(sale.name, pageToken), [sale]);
  const rows = useMemo(() => blocksOf(blocks.rows ?? [], sale), [blocks.rows]);
  const [picked, setPicked] = useState(/** @type {number[]} */ ([]));
  const [dialog, setDialog] = useState(
    /** @type {{ Component: unknown, seats?: number[], block?: BlockJson } | undefined} */ (undefined),
  );
  const [skipped, setSkipped] = useState(/** @type {string[]} */ ([]));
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
    return sale.isFree(seat)
      ? ''
      : sale.states[seat] === BOOKED
        ? t.sold
        : blocks.value
          ? t.reserved
          : mapWords.notFree;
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
  /** @type {(text: string, notFree?: string[]) => Promise<void>} */
  const onDone = async (text, notFree = []) => {
    setSkipped(notFree);
    notify(text);
    setPicked([]);
    await blocks.reload();
  };
  return html`
    ${skipped.length > 0 && html`<${Note} title=${t.skipped}><ul>${skipped.map((line) => html`<li>${line}</li>`)}</ul><//>`}
    <div class="columns overview">
      <div onPointerDownCapture=${noteShift} onKeyDownCapture=${noteShift}>
        ${
          plan.numbered > 0 &&
          html`
          <${PlanView} plan=${plan} legend=${sale.prices.map(({ categories }) => categories.join(', '))} onChoose=${choose} stateOf=${stateOf}
            onDraw=${drawBlocks} onUpdate=${update}>
            <li><i class="swatch booked"></i><span>${mapWords.notFree}</span></li>
            <li><i class="swatch blocked"></i><span>${t.blockedSeats}</span></li>
          <//>`
        }
      </div>
      <div class="stack">
        <${Card} title=${t.choice} text=${chosen.length === 0 && t.choiceText}>
          ${chosen.length > 0 && html`<ul>${seatRanges(chosen.toSorted((a, b) => a - b).map((seat) => plan.seats[seat])).map((text) => html`<li>${text}</li>`)}</ul>`}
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
    ${dialog && html`<${dialog.Component} ...${{ sale, event, zone, onDone }} seats=${dialog.seats} block=${dialog.block} blocks=${rows} onClose=${() => setDialog(undefined)} />`}`;
}
