package dev.usher.house;

import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.house.model.ModelShow;
import dev.usher.house.people.HouseFaults;
import dev.usher.house.people.Reached;
import dev.usher.house.world.Excuse;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How often each method, action and fault has taken effect in a run of many seeds. */
final class HouseCoverage {
  /** With fewer seeds, a rare effect may be missing by chance. */
  static final int MIN_SEEDS = 100;

  /** Methods that people never call. A new method must be called, or be named here. */
  private static final Pattern LEFT_OUT =
      Pattern.compile(
          String.join(
              "|",
              // Raft, which has a simulator of its own.
              ".*ClusterService/.*",
              ".*Health/.*",
              // They need a beacon or a picture, which change nothing that the model knows.
              ".*/(RecordRound|SetEventPicture|SetHouseLogo)",

              // It drops mail.
              ".*/SkipMailBacklog"));

  /** Only a rare chain of crashes leads to it. */
  private static final String RARE = "ReleaseQuarantinedMail";

  private final SortedMap<String, Long> counts = new TreeMap<>();

  HouseCoverage() {
    MethodPolicy.all().stream()
        .map(MethodPolicy::name)
        .filter(LEFT_OUT.asMatchPredicate().negate())
        .filter(name -> !name.endsWith(RARE))
        .forEach(name -> expect("call: " + name));
    Stream.of(Reached.values()).forEach(effect -> expect(effect.toString()));
    Stream.of(ModelShow.Kind.values()).forEach(kind -> expect("change of a show: " + kind));
    HouseFaults.effects().forEach(fault -> expect("fault: " + fault));
    expect("copy: has a booking before its capture");
  }

  private void expect(String effect) {
    counts.put(effect, 0L);
  }

  void add(HouseRun run) {
    run.story().effects().forEach((effect, count) -> counts.merge(effect, count, Long::sum));
  }

  List<String> missing() {
    return counts.keySet().stream().filter(effect -> counts.get(effect) == 0).toList();
  }

  @Override
  public String toString() {
    var calls = counts.subMap("call: ", "call:!");
    var text =
        new StringBuilder(
            "%,10d  calls of %d methods%n"
                .formatted(
                    calls.values().stream().mapToLong(count -> count).sum(),
                    calls.values().stream().filter(count -> count > 0).count()));
    var idle =
        missing().stream()
            .filter(calls::containsKey)
            .map(call -> call.substring(call.lastIndexOf('/') + 1))
            .toList();
    if (!idle.isEmpty()) {
      text.append(
          "%,10d  methods never succeeded: %s%n".formatted(idle.size(), String.join(", ", idle)));
    }
    counts
        .tailMap("call:!")
        .forEach((effect, count) -> text.append("%,10d  %s%n".formatted(count, effect)));
    text.append("%nexcused:%n".formatted());
    for (var excuse : Excuse.values()) {
      text.append("%,10d  %s%n".formatted(counts.getOrDefault(excuse.name(), 0L), excuse));
    }
    return text.toString();
  }
}
