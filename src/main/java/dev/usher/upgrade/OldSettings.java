package dev.usher.upgrade;

import com.typesafe.config.Config;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Settings of earlier releases that have another name or no effect. */
public final class OldSettings {
  private static final List<Map.Entry<String, String>> RENAMED =
      List.of(
          Map.entry("usher.log.hang-limit", "usher.log.disk-timeout"),
          Map.entry("usher.booking.debt-grace", "usher.booking.settlement-grace"));

  private static final String NO_LEASES = "every linearizable read asks a majority";

  /** Each with the reason. */
  private static final List<Map.Entry<String, String>> IGNORED =
      List.of(
          Map.entry("usher.raft.lease", NO_LEASES),
          Map.entry("usher.raft.lease-drift-percent", NO_LEASES),
          Map.entry("usher.journal.plugin", "sagas and conversations are in the replicated log"));

  private OldSettings() {}

  /**
   * The settings under today's names. Today's name wins where it changes the default.
   *
   * @param settings resolved, with the defaults
   * @param warnings gets a sentence for each old setting
   */
  public static Config upgrade(Config settings, Config defaults, Consumer<String> warnings) {
    Config upgraded = settings;
    for (var names : RENAMED) {
      String old = names.getKey();
      if (settings.hasPath(old)) {
        warnings.accept(old + " is an old name: rename it to " + names.getValue());
        upgraded = upgraded.withoutPath(old);
        if (settings.getValue(names.getValue()).equals(defaults.getValue(names.getValue()))) {
          upgraded = upgraded.withValue(names.getValue(), settings.getValue(old));
        }
      }
    }
    for (var setting : IGNORED) {
      if (settings.hasPath(setting.getKey())) {
        warnings.accept(setting.getKey() + " has no effect: " + setting.getValue());
        upgraded = upgraded.withoutPath(setting.getKey());
      }
    }
    return upgraded;
  }
}
