package dev.usher.cli.local;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Preconditions checked before any process is started. */
final class StartupCheck {
  /** A node preallocates its log; with less space it would fail soon after startup. */
  static final long MIN_FREE_BYTES_PER_PROCESS = 200L * 1024 * 1024;

  /** A command that ends with the port's number. Only Linux has ss. */
  private static final String FIND_LISTENER =
      "Linux".equals(System.getProperty("os.name")) ? "ss -ltnp sport = :" : "lsof -nP -i :";

  private StartupCheck() {}

  /**
   * Checks ports, directories and disk space.
   *
   * @throws LocalCluster.LocalClusterException on the first failed check
   */
  static void check(List<ProcessSpec> toStart) {
    checkPortsDistinct(toStart);
    for (ProcessSpec process : toStart) {
      for (ProcessSpec.Port port : process.ports()) {
        checkPortFree(process, port);
      }
      checkWritable(process.dataDir());
      checkWritable(process.runDir());
    }
    for (ProcessSpec process : toStart) {
      checkDiskSpace(process.dataDir(), toStart.size());
    }
  }

  private static void checkPortsDistinct(List<ProcessSpec> processes) {
    Map<String, String> owners = new HashMap<>();
    for (ProcessSpec process : processes) {
      for (ProcessSpec.Port port : process.ports()) {
        String mine = port.setting() + " of " + process.name();
        String other = owners.put(process.host() + ":" + port.number(), mine);
        if (other != null) {
          throw new LocalCluster.LocalClusterException(
              "port %d is used for both %s and %s; configure different ports"
                  .formatted(port.number(), other, mine));
        }
      }
    }
  }

  private static void checkPortFree(ProcessSpec process, ProcessSpec.Port port) {
    try {
      FreePorts.probe(new InetSocketAddress(process.host(), port.number()));
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException(
          ("cannot open port %d (%s of %s) on %s: %s. If another local cluster uses it, run"
                  + " `%s`, with any --conf and --dir of that cluster. To find the process:"
                  + " `%s%d`. Or change"
                  + " %s in %s")
              .formatted(
                  port.number(),
                  port.setting(),
                  process.name(),
                  process.host(),
                  e.getMessage(),
                  NextSteps.usher(Installation.current(), "nodes", "stop"),
                  FIND_LISTENER,
                  port.number(),
                  port.setting(),
                  process.config()),
          e);
    }
  }

  private static void checkWritable(Path dir) {
    try {
      Files.createDirectories(dir);
      Path probe = Files.createTempFile(dir, ".probe", null);
      Files.delete(probe);
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException(
          "cannot write to %s (%s); fix its permissions, or choose another directory"
              .formatted(dir, e),
          e);
    }
  }

  private static void checkDiskSpace(Path dir, int processes) {
    try {
      FileStore store = Files.getFileStore(dir);
      requireSpace(dir, store.getUsableSpace(), processes);
    } catch (IOException e) {
      throw new LocalCluster.LocalClusterException("cannot determine the free space of " + dir, e);
    }
  }

  static void requireSpace(Path dir, long freeBytes, int processes) {
    long needed = MIN_FREE_BYTES_PER_PROCESS * processes;
    if (freeBytes < needed) {
      throw new LocalCluster.LocalClusterException(
          "%s has %d MiB free but needs %d MiB; free some space, or choose another directory"
              .formatted(dir, freeBytes >> 20, needed >> 20));
    }
  }
}
