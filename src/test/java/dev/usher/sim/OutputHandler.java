package dev.usher.sim;

import dev.usher.raft.Bytes;
import dev.usher.raft.Input;
import dev.usher.raft.LogEntry;
import dev.usher.raft.MembershipChange;
import dev.usher.raft.Message;
import dev.usher.raft.NodeCondition;
import dev.usher.raft.Output;
import dev.usher.raft.RaftStatus;
import dev.usher.raft.SnapshotMeta;
import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Carries out the outputs of a node: disk, network, state machine and clients. */
final class OutputHandler {
  record Parts(
      SimulationParameters parameters,
      RandomGenerator random,
      SimulatedClients clients,
      SnapshotOutputHandler snapshots,
      SimulatedFaults.FaultCoverage coverage) {}

  private final Simulation sim;
  private final Parts parts;
  private final boolean deduplicates;
  private final boolean tellsConditions;

  OutputHandler(Simulation sim, Parts parts, Mutant mutant) {
    this.sim = sim;
    this.parts = parts;
    deduplicates = mutant != Mutant.FORGETS_REQUESTS;
    tellsConditions = parts.parameters().tellsConditions();
  }

  void carryOut(SimulatedNode node, Output output) {
    switch (output) {
      case Output.Persist ignored -> {}
      case Output.Send send -> send(node, send);
      case Output.Apply apply -> {
        for (LogEntry entry : apply.entries()) {
          node.safety.applied(node, entry);
          long result = node.machine.apply(entry, deduplicates);
          node.safety.state(node);
          parts.clients().applied(node, entry, result);
        }
        parts.clients().serveReads(node);
      }
      case Output.ProposalAccepted accepted -> parts.clients().accepted(node, accepted);
      case Output.ProposalRejected rejected -> parts.clients().rejected(node, rejected);
      case Output.ReadReady ready -> parts.clients().readReady(node, ready);
      case Output.ReadRejected rejected -> parts.clients().readRejected(node, rejected);
      case Output.StateChanged changed -> {
        node.safety.changed(node, changed);
        if (changed.role() == RaftStatus.Role.LEADER) {
          node.safety.logTime.elected(node, -sim.faults().clocks.latestSkewMs);
        }
      }
      case Output.TransferAborted ignored -> {}
      case Output.ConfigurationChanged ignored -> {}
      case Output.MembershipChangeResult result -> {
        if (result.outcome() == MembershipChange.Outcome.DONE) {
          parts.coverage().saw(FaultKind.MEMBERS);
        }
      }
      case Output.StartSnapshot start -> parts.snapshots().start(node, start);
      case Output.DiscardSnapshot discard -> parts.snapshots().discard(node, discard);
      case Output.ReadChunk read -> parts.snapshots().read(node, read);
      case Output.WriteChunk write -> parts.snapshots().write(node, write);
      case Output.InstallSnapshot install -> parts.snapshots().install(node, install);
      case Output.RepairCompleted ignored -> {
        SafetyChecker.LogRepairRules.repaired(node);
        node.disk.repaired();
      }
    }
  }

  private void send(SimulatedNode node, Output.Send send) {
    node.safety.sent(node, send.to(), send.message());
    int to = Simulation.numberOf(send.to());
    boolean hasCondition =
        send.message() instanceof Message.LeaderRequest
            || send.message() instanceof Message.FollowerResponse
            || send.message() instanceof Message.VoterResponse;
    NodeCondition condition = hasCondition && tellsConditions ? node.condition(sim.nowUs) : null;
    for (int copies = sim.network.isRepeated() ? 2 : 1; copies > 0; copies--) {
      long delayUs = sim.network.delayUs(to);
      if (delayUs != SimulatedNetwork.LOST && !sim.network.isCut(node.number, to)) {
        sim.schedule(
            delayUs,
            new Simulation.SimulationEvent.Deliver(node.hello, to, send.message(), condition));
      }
    }
  }

  void persist(SimulatedNode node, Output.Persist write) {
    node.safety.beforeWrite(node, write, SimulatedNode.wallMs(sim.nowUs));
    SafetyChecker.MembershipRules.beforeWrite(node, write);
    node.startWrite(write);
    SafetyChecker.MembershipRules.afterWrite(node, write);
    double meanUs =
        sim.faultsEnded
            ? Math.min(1_000, parts.parameters().diskMeanUs())
            : parts.parameters().diskMeanUs();
    long doneUs = node.disk.durableAtUs(sim.nowUs, meanUs, parts.random());
    sim.schedule(
        doneUs - sim.nowUs,
        new Simulation.SimulationEvent.DiskDone(node.number, node.incarnation, write.sequence()));
  }

  /** Completes a write, and sometimes all later ones with the same fsync. */
  void diskDone(SimulatedNode node, Simulation.SimulationEvent.DiskDone done) {
    if (node.incarnation != done.incarnation()
        || node.disk.failed
        || node.disk.nextSequence() == 0
        || node.disk.nextSequence() > done.sequence()) {
      return;
    }
    long last = parts.random().nextInt(4) == 0 ? Long.MAX_VALUE : done.sequence();
    sim.step(node, new Input.Persisted(node.disk.write(last)));
  }

  /** Carries out the outputs for snapshots. */
  static final class SnapshotOutputHandler {
    /** Rare, since the next attempt is made after ten seconds. */
    private static final int SNAPSHOTS_PER_FAILURE = 1_000;

    private final Simulation sim;
    private final RandomGenerator random;
    private final double meanUs;
    private final SimulatedFaults.FaultCoverage coverage;

    SnapshotOutputHandler(
        Simulation sim,
        RandomGenerator random,
        double meanUs,
        SimulatedFaults.FaultCoverage coverage) {
      this.coverage = coverage;
      this.sim = sim;
      this.random = random;
      this.meanUs = meanUs;
    }

    void start(SimulatedNode node, Output.StartSnapshot start) {
      SimulationFailure.check(
          start.lastIndex() == node.machine.index && node.installing == null,
          "a snapshot is of the state that it names",
          node.id + " " + start + ", applied " + node.machine.index);
      byte[] file = node.machine.encode();
      SnapshotMeta snapshot =
          new SnapshotMeta(
              SimulatedNode.GROUP,
              start.lastIndex(),
              start.lastTerm(),
              start.lastTimeMs(),
              start.configuration(),
              file.length,
              RegisterStateMachine.checksum(file));
      boolean fails = random.nextInt(SNAPSHOTS_PER_FAILURE) == 0 && !sim.faultsEnded;
      if (node.disk.isFull || fails) {
        later(node, new Input.SnapshotFailed());
      } else {
        coverage.saw(FaultKind.SNAPSHOT);
        sim.schedule(
            delayUs(),
            new Simulation.SimulationEvent.FileDone(
                node.number, node.incarnation, snapshot, Bytes.wrap(file)));
      }
    }

    void done(SimulatedNode node, Simulation.SimulationEvent.FileDone done) {
      node.disk.files.put(done.snapshot(), done.file().unsafeArray());
      sim.step(node, new Input.SnapshotTaken(done.snapshot()));
    }

    void discard(SimulatedNode node, Output.DiscardSnapshot discard) {
      if (!discard.snapshot().equals(node.view.snapshot)) {
        node.disk.files.remove(discard.snapshot());
      }
    }

    void read(SimulatedNode node, Output.ReadChunk read) {
      byte[] file = node.disk.files.get(read.snapshot());
      if (file == null || random.nextInt(50) == 0) {
        later(node, new Input.ChunkUnreadable(read.to(), read.snapshot()));
        return;
      }
      int from = (int) read.offset();
      byte[] chunk = Arrays.copyOfRange(file, from, Math.min(file.length, from + read.maxBytes()));
      later(node, new Input.ChunkRead(read.to(), read.snapshot(), from, Bytes.wrap(chunk)));
    }

    void write(SimulatedNode node, Output.WriteChunk write) {
      if (node.disk.isFull) {
        later(node, new Input.InstallFailed(write.snapshot()));
        return;
      }
      if (write.offset() == 0) {
        node.receiving.reset();
      }
      SimulationFailure.check(
          node.receiving.size() == write.offset(),
          "chunks are written in order",
          node.id + " " + write);
      node.receiving.writeBytes(write.data().toArray());
      later(node, new Input.ChunkWritten(write.snapshot(), write.offset() + write.data().size()));
    }

    void install(SimulatedNode node, Output.InstallSnapshot install) {
      node.installing = install.snapshot();
      sim.schedule(
          delayUs(),
          new Simulation.SimulationEvent.Install(
              node.number, node.incarnation, install.snapshot()));
    }

    void installed(SimulatedNode node, SnapshotMeta snapshot) {
      byte[] file = node.receiving.toByteArray();
      node.installing = null;
      if (random.nextInt(10) == 0) {
        sim.step(node, new Input.InstallFailed(snapshot));
        return;
      }
      SimulationFailure.check(
          file.length == snapshot.bytes()
              && RegisterStateMachine.checksum(file) == snapshot.checksum(),
          "a received snapshot is complete",
          node.id + " " + snapshot);
      coverage.saw(FaultKind.INSTALL);
      node.disk.files.put(snapshot, file);
      node.machine = node.decode(file);
      node.safety.installed(node, snapshot);
      sim.step(node, new Input.SnapshotInstalled(snapshot));
    }

    private void later(SimulatedNode node, Input input) {
      sim.schedule(
          delayUs(), new Simulation.SimulationEvent.Late(node.number, node.incarnation, input));
    }

    private long delayUs() {
      return 1 + (long) (-Math.log(1 - random.nextDouble()) * meanUs);
    }
  }
}
