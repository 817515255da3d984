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
import dev.usher.backup.copy.Generation;
import dev.usher.house.model.Expect;
import dev.usher.house.model.ModelPayer;
import dev.usher.house.world.Excuse;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The operator's part in the loss of all disks: restoring the continuous copy, and opening the
 * cluster. {@link LastSales} plays a loss that the copy does not cover.
 */
record Restores(SimulatedHouse house, Operators operators, Auditor auditor, ApiCaller finance) {
  private static final Duration MAX_WAIT_FOR_COPY = Duration.ofSeconds(10);
  private static final Duration MAX_OPENING = Duration.ofMinutes(2);
  private static final Duration RETENTION = Duration.ofDays(30);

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
    house.count(Reached.DISKS_ARE_LOST_IN_MID_SALE);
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
    var report = open(OpenClusterRequest.newBuilder());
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

  /**
   * What a node with a wrong clock has written looks like the work of a cluster that still runs.
   */
  private OpenClusterResponse open(OpenClusterRequest.Builder request) {
    while (true) {
      try {
        return operators.caller().call(request, "OLD_CLUSTER_ACTIVE");
      } catch (CallRefused refused) {
        if (refused.getMessage().contains("Cannot tell")) {
          house.sleep(Duration.ofSeconds(2));
        } else {
          Expect.that(
              !request.getForce()
                  && house.faults.wasAClockAhead()
                  && house.story.excuses(Excuse.WRONG_CLOCK),
              "the opening is refused: %s",
              refused.getMessage());
          request.setForce(true);
        }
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
    var oldest = Instant.ofEpochMilli(house.loop.millis()).minus(RETENTION.plusDays(1));
    return house.cluster.target().orElseThrow().bucket.objects().keySet().stream()
        .filter(name -> Generation.parse(name).orElseThrow().began().isBefore(oldest))
        .findFirst()
        .map(name -> name + " is not pruned")
        .or(
            () ->
                Optional.of("the copy lacks entries")
                    .filter(any -> !house.cluster.isCopied(committed)));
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
