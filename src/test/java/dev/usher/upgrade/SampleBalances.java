package dev.usher.upgrade;

import static dev.usher.grpc.testing.TextClient.euros;
import static dev.usher.upgrade.SampleOrders.seat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.usher.grpc.testing.TextClient;

/**
 * Money that is left open, set off and settled. A seat costs 25 euros at the revue, and 40 at the
 * ball.
 */
final class SampleBalances {
  private static final String TRANSFER = "bank_transfer { reference: 'Sheet 7' }";

  private final SampleOrders orders;
  private final TextClient manager;
  private final ObjectNode told;
  private final String id;
  private final String revue;
  private final String ball;

  /**
   * @param told this season's part of the report, which starts with only an {@code id}
   */
  SampleBalances(SampleSale sale, ObjectNode told) {
    this.told = told;
    orders = new SampleOrders(sale);
    manager = sale.client(SampleCustomers.MANAGER);
    id = told.required("id").asText();
    revue = "events/revue-" + id;
    ball = "events/ball-" + id;
  }

  /** Makes one of each at new events, and records the answers. */
  void make() {
    orders.publish("revue-" + id, SampleSale.FAR_AHEAD, 25, "");
    orders.publish("ball-" + id, SampleSale.FAR_AHEAD, 40, "");
    var cash = SampleCorrections.openTill(manager, "side-" + id);

    var school =
        atCounter(
            "SellTickets",
            seat(revue, "a-1") + " " + seat(revue, "a-2"),
            "invoice { buyer_display_name: 'Moor School' buyer_postal_address: 'York' }");
    exchange(school, "a-1", "");
    settle(school, 25 + 40, TRANSFER + " received " + euros(60));
    record("partlyPaid", school);

    var dearer = exchange(atCounter("SellTickets", seat(revue, "b-1"), cash), "b-1", cash);
    manager.call("ReturnTickets", "name: '%s' reason: 'Ill'", dearer);
    settle(dearer, -40, cash);
    record("paidOutAtOnce", dearer);

    var reserved = atCounter("ReserveTickets", seat(revue, "c-1"), "");
    settle(reserved, 25, TRANSFER + " received " + euros(30));
    manager.await("GetBooking", reserved, "state", "STATE_CONFIRMED");
    record("overpaid", reserved);
  }

  /** Settles what is open. Each call fails for another balance. */
  void assertUsable() {
    settle(told.required("partlyPaid").asText(), 5, TRANSFER);
    settle(told.required("overpaid").asText(), -5, TRANSFER);
  }

  private String atCounter(String method, String seats, String terms) {
    return manager.make(
        method,
        "parent: '%s' choice { %s } customer { display_name: 'Mia' } %s",
        revue,
        seats,
        terms);
  }

  private String exchange(String old, String seatId, String tender) {
    return manager
        .call(
            "ExchangeTickets",
            "name: '%s' %s new_event: '%s' choice { %s } pay_later: true %s",
            old,
            seat(revue, seatId),
            ball,
            seat(ball, seatId),
            tender)
        .requiredAt("/newBooking/name")
        .asText();
  }

  private void settle(String name, int balance, String money) {
    manager.call("Settle", "name: '%s' expected_balance %s %s", name, euros(balance), money);
  }

  private void record(String key, String booking) {
    told.put(key, booking);
    orders.read(told, "GetBooking", "name: '" + booking + "'", "");
  }
}
