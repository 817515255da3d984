package dev.usher.sim;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The faults of a run, and rare events during which faults are interesting. */
enum FaultKind {
  CRASH("a node crashes"),
  CRASH_ALL("all nodes crash at once"),
  PAUSE("a node pauses"),
  ISOLATE("a node is cut off"),
  ISOLATE_LEADER("the leader is cut off"),
  /** Delayed responses make it believe that it still leads. */
  LATE_LEADER("the leader receives late, then cannot send"),
  SPLIT("the network splits in two"),
  ONE_WAY("a link fails one way"),
  HEAL_LINKS("all links are restored"),
  DISK_HANG("a disk hangs"),
  DISK_FULL("a disk is full"),
  SLOW_DISKS("all disks are slow"),
  /** By up to a day. At most one clock is wrong at a time. */
  CLOCK_JUMP("a wall clock jumps"),
  TRANSFER("leadership is transferred"),
  SNAPSHOT("a snapshot is taken"),
  DISK_FAIL("a disk fails"),
  MEMBERS("the members change"),
  DAMAGE("a log is damaged"),
  DAMAGE_MORE("the logs of several nodes are damaged"),
  DAMAGE_SNAPSHOT("a snapshot file is damaged"),
  WIPE("a disk is wiped"),
  EMPTY_FOUNDERS("most founders start with empty disks"),
  DISCONNECT("a connection is closed"),

  LOSS("a message is lost"),
  DUPLICATION("a message arrives twice"),
  STRAGGLER("a message takes twenty times its time"),
  DRIFT("a clock runs fast or slow"),
  /** {@link LagFaults} decides when it strikes. */
  LAG("a state machine lags"),
  /** {@link FounderFaults} decides when it strikes. */
  EMPTY_FOUNDER("a founder is emptied before all logs name its disk"),
  INSTALL("a snapshot is installed"),
  /** Without it, a run uses only a model of the write-ahead log. */
  TORN("a crash in the middle of a write, real log");

  /** Faults and features that src/test/tla leaves out. */
  static final Set<FaultKind> NOT_SPECIFIED =
      Set.of(
          DISK_FULL,
          SNAPSHOT,
          MEMBERS,
          DAMAGE,
          DAMAGE_MORE,
          DAMAGE_SNAPSHOT,
          WIPE,
          EMPTY_FOUNDERS,
          EMPTY_FOUNDER);

  private final String description;

  FaultKind(String description) {
    this.description = description;
  }

  /** Faults that {@link SimulatedFaults} injects at random times. */
  static List<FaultKind> striking() {
    return Arrays.stream(values()).filter(kind -> kind.compareTo(LOSS) < 0).toList();
  }

  /** Faults that can be switched off. */
  static Stream<FaultKind> switchable() {
    return Arrays.stream(values()).filter(kind -> kind != HEAL_LINKS && kind != INSTALL);
  }

  static Optional<FaultKind> of(String option) {
    return switchable().filter(kind -> kind.option().equals(option)).findFirst();
  }

  String option() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  String description() {
    return description;
  }
}
