package dev.usher.app.subscription;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingPdf;
import dev.usher.api.booking.v1.ListBlocksResponse;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.order.v1.Bill;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.api.order.v1.Series;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.api.order.v1.Subscription;
import dev.usher.api.payment.v1.ReconcilePaymentsResponse;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.Interruption;
import dev.usher.booking.recovery.OrderRecovery;
import dev.usher.document.TestPdfs;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ann has a child's seat A-1 at both dates of a series, and Bob has A-2. The series is renewed. */
class RenewalStepsTest {
  private static final String RENEW =
      "name: 'series/new$n' renewed_series: 'series/old$n' reserve: true ";
  private static final String FIRST_CALL = RENEW + "renew_end_time { $soon } request_id: 'first$n'";

  @AutoClose private static final EdgeFixture edge = new EdgeFixture();

  @BeforeAll
  static void prepare() {
    ApiScene.prepare(edge);
    edge.startMailQueues();
  }

  private static ApiScene subscribe() {
    var scene = new ApiScene(edge);
    for (var series : List.of("old", "new")) {
      scene
          .put("$one", new ApiScene(edge).get("$kind"))
          .put("$two", new ApiScene(edge).get("$kind"));
      var etag =
          scene.field(
              "ORGANIZER",
              "SaveSeries etag",
              "series { name: 'series/"
                  + series
                  + "$n' display_name: 'Classics' same_seat: true events: ['$one', '$two'] prices {"
                  + " category: 'stalls' price { $euros } } prices { category: 'stalls' kind_id:"
                  + " 'child' price { currency_code: 'EUR' units: 6 } } }");
      scene.put("$etag", etag);
    }
    scene.call(
        "OPERATOR",
        "ImportTickets",
        "parent: 'series/old$n' tickets { place: 'A-1' display_name: 'Ann' kind: 'Child' } tickets"
            + " { place: 'A-2' display_name: 'Bob' }");
    subscribers(scene).forEach(each -> scene.put("$" + each.getDisplayName(), each.getUser()));
    return scene;
  }

  private static List<Subscriber> subscribers(ApiScene scene) {
    return scene
        .call(
            ListSubscribersResponse.class,
            "clerk",
            "ListSubscribers",
            "name: 'series/old$n' renewing_series: 'series/new$n'")
        .getSubscribersList();
  }

  private static List<Booking> reservations(ApiScene scene, String user) {
    return scene
        .call(Bill.class, "clerk", "GetBill", "name: '" + user + "/bill'")
        .getReservationsList()
        .stream()
        .map(Bill.Reservation::getBooking)
        .toList();
  }

  /** Each reservation as its kind and its price in euros. */
  private static List<String> terms(ApiScene scene, String user) {
    return reservations(scene, user).stream()
        .map(each -> each.getLines(0).getSold().getKindId() + each.getTotal().getUnits())
        .toList();
  }

  @Test
  @Tag("slow")
  void eachGetsAllDatesOnceAtTheirKindWhereverItBreaksOff() {
    Interruption.atEachStep(step -> {
      var scene = subscribe();

      step.breakOffAndRepeat(edge.groups(), () -> scene.reason("clerk", "RenewSeries", FIRST_CALL));
      var recovery = new OrderRecovery(edge.seats);
      recovery
          .find(Set.of())
          .toCompletableFuture()
          .join()
          .forEach(order -> recovery.complete(order).toCompletableFuture().join());

      assertThat(terms(scene, "$Ann")).containsExactly("child3", "child3");
      assertThat(terms(scene, "$Bob")).containsExactly("full5", "full5");
    });
  }

  @Test
  void aLaterDeadlineReachesAllDatesOfAnInvitationThatHasBrokenOff() {
    Interruption.atEachStep(step -> {
      var scene = subscribe();
      var forBob = FIRST_CALL + " subscriber: '$Bob'";
      step.breakOff(edge.groups(), () -> scene.reason("clerk", "RenewSeries", forBob));

      scene.call(
          "clerk", "RenewSeries", forBob.replace("$soon", "$later").replace("first", "second"));
      var recovery = new OrderRecovery(edge.seats);
      recovery
          .find(Set.of())
          .toCompletableFuture()
          .join()
          .forEach(order -> recovery.complete(order).toCompletableFuture().join());

      var deadlines =
          reservations(scene, "$Bob").stream().map(each -> each.getCounter().getPayByTime());
      assertThat(deadlines.distinct()).hasSizeLessThan(2);
    });
  }

  @Test
  void aSecondInvitationThatBreaksOffIsNotRefusedItsOwnSeats() {
    Interruption.atEachStep(step -> {
      var scene = subscribe();
      scene.call("clerk", "RenewSeries", FIRST_CALL + " subscriber: '$Bob'");
      pass(8);
      var again = FIRST_CALL.replace("$soon", "$later") + " subscriber: '$Bob'";
      var problems = new ArrayList<String>();

      step.breakOffAndRepeat(
          edge.groups(),
          () -> {
            var reason = scene.reason("clerk", "RenewSeries", again);
            if (reason.isEmpty()) {
              problems.addAll(
                  scene
                      .call(RenewSeriesResponse.class, "clerk", "RenewSeries", again)
                      .getProblemsList());
            }
            return reason;
          });

      assertThat(problems).isEmpty();
      assertThat(reservations(scene, "$Bob")).isNotEmpty();
    });
  }

  @Test
  @Tag("slow")
  void aSeatThatSellsMeanwhileCostsItsSubscriberAllDatesAndNobodyElseAny() {
    Interruption.atEachStep(step -> {
      var scene = subscribe();
      var sale =
          "parent: '$two' choice { seats: '$two/seats/A-1' } free_reason: 'Press' request_id:"
              + " 's$n'";

      var reasons =
          step.race(
              edge.groups(),
              () -> scene.reason("clerk", "RenewSeries", FIRST_CALL),
              () -> scene.reason("BOX_OFFICE", "SellTickets", sale));

      boolean isSold = reasons.rival().isEmpty();
      assertThat(reasons.procedure()).isEmpty();
      assertThat(reservations(scene, "$Ann")).hasSize(isSold ? 0 : 2);
      assertThat(
              scene.reason(
                  "BOX_OFFICE", "SellTickets", sale.replace("$two", "$one").replace("s$n", "t$n")))
          .isEqualTo(isSold ? "" : "SEAT_UNAVAILABLE");
      assertThat(reservations(scene, "$Bob")).hasSize(2);
    });
  }

  @ParameterizedTest
  @CsvSource({
    "waits, RENEWAL_OPEN",
    "cancels one, RENEWAL_OPEN",
    "cancels both, RENEWAL_ENDED",
    "pays, RENEWAL_RENEWED",
    "pays and cancels one, RENEWAL_RENEWED",
    "pays and cancels both, RENEWAL_ENDED"
  })
  void aSecondRenewalInvitesNobodyAgainAndExtendsWhatIsOpen(String ann, Subscriber.Renewal status) {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    var names = reservations(scene, "$Ann").stream().map(Booking::getName).toList();
    if (ann.startsWith("pays")) {
      pay(scene, "$Ann");
    }
    names
        .subList(0, ann.endsWith("both") ? 2 : ann.endsWith("one") ? 1 : 0)
        .forEach(name ->
            scene.call("clerk", "CancelBooking", "name: '" + name + "' reason: 'Moves away'"));
    int open = reservations(scene, "$Ann").size();
    int queued = edge.queuedMails();

    var again =
        scene.call(
            RenewSeriesResponse.class, "clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(again.getReservedCount()).isZero();
    assertThat(again.getProblemsList()).isEmpty();
    assertThat(subscribers(scene))
        .as("one mail each")
        .filteredOn(each -> each.getRenewal() == Subscriber.Renewal.RENEWAL_OPEN)
        .hasSize(edge.queuedMails() - queued);
    assertThat(subscribers(scene))
        .filteredOn(each -> each.getDisplayName().equals("Ann"))
        .map(each -> each.getRenewal() + " " + each.getLapsed())
        .containsExactly(status + " false");
    assertThat(reservations(scene, "$Ann"))
        .map(each -> "seconds: " + each.getCounter().getPayByTime().getSeconds())
        .isEqualTo(Collections.nCopies(open, scene.get("$later")));
  }

  /** Takes many steps, since one log entry lapses only a few of the reservations of all tests. */
  private static void pass(int days) {
    edge.groups().forEach(group -> group.advanceTime(Duration.ofDays(days)));
    for (int i = 0; i < 200; i++) {
      edge.groups().forEach(group -> group.advanceTime(Duration.ofMillis(1)));
    }
    edge.accounts.logInAgain();
  }

  private static List<String> stages(ApiScene scene) {
    return subscribers(scene).stream()
        .map(each ->
            each.getDisplayName()
                + " "
                + each.getRenewal().name().replace("RENEWAL_", "")
                + (each.getLapsed() ? " lapsed" : "")
                + (each.getCanReserveAgain() ? " again" : ""))
        .sorted()
        .toList();
  }

  /** The renewal's block at the first date: its seats without a holder, and its end. */
  private static List<String> block(ApiScene scene) {
    return scene
        .call(ListBlocksResponse.class, "ORGANIZER", "ListBlocks", "parent: '$one'")
        .getBlocksList()
        .stream()
        .map(block ->
            block.getBlockedCount() + " until seconds: " + block.getReleaseTime().getSeconds())
        .toList();
  }

  private static void decline(ApiScene scene, String user) {
    reservations(scene, user)
        .forEach(each ->
            scene.call("clerk", "CancelBooking", "name: '" + each.getName() + "' reason: 'No'"));
  }

  @Test
  void aLaterDayInvitesOnceMoreWhoHasLapsedButNotWhoHasDeclined() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    decline(scene, "$Bob");
    scene.call("ORGANIZER", "UnblockSeats", "parent: '$one' selector { seats: '$one/seats/A-2' }");
    pass(8);
    assertThat(stages(scene)).containsExactly("Ann ENDED lapsed again", "Bob ENDED");
    assertThat(block(scene)).containsExactly(scene.fill("1 until $later"));
    int queued = edge.queuedMails();

    var again = FIRST_CALL.replace("$soon", "$later");
    assertThat(scene.call(RenewSeriesResponse.class, "clerk", "RenewSeries", again))
        .isEqualTo(RenewSeriesResponse.newBuilder().setKeptCount(1).setReservedCount(1).build());
    scene.call("clerk", "RenewSeries", again);

    assertThat(terms(scene, "$Ann")).containsExactly("child3", "child3");
    assertThat(edge.queuedMails()).isEqualTo(queued + 1);
    decline(scene, "$Ann");
    assertThat(stages(scene)).containsExactly("Ann ENDED", "Bob ENDED");
  }

  @Test
  void oneLapsedSubscriberIsReservedAgainAndTheOthersSeatsGoOnSaleWithTheBlock() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    pass(8);

    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later } subscriber: '$Ann'");

    assertThat(stages(scene)).containsExactly("Ann OPEN", "Bob ENDED lapsed again");
    assertThat(block(scene)).containsExactly(scene.fill("1 until $later"));
    pay(scene, "$Ann");
    pass(7);
    assertThat(block(scene)).isEmpty();
    scene.call(
        "BOX_OFFICE",
        "SellTickets",
        "parent: '$two' choice { seats: '$two/seats/A-2' } free_reason: 'Press' request_id: 's$n'");
    assertThat(stages(scene)).containsExactly("Ann RENEWED", "Bob ENDED lapsed");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void whatWasAgreedBeforeTheLapseStaysBlockedAndIsReservedAgain(boolean isMerged) {
    var scene = subscribe();
    scene.put("$payer", scene.get("$Bob"));
    if (isMerged) {
      scene.put(
          "$payer",
          scene.field(
              "clerk",
              "SaveCustomer name",
              "customer { display_name: 'Robert' } request_id: 'r$n'"));
      scene.call("clerk", "MergeCustomer", "name: '$payer' other: '$Bob'");
    }
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    scene.put("$date", reservations(scene, "$payer").getFirst().getName());
    var usual =
        scene.call(Subscription.class, "clerk", "GetSubscription", "name: '$date'").getBookings(0);
    scene.put("$first", usual.getName().replaceFirst("/bookings/.*", ""));
    scene.call(
        "clerk",
        "ChangeSubscription",
        "name: '$date' choice { seats: '$first/seats/A-3' kind_ids: 'child' } request_id: 'c$n'");
    pass(8);
    assertThat(block(scene)).containsExactly(scene.fill("2 until $later"));

    var again =
        scene.call(
            RenewSeriesResponse.class, "clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(again)
        .isEqualTo(RenewSeriesResponse.newBuilder().setKeptCount(2).setReservedCount(2).build());
    assertThat(terms(scene, "$payer")).containsExactly("child3", "child3");
    assertThat(subscribers(scene))
        .map(each -> each.getSeatIdsList() + " " + each.getRenewalSeatIdsList())
        .containsExactlyInAnyOrder("[A-1] [A-1]", "[A-2] [A-3]");
    assertThat(block(scene)).singleElement().asString().startsWith("0 until");
  }

  @Test
  void aNightThatHasMovedStaysOnSaleAlsoAfterASecondInvitation() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    var date =
        reservations(scene, "$Bob").stream()
            .map(Booking::getName)
            .filter(name -> name.startsWith(scene.get("$one") + "/"));
    scene.call(
        "clerk",
        "UpdateReservation",
        "name: '%s' new_event: '$event' choice { seats: '$event/seats/A-2' } request_id: 'm$n'"
            .formatted(date.collect(onlyElement())));
    assertThat(block(scene)).singleElement().asString().startsWith("0 until");

    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(block(scene))
        .singleElement()
        .asString()
        .startsWith("0 until")
        .doesNotEndWith(scene.get("$later"));
  }

  /** Bob's invitation lapses after he has changed the date {@code $one} for {@code $event}. */
  private static ApiScene lapseWithAnotherNight() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    var date =
        reservations(scene, "$Bob").stream()
            .map(Booking::getName)
            .filter(name -> name.startsWith(scene.get("$one") + "/"));
    scene.call(
        "clerk",
        "UpdateReservation",
        "name: '%s' new_event: '$event' choice { seats: '$event/seats/A-3' } request_id: 'm$n'"
            .formatted(date.collect(onlyElement())));
    scene.put("$agreed", nights(scene).toString());
    pass(8);
    return scene;
  }

  /** Each of Bob's reservations as its seat and its price in euros. */
  private static List<String> nights(ApiScene scene) {
    return reservations(scene, "$Bob").stream()
        .map(each -> each.getSeats(0) + "=" + each.getTotal().getUnits())
        .sorted()
        .toList();
  }

  private static void sell(ApiScene scene, String event, String seat) {
    scene.call(
        "BOX_OFFICE",
        "SellTickets",
        "parent: '%s' choice { seats: '%1$s/seats/%s' } free_reason: 'Press' request_id: 's$n'"
            .formatted(event, seat));
  }

  @Test
  void everyFurtherInvitationKeepsAChangedNightThoughItsOldSeatIsSold() {
    var scene = lapseWithAnotherNight();
    sell(scene, "$one", "A-2");
    assertThat(stages(scene)).contains("Bob ENDED lapsed again");

    for (int i = 0; i < 2; i++) {
      long end = edge.first.time() / 1000 + Duration.ofHours(20).toSeconds();
      pass(i);
      var again =
          RENEW + "subscriber: '$Bob' renew_end_time { seconds: %d }".formatted(end + i * 86_400L);
      int queued = edge.queuedMails();
      scene.call("clerk", "RenewSeries", again);
      scene.call("clerk", "RenewSeries", again);

      assertThat(nights(scene)).hasSize(2).hasToString(scene.get("$agreed"));
      assertThat(edge.queuedMails()).isEqualTo(queued + 1);
    }
    pay(scene, "$Bob");

    assertThat(stages(scene)).contains("Bob RENEWED");
    assertThat(
            scene
                .call(ReconcilePaymentsResponse.class, "FINANCE", "ReconcilePayments", "")
                .getDifferencesList())
        .isEmpty();
  }

  @Test
  void aChangedNightComesBackAfterARenewalForAllAndAfterAMistakenDecline() {
    var scene = lapseWithAnotherNight();

    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(nights(scene)).hasToString(scene.get("$agreed"));
    assertThat(block(scene))
        .as("the old seat stays on sale")
        .singleElement()
        .asString()
        .startsWith("0 until");

    scene.put("$date", reservations(scene, "$Bob").getFirst().getName());
    scene.call("clerk", "DeclineSubscription", "name: '$date' request_id: 'd$n'");
    scene.put(
        "$first", scene.field("clerk", "GetSubscription event", "name: '$date' allow_ended: true"));
    scene.call(
        "clerk",
        "ChangeSubscription",
        "name: '$date' allow_ended: true choice { seats: '$first/seats/A-2' } request_id: 'c$n'");

    assertThat(nights(scene)).hasToString(scene.get("$agreed").replace("A-3", "A-2"));
  }

  @Test
  void theSeriesOwnDateReplacesAChangedNightWhoseSeatIsGone() {
    var scene = lapseWithAnotherNight();
    sell(scene, "$event", "A-3");

    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(nights(scene))
        .containsExactlyInAnyOrder(scene.fill("$one/seats/A-2=5"), scene.fill("$two/seats/A-2=5"));
  }

  @Test
  void theSeriesOwnDateReplacesAChangedNightThatStartsBeforeTheNewDeadline() {
    var scene = lapseWithAnotherNight();
    long start = edge.first.time() / 1000 + Duration.ofDays(2).toSeconds();
    scene.call(
        "ORGANIZER",
        "UpdateEvent",
        "event { name: '$event' start_time { seconds: " + start + " } }");

    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(nights(scene))
        .containsExactlyInAnyOrder(scene.fill("$one/seats/A-2=5"), scene.fill("$two/seats/A-2=5"));
  }

  @Test
  void aNightThatIsMovedByTwoCopiesOfOneRequestIsRefusedToNeither() {
    Interruption.atEachStep(step -> {
      var scene = subscribe();
      scene.call("clerk", "RenewSeries", FIRST_CALL + " subscriber: '$Bob'");
      var move =
          scene.fill(
              "name: '%s' new_event: '$event' choice { seats: '$event/seats/A-2' } request_id: 'm$n'"
                  .formatted(reservations(scene, "$Bob").getFirst().getName()));
      Supplier<String> copy = () -> scene.reason("clerk", "UpdateReservation", move);

      var reasons = step.raceAtReads(edge.groups(), copy, copy);

      assertThat(reasons.procedure() + reasons.rival()).isEmpty();
      assertThat(reservations(scene, "$Bob")).hasSize(2);
    });
  }

  @Test
  void aLapsedSubscriberWhoLogsInTakesTheSeatsWhileTheBlockLasts() {
    var scene = subscribe();
    save(scene, stored(scene, "old").toBuilder().setPublished(true));
    var never = Timestamps.fromSeconds(9_000_000_000L);
    save(scene, stored(scene, "new").toBuilder().setPublished(true).setSaleStartTime(never));
    var seat = stored(scene, "old").getEvents(0) + "/seats/A-3";
    var held =
        scene.call(
            Order.class,
            "owner",
            "HoldSeries",
            "name: 'series/old$n' choices { seats: '" + seat + "' }");
    scene.call(
        "owner",
        "CreateOrder",
        "items { holds: ['%s', '%s'] } provider_payment_method: 'pm_card_visa' request_id: 'o$n'"
            .formatted(held.getParts(0).getHold(), held.getParts(1).getHold()));
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    var hold = "name: 'series/new$n' choices { seats: '$one/seats/A-3' }";
    pass(8);

    assertThat(logInAgain(scene).reason("owner", "HoldSeries", hold)).isEmpty();
    pass(7);
    assertThat(logInAgain(scene).reason("owner", "HoldSeries", hold)).isEqualTo("SALE_NOT_STARTED");
  }

  private static ApiScene logInAgain(ApiScene scene) {
    var login = "email: '$email' password: '$password'";
    return scene.put("$token", scene.field("anonymous", "CreateSession token", login));
  }

  private static void pay(ApiScene scene, String user) {
    var names = reservations(scene, user).stream().map(Booking::getName).toList();
    scene.call(
        "clerk",
        "SellOrder",
        "items { reservations: ['" + String.join("', '", names) + "'] } $cash request_id: 'p$n'");
  }

  private static Series save(ApiScene scene, Series.Builder series) {
    var request = "series { " + TextFormat.printer().printToString(series) + " }";
    return scene.call(Series.class, "ORGANIZER", "SaveSeries", request);
  }

  private static Series stored(ApiScene scene, String series) {
    return SubscriptionOffice.storedSeries(scene, scene.fill(series + "$n"));
  }

  @Test
  void theBlockFollowsALaterDayUpToTheFirstDateThoughAllItsSeatsAreReserved() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    long start =
        scene.call(Event.class, "clerk", "GetEvent", "name: '$one'").getStartTime().getSeconds();

    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { seconds: " + (start - 60) + " }");

    assertThat(block(scene)).containsExactly("0 until seconds: " + start);
    assertThat(stored(scene, "new").getRenewBlockEndTime().getSeconds()).isEqualTo(start);
  }

  @Test
  void theWordsOfTheHouseOutlastCallersThatDoNotKnowThem() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", FIRST_CALL + " invitation_text: 'Welcome back!'");
    scene.call("clerk", "RenewSeries", FIRST_CALL);
    var known = stored(scene, "new").toBuilder().clearInvitationText().clearRenewBlockEndTime();

    var saved = save(scene, known);

    assertThat(saved.getInvitationText()).isEqualTo("Welcome back!");
    assertThat("seconds: " + saved.getRenewBlockEndTime().getSeconds())
        .isEqualTo(scene.get("$later"));
  }

  /** Ann has four seats at each date, and a postal address. */
  private static ApiScene inviteByPost(int dates, String words) {
    var scene = new ApiScene(edge);
    scene.call(
        "OPERATOR",
        "UpdateHouse",
        "house { display_name: 'The Globe' legal_name: 'Globe Theatre Ltd' postal_address: '21 New"
            + " Walk\\nLondon SE1 9DT' bank_account: 'Globe Theatre Ltd, IBAN GB33 BUKB 2020 1555"
            + " 5555 55' } update_mask { paths: ['display_name', 'legal_name', 'postal_address',"
            + " 'bank_account'] }");
    for (var series : List.of("old", "new")) {
      var ids =
          IntStream.range(0, series.equals("old") ? 2 : dates)
              .mapToObj(i -> scene.fill(series + "-" + i + "-$n"))
              .toList();
      for (var id : ids) {
        edge.publishNextMonth(id, 4);
        var title =
            ids.indexOf(id) % 3 == 0
                ? "A Midsummer Night Dream, with the music of Mendelssohn"
                : "Tosca";
        scene.call(
            "ORGANIZER",
            "UpdateEvent",
            "event { name: 'events/%s' display_name: '%s' }".formatted(id, title));
      }
      scene.call(
          "ORGANIZER",
          "SaveSeries",
          "series { name: 'series/%s$n' display_name: 'Classics' same_seat: true events: ['events/%s'] prices { category: 'stalls' price { $euros } } }"
              .formatted(series, String.join("', 'events/", ids)));
    }
    var ticket =
        " tickets { place: 'A-%d' order: 'o' display_name: 'Ann Lee' postal_address: '2 Hill"
            + " Road\\n"
            + "York' }";
    scene.call(
        "OPERATOR",
        "ImportTickets",
        "parent: 'series/old$n'"
            + IntStream.rangeClosed(1, 4)
                .mapToObj(ticket::formatted)
                .collect(Collectors.joining()));
    scene.call("clerk", "RenewSeries", FIRST_CALL + " invitation_text: '" + words + "'");
    var ann = subscribers(scene).getFirst();
    return scene.put("$Ann", ann.getUser()).put("$renewal", ann.getRenewalBooking());
  }

  private static ByteString pdf(ApiScene scene, String request) {
    return scene.call(BookingPdf.class, "clerk", "GetBookingsPdf", request).getContent();
  }

  /** The address zone of DIN 5008 form B, and the return address above it. */
  private static void assertAddressed(ByteString pdf) throws IOException {
    assertThat(TestPdfs.textIn(pdf, 20, 62.7, 85, 27.3))
        .containsExactly("Ann Lee", "2 Hill Road", "York");
    assertThat(TestPdfs.textIn(pdf, 20, 45, 85, 17.7))
        .containsExactly("Globe Theatre Ltd · 21 New Walk · London SE1 9DT");
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 32})
  @Tag("slow")
  void aLetterWithTheLongestWordsIsOnePageForAWindowEnvelope(int dates) throws IOException {
    var words = "Wir freuen uns <b>sehr</b> auf Sie und Ihre Gäste. ".repeat(11) + "Bis bald!";
    var scene = inviteByPost(dates, words + "\\nAda".repeat(6) + "\\nGlobe");

    for (var language : List.of("en", "de")) {
      var pdf =
          pdf(
              scene,
              "bookings: '$renewal' content: CONTENT_RESERVATION language: '" + language + "'");

      assertThat(TestPdfs.pages(pdf)).hasSize(1);
      assertAddressed(pdf);
      assertThat(TestPdfs.textIn(pdf, 125, 85, 75, 10))
          .singleElement()
          .asString()
          .matches("\\d+\\.? \\S+ 20\\d\\d");
      assertThat(TestPdfs.text(pdf))
          .contains(words + " Ada".repeat(6) + " Globe")
          .containsOnlyOnce("A, " + (language.equals("en") ? "Seat 4" : "Platz 4"));
      assertThat(TestPdfs.qrCodes(pdf))
          .singleElement()
          .asString()
          .contains(scene.get("$renewal").replaceFirst("events/(.*)/bookings/", "/pay/$1/") + "#");
    }
  }

  @Test
  void furtherPagesOfALongBillHaveTheNameAndNoCode() {
    var scene = inviteByPost(2, "");
    edge.publishNextMonth(scene.fill("extra$n"), 20);
    for (int i = 1; i <= 20; i++) {
      scene.call(
          "clerk",
          "ReserveTickets",
          "parent: 'events/extra$n' choice { seats: 'events/extra$n/seats/A-%d' } customer { user: '$Ann' } request_id: 'r%1$d-$n'"
              .formatted(i));
    }

    var pdf = pdf(scene, "bookings: '$renewal' content: CONTENT_RESERVATION");

    assertThat(TestPdfs.pages(pdf))
        .hasSizeGreaterThan(1)
        .allMatch(page -> page.contains("Ann Lee"));
    assertThat(TestPdfs.qrCodes(pdf)).hasSize(1);
  }

  @Test
  void theTicketsOfARenewalWithoutEmailFollowACoverPage() throws IOException {
    var scene = inviteByPost(2, "");
    pay(scene, "$Ann");
    var ann = subscribers(scene).getFirst();
    var request =
        "cover_pages: true bookings: ['" + String.join("', '", ann.getBookingsToPostList()) + "']";

    var pdf = pdf(scene, request);

    assertThat(ann.getTicketsToPost()).isEqualTo(8);
    assertThat(TestPdfs.pages(pdf)).hasSize(9).first().asString().contains("Your 8 tickets");
    assertAddressed(pdf);
    assertThat(scene.reason("FINANCE", "GetBookingsPdf", request)).isEqualTo("ROLE_REQUIRED");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          clerk | $reserve renew_end_time { $soon } invitation_text: '1\\n2\\n3\\n4\\n5\\n6\\n7\\n8\\n9' | FIELD_INVALID
          clerk | $reserve renew_end_time { $soon } subscriber: 'users/nobody' | RESOURCE_NOT_FOUND
          clerk | name: 'series/new$n' renewed_series: 'series/new$n' renew_end_time { $soon } | FIELD_INVALID
          clerk | name: 'series/new$n' renewed_series: 'series/old$n' renew_end_time { seconds: 1 } | FIELD_INVALID
          clerk | $reserve renew_end_time { seconds: 9000000000 } | FIELD_INVALID
          ORGANIZER | $reserve renew_end_time { $soon } | ROLE_REQUIRED
          """)
  void aRefusedRenewalBlocksNothing(String caller, String request, String reason) {
    var scene = subscribe();
    scene.put("$reserve", scene.fill(RENEW));
    var before = edge.first.applied().size() + edge.second.applied().size();

    assertThat(scene.reason(caller, "RenewSeries", request)).isEqualTo(reason);
    assertThat(edge.first.applied().size() + edge.second.applied().size()).isEqualTo(before);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          OPERATOR | EraseUser | name: '$Ann' | 1 | ""
          ORGANIZER | BlockSeats | parent: '$two' label: 'Press' selector { seats: '$two/seats/A-1' } | 1 | ""
          ORGANIZER | SaveSeries | series { $new etag: '$etag' } | 2 | full5 full5
          """)
  void whatHasChangedForOneSubscriberConcernsNoOther(
      String caller, String method, String request, int reserved, String annsTerms) {
    var scene = subscribe();
    scene.put(
        "$new",
        scene.fill(
            "name: 'series/new$n' display_name: 'Classics' same_seat: true events: ['$one', '$two']"
                + " prices { category: 'stalls' price { $euros } }"));
    scene.call(caller, method, request);

    var renewal = scene.call(RenewSeriesResponse.class, "clerk", "RenewSeries", FIRST_CALL);

    assertThat(renewal.getReservedCount()).isEqualTo(reserved);
    assertThat(renewal.getProblemsList()).isEmpty();
    assertThat(terms(scene, "$Bob")).containsExactly("full5", "full5");
    if (!method.equals("EraseUser")) {
      assertThat(String.join(" ", terms(scene, "$Ann"))).isEqualTo(annsTerms);
    }
  }

  @ParameterizedTest
  @CsvSource({"true, RENEWAL_RENEWED", "false, RENEWAL_SEAT_TAKEN"})
  void aSubscriptionOfAnotherUserRenewsOnlyIfBothAreOneCustomer(
      boolean isMerged, Subscriber.Renewal status) {
    var scene = subscribe();
    scene.call(
        "OPERATOR",
        "ImportTickets",
        "parent: 'series/new$n' tickets { place: 'A-1' display_name: 'Anne' }");
    scene.put(
        "$anne", scene.field("clerk", "ListSubscribers subscribers.user", "name: 'series/new$n'"));
    if (isMerged) {
      scene.call("clerk", "MergeCustomer", "name: '$Ann' other: '$anne'");
    }

    assertThat(subscribers(scene))
        .map(Subscriber::getRenewal)
        .containsExactlyInAnyOrder(status, Subscriber.Renewal.RENEWAL_NOT_INVITED);
  }

  @Test
  void twoMergedSubscribersAreEachInvitedOnceAsTheCustomerThatStays() {
    var scene = subscribe();
    scene.put(
        "$stays",
        scene.field(
            "clerk", "SaveCustomer name", "customer { name: '$Bob' display_name: 'Robert' }"));
    scene.call("clerk", "UpdateContact", "name: '$stays' email: '$email'");
    scene.call("clerk", "MergeCustomer", "name: '$stays' other: '$Ann'");

    scene.call("clerk", "RenewSeries", FIRST_CALL);
    var anns =
        reservations(scene, "$stays").stream()
            .filter(each -> each.getTotal().getUnits() == 3)
            .toList();
    anns.forEach(each ->
        scene.call(
            "clerk", "CancelBooking", "name: '" + each.getName() + "' reason: 'Moves away'"));
    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(anns).hasSize(2).map(Booking::getUser).containsOnly(scene.get("$stays"));
    assertThat(terms(scene, "$stays")).containsExactly("full5", "full5");
    assertThat(subscribers(scene))
        .map(each -> each.getDisplayName() + " " + each.getEmail() + " " + each.getRenewal())
        .containsExactlyInAnyOrder(
            scene.fill("Robert $email RENEWAL_OPEN"), scene.fill("Robert $email RENEWAL_ENDED"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anInvitationForACustomerLeavesWhatItsDuplicateHasGivenUp(boolean wasPaid) {
    var scene = subscribe();
    scene.put(
        "$stays",
        scene.field(
            "clerk", "SaveCustomer name", "customer { name: '$Bob' display_name: 'Robert' }"));
    scene.call("clerk", "MergeCustomer", "name: '$stays' other: '$Ann'");
    scene.call("clerk", "RenewSeries", FIRST_CALL + " subscriber: '$Ann'");
    var dates = reservations(scene, "$stays");
    if (wasPaid) {
      scene.call(
          "FINANCE",
          "Settle",
          "name: '%s' other_names: '%s' bank_transfer {} expected_balance { currency_code: 'EUR' units: 6 } request_id: 'p$n'"
              .formatted(dates.getFirst().getName(), dates.getLast().getName()));
    }
    dates.forEach(each ->
        scene.call(
            "clerk", "CancelBooking", "name: '" + each.getName() + "' reason: 'Moves away'"));

    scene.call("clerk", "RenewSeries", FIRST_CALL + " subscriber: '$Bob'");
    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");

    assertThat(terms(scene, "$stays")).containsExactly("full5", "full5");
    assertThat(subscribers(scene))
        .map(Subscriber::getRenewal)
        .containsExactlyInAnyOrder(
            Subscriber.Renewal.RENEWAL_OPEN, Subscriber.Renewal.RENEWAL_ENDED);
  }

  /** As a buyer's own correction leaves it, and that of staff in earlier releases. */
  @Test
  void aSubscriptionWithAnAddressOfItsOwnIsRenewedAtThatAddress() {
    var scene = subscribe();
    scene.call("clerk", "UpdateContact", "name: '$Ann' email: 'wrong$n@example.org'");
    var ann =
        subscribers(scene).stream()
            .filter(each -> each.getDisplayName().equals("Ann"))
            .collect(onlyElement());
    edge.giveOwnAddress(ann.getUser(), ann.getBooking(), scene.get("$email"));

    scene.call("clerk", "RenewSeries", FIRST_CALL);

    assertThat(reservations(scene, "$Ann"))
        .map(each ->
            scene.field("clerk", "GetBookingHistory buyer.email", "name: '" + each.getName() + "'"))
        .containsExactly(scene.get("$email"), scene.get("$email"));
  }

  @Test
  void aLargeRenewalBlocksOnItsFirstPageAndReservesForEachSubscriberOnce() {
    var scene = new ApiScene(edge);
    for (var series : List.of("old", "new")) {
      edge.publishNextMonth(scene.fill(series + "-a$n"), 106);
      edge.publishNextMonth(scene.fill(series + "-b$n"), 106);
      scene.call(
          "ORGANIZER",
          "SaveSeries",
          "series { name: 'series/%s$n' display_name: 'Classics' same_seat: true events: ['events/%1$s-a$n', 'events/%1$s-b$n'] prices { category: 'stalls' price { $euros } } }"
              .formatted(series));
    }
    var pairs =
        IntStream.range(0, 106)
            .mapToObj(i ->
                " tickets { place: 'A-%d' order: 'o%d' display_name: 'Pair %2$d' }"
                    .formatted(i + 1, i / 2));
    scene.call(
        "OPERATOR",
        "ImportTickets",
        "parent: 'series/old$n'" + pairs.collect(Collectors.joining()));
    scene.call(
        "ORGANIZER",
        "BlockSeats",
        "parent: 'events/new-b$n' label: 'Press' selector { seats: 'events/new-b$n/seats/A-7' }");

    var first = scene.call(RenewSeriesResponse.class, "clerk", "RenewSeries", FIRST_CALL);
    var next = " page_token: '" + first.getNextPageToken() + "'";
    var second = scene.call(RenewSeriesResponse.class, "clerk", "RenewSeries", FIRST_CALL + next);

    assertThat(List.of(first.getKeptCount(), second.getKeptCount())).containsExactly(105, 0);
    assertThat(first.getTakenSeatIdsList()).containsExactly("A-7");
    assertThat(first.getReservedCount() + second.getReservedCount()).isEqualTo(52);
    assertThat(second.getNextPageToken()).isEmpty();
    var all = subscribers(scene);
    assertThat(all)
        .filteredOn(each -> each.getRenewal() != Subscriber.Renewal.RENEWAL_OPEN)
        .map(each -> each.getDisplayName() + " " + each.getRenewal())
        .containsExactly("Pair 3 RENEWAL_SEAT_TAKEN");
    var list = "name: 'series/old$n' renewing_series: 'series/new$n' page_size: 50";
    var token = scene.field("clerk", "ListSubscribers next_page_token", list);
    assertThat(
            scene
                .call(
                    ListSubscribersResponse.class,
                    "clerk",
                    "ListSubscribers",
                    list + " page_token: '" + token + "'")
                .getSubscribersList())
        .isEqualTo(all.subList(50, 53));
  }

  @Test
  void anEarlierEndShortensNoReservationAndMailsNobody() {
    var scene = subscribe();
    scene.call("clerk", "RenewSeries", RENEW + "renew_end_time { $later }");
    var before = reservations(scene, "$Ann");
    int queued = edge.queuedMails();

    scene.call("clerk", "RenewSeries", FIRST_CALL);

    assertThat(reservations(scene, "$Ann")).hasSize(2).isEqualTo(before);
    assertThat(edge.queuedMails()).isEqualTo(queued);
  }

  @Test
  void withACancelledDateTheOthersAreBlockedUntilTheEndButNotReserved() {
    var scene = subscribe();
    scene.call("ORGANIZER", "CancelEvent", "name: '$two' reason: 'Storm'");

    assertThat(scene.reason("clerk", "RenewSeries", FIRST_CALL)).isEqualTo("FIELD_INVALID");
    assertThat(
            scene.call(
                RenewSeriesResponse.class,
                "ORGANIZER",
                "RenewSeries",
                FIRST_CALL.replace("true", "false")))
        .isEqualTo(RenewSeriesResponse.newBuilder().setKeptCount(2).build());

    assertThat(
            scene
                .call(ListBlocksResponse.class, "ORGANIZER", "ListBlocks", "parent: '$one'")
                .getBlocksList())
        .map(block -> "seconds: " + block.getReleaseTime().getSeconds())
        .containsExactly(scene.get("$soon"));
  }
}
