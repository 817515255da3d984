package dev.usher.e2e;

import dev.usher.house.story.OrderStory;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Plays the simulator's fixed story on three node processes with two seat groups. */
@Order(1) // Before the shared cluster starts.
@Tag("release-long")
class OrderStoryIT {
  @Test
  void aSeasonOfOrdersAddsUp() {
    try (var fixture =
        EndToEndFixture.open(
            3,
            "usher.groups.seats = 2",
            "usher.payment { ways = [card, paypal, ideal], refund-periods.ideal = 20 s }",
            // A node's share of Stripe's limit.
            "usher.payment.requests-per-second = 6",
            "usher.raft { election-timeout-min = 1500 ms, election-timeout-max = 2000 ms }")) {
      var stage = new ProcessStage(fixture);
      stage.postToProvider("/usher/faults", "name=rate-limit");

      new OrderStory(stage).play();

      fixture.assertSeatsAndMoneyAgree();
    }
  }
}
