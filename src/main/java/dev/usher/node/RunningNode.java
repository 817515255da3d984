package dev.usher.node;

import dev.usher.node.application.Surroundings;
import dev.usher.node.settings.NodeSettings;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * What a rehearsal needs of the node in whose process it runs.
 *
 * @param requests of clients, since the start
 */
public record RunningNode(
    NodeSettings settings,
    Surroundings outside,
    BooleanSupplier isReady,
    LongSupplier requests,
    List<Replica<SeatGroupView>> seats) {

  /**
   * Starts a node of another cluster in this process, with only what a sale passes through: it has
   * no clustered system, outbox or operations port. It shares this node's fonts and languages.
   */
  public Node startStandIn(Path configFile, Consumer<Throwable> onFatal) {
    return Node.start(
        NodeSettings.from(NodeSettings.isolated(configFile)), onFatal, Optional.of(outside));
  }
}
