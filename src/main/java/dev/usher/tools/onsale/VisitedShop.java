package dev.usher.tools.onsale;

import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.local.ClusterLayout;
import java.util.List;

/**
 * Where visitors go.
 *
 * @param servers the nodes, or a proxy in front of them
 */
public record VisitedShop(List<NodeAddress> servers, boolean usesTls) {

  public static VisitedShop of(ClusterLayout layout) {
    return new VisitedShop(
        layout.clientAddresses(), layout.nodes().getFirst().clientAuthority().isPresent());
  }
}
