/** Sells the basket to a buyer whose purchase a restore has lost. Their lost payment pays it. */
import { exactMoney } from '../office/amounts.js';
import { CustomerField } from '../office/customer-field.js';
import { o } from '../office/order-words.js';
import { html } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { useStore } from '../shared/store.js';
import { difference, language, nanos } from '../shared/words.js';
import { inArea } from '../staff/area.js';
import { Confirm } from '../staff/dialog.js';
import { caller, send, toRequest } from './till.js';
import { t } from './words.js';

/** @import { OrderJson } from '@api/order/v1/order_service_pb.js' */
/** @import { LostPaymentJson } from '@api/restore/v1/restore_service_pb.js' */
/** @import { Item } from './till.js' */

/** @param {{ lost: LostPaymentJson, items: Item[], quote: OrderJson, onClose: () => void }} props */
export function SellAgain({ lost, items, quote, onClose }) {
  const chosen = useStore(caller);
  const left = difference(lost.amount, quote.money);
  const isShort = nanos(left) < 0;
  const action = async () => {
    const customer = chosen ? { user: chosen.name } : { email: lost.buyerEmail, language: language.value };
    const request = { items: toRequest(items), customer, lostPayment: lost.name, expectedMoney: quote.money };
    navigate(inArea((await send('SellOrder', request)).name), { replace: true });
  };
  const sums = [[o.toPay, exactMoney(quote.money)], !isShort && [o.lostLeft, exactMoney(left)]];
  return html`
    <${Confirm} title=${o.byLostPayment(lost.number ?? '')} text=${isShort ? o.lostTooLittle : o.lostText} label=${o.sellAgain}
      disabled=${isShort} texts=${{ ...t.problems, ...o.problems }} ...${{ sums, action, onClose }}>
      <${CustomerField} value=${chosen ?? undefined} onChange=${caller.set} />
      ${!chosen && lost.buyerEmail && html`<p class="hint">${o.ticketsTo(lost.buyerEmail)}</p>`}
    <//>`;
}
