package dev.usher.cli.term;

import java.io.BufferedReader;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Standard input and output in UTF-8. Files and pipes get plain text without colors. Control
 * characters in what is printed become spaces; {@link #escape} makes the sequences that pass.
 *
 * @param out results
 * @param err errors, prompts and progress
 * @param inputInteractive whether input comes from a terminal
 * @param outputInteractive whether {@code out} is a terminal
 * @param color whether {@code out} accepts escape sequences
 */
public record Terminal(
    PrintStream out,
    PrintStream err,
    BufferedReader in,
    boolean inputInteractive,
    boolean outputInteractive,
    boolean color) {

  public Terminal {
    out = ControlFilter.around(out);
    err = ControlFilter.around(err);
  }

  /**
   * The terminal of this process. {@code bin/usher} sets the system properties {@code usher.tty.in}
   * and {@code usher.tty.out}, because the JVM cannot check input and output separately. Respects
   * {@code NO_COLOR} and {@code TERM=dumb}.
   */
  public static Terminal ofProcess() {
    boolean input = Boolean.getBoolean("usher.tty.in");
    boolean output = Boolean.getBoolean("usher.tty.out");
    boolean plain =
        Optional.ofNullable(System.getenv("NO_COLOR")).filter(v -> !v.isEmpty()).isPresent()
            || "dumb".equals(System.getenv("TERM"));
    return new Terminal(
        utf8(FileDescriptor.out),
        utf8(FileDescriptor.err),
        new BufferedReader(
            new InputStreamReader(new FileInputStream(FileDescriptor.in), StandardCharsets.UTF_8)),
        input,
        output,
        output && !plain);
  }

  /** For a command that runs as a step of another, whose result must stand alone. */
  public Terminal withOutputOnErr() {
    return new Terminal(err, err, in, inputInteractive, outputInteractive, false);
  }

  private static PrintStream utf8(FileDescriptor descriptor) {
    return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /** The next line of input; empty at its end. */
  public Optional<String> readLine() {
    try {
      return Optional.ofNullable(in.readLine());
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read standard input", e);
    }
  }

  /** Prompts for a line; empty without a terminal or if nothing was typed. */
  public Optional<String> ask(String prompt) {
    if (!inputInteractive) {
      return Optional.empty();
    }
    err.print(prompt);
    err.flush();
    return readLine().map(String::strip).filter(line -> !line.isEmpty());
  }

  /** Asks a question whose default is no, as it is without a terminal. */
  public boolean confirm(String question) {
    return ask(question + " [y/N] ").filter(answer -> answer.matches("(?i)y|yes")).isPresent();
  }

  /** Prompts for a line without echo; empty without a terminal or if nothing was typed. */
  public Optional<String> askSecret(String prompt) {
    return Optional.ofNullable(System.console())
        .filter(console -> inputInteractive)
        .map(console -> console.readPassword("%s", prompt))
        .filter(typed -> typed.length > 0)
        .map(String::new);
  }

  /** The text in a style, or unchanged if colors are off. */
  public String styled(Style style, String text) {
    return color ? escape(style.code + "m") + text + escape("0m") : text;
  }

  /** A control sequence such as {@code 2K}, to be printed on {@link #out} or {@link #err}. */
  public static String escape(String sequence) {
    return ControlFilter.ESCAPE + "[" + sequence;
  }

  public enum Style {
    /** Headings. */
    STRONG("1"),
    /** Hints, booked seats. */
    FAINT("2"),
    /** Free seats, passed checks. */
    GOOD("32"),
    /** Held seats, running steps. */
    WAIT("33"),
    /** Errors, failed checks. */
    BAD("31");

    private final String code;

    Style(String code) {
      this.code = code;
    }
  }
}
