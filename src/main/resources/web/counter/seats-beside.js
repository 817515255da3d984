/** Finds seats for people who join a party. */

/** @import { Sale } from '../shared/sale.js' */

/** Two seats of a row that are this many pitches apart have an aisle between them. */
const AISLE = 1.5;
/** A seat in another row counts as this many pitches further away. */
const OTHER_ROW = 2;

/**
 * Returns free ordinary seats of a category, or else at the party's prices, as close to the party as possible. They are
 * next to each other if any row has room for that. There are fewer than `count` if no more are free.
 *
 * @type {(sale: Sale, party: number[], count: number, category?: string) => number[]}
 */
export function seatsBeside(sale, party, count, category) {
  const { seats, x, y, pitch, price } = sale.plan;
  /** @type {number[][]} */
  const rows = sale.plan.rows.map((/** @type {{ walk: number[] }} */ row) => row.walk);
  const gap = (one = 0, other = 0) => Math.hypot(x[one] - x[other], y[one] - y[other]) / pitch;
  const prices = new Set(party.map((own) => price[own]));
  const fits = (seat = 0) =>
    sale.isFree(seat) &&
    !party.includes(seat) &&
    !seats[seat].access &&
    (category ? seats[seat].category === category : prices.has(price[seat]));

  /** @type {{ seat: number, distance: number }[][]} */
  const stretches = [];
  for (const row of rows) {
    const penalty = row.some((seat) => party.includes(seat)) ? 0 : OTHER_ROW;
    for (const [i, seat] of row.entries()) {
      if (!fits(seat)) continue;
      if (i === 0 || !fits(row[i - 1]) || gap(row[i - 1], seat) >= AISLE) stretches.push([]);
      stretches.at(-1)?.push({ seat, distance: penalty + Math.min(...party.map((own) => gap(seat, own))) });
    }
  }

  let best = stretches
    .flat()
    .sort((one, other) => one.distance - other.distance)
    .slice(0, count);
  let least = Infinity;
  for (const stretch of stretches) {
    for (let from = 0; from + count <= stretch.length; from++) {
      const run = stretch.slice(from, from + count);
      const distance = run.reduce((all, each) => all + each.distance, 0);
      if (distance < least) [best, least] = [run, distance];
    }
  }
  return best.map(({ seat }) => seat);
}
