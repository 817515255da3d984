package dev.usher.app.subscription;

import static dev.usher.app.subscription.SubscriptionOffice.euros;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.TextFormat;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.order.v1.Order;
import dev.usher.api.order.v1.Subscriber.Renewal;
import dev.usher.api.order.v1.Subscription;
import dev.usher.api.order.v1.SubscriptionChange;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.Interruption;
import dev.usher.booking.recovery.SetOffRecovery;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Reservations;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.state.SeatGroupStateFixture;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a stored subscription makes possible; see {@link SubscriptionOffice} for the series. */
class StoredSubscriptionTest {
  @AutoClose private static final EdgeFixture edge = new EdgeFixture();
  private static TestOutbox outbox;

  private static final String SEASON = "begin 1; begin 2; begin 3; begin 4";

  private SubscriptionOffice office = new SubscriptionOffice(edge);

  @BeforeAll
  static void prepare() {
    SubscriptionOffice.prepare(edge);
    outbox = new TestOutbox(edge);
  }

  /** Returns what a customer has to pay in euros; it is negative if the customer is owed money. */
  private long balance(String who) {
    while (!new SetOffRecovery(edge.seats).find(Set.of()).toCompletableFuture().join().isEmpty()) {
      SubscriptionOffice.run(new SetOffRecovery(edge.seats));
    }
    return office.subscription(who).getBalance().getToSettle().getUnits();
  }

  private List<String> newMails(String who) {
    outbox.send();
    return edge.inbox.to(office.email(who)).stream()
        .map(each -> edge.inbox.take(office.email(who)).text())
        .toList();
  }

  @Test
  void whoLeavesIsNotInvitedAndWhoJoinsKeepsBothSeats() {
    office.play("sell A a-1 a-2; begin 1; decline A");
    assertThat(balance("A")).isEqualTo(-180);

    office.play("join B a-1 a-2");
    assertThat(office.subscription("B").getTotal().getUnits()).isEqualTo(180);
    office.play("matinee B a-1 a-2");
    assertThat(office.dates("B")).hasSize(3).containsOnly("a-1=30 a-2=30");
    assertThat(balance("B")).isZero();
    office.play("return B 3 a-2; return B 4 a-2");

    assertThat(office.renew()).isEqualTo("B a-1 a-2");
    office.assertBooksAgree();
  }

  @ParameterizedTest
  @ValueSource(strings = {"begin 1", "begin 1; begin 2; begin 3"})
  void theSeatsHaveTheirCorrectedNamesAlthoughTheLastDateIsCancelled(String since) {
    try (var own = new EdgeFixture()) {
      SubscriptionOffice.prepare(own);
      office = new SubscriptionOffice(own).play("sell A a-1; cancel 4");
      office.scene.call(
          "ORGANIZER",
          "CorrectVenuePlan",
          """
          name: 'venues/two' changes { seat_id: 'hall-a-1' number: '0' }
          additions { section: 'Hall' row: 'a' number: '7' }
          """);

      office.play("change A a-1 a-7; " + since + "; change A a-1 a-7:child");

      assertThat(office.subscription("A").getTicketsList())
          .extracting(each -> each.getSeat().getSeatId() + " " + each.getSeat().getNumber())
          .containsExactlyInAnyOrder("hall-a-1 0", "hall-a-7 7");
    }
  }

  @Test
  void aChildsTicketThatWasMovedToACategoryWithoutItsKindIsArchivedWithItsPrice() {
    try (var own = new EdgeFixture()) {
      SubscriptionOffice.prepare(own);
      office = new SubscriptionOffice(own);
      office.play("sell A a-1:child; move A 3 a-1 b-1; change A a-1:child a-2");
      office.scene.call(
          "clerk",
          "Settle",
          "name: '%s' expected_balance %s $cash".formatted(office.booking("A"), euros(120))
              + office.requestId());
      var before = office.stored("A");
      assertThat(office.dates("A")).contains("a-2=30 b-1=10");

      own.groups().forEach(group -> group.advanceTime(Duration.ofDays(500)));
      // Each entry archives the bookings or the seats of one date, and each date has two bookings.
      for (var booking : before) {
        var anyEntry = SeatGroupStateFixture.publish(booking.getEventId()).build();
        own.seats.propose("", anyEntry, EdgeFixture.TIMEOUT).toCompletableFuture().join();
      }

      assertThat(
              Stream.of(own.first, own.second)
                  .map(group ->
                      group.readStale(SeatGroupView::tableSizes).toCompletableFuture().join())
                  .mapToInt(sizes -> sizes.getOrDefault("archived_bookings", 0))
                  .sum())
          .isEqualTo(before.size());
      assertThat(office.stored("A"))
          .map(BookingRecord::getLinesList)
          .isEqualTo(before.stream().map(BookingRecord::getLinesList).toList());
    }
  }

  @Test
  void whoJoinsLateIsToldOfADateThatWasCancelledMeanwhile() {
    office.play("begin 1; cancel 2");
    var dates = Stream.of("2", "3", "4").map(each -> "'" + office.event(each) + "'").toList();

    assertThat(
            office.scene.reason(
                "clerk",
                "HoldSeries",
                "name: 'series/s$n' at_counter: true dates_left: true events: %s choices { seats: '%s/seats/hall-a-1' }"
                    .formatted(dates, office.event("2"))))
        .isEqualTo("EVENT_CANCELLED");
  }

  @Test
  void whoJoinsLateGetsNoSeatOfAnotherSubscriberAndChangesAtTheSameShares() {
    office.play("sell A a-1; begin 1; cancel 2; begin 3; return A 4");

    assertThat(office.attempt("join B a-1")).isEqualTo("SEAT_UNAVAILABLE");
    office.play("join B a-2 a-3:child");
    assertThat(office.dates("B")).containsExactly("a-2=30 a-3=10");
    office.play("change B b-1; begin 4");

    assertThat(balance("B")).isEqualTo(-20);
    assertThat(office.attempt("join C a-6")).isEqualTo("FIELD_INVALID");
    office.assertBooksAgree();
  }

  @Test
  @Tag("slow")
  void aChangeAfterTheLastDateMovesNoMoneyAndNeedsItsFlag() {
    office.play("sell A a-1; sell B a-2;" + SEASON);
    newMails("A");
    var old = office.change("A", List.of("b-1")).replace("allow_ended: true", "");

    assertThat(office.scene.reason("clerk", "ChangeSubscription", old + office.requestId()))
        .isEqualTo("NOT_RESERVED");
    assertThat(office.attempt("change A a-2")).isEqualTo("SEAT_UNAVAILABLE");
    assertThat(office.attempt("change A b-1:child")).isEqualTo("KIND_NOT_SOLD");
    office.play("change A b-1 a-3:child");

    var changed = office.subscription("A");
    assertThat(changed.getState()).isEqualTo(Subscription.State.STATE_SOLD);
    assertThat(changed.getTicketsList())
        .map(Subscription.Ticket::getKindDisplayName)
        .containsExactly("Child", "");
    assertThat(BitSet.valueOf(changed.getMap().getBooked().toByteArray()).cardinality())
        .as("the seat of B")
        .isOne();
    assertThat(balance("A")).isZero();
    assertThat(newMails("A")).isEmpty();
    office.renew();
    office.turnToRenewal("A");
    assertThat(office.dates("A")).containsExactly("a-3=20 b-1=40", "a-3=20 b-1=40");
  }

  @Test
  void aSeatThatIsFreeForTheLastEveningStaysItsSubscribers() {
    office.play("sell A a-1; sell B a-2; begin 1; begin 2; begin 3; return A 4");

    assertThat(office.attempt("change B a-1")).isEqualTo("SEAT_UNAVAILABLE");
    office.play("decline A; change B a-1");

    assertThat(office.attempt("change A a-1")).isEqualTo("SEAT_UNAVAILABLE");
    assertThat(office.subscribers()).isEqualTo("B a-1");
  }

  @Test
  void ofTwoChangesAfterTheLastDateOneWins() {
    Interruption.atEachStep(step -> {
      office = new SubscriptionOffice(edge).play("sell A a-1;" + SEASON);
      var etag = " etag: '" + office.subscription("A").getEtag() + "'";
      var one = office.change("A", List.of("a-2")) + etag + office.requestId();
      var other = office.change("A", List.of("a-3")) + etag + office.requestId();

      var reasons =
          step.race(
              edge.groups(),
              () -> office.scene.reason("clerk", "ChangeSubscription", one),
              () -> office.scene.reason("clerk", "ChangeSubscription", other));

      assertThat(reasons.hasOneWinner()).isTrue();
      assertThat(office.subscribers()).isEqualTo(reasons.procedure().isEmpty() ? "A a-2" : "A a-3");
    });
  }

  private SubscriptionChange preview(String who, String... seats) {
    var request = office.change(who, List.of(seats)) + " validate_only: true";
    return office.scene.call(SubscriptionChange.class, "clerk", "ChangeSubscription", request);
  }

  @Test
  void confirmingTheSeatsKeepsTheTickets() {
    office.play("sell A a-2 a-1; return A 2 a-2");
    var before = office.subscription("A").getBookingsList();

    assertThat(preview("A", "a-1", "a-2").getKeepsTickets()).isTrue();
    assertThat(preview("A", "a-1", "a-3").getKeepsTickets()).isFalse();
    office.play("change A a-1 a-2");

    assertThat(office.subscription("A").getBookingsList()).isEqualTo(before);
  }

  @Test
  void theSeatsAreListedInTheOrderOfThePlan() {
    office.play("sell A a-3; change A a-3 a-2 a-1");

    assertThat(office.subscription("A").getTicketsList())
        .extracting(ticket -> ticket.getSeat().getNumber())
        .containsExactly("1", "2", "3");
  }

  @Test
  void thePreviewSaysWhatTheWaitingRefundPays() {
    office.play("sell A a-1 a-2; begin 1; begin 2");
    assertThat(preview("A", "a-1", "a-2", "a-3").hasPaidByRefund()).isFalse();
    office.play("decline A");

    var same = preview("A", "a-1", "a-2");
    assertThat(same.getPayment().getUnits()).isEqualTo(120);
    assertThat(same.getPaidByRefund().getUnits()).isEqualTo(120);
    assertThat(same.getLeftToPay().getUnits()).isZero();
    assertThat(same.getKeepsTickets()).isFalse();
    assertThat(preview("A", "a-1").getPaidByRefund().getUnits()).isEqualTo(60);
    var more = preview("A", "a-1", "a-2", "b-1");
    assertThat(more.getPaidByRefund().getUnits()).isEqualTo(120);
    assertThat(more.getLeftToPay().getUnits()).isEqualTo(40);

    office.play("change A a-1 a-2 b-1");
    assertThat(balance("A")).isEqualTo(40);
  }

  @Test
  @Tag("slow")
  void aDeclineIsTakenBackOnceWithTheRefundThatWasNotPaidOut() {
    Interruption.atEachStep(step -> {
      office = new SubscriptionOffice(edge).play("sell A a-1 a-2; begin 1; begin 2; decline A");
      assertThat(balance("A")).isEqualTo(-120);
      assertThat(office.subscription("A").getState()).isEqualTo(Subscription.State.STATE_DECLINED);
      newMails("A");
      var request = office.change("A", List.of("a-1", "a-2")) + office.requestId();

      step.breakOffAndRepeat(
          edge.groups(), () -> office.scene.reason("clerk", "ChangeSubscription", request));

      assertThat(office.dates("A")).containsExactly("a-1=30 a-2=30", "a-1=30 a-2=30");
      assertThat(newMails("A"))
          .singleElement()
          .asString()
          .contains("your new tickets")
          .doesNotContain("collect", "transfer");
      assertThat(balance("A")).isZero();
    });
    office.assertBooksAgree();
  }

  @Test
  void aSeriesWithoutTheSameSeatTakesNoSeatFromAnotherSubscriber() {
    office.play("sell A a-1; return A 2; return A 3; return A 4; begin 1; join B a-2");
    var series = SubscriptionOffice.storedSeries(office.scene, office.seriesId());
    office.scene.call(
        "ORGANIZER",
        "SaveSeries",
        "series { %s }"
            .formatted(TextFormat.printer().printToString(series.toBuilder().clearSameSeat())));

    office.play("change B a-1");

    assertThat(office.subscribers()).isEqualTo("A a-1, B a-1");
  }

  @Test
  void aDeclineIsTakenBackAtTheAgreedSharesIfTheSeatsAreFree() {
    office.play("sell A a-1 a-2; sell B a-3; begin 1; decline A; change B a-2");
    office.scene.call(
        "clerk",
        "Settle",
        "name: '%s' expected_balance %s $cash".formatted(office.booking("A"), euros(-180))
            + office.requestId());

    assertThat(office.attempt("change A a-1 a-2")).isEqualTo("SEAT_UNAVAILABLE");
    office.play("change A a-1 b-1");

    assertThat(office.dates("A")).hasSize(3).containsOnly("a-1=30 b-1=20");
    assertThat(balance("A")).isEqualTo(150);
    office.play("decline A");
    assertThat(balance("A")).isZero();
    office.assertBooksAgree();
  }

  @Test
  void aDeclinedInvitationComesBackWithItsDeadline() {
    office.play("sell A a-1 a-2:child");
    office.renew();
    office.turnToRenewal("A");
    var deadline = office.subscription("A").getBookings(0).getCounter().getPayByTime();
    office.play("decline A");
    assertThat(office.renewals().getFirst().getRenewal()).isEqualTo(Renewal.RENEWAL_ENDED);
    newMails("A");

    office.play("change A a-1 a-2:child");

    assertThat(office.renewals().getFirst().getRenewal()).isEqualTo(Renewal.RENEWAL_OPEN);
    assertThat(office.dates("A")).containsExactly("a-1=60 a-2=20", "a-1=60 a-2=20");
    assertThat(office.subscription("A").getBookingsList())
        .allMatch(each -> each.getCounter().getPayByTime().equals(deadline));
    assertThat(newMails("A")).singleElement().asString().contains("160.00");
    office.play("pay A");
    assertThat(office.renewals().getFirst().getRenewal()).isEqualTo(Renewal.RENEWAL_RENEWED);
  }

  @Test
  @Tag("slow")
  void whoLeavesAfterTheInvitationDeclinesThatToo() {
    Interruption.atEachStep(step -> {
      office = new SubscriptionOffice(edge).play("sell A a-1; sell B a-2; begin 1");
      office.renew();
      var invitation = office.subscription("A").getRenewalBooking();
      assertThat(office.subscription("A").getRenewalOpen()).isTrue();
      var request =
          "name: '%s' allow_ended: true".formatted(office.booking("A")) + office.requestId();

      step.breakOffAndRepeat(
          edge.groups(), () -> office.scene.reason("clerk", "DeclineSubscription", request));

      assertThat(
              office
                  .scene
                  .call(
                      Subscription.class,
                      "clerk",
                      "GetSubscription",
                      "name: '%s' allow_ended: true".formatted(invitation))
                  .getState())
          .isEqualTo(Subscription.State.STATE_DECLINED);
      assertThat(balance("A")).isEqualTo(-90);
      assertThat(office.renew()).isEqualTo("B a-2");
    });
  }

  @Test
  void whoLeavesAfterTheInvitationGetsOneMailForEachSeries() {
    office.play("sell A a-1; begin 1; invite all");
    newMails("A");

    office.play("decline A");

    assertThat(newMails("A"))
        .map(text -> Stream.of(1, 2, 3, 4, 5, 6).filter(n -> text.contains("Play " + n)).toList())
        .containsExactlyInAnyOrder(List.of(2, 3, 4), List.of(5, 6));
  }

  @Test
  void aRenewedSubscriptionThatIsOverLeadsToTheNewOne() {
    office.play("sell A a-1;" + SEASON).renew();
    assertThat(office.subscription("A").getActionsList())
        .contains(Booking.Action.ACTION_TAKE_BACK)
        .doesNotContain(Booking.Action.ACTION_EXCHANGE);

    office.play("pay A");

    assertThat(office.subscription("A").getRenewalBooking()).isNotEmpty();
    assertThat(office.subscription("A").getActionsList())
        .doesNotContain(Booking.Action.ACTION_TAKE_BACK, Booking.Action.ACTION_EXCHANGE);
  }

  @Test
  void aDateThatBeginsInAQuietHouseIsNotRefunded() {
    try (var quiet = new EdgeFixture()) {
      SubscriptionOffice.prepare(quiet);
      var house = new SubscriptionOffice(quiet).play("sell A a-1");
      // The first step passes every other deadline, and the second only the first date's start.
      quiet.groups().forEach(group -> group.advanceTime(Duration.ofDays(36)));
      quiet.groups().forEach(group -> group.advanceTime(Duration.ofHours(25)));
      quiet.accounts.logInAgain();

      assertThat(house.dates("A")).hasSize(3);
      house.play("decline A");
      assertThat(house.subscription("A").getBalance().getToSettle().getUnits()).isEqualTo(-90);
    }
  }

  @Test
  void theRowFollowsTheReservationsThatACustomerPaysForADuplicate() {
    office.play("reserve A a-1; reserve B b-1");
    office.scene.call(
        "clerk",
        "MergeCustomer",
        "name: '%s' other: '%s'".formatted(office.user("A"), office.user("B")));

    office.play("pay A B");

    assertThat(office.subscribers()).isEqualTo("A a-1 b-1");
    assertThat(office.rows())
        .hasSize(2)
        .allMatch(row -> office.user("A").endsWith(row.getUserId()));
  }

  @Test
  void anImportAgreesItsSeatsOnceWhereverItBreaksOff() {
    Interruption.atEachStep(step -> {
      office = new SubscriptionOffice(edge).play("import A a-1");
      office.user("B");
      step.breakOffAndRepeat(edge.groups(), () -> office.attempt("import B a-2 a-3:child"));
      office.play("return A 1; return A 2; return A 3");

      assertThat(office.subscribers()).isEqualTo("A a-1, B a-2 a-3");
    });
    assertThat(office.rows()).hasSize(2);
    office.play("return B 2 a-3; return B 3 a-3; return B 4 a-3");
    office.renew();
    office.turnToRenewal("B");
    assertThat(office.dates("B")).containsExactly("a-2=60 a-3=20", "a-2=60 a-3=20");
  }

  @Test
  void aLaterFileAddsASeatAndTakingItBackRemovesOnlyThatSeat() {
    office.play("sell A a-1; sell B b-1; decline B; import A a-2; import B b-2; import B b-2");
    assertThat(office.subscribers()).isEqualTo("A a-1 a-2, B b-2");

    var imported =
        office.rows().stream()
            .filter(row -> office.user("A").endsWith(row.getUserId()))
            .map(SubscriptionRow::getImportId)
            .collect(Collectors.joining());
    office.scene.call("OPERATOR", "TakeBackImport", "name: 'imports/%s'".formatted(imported));

    assertThat(office.subscribers()).isEqualTo("A a-1, B b-2");
    assertThat(office.rows()).hasSize(2);
  }

  @Test
  void aSeatThatIsPaidAtOneDateStaysAgreedAfterAnErasure() {
    office.play("sell A a-1; reserve A a-2");
    var reserved = office.stored("A").stream().filter(Reservations::isOpen).toList();
    var date = BookingRefs.nameOf(reserved.getLast());
    office.scene.call(
        "clerk", "PayBooking", "name: '%s' $cash".formatted(date) + office.requestId());
    office.play("matinee A a-4 for a-1;" + SEASON + "; erase A");

    assertThat(office.subscribers()).isEqualTo(" a-1 a-2");
  }

  /**
   * A buys a-1, reserves a-2 and a-3, and pays the first reserved date. A change of the paid dates
   * to a-1, a-3 and a-4 then joins the two subscriptions. The rows are in the order of their ids,
   * so the story is told until the wanted one comes first.
   */
  private void joinWithAPartlyPaidReservation(boolean reservedIsFirst) {
    office =
        Stream.generate(() -> new SubscriptionOffice(edge).play("sell A a-1; reserve A a-2 a-3"))
            .limit(40)
            .filter(each -> each.rows().getLast().getKeepingId().isEmpty() == reservedIsFirst)
            .findFirst()
            .orElseThrow();
    var first = office.stored("A").stream().filter(Reservations::isOpen).findFirst().orElseThrow();
    office.turnTo("A", BookingRefs.nameOf(first));
    assertThat(office.clerk("PayBooking", "name: '%s' $cash".formatted(office.booking("A"))))
        .isEmpty();
    office.play("change A a-1 a-3 a-4");
  }

  /** Follows orders in which A's name means the unpaid dates. */
  private void playUnpaid(String orders) {
    var paid = office.booking("A");
    var unpaid = office.stored("A").stream().filter(Reservations::isOpen).toList();
    office.turnTo("A", BookingRefs.nameOf(unpaid.getLast()));
    office.play(orders);
    office.turnTo("A", paid);
  }

  private Subscription unpaidDates() {
    var unpaid = office.stored("A").stream().filter(Reservations::isOpen).toList();
    var name = "name: '%s'".formatted(BookingRefs.nameOf(unpaid.getLast()));
    return office.scene.call(Subscription.class, "clerk", "GetSubscription", name);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void decliningUnpaidDatesKeepsThePaidSubscriptionThatAChangeHasJoined(boolean reservedIsFirst) {
    joinWithAPartlyPaidReservation(reservedIsFirst);

    assertThat(unpaidDates().getTicketsList())
        .extracting(each -> each.getSeat().getSeatId())
        .containsExactly("hall-a-2", "hall-a-3");
    playUnpaid("decline A");

    assertThat(office.stored("A")).noneMatch(Reservations::isOpen);
    assertThat(office.renew()).isEqualTo("A a-1 a-3 a-4");
  }

  @ParameterizedTest
  @CsvSource({
    "a-3 a-4, A a-1 a-3 a-4",
    "a-5 a-6, A a-1 a-5 a-6",
    "a-2, A a-1 a-2",
    "a-2 a-3 b-1, A a-1 a-2 a-3 b-1"
  })
  void changingUnpaidDatesReplacesTheirSeatsInTheJoinedSubscription(String seats, String offered) {
    joinWithAPartlyPaidReservation(true);

    playUnpaid("change A " + seats);

    assertThat(office.renew()).isEqualTo(offered);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void unpaidDatesCanBeJoinedAndChangedAgainAndAgain(boolean reservedIsFirst) {
    joinWithAPartlyPaidReservation(reservedIsFirst);

    for (var seat : List.of("b-1", "b-2", "b-3")) {
      playUnpaid("change A a-3 " + seat);
      assertThat(office.subscribers()).isEqualTo("A a-1 a-3 " + seat);
      office.play("change A a-1 a-3 " + seat);
    }
  }

  @Test
  void aFurtherTicketAtAnotherNightMakesNoAgreedDate() {
    joinWithAPartlyPaidReservation(true);
    var matinee = office.event("m");
    var move =
        "name: '%s' new_event: '%s' choice { %s }"
            .formatted(
                unpaidDates().getBookings(0).getName(),
                matinee,
                office.choice(matinee, List.of("a-2", "a-3", "a-5")));

    assertThat(office.clerk("UpdateReservation", move)).isEmpty();

    assertThat(unpaidDates().getDatesList()).hasSize(4);
  }

  @Test
  void unpaidDatesOfAJoinedSubscriptionKeepItsSharesAndItsNotice() {
    joinWithAPartlyPaidReservation(true);
    office.play("notice A; series 200 1 2 3 4");
    assertThat(unpaidDates().getDatesList())
        .extracting(date -> date.getShare().getUnits())
        .containsExactly(60L, 60L, 60L, 60L);

    playUnpaid("change A a-2 a-3 a-5");

    assertThat(unpaidDates().getBookings(0).getLinesList())
        .extracting(line -> line.getSold().getPrice().getUnits())
        .containsExactly(30L, 30L, 30L);
    assertThat(office.subscription("A").getNotice()).isTrue();
  }

  @Test
  void anErasureChangesNothingThatWasAgreed() {
    office.play("sell A a-1 a-2; sell B a-3; sell C a-4; return A 3 a-2; return A 4 a-2");
    office.play(SEASON + "; change A a-1 b-1; decline B; erase A; erase B");

    assertThat(office.subscribers()).as("A has no name").isEqualTo(" a-1 b-1, C a-4");
    assertThat(office.renew()).as("A cannot be invited").isEqualTo(" , C a-4");

    office.play("decline A");

    assertThat(office.subscribers()).isEqualTo("C a-4");
  }

  @Test
  void theRowGoesWithASeriesThatIsOver() {
    office.play("sell A a-1;" + SEASON);

    office.scene.call("ORGANIZER", "DeleteSeries", "name: 'series/s$n'");

    assertThat(office.rows()).isEmpty();
  }

  @Test
  void heldDatesKeepTheirSharesWhenAPriceChanges() {
    office.play("begin 1");
    var held =
        office.scene.call(
            Order.class,
            "clerk",
            "HoldSeries",
            "name: 'series/s$n' at_counter: true dates_left: true choices { %s }"
                .formatted(office.choice(office.event("2"), List.of("b-1"))));
    office.scene.call(
        "ORGANIZER",
        "UpdateEvent",
        "event { name: '%s' prices { category: 'stalls' price %s } prices { category: 'circle' price %2$s } }"
            .formatted(office.event("2"), euros(110)));

    var holds = held.getPartsList().stream().map(part -> "'" + part.getHold() + "'").toList();
    var sold =
        office.scene.call(
            Order.class,
            "clerk",
            "SellOrder",
            "items { holds: " + holds + " } $cash" + office.requestId());

    assertThat(sold.getPartsList())
        .map(part -> part.getAmount().getUnits())
        .containsExactly(20L, 20L, 20L);
  }
}
