package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.booking.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Done;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.storage.ScratchFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.EdgeCasesMode;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/**
 * G11 against a reference model, while bookings move between heap and archive and one replica
 * restarts from its snapshot. The booking bN has the seat a-(N+1) and the buyer user-N.
 */
@Tag("slow")
class TransferProperties {
  private static final int BOOKINGS = 3;

  private record Step(int kind, int booking, int choice) {}

  private static final class Model {
    String holder;
    int issue;
    boolean isAdmitted;
    final Set<String> recipients = new HashSet<>();

    Model(String buyer) {
      holder = buyer;
    }
  }

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 9),
            Arbitraries.integers().between(0, BOOKINGS - 1),
            Arbitraries.integers().between(0, 7))
        .as(Step::new)
        .list()
        .ofMinSize(10)
        .ofMaxSize(40);
  }

  @Property(tries = 80, edgeCases = EdgeCasesMode.NONE)
  void aTicketAdmitsOnceByItsNewestCode(@ForAll("steps") List<Step> steps) {
    var restarting = withBookings();
    var steady = withBookings();
    Map<String, Model> models = new HashMap<>();
    for (var step : steps) {
      var id = "b" + step.booking();
      var model = models.computeIfAbsent(id, key -> new Model("user-" + step.booking()));
      var command = command(step, model, "friend-" + steady.index());
      var result = restarting.propose(command);
      assertThat(result).isEqualTo(steady.propose(command));
      if (result.hasDone()) {
        follow(model, command.build(), result.getDone());
      } else if (command.hasRedeemTicket() && !model.isAdmitted && !model.holder.isEmpty()) {
        assertThat(command.getRedeemTicket().getIssue()).isNotEqualTo(model.issue);
      }
      if (step.choice() % 3 == 0) {
        restarting.restart();
      }
      for (var recipient : model.recipients) {
        assertThat(restarting.view().bookingsSentTo(recipient))
            .containsExactly(restarting.booking(id));
      }
    }
    assertThat(restarting.model.digest()).isEqualTo(steady.model.digest());
  }

  private static SeatCommand.Builder command(Step step, Model model, String newGuest) {
    var id = "b" + step.booking();
    var seat = "a-" + (step.booking() + 1);
    var buyer = "user-" + step.booking();
    return switch (step.kind()) {
      case 0, 1, 2 -> TestTransfers.transfer(id, model.holder, newGuest, seat);
      case 3 -> TestTransfers.transfer(id, buyer, newGuest, seat);
      case 4, 5 -> TestTransfers.reissue(id, step.choice() < 4, seat);
      case 6 -> TestCredits.giveBack(id, step.choice() == 7 ? buyer : "stranger", seat);
      default -> {
        var scan = TestTransfers.scan(id, seat, Math.max(0, model.issue + 1 - step.choice()));
        scan.getRedeemTicketBuilder().setRedemptionId(newGuest);
        yield scan;
      }
    };
  }

  /** A returned ticket has no holder. */
  private static void follow(Model model, SeatCommand command, Done done) {
    assertThat(model.isAdmitted).as("nothing happens to a scanned ticket").isFalse();
    BookingRecord booking = done.getBooking();
    if (command.hasRedeemTicket()) {
      assertThat(command.getRedeemTicket().getIssue()).isEqualTo(model.issue);
      assertThat(model.holder).isNotEmpty();
      model.isAdmitted = true;
    } else if (command.hasReturnTickets()) {
      assertThat(model.holder).isEqualTo(booking.getUserId());
      model.holder = "";
    } else {
      if (command.hasTransferTickets()) {
        assertThat(command.getTransferTickets().getUserId()).isEqualTo(model.holder);
        model.holder = command.getTransferTickets().getHolderId();
        model.recipients.add(model.holder);
        assertThat(model.recipients).hasSizeLessThanOrEqualTo(TicketHolders.MAX_TRANSFERS);
      } else if (command.getReissueTickets().getToBuyer()) {
        model.holder = booking.getUserId();
      }
      model.issue++;
      assertThat(TicketHolders.holderOf(booking, booking.getSeatIds(0))).isEqualTo(model.holder);
    }
  }

  private static SeatGroupStateFixture withBookings() {
    var files = ScratchFile.Factory.inTemporaryDirectory();
    var group =
        new SeatGroupStateFixture(ClusterVersion.NEWEST, files, 1)
            .with(SeatGroupStateFixture.event(EVENT));
    IntStream.range(0, BOOKINGS)
        .forEach(i -> group.confirmed("b" + i, "user-" + i, "a-" + (i + 1)));
    return group;
  }
}
