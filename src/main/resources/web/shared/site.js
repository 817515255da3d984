/** What the node sends with the HTML of the shop, so that the first frame needs no call. */

/** @typedef {{ path: string, module?: string, component?: string }} PageRow */

/** @type {{ pages: PageRow[] }} */
export const site = { pages: [], ...JSON.parse(document.getElementById('site')?.textContent ?? '{}') };
