/** Shows the page of an address in `pages.json`. */
import { findPage, Lazy } from '../shared/page-loader.js';
import { Title } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { isSiteCheckout, LINK_PAGE, siteCheckout } from '../shared/site-checkout.js';
import { useStore } from '../shared/store.js';
import { w } from '../shared/words.js';
import { SiteCheckoutStep } from './site-return.js';

/** A site's buyer only pays here, and reads the house's legal texts. The site shows the rest. */
const FOR_SITE_BUYERS = /^(site-checkout-page|checkout-page|basket-page|order-page|house-pages|withdrawal-page)\.js$/;

export const NotFound = () => html`
  <div class="narrow notice">
    <${Title}>${w.notFound}<//>
    <p>${w.notFoundText}</p>
    <p class="actions"><a class="button primary" href="/">${w.seeWhatIsOn}</a></p>
  </div>`;

/** @param {{ address: string }} props */
export function Page({ address }) {
  const page = findPage(address);
  const checkout = useStore(siteCheckout);
  if (isSiteCheckout && address !== LINK_PAGE) {
    // Without a checkout, the visitor gets the ordinary shop.
    if (!checkout) location.reload();
    if (!checkout || checkout.isOver || checkout.isLeaving || !FOR_SITE_BUYERS.test(page?.module ?? ''))
      return html`<${SiteCheckoutStep} />`;
  }
  return page ? html`<${Lazy} ...${page} />` : html`<${NotFound} />`;
}
