/** What the pages with vouchers share. */
import { PrintLink } from '../counter/print.js';
import { currenciesOfEvents } from '../counter/shift.js';
import { t } from '../counter/words.js';
import { useAction } from '../shared/action.js';
import { html, useState } from '../shared/preact.js';
import { useLoaded } from '../shared/store.js';
import { api } from '../staff/api.js';
import { SelectField } from '../staff/fields.js';
import { Problem } from '../staff/notice.js';
import { v } from './voucher-words.js';

/** @import { VoucherJson } from '@api/order/v1/order_service_pb.js' */

export const VOUCHERS = 'order.VoucherService';

/** @param {{ voucher: VoucherJson }} props one without its code gets a button, since the audit log records each look */
export function VoucherCode({ voucher: { name, code: known } }) {
  const [code, setCode] = useState('');
  const show = useAction(async () => setCode((await api(VOUCHERS, 'ShowVoucherCode', { name })).code ?? ''));
  return html`
    <div role="status">
      ${known || code ? html`<strong class="booking-number voucher-code">${known || code}</strong>` : html`<button class="link" aria-busy=${show.isBusy} onClick=${show.run}>${v.showCode}</button>`}
      <${Problem} error=${show.error} />
      <div><${PrintLink} name=${name} /></div>
    </div>`;
}

/**
 * Wrong codes are limited, so it first tries the reading that looks like a code.
 *
 * @param {string[]} readings what was typed, or the ways to read a scan
 * @returns {Promise<VoucherJson>} with the code that was right
 */
export async function findVoucher(readings) {
  const [code, ...others] = /^[\w -]+$/.test(readings[0]) ? readings : readings.toReversed();
  try {
    return { ...(await api('order.OrderService', 'CheckVoucher', { code })), code };
  } catch (error) {
    if (others.length === 0) throw error;
    return findVoucher(others);
  }
}

/** One of the events' currencies, and a field if there are several. */
export function useCurrency() {
  const { value: all = [], error } = useLoaded(currenciesOfEvents, []);
  const [chosen, choose] = useState('');
  const code = chosen || all[0];
  const field = html`
    ${all.length > 1 && html`<${SelectField} label=${t.currency} name="currency" options=${all.map((each) => [each, each])} value=${code} onChange=${choose} />`}
    <${Problem} error=${error} />`;
  return { code, field };
}
