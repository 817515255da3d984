/** Turns rows and blocks into a list of seats with positions, which the node reads like any file. */

/**
 * @typedef {object} Rows
 * @property {string} section
 * @property {string} rows such as "A-F", "1-12" or "A-H, J-M"
 * @property {string} seats of one row, with a plus for each aisle: "4+10+4"
 * @property {string} category
 * @property {boolean} [isBeside] to the right of the rows before, instead of behind them
 */

const PITCH = 30;
const ROW_DEPTH = 36;
const SECTION_GAP = 50;
const MAX_ROWS = 200;
const MAX_SEATS_IN_ROW = 500;
export const MAX_SEATS = 20_000;

/**
 * @param {string} text
 * @returns {string[] | undefined}
 */
export function rowNames(text) {
  /** @type {(from: number, to: number) => number[]} */
  const range = (from, to) =>
    Array.from({ length: Math.min(MAX_ROWS + 1, Math.abs(to - from) + 1) }, (_, i) => from + i * Math.sign(to - from));
  const names = text.split(/[,;]/).flatMap((part) => {
    const [from, to, ...rest] = part.split(/[-–]|\.\.| to | bis /).map((end) => end.trim());
    if (to === undefined) return from ? [from] : [];
    if (rest.length > 0) return [''];
    if (/^\d+ \d+$/.test(`${from} ${to}`)) return range(Number(from), Number(to)).map(String);
    // AA-EE are the rows AA, BB and so on.
    if (!/^([a-z])\1* ([a-z])\2*$/i.test(`${from} ${to}`) || from.length !== to.length) return [''];
    const [first, last] = [from, to].map((end) => end.toUpperCase().charCodeAt(0));
    return range(first, last).map((code) => String.fromCharCode(code).repeat(from.length));
  });
  return names.length > 0 && names.length <= MAX_ROWS && !names.includes('') ? names : undefined;
}

/**
 * @param {string} text
 * @returns {number[] | undefined} the seats of each block
 */
export function blockSizes(text) {
  if (!/^\s*\d+(\s*[+|]\s*\d+)*\s*$/.test(text)) return undefined;
  const sizes = text.split(/[+|]/).map(Number);
  return !sizes.includes(0) && total(sizes) <= MAX_SEATS_IN_ROW ? sizes : undefined;
}

/** @param {number[]} values */
const total = (values) => values.reduce((sum, value) => sum + value, 0);

/** @param {Rows[]} parts */
export const seatCount = (parts) =>
  total(parts.map(({ rows, seats }) => (rowNames(rows)?.length ?? 0) * total(blockSizes(seats) ?? [])));

/**
 * Everything is centred before the stage. A row that goes on in the rows beside it goes on counting.
 *
 * @param {Rows[]} parts
 * @param {boolean} countsFromRight as the audience sees it
 */
export function seatList(parts, countsFromRight) {
  /** @type {Rows[][]} */
  const bands = [];
  for (const part of parts) {
    if (part.isBeside && bands.length > 0) bands[bands.length - 1].push(part);
    else bands.push([part]);
  }
  const lines = [['Section', 'Row', 'Seat', 'Category', 'X', 'Y']];
  let top = 0;
  for (const [i, band] of bands.entries()) {
    if (i > 0 && band[0].section !== bands[i - 1][0].section) top += SECTION_GAP;
    const blocks = band.flatMap((part) => (blockSizes(part.seats) ?? []).map((size) => ({ ...part, size })));
    let x = (-PITCH * (total(blocks.map(({ size }) => size + 1)) - 2)) / 2;
    const counts = new Map();
    for (const { section, rows, category, size } of countsFromRight ? blocks.toReversed() : blocks) {
      for (const [depth, row] of (rowNames(rows) ?? []).entries()) {
        const before = counts.get(`${section}\n${row}`) ?? 0;
        counts.set(`${section}\n${row}`, before + size);
        for (let n = 0; n < size; n++) {
          const across = (x + n * PITCH) * (countsFromRight ? -1 : 1);
          lines.push([section, row, String(before + n + 1), category, String(across), String(top + depth * ROW_DEPTH)]);
        }
      }
      x += (size + 1) * PITCH;
    }
    top += ROW_DEPTH * Math.max(...band.map(({ rows }) => rowNames(rows)?.length ?? 0));
  }
  return lines.map((line) => line.map((cell) => `"${cell.replaceAll('"', '""')}"`).join(',')).join('\n');
}
