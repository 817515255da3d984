/** The payment of a gift voucher. Its page passes the texts, which keeps them out of the checkout's bundle. */
import { html } from '../shared/preact.js';
import { OrderForm, ResumedOrder } from './order-form.js';
import { usePlacing } from './placing.js';

/** @import { Money } from '../shared/words.js' */
/** @import { Wording } from './payment-form.js' */

/** @param {{ amount: Money, wording: Wording, summary: unknown }} props */
export function GiftCheckout({ amount, wording, summary }) {
  const placing = usePlacing();
  if (placing.isResumed) return html`<${ResumedOrder} placing=${placing} />`;
  return html`
    <div class="narrow checkout">
      ${summary}
      <${OrderForm} placing=${placing} more=${{ gifts: [amount] }} wording=${wording} />
    </div>`;
}
