/** Preact's own `useId` can repeat an id in a dialog whose content changes, so labels would lead to the wrong field. */

import { useState } from '../shared/preact.js';

let count = 0;

/** Returns an id for an element, which no other one of the page has. */
export const useElementId = () => useState(() => `e${++count}`)[0];
