package dev.usher.node.settings;

import com.typesafe.config.Config;
import dev.usher.room.Beacon;
import java.util.Optional;

/**
 * {@code usher.rooms}.
 *
 * @param maxTurnsPerSecond of all rooms together, unless the provider allows fewer
 */
public record RoomSettings(Optional<Beacon> beacon, int maxTurnsPerSecond) {
  static RoomSettings read(Config usher) {
    var delay = NodeSettings.positive(usher, "rooms.beacon-delay");
    var beacon =
        Optional.of(usher.getString("rooms.beacon-url").strip().replaceFirst("(/info)?/*$", ""))
            .filter(url -> !url.isEmpty())
            .map(url -> new Beacon(NodeSettings.httpUri(url, "rooms.beacon-url"), delay));
    var key = "rooms.max-turns-per-second";
    return new RoomSettings(beacon, (int) NodeSettings.atLeast(usher.getInt(key), 1, key));
  }

  /**
   * As many buyers as the nodes may serve. Each needs an authorization and a capture, and the
   * provider also counts the request of its card form.
   */
  public double turnsPerSecond(PaymentSettings.Rates cluster) {
    double buyers = maxTurnsPerSecond;
    if (cluster.perEndpoint() > 0) {
      buyers = Math.min(buyers, cluster.perEndpoint());
    }
    if (cluster.total() > 0) {
      buyers = Math.min(buyers, cluster.total() / 3.0);
    }
    return buyers;
  }
}
