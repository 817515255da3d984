/** A voucher with its balance, and the credit that a booking or an order gives. */
import { useAction } from '../shared/action.js';
import { savePdf } from '../shared/download.js';
import { newRequestId } from '../shared/ids.js';
import { Note, Refusal } from '../shared/parts.js';
import { html, useState } from '../shared/preact.js';
import { call } from '../shared/rpc.js';
import { useLoaded } from '../shared/store.js';
import { isFree, language, longDate, money, nanos } from '../shared/words.js';
import { t } from './order-words.js';

/** @import { RefundJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */
/** @import { BookingSource } from './booking-source.js' */

/** @typedef {Pick<BookingSource, 'name' | 'authorized' | 'refresh'>} Source of a booking or an order */

/** @param {VoucherJson} voucher */
const canBeSpent = ({ blocked, expired, balance }) => !blocked && !expired && !isFree(balance);

/** @param {{ voucher: VoucherJson, source?: Source, children?: unknown }} props */
export function Voucher({ voucher, source, children }) {
  const { origin, code, initial, balance, reserved, expireTime, expired, blocked } = voucher;
  const facts = [
    nanos(balance) < nanos(initial) && t.leftOf(money(initial)),
    !isFree(reserved) && t.reserved(money(reserved)),
    // It ends at the midnight after its last day.
    expireTime && (expired ? t.expired : t.validUntil)(longDate(Date.parse(expireTime) - 1)),
    blocked && t.blocked,
    canBeSpent(voucher) && (voucher.codeWithheld ? t.codeReplaced : t.howToSpend),
  ];
  return html`
    <div class="voucher">
      <p class="worth"><span>${origin === 'credit' ? t.credit : t.voucher}</span><b>${money(balance)}</b></p>
      ${code && html`<code>${code}</code>`}
      <p class="hint">${facts.filter(Boolean).join(' ')}</p>
      <${VoucherPdf} voucher=${voucher} source=${source} />
      ${children}
    </div>`;
}

/** @param {{ voucher: VoucherJson, source?: Source }} props without a source, by the session */
function VoucherPdf({ voucher, source }) {
  const { run, isBusy, error } = useAction(async (/** @type {Event & { target: HTMLFormElement }} */ event) => {
    event.preventDefault();
    const dedication = event.target.dedication?.value;
    const request = {
      name: voucher.name,
      source: source?.name ?? voucher.source,
      dedication,
      language: language.value,
    };
    const get = (options = {}) =>
      call('order.OrderService', 'GetVoucherPdf', request, { ...options, attemptMs: 25_000 });
    savePdf(await (source?.authorized(get) ?? get()));
  });
  if (!voucher.code || !canBeSpent(voucher)) return null;
  const isTooLong = Object(error).fields?.some(({ field = '' }) => field === 'dedication');
  const dedication = html`
    <label class="field"><span>${t.dedication}</span><textarea name="dedication" rows="2" maxlength="200"></textarea></label>`;
  return html`
    <form class="account-form no-print" onSubmit=${run}>
      ${voucher.origin === 'gift' && dedication}
      <button class="quiet" disabled=${isBusy}>${t.downloadVoucher}</button>
      ${isTooLong ? html`<${Note} title=${t.longDedication} />` : error && html`<${Refusal} error=${error} />`}
    </form>`;
}

/**
 * A step that cannot be undone, behind a question. The page is read again also after an error, since the step may have
 * been done although its answer was lost.
 *
 * @param {{ source: Source, words: string[], action: (options: { link?: string }) => Promise<unknown> }} props
 */
export function AskFirst({ source, words: [offer, text, yes], action }) {
  const [isAsking, setAsking] = useState(false);
  const { run, isBusy, error } = useAction(() => source.authorized(action).finally(source.refresh));
  if (!isAsking)
    return html`<button class="link code-opener no-print" onClick=${() => setAsking(true)}>${offer}</button>`;
  return html`
    ${error && html`<${Refusal} error=${error} />`}
    <${Note} tone="question" title="${offer}?">
      <p>${text}</p>
      <p class="actions">
        <button class="quiet" disabled=${isBusy} onClick=${run}>${yes}</button>
        <button class="link" onClick=${() => setAsking(false)}>${t.notNow}</button>
      </p>
    <//>`;
}

/** @param {{ source: Source, refunds: RefundJson[], canTake: boolean }} props */
export function Credit({ source, refunds, canTake }) {
  const { name } = source;
  const list = () => source.authorized((options) => call('order.OrderService', 'ListCredit', { name }, options));
  const { value, error, reload } = useLoaded(list, [JSON.stringify(refunds)]);
  const take = (options = {}) => call('order.OrderService', 'TakeCredit', { name, requestId: newRequestId() }, options);
  return html`
    <div class="credit no-print">
      ${canTake && html`<${AskFirst} source=${source} words=${t.takeCredit} action=${take} />`}
      ${error && error.code !== 'permission_denied' && html`<${Refusal} error=${error} retry=${reload} />`}
      ${value?.vouchers?.map((voucher) => html`<${Voucher} key=${voucher.name} voucher=${voucher} source=${source} />`)}
    </div>`;
}
