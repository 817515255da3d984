/**
 * Reads the tables that people import, as CSV or xlsx, and asks where it would have to guess. Start
 * with {@link dev.usher.upload.table.ImportTable}:
 *
 * <pre>{@code
 * var code = TableColumn.required("code", "code, voucher code", "voucher");
 * var questions = new Questions(answers);
 * var table = ImportTable.read(file, List.of(code), questions).settled();
 * for (var line : table.lines()) { … table.text(line, code) … questions.ask(…) … }
 * questions.requireAnswers();
 * }</pre>
 *
 * <p>A file that cannot be read throws {@link dev.usher.text.InvalidTextException}, and open
 * questions {@link dev.usher.upload.table.Questions.OpenException}. Does no I/O. Users' files are
 * read in the reader's process, whose budget bounds memory and time.
 */
@NullMarked
package dev.usher.upload.table;

import org.jspecify.annotations.NullMarked;
