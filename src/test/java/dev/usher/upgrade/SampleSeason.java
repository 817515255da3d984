package dev.usher.upgrade;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.usher.cli.local.LocalCluster;
import dev.usher.replica.ClusterVersion;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;

/**
 * One use of each feature that a running node has. Add a new feature here, under its cluster
 * version: the next release's sample then stores it, and {@link ReleaseCommandsIT} lets the last
 * release read it.
 */
final class SampleSeason {
  private final String id;
  private final ObjectNode report;
  private final ObjectNode subscriptions;

  /**
   * @param id differs between the seasons of one house
   * @param report gets the names of what is made, and the node's answers about it
   */
  SampleSeason(String id, ObjectNode report) {
    this.id = id;
    this.report = report;
    subscriptions = report.objectNode().put("id", id);
  }

  /**
   * Makes the accounts, the venue and the settings that all seasons share.
   *
   * @param clockBehind how far the node's clock is behind that of this process
   */
  static void openHouse(SampleSale sale, Duration clockBehind) throws IOException {
    sale.awaitNewestVersion();
    sale.open(Instant.now().minus(clockBehind).plus(Duration.ofDays(1)));
    if (sale.hasVersion(ClusterVersion.V6)) {
      SampleOrders.prepare(sale);
    }
    if (sale.hasVersion(ClusterVersion.V7)) {
      SampleCustomers.prepare(sale);
    }
    if (sale.hasVersion(ClusterVersion.V11)) {
      SampleRuns.prepare(sale);
    }
  }

  /** Plays the part that may be long ago when the season is finished. */
  void begin(SampleSale sale, Duration clockBehind) {
    if (sale.hasVersion(ClusterVersion.V8)) {
      new SampleSubscriptions(sale, subscriptions).sell(clockBehind);
    }
  }

  /**
   * @param timeToPay the time until the season's open order expires
   */
  void finish(SampleSale sale, Duration timeToPay) {
    if (sale.hasVersion(ClusterVersion.V11)) {
      new SampleRuns(sale, part("runs")).make();
      new SampleWholeNights(sale, part("wholeNights")).make();
    }
    if (sale.hasVersion(ClusterVersion.V10)) {
      new SamplePurchases(sale, part("purchases")).make();
      new SampleMoves(sale, part("moves")).make();
    }
    if (sale.hasVersion(ClusterVersion.V9)) {
      new SampleBalances(sale, part("balances")).make();
      new SampleNights(sale, part("nights")).make();
      new SampleContacts(sale, part("contacts")).make();
    }
    if (sale.hasVersion(ClusterVersion.V8)) {
      new SampleSubscriptions(sale, subscriptions).changeAndRenew();
      report.withArray("subscriptions").add(subscriptions);
      new SampleCorrections(sale, part("corrections")).make();
    }
    if (sale.hasVersion(ClusterVersion.V7)) {
      report.withArray("customers").add(new SampleCustomers(sale).serve(id));
    }
    if (sale.hasVersion(ClusterVersion.V6)) {
      report.withArray("orders").add(new SampleOrders(sale).sell(id, timeToPay));
    }
    sale.settleBookings();
  }

  /** Leaves a return half done. Only version 11 returns a night in steps. */
  void breakOffAReturn(SampleSale sale, LocalCluster cluster, NodeDebugger debugger)
      throws IOException, InterruptedException {
    if (sale.hasVersion(ClusterVersion.V11) && !sale.hasVersion(ClusterVersion.V12)) {
      new SampleBrokenReturn(sale, part("brokenReturns")).make(cluster, debugger);
    }
  }

  private ObjectNode part(String key) {
    return report.withArray(key).addObject().put("id", id);
  }
}
