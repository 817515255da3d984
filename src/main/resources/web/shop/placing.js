/**
 * Sends an order until the server has taken or refused it, also after a reload. The order's page goes on from there.
 *
 *   const placing = usePlacing(refreshReservations);
 *   placing.place({ items, expectedMoney, wayToPay: 'ideal' });
 */
import { newRequestId } from '../shared/ids.js';
import { useLayoutEffect, useRef, useState } from '../shared/preact.js';
import { navigate } from '../shared/router.js';
import { call } from '../shared/rpc.js';
import { requireUser, SessionDeclined, user } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { changeExtras } from './extras.js';
import { isOutcome, ONE_ATTEMPT, resendMs } from './purchase.js';

/** @import { CreateOrderRequestJson } from '@api/order/v1/order_service_pb.js' */

/**
 * @typedef {object} PlacingState
 * @property {{ request: CreateOrderRequestJson, buyer?: string, timeMs: number }} [sent] its outcome is not known
 * @property {boolean} [isResumed] it is from an earlier visit of this page
 * @property {Error} [obstacle] why it got no answer
 * @property {Error} [refusal] of the last order
 *
 * @typedef {ReturnType<typeof usePlacing>} Placing
 */

/** Nobody expects to be charged for a click that is older. */
const RESUME_MS = 15 * 60_000;

/**
 * @param {() => Promise<unknown>} [refresh] reads the holds again before a refusal is shown; never fails
 * @param {string} [billLink] the token of a bill, which needs no session
 */
export function usePlacing(refresh, billLink) {
  const [key] = useState(`usher.placing.${location.pathname}`);
  const [state, setState] = useState(() => {
    const sent = JSON.parse(tabStorage.getItem(key) ?? 'null');
    return /** @type {PlacingState} */ (sent?.timeMs > Date.now() - RESUME_MS ? { sent, isResumed: true } : {});
  });
  const { sent } = state;
  /** @param {Error} [refusal] */
  const end = async (refusal) => {
    tabStorage.removeItem(key);
    await refresh?.();
    setState({ refusal });
  };
  useLayoutEffect(() => {
    let isShown = true;
    const send = async () => {
      if (!sent || !isShown) return;
      try {
        if (!billLink) await requireUser();
        // Under another user the same request would be a second order.
        if (!billLink && user.value?.name !== sent.buyer) return await end();
        const { name, link, parts } = await call('order.OrderService', 'CreateOrder', sent.request, {
          ...ONE_ATTEMPT,
          link: billLink,
        });
        tabStorage.removeItem(key);
        if (parts) changeExtras({ order: name });
        if (billLink) tabStorage.setItem(`usher.bill.${name}`, location.pathname + location.hash);
        // The bill does not give a link the way to a payment, so the tab that has begun it keeps that.
        if (billLink && link) tabStorage.setItem(`usher.payment.${name}`, link);
        // No link reveals an address, so only this tab can show the payer a typo.
        if (sent.request.email) tabStorage.setItem(`usher.payer.${name}`, sent.request.email);
        // An account's link would outlive its session in the history.
        if (isShown) navigate(((billLink || user.value?.guest) && link) || `/${name}`, { replace: true });
      } catch (failure) {
        const error = /** @type {Error} */ (failure);
        if (!isShown) return;
        if (isOutcome(error)) return end(error);
        setState((before) => ({ ...before, obstacle: error }));
        if (!(error instanceof SessionDeclined)) setTimeout(send, resendMs(error));
      }
    };
    send();
    return () => {
      isShown = false;
    };
  }, [sent]);
  return {
    ...state,
    refresh,
    /** @param {CreateOrderRequestJson} order */
    place(order) {
      const request = { ...order, requestId: newRequestId(), interactive: true };
      const next = { request, buyer: user.value?.name, timeMs: Date.now() };
      tabStorage.setItem(key, JSON.stringify(next));
      setState({ sent: next });
    },
    forgetRefusal: () => setState({}),
    /** Holds cannot be paid twice. A gift can, so its buyer first sees whether the order has arrived. */
    async giveUp() {
      await end();
      if (sent?.request.items?.gifts) navigate('/orders');
    },
  };
}

/**
 * While an order is on its way, the page keeps the holds as they were before it locked and booked them.
 *
 * @type {<Value>(value: Value, placing: PlacingState) => Value}
 */
export const useBeforeOrder = (value, { sent }) => {
  const before = useRef(value);
  if (!sent) before.current = value;
  return before.current;
};
