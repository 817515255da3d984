package dev.usher;

import java.lang.management.ManagementFactory;
import java.time.Duration;

/** Lifts time limits in a JVM that can stop at breakpoints. */
public final class Debugger {
  private static final boolean IS_ENABLED =
      ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
          .anyMatch(argument -> argument.contains("jdwp"));

  private Debugger() {}

  public static Duration extend(Duration limit) {
    return IS_ENABLED ? Duration.ofDays(1) : limit;
  }
}
