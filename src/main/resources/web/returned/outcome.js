/** Says what became of a payment with PayPal, iDEAL or the like. Needs no session. */
import { loadConfig } from '../shared/config.js';
import { ownWords } from '../shared/own-words.js';
import { call } from '../shared/rpc.js';
import { w } from '../shared/words.js';
import { wayBack } from '../shop/way-back.js';

const FIRST_POLL_MS = 300;
const MAX_POLL_MS = 5_000;

const t = ownWords({
  en: {
    STATE_PAYING: ['We are waiting for your payment', 'This page continues by itself. Please do not pay again.'],
    STATE_PAID: ['Thank you, your payment has arrived', 'Your purchase is in the browser in which you began it.'],
    STATE_CANCELLING: ['Your purchase was not completed', 'If money was taken for it, all of it goes back to you.'],
    STATE_NOT_PAID: [
      'The payment was not completed',
      'We have received nothing; money that still arrives goes back to you. You can try again in the browser in which you began.',
    ],
    STATE_PAID_LATE: [
      'Your payment arrived too late',
      'Your order had ended, so nothing was bought. All of the money goes back to you.',
    ],
    byMail: 'We also send it to you by email.',
  },
  de: {
    STATE_PAYING: [
      'Wir warten auf Ihre Zahlung',
      'Diese Seite geht von selbst weiter. Bitte zahlen Sie nicht noch einmal.',
    ],
    STATE_PAID: [
      'Vielen Dank, Ihre Zahlung ist eingegangen',
      'Ihren Kauf finden Sie in dem Browser, in dem Sie ihn begonnen haben.',
    ],
    STATE_CANCELLING: [
      'Ihr Kauf wurde nicht abgeschlossen',
      'Falls dafür Geld abgebucht wurde, erhalten Sie es ganz zurück.',
    ],
    STATE_NOT_PAID: [
      'Die Zahlung wurde nicht abgeschlossen',
      'Wir haben nichts erhalten; Geld, das noch eingeht, bekommen Sie zurück. In dem Browser, in dem Sie begonnen haben, können Sie es noch einmal versuchen.',
    ],
    STATE_PAID_LATE: [
      'Ihre Zahlung kam zu spät an',
      'Ihre Bestellung war schon beendet, darum wurde nichts gekauft. Sie erhalten das ganze Geld zurück.',
    ],
    byMail: 'Wir schicken ihn Ihnen auch per E-Mail.',
  },
});

const element = (word = '') => /** @type {HTMLElement} */ (document.querySelector(`[data-word=${word}]`));

/** @param {string} purchase the name of a booking or an order */
export async function followOutcome(purchase) {
  const address = wayBack(purchase);
  Object.assign(element('toPurchase'), address ? { href: address } : { textContent: w.myTickets });
  const sendsMail = (await loadConfig().catch(() => ({}))).guestCheckout;
  let shown;
  for (let ms = FIRST_POLL_MS; ; ms = Math.min(1.5 * ms, MAX_POLL_MS)) {
    const outcome = await call('payment.PaymentService', 'GetPaymentOutcome', { purchase }).catch(Object);
    const { state, code, withoutMail } = outcome;
    if (code === 'not_found' || code === 'invalid_argument') return;
    if (address && (state === 'STATE_PAID' || state === 'STATE_NOT_PAID')) return location.replace(address);
    if (state in t && state !== shown) {
      const [title, text] = Reflect.get(t, state);
      element('returned').textContent = title;
      const isMailed = state === 'STATE_PAID' && sendsMail && !withoutMail;
      element('returnedText').textContent = isMailed ? `${text} ${t.byMail}` : text;
      shown = state;
    }
    // Money can still arrive for a purchase that is not paid.
    if (state === 'STATE_PAID' || state === 'STATE_PAID_LATE') return;
    await new Promise((resolve) => setTimeout(resolve, ms));
  }
}
