package dev.usher.replica.peer;

import dev.usher.environment.Backoff;
import dev.usher.raft.NodeId;
import dev.usher.replica.PeerAddress;
import io.grpc.Status;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link PeerStream} to one peer open. TCP may take minutes to notice a broken connection,
 * so the link closes it if the peer acknowledges nothing for some time ({@link LinkTimeout}), and
 * connects again. Frames sent without a connection are dropped: Raft and the callers retry.
 */
public final class PeerLinkActor {
  /**
   * Intervals of a link.
   *
   * @param keepAliveInterval between two keep-alives, which the peer acknowledges
   * @param linkTimeout without an acknowledgement, after which the connection is closed; see {@link
   *     LinkTimeout}
   * @param connectTimeout the same for a new connection
   * @param minBackoff before the first attempt to reconnect
   * @param maxBackoff limit for later attempts; the backoff doubles with each attempt
   */
  public record LinkTiming(
      Duration keepAliveInterval,
      Duration linkTimeout,
      Duration connectTimeout,
      Duration minBackoff,
      Duration maxBackoff) {
    /** With heartbeats of 50 ms: 150 ms, 500 ms, 2 s, and a backoff of 50 to 500 ms. */
    public static LinkTiming ofHeartbeat(long heartbeatMs) {
      return new LinkTiming(
          Duration.ofMillis(3 * heartbeatMs),
          Duration.ofMillis(10 * heartbeatMs),
          Duration.ofMillis(40 * heartbeatMs),
          Duration.ofMillis(Math.min(50, heartbeatMs)),
          Duration.ofMillis(Math.min(500, 10 * heartbeatMs)));
    }
  }

  sealed interface Command {}

  private enum Connect implements Command {
    NOW
  }

  private enum CheckTimeout implements Command {
    NOW
  }

  private record Acknowledged(int connection, boolean otherDisk) implements Command {}

  private record Closed(int connection, String cause, boolean notMember) implements Command {}

  /**
   * How a link has ended.
   *
   * @param wasUp if so, frames sent before may be lost; otherwise an attempt to connect has failed
   * @param closedByPeer the peer closed the connection; otherwise it was silent
   * @param notMember the peer answered that this node is not a member
   */
  record LinkLoss(boolean wasUp, boolean closedByPeer, boolean notMember) {}

  /**
   * Dependencies of a link.
   *
   * @param activeStream set by the link while the peer acknowledges, else null; read by any thread
   */
  record Dependencies(
      NodeId peer,
      PeerAddress address,
      PeerIdentity identity,
      PeerEventLoop eventLoop,
      LinkTiming timing,
      AtomicReference<@Nullable PeerStream> activeStream,
      Listener listener) {}

  /** Receives changes of a link's state. */
  interface Listener {
    /**
     * The link is up, or {@code otherDisk} has changed.
     *
     * @param otherDisk the peer's configuration names another data directory for this node
     */
    void linkUp(NodeId peer, boolean otherDisk);

    /** The link is down, or an attempt to connect has failed. */
    void linkDown(NodeId peer, LinkLoss loss);
  }

  private record Connection(int number, PeerStream stream) {}

  private final ActorContext<Command> context;
  private final TimerScheduler<Command> timers;
  private final Dependencies dependencies;
  private final LinkTimeout timeout;
  private int connections;
  private Duration backoff;
  private String lastCause = "";
  private boolean otherDisk;

  private PeerLinkActor(
      ActorContext<Command> context, TimerScheduler<Command> timers, Dependencies dependencies) {
    this.context = context;
    this.timers = timers;
    this.dependencies = dependencies;
    this.timeout = new LinkTimeout(dependencies.timing());
    this.backoff = dependencies.timing().minBackoff();
  }

  static Behavior<Command> create(Dependencies dependencies) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
                  context.setLoggerName(PeerLinkActor.class);
                  return new PeerLinkActor(context, timers, dependencies).connect();
                }));
  }

  private Behavior<Command> connect() {
    Connection connection = open();
    timers.startTimerWithFixedDelay(CheckTimeout.NOW, dependencies.timing().keepAliveInterval());
    timeout.reset();
    return opened(connection, false);
  }

  /**
   * A connection exists or is being opened.
   *
   * @param isUp the peer has acknowledged something on it
   */
  private Behavior<Command> opened(Connection connection, boolean isUp) {
    return Behaviors.receive(Command.class)
        .onMessage(Acknowledged.class, ack -> acknowledged(ack, connection, isUp))
        .onMessage(CheckTimeout.class, check -> checkTimeout(connection, isUp))
        .onMessage(
            Closed.class,
            closed ->
                closed.connection() == connection.number()
                    ? lost(connection, new LinkLoss(isUp, true, closed.notMember()), closed.cause())
                    : Behaviors.same())
        .onMessage(Connect.class, connect -> Behaviors.same())
        .onSignal(PostStop.class, stop -> stopped(connection))
        .build();
  }

  private Behavior<Command> acknowledged(Acknowledged ack, Connection connection, boolean isUp) {
    if (ack.connection() != connection.number()) {
      return Behaviors.same();
    }
    if (!isUp) {
      backoff = dependencies.timing().minBackoff();
      lastCause = "";
      dependencies.activeStream().set(connection.stream());
      context
          .getLog()
          .info("peer connected: peer={} address={}", dependencies.peer(), dependencies.address());
    }
    if (!isUp || ack.otherDisk() != otherDisk) {
      otherDisk = ack.otherDisk();
      dependencies.listener().linkUp(dependencies.peer(), otherDisk);
    }
    timeout.acknowledged();
    return isUp ? Behaviors.same() : opened(connection, true);
  }

  private Behavior<Command> checkTimeout(Connection connection, boolean isUp) {
    if (timeout.isExpired(isUp)) {
      timeout.extend(isUp);
      String cause = "no acknowledgement for " + timeout.elapsed().toMillis() + " ms";
      return lost(connection, new LinkLoss(isUp, false, false), cause);
    }
    timeout.tick(isUp);
    connection.stream().sendKeepAlive();
    return Behaviors.same();
  }

  private Behavior<Command> lost(Connection connection, LinkLoss loss, String cause) {
    dependencies.activeStream().set(null);
    connection.stream().close();
    dependencies.listener().linkDown(dependencies.peer(), loss);
    if (loss.wasUp() || !cause.equals(lastCause)) {
      // Once for each cause, not for every attempt.
      context
          .getLog()
          .warn(
              "peer {}: peer={} address={} cause={}",
              loss.wasUp() ? "disconnected" : "not reachable",
              dependencies.peer(),
              dependencies.address(),
              cause);
    }
    lastCause = cause;
    timers.cancel(CheckTimeout.NOW);
    timers.startSingleTimer(Connect.NOW, backoff);
    // Non-members back off longer, but retry often enough to notice being added.
    Duration max = dependencies.timing().maxBackoff().multipliedBy(loss.notMember() ? 8 : 1);
    backoff = new Backoff(dependencies.timing().minBackoff(), max).next(backoff);
    return waiting();
  }

  /** Between two connections. */
  private Behavior<Command> waiting() {
    return Behaviors.receive(Command.class)
        .onMessage(Connect.class, connect -> connect())
        .onAnyMessage(dropped -> Behaviors.same())
        .build();
  }

  private Behavior<Command> stopped(Connection connection) {
    dependencies.activeStream().set(null);
    dependencies.listener().linkDown(dependencies.peer(), new LinkLoss(false, false, false));
    connection.stream().close();
    return Behaviors.same();
  }

  private Connection open() {
    int number = ++connections;
    ActorRef<Command> self = context.getSelf();
    var hello = dependencies.identity().helloTo(dependencies.peer());
    PeerStream stream =
        PeerStream.open(
            dependencies.eventLoop().channel(dependencies.address(), hello),
            ack -> self.tell(new Acknowledged(number, ack.getOtherDisk())),
            status -> self.tell(closed(number, status)));
    return new Connection(number, stream);
  }

  private static Command closed(int number, Status status) {
    if (status.isOk()) {
      return new Closed(number, "closed by the peer", false);
    }
    Throwable reason = status.getCause();
    return new Closed(
        number,
        status.getCode()
            + ": "
            + status.getDescription()
            + (reason == null ? "" : " (" + reason.getMessage() + ")"),
        status.getCode() == PeerServer.NOT_A_MEMBER.getCode());
  }

  /**
   * Decides when a link without acknowledgements is closed. Counts checks instead of time: after a
   * pause of this process the acknowledgements are still queued, and the next check comes first.
   * Each time a link is closed for its silence, the limit doubles, up to {@link
   * LinkTiming#connectTimeout}: reconnecting does not help a peer that is slow.
   */
  static final class LinkTimeout {
    /** Checks after which the limit is reset, about ten seconds with the usual timing. */
    private static final int STABLE_LINK_TICKS = 64;

    private final LinkTiming timing;
    private int ticks;
    private int ticksUp;
    private int multiplier = 1;

    LinkTimeout(LinkTiming timing) {
      this.timing = timing;
    }

    /** Starts over for a new connection. */
    void reset() {
      ticks = 0;
      ticksUp = 0;
    }

    void acknowledged() {
      ticks = 0;
    }

    /**
     * Counts one check; called every {@link LinkTiming#keepAliveInterval}.
     *
     * @param isUp the peer has acknowledged something on this connection
     */
    void tick(boolean isUp) {
      ticks++;
      if (isUp && ++ticksUp == STABLE_LINK_TICKS) {
        multiplier = 1;
      }
    }

    boolean isExpired(boolean isUp) {
      return elapsed().compareTo(limit(isUp)) > 0;
    }

    /** Raises the limit, because the link is closed for its silence. */
    void extend(boolean isUp) {
      multiplier *= isUp && limit(true).compareTo(timing.connectTimeout()) < 0 ? 2 : 1;
    }

    Duration elapsed() {
      return timing.keepAliveInterval().multipliedBy(ticks);
    }

    private Duration limit(boolean isUp) {
      Duration longest = timing.connectTimeout();
      Duration limit = timing.linkTimeout().multipliedBy(multiplier);
      return isUp && limit.compareTo(longest) < 0 ? limit : longest;
    }
  }
}
