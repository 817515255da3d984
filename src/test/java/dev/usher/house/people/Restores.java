package dev.usher.house.people;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.CreateGuestSessionRequest;
import dev.usher.api.booking.v1.UnblockSeatsRequest;
import dev.usher.api.payment.v1.CreateRefundRequest;
import dev.usher.api.restore.v1.GetLostPaymentRequest;
import dev.usher.api.restore.v1.ListLostPaymentsRequest;
import dev.usher.api.restore.v1.ListLostPaymentsResponse;
import dev.usher.api.restore.v1.LostPayment;
import dev.usher.api.restore.v1.OpenClusterRequest;
import dev.usher.api.restore.v1.OpenClusterResponse;
import dev.usher.api.restore.v1.ResolveLostPaymentRequest;
import dev.usher.backup.SalesClosure;
import dev.usher.backup.copy.Generation;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.world.SimulatedCluster;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The operator's part in the loss of all disks: restoring the continuous copy, and opening the
 * cluster. {@link LastSales} plays a loss that the copy does not cover.
 */
record Restores(SimulatedHouse house, Operators operators, Auditor auditor, ApiCaller finance) {
  private static final Duration MAX_WAIT_FOR_COPY = Duration.ofSeconds(10);
  private static final Duration MAX_OPENING = Duration.ofMinutes(2);
  private static final int KEPT_DAYS = 7;

  /**
   * Loses all disks in the middle of the day, at an instant when the copy has all that is
   * committed. So the model holds for everybody, though calls, payments and mails are under way.
   */
  void loseDisksInMidSale() {
    long endMs = house.loop.millis() + MAX_WAIT_FOR_COPY.toMillis();
    while (!house.cluster.isCopied(house.cluster.lastIndexes())) {
      if (house.loop.millis() > endMs) {
        return;
      }
      house.sleep(Duration.ofMillis(10));
    }
    var report = restoreAndOpen(preview -> {});
    Expect.equal(report.getPausedEventsList(), List.of(), "what is paused after a loss of nothing");
    Expect.equal(report.getDroppedChangeCount(), 0L, "what is dropped after a loss of nothing");
    house.count(Reached.DISKS_ARE_LOST_IN_MID_SALE);
  }

  /**
   * Starts all nodes from old disks: those of an earlier day, or of a cluster that has been
   * replaced. They must close, sell nothing and send nothing. Then the right disks come back. Call
   * it when all is quiet.
   */
  void bootOldDisks(SimulatedCluster.Disks old) {
    var cluster = house.cluster;
    boolean isReplaced = cluster.hasReplaced(old);
    if (!isReplaced && old.lastIndexes().equals(cluster.lastIndexes())) {
      return;
    }
    var present = cluster.disks();
    house.story.tell("FAULT", isReplaced ? "the old machines come back" : "all disks are set back");
    cluster.setBack(old, house.chance(50));
    // Requests that are under way arrive before the first node has started again.
    house.sleep(Duration.ofMillis(400));
    var writes = cluster.writesOutside();
    var expected = isReplaced ? SalesClosure.State.REPLACED : SalesClosure.State.BEHIND;
    long endMs = house.loop.millis() + MAX_OPENING.toMillis();
    while (!cluster.isWhole()
        || !cluster.nodes().stream().allMatch(node -> node.closure().state() == expected)) {
      Expect.that(house.loop.millis() < endMs, "a node with old disks is not %s", expected);
      requireClosed();
      house.sleep(Duration.ofMillis(500));
    }
    if (house.chance(50)) {
      // The verdict must outlast a restart at which the target is down.
      cluster.target().orElseThrow().hang(true);
      house.loop.anyOf(cluster.nodes()).process().crash();
    }
    house.sleep(Duration.ofSeconds(30));
    requireClosed();
    Expect.equal(cluster.writesOutside(), writes, "what the nodes with old disks have sent");
    cluster.target().orElseThrow().hang(false);
    cluster.putBack(present);
    endMs = house.loop.millis() + MAX_OPENING.toMillis();
    while (!cluster.isWhole() || unfinishedCopy().isPresent()) {
      Expect.that(house.loop.millis() < endMs, "the nodes do not go on with their right disks");
      house.sleep(Duration.ofSeconds(1));
    }
    house.count(
        isReplaced ? Reached.REPLACED_CLUSTER_CLOSES : Reached.DISKS_THAT_ARE_SET_BACK_CLOSE);
  }

  /** Returns what the opening was going to do, as its preview said. */
  OpenClusterResponse restoreAndOpen(Consumer<OpenClusterResponse> whileClosed) {
    long lossMs = house.loop.millis();
    house.story.tell("FAULT", "all disks are lost");
    try {
      house.cluster.restoreFromCopy();
    } catch (IOException e) {
      throw new AssertionError("the copy cannot be restored", e);
    }
    var writes = house.cluster.writesOutside();
    house.cluster.target().orElseThrow().hang(false);
    house.sleep(house.loop.between(Duration.ofSeconds(3), Duration.ofSeconds(8)));
    requireClosed();

    var preview = open(OpenClusterRequest.newBuilder().setValidateOnly(true));
    Expect.that(
        preview.hasBackupTime() && Timestamps.toMillis(preview.getBackupTime()) <= lossMs,
        "the opening after the loss at %d says %s",
        lossMs,
        preview);
    Expect.equal(house.cluster.writesOutside(), writes, "what the closed cluster has sent");
    whileClosed.accept(preview);
    long endedBeforeMs = house.holdsEndedMs;
    house.holdsEndedMs = house.loop.millis();
    var report =
        open(OpenClusterRequest.newBuilder().setDropChangeCount(preview.getDroppedChangeCount()));
    // A repeated call may find that an earlier one has ended holds.
    if (preview.getLostPaymentCount() + report.getLostPaymentCount() == 0
        && !report.getAlreadyOpen()) {
      house.holdsEndedMs = endedBeforeMs;
    }
    long endMs = house.loop.millis() + MAX_OPENING.toMillis();
    while (house.cluster.hasAClosedNode()) {
      Expect.that(house.loop.millis() < endMs, "a node stays closed after the opening");
      house.sleep(Duration.ofSeconds(1));
    }
    return preview;
  }

  /** No node takes a new guest, whatever it has applied so far. */
  private void requireClosed() {
    var visitor = new ApiCaller(house, "visitor");
    for (int node = 0; node < house.cluster.nodes().size(); node++) {
      visitor.sendNextTo(node);
      try {
        visitor.callOnce(CreateGuestSessionRequest.newBuilder());
        throw new AssertionError("a closed cluster has taken a guest");
      } catch (CallRefused refused) {
        Expect.that(
            refused.isTemporary() || refused.reason.equals("CLOSED_AFTER_RESTORE"),
            "a closed cluster says %s",
            refused.getMessage());
      }
    }
  }

  /** Tries again while the target does not answer. */
  private OpenClusterResponse open(OpenClusterRequest.Builder request) {
    while (true) {
      try {
        return operators.caller().call(request, "OLD_CLUSTER_ACTIVE");
      } catch (CallRefused refused) {
        Expect.that(
            refused.getMessage().contains("Cannot tell"),
            "the opening is refused: %s",
            refused.getMessage());
        house.sleep(Duration.ofSeconds(2));
      }
    }
  }

  /** Returns what keeps the copy from being whole, proved and pruned. Call it when all is quiet. */
  Optional<String> unfinishedCopy() {
    var committed = house.cluster.lastIndexes();
    house.sleep(Duration.ofMillis(1_500));
    for (var node : house.cluster.nodes()) {
      var copy = node.copy().orElseThrow();
      var problem = copy.problem();
      Expect.that(
          problem.filter(text -> text.startsWith("reading it back")).isEmpty(),
          "the copy of %s fails its check: %s",
          node.id(),
          problem);
      if (problem.isPresent() || copy.checked().isEmpty()) {
        return Optional.of("the copy of " + node.id() + " is not proved: " + problem);
      }
    }
    return Optional.of("the copy lacks entries").filter(any -> !house.cluster.isCopied(committed));
  }

  /** Returns the days on which the generations at the target began. */
  SortedSet<LocalDate> copiedDays() {
    return house.cluster.target().orElseThrow().bucket.objects().keySet().stream()
        .flatMap(name -> Generation.parse(name).stream())
        .map(generation -> LocalDate.ofInstant(generation.began(), ZoneOffset.UTC))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** However far the clock has jumped, the copy keeps its last seven days. */
  void requireKept(SortedSet<LocalDate> before) {
    var now = copiedDays();
    var all = new TreeSet<>(before);
    all.addAll(now);
    var last = all.reversed().stream().limit(KEPT_DAYS).toList();
    Expect.that(now.containsAll(last), "the copy has the days %s, and had %s", now, before);
  }

  /**
   * Finance works through the lost payments once all payments have ended, and staff release their
   * seats. A payment that Usher has completed or refunded by itself needs nothing.
   */
  void settleLostPayments() {
    ListLostPaymentsResponse listed = finance.call(ListLostPaymentsRequest.newBuilder());
    for (var row : listed.getLostPaymentsList()) {
      Expect.that(
          house.model.payer(row.getPurchase()).filter(ModelPayer::isPaid).isEmpty(),
          "the payment of the paid %s is listed as lost",
          row.getPurchase());
      LostPayment lost = finance.call(GetLostPaymentRequest.newBuilder().setName(row.getName()));
      if (auditor.writeOff(lost)) {
        boolean refunds = house.chance(50);
        if (refunds) {
          finance.call(
              CreateRefundRequest.newBuilder()
                  .setParent(lost.getName())
                  .setAmount(lost.getAmount()));
        }
        house.count(refunds ? Reached.LOST_PAYMENT_IS_REFUNDED : Reached.LOST_PAYMENT_IS_KEPT);
      }
      finance.call(ResolveLostPaymentRequest.newBuilder().setName(row.getName()));
    }
    if (house.holdsEndedMs > 0) {
      for (var show : house.model.shows()) {
        operators
            .caller()
            .find(
                UnblockSeatsRequest.newBuilder().setParent(show.name()).setLabel("Lost payments"));
      }
      house.holdsEndedMs = 0;
    }
  }
}
