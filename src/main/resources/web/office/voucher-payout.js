/** Pays out the balance of a voucher that was given instead of a refund. */
import { useTender } from '../counter/parts.js';
import { WithShift } from '../counter/shift.js';
import { t } from '../counter/words.js';
import { html } from '../shared/preact.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { TextField, useValues } from '../staff/fields.js';
import { exactMoney } from './amounts.js';
import { t as invoiceWords } from './invoice-words.js';
import { o } from './order-words.js';
import { VOUCHERS } from './voucher-parts.js';
import { v } from './voucher-words.js';

/** @import { ShiftJson } from '@api/counter/v1/counter_service_pb.js' */
/** @import { PayOutVoucherRequestJson } from '@api/order/v1/voucher_service_pb.js' */
/** @import { Content } from '../staff/layout.js' */
/** @import { Props } from './voucher-pages.js' */

/** @param {Props & { title: string, text: string, how: PayOutVoucherRequestJson, disabled?: boolean, children: Content }} props */
function Payout({ voucher: { name, balance }, how, onDone, ...dialog }) {
  const once = useRequestId();
  const action = async () => {
    await once({ ...how, name, expectedTotal: balance }, (request) => api(VOUCHERS, 'PayOutVoucher', request));
    onDone(t.paidOut);
  };
  return html`
    <${Confirm} ...${dialog} label=${t.payOut} action=${action} sums=${[[v.balance, exactMoney(balance)]]}
      texts=${{ ...o.problems, ...t.problems }} />`;
}

/** @param {Props} props */
export const TillPayoutDialog = (props) => html`
  <${WithShift} title=${t.payOut} onClose=${props.onClose}>${(/** @type {ShiftJson} */ shift) => html`<${AtTill} ...${props} shift=${shift} />`}<//>`;

/** @param {Props & { shift: ShiftJson }} props */
function AtTill({ shift, ...props }) {
  const { tender, isWrong, fields, choice } = useTender(props.voucher.balance, { shift, givesChange: false });
  return html`<${Payout} ...${props} title=${t.payOut} text=${v.payOutText} how=${{ tender }} disabled=${isWrong}>${fields}${choice}<//>`;
}

/** @param {Props} props */
export function TransferPayoutDialog(props) {
  const { values, field } = useValues({ reference: '' });
  return html`
    <${Payout} ...${props} title=${v.transfer} text=${v.transferText} how=${{ bankTransfer: values }}>
      <${TextField} label=${invoiceWords.reference} hint=${invoiceWords.referenceHint} maxlength="60" ...${field('reference')} />
    <//>`;
}
