/** Offers a customer's refund vouchers as a way to pay. Gifts that the customer has bought belong to somebody else. */

import { exactMoney } from '../office/amounts.js';
import { CUSTOMERS } from '../office/customer-field.js';
import { VOUCHERS } from '../office/voucher-parts.js';
import { v } from '../office/voucher-words.js';
import { useAction } from '../shared/action.js';
import { html } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { difference, nanos } from '../shared/words.js';
import { api } from '../staff/api.js';
import { Problem } from '../staff/notice.js';
import { t } from './words.js';

/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */

/** @param {VoucherJson} voucher */
const leftOf = ({ balance, reserved }) => difference(balance, reserved);

/**
 * A code is fetched only when its voucher is chosen, since the audit log records each look. It is never shown.
 *
 * @param {{ user?: string, currency?: string, chosen: VoucherJson[], onChoose: (voucher: VoucherJson) => void }} props
 */
export function OwnVouchers({ user, currency, chosen, onChoose }) {
  const file = useLoaded(async () => (user ? api(CUSTOMERS, 'GetCustomer', { name: user }) : undefined), [user]);
  const use = useAction(async (/** @type {VoucherJson} */ { name }) =>
    onChoose(await api(VOUCHERS, 'ShowVoucherCode', { name })),
  );
  const usable = (file.value?.vouchers ?? []).filter(
    (each) =>
      each.origin === 'credit' &&
      !each.expired &&
      !each.blocked &&
      each.balance?.currencyCode === currency &&
      nanos(leftOf(each)) > 0 &&
      !chosen.some(({ name }) => name === each.name),
  );
  return html`
    ${usable.map((each) => html`<p><button type="button" class="quiet own-voucher" onClick=${() => use.run(each)}>${t.useVoucher(v.title(each.number), exactMoney(leftOf(each)))}</button></p>`)}
    <${Problem} error=${use.error} />`;
}
