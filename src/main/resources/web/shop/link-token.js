import { useRef } from '../shared/preact.js';

/** The token of a mailed link, which stands after the `#`; empty without one. */
export function useLinkToken() {
  const token = useRef('');
  // The skip link changes the fragment too, and a reload needs the token.
  if (location.hash === '#main') history.replaceState(null, '', `#${token.current}`);
  token.current = location.hash.slice(1).replace(/[^\x21-\x7e]/g, '');
  return token.current;
}
