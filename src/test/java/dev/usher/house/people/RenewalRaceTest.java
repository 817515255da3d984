package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.idOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.booking.v1.ListBlocksRequest;
import dev.usher.api.booking.v1.ListSeatsRequest;
import dev.usher.api.booking.v1.ListSeatsResponse;
import dev.usher.api.counter.v1.SellTicketsRequest;
import dev.usher.api.imports.v1.ImportTicketsRequest;
import dev.usher.api.order.v1.RenewSeriesRequest;
import dev.usher.api.order.v1.RenewSeriesResponse;
import dev.usher.house.model.ModelShow.Deadline;
import dev.usher.house.world.EventLoop;
import dev.usher.house.world.SeatHistory;
import dev.usher.house.world.SimulatedCluster;
import dev.usher.house.world.SimulatedProcess;
import dev.usher.replica.Replica;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A seat sells while a renewal is between two of its dates. */
class RenewalRaceTest {
  private static final List<String> SEATS = List.of("stalls-c-1", "stalls-c-2", "stalls-c-3");

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void theRenewalListsItAsTakenAndKeepsTheOthersAtAllDates(boolean breaksOff) {
    var loop = new EventLoop(1);
    var people = new SimulatedProcess(loop, "people");
    loop.run(
        people,
        () -> {
          try (var cluster = new SimulatedCluster(loop)) {
            renewWhileASeatSells(
                new SimulatedHouse(
                    people, cluster, new HouseFaults(people, cluster, Set.of(), Set.of())),
                breaksOff);
          }
        });
  }

  private static void renewWhileASeatSells(SimulatedHouse house, boolean breaksOff) {
    house.sleep(Duration.ofSeconds(5));
    var operators = new Operators(house);
    operators.setUp();
    var organizer = operators.hire("organizer", Role.ROLE_ORGANIZER);
    var clerk = operators.hire("clerk", Role.ROLE_BOX_OFFICE);
    var end = house.in(Duration.ofDays(9));
    var times =
        Stream.of(Deadline.values())
            .collect(Collectors.toMap(each -> each, any -> Timestamps.toMillis(end)));
    new Organizers(house, organizer, () -> times).openSeason(Duration.ZERO);
    SeriesBuyers.setUp(house, organizer);
    var subscribers = ImportTicketsRequest.newBuilder().setParent(SeriesBuyers.FIRST);
    SEATS.forEach(seat -> subscribers.addTicketsBuilder().setPlace(seat).setDisplayName(seat));
    operators.caller().call(subscribers);
    var dates = SeriesBuyers.showsOf(house, SeriesBuyers.NEXT);
    // The clerk logs in now, since a later login might wait for the paused node.
    clerk.call(ListBlocksRequest.newBuilder().setParent(dates.getLast().name()));
    var firstDate = new SeatHistory(house.cluster, idOf(dates.getFirst().name()));
    // A paused leader is deposed, which would break the renewal off.
    var nodes = house.cluster.nodes();
    var follower =
        nodes.stream()
            .filter(each -> each.seats().stream().noneMatch(Replica::isLeader))
            .findFirst()
            .orElseThrow();
    int renewing = nodes.indexOf(follower);
    var node = follower.process();
    var isPaused = new CompletableFuture<Boolean>();
    node.crashAt(step -> {
      if (firstDate.anySince(
              house.loop.millis(),
              places -> places.anyMatch(place -> SEATS.contains(place.id()) && !place.isFree()))
          && isPaused.complete(true)) {
        // After a long pause the call has ended, and another node gets its repetition.
        node.pause(Duration.ofMillis(breaksOff ? 20_000 : 1_000));
      }
      return false;
    });
    var sale =
        SellTicketsRequest.newBuilder().setParent(dates.getLast().name()).setFreeReason("press");
    sale.getChoiceBuilder().addSeats(dates.getLast().name() + "/seats/stalls-c-2");
    var sold =
        house.process.start(() -> {
          while (!isPaused.isDone()) {
            house.sleep(Duration.ofMillis(10));
          }
          clerk.sendNextTo((renewing + 1) % nodes.size());
          clerk.call(sale);
        });

    organizer.sendNextTo(renewing);
    RenewSeriesResponse renewal =
        organizer.call(
            RenewSeriesRequest.newBuilder()
                .setName(SeriesBuyers.NEXT)
                .setRenewedSeries(SeriesBuyers.FIRST)
                .setRenewEndTime(end));

    assertThat(sold).isDone();
    assertThat(house.story.lines().stream().filter(line -> line.contains(" RenewSeries name:")))
        .hasSize(breaksOff ? 2 : 1);
    assertThat(renewal.getTakenSeatIdsList()).containsExactly("stalls-c-2");
    assertThat(renewal.getKeptCount()).isEqualTo(2);
    for (var date : dates) {
      ListSeatsResponse map = clerk.call(ListSeatsRequest.newBuilder().setParent(date.name()));
      assertThat(map.getSeatsList())
          .filteredOn(
              seat -> !seat.getBlock().isEmpty() && !seat.getBlock().equals(Organizers.BLOCK))
          .map(seat -> idOf(seat.getName()))
          .containsExactly("stalls-c-1", "stalls-c-3");
    }
  }
}
