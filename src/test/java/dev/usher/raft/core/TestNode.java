package dev.usher.raft.core;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.RaftSettings;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.RecoveredState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A node with a simulated disk, which the test can slow down. Records all outputs. */
final class TestNode {
  static final GroupId GROUP = new GroupId("seats-0");
  static final long WALL = 1_700_000_000_000L;

  final NodeId id;
  final RaftSettings settings;
  final List<Output> outputs = new ArrayList<>();
  final Deque<Output.Send> outbox = new ArrayDeque<>();
  final Deque<Output.Persist> writes = new ArrayDeque<>();
  final List<LogEntry> applied = new ArrayList<>();
  RecoveredState.HardState diskState;
  List<LogEntry> diskLog;
  OptionalLong damagedUntil;
  long damagedTerm;
  List<LogEntry> behindDamage;
  long diskCommitIndex;
  final TestSnapshotFiles snapshotFiles = new TestSnapshotFiles(this);
  long nowMs = 1000;
  long wallSkewMs;

  /** False for a node of a release that does not. */
  boolean tellsLogTime = true;

  boolean diskWorks = true;
  private boolean diskFull;
  private boolean behind;

  /** How long the disk needs for the writes that wait; only in a {@link RaftTestCluster}. */
  private long forceMs;

  private long forceEndMs;
  private int forcing;
  RaftCore core;
  private int restarts;

  TestNode(RaftSettings settings, RecoveredState recovered) {
    this.id = settings.self();
    this.settings = settings;
    diskState = recovered.hardState();
    diskLog = new ArrayList<>(recovered.entries());
    damagedUntil = recovered.damagedUntil();
    damagedTerm = recovered.damagedTerm();
    behindDamage = recovered.behindDamage();
    recovered.snapshot().ifPresent(snapshotFiles::keep);
    restart();
  }

  /** Node n1 of three, with the standard timing. */
  static TestNode ofThree(RecoveredState recovered) {
    return new TestNode(config(1, 3), recovered);
  }

  static TestNode ofThree() {
    return ofThree(RecoveredState.EMPTY);
  }

  static NodeId n(int number) {
    return new NodeId("n" + number);
  }

  static RaftSettings config(int self, int voters) {
    return RaftSettings.standard(n(self), ids(voters));
  }

  static SortedSet<NodeId> ids(int voters) {
    return IntStream.rangeClosed(1, voters)
        .mapToObj(TestNode::n)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Entries with these terms, starting at index 1. */
  static List<LogEntry> log(long... terms) {
    List<LogEntry> entries = new ArrayList<>();
    for (int i = 0; i < terms.length; i++) {
      entries.add(entry(terms[i], i + 1L));
    }
    return entries;
  }

  static LogEntry entry(long term, long index) {
    return new LogEntry(
        term, index, WALL, LogEntry.Kind.COMMAND, payload("t" + term + "i" + index));
  }

  static Bytes payload(String text) {
    return Bytes.wrap(text.getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }

  static RecoveredState recovered(long term, long... terms) {
    return new RecoveredState(new RecoveredState.HardState(term, Optional.empty()), log(terms));
  }

  /** Restarts the node with what is on disk. */
  void restart() {
    writes.clear();
    forcing = 0;
    outbox.clear();
    snapshotFiles.crash();
    applied.clear();
    core =
        new RaftCore(
            GROUP,
            settings,
            new RecoveredState(
                diskState,
                Optional.ofNullable(snapshotFiles.snapshot),
                diskLog,
                damagedUntil,
                damagedTerm,
                behindDamage,
                diskCommitIndex),
            new SplittableRandom(id.hashCode() * 31L + restarts++),
            now());
  }

  void slowDown(long newForceMs) {
    forceMs = newForceMs;
    diskWorks = false;
  }

  /** Ends the force that is due, and starts the next one with everything that waits. */
  void runDisk() {
    if (nowMs >= forceEndMs) {
      for (; forcing > 0; forcing--) {
        persistNext();
      }
      if (forceMs > 0 && !writes.isEmpty()) {
        forcing = writes.size();
        forceEndMs = nowMs + forceMs;
      }
    }
  }

  void setBehind(boolean isBehind) {
    behind = isBehind;
    step(condition());
  }

  void setDiskFull(boolean isDiskFull) {
    diskFull = isDiskFull;
    step(condition());
  }

  /** What other nodes get with this node's responses. */
  Input.ConditionReported condition() {
    return new Input.ConditionReported(
        id,
        status().term(),
        new NodeCondition(now().wallMs(), diskFull, behind, tellsLogTime ? core.logTimeMs() : 0));
  }

  RaftCore.ClockReading now() {
    return new RaftCore.ClockReading(nowMs, WALL + nowMs + wallSkewMs);
  }

  /** Handles one input. A working disk confirms writes at once. */
  List<Output> step(Input input) {
    List<Output> all = new ArrayList<>(take(input));
    while ((diskWorks && !writes.isEmpty()) || snapshotFiles.isBusy()) {
      all.addAll(snapshotFiles.isBusy() ? take(snapshotFiles.next()) : persistNext());
    }
    return all;
  }

  List<Output> receive(int from, Message message) {
    return step(new Input.Received(n(from), message));
  }

  /** Lets time pass, with a tick at least every heartbeat interval. */
  List<Output> advance(long ms) {
    List<Output> all = new ArrayList<>();
    for (long left = ms; left > settings.heartbeatMs(); left -= settings.heartbeatMs()) {
      all.addAll(pause(settings.heartbeatMs()));
    }
    all.addAll(pause((ms - 1) % settings.heartbeatMs() + 1));
    return all;
  }

  /** Lets time pass with a single tick at the end, as if the process had been paused. */
  List<Output> pause(long ms) {
    nowMs += ms;
    return step(new Input.Tick());
  }

  List<Output> propose(long id, String command) {
    return step(new Input.Propose(id, payload(command)));
  }

  /** Completes and confirms the oldest write. */
  List<Output> persistNext() {
    Output.Persist write = writes.removeFirst();
    write.hardState().ifPresent(state -> diskState = state);
    write.truncateFrom().ifPresent(from -> diskLog.removeIf(entry -> entry.index() >= from));
    write.compaction().ifPresent(done -> snapshotFiles.compacted(done.snapshot()));
    diskLog.addAll(write.entries());
    diskCommitIndex = Math.max(diskCommitIndex, write.commitIndex());
    return take(new Input.Persisted(write.sequence()));
  }

  List<Output> persistAll() {
    List<Output> all = new ArrayList<>();
    while (!writes.isEmpty()) {
      all.addAll(persistNext());
    }
    return all;
  }

  private List<Output> take(Input input) {
    List<Output> out = core.step(now(), input);
    for (Output output : out) {
      switch (output) {
        case Output.Send send -> outbox.add(send);
        case Output.Persist persist -> writes.add(persist);
        case Output.Apply apply -> applied.addAll(apply.entries());
        case Output.ProposalAccepted ignored -> {}
        case Output.ProposalRejected ignored -> {}
        case Output.ReadReady ignored -> {}
        case Output.ReadRejected ignored -> {}
        case Output.StateChanged ignored -> {}
        case Output.TransferAborted ignored -> {}
        case Output.ConfigurationChanged ignored -> {}
        case Output.MembershipChangeResult ignored -> {}
        case Output.StartSnapshot start -> snapshotFiles.start(start);
        case Output.DiscardSnapshot ignored -> {}
        case Output.ReadChunk read -> snapshotFiles.read(read);
        case Output.WriteChunk write -> snapshotFiles.write(write);
        case Output.InstallSnapshot install -> snapshotFiles.install(install);
        case Output.RepairCompleted ignored -> damagedUntil = OptionalLong.empty();
      }
    }
    outputs.addAll(out);
    return out;
  }

  // ---- shortcuts to a role ----

  /** Makes the node a candidate. */
  TestNode campaign() {
    advance(settings.electionTimeoutMaxMs());
    for (NodeId peer : settings.voters()) {
      if (!peer.equals(id) && status().role() == RaftStatus.Role.PRE_CANDIDATE) {
        step(
            new Input.Received(
                peer, new Message.PreVoteResponse(status().term(), status().term() + 1, true)));
      }
    }
    return this;
  }

  /** Makes the node leader. Its no-op is durable only on its own disk. */
  TestNode lead() {
    campaign();
    for (NodeId peer : settings.voters()) {
      if (!peer.equals(id)) {
        step(new Input.Received(peer, new Message.VoteResponse(status().term(), true)));
      }
    }
    outbox.clear();
    return this;
  }

  /** Makes the node leader and replicates its whole log. */
  TestNode leadInStep() {
    lead();
    for (NodeId peer : settings.voters()) {
      if (!peer.equals(id)) {
        ack(peer, status().lastIndex(), 0);
      }
    }
    outbox.clear();
    return this;
  }

  List<Output> ack(NodeId from, long match, long readRound) {
    return step(
        new Input.Received(from, new Message.AppendSucceeded(status().term(), match, readRound)));
  }

  List<Output> ack(int from, long match) {
    return ack(n(from), match, 0);
  }

  RaftStatus status() {
    return core.status();
  }

  static <M extends Message> List<M> messages(List<Output> outputs, Class<M> type) {
    return only(outputs, Output.Send.class)
        .map(Output.Send::message)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  static <O extends Output> Stream<O> only(List<Output> outputs, Class<O> type) {
    return outputs.stream().filter(type::isInstance).map(type::cast);
  }

  static Message.AppendRequest append(
      long term, long prevIndex, long prevTerm, long commit, LogEntry... entries) {
    return new Message.AppendRequest(term, prevIndex, prevTerm, List.of(entries), commit, 0);
  }

  @Override
  public String toString() {
    return id + " " + status();
  }
}
