package dev.usher.grpc.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.order.v1.Order;
import dev.usher.api.restore.v1.ListLostPaymentsResponse;
import dev.usher.api.restore.v1.LostPayment;
import dev.usher.api.restore.v1.OpenClusterResponse;
import dev.usher.backup.RestoreMarker;
import dev.usher.backup.SalesClosure;
import dev.usher.booking.PendingSettlementExecutor;
import dev.usher.cli.term.ShortNames;
import dev.usher.environment.Environment;
import dev.usher.grpc.booking.SeatWatch;
import dev.usher.grpc.testing.ApiScene;
import dev.usher.grpc.testing.BooksFixture;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.grpc.testing.GrpcTestClient;
import dev.usher.grpc.testing.Interruption;
import dev.usher.grpc.testing.TestReversals;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.sandbox.SandboxFixture;
import dev.usher.payment.stripe.StripeProvider;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.seats.storage.ScratchFile;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Each thing that can happen after a backup, against what opening makes of it. The backup has a
 * booking at {@code $event}, an order with a part at {@code $ordered}, and no sale at {@code
 * $empty}.
 */
class OpeningTest {
  private static final Map<String, String> PURCHASES =
      Map.of(
          "CreateBooking",
              "parent: '$empty' booking { seats: ['$empty/seats/A-1', '$empty/seats/A-2'] }",
          "CreateOrder", "items { holds: '$emptyHold' gifts { $euros } } ");

  @AutoClose private static final EdgeFixture edge = new EdgeFixture();

  @BeforeAll
  static void prepare() {
    ApiScene.prepare(edge);
  }

  private static ApiScene sellBeforeTheBackup() {
    // The refunds of earlier scenes are then too old to be read.
    edge.groups().forEach(group -> group.advanceTime(Duration.ofDays(2)));
    edge.accounts.logInAgain();
    var scene = new ApiScene(edge);
    scene.fill("$booking $giftLimit");
    for (var event : List.of("$ordered", "$empty")) {
      scene.put(event, new ApiScene(edge).get("$event"));
      scene.put(
          event + "Hold",
          scene.field(
              "owner",
              "CreateHold name",
              "parent: '%s' hold { seats: '%1$s/seats/A-3' }".formatted(event)));
    }
    var order =
        scene.call(
            Order.class,
            "owner",
            "CreateOrder",
            "items { holds: '$orderedHold' } payment_method: '$card' request_id: 'o$n'");
    edge.groups().forEach(group -> group.advanceTime(Duration.ofSeconds(2)));
    return scene.put("$basket", order.getName()).put("$part", order.getParts(0).getBooking());
  }

  private static LocalReplica<SeatGroupView> copy(LocalReplica<SeatGroupView> group, int number) {
    var copy = group.copy(new SeatGroupState(number, ScratchFile.Factory.inTemporaryDirectory()));
    copy.setTime(group.time());
    return copy;
  }

  private static void refund(ApiScene scene, String booking) {
    var settlements = new PendingSettlementExecutor(edge.backend);
    for (var name : List.of(booking, "$basket")) {
      settlements.settle(TestReversals.read(edge, scene.get(name))).toCompletableFuture().join();
    }
  }

  /** Connects the scene to a closed node with these groups, and runs the script. */
  private static void restore(
      ApiScene scene, List<LocalReplica<SeatGroupView>> backup, Runnable script) {
    restore(scene, backup, Duration.ofDays(3), script);
  }

  private static void restore(
      ApiScene scene,
      List<LocalReplica<SeatGroupView>> backup,
      Duration ageOfBackup,
      Runnable script) {
    long nowMs = edge.first.time();
    var revisions =
        backup.stream()
            .collect(
                Collectors.toMap(
                    group -> group.group().value(),
                    group ->
                        group.readStale(SeatGroupView::revision).toCompletableFuture().join()));
    var marker =
        new RestoreMarker(revisions, nowMs - 1_000, nowMs, nowMs + ageOfBackup.toMillis(), "lost");
    var seats = new SeatGroups(List.copyOf(backup));
    var backend = edge.backend;
    try (var closure = new SalesClosure(Optional.of(marker), seats.all(), Environment.system())) {
      edge.closure = Optional.of(closure);
      try (var client =
          new GrpcTestClient(edge.bind(seats, SeatWatch.WatchSettings.DEFAULT).address())) {
        scene.connectTo(client);
        script.run();
      }
    } finally {
      edge.backend = backend;
    }
  }

  /** The seats of {@code $empty} that are blocked, and the events that are paused. */
  private static List<String> offSale(ApiScene scene) {
    var seats =
        scene
            .call(ListSeatsResponse.class, "clerk", "ListSeats", "parent: '$empty'")
            .getSeatsList()
            .stream()
            .filter(seat -> !seat.getBlock().isEmpty())
            .map(seat -> ShortNames.id(seat.getName()));
    var events =
        Stream.of("$event", "$ordered", "$empty")
            .filter(
                event ->
                    scene
                        .call(Event.class, "ORGANIZER", "GetEvent", "name: '" + event + "'")
                        .getPaused());
    return Stream.concat(seats, events).toList();
  }

  private static void goOn(ApiScene scene, String purchase, String refund, String booking) {
    if (!purchase.isEmpty()) {
      scene.put(
          "$new",
          scene.field(
              "owner",
              purchase + " name",
              PURCHASES.get(purchase)
                  + " payment_method: '$card' request_id: '"
                  + purchase
                  + "$n'"));
    }
    if (!refund.isEmpty()) {
      var seat =
          refund.equals("ReturnTickets")
              ? " seats: '" + scene.get(booking).replaceFirst("bookings/.*", "seats/A-1'")
              : "";
      scene.call("clerk", refund, "name: '" + booking + "' reason: 'Ill'" + seat);
      refund(scene, booking);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          # purchase | refund | of | lost cents | off sale
          "" | "" | "" | 0 | ""
          "" | CancelBooking | $booking | 0 | $event
          "" | ReturnTickets | $booking | 0 | $event
          "" | CancelBooking | $part | 0 | $ordered
          CreateBooking | "" | "" | 2500 | A-1 A-2
          CreateBooking | ReturnTickets | $new | 1250 | A-1 A-2 $empty
          CreateBooking | CancelBooking | $new | 0 | $empty
          CreateOrder | "" | "" | 2250 | A-3
          """)
  void openingListsAndKeepsOffSaleWhatIsInDoubt(
      String purchase, String refund, String booking, long lostMinor, String offSale) {
    var scene = sellBeforeTheBackup();
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));
    goOn(scene, purchase, refund, booking);

    restore(
        scene,
        backup,
        () -> {
          var preview =
              scene.call(
                  OpenClusterResponse.class, "OPERATOR", "OpenCluster", "validate_only: true");
          assertThat(offSale(scene)).isEmpty();
          assertThat(scene.call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", ""))
              .isEqualTo(preview);

          var lost = lostMinor == 0 ? List.of() : List.of(BooksFixture.eur(lostMinor));
          var listed =
              scene.call(ListLostPaymentsResponse.class, "FINANCE", "ListLostPayments", "");
          assertThat(preview.getLostPaymentsList()).map(LostPayment::getAmount).isEqualTo(lost);
          assertThat(listed.getLostPaymentsList()).map(LostPayment::getAmount).isEqualTo(lost);
          assertThat(preview.getLostPaymentCount()).isEqualTo(lost.size());
          assertThat(preview.getSecondReceiptsList()).isEmpty();
          assertThat(preview.getLostReversalCount())
              .as("refunds of what the backup has")
              .isEqualTo(refund.isEmpty() || booking.equals("$new") ? 0 : 1);
          assertThat(preview.getBackupTime().getSeconds()).isEqualTo(edge.first.time() / 1000);
          assertThat(String.join(" ", offSale(scene))).isEqualTo(offSale);
          assertThat(String.join(" ", preview.getPausedEventsList()))
              .isEqualTo(scene.fill(offSale.replaceAll("A-. ?", "")));
        });
  }

  @Test
  void theNodeStaysClosedUntilAllIsRecordedWhereverOpeningBreaksOff() {
    var scene = sellBeforeTheBackup();
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));
    goOn(scene, "CreateBooking", "CancelBooking", "$booking");

    Interruption.atEachStep(
        step -> {
          var groups = List.of(copy(backup.get(0), 0), copy(backup.get(1), 1));
          restore(
              scene,
              groups,
              () -> {
                step.breakOffAndRepeat(
                    List.copyOf(groups),
                    () -> {
                      assertThat(edge.closure.orElseThrow().isClosed()).isTrue();
                      return scene.reason("OPERATOR", "OpenCluster", "");
                    });

                assertThat(groups)
                    .map(
                        group ->
                            group
                                .readStale(view -> view.restores().openedRevision())
                                .toCompletableFuture()
                                .join())
                    .doesNotContain(0L);
                assertThat(offSale(scene)).containsExactly("A-1", "A-2", "$event");
                assertThat(scene.field("FINANCE", "ListLostPayments lost_payments.purchase", ""))
                    .isEqualTo(scene.get("$new"));
              });
        });
  }

  @Test
  void aLostPaymentThatFinanceHasRefundedPausesNothingAtTheNextOpening() {
    var scene = sellBeforeTheBackup();
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));
    goOn(scene, "CreateBooking", "", "");

    restore(
        scene,
        backup,
        () -> {
          var lost =
              scene
                  .call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", "")
                  .getLostPayments(0);
          scene.call(
              "FINANCE",
              "CreateRefund",
              "parent: '%s' amount { currency_code: 'EUR' units: 25 } request_id: 'r$n'"
                  .formatted(lost.getName()));
          scene.call("FINANCE", "ResolveLostPayment", "name: '" + lost.getName() + "'");
        });
    restore(
        scene,
        backup,
        () ->
            assertThat(scene.call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", ""))
                .returns(false, OpenClusterResponse::getAlreadyOpen)
                .returns(0, OpenClusterResponse::getPausedEventsCount));
  }

  @ParameterizedTest
  @CsvSource({"festival, 0", "lost, 1"})
  void ofOtherClustersWithTheSameAccountOnlyThatOfTheBackupCounts(String cluster, int lost) {
    var scene = sellBeforeTheBackup();
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));
    var settings =
        StripeProvider.StripeSettings.of(
            URI.create(edge.sandbox.sandbox.baseUrl()),
            SandboxFixture.SECRET,
            cluster,
            SandboxFixture.RETURN_URL);
    try (var other = new StripeProvider(settings, () -> Instant.ofEpochMilli(edge.first.time()))) {
      var id = "b" + cluster;
      var request =
          new PaymentProvider.AuthorizationRequest(
              "events/fair/bookings/" + id,
              id,
              "ann",
              1,
              5_500,
              "EUR",
              edge.sandbox.method(),
              false,
              edge.first.time(),
              "");
      var paid = (PaymentProvider.Authorized) other.authorize(request).toCompletableFuture().join();
      other.capture(paid.paymentId(), id).toCompletableFuture().join();
    }

    restore(
        scene,
        backup,
        () ->
            assertThat(
                    scene
                        .call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", "")
                        .getLostPaymentCount())
                .isEqualTo(lost));
  }

  @Test
  void itDoesNotOpenWhileTheOldClusterTakesPayments() {
    var scene = sellBeforeTheBackup();
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));

    restore(
        scene,
        backup,
        Duration.ofSeconds(1),
        () -> {
          var restored = scene.connectTo(edge.client);
          edge.groups().forEach(group -> group.advanceTime(Duration.ofSeconds(5)));
          goOn(scene, "CreateBooking", "", "");
          scene.connectTo(restored);

          assertThat(List.of("", "force: true"))
              .map(request -> scene.reason("OPERATOR", "OpenCluster", request))
              .containsExactly("OLD_CLUSTER_ACTIVE", "");
        });
  }

  @Test
  void aSeatThatTheBackupHasSoldToAnotherIsListedAndAResolvedPaymentIsNot() {
    var scene = sellBeforeTheBackup();
    scene.put(
        "$sold",
        scene.field(
            "clerk",
            "SellTickets name",
            "parent: '$empty' choice { seats: '$empty/seats/A-1' } $cash request_id: 's$n'"));
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));
    scene.call("clerk", "CancelBooking", "name: '$sold' reason: 'Ill'");
    goOn(scene, "CreateBooking", "", "");

    restore(
        scene,
        backup,
        () -> {
          var lost =
              scene
                  .call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", "")
                  .getLostPayments(0);
          var name = "name: '" + lost.getName() + "'";
          assertThat(lost.getUnavailableSeatsList())
              .containsExactly(scene.fill("$empty/seats/A-1"));
          assertThat(lost.getBuyerEmail()).isEqualTo(scene.get("$email"));
          assertThat(scene.call(LostPayment.class, "clerk", "GetLostPayment", name))
              .isEqualTo(lost);

          scene.call("FINANCE", "ResolveLostPayment", name);
          assertThat(scene.reason("clerk", "GetLostPayment", name)).isEqualTo("RESOURCE_NOT_FOUND");
        });
    restore(
        scene,
        backup,
        () ->
            assertThat(scene.call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", ""))
                .returns(false, OpenClusterResponse::getAlreadyOpen)
                .returns(0, OpenClusterResponse::getLostPaymentCount));
  }

  @ParameterizedTest
  @ValueSource(strings = {"CreateBooking", "CreateOrder"})
  void aPurchaseIsLostOrMayGetASecondReceiptUntilTheBackupHasItsLastStep(String purchase) {
    var scene = sellBeforeTheBackup();
    var backups = new CopyOnWriteArrayList<List<LocalReplica<SeatGroupView>>>();
    Runnable backUp = () -> backups.add(List.of(copy(edge.first, 0), copy(edge.second, 1)));
    var groups = List.of(edge.first, edge.second);
    groups.forEach(group -> group.beforeProposal(backUp));
    goOn(scene, purchase, "", "");
    groups.forEach(group -> group.beforeProposal(() -> {}));
    backUp.run();

    var verdicts = new StringBuilder();
    for (var backup : backups) {
      restore(
          scene,
          backup,
          () -> {
            var report = scene.call(OpenClusterResponse.class, "OPERATOR", "OpenCluster", "");
            report
                .getLostPaymentsList()
                .forEach(lost -> verdicts.append("lost ").append(lost.getPurchase()));
            report.getSecondReceiptsList().forEach(name -> verdicts.append("second ").append(name));
            verdicts.append(';');
          });
    }

    assertThat(verdicts.toString().replace(" " + scene.get("$new"), ""))
        .matches("(lost;)+(second;)+;");
  }

  @Test
  void lostPaymentsAreListedInPagesAndEachGroupOpensWithASeriesOfItsOwn() {
    var scene = sellBeforeTheBackup();
    var backup = List.of(copy(edge.first, 0), copy(edge.second, 1));
    var purchases = new ArrayList<String>();
    for (var purchase : PURCHASES.keySet()) {
      goOn(scene, purchase, "", "");
      purchases.add(scene.get("$new"));
    }

    restore(
        scene,
        backup,
        () -> {
          scene.call("OPERATOR", "OpenCluster", "");

          var first =
              scene.call(
                  ListLostPaymentsResponse.class, "FINANCE", "ListLostPayments", "page_size: 1");
          var second =
              scene.call(
                  ListLostPaymentsResponse.class,
                  "FINANCE",
                  "ListLostPayments",
                  "page_size: 1 page_token: '" + first.getNextPageToken() + "'");
          assertThat(List.of(first, second))
              .flatMap(ListLostPaymentsResponse::getLostPaymentsList)
              .map(LostPayment::getPurchase)
              .containsExactlyInAnyOrderElementsOf(purchases);
          assertThat(second.getNextPageToken()).isEmpty();
          assertThat(backup)
              .map(
                  group ->
                      group
                          .readStale(view -> view.ledger().lastReceipt())
                          .toCompletableFuture()
                          .join())
              .map(last -> last.getSeries().replaceFirst("R[0-9A-F]{6}$", "-") + last.getNumber())
              .containsExactly("A-0", "B-0");
        });
  }
}
