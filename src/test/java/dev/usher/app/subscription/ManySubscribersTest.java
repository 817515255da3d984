package dev.usher.app.subscription;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Lists;
import dev.usher.api.order.v1.ListSubscribersResponse;
import dev.usher.api.order.v1.Subscriber;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.booking.recovery.SubscriptionUpgrade;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.EditSubscriptions;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.SubscriptionRow;
import dev.usher.seats.proto.SubscriptionWrite;
import dev.usher.seats.subscription.SubscriptionTable;
import dev.usher.ticket.BookingName;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the stored subscriptions to the size of a large house, and to their limit. */
@Tag("slow")
class ManySubscribersTest {
  private static final int SUBSCRIBERS = 1_500;
  private static final int DATES = 12;
  private static final int SEATS_PER_ROW = 50;
  private static final int LINES_PER_IMPORT = 300;

  @Test
  void aLargeSeriesIsGuessedInStepsThatSurviveACrashAndStopNoSale() {
    try (var edge = new EdgeFixture(ClusterVersion.V8)) {
      SubscriptionOffice.prepare(edge);
      var office = new SubscriptionOffice(edge);
      importLargeSeries(office);
      edge.groups().forEach(group -> group.raiseClusterVersion(ClusterVersion.V9));
      var task = new SubscriptionUpgrade(edge.seats);
      var entries = new AtomicInteger();
      edge.first.beforeProposal(() -> {
        if (entries.incrementAndGet() == 3) {
          edge.first.setAvailable(false);
        }
      });
      var large =
          task.find(Set.of()).toCompletableFuture().join().stream()
              .filter(series -> series.getSeriesId().equals("large"))
              .findAny()
              .orElseThrow();

      assertThat(task.complete(large).toCompletableFuture().join()).isFalse();
      edge.first.setAvailable(true);
      assertThat(rows(edge)).hasSizeBetween(1, SUBSCRIBERS / 2);

      var listed = subscribers(office);
      assertThat(listed).hasSize(SUBSCRIBERS);
      var stored = rows(edge).stream().map(row -> "users/" + row.getUserId()).toList();
      var leaver =
          listed.stream().filter(each -> !stored.contains(each.getUser())).findAny().orElseThrow();
      office.scene.call(
          "clerk",
          "DeclineSubscription",
          "name: '%s'".formatted(leaver.getBooking()) + office.requestId());
      office.play("sell A a-1");
      assertThat(SubscriptionOffice.run(task)).isTrue();

      assertThat(rows(edge))
          .hasSize(SUBSCRIBERS)
          .allMatch(row -> row.getSeatsCount() == 2 && row.getEventIdsCount() == DATES)
          .noneMatch(SubscriptionRow::getUnsure);
      assertThat(subscribers(office))
          .containsExactlyInAnyOrderElementsOf(
              listed.stream().filter(each -> !each.equals(leaver)).toList());
      assertThat(task.find(Set.of()).toCompletableFuture().join()).isEmpty();
    }
  }

  private static List<SubscriptionRow> rows(EdgeFixture edge) {
    return edge.first
        .readStale(view -> view.orders().subscriptions().ofSeries("large"))
        .toCompletableFuture()
        .join();
  }

  private static List<Subscriber> subscribers(SubscriptionOffice office) {
    return office
        .scene
        .call(ListSubscribersResponse.class, "clerk", "ListSubscribers", "name: 'series/large'")
        .getSubscribersList();
  }

  private static void importLargeSeries(SubscriptionOffice office) {
    var scene = office.scene;
    var plan =
        join(
            2 * SUBSCRIBERS,
            i -> "Floor,R%d,%d,stalls\\n".formatted(i / SEATS_PER_ROW, i % SEATS_PER_ROW + 1));
    scene.call(
        "ORGANIZER",
        "CreateVenue",
        "venue_id: 'large' venue { display_name: 'Large' } seating_plan: 'section,row,seat,category\\n%s'"
            .formatted(plan));
    var prices = "prices { category: 'stalls' price %s }".formatted(SubscriptionOffice.euros(120));
    for (int date = 0; date < DATES; date++) {
      long start = office.edge.first.time() / 1000 + Duration.ofDays(30 + date).toSeconds();
      scene.call(
          "ORGANIZER",
          "CreateEvent",
          "event_id: 'large-%d' event { display_name: 'Lear' venue: 'venues/large' start_time { seconds: %d } %s }"
              .formatted(date, start, prices));
      scene.call("ORGANIZER", "PublishEvent", "name: 'events/large-%d'".formatted(date));
    }
    scene.call(
        "ORGANIZER",
        "SaveSeries",
        "series { name: 'series/large' display_name: 'Large' same_seat: true %s %s }"
            .formatted(join(DATES, i -> "events: 'events/large-%d' ".formatted(i)), prices));
    var lines =
        IntStream.range(0, 2 * SUBSCRIBERS)
            .mapToObj(i ->
                "tickets { line: %d place: 'floor-r%d-%d' email: 'subscriber%d@example.org' } "
                    .formatted(i + 2, i / SEATS_PER_ROW, i % SEATS_PER_ROW + 1, i / 2))
            .toList();
    // Beside other tests, one call for all 36,000 tickets can miss its deadline.
    for (var some : Lists.partition(lines, LINES_PER_IMPORT)) {
      scene.call("OPERATOR", "ImportTickets", "parent: 'series/large' " + String.join("", some));
    }
  }

  private static String join(int count, IntFunction<String> part) {
    return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining());
  }

  @Test
  void aFullTableRefusesNewSubscriptionsAndStillChangesOldOnes() {
    try (var edge = new EdgeFixture()) {
      SubscriptionOffice.prepare(edge);
      var office = new SubscriptionOffice(edge).play("sell A a-1");
      var others =
          IntStream.range(1, SubscriptionTable.MAX_ROWS)
              .mapToObj(i ->
                  SubscriptionRow.newBuilder()
                      .setSeriesId("past")
                      .setUserId("u" + i)
                      .setImportId("t1")
                      .build())
              .toList();
      edit(
          edge,
          EditSubscriptions.newBuilder()
              .setWrite(SubscriptionWrite.newBuilder().addAllRows(others)));

      assertThatThrownBy(() -> office.play("sell B a-2"))
          .hasMessageContaining("100000 subscriptions");
      assertThat(office.attempt("import C a-3")).isEqualTo("GROUP_FULL");
      assertThat(office.stored("C")).isEmpty();
      office.play("change A a-4 a-5");

      edit(edge, EditSubscriptions.newBuilder().setTakenBackImportId("t1"));
      assertThat(office.play("import C a-3").subscribers()).isEqualTo("A a-4 a-5, C a-3");
    }
  }

  private static void edit(EdgeFixture edge, EditSubscriptions.Builder edit) {
    var command = SeatCommand.newBuilder().setEditSubscriptions(edit).build();
    var outcome =
        edge.seats.proposeTo(edge.seats.groupOf(BookingName.ORDERS), command, EdgeFixture.TIMEOUT);
    assertThat(outcome.toCompletableFuture().join()).isInstanceOf(SeatOutcome.Applied.class);
  }
}
