/** Shows the page of an address in `pages.json`. */
import { findPage, Lazy } from '../shared/page-loader.js';
import { Title } from '../shared/parts.js';
import { html } from '../shared/preact.js';
import { w } from '../shared/words.js';

export const NotFound = () => html`
  <div class="narrow notice">
    <${Title}>${w.notFound}<//>
    <p>${w.notFoundText}</p>
    <p class="actions"><a class="button primary" href="/">${w.seeWhatIsOn}</a></p>
  </div>`;

/** @param {{ address: string }} props */
export function Page({ address }) {
  const page = findPage(address);
  return page ? html`<${Lazy} ...${page} />` : html`<${NotFound} />`;
}

/** Stands in for a page that has nothing more to offer to a site's buyer. */
export const SiteCheckoutStep = () => html`<${Lazy} module="site-checkout-page.js" component="NextStep" />`;
