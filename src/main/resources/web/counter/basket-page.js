/** Puts an order together: seats of several performances, gift vouchers and a donation, and the vouchers that pay. */

import { exactMoney } from '../office/amounts.js';
import { o } from '../office/order-words.js';
import { findVoucher } from '../office/voucher-parts.js';
import { v } from '../office/voucher-words.js';
import { useAction } from '../shared/action.js';
import { newRequestId } from '../shared/ids.js';
import { html, useEffect, useLayoutEffect, useMemo, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { serverNow } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { difference, isFree, sum } from '../shared/words.js';
import { api } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { AmountField, TextField, TimeField, useValues } from '../staff/fields.js';
import { useFirstControl } from '../staff/first-control.js';
import { useScans } from '../staff/keyboard.js';
import { Card, Empty, Facts } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { houseZone, when } from '../staff/words.js';
import { CounterFrame } from './frame.js';
import { useTender } from './parts.js';
import { useCustomer } from './sale-dialogs.js';
import { basket, COUNTER, COUNTER_ORDERS, eventsOf, lastOrder, send } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { OrderItemsJson, OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Money } from '../shared/words.js' */
/** @import { Props } from './sale-dialogs.js' */
/** @import { Item } from './till.js' */

const WAYS = /** @type {const} */ ([
  ['cash', 'C'],
  ['terminal', 'T'],
  ['later', 'R'],
]);
const USUAL_TIME_TO_PAY_MS = 14 * 86_400_000;

/** @param {Props & { next: string }} props holds the chosen seats, and goes on to the page `next` */
export function AddToBasket({ sale, choice, next, onClose }) {
  const requestId = useMemo(newRequestId, []);
  const [isTwice] = useState(eventsOf(basket.get() ?? []).some(({ name }) => name === sale.name));
  const { error, reload } = useLoaded(async () => {
    if (isTwice) return;
    const hold = await api(COUNTER, 'HoldSeats', { parent: sale.name, choice, requestId });
    basket.set([...(basket.get() ?? []), { hold, event: sale.event }]);
    notify(o.added);
    navigate(next);
  }, []);
  if (!isTwice && !error) return html`<span hidden aria-busy="true"></span>`;
  return html`
    <${Dialog} title=${t.toOrder} onClose=${onClose}>
      ${isTwice && html`<p>${o.twice}</p><a href="/counter/order">${o.show}</a>`}
      <${Problem} error=${error} retry=${reload} texts=${t.problems} />
    <//>`;
}

export const BasketPage = () =>
  html`<${CounterFrame} title=${o.order}>${(/** @type {ShiftJson} */ shift) => html`<${Basket} shift=${shift} />`}<//>`;

/** @type {(items: Item[]) => OrderItemsJson} */
function toRequest(items) {
  const donations = items.flatMap(({ donation }) => donation ?? []);
  return {
    holds: items.flatMap(
      ({ hold, subscription }) => subscription?.quote.parts?.map((part) => part.hold ?? '') ?? hold?.name ?? [],
    ),
    gifts: items.flatMap(({ gift }) => gift ?? []),
    donation: donations.length > 0 ? sum(donations) : undefined,
    voucherCodes: items.flatMap(({ voucher }) => voucher?.code ?? []),
  };
}

/** @param {{ shift: ShiftJson }} props */
function Basket({ shift }) {
  const [items, setItems] = useState(basket.get() ?? []);
  const [{ way, attempt }, setPaying] = useState({ way: '', attempt: 0 });
  /** @param {string} next empty to close the dialog */
  const setWay = (next) => setPaying({ way: next, attempt: attempt + (next ? 1 : 0) });
  /** @param {Item[]} next */
  const keep = (next) => {
    basket.set(next);
    setItems(next);
  };
  /** @param {Item} item */
  const add = (item) =>
    keep([...(basket.get() ?? []).filter(({ voucher }) => !voucher || voucher.name !== item.voucher?.name), item]);
  /** @param {Item[]} gone */
  const remove = (gone) => {
    // A hold also ends by itself.
    for (const name of toRequest(gone).holds ?? []) api(COUNTER, 'ReleaseSeats', { name }).catch(() => {});
    keep(items.filter((item) => !gone.includes(item)));
  };
  const [code, setCode] = useState('');
  const ways = useRef(/** @type {HTMLElement | null} */ (null));
  // The keys of the ways to pay work only outside a field.
  useLayoutEffect(() => {
    if (items.at(-1)?.voucher) ways.current?.querySelector('button')?.focus();
  }, [items]);
  const buys = items.some(({ voucher }) => !voucher);
  // Again before each payment, so that no card is charged for seats that are gone.
  const { value, error } = useLoaded(
    async () => ({
      attempt,
      quote: buys ? await api(COUNTER_ORDERS, 'QuoteCounterOrder', { items: toRequest(items) }) : undefined,
    }),
    [items, attempt],
  );
  const quote = value?.attempt === attempt ? value.quote : undefined;
  useEffect(() => error && setWay(''), [error]);
  return html`
    <div class="columns booking basket" data-takes-scans aria-busy=${buys && !quote && !error}>
      <${Card} title=${o.order} actions=${html`
        ${items.length > 0 && html`<button class="link" onClick=${() => remove(items)}>${t.clear}</button>`}
        <a class="button quiet" href="/counter">${o.addEvent}</a>
        <a class="button quiet" href="/counter/series">${o.addSeries}</a>`}>
        ${items.length > 0 ? html`<ul class="order-items">${items.map((item) => html`<${Line} ...${item} quote=${quote} onRemove=${() => remove([item])} />`)}</ul>` : html`<${Empty} text=${o.empty} />`}
        <div class="field-row">
          ${['gift', 'donation'].map((kind) => html`<${AmountForm} kind=${kind} currency=${shift.openingFloat?.currencyCode} onAdd=${add} />`)}
        </div>
      <//>
      <${Card}>
        <${CodeForm} onAdd=${add} ...${{ code, setCode }} />
        <${Problem} error=${error} texts=${{ ...t.problems, ...o.problems }} labels=${{ items: o.items }} />
        <div role="status">${quote && html`<${Facts} kind="sums" rows=${sumsOf(quote)} />`}</div>
        <div class="ways" ref=${ways}>
          ${WAYS.map(
            ([name, key]) => html`
            <button class=${name === 'cash' ? 'primary' : 'quiet'} disabled=${!buys || Boolean(error || code.trim())} aria-keyshortcuts=${key} onClick=${() => setWay(name)}>
              ${name === 'later' ? o.later : t[name]}<kbd aria-hidden="true">${key}</kbd>
            </button>`,
          )}
        </div>
      <//>
      ${way && quote && html`<${Checkout} ...${{ way, items, quote, shift }} onClose=${() => setWay('')} />`}
    </div>`;
}

/** @param {OrderJson} quote */
const sumsOf = ({ total, money }) => [
  [t.total, exactMoney(total)],
  [o.toPay, exactMoney(money)],
];

/** @param {Item & { quote?: OrderJson, onRemove: () => void }} props */
function Line({ hold, event, subscription, gift, donation, voucher, quote, onRemove }) {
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
        ${voucher && html`<strong><a href=${inArea(voucher.name)}>${v.title(voucher.number)}</a></strong><p class="hint">${o.left(exactMoney(left))}</p>`}
      </div>
      <span>${voucher ? spent && `−${exactMoney(spent.amount)}` : exactMoney(hold?.total ?? subscription?.quote.total ?? gift ?? donation)}</span>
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

/** @param {{ way: string, items: Item[], quote: OrderJson, shift: ShiftJson, onClose: () => void }} props */
function Checkout({ way, items, quote, shift, onClose }) {
  const events = eventsOf(items);
  const subscriptions = items.flatMap(({ subscription }) => subscription ?? []);
  const starts = events.map(({ startTime = '' }) => Date.parse(startTime));
  const { values, field } = useValues({
    payByTime: new Date(Math.min(serverNow() + USUAL_TIME_TO_PAY_MS, ...starts)).toISOString(),
  });
  const isLater = way === 'later';
  const isTerminal = way === 'terminal' && !isFree(quote.money);
  const paying = useTender(quote.money, { shift, method: isTerminal ? 'terminal' : 'cash' });
  const { customer, name, more } = useCustomer({
    needsName: isLater || subscriptions.length > 0,
    known: subscriptions.find(({ subscriber }) => subscriber)?.subscriber,
  });
  const action = async () => {
    const order = await send('SellOrder', {
      items: toRequest(items),
      customer,
      expectedMoney: quote.money,
      ...(isLater ? values : { tender: paying.tender }),
    });
    lastOrder.set({ ...lastOrder.value, change: paying.change });
    navigate(inArea(order.name), { replace: true });
  };
  return html`
    <${Confirm} title=${isLater ? o.later : isTerminal ? t.terminalTitle : t.cashTitle} label=${isLater ? t.reserve : t.confirm} text=${isTerminal && o.terminalText}
      head=${events.map((event) => html`<${Performance} event=${event} isSale />`)} sums=${sumsOf(quote)} ...${{ action, onClose }} disabled=${paying.isWrong}
      texts=${{ ...t.problems, ...o.problems, RESOURCE_NOT_FOUND: t.noAccount }}>
      ${name}
      ${isLater ? html`<${TimeField} label=${t.payBy} hint=${o.payByHint} required zone=${houseZone()} ...${field('payByTime')} />` : paying.fields}
      ${more}
    <//>`;
}
