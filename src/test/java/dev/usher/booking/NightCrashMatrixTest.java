package dev.usher.booking;

import static dev.usher.app.testing.PurchaseScene.eur;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.Booking;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.Interruption;
import dev.usher.app.testing.PurchaseScene;
import dev.usher.app.testing.StaffScene;
import dev.usher.booking.recovery.CodeReplacement;
import dev.usher.booking.recovery.ExchangeRecovery;
import dev.usher.booking.recovery.OrderRecovery;
import dev.usher.booking.recovery.RecoveryTask;
import dev.usher.directory.state.AccountDirectoryState;
import dev.usher.mail.outbox.TestOutbox;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.seats.storage.ScratchFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All nodes are killed before each step of an act on a night, and start again from their snapshots.
 * Nobody repeats the call. In the night, {@code $it} has A-1 and A-2, and {@code $more} has A-3.
 */
@Tag("slow")
class NightCrashMatrixTest {
  private static final String SOLD = "$to $cash";
  private static final String OF_GUEST = "customer { email: 'typo-$n@example.org' } $cash";
  private static final String RESERVED = "";
  private static final String NIGHT = "name: '$it' whole_night: true ";
  private static final String ILL = NIGHT + "reason: 'Ill' ";

  /**
   * @param sale how the first booking is sold; empty for a reservation, which stands alone
   */
  record Act(String sale, String caller, String method, String request) {}

  @AutoClose private final StaffScene house = new StaffScene();
  private final TestOutbox outbox = new TestOutbox(house.edge);

  static Stream<Act> acts() {
    return Stream.of(
        new Act(SOLD, "clerk", "ReturnTickets", ILL),
        new Act(SOLD, "clerk", "ReturnTickets", ILL + "as_credit: true"),
        new Act(SOLD, "owner", "ReturnTickets", NIGHT),
        new Act(SOLD, "FINANCE", "CreditTickets", ILL + "amount" + eur(5)),
        new Act(SOLD, "clerk", "ReissueTicket", NIGHT),
        new Act(SOLD, "clerk", "CorrectKind", ILL + "kind_id: 'child' pay_later: true"),
        new Act(
            SOLD,
            "clerk",
            "MoveTicket",
            "name: '$it' seats: ['$event/seats/A-1', '$event/seats/A-3']"
                + " new_seats: ['$event/seats/A-7', '$event/seats/A-8']"),
        new Act(
            SOLD,
            "clerk",
            "ExchangeTickets",
            NIGHT + "new_event: '$next' choice { best_available { count: 3 } }"),
        new Act(OF_GUEST, "clerk", "RedirectBooking", "name: '$it' email: '$email'"),
        new Act(OF_GUEST, "clerk", "UpdateContact", "name: '$buyer' email: '$email'"),
        new Act(
            RESERVED,
            "clerk",
            "Settle",
            "name: '$it' seats: '$event/seats/A-2' $cash expected_balance" + eur(40)));
  }

  @ParameterizedTest
  @MethodSource("acts")
  void row34AKillLeavesAnActOnANightWholeOrAbsent(Act act) {
    var absent = stateOf(night(act), act);
    var outcomes = new ArrayList<List<String>>();

    Interruption.atEachStep(at -> {
      var scene = night(act);
      var request =
          act.request() + (act.method().equals("UpdateContact") ? "" : " request_id: 'act$n'");

      at.breakOff(
          house.edge.groups(), () -> scene.things.reason(act.caller(), act.method(), request));
      restartAndRecover();

      var state = stateOf(scene, act);
      assertThat(scene.mails()).hasSize(state.equals(absent) ? 0 : 1);
      outcomes.add(state);
    });

    // Nothing has interrupted the last round.
    var whole = outcomes.getLast();
    assertThat(whole).doesNotContainAnyElementsOf(absent);
    assertThat(outcomes).isSubsetOf(List.of(absent, whole));
  }

  private PurchaseScene night(Act act) {
    var scene = new PurchaseScene(house, outbox);
    var things = scene.things.put("$next", scene.show(40));
    var first = "parent: '$event' choice { $seats } ";
    if (act.sale().equals(RESERVED)) {
      things.put("$it", scene.act("clerk", "ReserveTickets name", first + "$to"));
    } else {
      things.put("$it", scene.act("clerk", "SellTickets name", first + act.sale()));
      things.put(
          "$more",
          scene.act(
              "clerk",
              "ExchangeTickets new_booking.name",
              "name: '$it' new_event: '$event' add: true choice { seats: '$event/seats/A-3' }"
                  + " $cash"));
    }
    things.put("$buyer", scene.booking("clerk").getUser());
    scene.mails();
    return scene;
  }

  /** Describes each booking by what is equal in all scenes. */
  private static List<String> stateOf(PurchaseScene scene, Act act) {
    return Stream.of("$it", "$more")
        .filter(name -> name.equals("$it") || !act.sale().equals(RESERVED))
        .map(
            name -> scene.things.call(Booking.class, "clerk", "GetBooking", "name: '" + name + "'"))
        .map(NightCrashMatrixTest::describe)
        .toList();
  }

  private static String describe(Booking booking) {
    return "%s %s %s, locks %d"
        .formatted(
            booking.getStatus(),
            booking.getTicketsList().stream()
                .map(each -> each.getName().replaceAll(".*/", "") + " #" + each.getIssue())
                .toList(),
            booking.getLinesList().stream()
                .map(each -> each.getSold().getPrice().getUnits() - each.getCredited().getUnits())
                .toList(),
            booking.getExchangesList().stream().filter(each -> each.getLocked()).count());
  }

  private void restartAndRecover() {
    var edge = house.edge;
    edge.system.reinstall(new AccountDirectoryState());
    edge.first.reinstall(new SeatGroupState(0, ScratchFile.Factory.inTemporaryDirectory()));
    edge.second.reinstall(new SeatGroupState(1, ScratchFile.Factory.inTemporaryDirectory()));
    complete(new ExchangeRecovery(edge.seats));
    complete(new OrderRecovery(edge.seats));
    complete(new CodeReplacement(edge.backend.directory(), edge.seats));
    PurchaseScene.recover(edge);
  }

  private static <T> void complete(RecoveryTask<T> task) {
    for (var item : EdgeFixture.await(task.find(Set.of()).toCompletableFuture())) {
      EdgeFixture.await(task.complete(item).toCompletableFuture());
    }
  }
}
