package dev.usher.tools.raftbench;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.usher.cli.term.Table;
import java.util.List;
import java.util.Locale;

/**
 * Cost of a command as the log grows.
 *
 * @param commandBytes size of a command
 * @param inFlight commands in flight
 */
record LogGrowthReport(int commandBytes, int inFlight, List<Row> rows) {
  private static final double MEBI = 1 << 20;

  /**
   * Measurements since the previous row; CPU, memory and disk are totals of all nodes.
   *
   * @param commands number of commands so far
   * @param residentBytes memory at the end
   * @param dataBytes disk usage at the end
   */
  record Row(
      long commands,
      double perSecond,
      double cpuMicrosPerCommand,
      long residentBytes,
      long dataBytes) {}

  LogGrowthReport {
    rows = List.copyOf(rows);
  }

  String text() {
    var table = Table.of("COMMANDS", "COMMANDS/S", "CPU S/1000", "MEMORY MIB", "DISK MIB");
    for (Row row : rows) {
      table.row(
          row.commands(),
          number(row.perSecond(), 0),
          number(row.cpuMicrosPerCommand() / 1e3, 3),
          number(row.residentBytes() / MEBI, 0),
          number(row.dataBytes() / MEBI, 0));
    }
    return table.render()
        + String.format(
            Locale.ROOT,
            "Commands of %d bytes, %d in flight. CPU, memory and disk are totals of three nodes.%n",
            commandBytes,
            inFlight);
  }

  String json() {
    var root = new ObjectMapper().createObjectNode();
    root.put("commandBytes", commandBytes).put("inFlight", inFlight);
    var growth = root.putArray("growth");
    for (Row row : rows) {
      growth
          .addObject()
          .put("commands", row.commands())
          .put("commandsPerSecond", row.perSecond())
          .put("cpuMicrosPerCommand", row.cpuMicrosPerCommand())
          .put("residentBytes", row.residentBytes())
          .put("dataBytes", row.dataBytes());
    }
    return root.toPrettyString();
  }

  private static String number(double value, int decimals) {
    return String.format(Locale.ROOT, "%." + decimals + "f", value);
  }
}
