/** The one dialog that settles a basket, reservations, or both: at the till, by transfer, later by link, or on invoice. */

import { exactMoney } from '../office/amounts.js';
import { CustomerField } from '../office/customer-field.js';
import { useInvoiceTerms } from '../office/invoice-dialogs.js';
import { t as invoiceWords } from '../office/invoice-words.js';
import { o } from '../office/order-words.js';
import { bySubscription } from '../office/subscription-rows.js';
import { findVoucher } from '../office/voucher-parts.js';
import { v } from '../office/voucher-words.js';
import { useAction } from '../shared/action.js';
import { html, useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { serverNow } from '../shared/rpc.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog } from '../staff/dialog.js';
import { CheckField, Switch, TextField, TimeField, useValues } from '../staff/fields.js';
import { Facts, Loaded } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { houseZone } from '../staff/words.js';
import { extrasOf, extraText, LineText, loadBill, payingOrderOf } from './bill.js';
import { useTender } from './parts.js';
import { basket, COUNTER_ORDERS, caller, eventsOf, lastOrder, send, toRequest, useShifts } from './till.js';
import { t } from './words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Bill, Line } from './bill.js' */
/** @import { Item } from './till.js' */

/** @typedef {'cash' | 'terminal' | 'transfer' | 'later' | 'invoice'} Way */
/**
 * @typedef {object} Props
 * @property {string} [bill] its name; without one, the dialog settles the basket
 * @property {string} [about] the reservation that is chosen at first, with those that were kept with it; otherwise all are
 * @property {Way} [way]
 * @property {(text: string) => void} [onDone] unless the dialog leads to another page
 * @property {() => void} onClose
 */

const USUAL_TIME_TO_PAY_MS = 14 * 86_400_000;
const BEFORE_START_MS = 30 * 60_000;
const SHORTEST_TIME_MS = 15 * 60_000;

/** @param {Props} props */
export function Settle(props) {
  const customer = useStore(caller);
  const name = props.bill ?? (customer && `${customer.name}/bill`);
  const { loaded: shifts, own } = useShifts();
  const bill = useLoaded(async () => (name ? loadBill(name) : { lines: [] }), [name]);
  // The dialog and what was typed stay while another customer's bill loads.
  const last = useRef(bill.value);
  last.current = bill.value ?? (last.current && { lines: [] });
  if (last.current && (shifts.value || shifts.error)) {
    const shift = own?.state === 'STATE_OPEN' ? own : undefined;
    return html`<${Settling} ...${props} shift=${shift} loaded=${last.current} state=${bill} />`;
  }
  if (!bill.error) return html`<span hidden aria-busy="true"></span>`;
  return html`<${Dialog} title=${t.settle} onClose=${props.onClose}><${Loaded} state=${bill} /><//>`;
}

/** @type {(items: Item[], lines: Line[]) => string | undefined} reservations alone keep their deadlines unless one is typed */
function usualDeadline(items, lines) {
  const starts = [...eventsOf(items), ...lines.map(({ event }) => event)].map(
    ({ startTime = '' }) => Date.parse(startTime) - BEFORE_START_MS,
  );
  const ms = Math.max(Math.min(serverNow() + USUAL_TIME_TO_PAY_MS, ...starts), serverNow() + SHORTEST_TIME_MS);
  return eventsOf(items).length > 0 ? new Date(ms - (ms % 60_000)).toISOString() : undefined;
}

/** @param {Props & { shift?: ShiftJson, loaded: Bill, state: { error?: Error, reload: () => void } }} props */
function Settling({ bill: name, about, way: firstWay, shift, loaded: bill, state, onDone = notify, onClose }) {
  const inBasket = useStore(basket) ?? [];
  const items = name ? [] : inBasket.filter(({ voucher }) => !voucher);
  const customer = useStore(caller);
  const [picked, setPicked] = useState(() => {
    const { keeping, booking: { subscription } = {} } = bill.lines.find((line) => line.name === about) ?? {};
    const isMeant = (/** @type {Line} */ line) =>
      !about ||
      line.name === about ||
      (keeping && line.keeping === keeping) ||
      (subscription && line.booking?.subscription === subscription);
    return name ? bill.lines.filter(isMeant).map((line) => line.name) : [];
  });
  const lines = bill.lines.filter((line) => picked.includes(line.name) && !line.booking?.counter?.payingOrder);
  const hasSeats = lines.length + eventsOf(items).length > 0;
  const isClerk = hasRole('BOX_OFFICE');
  const ways = /** @type {Way[]} */ (
    [isClerk && ['cash', 'terminal'], hasRole('FINANCE') && 'transfer', isClerk && hasSeats && ['later', 'invoice']]
      .flat()
      .filter(Boolean)
  );
  const { values, field } = useValues({
    way: firstWay ?? ways[0],
    withExtras: true,
    reference: '',
    payByTime: usualDeadline(items, lines),
  });
  const { way, payByTime } = values;
  const isNow = way !== 'later' && way !== 'invoice';
  const [vouchers, setVouchers] = useState(name ? [] : inBasket.flatMap(({ voucher }) => voucher ?? []));
  const extras = extrasOf(bill, lines);
  const keptExtras = extras.length > 0 && values.withExtras;
  const reservations = lines.map((line) => line.name);
  const invoiced = items.filter(({ gift }) => !gift);
  const keepsGifts = way === 'invoice' && keptExtras && extras.some(({ gift }) => gift);
  const bought = toRequest(way === 'invoice' ? invoiced : items);
  const voucherCodes = isNow ? vouchers.map(({ code = '' }) => code) : [];
  const request = { ...bought, reservations, keptExtras: keptExtras && !keepsGifts, voucherCodes };
  // One reservation needs no order.
  const isPlain = lines.length === 1 && items.length + voucherCodes.length === 0 && !keptExtras && way !== 'transfer';
  const isEmpty = lines.length + items.length === 0;
  const prices = lines.map(({ booking }) => booking?.counter?.paymentDue);
  const quoted = useLoaded(async () => {
    if (isPlain || isEmpty) return { total: prices[0], money: prices[0], spentVouchers: [] };
    return api(COUNTER_ORDERS, 'QuoteCounterOrder', { items: request });
  }, [JSON.stringify([request, isPlain, prices])]);
  const quote = quoted.value;
  const paying = useTender(quote?.money, {
    shift,
    chosen: way === 'terminal' && !isFree(quote?.money) ? 'terminal' : 'cash',
  });
  const payer = name ? bill : customer;
  const terms = useInvoiceTerms(payer);
  const user = !name && customer ? { user: customer.name } : undefined;

  /** Makes reservations of the basket, and chooses them. @param {string | undefined} until */
  const keep = async (until) => {
    if (!bought.holds?.length) return [];
    const kept = await send('ReserveOrder', {
      items: bought,
      customer: user,
      payByTime: until,
      withoutMail: lines.length > 0,
    });
    setPicked([...picked, ...(kept.names ?? [])]);
    state.reload();
    return kept.names ?? [];
  };
  /** @type {(names: string[], text: string) => void} */
  const finish = (names, text) => {
    if (name) return onDone(text);
    if (!basket.value) caller.set(null);
    notify(text);
    navigate(inArea(names[0]));
  };
  const later = async () => {
    const all = [...(await keep(payByTime)), ...reservations];
    if (lines.length > 0) await send('UpdateBill', { name: `${all[0]}/bill`, reservations: all, payByTime });
    finish(all, payer?.email ? t.linkSent : t.keptWithoutMail);
  };
  const invoice = async () => {
    const sold = { invoice: terms.invoice };
    const { name: made = '' } = await (isPlain
      ? send('PayBooking', { ...sold, name: reservations[0], expectedTotal: quote?.money })
      : send('SellOrder', { ...sold, items: request, customer: user, expectedMoney: quote?.money }));
    if (keepsGifts) basket.set([...(basket.value ?? []), ...extras]);
    if (isPlain) return finish(reservations, invoiceWords.issued);
    notify(invoiceWords.issued);
    navigate(inArea(made), { replace: !name });
  };
  const payNow = async () => {
    if (isPlain) {
      await send('PayBooking', { name: reservations[0], tender: paying.tender, expectedTotal: quote?.money });
      return finish(reservations, t.paymentTaken + (paying.change ? ` ${t.change}: ${exactMoney(paying.change)}` : ''));
    }
    const money = way === 'transfer' ? { bankTransfer: { reference: values.reference } } : { tender: paying.tender };
    const order = await send('SellOrder', { items: request, customer: user, expectedMoney: quote?.money, ...money });
    lastOrder.set({ ...lastOrder.value, change: way === 'transfer' ? undefined : paying.change });
    navigate(inArea(order.name), { replace: !name });
  };
  const action = () =>
    (isNow ? payNow : way === 'later' ? later : invoice)().catch((error) => {
      state.reload();
      throw error;
    });

  const box = useRef(/** @type {HTMLElement | null} */ (null));
  useLayoutEffect(() => queueMicrotask(() => box.current?.querySelector('input')?.focus()), [way]);
  const needsShift = !shift && (way === 'cash' || way === 'terminal');
  const leavesExtras = keepsGifts || invoiced.length < items.length;
  const needsCustomer = !isNow || items.some(({ subscription }) => subscription);
  const customerField =
    !name && html`<${CustomerField} value=${customer ?? undefined} onChange=${caller.set} required=${needsCustomer} />`;
  const fields = {
    cash: paying.fields,
    terminal: html`${!isFree(quote?.money) && html`<p>${o.terminalText}</p>`}${paying.fields}`,
    transfer: html`<p>${o.transferText} ${t.otherAmount}</p><${TextField} label=${invoiceWords.reference} hint=${invoiceWords.referenceHint} maxlength="60" ...${field('reference')} />`,
    later: html`
      <${TimeField} label=${t.payBy} hint=${items.length > 0 ? o.payByHint : t.deadlinesStay} required=${items.length > 0} zone=${houseZone()} ...${field('payByTime')} />
      <p class="hint">${payer?.email ? t.getsLink(payer.email) : t.getsNoMail}</p>`,
    invoice: html`${terms.fields}<p class="hint">${invoiceWords.sellText} ${leavesExtras && html`<b>${t.extrasStay}</b>`}</p>`,
  };
  const sums = quote && [
    [t.total, isNow && quote.spentVouchers?.length ? exactMoney(quote.total) : ''],
    ...(quote.spentVouchers ?? []).map(({ voucher, amount }) => [v.title(voucher?.number), `−${exactMoney(amount)}`]),
    [o.toPay, exactMoney(quote.money)],
  ];
  const label = { later: items.length > 0 ? t.reserve : t.saveAndSend, invoice: invoiceWords.sell };
  const texts = { ...t.problems, ...o.problems };
  return html`
    <${Confirm} title=${t.settle} label=${Reflect.get(label, way) ?? t.takePayment} ...${{ action, onClose, texts }} labels=${{ items: o.items, reservations: t.reservations }}
      disabled=${isEmpty || !quote || needsShift || (isNow && way !== 'transfer' && paying.isWrong)}>
      ${eventsOf(items.filter(({ hold }) => hold)).map((event) => html`<${Performance} event=${event} isSale />`)}
      ${items.map(({ subscription }) => subscription && html`<p><strong>${o.subscription(subscription.quote.parts?.[0].seriesDisplayName)}</strong></p>`)}
      <${Lines} lines=${bill.lines} picked=${picked} onChange=${setPicked} isSole=${Boolean(name) && bill.lines.length === 1} />
      ${extras.length > 0 && html`<${CheckField} label=${extras.map(extraText).join(', ')} ...${field('withExtras')} />`}
      ${name && inBasket.length > 0 && html`<p class="hint">${t.basketStays}</p>`}
      <${Switch} label=${t.method} options=${ways.map((each) => [each, t.ways[each]])} ...${field('way')} />
      <div role="status">${sums && html`<${Facts} kind="sums" rows=${sums} />`}</div>
      <${Problem} error=${state.error ?? quoted.error} texts=${texts} labels=${{ items: o.items }} />
      <div class="stack" ref=${box}>
        ${needsCustomer && customerField}
        ${needsShift ? html`<p>${t.needsShift} <a href="/counter">${t.openTitle}</a></p>` : fields[way]}
      </div>
      ${isNow && hasSeats && html`<${Vouchers} vouchers=${vouchers} onChange=${setVouchers} />`}
      ${!needsCustomer && customerField && html`<details open=${Boolean(customer)}><summary>${t.customer}</summary>${customerField}</details>`}
    <//>`;
}

/** All that the customer has reserved, so that nothing is left behind unnoticed. @param {{ lines: Line[], picked: string[], isSole: boolean, onChange: (picked: string[]) => void }} props */
function Lines({ lines, picked, isSole, onChange }) {
  if (isSole && !lines[0].booking?.counter?.payingOrder) return html`<${Performance} event=${lines[0].event} isSale />`;
  /** @param {Line[]} group */
  const row = (group) => {
    const order = payingOrderOf(group);
    const names = group.map(({ name }) => name);
    const toggle = (isOn = false) =>
      onChange([...picked.filter((each) => !names.includes(each)), ...(isOn ? names : [])]);
    return html`
      <${CheckField} key=${names[0]} label=${html`<${LineText} lines=${group} />`} disabled=${Boolean(order)} value=${!order && names.every((name) => picked.includes(name))} onChange=${toggle} />
      ${order && html`<a href=${inArea(order)}>${o.show}</a>`}`;
  };
  return (
    lines.length > 0 &&
    html`<fieldset class="bill-lines"><legend>${t.reservations}</legend>${bySubscription(lines).map(row)}</fieldset>`
  );
}

/** @param {{ vouchers: VoucherJson[], onChange: (vouchers: VoucherJson[]) => void }} props */
function Vouchers({ vouchers, onChange }) {
  const [code, setCode] = useState('');
  const add = useAction(async () => {
    if (!code.trim()) return;
    const voucher = await findVoucher([code]);
    onChange([...vouchers.filter(({ name }) => name !== voucher.name), voucher]);
    setCode('');
  });
  /** Enter adds the voucher, and takes no money yet. @param {KeyboardEvent} press */
  const onKeyDown = (press) => {
    if (press.key !== 'Enter') return;
    press.preventDefault();
    add.run();
  };
  return html`
    <div class="adding">
      <${TextField} label=${o.code} name="voucherCode" maxlength="100" spellcheck=${false} pattern="(?!)" title=${t.addVoucherFirst} value=${code} onChange=${setCode} onKeyDown=${onKeyDown} />
      <button type="button" class="quiet" aria-busy=${add.isBusy} onClick=${add.run}>${o.add}</button>
    </div>
    ${vouchers.map((voucher) => html`<p>${v.title(voucher.number)} <button type="button" class="link" onClick=${() => onChange(vouchers.filter((each) => each !== voucher))}>${o.remove}</button></p>`)}
    <${Problem} error=${add.error} texts=${o.problems} />`;
}
