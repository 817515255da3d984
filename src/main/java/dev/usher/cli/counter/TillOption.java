package dev.usher.cli.counter;

import dev.usher.api.counter.v1.CounterServiceGrpc;
import dev.usher.api.counter.v1.ListShiftsRequest;
import dev.usher.api.counter.v1.Shift;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.command.CliException;
import dev.usher.cli.command.NameKind;
import dev.usher.text.Names;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;

/** {@code --till}, and the newest shift of that till. */
final class TillOption {
  private static final int MAX_ID_LENGTH = 63;

  @Option(
      names = "--till",
      paramLabel = "NAME",
      description = "The till to use (default: the only till, or the only one with an open shift).",
      order = 20)
  private Optional<String> till = Optional.empty();

  static String nameOf(String typed) {
    return "tills/" + Names.id(NameKind.TILL.withoutCollection(typed), MAX_ID_LENGTH);
  }

  /**
   * Empty if only the id was typed, so that the till keeps its name, and for what cannot be a name.
   */
  static String displayNameOf(String typed) {
    var name = NameKind.TILL.withoutCollection(typed);
    return nameOf(typed).equals("tills/" + name) || !name.matches("\\P{C}{1,100}") ? "" : name;
  }

  static String idOf(Shift shift) {
    return shift.getName().split("/", -1)[1];
  }

  /** The newest shift of every till. */
  static List<Shift> newest(UsherClient client) {
    var all = ListShiftsRequest.newBuilder().setParent("tills/-").build();
    return client.call(CounterServiceGrpc.getListShiftsMethod(), all).getShiftsList();
  }

  /** It may be closed: the cluster refuses new money for it, but answers a repeated request. */
  Shift shift(UsherClient client) {
    var all = newest(client);
    if (all.isEmpty()) {
      throw CliException.usage("no till has a shift; open one: usher shift open main --float 100");
    }
    var open = all.stream().filter(each -> each.getState() != Shift.State.STATE_CLOSED).toList();
    var matching =
        till.map(TillOption::nameOf)
            .map(
                name -> all.stream().filter(each -> each.getName().startsWith(name + "/")).toList())
            .orElse(open.isEmpty() ? all : open);
    if (matching.size() != 1) {
      till.ifPresent(NameKind.TILL::refuseOthers);
      var tills = all.stream().map(TillOption::idOf).collect(Collectors.joining(", "));
      throw CliException.usage("give --till with one of: " + tills);
    }
    return matching.getFirst();
  }
}
