/**
 * Finds free seats for a wish, from what the page knows. Only the server can promise them.
 *
 *   findSeats(sale, { count: 2, upTo: price, together: true })   // indexes of seats; [] if there are none
 */
import { WHEELCHAIR } from '../shared/plan.js';
import { nanos } from '../shared/words.js';

/**
 * @param wish count; upTo: the highest price of a seat; together: side by side in one row;
 *   accessible: one for a wheelchair, and the others beside it; near: a place on the plan `{ x, y }`, by
 *   default the stage; except: seats not to offer
 */
export function findSeats(sale, { count, upTo, together = true, accessible = false, near, except = [] }) {
  const { plan } = sale;
  const isAllowed = (seat) =>
    sale.isFree(seat) && !except.includes(seat) && (!upTo || nanos(sale.price(seat)) <= nanos(upTo));
  const goal = near ?? plan.stage;
  const distance = (seat) => Math.hypot(plan.x[seat] - goal.x, plan.y[seat] - goal.y);
  const runsOf = (isMeant) =>
    plan.blocks.flatMap((block) => freeRuns(block, (seat) => isAllowed(seat) && isMeant(seat)));
  if (accessible) {
    const hasPlace = (seats) => seats.some((seat) => plan.access[seat] === WHEELCHAIR);
    const find = (runs) => nearestWindow(runs, count, distance, plan.pitch, hasPlace);
    // Larger parties use ordinary seats beside those for companions.
    const found = find(runsOf((seat) => plan.access[seat]));
    return found.length > 0 ? found : find(runsOf(() => true));
  }
  const runs = runsOf((seat) => !plan.access[seat]);
  const found = nearestWindow(runs, count, distance, plan.pitch);
  return found.length > 0 || together ? found : scattered(runs, count, distance, plan.pitch);
}

/** Parts of a block without a taken seat in between. */
function freeRuns(block, isAllowed) {
  const runs = [[]];
  for (const seat of block) {
    if (isAllowed(seat)) runs.at(-1).push(seat);
    else if (runs.at(-1).length > 0) runs.push([]);
  }
  return runs.filter((run) => run.length > 0);
}

function nearestWindow(runs, count, distance, pitch, isAllowed = () => true) {
  let found = [];
  let least = Infinity;
  for (const run of runs) {
    const distances = run.map(distance);
    for (let from = 0; from + count <= run.length; from++) {
      // A single free seat beside the chosen ones is hard to sell: worth two rows.
      const leavesOne = from === 1 || run.length - from - count === 1;
      const cost = distances.slice(from, from + count).reduce((a, b) => a + b, 0) / count + (leavesOne ? 2 * pitch : 0);
      if (cost < least && isAllowed(run.slice(from, from + count))) {
        least = cost;
        found = run.slice(from, from + count);
      }
    }
  }
  return found;
}

/** In as few groups as possible: the largest that fits first. */
function scattered(runs, count, distance, pitch) {
  const free = runs.reduce((sum, run) => sum + run.length, 0);
  if (free < count) return [];
  const largest = Math.min(count - 1, Math.max(...runs.map((run) => run.length)));
  const group = nearestWindow(runs, largest, distance, pitch);
  const rest = runs.flatMap((run) => freeRuns(run, (seat) => !group.includes(seat)));
  const left = count - group.length;
  const more = nearestWindow(rest, left, distance, pitch);
  return [...group, ...(more.length > 0 || left === 0 ? more : scattered(rest, left, distance, pitch))];
}
