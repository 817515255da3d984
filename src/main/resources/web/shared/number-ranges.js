/** Shortens the numbers of a row's seats. It needs no language, and so no browser. */

/** Two neighbours read better as "7 and 8". */
const SHORTEST_RANGE = 3;

/** @type {(before: string, after: string) => boolean} */
const follows = (before, after) => /^\d+$/.test(before) && /^\d+$/.test(after) && Number(after) === Number(before) + 1;

/** A range has every number between its ends, so 1, 3 and 5 stay three numbers. @param {string[]} numbers */
export function inRanges(numbers) {
  /** @type {string[][]} */
  const runs = [];
  for (const number of numbers.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true }))) {
    const run = runs.at(-1);
    if (run && follows(run[run.length - 1], number)) run.push(number);
    else runs.push([number]);
  }
  return runs.flatMap((run) => (run.length < SHORTEST_RANGE ? run : `${run[0]}–${run.at(-1)}`));
}
