package dev.usher.tools.scenario;

import com.google.type.Money;
import dev.usher.api.booking.v1.Seat;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.payment.v1.Card;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.client.PageFetcher;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.local.LocalCluster;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.cli.local.SandboxClient;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A running local cluster with one event on sale.
 *
 * @param anonymous calls without a session
 * @param operator calls with the operator's session
 * @param price price of every seat
 */
public record SaleClusterFixture(
    LocalCluster cluster,
    NodeChannels channels,
    UsherClient anonymous,
    UsherClient operator,
    Event event,
    Money price,
    SandboxClient sandbox)
    implements AutoCloseable {
  private static final int CONCURRENT_SIGN_UPS = 8;
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(30);
  private static final Duration UNTIL_EVENT = Duration.ofDays(90);

  /** Imports the seating plan of a playhouse and puts an event on sale there. */
  public static SaleClusterFixture open(LocalCluster cluster, byte[] seatingPlan, Money price) {
    return open(cluster, "playhouse", seatingPlan, price);
  }

  /**
   * Imports the seating plan and puts an event on sale, with the same price for every seat.
   *
   * @param venueId id of the new venue
   */
  public static SaleClusterFixture open(
      LocalCluster cluster, String venueId, byte[] seatingPlan, Money price) {
    var layout = cluster.layout();
    var channels =
        new NodeChannels(
            layout.nodes().stream().map(ProcessSpec::clientAddress).toList(), layout.clientTls());
    var anonymous = UsherClient.of(channels, CALL_TIMEOUT);
    var operator =
        Buyer.logInOnceCreated(anonymous, layout.operatorEmail(), layout.operatorPassword());
    var organizer = new OrganizerClient(operator);
    var venue = organizer.importVenue(venueId, seatingPlan);
    var event =
        organizer.publish(
            "opening-night", "Opening night", venue, price, Instant.now().plus(UNTIL_EVENT));
    return new SaleClusterFixture(
        cluster, channels, anonymous, operator, event, price, SandboxClient.of(cluster));
  }

  public List<Buyer> buyers(int count, Card card) {
    return Buyer.createAll(anonymous, "buyer", count, CONCURRENT_SIGN_UPS, card);
  }

  /** All seats of the event; a linearizable read. */
  public List<Seat> seats() {
    return PageFetcher.seats(anonymous, event.getName(), false);
  }

  /** The payment provider's totals in the event's currency. */
  public SandboxClient.LedgerTotals ledgerTotals() {
    return sandbox.ledgerTotals(price.getCurrencyCode());
  }

  /** Closes the connections. The cluster keeps running. */
  @Override
  public void close() {
    channels.close();
    sandbox.close();
  }
}
