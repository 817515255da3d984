package dev.usher.node.cluster;

import com.google.common.base.Throwables;
import com.google.common.collect.Streams;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.usher.environment.Supervision;
import dev.usher.raft.NodeId;
import dev.usher.sharding.ShardedEntities;
import java.net.BindException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.pekko.Done;
import org.apache.pekko.actor.AddressFromURIString;
import org.apache.pekko.actor.BootstrapSetup;
import org.apache.pekko.actor.CoordinatedShutdown;
import org.apache.pekko.actor.PoisonPill;
import org.apache.pekko.actor.setup.ActorSystemSetup;
import org.apache.pekko.actor.setup.Setup;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.typed.Cluster;
import org.apache.pekko.cluster.typed.Down;
import org.apache.pekko.cluster.typed.Join;
import org.apache.pekko.remote.artery.tcp.SSLEngineProviderSetup;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's actor system in the Pekko Cluster. It finds its cluster by itself, and restarts inside
 * the process after the cluster has downed it. Thread-safe.
 */
public final class ClusteredSystem {
  /**
   * Address of the clustered system.
   *
   * @param host where the other nodes reach Artery, Pekko's remoting, with {@code port}
   * @param bindHost where it listens, with {@code bindPort}
   * @param tls empty for connections without TLS
   * @param timeScale multiplies the limits after which a slow node counts as failed; at least 1
   */
  public record ClusterSettings(
      NodeId node,
      String host,
      int port,
      String bindHost,
      int bindPort,
      Optional<PekkoRemotingTls> tls,
      double timeScale) {
    /**
     * With this scale a node is downed after seven seconds of silence. A busy node can be silent
     * for some seconds, and restarting its actor system would make it busier.
     */
    static final double MIN_TIME_SCALE = 2.5;

    /** Intervals of gossip and retries are not among them: they decide nothing about a node. */
    private static final List<String> SCALED_LIMITS =
        List.of(
            "pekko.cluster.failure-detector.heartbeat-interval",
            "pekko.cluster.failure-detector.acceptable-heartbeat-pause",
            "pekko.cluster.failure-detector.expected-response-after",
            "pekko.cluster.failure-detector.min-std-deviation",
            "pekko.cluster.split-brain-resolver.stable-after",
            "pekko.cluster.gossip-time-to-live",
            "pekko.cluster.sharding.waiting-for-state-timeout",
            "pekko.cluster.sharding.updating-state-timeout",
            "pekko.cluster.sharding.shard-start-timeout",
            "pekko.cluster.sharding.handoff-timeout");

    public ClusterSettings {
      if (port < 1 || port > 65_535) {
        throw new IllegalArgumentException(
            "cluster-port of " + node + " is " + port + "; it must be 1 to 65535");
      }
    }

    public ClusterSettings(
        NodeId node,
        String host,
        int port,
        String bindHost,
        int bindPort,
        Optional<PekkoRemotingTls> tls) {
      this(node, host, port, bindHost, bindPort, tls, 1);
    }

    /** Listens where the others reach it, without TLS. */
    ClusterSettings(NodeId node, String host, int port) {
      this(node, host, port, host, port, Optional.empty());
    }

    /** A scale below {@link #MIN_TIME_SCALE} counts as that one. */
    public ClusterSettings withTimeScale(double scale) {
      return new ClusterSettings(
          node, host, port, bindHost, bindPort, tls, Math.max(MIN_TIME_SCALE, scale));
    }

    private ClusterSettings withUsableHost() {
      var usable = PekkoAddresses.usableHost(host, bindHost);
      if (!usable.equals(host)) {
        log.warn("cluster=host-replaced host={} by={}: Pekko cannot use this host", host, usable);
      }
      return new ClusterSettings(node, usable, port, bindHost, bindPort, tls, timeScale);
    }

    Duration scaled(Duration limit) {
      return Duration.ofNanos((long) (limit.toNanos() * timeScale));
    }

    /** The same after every restart of the clustered system. */
    String address() {
      return PekkoAddresses.of(host, port);
    }

    Config toConfig() {
      var unscaled = unscaledConfig();
      var limits =
          SCALED_LIMITS.stream()
              .collect(Collectors.toMap(path -> path, path -> scaled(unscaled.getDuration(path))));
      return ConfigFactory.parseMap(limits).withFallback(unscaled);
    }

    private Config unscaledConfig() {
      return ConfigFactory.parseMap(
              Map.of(
                  "pekko.remote.artery.canonical.hostname", host,
                  "pekko.remote.artery.canonical.port", port,
                  "pekko.remote.artery.bind.hostname", bindHost,
                  "pekko.remote.artery.bind.port", bindPort,
                  "pekko.remote.artery.transport", tls.isPresent() ? "tls-tcp" : "tcp",
                  "pekko.cluster.roles", List.of(ShardedEntities.roleOf(node))))
          .withFallback(
              ConfigFactory.parseResources(
                  ClusterSettings.class.getClassLoader(), "usher-cluster.conf"))
          .withFallback(ConfigFactory.defaultReferenceUnresolved())
          .resolve();
    }

    ActorSystemSetup toSetup(Setup other) {
      var setup = ActorSystemSetup.create(BootstrapSetup.create(toConfig()), other);
      return tls.map(
              provider -> setup.withSetup(SSLEngineProviderSetup.create(anySystem -> provider)))
          .orElse(setup);
    }
  }

  /** This node's view of the other nodes, from Raft. A failed stage means unknown. */
  public interface ClusterPeers {
    /** Cluster addresses in the status of the other nodes. */
    CompletionStage<List<String>> clusterAddresses();

    /** Whether this node is a member of the Raft groups; only members join the cluster. */
    boolean isMember();

    /** Number of members of the Raft groups, including this node. */
    int memberCount();

    /** The nodes that this node has seen removed from the Raft groups. */
    Set<NodeId> removedMembers();

    /** Whether this node believes that it leads the system group. */
    boolean leadsSystemGroup();

    /** Confirms with a quorum, after this call, that this node leads the system group. */
    CompletionStage<Boolean> confirmLeadership();
  }

  /** Shown to operators as {@code membership} in the cluster status. */
  enum ClusterMembership {
    STARTING,
    /** Not a member of the Raft groups, so it does not join the cluster. */
    NOT_MEMBER,
    /** Looks for a peer that is in a cluster. */
    SEEKING,
    /**
     * Leads the system group, found no peer in a cluster, and is about to form one. Visible to
     * peers before leadership is confirmed; see {@link PekkoClusterJoinActor}.
     */
    FORMING,
    JOINING,
    UP,
    /** Downed by the cluster; the clustered system restarts. */
    RESTARTING,
    STOPPED;

    boolean hasAddress() {
      return this == FORMING || this == UP;
    }
  }

  private static final Logger log = LoggerFactory.getLogger(ClusteredSystem.class);

  // Tests run several in one JVM.
  private static final AtomicInteger actorCount = new AtomicInteger();

  private final ClusterSettings settings;
  private final ClusterPeers peers;
  private final Consumer<Throwable> onFatal;
  private final Setup setup;
  private final List<Registration<?>> registrations = new CopyOnWriteArrayList<>();
  private volatile ClusterMembership membership = ClusterMembership.STARTING;
  private volatile @Nullable ClusterSystemInstance instance;
  private volatile @Nullable ActorRef<PekkoClusterJoinActor.Command> membershipActor;
  private volatile @Nullable ActorSystem<?> local;

  /**
   * @param onFatal called when the clustered system cannot be stopped or restarted; the process
   *     must exit
   * @param setup for every incarnation of the actor system
   */
  public ClusteredSystem(
      ClusterSettings settings, ClusterPeers peers, Consumer<Throwable> onFatal, Setup setup) {
    this.settings = settings.withUsableHost();
    this.peers = peers;
    this.onFatal = onFatal;
    this.setup = setup;
  }

  /**
   * Registers an initializer that runs in every incarnation of the clustered system, for example
   * {@code ShardedEntities.init}. Call it before {@link #start}.
   *
   * @return supplies the initializer's result while this node is up
   */
  public <T> Supplier<Optional<T>> register(Function<ActorSystem<?>, T> initializer) {
    if (membershipActor != null) {
      throw new IllegalStateException("register before start");
    }
    var registration = new Registration<>(initializer);
    registrations.add(registration);
    return () -> isUp() ? Optional.ofNullable(registration.value) : Optional.empty();
  }

  /**
   * Starts the clustered system; it joins in the background.
   *
   * @param localSystem runs the {@link PekkoClusterJoinActor}; must outlive the clustered system
   * @throws IllegalStateException if the port cannot be bound
   */
  public void start(ActorSystem<?> localSystem) {
    local = localSystem;
    var first = startInstance();
    membershipActor =
        Supervision.spawnWatched(
            localSystem,
            PekkoClusterJoinActor.create(new Control(), first),
            "cluster-membership-" + actorCount.incrementAndGet(),
            onFatal);
  }

  /** Set while this node is up or forms a cluster. */
  public Optional<String> address() {
    return membership.hasAddress() ? Optional.of(settings.address()) : Optional.empty();
  }

  /** The name of the {@link ClusterMembership}. */
  public String membership() {
    return membership.name();
  }

  public boolean isUp() {
    var current = instance;
    return membership == ClusterMembership.UP && current != null && current.isUp();
  }

  /** Leaves the cluster and stops the clustered system. Takes at most 10 s. */
  public CompletionStage<Done> stop() {
    var actor = membershipActor;
    var system = local;
    if (actor == null || system == null) {
      throw new IllegalStateException("stop before start");
    }
    return AskPattern.ask(
        actor,
        PekkoClusterJoinActor.Stop::new,
        PekkoClusterJoinActor.ClusterRestart.STOP_TIMEOUT.multipliedBy(2),
        system.scheduler());
  }

  private ClusterSystemInstance startInstance() {
    var next = ClusterSystemInstance.start(settings, setup);
    try {
      registrations.forEach(registration -> registration.initialize(next.system()));
    } catch (Throwable failure) {
      next.system().terminate();
      throw failure;
    }
    instance = next;
    return next;
  }

  /** Access for the {@link PekkoClusterJoinActor}. */
  final class Control {
    private Control() {}

    ClusterSettings settings() {
      return settings;
    }

    ClusterPeers peers() {
      return peers;
    }

    void setMembership(ClusterMembership next) {
      membership = next;
    }

    ClusterSystemInstance startInstance() {
      return ClusteredSystem.this.startInstance();
    }

    void giveUp(String reason) {
      onFatal.accept(
          new IllegalStateException("the clustered system could not be restarted: " + reason));
    }
  }

  private static final class Registration<T> {
    private final Function<ActorSystem<?>, T> initializer;
    private volatile @Nullable T value;

    Registration(Function<ActorSystem<?>, T> initializer) {
      this.initializer = initializer;
    }

    void initialize(ActorSystem<?> system) {
      value = initializer.apply(system);
    }
  }

  /** One incarnation of the clustered actor system. */
  record ClusterSystemInstance(ActorSystem<Void> system, Cluster cluster) {
    /** Twice as long as Pekko waits for messages in flight. */
    private static final Duration STREAMS_TIMEOUT = Duration.ofSeconds(2);

    /**
     * Starts the actor system and binds its port.
     *
     * @throws IllegalStateException if the port cannot be bound
     */
    static ClusterSystemInstance start(ClusterSettings settings, Setup setup) {
      var system = bind(settings, setup);
      try {
        CoordinatedShutdown.get(system)
            .addTask(
                CoordinatedShutdown.PhaseActorSystemTerminate(),
                "end-streams",
                () -> endStreamsLater(system));
        return new ClusterSystemInstance(system, Cluster.get(system));
      } catch (Throwable failure) {
        system.terminate();
        throw failure;
      }
    }

    private static ActorSystem<Void> bind(ClusterSettings settings, Setup setup) {
      try {
        return ActorSystem.create(
            Behaviors.empty(), PekkoAddresses.SYSTEM_NAME, settings.toSetup(setup));
      } catch (Exception e) {
        // Among them is a TimeoutException that Pekko does not declare.
        var cause = Throwables.getRootCause(e);
        throw new IllegalStateException(
            "cannot bind the cluster port %s:%d of %s: %s"
                .formatted(
                    settings.bindHost(),
                    settings.bindPort(),
                    settings.node(),
                    cause instanceof BindException
                        ? cause.getMessage() + "; is it in use by another process?"
                        : cause.toString()),
            e);
      }
    }

    /**
     * Stops the streams of Pekko's remoting, which can hang and keep the port. The cause is a race
     * that was analysed in Pekko 1.2.1, and that no setting avoids.
     *
     * <p>{@code ArteryTransport} fails all streams together, and waits for them without a timeout.
     * But an outbound stream may first be completed by the inbound control stream. A connection
     * with TLS ignores completion, and stays open for as long as the other node lives.
     *
     * <p>The actors' path is internal to Pekko, and {@code ClusteredSystemTest} fails if it
     * changes. Remove this method once Pekko's wait has a timeout.
     */
    private static CompletionStage<Done> endStreamsLater(ActorSystem<Void> system) {
      var streams = Adapter.toClassic(system).actorSelection("/system/Materializers/*");
      CompletableFuture.delayedExecutor(STREAMS_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .execute(() ->
              streams.tell(PoisonPill.getInstance(), org.apache.pekko.actor.ActorRef.noSender()));
      return CompletableFuture.completedFuture(Done.getInstance());
    }

    MemberStatus status() {
      return cluster.selfMember().status();
    }

    boolean isUp() {
      return !cluster.isTerminated() && status().equals(MemberStatus.up());
    }

    /** A member has the status Removed before it joins, too. */
    boolean isOutside() {
      return status().equals(MemberStatus.removed());
    }

    boolean isLost() {
      return cluster.isTerminated()
          || status().equals(MemberStatus.down())
          || status().equals(MemberStatus.removed());
    }

    /** The unreachable members for which the cluster waits before it changes anybody's status. */
    List<Member> awaitedMembers() {
      return cluster.state().getUnreachable().stream()
          .filter(member -> !member.status().equals(MemberStatus.down()))
          .filter(member -> !member.status().equals(MemberStatus.exiting()))
          .toList();
    }

    /** True if the cluster waits for a member, and no reachable one is up that could down it. */
    boolean isAbandoned() {
      var state = cluster.state();
      var unreachable = state.getUnreachable();
      return !awaitedMembers().isEmpty()
          && Streams.stream(state.getMembers())
              .filter(member -> member.status().equals(MemberStatus.up()))
              .allMatch(unreachable::contains);
    }

    void down(Member member) {
      cluster.manager().tell(new Down(member.address()));
    }

    void join(String address) {
      cluster.manager().tell(Join.create(AddressFromURIString.parse(address)));
    }

    /** Addresses of all members, including this one. */
    Set<String> members() {
      Set<String> addresses = new HashSet<>();
      cluster.state().getMembers().forEach(member -> addresses.add(member.address().toString()));
      return addresses;
    }
  }
}
