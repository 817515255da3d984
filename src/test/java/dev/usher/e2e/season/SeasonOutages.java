package dev.usher.e2e.season;

import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static dev.usher.e2e.season.SeasonCalls.await;
import static dev.usher.e2e.season.SeasonCalls.newId;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.TransferLeadershipRequest;
import dev.usher.api.exchange.v1.ExchangeServiceGrpc;
import dev.usher.api.exchange.v1.ExchangeTicketsRequest;
import dev.usher.cli.client.NodeChannels;
import dev.usher.cli.local.ProcessSpec;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.tools.scenario.LeaderLookup;
import dev.usher.tools.scenario.Poll;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;

/** Kills nodes at chosen moments, and starts them again. */
record SeasonOutages(EndToEndFixture fixture) {
  static final String SERIES_A = "groups/seats-0";
  static final String SERIES_B = "groups/seats-1";

  /**
   * Kills the node that runs an exchange from series A to series B while the old tickets are
   * locked. The leader of B is suspended meanwhile, so the exchange cannot end before B's next
   * election. The caller starts the node again.
   */
  void killAfterLock(SeasonCounter counter, ExchangeTicketsRequest exchange) {
    var seller = leadOnlySeriesB();
    var coordinator = leaderOf(SERIES_A);
    var threads = Executors.newVirtualThreadPerTaskExecutor();
    try (var channels = new NodeChannels(List.of(coordinator.clientAddress()))) {
      var clerk = counter.clientAt(channels);
      var method = ExchangeServiceGrpc.getExchangeTicketsMethod();
      // Loads the code and opens the connection before the time until the election runs.
      clerk.call(method, exchange.toBuilder().setValidateOnly(true).build());
      fixture.cluster().freeze(seller);
      try {
        var unused = threads.submit(() -> clerk.call(method, exchange));
        await("the lock", () -> CardSale.read(clerk, exchange.getName()).getExchangesCount() > 0);
        fixture.cluster().kill(coordinator);
      } finally {
        fixture.cluster().resume(seller);
        threads.shutdownNow();
      }
    }
  }

  private ProcessSpec leadOnlySeriesB() {
    var free = new ArrayList<>(fixture.cluster().layout().nodes());
    free.removeAll(List.of(leaderOf("groups/system"), leaderOf(SERIES_A)));
    if (!free.contains(leaderOf(SERIES_B))) {
      var request =
          TransferLeadershipRequest.newBuilder()
              .setGroup(SERIES_B)
              .setTarget("nodes/" + free.getFirst().name())
              .setRequestId(newId());
      var operator = fixture.sale().operator();
      operator.call(ClusterServiceGrpc.getTransferLeadershipMethod(), request.build());
    }
    return leaderOf(SERIES_B);
  }

  /** Returns when the node is back and all refunds are made. */
  void cancelAndKillLeader(SeasonOffice office, String event, String group, Runnable meanwhile) {
    var leader = leaderOf(group);
    var cancellation = office.cancel(event).getEvent().getCancellation();
    fixture.cluster().kill(leader);
    assertThat(cancellation.getComplete()).isFalse();

    meanwhile.run();
    await("the walk ends", () -> office.read(event).getCancellation().getComplete());
    startNodes();
    fixture.awaitSettlements();
  }

  void restartAllNodes() {
    fixture.cluster().layout().nodes().forEach(fixture.cluster()::kill);
    startNodes();
  }

  void startNodes() {
    fixture.cluster().start(progress -> {});
  }

  ProcessSpec leaderOf(String group) {
    var leader = Poll.until(TIMEOUT, () -> LeaderLookup.find(fixture.status(), group));
    return fixture.node(leader.orElseThrow().id());
  }
}
