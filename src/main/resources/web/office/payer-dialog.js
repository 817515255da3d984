/** Gives a purchase another customer, if its buyer was named after the sale. */

import { html, useState } from '../shared/preact.js';
import { api, useRequestId } from '../staff/api.js';
import { Confirm } from '../staff/dialog.js';
import { CheckField } from '../staff/fields.js';
import { CustomerField } from './customer-field.js';
import { c } from './customer-words.js';

/** @import { CustomerRecordJson } from '@api/customer/v1/customer_service_pb.js' */
/** @import { DialogProps } from './booking-dialogs.js' */

/** @param {DialogProps} props */
export function PayerDialog({ booking: { name }, buyer: { email } = {}, onDone, onClose }) {
  const [customer, setCustomer] = useState(/** @type {CustomerRecordJson | undefined} */ (undefined));
  const [replaceCodes, setReplaceCodes] = useState(Boolean(email));
  const once = useRequestId();
  const action = async () => {
    await once({ name, customer: customer?.name, replaceCustomer: true, replaceCodes }, (request) =>
      api('order.CounterOrderService', 'UpdatePurchase', request),
    );
    onDone(c.replaced);
  };
  return html`
    <${Confirm} title=${c.replace} text=${c.replaceText} label=${c.replace} disabled=${!customer} ...${{ action, onClose }}>
      <${CustomerField} value=${customer} onChange=${setCustomer} required />
      ${email && html`<${CheckField} label=${c.newCodes} hint=${c.newCodesHint(email)} value=${replaceCodes} onChange=${setReplaceCodes} />`}
    <//>`;
}
