package dev.usher.sharding;

import static org.apache.pekko.actor.ActorRef.noSender;

import dev.usher.raft.NodeId;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.apache.pekko.actor.Address;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.actor.typed.javadsl.AskPattern;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.Member;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.sharding.ShardRegion;
import org.apache.pekko.cluster.sharding.typed.ShardingEnvelope;
import org.apache.pekko.cluster.sharding.typed.ShardingMessageExtractor;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.cluster.typed.Cluster;

/**
 * Sharded actors that run on their home node, the one that created their id, or on another node
 * while the home node is unreachable. Normally one instance of an entity runs at a time, but during
 * a network partition there can be two. Safe for any thread.
 *
 * @param <M> the entities' messages
 */
public final class ShardedEntities<M> {
  private static final String ROLE_PREFIX = "home-";

  private static final Duration REPEAT_INTERVAL = Duration.ofMillis(500);

  /** Fewer than the turns that a conversation lets wait. */
  private static final int MAX_COPIES = 12;

  private final ActorSystem<?> system;
  private final ActorRef<ShardingEnvelope<M>> region;
  private final NodeId home;
  private final BooleanSupplier hasLostMember;

  /**
   * @param region delivers messages to the entities, as that of {@link #init} does
   * @param hasLostMember whether a node has lately failed, with the requests that were sent to it
   */
  public ShardedEntities(
      ActorSystem<?> system,
      ActorRef<ShardingEnvelope<M>> region,
      NodeId home,
      BooleanSupplier hasLostMember) {
    this.system = system;
    this.region = region;
    this.home = home;
    this.hasLostMember = hasLostMember;
  }

  /** The Pekko Cluster role that tells the other members this member's node id. */
  public static String roleOf(NodeId node) {
    return ROLE_PREFIX + node.value();
  }

  /**
   * Starts the shard region of this node. An entity is stopped without notice when its shard moves.
   *
   * @param entity creates the behavior for an entity id
   */
  public static <M> ShardedEntities<M> init(
      ActorSystem<?> clusterSystem,
      EntityTypeKey<M> key,
      NodeId home,
      Function<String, Behavior<M>> entity) {
    return start(
        clusterSystem, home, Entity.of(key, context -> orWarmUp(context.getEntityId(), entity)));
  }

  /**
   * Starts the shard region of this node, for entities that have to finish their work: they receive
   * {@code stopMessage} before their shard moves, or after sending {@code
   * ClusterSharding.Passivate}.
   */
  public static <M> ShardedEntities<M> init(
      ActorSystem<?> clusterSystem,
      EntityTypeKey<M> key,
      NodeId home,
      M stopMessage,
      BiFunction<String, ActorRef<ClusterSharding.ShardCommand>, Behavior<M>> entity) {
    return start(
        clusterSystem,
        home,
        Entity.of(
                key,
                context ->
                    orWarmUp(context.getEntityId(), id -> entity.apply(id, context.getShard())))
            .withStopMessage(stopMessage));
  }

  private static <M> ShardedEntities<M> start(
      ActorSystem<?> system, NodeId home, Entity<M, ShardingEnvelope<M>> entity) {
    var sharding = ClusterSharding.get(system);
    var cluster = Cluster.get(system);
    var region =
        sharding.init(
            entity
                .withMessageExtractor(new Extractor<M>())
                .withAllocationStrategy(new HomeAllocationStrategy(cluster)));
    // Start all home shards now, so that the first requests do not wait for their allocation.
    IntStream.range(0, EntityId.SHARDS_PER_NODE)
        .mapToObj(k -> new ShardRegion.StartEntity(EntityId.warmUp(home, k)))
        .forEach(start -> Adapter.toClassic(region).tell(start, noSender()));
    return new ShardedEntities<>(
        system, region, home, LostMembers.watch(system, entity.typeKey().name()));
  }

  /** The id of an entity whose home is this node. */
  public String newEntityId(String localId) {
    return new EntityId(home, localId).entityId();
  }

  /**
   * The id of an entity without a home node: its shard moves only when its node becomes
   * unreachable.
   */
  public static String unpinnedEntityId(String localId) {
    return new EntityId(EntityId.UNPINNED, localId).entityId();
  }

  public static boolean isUnpinned(String entityId) {
    return homeOf(entityId).filter(EntityId.UNPINNED::equals).isPresent();
  }

  /** Empty when the argument is not an entity id. */
  public static Optional<NodeId> homeOf(String entityId) {
    try {
      return Optional.of(EntityId.parse(entityId).home());
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** The argument of {@link #newEntityId}. */
  public static String localId(String entityId) {
    return EntityId.parse(entityId).localId();
  }

  /**
   * Sends a request. After a node has failed, an unanswered request is sent again, so that it
   * reaches the entity as soon as that has moved. The entity may therefore get copies, with the
   * same address for the reply.
   *
   * @param message makes the request, and each copy
   * @return fails with a {@link java.util.concurrent.TimeoutException} when no reply came in time
   */
  public <R> CompletionStage<R> ask(
      String entityId, Function<ActorRef<R>, M> message, Duration timeout) {
    var answered = new CompletableFuture<Void>();
    // Without an executor, stages of an ask continue on the JDK's common pool.
    return AskPattern.<ShardingEnvelope<M>, R>ask(
            region,
            replyTo -> {
              repeat(() -> tell(entityId, message.apply(replyTo)), answered, MAX_COPIES);
              return new ShardingEnvelope<>(entityId, message.apply(replyTo));
            },
            timeout,
            system.scheduler())
        .whenCompleteAsync((reply, failure) -> answered.complete(null), system.executionContext());
  }

  /** One copy is not enough: for a moment, the coordinator may still name the failed node. */
  private void repeat(Runnable send, CompletableFuture<Void> answered, int copiesLeft) {
    Runnable check =
        () -> {
          if (answered.isDone() || copiesLeft == 0) {
            return;
          }
          boolean mayBeLost = hasLostMember.getAsBoolean();
          if (mayBeLost) {
            send.run();
          }
          repeat(send, answered, mayBeLost ? copiesLeft - 1 : copiesLeft);
        };
    var timer = system.scheduler().scheduleOnce(REPEAT_INTERVAL, check, system.executionContext());
    var unused = answered.thenRun(timer::cancel);
  }

  /** Sends a message, which may get lost. */
  public void tell(String entityId, M message) {
    region.tell(new ShardingEnvelope<>(entityId, message));
  }

  /** Rendezvous hashing: when a node becomes unreachable, only its own keys move. */
  public static Optional<NodeId> nodeByHash(String key, Collection<NodeId> nodes) {
    return nodes.stream()
        .max(
            Comparator.<NodeId>comparingLong(node -> EntityId.hash(key + '@' + node))
                .thenComparing(Comparator.naturalOrder()));
  }

  /** The members that are up and reachable. */
  static Map<Address, NodeId> reachableNodes(Cluster cluster) {
    var state = cluster.state();
    Map<Address, NodeId> nodes = new HashMap<>();
    for (var member : state.getMembers()) {
      if (member.status().equals(MemberStatus.up()) && !state.getUnreachable().contains(member)) {
        nodeOf(member).ifPresent(node -> nodes.put(member.address(), node));
      }
    }
    return nodes;
  }

  private static <M> Behavior<M> orWarmUp(String entityId, Function<String, Behavior<M>> entity) {
    return EntityId.isWarmUp(entityId)
        ? Behaviors.setup(context -> Behaviors.stopped())
        : entity.apply(entityId);
  }

  private static Optional<NodeId> nodeOf(Member member) {
    return member.getRoles().stream()
        .filter(role -> role.startsWith(ROLE_PREFIX))
        .map(role -> new NodeId(role.substring(ROLE_PREFIX.length())))
        .findFirst();
  }

  private static final class Extractor<M> extends ShardingMessageExtractor<ShardingEnvelope<M>, M> {
    @Override
    public String entityId(ShardingEnvelope<M> envelope) {
      return envelope.entityId();
    }

    @Override
    public String shardId(String entityId) {
      return EntityId.shardOf(entityId);
    }

    @Override
    public M unwrapMessage(ShardingEnvelope<M> envelope) {
      return envelope.message();
    }
  }

  /**
   * An entity id, written {@code <home>~<localId>}. The shard {@code <home>-<k>} has the entities
   * of one home node whose {@code localId} hashes to {@code k}.
   */
  record EntityId(NodeId home, String localId) {
    static final int SHARDS_PER_NODE = 8;
    static final NodeId UNPINNED = new NodeId("nowhere");

    private static final char ENTITY = '~';
    private static final char WARM_UP = '!';

    /** The id of a dummy entity. Starting it starts shard {@code k} of the node. */
    static String warmUp(NodeId home, int k) {
      return home.value() + WARM_UP + k;
    }

    static boolean isWarmUp(String entityId) {
      int at = entityId.indexOf(ENTITY);
      int warm = entityId.indexOf(WARM_UP);
      return warm >= 0 && (at < 0 || warm < at);
    }

    static EntityId parse(String entityId) {
      int at = entityId.indexOf(ENTITY);
      if (at < 0) {
        throw new IllegalArgumentException("not an entity id <home>~<localId>: '" + entityId + "'");
      }
      return new EntityId(new NodeId(entityId.substring(0, at)), entityId.substring(at + 1));
    }

    String entityId() {
      return home.value() + ENTITY + localId;
    }

    /** The same on all nodes. */
    static String shardOf(String entityId) {
      if (isWarmUp(entityId)) {
        int at = entityId.indexOf(WARM_UP);
        return entityId.substring(0, at) + '-' + entityId.substring(at + 1);
      }
      var id = parse(entityId);
      return id.home().value() + '-' + hash(id.localId()) % SHARDS_PER_NODE;
    }

    static NodeId homeOfShard(String shardId) {
      return new NodeId(shardId.substring(0, shardId.lastIndexOf('-')));
    }

    static long hash(String text) {
      var crc = new CRC32C();
      crc.update(text.getBytes(StandardCharsets.UTF_8));
      return crc.getValue();
    }
  }
}
