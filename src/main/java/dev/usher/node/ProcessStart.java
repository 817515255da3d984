package dev.usher.node;

import java.util.Objects;
import java.util.concurrent.CompletionException;

/** Ends a server process whose start has failed, so that systemd or Kubernetes starts it again. */
public final class ProcessStart {
  private ProcessStart() {}

  /**
   * Runs {@code start}. If it throws anything, prints the cause as the last line and halts with
   * {@link Node#EXIT_FAILED}: threads that have started would keep the process alive. Pekko throws
   * checked exceptions that Java does not declare.
   *
   * @param process begins that line, for example {@code usher node}
   */
  public static void runOrExit(String process, Runnable start) {
    try {
      start.run();
    } catch (Throwable failure) {
      try {
        if (!(failure instanceof RuntimeException)) {
          failure.printStackTrace(System.err);
        }
        System.err.println(process + ": " + message(failure));
      } finally {
        Runtime.getRuntime().halt(Node.EXIT_FAILED);
      }
    }
  }

  /** Usher words its own exceptions for the operator. Any other failure needs its type. */
  static String message(Throwable failure) {
    Throwable cause = failure;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause instanceof Error || !(failure instanceof RuntimeException)
        ? cause.toString()
        : Objects.requireNonNullElse(cause.getMessage(), cause.toString());
  }
}
