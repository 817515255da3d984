/** Buying a gift voucher, and looking up what is left of one. */
import { useAction } from '../shared/action.js';
import { Field } from '../shared/field.js';
import { Lazy } from '../shared/page-loader.js';
import { Refusal, Title, Waiting } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { setUser, withBuyer } from '../shared/session.js';
import { site } from '../shared/site.js';
import { useLoaded, useStore } from '../shared/store.js';
import { isFree, money, nanos } from '../shared/words.js';
import { AmountField } from './amount-field.js';
import { promoCode, setPromoCode } from './kept-code.js';
import { t } from './order-words.js';
import { NotFound } from './pages.js';
import { readAmount } from './typed-amount.js';
import { Voucher } from './vouchers.js';

/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */

const [largest, currency] = site.house.giftLimit?.split(' ') ?? [];
const limit = { currencyCode: currency, nanos: Math.round(Number(largest) * 1e9) };

/** Undefined unless the house sells a voucher of this amount. */
function giftOf(text = '') {
  const amount = readAmount(text, currency);
  return !isFree(amount) && nanos(amount) <= nanos(limit) ? amount : undefined;
}

export const VouchersPage = () => html`
  <div class="narrow account">
    <${Title}>${t.vouchers}<//>
    ${currency && html`<${GiftChoice} />`}
    <${Balance} />
  </div>`;

function GiftChoice() {
  const [text, setText] = useState('');
  const submit = (/** @type {Event} */ event) => {
    event.preventDefault();
    navigate(`/vouchers/buy?${new URLSearchParams({ amount: text })}`);
  };
  const isWrong = Boolean(text.trim()) && !giftOf(text);
  const hint = isWrong && (readAmount(text, currency) ? t.outOfRange(money(limit)) : t.notAnAmount);
  return html`
    <section>
      <h2>${t.giveOne}</h2>
      <p>${t.giftText}</p>
      <form class="account-form" onSubmit=${submit}>
        <${AmountField} label=${t.amountUpTo(money(limit))} suggested=${site.house.giftAmounts?.split(' ').filter(giftOf) ?? []}
          currency=${currency} value=${text} aria-invalid=${isWrong} hint=${hint} onChange=${setText} />
        <button class="primary" disabled=${!giftOf(text)}>${t.toPayment}</button>
      </form>
    </section>`;
}

function Balance() {
  const promo = useStore(promoCode);
  const [voucher, setVoucher] = useState(/** @type {VoucherJson | null} */ (null));
  const { run, isBusy, error } = useAction(async (/** @type {Event & { target: HTMLFormElement }} */ event) => {
    event.preventDefault();
    setVoucher(null);
    const code = event.target.code.value.trim();
    const found = await call('order.OrderService', 'CheckVoucher', { code }).catch((failure) =>
      failure.metadata?.promoCode ? null : Promise.reject(failure),
    );
    if (!found) setPromoCode(code);
    setVoucher(found);
  });
  return html`
    <section>
      <h2>${t.checkBalance}</h2>
      <form class="code-field" onSubmit=${run}>
        <${Field} name="code" label=${t.voucherCode} maxlength="100" autocomplete="off" autocapitalize="characters" spellcheck=${false} />
        <button class="quiet" disabled=${isBusy}>${t.check}</button>
      </form>
      ${error && html`<${Refusal} error=${error} />`}
      <div role="status">${voucher && html`<${Voucher} voucher=${voucher} />`}</div>
      ${promo && html`<${Lazy} module="code-events.js" component="WhereCodeWorks" />`}
    </section>`;
}

const becomeBuyer = async () =>
  setUser(await withBuyer(() => call('auth.AuthService', 'GetUser', { name: 'users/me' })));

export function GiftPage() {
  const amount = giftOf(new URLSearchParams(location.search).get('amount') ?? '');
  const { value: isBuyer, error, reload } = useLoaded(async () => amount && becomeBuyer().then(() => true), []);
  if (!amount) return html`<${NotFound} />`;
  if (!isBuyer) return html`<div class="narrow"><${error ? Refusal : Waiting} error=${error} retry=${reload} /></div>`;
  const summary = html`
    <${Title}>${t.giveOne}<//>
    <section class="order">
      <p>${t.giftText}</p>
      <p class="total"><span>${t.gift}</span><b>${money(amount)}</b></p>
      <a href="/vouchers">${t.otherAmount}</a>
      <a href="/withdraw" target="_blank">${t.rightToWithdraw}</a>
    </section>`;
  return html`<${Lazy} module="gift-checkout.js" component="GiftCheckout" props=${{ amount, summary, wording: t.giftWording }} />`;
}
