package dev.usher.tools.onsale;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.usher.cli.command.CliException;
import java.lang.management.ManagementFactory;

/**
 * The open files that a crowd may need in one process. The nodes and nginx inherit this process's
 * limit. A node needs no more than the browsers or nginx, which hold the other ends of its sockets.
 *
 * @param perVisitor sockets of a browser to the shop
 * @param payers buyers who can get seats
 */
record OpenFiles(int visitors, int perVisitor, int payers, boolean withNginx) {
  /** For jars, logs, event loops and the connections between the nodes. */
  private static final int OWN = 500;

  /** The shipped nginx has up to 1,024 calls and 1,120 idle connections, and 1,000 cached files. */
  private static final int OF_NGINX = 3_200;

  /** Java has raised it to the hard limit. */
  static long limitOfThisProcess() {
    return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean unix
        ? unix.getMaxFileDescriptorCount()
        : Long.MAX_VALUE;
  }

  long needed() {
    return (long) visitors * perVisitor + besideVisitors();
  }

  /**
   * A payer's browser also connects to the provider. At nginx a payer has a stream and a call
   * beyond its bounds, and one worker may get all visitors.
   */
  private long besideVisitors() {
    return OWN + (withNginx ? OF_NGINX + 2L * payers : payers);
  }

  /** Fails with advice if the crowd may need more than the limit. */
  void requireWithin(long limit) {
    if (needed() <= limit) {
      return;
    }
    long fitting = fittingVisitors(limit);
    throw CliException.usage(
        "%d visitors need up to %d open files, and a process may have %d; raise the limit (ulimit -n %2$d, as root)%s"
            .formatted(
                visitors,
                needed(),
                limit,
                fitting > 0 ? ", or let at most " + fitting + " come (--buyers, --lookers)" : ""));
  }

  /** A smaller crowd has no more payers than this one, and no more than it has visitors. */
  private long fittingVisitors(long limit) {
    int fitting = visitors;
    while (fitting > 0
        && new OpenFiles(fitting, perVisitor, Math.min(payers, fitting), withNginx).needed()
            > limit) {
      fitting--;
    }
    return fitting;
  }
}
