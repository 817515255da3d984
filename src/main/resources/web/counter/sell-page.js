/** Sells the seats of one event. Three actions are enough: the number of tickets, Enter, Enter. */
import { exactMoney } from '../office/amounts.js';
import { html, useEffect, useLayoutEffect, useState } from '../shared/preact.js';
import { useStore } from '../shared/store.js';
import { useFirstControl } from '../staff/first-control.js';
import { useEscape } from '../staff/keyboard.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { Performance } from '../staff/performance.js';
import { when } from '../staff/words.js';
import { AddToBasket } from './basket-page.js';
import { ChoiceFields, ChoiceTotal, focusCount } from './choice-fields.js';
import { ChoiceMap } from './choice-map.js';
import { CounterFrame } from './frame.js';
import { useLostSeats } from './lost-seats.js';
import { nameOfSeats } from './parts.js';
import { PrintButton } from './print.js';
import { CashDialog, FreeDialog, InvoiceDialog, ReserveDialog, TerminalDialog } from './sale-dialogs.js';
import { useCounterSale, useSeatChoice } from './seat-choice.js';
import { basket, caller, clearSale, counterPath, terminalHold, useSaleKey } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Money } from '../shared/words.js' */

const WAYS = /** @type {const} */ ([
  { key: 'C', label: 'cash', Dialog: CashDialog, ofOrder: 'cash' },
  { key: 'T', label: 'terminal', Dialog: TerminalDialog, ofOrder: 'terminal' },
  { key: 'I', label: 'invoice', Dialog: InvoiceDialog, ofOrder: 'invoice' },
  { key: 'F', label: 'giveAway', Dialog: FreeDialog },
  { key: 'R', label: 'reserve', Dialog: ReserveDialog, ofOrder: 'later' },
  { key: 'V', label: 'voucher', Dialog: AddToBasket, next: '/counter/order' },
  { key: 'O', label: 'toOrder', Dialog: AddToBasket, next: '/counter' },
]);
const [CASH, TERMINAL] = WAYS;

/** @typedef {{ Dialog: Function, next?: string, ofOrder?: string }} Way */

/** @param {{ id: string }} props */
export const SellPage = ({ id }) => html`
  <${CounterFrame} title=${t.sell}>${(/** @type {ShiftJson} */ shift) => html`<${LiveEvent} id=${id} shift=${shift} />`}<//>`;

/** @typedef {{ booking: BookingJson, change?: Money }} Sold */

/** @param {{ id: string, shift: ShiftJson }} props */
function LiveEvent({ id, shift }) {
  const [last, setLast] = useState(/** @type {Sold | undefined} */ (undefined));
  const key = useSaleKey();
  useEscape(clearSale);
  return html`<${Loaded} state=${useCounterSale(`events/${id}`)}>${(/** @type {Sale} */ sale) => html`<${Selling} key=${key} ...${{ sale, shift, last }} onSold=${setLast} />`}<//>`;
}

/** Lasts for one sale. @param {{ sale: Sale, shift: ShiftJson, last?: Sold, onSold: (sold: Sold) => void }} props */
function Selling({ sale, shift, last, onSold }) {
  const { event, plan } = sale;
  const choice = useSeatChoice(sale);
  const [way, setWay] = useState(
    /** @type {Way | undefined} */ (terminalHold.value?.name?.startsWith(`${sale.name}/`) ? TERMINAL : undefined),
  );
  const lost = useLostSeats(sale, choice, Boolean(way)).map((seat) => sale.seatName(seat));
  const panel = useFirstControl();
  useLayoutEffect(() => {
    // After the dialog has given the keyboard back to its opener.
    if (!way) queueMicrotask(focusCount);
  }, [way]);
  useEffect(() => {
    if (choice.error) setWay(undefined);
  }, [choice.error]);
  const hasOrder = Boolean(useStore(basket));
  const isBegun = Boolean(useStore(caller)) || hasOrder || choice.isTouched;
  /** While an order waits, these seats join it, and are settled with it. @param {Way} next */
  const begin = (next) =>
    choice.canSell &&
    setWay(hasOrder && next.ofOrder ? { Dialog: AddToBasket, next: `/counter/order#${next.ofOrder}` } : next);

  /** @param {KeyboardEvent & { target: HTMLElement }} press */
  const onKeyDown = (press) => {
    if (press.key !== 'Enter' || !press.target.matches('.quoted input')) return;
    press.preventDefault();
    begin(CASH);
  };
  /** @type {(booking: BookingJson, change?: Money) => void} */
  const onDone = (booking, change) => onSold({ booking, change });
  const onClose = () => {
    setWay(undefined);
    choice.reload();
  };
  const showsLast = Boolean(last) && choice.places === 0;
  const isAsking = way && (choice.quote || (way === TERMINAL && !choice.places));
  return html`
    <div class="selling" aria-busy=${Boolean(way && !isAsking)} onKeyDown=${onKeyDown}>
      <div class="till-panel" ref=${panel.ref}>
        <div class="stack">
          <div><${Performance} event=${event} /><a href="/counter">${t.otherEvent}</a></div>
          <${ChoiceFields} sale=${sale} choice=${choice} />
          ${isBegun && html`<button class="link" onClick=${clearSale}>${t.clear}</button>`}
          ${choice.places === 0 && !last && html`<p class="hint">${t.keys}</p>`}
        </div>
        <div class="sale-end">
          <div role="status">${showsLast && html`<${LastSale} ...${last} sale=${sale} />`}</div>
          ${!showsLast && html`<${ChoiceTotal} choice=${choice} lost=${nameOfSeats(sale, lost)} />`}
          ${hasOrder && !showsLast && html`<p class="hint">${t.joinsOrder}</p>`}
          <div class="ways" hidden=${showsLast}>
            ${WAYS.map(
              (each) => html`
              <button class=${each === CASH ? 'primary' : 'quiet'} disabled=${!choice.canSell} aria-keyshortcuts=${each.key} onClick=${() => begin(each)}>
                ${t[each.label]}<kbd aria-hidden="true">${each.key}</kbd>
              </button>`,
            )}
          </div>
        </div>
      </div>
      ${plan.numbered > 0 && html`<div class="stack"><${ChoiceMap} sale=${sale} choice=${choice} /></div>`}
      ${isAsking && html`<${way.Dialog} ...${{ sale, shift, onDone, onClose }} quote=${choice.quote} choice=${choice.request} nextBest=${choice.nextBest} next=${way.next} />`}
    </div>`;
}

/** @param {Sold & { sale: Sale }} props */
function LastSale({ booking, change, sale }) {
  const payBy = booking.counter?.payByTime;
  const rows = [
    [t.tickets, booking.seats?.length],
    payBy && [t.payBy, when(payBy, sale.event.timeZone)],
    [t.total, exactMoney(booking.total)],
    change && [t.change, exactMoney(change)],
  ];
  return html`
    <${Card} title=${(payBy ? t.reserved : t.sold)(booking.number)} text=${nameOfSeats(sale, booking.seats)}>
      <${Facts} kind="sums" rows=${rows} />
      <div class="cluster">
        <${PrintButton} booking=${booking} />
        <a href=${counterPath(booking)}>${t.showBooking}</a>
      </div>
    <//>`;
}
