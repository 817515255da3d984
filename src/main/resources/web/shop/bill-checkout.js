/** The form under a bill. It is loaded apart, since the bill's page is in another bundle than the payment. */
import { html } from '../shared/preact.js';
import { OrderForm, ResumedOrder } from './order-form.js';
import { usePlacing } from './placing.js';

/** @param {{ bill: { name: string, link: string }, refresh: () => Promise<unknown>, form?: object, list: (isSent: boolean) => unknown }} props */
export function BillCheckout({ bill, refresh, form, list }) {
  const placing = usePlacing(refresh, bill.link);
  if (placing.isResumed) return html`<${ResumedOrder} placing=${placing} />`;
  return html`
    <div class="checkout">
      ${list(Boolean(placing.sent))}
      ${form && html`<div class="no-print"><${OrderForm} ...${form} placing=${placing} bill=${bill} /></div>`}
    </div>`;
}
