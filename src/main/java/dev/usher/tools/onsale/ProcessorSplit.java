package dev.usher.tools.onsale;

import dev.usher.cli.command.CliException;
import dev.usher.cli.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Divides the processors between this process, which simulates the browsers, and the house: all
 * processes that this one has started. Needs Linux and {@code taskset}.
 */
record ProcessorSplit(List<Integer> house, List<Integer> browsers) {
  private static final Path STATUS = Path.of("/proc/self/status");
  private static final String ALLOWED = "Cpus_allowed_list:";

  static ProcessorSplit ofThisMachine(int houseProcessors) throws IOException {
    if (!Files.isReadable(STATUS)) {
      throw CliException.usage("--house-cpus needs Linux");
    }
    var line = Files.readAllLines(STATUS).stream().filter(each -> each.startsWith(ALLOWED));
    return of(line.findFirst().orElseThrow().substring(ALLOWED.length()).strip(), houseProcessors);
  }

  /**
   * @param allowed the processors' numbers as Linux lists them, such as {@code 0-3,6}
   */
  static ProcessorSplit of(String allowed, int houseProcessors) {
    var all = new ArrayList<Integer>();
    for (var range : allowed.split(",", -1)) {
      var ends = Stream.of(range.split("-", -1)).map(Integer::valueOf).toList();
      IntStream.rangeClosed(ends.getFirst(), ends.getLast()).forEach(all::add);
    }
    if (houseProcessors < 1 || houseProcessors >= all.size()) {
      throw CliException.usage(
          "--house-cpus must be at least 1, and leave the browsers one of this machine's "
              + all.size()
              + " processors");
    }
    return new ProcessorSplit(
        List.copyOf(all.subList(0, houseProcessors)),
        List.copyOf(all.subList(houseProcessors, all.size())));
  }

  /** Call it again after a process has been started. */
  void apply() throws IOException, InterruptedException {
    var self = ProcessHandle.current();
    for (var process : self.descendants().toList()) {
      pin(process, house);
    }
    pin(self, browsers);
  }

  private static void pin(ProcessHandle process, List<Integer> processors)
      throws IOException, InterruptedException {
    var list = String.join(",", processors.stream().map(String::valueOf).toList());
    var command =
        new ProcessBuilder(
                "taskset", "--all-tasks", "--cpu-list", "--pid", list, "" + process.pid())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    // The program fails if one of the threads ends meanwhile.
    for (int attempt = 1; command.start().waitFor() != 0 && process.isAlive(); attempt++) {
      if (attempt == 10) {
        throw new CliException(ExitCode.FAILED, "taskset cannot move process " + process.pid());
      }
    }
  }
}
