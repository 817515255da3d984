package dev.usher.raft.core;

import dev.usher.raft.Configuration;
import dev.usher.raft.NodeId;
import java.util.Arrays;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Majorities of voters (§5.2, §5.3), as pure functions. In a joint configuration, the old and the
 * new voters must each have a majority (§6).
 */
final class Quorum {
  private Quorum() {}

  /** The smallest majority: any two sets of this size share a voter. */
  static int size(int voters) {
    return voters / 2 + 1;
  }

  static boolean hasWon(Configuration configuration, Set<NodeId> votes) {
    return holdsForMajority(configuration, votes::contains);
  }

  static boolean holdsForMajority(Configuration configuration, Predicate<NodeId> condition) {
    return holdsForMajority(configuration.voters(), condition)
        && (!configuration.isJoint() || holdsForMajority(configuration.outgoing(), condition));
  }

  private static boolean holdsForMajority(Set<NodeId> voters, Predicate<NodeId> condition) {
    return voters.stream().filter(condition).count() >= size(voters.size());
  }

  /** The greatest value that a majority has reached, given each voter's value; 0 or more. */
  static long reached(Configuration configuration, ToLongFunction<NodeId> value) {
    long reached = reached(configuration.voters(), value);
    return configuration.isJoint()
        ? Math.min(reached, reached(configuration.outgoing(), value))
        : reached;
  }

  /** The least value that a majority has not passed, given each voter's value of 0 or more. */
  static long notPassed(Configuration configuration, ToLongFunction<NodeId> value) {
    return Long.MAX_VALUE
        - reached(configuration, voter -> Long.MAX_VALUE - value.applyAsLong(voter));
  }

  private static long reached(SortedSet<NodeId> voters, ToLongFunction<NodeId> value) {
    if (voters.isEmpty()) {
      return 0;
    }
    long[] values = new long[voters.size()];
    int count = 0;
    for (NodeId voter : voters) {
      values[count++] = value.applyAsLong(voter);
    }
    Arrays.sort(values);
    return values[values.length - size(values.length)];
  }
}
