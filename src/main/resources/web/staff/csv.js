/** As in CsvSheetWriter: a spreadsheet would run what follows as a formula. */
const FORMULA = /(^|[,;])(?=[\s"]*[=+\-@＝＋－＠])/g;

/** CSV that Excel in this language opens by a double click. @type {(rows: string[][], locale: string) => string} */
export function toCsv(rows, locale) {
  const delimiter = (1.5).toLocaleString(locale).includes(',') ? ';' : ',';
  const cell = (text = '') => `"${text.replace(/\s/g, ' ').replace(FORMULA, "$1'").replaceAll('"', '""')}"`;
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(delimiter)}\r\n`).join('')}`;
}
