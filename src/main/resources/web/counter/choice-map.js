/** The counter's map. It says why a seat is not free, and leads from a seat to its booking. */
import { exactMoney } from '../office/amounts.js';
import { nameOf } from '../office/booking-parts.js';
import { REPORTS, SCAN } from '../office/report-parts.js';
import { HallView, Legend } from '../shared/hall-view.js';
import { t as mapWords } from '../shared/map-words.js';
import { BOOKED, FREE, HELD, seatStates } from '../shared/plan.js';
import { html, useEffect, useMemo, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { CheckField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { nameOfSeat } from './parts.js';
import { counterPath } from './till.js';
import { t } from './words.js';

/** @import { HallMap } from '../shared/hall.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Area, Choice } from './seat-choice.js' */

/** Lines in a square of 24. A sold seat stays a small grey square. */
const SIGNS = {
  reserved: 'M12 4l9 16H3z',
  held: 'M20 12a8 8 0 1 1-16 0a8 8 0 1 1 16 0',
  blocked: 'M5 5l14 14M19 5L5 19',
};
const RENEW_MS = 1_000;
/** Paying a reservation changes no seat in the stream. */
const IDLE_RENEW_MS = 15_000;

/**
 * The stream shows reserved seats as BOOKED and blocked ones as HELD. Returns these states for those seats only.
 *
 * @param {Sale} sale
 */
function useReservedAndBlocked(sale) {
  const [{ reserved, blocked }, setReport] = useState(/** @type {{ reserved?: string, blocked?: string }} */ ({}));
  useEffect(() => {
    let dueMs = 0;
    let isShown = true;
    const stop = sale.subscribe(() => {
      dueMs = 0;
    });
    (async () => {
      while (isShown) {
        if (Date.now() >= dueMs) {
          dueMs = Date.now() + IDLE_RENEW_MS;
          // The frame says when the connection is lost.
          await call(REPORTS, 'GetSeatReport', { name: sale.name }).then(setReport, () => {});
        }
        await new Promise((resolve) => setTimeout(resolve, RENEW_MS));
      }
    })();
    return () => {
      isShown = false;
      stop();
    };
  }, [sale]);
  return useMemo(() => seatStates({ booked: reserved, held: blocked }, sale.plan.numbered), [reserved, blocked]);
}

/** @param {{ sale: Sale, choice: Choice }} props */
export function ChoiceMap({ sale, choice }) {
  const [party] = useState(() => new Map(choice.near.map((seat) => [seat, 'booked'])));
  const { seats, wish, standing } = choice;
  const special = useReservedAndBlocked(sale);
  const [offersBlocked, setOffersBlocked] = useState(false);
  useEffect(
    () => sale.open(offersBlocked ? [...special.keys()].filter((seat) => special[seat] === HELD) : []),
    [offersBlocked, special],
  );
  const [asked, setAsked] = useState(-1);
  useEffect(() => setAsked(-1), [wish]);
  /** @param {number} seat one that is not free */
  const stateOf = (seat) => {
    if (sale.states[seat] === BOOKED) return special[seat] === BOOKED ? 'reserved' : 'sold';
    return special[seat] === HELD ? 'blocked' : 'held';
  };
  /** @type {(context: CanvasRenderingContext2D, map: HallMap, floor: number) => void} */
  const drawSigns = (context, map, floor) => {
    const paths = new Map(Object.entries(SIGNS).map(([state, path]) => [state, new Path2D(path)]));
    const strokeStyle = getComputedStyle(document.body).color;
    for (let seat = 0; seat < sale.plan.numbered; seat++) {
      const path = sale.states[seat] !== FREE && sale.plan.floor[seat] === floor && paths.get(stateOf(seat));
      if (!path || seats.includes(seat)) continue;
      const { x, y, size } = map.place(seat);
      const side = size * 0.8;
      context.save();
      context.transform(side / 24, 0, 0, side / 24, x - side / 2, y - side / 2);
      context.clearRect(0, 0, 24, 24);
      Object.assign(context, { strokeStyle, lineWidth: 2.6 }).stroke(path);
      context.restore();
    }
  };
  const forStaff = {
    drawSigns,
    onSweep: choice.sweep,
    describe: (/** @type {number} */ seat) => t.seatStates[stateOf(seat)],
  };
  const focus = useMemo(() => (choice.isBest ? seats : undefined), [seats]);
  return html`
    <section class="hall" aria-label=${mapWords.hall}>
      <${Legend} sale=${sale} format=${exactMoney} taken=${t.seatStates.sold}>
        ${Object.entries(SIGNS).map(([state, path]) => html`<li><svg viewBox="0 0 24 24" aria-hidden="true"><path d=${path} /></svg><span>${Reflect.get(t.seatStates, state)}</span></li>`)}
      <//>
      <div class="blocked-seats"><${CheckField} label=${t.blocked} name="blocked" value=${offersBlocked} onChange=${setOffersBlocked} /></div>
      <${HallView} sale=${sale} chosen=${seats} standing=${standing} own=${party} focus=${focus} format=${exactMoney} forStaff=${forStaff}
        onToggle=${(/** @type {number} */ seat) => (sale.isFree(seat) || [...seats, ...choice.own].includes(seat) ? choice.toggle(seat) : setAsked(seat))}
        onAddPlace=${(/** @type {Area} */ area) => choice.setStanding(area, (standing[area.areaId] ?? 0) + 1)} />
      <div class="seat-answer" role="status">
        ${asked < 0 || sale.isFree(asked) ? html`<span class="hint">${t.mapHint}</span>` : html`<${TakenSeat} sale=${sale} seat=${asked} state=${forStaff.describe(asked)} />`}
      </div>
    </section>`;
}

/** @param {{ sale: Sale, seat: number, state: string }} props */
function TakenSeat({ sale, seat, state }) {
  const place = sale.plan.seats[seat];
  const {
    value: party,
    error,
    reload,
  } = useLoaded(async () => {
    if (sale.states[seat] !== BOOKED) return undefined;
    const { parties } = await api(REPORTS, 'GetDoorList', { name: sale.name }, SCAN);
    return parties?.find(({ tickets }) => tickets?.some(({ seatId }) => seatId === place.seatId));
  }, [seat, state]);
  return html`
    <b>${nameOfSeat(place)}</b> · ${state}
    ${party && html` · <a href=${counterPath({ name: party.booking })}>${t.booking} ${party.bookingNumber}, <bdi>${nameOf(party.holder)}</bdi></a>`}
    <${Problem} error=${error} retry=${reload} />`;
}
