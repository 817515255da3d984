/** As in CsvSheetWriter: a spreadsheet would run what follows as a formula. */
const FORMULA = /(^|[,;\n])(?=(?:[^\S\n]|")*[=+\-@＝＋－＠])/g;

/** As in CsvSheetWriter: a spreadsheet would drop this text's leading zeros, or round it. */
const NUMBER = /^(?=0\d+$|\d{12,}$)/;

/** CSV that Excel in this language opens by a double click. @type {(rows: string[][], locale: string) => string} */
export function toCsv(rows, locale) {
  const delimiter = (1.5).toLocaleString(locale).includes(',') ? ';' : ',';
  const guarded = (text = '') =>
    text
      .replace(/[^\S\n]/g, ' ')
      .replace(FORMULA, "$1'")
      .replace(NUMBER, "'");
  const cell = (text = '') => `"${guarded(text).replaceAll('"', '""')}"`;
  return `\uFEFF${rows.map((row) => `${row.map(cell).join(delimiter)}\r\n`).join('')}`;
}
