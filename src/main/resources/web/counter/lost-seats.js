/** Keeps a choice of seats in step with the live map. */
import { useLayoutEffect, useRef, useState } from '../shared/preact.js';

/** @import { Sale } from '../shared/sale.js' */
/** @import { Choice } from './seat-choice.js' */

/**
 * Asks for a new quote when somebody else takes a chosen seat, or gives it back. The best seats are then replaced, and
 * picked ones are refused. Returns the chosen seats that are not free.
 *
 * @param {Sale} sale
 * @param {Choice} choice
 * @param {boolean} isFixed the clerk is ending the sale, which may itself take the seats
 */
export function useLostSeats(sale, { seats, quote, error, reload }, isFixed) {
  const find = () => seats.filter((seat) => !sale.isFree(seat));
  const [, render] = useState('');
  useLayoutEffect(() => sale.subscribe(() => render(`${seats} ${find()}`)), [seats]);
  const lost = find();
  // The server may sell a blocked seat, so the same seats are asked about only once.
  const known = useRef('');
  useLayoutEffect(() => {
    if (isFixed || !(quote || error) || `${lost}` === known.current) return;
    known.current = `${lost}`;
    if (lost.length > 0 || error) reload();
  });
  return lost;
}
