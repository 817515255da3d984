/**
 * The page to which a bank sends the buyer back. Its address says nothing reliable about the payment, so
 * it leads to the purchase, which does. In the checkout's frame it only waits to be replaced.
 */
import { siteName } from '../shared/site.js';
import { w, wordsLoaded } from '../shared/words.js';
import { listPurchases } from '../shop/holds.js';
import { followOutcome } from './outcome.js';

await wordsLoaded;
const isFramed = window.top !== window;

for (const element of document.querySelectorAll('[data-word]')) {
  element.textContent = Reflect.get(w, element.getAttribute('data-word') ?? '');
}
document.title = `${w.returned} · ${siteName()}`;
document.body.classList.toggle('framed', isFramed);

const query = new URLSearchParams(location.search);
const named = query.get('purchase');
if (named) followOutcome(named);
const payment = `payments/${query.get('payment_intent')}`;
// Buyers who began on the command line or on another device have no session here. They keep this page.
const purchases = isFramed || named ? [] : await listPurchases().catch(() => []);
const purchase = purchases.find((booking) => booking.payment === payment);
if (purchase) location.replace(`/${purchase.hold || purchase.name}`);
