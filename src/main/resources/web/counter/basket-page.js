/** Puts an order together: seats of several performances, gift vouchers and a donation, and the vouchers that pay. */

import { exactMoney, negated } from '../office/amounts.js';
import { seatsOf } from '../office/lost-payments.js';
import { o } from '../office/order-words.js';
import { findVoucher } from '../office/voucher-parts.js';
import { v } from '../office/voucher-words.js';
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { html, useLayoutEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useLoaded, useStore } from '../shared/store.js';
import { difference, isFree, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Dialog } from '../staff/dialog.js';
import { AmountField, TextField } from '../staff/fields.js';
import { useFirstControl } from '../staff/first-control.js';
import { useEscape, useScans } from '../staff/keyboard.js';
import { Card, Empty, Facts } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { houseZone, when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { useIsShown } from './parts.js';
import { SellAgain } from './sell-again.js';
import { Settle } from './settle-dialog.js';
import {
  basket,
  COUNTER,
  COUNTER_ORDERS,
  caller,
  clearSale,
  eventsOf,
  release,
  toRequest,
  useSaleKey,
} from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Props } from './sale-dialogs.js' */
/** @import { Item } from './till.js' */

const WAYS = /** @type {const} */ ([
  ['cash', 'C'],
  ['terminal', 'T'],
  ['later', 'R'],
  ['invoice', 'I'],
]);

/** @param {Props & { next: string }} props holds the chosen seats, and goes on to the page `next` */
export function AddToBasket({ sale, choice, next, onClose }) {
  const requestId = useMemo(newRequestId, []);
  const [isTwice] = useState(eventsOf(basket.value ?? []).some(({ name }) => name === sale.name));
  const isShown = useIsShown();
  const { error, reload } = useLoaded(async () => {
    if (isTwice) return;
    const hold = await api(COUNTER, 'HoldSeats', { parent: sale.name, choice, requestId });
    if (!isShown.current) return release([hold.name]);
    basket.set([...(basket.value ?? []), { hold, event: sale.event }]);
    if (!next.includes('#')) notify(o.added);
    navigate(next);
  }, []);
  if (!isTwice && !error) return html`<span hidden aria-busy="true"></span>`;
  return html`
    <${Dialog} title=${t.toOrder} onClose=${onClose}>
      ${isTwice && html`<p>${o.twice}</p><a href="/counter/order">${o.show}</a>`}
      <${Problem} error=${error} retry=${reload} texts=${t.problems} />
    <//>`;
}

export function BasketPage() {
  const key = useSaleKey();
  useEscape(clearSale);
  return html`<${CounterFrame} title=${o.order}>${(/** @type {ShiftJson} */ shift) => html`<${Basket} key=${key} shift=${shift} />`}<//>`;
}

/** @param {{ shift: ShiftJson }} props */
function Basket({ shift }) {
  const items = useStore(basket) ?? [];
  const hasCustomer = Boolean(useStore(caller));
  // The seats that were added last bring their way to pay along, but only once.
  const [way, setWay] = useState(
    /** @type {string} */ (WAYS.find(([name]) => items.length > 0 && location.hash === `#${name}`)?.[0] ?? ''),
  );
  useLayoutEffect(() => history.replaceState(history.state, '', location.pathname), []);
  /** @param {Item[]} next */
  const keep = (next) => basket.set(next.length > 0 ? next : null);
  /** @param {Item} item */
  const add = (item) =>
    keep([...(basket.value ?? []).filter(({ voucher }) => !voucher || voucher.name !== item.voucher?.name), item]);
  /** @param {Item} gone */
  const remove = (gone) => {
    release(toRequest([gone]).holds ?? []);
    keep(items.filter((item) => item !== gone));
  };
  const [code, setCode] = useState('');
  const ways = useRef(/** @type {HTMLElement | null} */ (null));
  // The keys of the ways to pay work only outside a field.
  useLayoutEffect(() => {
    if (items.at(-1)?.voucher) ways.current?.querySelector('button')?.focus();
  }, [basket.value]);
  const buys = items.some(({ voucher, lost }) => !voucher && !lost);
  const lost = items.find((item) => item.lost)?.lost;
  const {
    value: quote,
    error,
    reload,
  } = useLoaded(
    async () => (buys ? api(COUNTER_ORDERS, 'QuoteCounterOrder', { items: toRequest(items) }) : undefined),
    [basket.value],
  );
  const amounts = useRef(/** @type {HTMLElement | null} */ (null));
  /** An amount that is typed but not added yet joins the order first. @param {string} name */
  const begin = (name) => {
    const forms = [...(amounts.current?.querySelectorAll('form') ?? [])];
    if (!forms.every((form) => form.reportValidity())) return;
    for (const form of forms) form.requestSubmit();
    setWay(name);
  };
  // A voucher may have been spent, or a hold may have ended, while the dialog was open.
  const onClose = () => {
    setWay('');
    reload();
  };
  return html`
    <div class="columns booking basket" data-takes-scans aria-busy=${buys && !quote && !error}>
      <${Card} title=${o.order} actions=${html`
        ${(hasCustomer || items.length > 0) && html`<button class="link" onClick=${clearSale}>${t.clear}</button>`}
        <a class="button quiet" href="/counter">${o.addEvent}</a>
        <a class="button quiet" href="/counter/series">${o.addSeries}</a>`}>
        ${items.length > 0 ? html`<ul class="order-items">${items.map((item) => html`<${Line} ...${item} quote=${quote} onRemove=${() => remove(item)} />`)}</ul>` : html`<${Empty} text=${o.empty} />`}
        <div class="field-row" ref=${amounts}>
          ${['gift', 'donation'].map((kind) => html`<${AmountForm} kind=${kind} currency=${shift.openingFloat?.currencyCode} onAdd=${add} />`)}
        </div>
      <//>
      <${Card}>
        <${CodeForm} onAdd=${add} ...${{ code, setCode }} />
        <${Problem} error=${error} texts=${{ ...t.problems, ...o.problems }} labels=${{ items: o.items }} />
        <div role="status">${quote && html`<${Facts} kind="sums" rows=${sumsOf(quote)} />`}</div>
        <div class="ways" ref=${ways}>
          ${lost && html`<button class="primary" disabled=${!quote || Boolean(error || code.trim())} onClick=${() => setWay('lost')}>${o.sellAgain}</button>`}
          ${(lost ? [] : WAYS).map(
            ([name, key], i) => html`
            <button class=${name === 'cash' ? 'primary' : 'quiet'} disabled=${!buys || Boolean(error || code.trim()) || (i > 1 && eventsOf(items).length === 0)} aria-keyshortcuts=${key} onClick=${() => begin(name)}>
              ${t.ways[name]}<kbd aria-hidden="true">${key}</kbd>
            </button>`,
          )}
        </div>
      <//>
      ${way && way !== 'lost' && html`<${Settle} way=${way} onClose=${onClose} />`}
      ${way && lost && quote && html`<${SellAgain} ...${{ lost, items, quote }} onClose=${onClose} />`}
    </div>`;
}

/** @param {OrderJson} quote */
const sumsOf = ({ total, money }) => [
  nanos(total) !== nanos(money) && [t.total, exactMoney(total)],
  [o.toPay, exactMoney(money)],
];

/** @param {Item & { quote?: OrderJson, onRemove: () => void }} props */
function Line({ hold, event, subscription, gift, donation, voucher, lost, quote, onRemove }) {
  const [part] = subscription?.quote.parts ?? [];
  const spent = quote?.spentVouchers?.find((each) => each.voucher?.name === voucher?.name);
  const left = spent ? difference(spent.voucher?.balance, spent.amount) : voucher?.balance;
  return html`
    <li>
      <div>
        ${
          hold &&
          html`
          <strong>${hold.seats?.length} × <bdi>${event?.displayName}</bdi></strong>
          <p>${when(event?.startTime, event?.timeZone)}</p>
          <p class="hint">${o.heldUntil(when(hold.expireTime, houseZone()))}</p>`
        }
        ${subscription && html`<strong>${part.ticketCount} × ${o.subscription(part.seriesDisplayName)}</strong><p>${subscription.seats.join('; ')}</p>`}
        ${(gift || donation) && html`<strong>${gift ? o.gift : o.donation}</strong>`}
        ${lost && html`<strong>${o.byLostPayment(lost.number ?? '')}</strong><div class="hint">${seatsOf(lost)}</div>`}
        ${voucher && html`<strong><a href=${inArea(voucher.name)}>${v.title(voucher.number)}</a></strong><p class="hint">${o.left(exactMoney(left))}</p>`}
      </div>
      <span>${voucher ? spent && exactMoney(negated(spent.amount)) : exactMoney(hold?.total ?? subscription?.quote.total ?? gift ?? donation ?? negated(lost?.amount))}</span>
      <button class="link" onClick=${onRemove}>${o.remove}</button>
    </li>`;
}

/** @param {{ kind: 'gift' | 'donation', currency: string, onAdd: (item: Item) => void }} props */
function AmountForm({ kind, currency, onAdd }) {
  const [amount, setAmount] = useState(/** @type {Money | undefined} */ (undefined));
  /** @param {Event} submit */
  const add = (submit) => {
    submit.preventDefault();
    if (!isFree(amount)) onAdd({ [kind]: amount });
    setAmount(undefined);
  };
  return html`
    <form class="adding" onSubmit=${add}>
      <${AmountField} label=${o[kind]} name=${kind} currency=${currency} value=${amount} onChange=${setAmount} />
      <button class="quiet">${o.add}</button>
    </form>`;
}

/** @param {{ onAdd: (item: Item) => void, code: string, setCode: (code: string) => void }} props */
function CodeForm({ onAdd, code, setCode }) {
  const { ref } = useFirstControl();
  const { run, isBusy, error } = useAction(async (/** @type {string[]} */ readings) => {
    onAdd({ voucher: await findVoucher(readings) });
    setCode('');
  });
  useScans(({ readings }) => run(readings));
  /** @param {Event} submit */
  const add = (submit) => {
    submit.preventDefault();
    if (code.trim()) run([code]);
  };
  return html`
    <form class="adding" ref=${ref} aria-busy=${isBusy} onSubmit=${add}>
      <${TextField} label=${o.code} name="voucher" maxlength="100" spellcheck=${false} value=${code} onChange=${setCode} />
      <button class=${code.trim() ? 'primary' : 'quiet'}>${o.add}</button>
    </form>
    <p class="hint">${o.codeHint} <a href="/counter/vouchers">${v.find}</a></p>
    <${Problem} error=${error} texts=${o.problems} />`;
}
