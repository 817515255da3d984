/** Offers the address that the payer of a letter has typed, when a customer gets a first email address. */
import { html, useState } from '../shared/preact.js';
import { api, useRequestId } from '../staff/api.js';
import { CheckField } from '../staff/fields.js';
import { c } from './customer-words.js';

/** @import { CustomerFileJson } from '@api/customer/v1/customer_service_pb.js' */

/**
 * Staff can take that address as the customer's. If they type another one, the orders follow it unless they are
 * unticked. Call `correctOrders` before the customer's own address is saved.
 *
 * @param {CustomerFileJson | undefined} file
 * @param {string} typed
 * @param {(email: string) => void} onTake
 */
export function usePayersAddress(file, typed, onTake) {
  const { customer, merged = [], orders = [] } = file ?? {};
  const paid = orders.filter(
    ({ email, state }) =>
      email && state === 'STATE_CONFIRMED' && !customer?.email && !merged.some((each) => each.email === email),
  );
  const wanted = typed.trim().toLowerCase();
  const elsewhere = wanted ? paid.filter(({ email }) => email?.toLowerCase() !== wanted) : [];
  const [kept, setKept] = useState(/** @type {(string | undefined)[]} */ ([]));
  const once = useRequestId();
  const correctOrders = async () => {
    for (const { name } of elsewhere.filter((order) => !kept.includes(order.name))) {
      await once({ name, email: typed }, (request) => api('booking.BookingService', 'RedirectBooking', request));
    }
  };
  const offers = [...new Set(wanted ? [] : paid.map(({ email = '' }) => email))].map(
    (email) =>
      html`<div key=${email}><button type="button" class="link" onClick=${() => onTake(email)}>${c.takePayersAddress(email)}</button></div>`,
  );
  const ticks = elsewhere.map(
    ({ name, number = '', email = '' }) => html`
      <${CheckField} key=${name} label=${c.moveOrder(number)} hint=${c.moveOrderHint(email)} value=${!kept.includes(name)}
        onChange=${(/** @type {boolean} */ isOn) => setKept(isOn ? kept.filter((each) => each !== name) : [...kept, name])} />`,
  );
  return { fields: [...offers, ...ticks], correctOrders };
}
