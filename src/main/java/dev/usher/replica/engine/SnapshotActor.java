package dev.usher.replica.engine;

import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.raft.Input;
import dev.usher.raft.NodeId;
import dev.usher.raft.Output;
import dev.usher.raft.SnapshotMeta;
import dev.usher.raft.log.SnapshotReader;
import dev.usher.raft.log.SnapshotStore;
import dev.usher.raft.log.SnapshotWriter;
import dev.usher.replica.statemachine.SnapshotContent;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads and writes the snapshot files of one group: snapshots of this node's state, chunks for slow
 * followers, and chunks that a leader sends. Blocks on the disk, so it needs a dispatcher for
 * blocking work. Taking a snapshot runs on another thread there, so that it holds up no transfer.
 *
 * <p>A failure is never fatal, since the log still has everything.
 */
final class SnapshotActor extends AbstractBehavior<SnapshotActor.Command> {
  sealed interface Command {}

  /** Writes the state as a new snapshot; the reply is SnapshotTaken or SnapshotFailed. */
  record Take(Output.StartSnapshot start, Iterator<Bytes> pieces) implements Command {}

  /** Reads a chunk for a follower; the reply is ChunkRead or ChunkUnreadable. */
  record Read(NodeId to, SnapshotMeta snapshot, long offset, int maxBytes) implements Command {}

  /** Writes a chunk of the leader's snapshot; the reply is ChunkWritten or InstallFailed. */
  record Write(SnapshotMeta snapshot, long offset, Bytes data) implements Command {}

  /**
   * Verifies a snapshot whose chunks are all written and passes it to the state machine. The reply
   * is that of the state machine, or InstallFailed.
   */
  record Install(SnapshotMeta snapshot) implements Command {}

  record Discard(SnapshotMeta snapshot) implements Command {}

  /** The log names this snapshot durably, so older ones are no longer needed. */
  record RemoveOld(SnapshotMeta current) implements Command {}

  /**
   * Dependencies of the actor.
   *
   * @param blocking runs long operations on the disk
   */
  record Dependencies(
      GroupId group,
      SnapshotStore store,
      ActorRef<RaftActor.Command> raft,
      ActorRef<StateMachineActor.Command> stateMachine,
      Executor blocking) {}

  private static final Logger LOG = LoggerFactory.getLogger(SnapshotActor.class);

  private final Dependencies dependencies;
  private @Nullable SnapshotReader openReader;
  private @Nullable SnapshotMeta receiving;
  private @Nullable SnapshotWriter openWriter;

  /** Held while a snapshot is taken, so that {@link #stopped} can wait for its end. */
  private final ReentrantLock takeLock = new ReentrantLock();

  private volatile boolean isStopping;

  private SnapshotActor(ActorContext<Command> context, Dependencies dependencies) {
    super(context);
    this.dependencies = dependencies;
  }

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(context -> new SnapshotActor(context, dependencies));
  }

  @Override
  public Receive<Command> createReceive() {
    return newReceiveBuilder()
        .onAnyMessage(this::on)
        .onSignal(PostStop.class, stop -> stopped())
        .build();
  }

  private Behavior<Command> on(Command command) {
    switch (command) {
      case Take take -> take(take);
      case Read read -> read(read);
      case Write write -> write(write);
      case Install install -> install(install.snapshot());
      case Discard discard -> discard(discard.snapshot());
      case RemoveOld remove -> removeOld(remove.current());
    }
    return this;
  }

  private void take(Take take) {
    var unused =
        CompletableFuture.supplyAsync(() -> write(take), dependencies.blocking())
            .thenAccept(this::reply);
  }

  /** Runs on another thread, so it must not use this actor's mutable state. */
  private Input write(Take take) {
    Output.StartSnapshot start = take.start();
    takeLock.lock();
    try (SnapshotWriter writer = startWriter(start)) {
      while (take.pieces().hasNext()) {
        requireRunning();
        writer.write(SnapshotContent.lengthPrefixed(take.pieces().next()));
      }
      SnapshotMeta taken = writer.finish();
      LOG.info(
          "snapshot taken: group={} index={} bytes={}",
          dependencies.group(),
          taken.lastIndex(),
          taken.bytes());
      return new Input.SnapshotTaken(taken);
    } catch (IOException | RuntimeException e) {
      LOG.warn(
          "cannot take snapshot: group={} index={} cause={}; keeping the log instead",
          dependencies.group(),
          start.lastIndex(),
          e.toString());
      return new Input.SnapshotFailed();
    } finally {
      takeLock.unlock();
    }
  }

  private SnapshotWriter startWriter(Output.StartSnapshot start) throws IOException {
    requireRunning();
    return dependencies
        .store()
        .write(
            new SnapshotMeta(
                dependencies.group(),
                start.lastIndex(),
                start.lastTerm(),
                start.lastTimeMs(),
                start.configuration(),
                0,
                0));
  }

  private void requireRunning() throws IOException {
    if (isStopping) {
      throw new IOException("the node is stopping");
    }
  }

  private void read(Read read) {
    try {
      SnapshotReader reader = reader(read.snapshot());
      Bytes data = reader.read(read.offset(), read.maxBytes());
      reply(new Input.ChunkRead(read.to(), read.snapshot(), read.offset(), data));
    } catch (IOException | IllegalArgumentException e) {
      LOG.error(
          "cannot read snapshot: group={} index={} peer={} cause={}",
          dependencies.group(),
          read.snapshot().lastIndex(),
          read.to(),
          e.getMessage());
      closeReader();
      reply(new Input.ChunkUnreadable(read.to(), read.snapshot()));
    }
  }

  /** Keeps the last file open, so that it stays readable after a newer snapshot replaced it. */
  private SnapshotReader reader(SnapshotMeta snapshot) throws IOException {
    SnapshotReader open = openReader;
    if (open == null || !open.meta().equals(snapshot)) {
      closeReader();
      open = dependencies.store().read(SnapshotStore.SnapshotName.of(snapshot));
      openReader = open;
      if (!open.meta().equals(snapshot)) {
        throw new IOException("the file holds another snapshot: " + open.meta());
      }
    }
    return open;
  }

  private void write(Write write) {
    try {
      if (write.offset() == 0) {
        closeWriter();
        receiving = write.snapshot();
        openWriter = dependencies.store().write(write.snapshot());
      }
      SnapshotWriter writer = openWriter;
      if (writer == null
          || !write.snapshot().equals(receiving)
          || write.offset() != writer.contentBytes()) {
        throw new IOException("unexpected chunk at offset " + write.offset());
      }
      writer.write(ByteBuffer.wrap(write.data().unsafeArray()));
      reply(new Input.ChunkWritten(write.snapshot(), writer.contentBytes()));
    } catch (IOException e) {
      installFailed(write.snapshot(), e);
    }
  }

  private void install(SnapshotMeta snapshot) {
    try {
      SnapshotWriter writer = openWriter;
      if (writer == null || !snapshot.equals(receiving)) {
        throw new IOException("the snapshot is incomplete");
      }
      SnapshotMeta written = writer.finish();
      openWriter = null;
      if (!written.equals(snapshot)) {
        dependencies.store().remove(SnapshotStore.SnapshotName.of(snapshot));
        throw new IOException(
            "wrong length or checksum: received " + written + ", expected " + snapshot);
      }
      SnapshotReader reader = dependencies.store().read(SnapshotStore.SnapshotName.of(snapshot));
      reader.verify();
      dependencies
          .stateMachine()
          .tell(new StateMachineActor.Install(snapshot, reader, dependencies.raft()));
    } catch (IOException e) {
      installFailed(snapshot, e);
    }
  }

  private void installFailed(SnapshotMeta snapshot, IOException cause) {
    LOG.warn(
        "cannot install snapshot: group={} index={} cause={}; the leader will send it again",
        dependencies.group(),
        snapshot.lastIndex(),
        cause.getMessage());
    closeWriter();
    reply(new Input.InstallFailed(snapshot));
  }

  private void discard(SnapshotMeta snapshot) {
    try {
      dependencies.store().remove(SnapshotStore.SnapshotName.of(snapshot));
    } catch (IOException e) {
      LOG.warn("cannot remove snapshot: group={} cause={}", dependencies.group(), e.getMessage());
    }
  }

  private void removeOld(SnapshotMeta current) {
    try {
      dependencies.store().removeOlderThan(SnapshotStore.SnapshotName.of(current));
    } catch (IOException e) {
      LOG.warn("cannot remove snapshots: group={} cause={}", dependencies.group(), e.getMessage());
    }
  }

  private void reply(Input input) {
    dependencies.raft().tell(new RaftActor.EngineInput(input));
  }

  private void closeReader() {
    closeQuietly(openReader);
    openReader = null;
  }

  private void closeWriter() {
    closeQuietly(openWriter);
    openWriter = null;
    receiving = null;
  }

  private void closeQuietly(@Nullable Closeable file) {
    if (file != null) {
      try {
        file.close();
      } catch (IOException e) {
        LOG.warn("cannot close snapshot: group={} cause={}", dependencies.group(), e.getMessage());
      }
    }
  }

  /** After this actor has stopped there are no further writes to the directory. */
  private Behavior<Command> stopped() {
    isStopping = true;
    takeLock.lock();
    try {
      closeReader();
      closeWriter();
    } finally {
      takeLock.unlock();
    }
    return this;
  }
}
