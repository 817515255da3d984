/** Asks for the customer before a purchase that was sold to nobody is left with a debt. */

import { CustomerField } from '../office/customer-field.js';
import { html, useState } from '../shared/preact.js';
import { api, hasRole } from '../staff/api.js';
import { COUNTER_ORDERS } from './till.js';
import { t } from './words.js';

/** @import { BookingJson } from '@api/booking/v1/booking_service_pb.js' */
/** @import { CustomerRecordJson } from '@api/customer/v1/customer_service_pb.js' */

/**
 * Returns the field, if one is needed. Call `save` before the debt is made; it says whether it has named somebody.
 *
 * @param {(BookingJson | undefined)[]} members a booking or an order of each purchase
 * @param {boolean} leavesDebt
 */
export function usePayer(members, leavesDebt) {
  const [customer, setCustomer] = useState(/** @type {CustomerRecordJson | undefined} */ (undefined));
  const nameless = members.flatMap((each) => (each?.name && !each.user ? each.name : []));
  const isAsked = leavesDebt && nameless.length > 0 && hasRole('BOX_OFFICE');
  const save = async () => {
    if (!isAsked) return false;
    for (const name of nameless) await api(COUNTER_ORDERS, 'UpdatePurchase', { name, customer: customer?.name });
    return true;
  };
  return {
    save,
    field: isAsked && html`<${CustomerField} label=${t.whoPays} value=${customer} onChange=${setCustomer} required />`,
  };
}
