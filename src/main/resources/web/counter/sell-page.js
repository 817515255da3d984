/** Sells the seats of one event. Three actions are enough: the number of tickets, Enter, Enter. */
import { html, useEffect, useLayoutEffect, useState } from '../shared/preact.js';
import { dateAndTime, money } from '../shared/words.js';
import { Card, Facts, Loaded } from '../staff/layout.js';
import { when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { PrintButton, useFirstControl } from './parts.js';
import { CashDialog, FreeDialog, ReserveDialog, TerminalDialog } from './sale-dialogs.js';
import { ChoiceFields, ChoiceMap, useCounterSale, useSeatChoice } from './seat-choice.js';
import { counterPath, terminalHold } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { Sale } from '../shared/sale.js' */
/** @import { Money } from '../shared/words.js' */

const WAYS = /** @type {const} */ ([
  { key: 'C', label: 'cash', Dialog: CashDialog },
  { key: 'T', label: 'terminal', Dialog: TerminalDialog },
  { key: 'F', label: 'giveAway', Dialog: FreeDialog },
  { key: 'R', label: 'reserve', Dialog: ReserveDialog },
]);
const [CASH, TERMINAL] = WAYS;

/** @param {{ id: string }} props */
export const SellPage = ({ id }) => html`
  <${CounterFrame} tab="sell">${(/** @type {ShiftJson} */ shift) => html`<${LiveEvent} id=${id} shift=${shift} />`}<//>`;

/** @param {{ id: string, shift: ShiftJson }} props */
function LiveEvent({ id, shift }) {
  return html`<${Loaded} state=${useCounterSale(`events/${id}`)}>${(/** @type {Sale} */ sale) => html`<${Selling} sale=${sale} shift=${shift} />`}<//>`;
}

/** @param {{ sale: Sale, shift: ShiftJson }} props */
function Selling({ sale, shift }) {
  const { event, plan } = sale;
  const choice = useSeatChoice(sale);
  const [way, setWay] = useState(
    /** @type {(typeof WAYS)[number] | undefined} */ (
      terminalHold.get()?.name?.startsWith(`${sale.name}/`) ? TERMINAL : undefined
    ),
  );
  const [last, setLast] = useState(/** @type {{ booking: BookingJson, change?: Money } | undefined} */ (undefined));
  const panel = useFirstControl();
  useLayoutEffect(() => {
    // After the dialog has given the keyboard back to its opener.
    if (!way) queueMicrotask(panel.focus);
  }, [way]);
  useEffect(() => {
    if (choice.error) setWay(undefined);
  }, [choice.error]);
  /** @param {(typeof WAYS)[number]} next */
  const begin = (next) => choice.places > 0 && !choice.error && setWay(next);

  /** @param {KeyboardEvent & { target: HTMLElement, currentTarget: HTMLElement }} press */
  const onKeyDown = (press) => {
    const { target, currentTarget: page } = press;
    // A key that stays down must not confirm the dialog that it has opened.
    if (press.repeat && press.key === 'Enter') press.preventDefault();
    if (press.repeat || press.ctrlKey || press.metaKey || press.altKey || target.closest('dialog')) return;
    const element = (/** @type {string} */ selector) =>
      /** @type {HTMLElement | null} */ (page.querySelector(selector));
    /** @type {Record<string, (() => unknown) | false>} */
    const actions = {
      ...Object.fromEntries(WAYS.map((each) => [each.key, () => begin(each)])),
      M: () => element('canvas')?.focus(),
      N: panel.focus,
      P: () => element('[name=print]')?.click(),
      ESCAPE: choice.clear,
      ENTER: target.matches('[name=count]') && (() => begin(CASH)),
    };
    // In a list, letters choose its entries.
    const action = !target.matches('select') && actions[press.key.toUpperCase()];
    if (!action) return;
    press.preventDefault();
    action();
  };
  /** @type {(booking: BookingJson, change?: Money) => void} */
  const onDone = (booking, change) => {
    setLast({ booking, change });
    setWay(undefined);
    choice.clear();
  };
  const onClose = () => {
    setWay(undefined);
    choice.reload();
  };
  return html`
    <div class="selling" onKeyDown=${onKeyDown}>
      <div class="stack" ref=${panel.ref}>
        <${Card} title=${event.displayName} text=${dateAndTime(event.startTime ?? 0, event.timeZone)} actions=${html`<a href="/counter">${t.otherEvent}</a>`}>
          <${ChoiceFields} sale=${sale} choice=${choice} />
          <div class="ways">
            ${WAYS.map(
              (each) => html`
              <button class=${each === CASH ? 'primary' : 'quiet'} disabled=${!choice.places || Boolean(choice.error)} aria-keyshortcuts=${each.key} onClick=${() => begin(each)}>
                ${t[each.label]}<kbd aria-hidden="true">${each.key}</kbd>
              </button>`,
            )}
          </div>
          ${choice.places > 0 ? html`<button class="link" onClick=${choice.clear}>${t.clear}</button>` : html`<p class="hint">${t.keys}</p>`}
        <//>
        <div role="status">${last && html`<${LastSale} ...${last} zone=${event.timeZone} />`}</div>
      </div>
      ${plan.numbered > 0 && html`<div class="stack"><${ChoiceMap} sale=${sale} choice=${choice} /></div>`}
      ${way && (choice.quote || (way === TERMINAL && !choice.places)) && html`<${way.Dialog} ...${{ sale, shift, onDone, onClose }} quote=${choice.quote} choice=${choice.request} />`}
    </div>`;
}

/** @param {{ booking: BookingJson, change?: Money, zone?: string }} props */
function LastSale({ booking, change, zone }) {
  const payBy = booking.counter?.payByTime;
  const rows = [
    [t.tickets, booking.seats?.length],
    payBy && [t.payBy, when(payBy, zone)],
    [t.total, money(booking.total)],
    change && [t.change, money(change)],
  ];
  return html`
    <${Card} title=${(payBy ? t.reserved : t.sold)(booking.number)}>
      <${Facts} kind="sums" rows=${rows} />
      <div class="cluster">
        ${!payBy && html`<${PrintButton} booking=${booking} shortcut="P" />`}
        <a href=${counterPath(booking)}>${t.showBooking}</a>
      </div>
    <//>`;
}
