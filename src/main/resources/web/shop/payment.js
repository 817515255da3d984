/**
 * Pays for a hold. The order is kept in this tab until it ends, so that a reloaded page goes on with it
 * instead of paying a second time.
 */
import { newRequestId } from '../shared/ids.js';
import { call } from '../shared/rpc.js';
import { withSession } from '../shared/session.js';

const ASK_AGAIN_MS = 1_000;
const keyOf = (hold) => `usher.order.${hold.name}`;

/** The order that was begun for a hold, or null. */
export const openOrder = (hold) => JSON.parse(sessionStorage.getItem(keyOf(hold)) ?? 'null');

export function newOrder(hold, paymentMethod) {
  const order = {
    parent: hold.name.split('/holds/')[0],
    hold: hold.name,
    expectedTotal: hold.total,
    paymentMethod,
    requestId: newRequestId(),
    interactive: true,
  };
  sessionStorage.setItem(keyOf(hold), JSON.stringify(order));
  return order;
}

/**
 * Repeats the order until its outcome is known.
 *
 * @param onStep gets the booking while it is not: the buyer may have to authenticate at its nextActionUri
 * @return the booking; throws the refusal if nothing was bought
 */
export async function pay(order, onStep) {
  for (;;) {
    try {
      const booking = await withSession(() =>
        call('booking.BookingService', 'CreateBooking', order, { timeoutMs: 60_000, attemptMs: 20_000 }),
      );
      if (['STATE_CONFIRMED', 'STATE_COMMITTED', 'STATE_CANCELLED', 'STATE_PAYMENT_FAILED'].includes(booking.state)) {
        forget(order);
        return booking;
      }
      onStep(booking);
    } catch (error) {
      // Only a refusal says that nothing was bought. Whatever else happened is found out by asking again.
      if (error.code !== 'unavailable' && error.code !== 'deadline_exceeded') {
        forget(order);
        throw error;
      }
      onStep({ state: 'STATE_PAYMENT_UNKNOWN' });
    }
    await new Promise((resolve) => setTimeout(resolve, ASK_AGAIN_MS));
  }
}

const forget = (order) => sessionStorage.removeItem(keyOf({ name: order.hold }));
