package dev.usher.house.people;

import dev.usher.api.policy.v1.Policy;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.house.model.Expect;
import dev.usher.house.world.EventLoop;
import dev.usher.house.world.HouseNode;
import dev.usher.house.world.OrderStep;
import dev.usher.house.world.SimulatedCluster;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.house.world.SimulatedReceiver;
import dev.usher.house.world.SimulatedRelay;
import dev.usher.house.world.SimulatedTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** What goes wrong in a simulation. Each seed has its own choice of faults, and its own pace. */
public final class HouseFaults {
  /** By the names that {@code --without} and {@code --plenty} take. */
  public enum Kind {
    /** Of one node, the leader of a group, or all nodes. */
    CRASH,
    /** Of a node in the middle of a call, or of its background work. */
    STEP,
    PAUSE,
    PARTITION,
    ELECTION,
    LAG,
    CLOCK,
    PROVIDER,
    RELAY,
    RECEIVER,
    /** The target of the continuous copy fails. */
    TARGET,
    /** All disks are lost. The operator restores the copy, and opens the cluster. */
    RESTORE,
    /** A crowd comes for one show. */
    CROWD;

    public String option() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Those of the sandbox, each as its {@code name} and the {@code millis} that fit it. */
  private static final SortedMap<String, Integer> PROVIDER_FAULTS =
      new TreeMap<>(
          Map.ofEntries(
              Map.entry("timeout-before", 12_000),
              Map.entry("timeout-after", 12_000),
              Map.entry("error-500-once", 0),
              Map.entry("error-500-kept", 0),
              Map.entry("slow", 3_000),
              Map.entry("down", 0),
              Map.entry("rate-limit", 1_000),
              Map.entry("search-stale", 20_000),
              Map.entry("refund-fails", 5_000),
              Map.entry("refund-pending", 15_000),
              Map.entry("refund-too-old", 0),
              Map.entry("low-balance", 2_000),
              Map.entry("low-balance-error", 0),
              Map.entry("webhook-lost", 0)));

  /** The last words of the steps at which a node can crash. */
  private static final List<String> STEPS =
      List.of(
          "a commit",
          "a mail",
          "a webhook",
          "the provider's authorize",
          "the provider's capture",
          "the provider's cancel",
          "the provider's refund",
          "the provider's query");

  private static final int CRASHED_CALLS_PERCENT = 3;
  private static final int CRASHED_ORDERS_PERCENT = 20;

  private final SimulatedProcess process;
  private final EventLoop loop;
  private final SimulatedCluster cluster;
  private final List<Kind> kinds = new ArrayList<>();
  private final Map<Kind, Integer> dailyPercents = new EnumMap<>(Kind.class);
  private final Duration longestPause;
  private final Duration maxClockError;
  private boolean isOn;
  private Duration largestClockError = Duration.ZERO;

  /** The next node that reaches one of these steps crashes there. */
  private final Set<String> lastSteps = new HashSet<>();

  public HouseFaults(
      SimulatedProcess process, SimulatedCluster cluster, Set<Kind> without, Set<Kind> plenty) {
    this.process = process;
    this.loop = process.loop();
    this.cluster = cluster;
    for (var kind : Kind.values()) {
      int drawn = loop.random().nextInt(4);
      int share = without.contains(kind) ? 0 : plenty.contains(kind) ? 20 : drawn;
      if (kind == Kind.RESTORE || kind == Kind.CROWD) {
        dailyPercents.put(kind, share * (kind == Kind.RESTORE ? 15 : 8));
      } else {
        kinds.addAll(Collections.nCopies(share, kind));
      }
    }
    this.maxClockError = loop.chance(50) ? Duration.ofMinutes(10) : Duration.ofDays(1);
    cluster.whenANodeRestarts(this::replaySlowly);
    this.longestPause = loop.between(Duration.ofSeconds(3), Duration.ofSeconds(15));
  }

  /** The names under which the story counts the faults that have taken effect. */
  public static List<String> effects() {
    return Stream.of(
            Stream.of(
                "crash",
                "pause",
                "partition",
                "election",
                "lag",
                "slow replay",
                "a rush",
                "wrong clock",
                "start from a snapshot",
                "the outcome of a commit is lost"),
            Stream.of(
                "provider loses an event",
                "provider resets a connection",
                "relay refuses an address"),
            Stream.concat(STEPS.stream(), Stream.of(OrderStep.values()))
                .flatMap(step -> Stream.of("crash before " + step, "crash after " + step)),
            PROVIDER_FAULTS.keySet().stream().map(name -> "provider " + name),
            Stream.of(SimulatedRelay.Trouble.values()).map(how -> "relay " + how),
            Stream.of(SimulatedTarget.Trouble.values()).map(how -> "target " + how),
            Stream.of(SimulatedReceiver.Trouble.values()).map(how -> "receiver " + how))
        .flatMap(names -> names)
        .toList();
  }

  /** Decides whether a restore or a crowd comes today. The season plays those two. */
  boolean comesToday(Kind kind) {
    return loop.chance(dailyPercents.get(kind));
  }

  private void replaySlowly(HouseNode node) {
    if (isOn && kinds.contains(Kind.LAG) && loop.chance(50)) {
      var time = loop.between(Duration.ofSeconds(1), Duration.ofSeconds(10));
      on(node, "slow replay", time, () -> node.lag(time));
    }
  }

  /** Blocks for that time. What the faults have begun may last some seconds longer. */
  void cause(Duration time) {
    isOn = !kinds.isEmpty();
    largestClockError = Duration.ZERO;
    for (long endMs = loop.millis() + time.toMillis(); loop.millis() < endMs; ) {
      process.sleep(loop.between(Duration.ZERO, longestPause));
      if (isOn) {
        cause(loop.anyOf(kinds));
      }
    }
    isOn = false;
    lastSteps.clear();
    cluster.provider().call("POST", "/usher/faults", "name=none");
    for (var node : cluster.nodes()) {
      node.process().crashAt(step -> false);
      node.process().setClockError(Duration.ZERO);
    }
  }

  /** Of any node, since the faults last began. */
  Duration largestClockError() {
    return largestClockError;
  }

  /** Any of the node's next few steps may be its last, so calls break at every one of theirs. */
  void beforeCall(HouseNode node, MethodPolicy method) {
    if (isOn
        && kinds.contains(Kind.STEP)
        && method.declared().getEffect() != Policy.Effect.EFFECT_READ
        && loop.chance(CRASHED_CALLS_PERCENT)) {
      var left = new AtomicInteger(1 + loop.random().nextInt(8));
      node.process().crashAt(step -> left.decrementAndGet() == 0 || lastSteps.remove(step));
    }
    if (isOn
        && kinds.contains(Kind.STEP)
        && method
            .method()
            .getName()
            .matches("(Create|Sell|Pay)Order|(Change|Decline)Subscription")) {
      if (loop.chance(CRASHED_ORDERS_PERCENT)) {
        crashAround(loop.anyOf(List.of(OrderStep.values())).toString());
      }
      if (!lastSteps.isEmpty()) {
        node.process().crashAt(lastSteps::remove);
      }
    }
  }

  /** Perhaps gives a fault of the sandbox to the next answer at a bank. */
  void maybeAtTheBank(String fault, int percent) {
    if (isOn && kinds.contains(Kind.PROVIDER) && loop.chance(percent)) {
      enable("name=" + fault + "&times=1");
    }
  }

  private void cause(Kind kind) {
    var node =
        loop.chance(50)
            ? cluster.anyLeader().orElse(cluster.nodes().getFirst())
            : loop.anyOf(cluster.nodes());
    var time = loop.between(Duration.ofMillis(200), Duration.ofSeconds(15));
    switch (kind) {
      case CRASH -> (loop.chance(10) ? cluster.nodes() : List.of(node)).forEach(this::crash);
      case STEP -> crashAround(loop.anyOf(STEPS));
      case PAUSE -> on(node, "pause", time, () -> node.process().pause(time));
      case PARTITION -> on(node, "partition", time, () -> node.cutOff(time));
      case ELECTION -> on(node, "election", Duration.ZERO, cluster::deposeAnyLeader);
      case LAG -> on(node, "lag", time, () -> node.lag(time));
      case CLOCK -> {
        var error = loop.between(maxClockError.negated(), maxClockError);
        cluster.nodes().forEach(each -> each.process().setClockError(Duration.ZERO));
        largestClockError = Collections.max(List.of(largestClockError, error.abs()));
        on(node, "wrong clock", error, () -> node.process().setClockError(error));
      }
      case TARGET -> failTarget(loop.millis() + time.toMillis());
      case RESTORE, CROWD -> throw new IllegalArgumentException("the season plays " + kind);
      case PROVIDER -> failProvider(time);
      case RELAY ->
          cluster.relay().fail(loop.anyOf(List.of(SimulatedRelay.Trouble.values())), time);
      case RECEIVER ->
          cluster.receiver().fail(loop.anyOf(List.of(SimulatedReceiver.Trouble.values())), time);
    }
  }

  void failTarget(long untilMs) {
    var how = loop.anyOf(List.of(SimulatedTarget.Trouble.values()));
    loop.story().tell("FAULT", "the copy's target: " + how);
    cluster.target().orElseThrow().fail(how, untilMs);
  }

  private void crashAround(String step) {
    lastSteps.add((loop.chance(50) ? "before " : "after ") + step);
    cluster.nodes().forEach(node -> node.process().crashAt(lastSteps::remove));
  }

  private void crash(HouseNode node) {
    if (loop.chance(50)) {
      node.takeSnapshots();
    }
    node.process().crash();
  }

  private void on(HouseNode node, String fault, Duration time, Runnable action) {
    if (node.process().isAlive()) {
      loop.story()
          .tell(
              "FAULT",
              fault + " at " + node.id() + (time.isZero() ? "" : ": " + time.toMillis() + " ms"));
      loop.story().count("fault: " + fault);
      action.run();
    }
  }

  private void failProvider(Duration time) {
    if (loop.chance(15)) {
      loop.story().tell("FAULT", "the provider resets connections: " + time.toMillis() + " ms");
      cluster.provider().resetConnections(time);
      return;
    }
    do {
      var name = loop.anyOf(List.copyOf(PROVIDER_FAULTS.keySet()));
      var operations =
          loop.anyOf(List.of("", "", "authorize", "capture", "cancel", "refund", "query"));
      enable(
          "name=%s&on=%s&times=%d&millis=%d"
              .formatted(
                  name, operations, 1 + loop.random().nextInt(6), PROVIDER_FAULTS.get(name)));
    } while (loop.chance(40));
  }

  private void enable(String form) {
    loop.story().tell("FAULT", "provider " + form);
    Expect.that(
        cluster.provider().call("POST", "/usher/faults", form).isPresent(),
        "the sandbox refuses the fault %s",
        form);
  }
}
