/** The fields of the payment form that change the extras, and what those make of the total. */
import { useAction } from '../shared/action.js';
import { Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { isAccount, user } from '../shared/session.js';
import { site } from '../shared/site.js';
import { useLoaded, useStore } from '../shared/store.js';
import { difference, isFree, money, sum, translated, w } from '../shared/words.js';
import { AmountField } from './amount-field.js';
import { t } from './checkout-words.js';
import { applyToHolds, CodeField, onEnter, useAddVoucher } from './code-field.js';
import { changeExtras } from './extras.js';

/** @import { HoldJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { Extras } from './extras.js' */

/** @param {{ text?: string, currency: string, isValid: boolean }} props */
export function Donation({ text = '', currency, isValid }) {
  const [wasGiven] = useState(Boolean(text));
  return html`
    <details open=${wasGiven}>
      <summary>${t.addDonation}</summary>
      <p class="hint">${translated(site.house.donationPurpose)}</p>
      <p class="hint">${t.donationStays}</p>
      <${AmountField} label=${t.donationIn(currency)} suggested=${site.house.donationAmounts?.split(' ') ?? []}
        currency=${currency} value=${text} required=${false} aria-invalid=${!isValid} hint=${!isValid && t.notAnAmount}
        onKeyDown=${onEnter()} onChange=${(donation = '') => changeExtras({ donation })} />
    </details>`;
}

/**
 * The field for a promo code or a voucher, and the account's own credit.
 *
 * @param {Extras & { holds: HoldJson[], currency: string, tryCode: (code: string) => Promise<unknown>, onChange?: () => unknown }} props
 */
export function Codes({ vouchers = [], holds, currency, tryCode, onChange }) {
  const addVoucher = useAddVoucher(tryCode);
  const buyer = useStore(user);
  const own = useLoaded(
    async () => (isAccount(buyer) ? call('order.OrderService', 'ListCredit') : null),
    [buyer?.name],
  );
  const isNew = (name = '') => !vouchers.some((added) => added.name === name);
  const credit = own.value?.vouchers?.find(
    ({ name, balance, expired, blocked }) => isNew(name) && balance?.currencyCode === currency && !expired && !blocked,
  );
  const { run, isBusy, error } = useAction(addVoucher);
  return html`
    ${credit && html`<button type="button" class="quiet" disabled=${isBusy} onClick=${() => run(credit.code)}>${t.useCredit(money(credit.balance))}</button>`}
    ${error && html`<${Refusal} error=${error} />`}
    <${CodeField} onPromo=${(code = '') => applyToHolds(code, holds).finally(onChange)} onVoucher=${addVoucher} />`;
}

/** @param {Extras & { quote?: OrderJson }} props without a quote, what stands in its way can still be removed */
export function Sums({ quote, vouchers = [], exchange }) {
  /** @type {(label: string, amount: OrderJson['money'], without: Extras, note: unknown) => unknown} */
  const paidBy = (label, amount, without, note) => html`
    <li>
      <span>
        ${label}
        <button type="button" class="link" aria-label=${w.remove(label)} onClick=${() => changeExtras(without)}>${w.removeCard}</button>
      </span>
      <span>${!isFree(amount) && `−${money(amount)}`}</span>
      ${note && html`<small>${note}</small>`}
    </li>`;
  const byVoucher = vouchers.map(({ code, name }) => {
    const spent = quote?.spentVouchers?.find(({ voucher }) => voucher?.name === name);
    const left = difference(spent?.voucher?.balance, spent?.amount);
    const without = { vouchers: vouchers.filter((other) => other.name !== name) };
    return paidBy(t.voucher(code.slice(-4)), spent?.amount, without, !isFree(left) && t.staysOnIt(money(left)));
  });
  const { total, donation, exchanged, surplus, parts = [], gifts = [] } = quote ?? {};
  const changed = parts.reduce((count, { freeChangeCount = 0 }) => count + freeChangeCount, 0);
  const credit = !isFree(surplus) && t.surplus(money(surplus));
  return html`
    <ul class="sums">
      ${total && html`<li><span>${t.tickets}</span><span>${money(sum(parts.map(({ amount = {} }) => amount)))}</span>${changed > 0 && html`<small>${t.freeChange(changed)}</small>`}</li>`}
      ${gifts.map(({ amount }) => html`<li><span>${t.gift}</span><span>${money(amount)}</span></li>`)}
      ${!isFree(donation) && html`<li><span>${t.donation}</span><span>${money(donation)}</span></li>`}
      ${exchange && paidBy(w.exchanging(exchange.seats.length, translated(exchange.title)), exchanged, { exchange: undefined }, credit)}
      ${byVoucher}
    </ul>`;
}
