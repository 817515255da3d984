/**
 * Loads the page of an address. `pages.json` lists them; the node reads it too, and sends it with the HTML. A page's
 * component gets the `:parts` of its path as properties.
 */
import { Note, Waiting } from './parts.js';
import { html, useErrorBoundary, useLayoutEffect, useState } from './preact.js';
import { site } from './site.js';
import { w } from './words.js';

/** @typedef {Record<string, unknown>} Module */

/** @type {Map<string, Module>} */
const loaded = new Map();
const main = /** @type {HTMLScriptElement} */ (document.querySelector('script[type=module]')).src;

/**
 * Also loads the modules of its row's `with`: the checkout must be able to show the tickets if its node dies at once.
 *
 * @param {string} file relative to `main.js`
 */
async function load(file) {
  const row = site.pages.find(({ module }) => module === file);
  const [module] = await Promise.all([import(new URL(row?.file ?? file, main).href), ...(row?.with ?? []).map(load)]);
  loaded.set(file, row?.file ? module.$modules[`shop/${file}`] : module);
}

/**
 * A component whose module is loaded when it is first shown.
 *
 * @param {{ module: string, component: string, props?: object, isQuiet?: boolean }} props a quiet one shows nothing while it loads
 */
export function Lazy({ module, component, props, isQuiet }) {
  const [outcome, setOutcome] = useState('');
  useLayoutEffect(() => {
    if (loaded.has(module)) return;
    load(module).then(
      () => setOutcome('loaded'),
      () => setOutcome('failed'),
    );
  }, [module]);
  // The rejection takes the error to the browser's console.
  const [fault] = useErrorBoundary((error) => Promise.reject(error));
  const Component = loaded.get(module)?.[component];
  if (Component && !fault) return html`<${Component} ...${props} />`;
  if (isQuiet && !fault && !outcome) return null;
  // A browser does not ask twice for a module that failed.
  const failure = html`
    <${Note} title=${fault ? w.pageFault.title : w.notLoaded}><button class="quiet" onClick=${() => location.reload()}>${w.tryAgain}</button><//>`;
  return html`<div class="narrow">${fault || outcome === 'failed' ? failure : html`<${Waiting} />`}</div>`;
}

/** @param {string} address */
export function findPage(address) {
  for (const row of site.pages) {
    const { path, module, component } = row;
    const match = path && new RegExp(`^${path.replace(/:(\w+)/g, '(?<$1>[\\w-]+)')}/?$`).exec(address);
    if (match && module && component) return { row, module, component, props: { ...match.groups } };
  }
  return undefined;
}

/**
 * Never fails: the page says so when it is shown.
 *
 * @param {string} address
 */
export async function loadPage(address) {
  const page = findPage(address);
  if (page) await load(page.module).catch(() => {});
}

/** Loads all pages, because the node that serves their files may be gone when they are needed. */
export function loadAhead() {
  for (const file of site.pages.flatMap(({ module }) => module ?? [])) load(file).catch(() => {});
}
