package dev.usher.seats.state;

import static dev.usher.seats.state.SeatGroupStateFixture.EVENT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.seats.proto.KeptScan;
import dev.usher.seats.proto.LedgerRecord.Type;
import dev.usher.seats.proto.ScanEnd;
import dev.usher.seats.proto.ScanEnd.Kind;
import dev.usher.seats.proto.ScanRecord;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.TicketRedemption;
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
 * G21 against a reference model. The same scans arrive online and in uploads, in any order and
 * repeatedly, between returns, reissues and undoings. Bookings move between heap and archive, and
 * one replica restarts from its snapshot. The booking bN has the seat a-(N+1).
 */
@Tag("slow")
class ScanProperties {
  private static final int BOOKINGS = 3;

  private record Step(int kind, List<Integer> scans) {}

  private static final class Model {
    final Map<String, Kind> ends = new HashMap<>();
    final Map<String, String> admittedBy = new HashMap<>();
    final Map<String, Integer> issues = new HashMap<>();
    final Set<String> returned = new HashSet<>();

    Kind scan(ScanRecord scan) {
      var booking = scan.getBookingId();
      if (!ends.containsKey(scan.getScanId())) {
        if (!returned.contains(booking)
            && scan.getIssue() == issues.getOrDefault(booking, 0)
            && admittedBy.putIfAbsent(booking, scan.getScanId()) == null) {
          ends.put(scan.getScanId(), Kind.KIND_ADMITTED);
        } else if (scan.getOrigin().getOffline()) {
          ends.put(scan.getScanId(), Kind.KIND_CONFLICT);
        }
      }
      return ends.getOrDefault(scan.getScanId(), Kind.KIND_REFUSED);
    }

    void follow(SeatCommand.Builder command, String booking) {
      if (command.hasReturnTickets()) {
        returned.add(booking);
      } else if (command.hasReissueTickets()) {
        issues.merge(booking, 1, Integer::sum);
      } else if (admittedBy.containsKey(booking)) {
        ends.put(admittedBy.remove(booking), Kind.KIND_UNDONE);
      }
    }

    List<String> endedAs(Kind kind) {
      return ends.keySet().stream().filter(id -> ends.get(id) == kind).toList();
    }
  }

  @Provide
  Arbitrary<List<Step>> steps() {
    return Combinators.combine(
            Arbitraries.integers().between(0, 11),
            Arbitraries.integers().between(0, 17).list().ofMinSize(1).ofMaxSize(4))
        .as(Step::new)
        .list()
        .ofMinSize(10)
        .ofMaxSize(40);
  }

  @Property(tries = 80, edgeCases = EdgeCasesMode.NONE)
  void everyUploadedScanEndsOnceAsTheRedemptionOrAsAConflict(@ForAll("steps") List<Step> steps) {
    var restarting = withBookings();
    var steady = withBookings();
    var model = new Model();
    for (var step : steps) {
      var first = scan(step.scans().getFirst(), false);
      var command = command(step, first);
      var result = restarting.propose(command);
      assertThat(result).isEqualTo(steady.propose(command));
      if (command.hasApplyScans()) {
        assertThat(result.getDone().getScanEndsList())
            .extracting(ScanEnd::getKind)
            .isEqualTo(command.getApplyScans().getScansList().stream().map(model::scan).toList());
      } else if (result.hasDone()) {
        model.follow(command, first.getBookingId());
      }
      if (step.scans().size() == 2) {
        restarting.restart();
      }
    }

    assertThat(restarting.model.digest()).isEqualTo(steady.model.digest());
    assertThat(
            IntStream.range(0, BOOKINGS)
                .boxed()
                .flatMap(i -> restarting.booking("b" + i).getRedemptionsList().stream()))
        .extracting(TicketRedemption::getRedemptionId)
        .containsExactlyInAnyOrderElementsOf(model.endedAs(Kind.KIND_ADMITTED));
    assertThat(restarting.view().scans().conflicts(EVENT))
        .extracting(KeptScan::getScanId)
        .containsExactlyInAnyOrderElementsOf(model.endedAs(Kind.KIND_CONFLICT));
    assertThat(restarting.view().ledger().range(1, Long.MAX_VALUE))
        .filteredOn(record -> record.hasScan() && record.getType() != Type.TYPE_REDEMPTION_UNDONE)
        .extracting(record -> record.getScan().getScanId())
        .containsExactlyInAnyOrderElementsOf(model.ends.keySet());
  }

  private static SeatCommand.Builder command(Step step, ScanRecord first) {
    return switch (step.kind()) {
      case 0, 1, 2 -> TestScans.apply(first);
      case 3, 4 -> TestScans.undo(first.getBookingId(), first.getSeatId());
      case 5 -> TestTransfers.reissue(first.getBookingId(), false, first.getSeatId());
      case 6 -> TestCredits.takeBack(first.getBookingId(), false, first.getSeatId());
      default ->
          TestScans.apply(step.scans().stream().map(n -> scan(n, true)).toArray(ScanRecord[]::new));
    };
  }

  private static ScanRecord scan(int number, boolean isOffline) {
    int booking = number % BOOKINGS;
    return TestScans.scan("s" + number, "b" + booking, "a-" + (booking + 1), isOffline).toBuilder()
        .setIssue(number / 12)
        .build();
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
