/**
 * A hold and the payment for it. The hold, as the server reports it, says what became of seats and money. This tab
 * adds only its own order, which it keeps until the server has decided it, in order to send it again.
 *
 *   const purchase = new Purchase('events/hamlet/holds/…');
 *   const { hold, isOrdering, refusal } = useStore(purchase);
 *   purchase.pay({ providerPaymentMethod: 'pm_…' });
 *   purchase.close();
 */
import { isUnfinished, statusOf } from '../shared/booking-status.js';
import { newRequestId } from '../shared/ids.js';
import { load } from '../shared/load.js';
import { CallError, call } from '../shared/rpc.js';
import { SessionDeclined, withSession } from '../shared/session.js';
import { tabStorage } from '../shared/storage.js';
import { Store } from '../shared/store.js';
import { cancelPayment, eventOf, readHold, releaseHold, timeLeftMs } from './holds.js';

/** @import { BookingJson, CreateBookingRequestJson, HoldJson, Hold_RefusalJson } from '@api/booking/v1/booking_service_pb.js' */

/**
 * @typedef {Pick<CreateBookingRequestJson, 'paymentMethod' | 'providerPaymentMethod' | 'savePaymentMethod' | 'wayToPay'>} Method
 *
 * @typedef {object} PurchaseState
 * @property {HoldJson} [hold] unset until it is read, and while `error` is set
 * @property {Error} [error] why the hold cannot be read
 * @property {boolean} [isOrdering] this tab has an order whose outcome it does not know
 * @property {BookingJson} [answer] the last answer to that order
 * @property {Error} [obstacle] why that order got no answer; says nothing about its outcome
 * @property {Hold_RefusalJson} [refusal] the final refusal of this tab's last order
 */

const BUSY_POLL_MS = 1_500;
const IDLE_POLL_MS = 5_000;
/** Two tabs that repeat their orders stay below an account's limit of 60 payments a minute. */
const RESEND_MS = 3_000;
export const ONE_ATTEMPT = { timeoutMs: 20_000, attemptMs: 20_000, isOnce: true };

/** @param {unknown} error of an order that must be sent again */
export function resendMs(error) {
  if (!(error instanceof CallError)) return RESEND_MS;
  return error.isSilence ? 0 : Math.max(RESEND_MS, error.retryMs);
}

/** @param {unknown} error */
export const isOutcome = (error) =>
  error instanceof CallError && (error.metadata.final === 'true' || error.code === 'invalid_argument');

/** @extends {Store<PurchaseState>} */
export class Purchase extends Store {
  #name;
  #storageKey;
  /** @type {CreateBookingRequestJson | null} */
  #order;
  #isSending = false;
  #resendAtMs = 0;
  /**
   * Shown only with a hold that was read after it: another payment may have bought the seats.
   *
   * @type {Hold_RefusalJson | undefined}
   */
  #unshownRefusal;
  #reads = 0;
  #timer = 0;
  #closed = new AbortController();

  /** @param {string} name of the hold */
  constructor(name) {
    super({});
    this.#name = name;
    this.#storageKey = `usher.order.${name}`;
    this.#order = JSON.parse(tabStorage.getItem(this.#storageKey) ?? 'null');
    document.addEventListener('visibilitychange', () => document.hidden || this.refresh(), {
      signal: this.#closed.signal,
    });
    this.refresh();
  }

  close() {
    this.#closed.abort();
    clearTimeout(this.#timer);
  }

  /**
   * @param {Method} method empty for seats that are free of charge
   * @param {string} [expectedStartTime] the start that the page shows
   */
  pay(method, expectedStartTime) {
    if (this.#order) return;
    const order = {
      expectedTotal: this.value.hold?.total,
      expectedStartTime,
      requestId: newRequestId(),
      interactive: true,
      ...method,
    };
    this.#order = order;
    tabStorage.setItem(this.#storageKey, JSON.stringify(order));
    this.#update({ isOrdering: true, refusal: undefined });
    this.#send(order);
    this.#pollLater();
  }

  /**
   * Ends the unfinished payment and keeps the seats. If an order that the server does not show yet still succeeds,
   * the hold leads to its booking, and a second payment is refused.
   */
  async payAnotherWay() {
    const payment = this.value.hold?.booking ?? this.value.answer;
    if (payment) await cancelPayment(payment);
    this.#forgetOrder();
    await this.refresh();
  }

  /** Frees the seats. Returns what became of the hold, which may have been paid meanwhile. */
  async giveBack() {
    const hold = await releaseHold(this.#name);
    this.#forgetOrder();
    await this.refresh();
    return hold;
  }

  /** Reads the hold now, and again until it is booked or has ended. */
  async refresh() {
    if (this.#closed.signal.aborted) return;
    clearTimeout(this.#timer);
    const read = ++this.#reads;
    const isCurrent = () => read === this.#reads && !this.#closed.signal.aborted;
    try {
      const hold = await readHold(this.#name);
      if (isCurrent()) this.#show(hold);
    } catch (error) {
      if (isCurrent()) this.#showFailure(/** @type {Error} */ (error));
    }
  }

  /** @param {HoldJson} hold */
  #show(hold) {
    const isOver = hold.state === 'STATE_BOOKED' || hold.state === 'STATE_ENDED';
    const isPaying = hold.state === 'STATE_PAYING';
    const refusal = isPaying ? undefined : (this.#unshownRefusal ?? this.value.refusal);
    if (isOver) this.#forgetOrder();
    this.#unshownRefusal = undefined;
    const isOrdering = this.#order !== null;
    const { answer, obstacle } = isOrdering && !isPaying ? this.value : {};
    this.set({ hold, refusal, isOrdering, answer, obstacle });
    if (isOver) return;
    if (this.#order && !isPaying && Date.now() >= this.#resendAtMs) this.#send(this.#order);
    this.#pollLater();
  }

  /** @param {Error} error */
  #showFailure(error) {
    const isLasting = error instanceof SessionDeclined || (error instanceof CallError && error.code === 'not_found');
    if (isLasting || !this.value.hold) this.#update({ hold: undefined, error });
    else this.#update({ obstacle: error });
    if (!isLasting) this.#pollLater(error instanceof CallError ? error.retryMs : 0);
  }

  #pollLater(leastMs = 0) {
    const { hold } = this.value;
    const isBusy = this.#order || hold?.state === 'STATE_PAYING' || (hold && timeLeftMs(hold) < IDLE_POLL_MS);
    // In a rush the order may wait in line, and its answer comes no sooner for asking.
    const isInLine = this.#isSending && load.state === 'busy';
    clearTimeout(this.#timer);
    const pauseMs = isBusy && !isInLine ? BUSY_POLL_MS : IDLE_POLL_MS;
    this.#timer = setTimeout(() => this.refresh(), Math.max(leastMs, pauseMs));
  }

  /** @param {CreateBookingRequestJson} order */
  async #send(order) {
    if (this.#isSending) return;
    this.#isSending = true;
    let pauseMs = RESEND_MS;
    try {
      // One attempt only: the hold is read before each repetition.
      const request = { ...order, parent: eventOf({ name: this.#name }), hold: this.#name };
      const answer = await withSession(() => call('booking.BookingService', 'CreateBooking', request, ONE_ATTEMPT));
      if (order === this.#order) this.#answered(answer);
    } catch (error) {
      pauseMs = resendMs(error);
      if (order === this.#order) this.#failed(/** @type {Error} */ (error));
    }
    this.#isSending = false;
    this.#resendAtMs = order === this.#order ? Date.now() + pauseMs : 0;
    if (!(this.value.error instanceof SessionDeclined)) await this.refresh();
  }

  /** @param {BookingJson} answer */
  #answered(answer) {
    if (statusOf(answer) === 'STATUS_CANCELLED') this.#refused({ reason: 'PAYMENT_CANCELLED' });
    else this.#update({ answer, obstacle: undefined });
    if (!isUnfinished(answer)) this.#forgetOrder();
  }

  /** @param {Error} error */
  #failed(error) {
    if (isOutcome(error)) this.#refused(error);
    else if (error instanceof SessionDeclined) this.#showFailure(error);
    else this.#update({ obstacle: error });
  }

  /** @param {Hold_RefusalJson} refusal */
  #refused(refusal) {
    this.#unshownRefusal = refusal;
    this.#forgetOrder();
  }

  #forgetOrder() {
    this.#order = null;
    this.#resendAtMs = 0;
    tabStorage.removeItem(this.#storageKey);
  }

  /** @param {PurchaseState} change */
  #update(change) {
    this.set({ ...this.value, ...change });
  }
}
