/** Settle's form for a basket, reservations, or both: at the till, by transfer, later by link, or on invoice. */

import { exactMoney, negated } from '../office/amounts.js';
import { CustomerField } from '../office/customer-field.js';
import { useInvoiceTerms } from '../office/invoice-dialogs.js';
import { t as invoiceWords } from '../office/invoice-words.js';
import { o } from '../office/order-words.js';
import { bySubscription } from '../office/subscription-rows.js';
import { findVoucher } from '../office/voucher-parts.js';
import { v } from '../office/voucher-words.js';
import { useAction } from '../shared/action.js';
import { html, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { serverNow } from '../shared/rpc.js';
import { useLoaded, useStore } from '../shared/store.js';
import { difference, isFree, nanos } from '../shared/words.js';
import { api, hasRole } from '../staff/api.js';
import { inArea } from '../staff/area.js';
import { Confirm, Dialog, Sums } from '../staff/dialog.js';
import { CheckField, TextField, TimeField, useValues } from '../staff/fields.js';
import { Folded } from '../staff/folded.js';
import { Loaded } from '../staff/layout.js';
import { notify, Problem } from '../staff/notice.js';
import { Performance } from '../staff/performance.js';
import { houseZone } from '../staff/words.js';
import { extrasOf, extraText, LineText, loadBill, payingOrderOf } from './bill.js';
import { useCollectedSeats } from './collected-seats.js';
import { OwedElsewhere, useEntry, useMoney, useWayFocus, waysOfRoles, withChange } from './money-form.js';
import { OwnVouchers } from './own-vouchers.js';
import { usePayer } from './payer.js';
import { basket, COUNTER_ORDERS, caller, eventsOf, lastOrder, send, toRequest } from './till.js';
import { t } from './words.js';

/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Bill, Line } from './bill.js' */
/** @import { Way } from './money-form.js' */
/** @import { Item } from './till.js' */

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
  const bill = useLoaded(async () => (name ? loadBill(name) : { lines: [] }), [name]);
  // The dialog and what was typed stay while another customer's bill loads.
  const last = useRef(bill.value);
  last.current = bill.value ?? (last.current && { lines: [] });
  if (last.current) return html`<${Settling} ...${props} loaded=${last.current} state=${bill} />`;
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

/** @param {Props & { loaded: Bill, state: { error?: Error, reload: () => void } }} props */
function Settling({ bill: name, about, way: firstWay, loaded: bill, state, onDone = notify, onClose }) {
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
  const canWait = hasRole('BOX_OFFICE') && hasSeats;
  const entry = useEntry([...waysOfRoles(), canWait && 'later', canWait && 'invoice'], firstWay);
  const { values, field } = useValues({ withExtras: true, setsOff: false, payByTime: usualDeadline(items, lines) });
  const { way } = entry;
  const { payByTime } = values;
  const isNow = way !== 'later' && way !== 'invoice';
  const [vouchers, setVouchers] = useState(name ? [] : inBasket.flatMap(({ voucher }) => voucher ?? []));
  const extras = extrasOf(bill, lines);
  const keptExtras = extras.length > 0 && values.withExtras;
  const reservations = lines.map((line) => line.name);
  const invoiced = items.filter(({ gift }) => !gift);
  const hasKeptGifts = keptExtras && extras.some(({ gift }) => gift);
  const bought = toRequest(items);
  const voucherCodes = isNow ? vouchers.map(({ code = '' }) => code) : [];
  const collected = useCollectedSeats(way === 'later' ? [] : lines);
  const all = { ...bought, reservations, reservationSeats: collected.seats, keptExtras, voucherCodes };
  // One reservation needs no order.
  const isPlain = lines.length === 1 && items.length + voucherCodes.length === 0 && !keptExtras && !collected.seats;
  const isEmpty = lines.length + items.length === 0;
  const prices = lines.map(({ booking }) => booking?.counter?.paymentDue);
  const whole = useLoaded(async () => {
    if (isPlain || isEmpty) return { total: prices[0], money: prices[0], spentVouchers: [] };
    return api(COUNTER_ORDERS, 'QuoteCounterOrder', { items: all });
  }, [JSON.stringify([all, isPlain, prices])]);
  // A gift voucher could be spent before it is paid, so it waits unless all the money is there.
  const typed = isNow && hasSeats ? entry.values.typed?.amount : undefined;
  const hasGifts = hasKeptGifts || invoiced.length < items.length;
  const leavesGifts = hasGifts && (way === 'invoice' || (Boolean(typed) && nanos(typed) < nanos(whole.value?.money)));
  const request = leavesGifts ? { ...all, gifts: [], keptExtras: keptExtras && !hasKeptGifts } : all;
  const lessGifts = useLoaded(
    async () => (leavesGifts ? api(COUNTER_ORDERS, 'QuoteCounterOrder', { items: request }) : undefined),
    [JSON.stringify([request, prices])],
  );
  const quoted = leavesGifts ? lessGifts : whole;
  const quote = quoted.value;
  const first = bill.lines[0]?.name;
  const preview = useLoaded(
    async () => (first ? api(COUNTER_ORDERS, 'Settle', { name: first, validateOnly: true }) : undefined),
    [first],
  );
  const { owedElsewhere, owingPurchases } = preview.value ?? {};
  const maySetOff = isNow && hasSeats && !hasGifts && Boolean(owedElsewhere);
  const setOff =
    maySetOff && values.setsOff && (nanos(owedElsewhere) < nanos(quote?.money) ? owedElsewhere : quote?.money);
  const toPay = quote && (setOff ? difference(quote.money, setOff) : quote.money);
  // The fields keep their currency and the keyboard while the next quote loads.
  const due = useRef(toPay);
  due.current = toPay ?? due.current;
  const money = useMoney(entry, due.current, { takesAny: hasSeats && !isFree(due.current) });
  const payer = name ? bill : customer;
  const unnamed = usePayer(
    lines.map(({ booking }) => booking),
    money.isShort,
  );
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
    notify(text);
    navigate(inArea(names[0]));
  };
  const later = async () => {
    const kept = [...(await keep(payByTime)), ...reservations];
    if (lines.length > 0) await send('UpdateBill', { name: `${kept[0]}/bill`, reservations: kept, payByTime });
    finish(kept, payer?.email ? t.linkSent : t.keptWithoutMail);
  };
  const sell = async () => {
    await unnamed.save();
    const offset = setOff && { received: money.request.received ?? toPay, setOffPurchases: owingPurchases };
    const payment = isNow ? { ...money.request, ...offset } : { invoice: terms.invoice };
    if (isPlain && !setOff && way !== 'transfer' && !money.request.received) {
      await send('PayBooking', { ...payment, name: reservations[0], expectedTotal: quote?.money });
      return finish(reservations, isNow ? withChange(t.paymentTaken, money.change) : invoiceWords.issued);
    }
    const order = await send('SellOrder', { ...payment, items: request, customer: user, expectedMoney: quote?.money });
    if (leavesGifts && hasKeptGifts && hasRole('BOX_OFFICE')) basket.set([...(basket.value ?? []), ...extras]);
    if (!isNow) notify(invoiceWords.issued);
    lastOrder.set({ ...lastOrder.value, change: money.change });
    navigate(inArea(order.name), { replace: !name });
  };
  const [refused, setRefused] = useState(/** @type {typeof quote} */ (undefined));
  const action = () =>
    (way === 'later' ? later : sell)().catch((error) => {
      setRefused(quote);
      state.reload();
      quoted.reload();
      throw error;
    });

  const box = useWayFocus(entry);
  const [isUnfolded, setUnfolded] = useState(false);
  // The field keeps its place, and so the keyboard, when a customer is chosen in it.
  const [hadCustomer] = useState(Boolean(customer));
  if (!entry.isReady) return html`<span hidden aria-busy="true"></span>`;
  const asksFirst = !isNow || items.some(({ subscription }) => subscription);
  const needsCustomer = asksFirst || money.isShort;
  const customerField =
    !name && html`<${CustomerField} value=${customer ?? undefined} onChange=${caller.set} required=${needsCustomer} />`;
  const fields = {
    later: html`
      <${TimeField} label=${t.payBy} hint=${items.length > 0 ? o.payByHint : t.deadlinesStay} required=${items.length > 0} zone=${houseZone()} ...${field('payByTime')} />
      <p class="hint">${payer?.email ? t.getsLink(payer.email) : t.getsNoMail}</p>`,
    invoice: terms.fields,
  };
  const sums = quote && [
    [t.total, isNow && (setOff || quote.spentVouchers?.length) ? exactMoney(quote.total) : ''],
    ...(quote.spentVouchers ?? []).map(({ voucher, amount }) => [
      v.title(voucher?.number),
      exactMoney(negated(amount)),
    ]),
    setOff && [t.setOffRow, exactMoney(negated(setOff))],
    [leavesGifts ? t.withoutGifts : o.toPay, exactMoney(toPay)],
  ];
  const label = { later: items.length > 0 ? t.reserve : t.saveAndSend, invoice: invoiceWords.sell };
  // A basket's own buttons have chosen the way.
  const titles = { cash: t.cashTitle, terminal: t.terminalTitle, later: t.reserve, invoice: invoiceWords.sell };
  const title = (!name && Reflect.get(titles, way)) || t.settle;
  const voucherFields = html`<${Vouchers} vouchers=${vouchers} onChange=${setVouchers} />`;
  const rare = [
    collected.part,
    ...money.rare,
    isNow && hasSeats && [t.folded.voucher, voucherFields],
    !name && !asksFirst && !hadCustomer && [t.folded.customer, customerField],
  ];
  const isSameTotal = nanos(refused?.total) === nanos((quote ?? refused)?.total);
  const changed = refused?.spentVouchers?.length && isSameTotal ? t.lessOnVoucher : t.stale;
  const texts = { ...t.problems, ...o.problems, PRICE_CHANGED: changed };
  return html`
    <${Confirm} title=${title} isWide=${way === 'invoice'} label=${Reflect.get(label, way) ?? t.takePayment} ...${{ action, onClose, texts }} labels=${{ items: o.items, reservations: t.reservations }}
      head=${name && bill.displayName && html`<p><b><bdi>${bill.displayName}</bdi></b></p>`} disabled=${isEmpty || !quote || money.isWrong || collected.isWrong}>
      <div class="performances">${eventsOf(items.filter(({ hold }) => hold)).map((event) => html`<${Performance} event=${event} isSale />`)}</div>
      ${items.map(({ subscription }) => subscription && html`<p><strong>${o.subscription(subscription.quote.parts?.[0].seriesDisplayName)}</strong></p>`)}
      <${Lines} lines=${bill.lines} picked=${picked} onChange=${setPicked} isSole=${Boolean(name) && bill.lines.length === 1} />
      ${extras.length > 0 && html`<${CheckField} label=${extras.map(extraText).join(', ')} ...${field('withExtras')} />`}
      ${name && inBasket.length > 0 && html`<p class="hint">${t.basketStays}</p>`}
      ${maySetOff && html`<${CheckField} label=${t.setOff(exactMoney(owedElsewhere))} ...${field('setsOff')} />`}
      <${Sums} rows=${sums} />
      ${(name || isUnfolded) && money.choice}
      <${Problem} error=${state.error ?? quoted.error} texts=${texts} labels=${{ items: o.items }} />
      <div class="stack" ref=${box}>
        ${asksFirst && customerField}
        ${Reflect.get(fields, way) ?? money.usual}
      </div>
      ${!asksFirst && hadCustomer && customerField}
      ${isNow && hasSeats && html`<${OwnVouchers} user=${name ? bill.user : customer?.name} currency=${due.current?.currencyCode} chosen=${vouchers} onChoose=${(/** @type {VoucherJson} */ own) => setVouchers([...vouchers, own])} />`}
      <${Folded} parts=${rare} onUnfold=${() => setUnfolded(true)} />
      ${money.isShort && html`<p><b>${t.issues}</b></p>`}
      ${leavesGifts && html`<p><b>${isNow ? t.giftsNeed(exactMoney(whole.value?.money)) : t.giftsNotInvoiced} ${hasRole('BOX_OFFICE') ? t.giftsWait : t.giftsEnd}</b></p>`}
      ${unnamed.field}
      ${!maySetOff && html`<${OwedElsewhere} ...${preview.value} />`}
    <//>
    ${money.opening}`;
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
