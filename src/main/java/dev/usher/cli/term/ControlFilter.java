package dev.usher.cli.term;

import dev.usher.text.Characters;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * Prints a space for every control character but tabs and line ends, so that no stored text can
 * move the cursor or change the terminal. Bytes that are written pass as they are.
 */
final class ControlFilter extends PrintStream {
  /**
   * Stand for Usher's own escape and carriage return until they are printed. Text from a node or a
   * file cannot contain them, because UTF-8 has no lone surrogates.
   */
  static final char ESCAPE = 0xDC1B;

  static final char RETURN = 0xDC0D;

  private ControlFilter(PrintStream to) {
    super(to, true, StandardCharsets.UTF_8);
  }

  static PrintStream around(PrintStream stream) {
    return stream instanceof ControlFilter ? stream : new ControlFilter(stream);
  }

  /** In a subclass, {@code println}, {@code printf} and {@code append} all call this. */
  @Override
  public void print(@Nullable String text) {
    var result = new StringBuilder();
    var all = String.valueOf(text);
    for (int i = 0; i < all.length(); ) {
      int c = all.codePointAt(i);
      if (c == ESCAPE || c == RETURN) {
        result.append((char) (c & 0xFF));
      } else {
        boolean isLayout = c == '\n' || c == '\t' || all.startsWith("\r\n", i);
        result.appendCodePoint(Characters.isControl(c) && !isLayout ? ' ' : c);
      }
      i += Character.charCount(c);
    }
    super.print(result.toString());
  }

  @Override
  public void print(@Nullable Object value) {
    print(String.valueOf(value));
  }
}
