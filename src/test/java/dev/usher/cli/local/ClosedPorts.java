package dev.usher.cli.local;

import java.time.Duration;

/** Waits until the port of a server that has stopped is really closed. */
public final class ClosedPorts {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private ClosedPorts() {}

  /** A process that another test is starting inherits all listening sockets for a moment. */
  public static void await(int port) {
    long end = System.nanoTime() + LIMIT.toNanos();
    while (!FreePorts.isFree(port)) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("port " + port + " is still open");
      }
      Thread.yield();
    }
  }
}
