package dev.usher.node.application;

import dev.usher.booking.PaymentChangeRelay;
import dev.usher.node.cluster.ClusteredSystem;
import dev.usher.raft.NodeId;
import dev.usher.sharding.ShardedEntities;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding.ShardCommand;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;

/** Starts the actors that other nodes can reach: by Cluster Sharding, or in the simulator. */
public interface ActorPlacement {
  /**
   * As {@link ShardedEntities#init(ActorSystem, EntityTypeKey, NodeId, Object, BiFunction)}.
   *
   * @return empty while this node is not in a cluster
   */
  <M> Supplier<Optional<ShardedEntities<M>>> entities(
      EntityTypeKey<M> key, M stop, BiFunction<String, ActorRef<ShardCommand>, Behavior<M>> entity);

  /**
   * As {@link PaymentChangeRelay}.
   *
   * @param listener gets the ids that other nodes report
   * @return reports an id to the other nodes; it may get lost
   */
  Consumer<String> paymentChanges(Consumer<String> listener);

  /** Call its methods before the clustered system starts. */
  static ActorPlacement in(ClusteredSystem clustered, NodeId self) {
    return new ActorPlacement() {
      @Override
      public <M> Supplier<Optional<ShardedEntities<M>>> entities(
          EntityTypeKey<M> key,
          M stop,
          BiFunction<String, ActorRef<ShardCommand>, Behavior<M>> entity) {
        return clustered.register(
            cluster -> ShardedEntities.init(cluster, key, self, stop, entity));
      }

      @Override
      public Consumer<String> paymentChanges(Consumer<String> listener) {
        var relay = clustered.register(cluster -> PaymentChangeRelay.init(cluster, listener));
        return id -> relay.get().ifPresent(others -> others.tellOthers(id));
      }
    };
  }
}
