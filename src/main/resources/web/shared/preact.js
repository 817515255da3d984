/** Preact, its hooks, and `html` for templates. A node serves `vendor/` from the libraries' jars (`WebLibraries`). */
// Every page loads this module before it does anything.
import './polyfills.js';
import './translator.js';
import htm from '../vendor/htm.js';
import { h } from '../vendor/preact.js';

export * from '../vendor/hooks.js';
export * from '../vendor/preact.js';

export const html = htm.bind(h);
