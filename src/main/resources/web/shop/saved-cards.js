/** The cards that an account has saved at the payment provider. */
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';

export async function listCards() {
  const { paymentMethods = [] } = await withSession(() => call('payment.PaymentService', 'ListPaymentMethods', {}));
  return paymentMethods;
}

/** @param {string} name */
export const removeCard = (name) => withSession(() => call('payment.PaymentService', 'DeletePaymentMethod', { name }));
