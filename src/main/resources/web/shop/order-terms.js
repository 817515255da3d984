/** What a buyer must be told above every button that orders. */
import { html } from '../shared/preact.js';
import { site } from '../shared/site.js';
import { t } from './checkout-words.js';

/**
 * The links open a new tab, because leaving the page would lose the typed card.
 *
 * @param {{ isPaid: boolean, returns?: string }} props `returns` is the house's own rule
 */
export function OrderTerms({ isPaid, returns }) {
  const { texts = [] } = site.house;
  return html`
    <div class="conditions hint">
      <p>${isPaid && t.noWithdrawal} ${returns}</p>
      <p>
        ${texts.includes('terms') && html`${t.accept} <a href="/terms" target="_blank">${t.terms}</a>. `}
        ${texts.includes('privacy_policy') && html`<a href="/privacy" target="_blank">${t.privacy}</a>`}
      </p>
    </div>`;
}
