package dev.usher.cli.term;

import dev.usher.cli.term.Terminal.Style;
import java.io.PrintStream;

/**
 * Shows the steps of a long operation. On a terminal, the line of the current step is updated in
 * place. Otherwise each finished step is one line. Thread-safe.
 */
public final class ProgressDisplay {
  private static final String CLEAR_LINE = ControlFilter.RETURN + Terminal.escape("2K");

  private final Terminal terminal;
  private final PrintStream out;
  private final boolean live;
  private String step = "";

  public ProgressDisplay(Terminal terminal, PrintStream out) {
    this.terminal = terminal;
    this.out = ControlFilter.around(out);
    this.live = terminal.outputInteractive() && terminal.color();
  }

  /** Begins a step. */
  public synchronized void begin(String name) {
    step = name;
    redraw("");
  }

  /** Begins a step that takes so long that it is also announced without a terminal. */
  public synchronized void beginLong(String name) {
    if (!live) {
      println("… " + name);
    }
    begin(name);
  }

  /** Shows details of the current step; terminal only. */
  public synchronized void update(String details) {
    redraw("  " + details);
  }

  private void redraw(String details) {
    if (live) {
      out.print(CLEAR_LINE + terminal.styled(Style.WAIT, "… ") + step + details);
      out.flush();
    }
  }

  /** Ends the current step with its result. */
  public synchronized void done(String result) {
    end(Style.GOOD, "✓ ", result);
  }

  /** Ends the current step with an error. */
  public synchronized void failed(String error) {
    end(Style.BAD, "✗ ", error);
  }

  /** Prints a line without a check mark. */
  public synchronized void println(String line) {
    end(Style.STRONG, "", line);
  }

  private void end(Style style, String mark, String text) {
    out.println((live ? CLEAR_LINE : "") + terminal.styled(style, mark) + text);
    out.flush();
  }

  /** Removes the current step's line before other output. */
  public synchronized void clear() {
    if (live) {
      out.print(CLEAR_LINE);
      out.flush();
    }
  }
}
