package dev.usher.grpc.admission;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/** The calls that use one scarce thing, and those that wait for it. Not thread-safe. */
final class Line {
  static final int MAX_WAITING = 20_000;

  /**
   * @param visit the number of the caller's visit; lower ones go first
   * @param number of the call, for the calls of one visit
   * @param sinceNanos when the call began to wait
   */
  record Waiter(
      long visit, long number, long sinceNanos, CompletableFuture<Admission.Answer> answer) {}

  private static final Comparator<Waiter> ORDER =
      Comparator.comparingLong(Waiter::visit).thenComparingLong(Waiter::number);

  private final IntSupplier capacity;
  private final Duration longestTurn;

  /** Sorted, so that a place is an index. */
  private final List<Waiter> waiting = new ArrayList<>();

  private int active;

  /**
   * @param longestTurn a call that takes longer waits for something else, and counts no more
   */
  Line(IntSupplier capacity, Duration longestTurn) {
    this.capacity = capacity;
    this.longestTurn = longestTurn;
  }

  Duration longestTurn() {
    return longestTurn;
  }

  int active() {
    return active;
  }

  int length() {
    return waiting.size();
  }

  /** How long the call has waited that has waited longest. */
  Duration longestWait(long nowNanos) {
    return Duration.ofNanos(
        waiting.stream().mapToLong(waiter -> nowNanos - waiter.sinceNanos()).max().orElse(0));
  }

  /** Starts a call if there is room and nobody waits. */
  boolean tryStart() {
    if (!waiting.isEmpty() || active >= capacity.getAsInt()) {
      return false;
    }
    active++;
    return true;
  }

  void end() {
    active--;
  }

  void add(Waiter waiter) {
    waiting.add(-Collections.binarySearch(waiting, waiter, ORDER) - 1, waiter);
  }

  /** Returns the place that the waiter had, from 1; or 0 if it has left already. */
  int remove(Waiter waiter) {
    int index = Collections.binarySearch(waiting, waiter, ORDER);
    if (index >= 0) {
      waiting.remove(index);
    }
    return Math.max(0, index + 1);
  }

  Waiter last() {
    return waiting.getLast();
  }

  /** Starts the first waiters, as many as there is room for. */
  List<Waiter> startNext() {
    var first = waiting.subList(0, Math.clamp(capacity.getAsInt() - active, 0, waiting.size()));
    var started = List.copyOf(first);
    first.clear();
    active += started.size();
    return started;
  }
}
