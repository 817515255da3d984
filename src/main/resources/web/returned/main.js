/**
 * The page to which a bank sends the buyer back. Its address says nothing reliable about the payment, so
 * it leads to the purchase, which does. In the checkout's frame it only waits to be replaced.
 */
import { ownWords } from '../shared/own-words.js';
import { siteName } from '../shared/site.js';
import { w, wordsLoaded } from '../shared/words.js';
import { listPurchases } from '../shop/holds.js';
import { followOutcome } from './outcome.js';

const t = ownWords({
  en: {
    returned: 'Back from your bank',
    returnedText: 'Your purchase goes on where you began it, and shows there whether the payment was made.',
    toPurchase: 'Go to your purchase',
  },
  de: {
    returned: 'Zurück von Ihrer Bank',
    returnedText: 'Ihr Kauf geht dort weiter, wo Sie ihn begonnen haben. Dort sehen Sie, ob die Zahlung gelungen ist.',
    toPurchase: 'Zu Ihrem Kauf',
  },
});

await wordsLoaded;
const isFramed = window.top !== window;

for (const element of document.querySelectorAll('[data-word]')) {
  const key = element.getAttribute('data-word') ?? '';
  element.textContent = Reflect.get(key in t ? t : w, key);
}
document.title = `${t.returned} · ${siteName()}`;
document.body.classList.toggle('framed', isFramed);

const query = new URLSearchParams(location.search);
const named = query.get('purchase');
if (named) followOutcome(named);
const payment = `payments/${query.get('payment_intent')}`;
// Buyers who began on the command line or on another device have no session here. They keep this page.
const purchases = isFramed || named ? [] : await listPurchases().catch(() => []);
const purchase = purchases.find((booking) => booking.payment === payment);
if (purchase) location.replace(`/${purchase.hold || purchase.name}`);
