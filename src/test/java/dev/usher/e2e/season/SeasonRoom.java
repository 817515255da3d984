package dev.usher.e2e.season;

import static dev.usher.e2e.season.SeasonCalls.CONCURRENT_CALLS;
import static dev.usher.e2e.season.SeasonCalls.after;
import static dev.usher.e2e.season.SeasonCalls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.booking.v1.BestAvailable;
import dev.usher.api.booking.v1.CreateHoldRequest;
import dev.usher.api.booking.v1.StandingPlaces;
import dev.usher.api.room.v1.CreateRoomRequest;
import dev.usher.api.room.v1.EnterRoomRequest;
import dev.usher.api.room.v1.GetRoomEntryRequest;
import dev.usher.api.room.v1.GetRoomRequest;
import dev.usher.api.room.v1.Room;
import dev.usher.api.room.v1.RoomEntry;
import dev.usher.api.room.v1.RoomServiceGrpc;
import dev.usher.cli.TestCli;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.NodeAddress;
import dev.usher.cli.client.UsherClient;
import dev.usher.cli.term.ShortNames;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.room.TestBeacon;
import dev.usher.tools.scenario.Buyer;
import dev.usher.tools.scenario.Parallel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** The waiting room of one event, and the people in it. */
record SeasonRoom(EndToEndFixture fixture, SeasonShop shop, String event) {
  /** Long enough for all to enter on a slow machine. */
  private static final Duration UNTIL_CLOSE = Duration.ofSeconds(30);

  private static final int CONCURRENT_ENTRIES = 32;
  private static final int CONCURRENT_BUYERS = 6;

  /** Announces the room, enters all, and returns them by their places after the draw. */
  List<Buyer> draw(UsherClient organizer, List<Buyer> entrants) {
    var create = CreateRoomRequest.newBuilder().setRoomId(ShortNames.id(event));
    create.getRoomBuilder().addEvents(event).setCloseTime(after(UNTIL_CLOSE));
    organizer.call(RoomServiceGrpc.getCreateRoomMethod(), create.build());
    var enter = EnterRoomRequest.newBuilder().setName(name()).build();
    Parallel.map(
        entrants.size(),
        CONCURRENT_ENTRIES,
        i -> entrants.get(i).client().call(RoomServiceGrpc.getEnterRoomMethod(), enter));
    await("the lots are drawn", () -> read().getState() == Room.State.STATE_DRAWN);

    var own = GetRoomEntryRequest.newBuilder().setName(name()).build();
    List<RoomEntry> entries =
        Parallel.map(
            entrants.size(),
            CONCURRENT_CALLS,
            i -> entrants.get(i).client().call(RoomServiceGrpc.getGetRoomEntryMethod(), own));
    var byPlace =
        IntStream.range(0, entrants.size())
            .boxed()
            .sorted(Comparator.comparing(i -> entries.get(i).getPlace()))
            .toList();
    assertThat(byPlace).map(i -> entries.get(i).getLot()).doesNotContain("").isSorted();
    return byPlace.stream().map(entrants::get).toList();
  }

  /** Each waits for their turn and asks for one place. Returns those who got one, by place. */
  List<Buyer> buyInTurn(List<Buyer> queue) {
    var next = new AtomicInteger();
    var served = new ConcurrentSkipListMap<Integer, Buyer>();
    Parallel.map(
        CONCURRENT_BUYERS,
        CONCURRENT_BUYERS,
        worker -> {
          for (int i = next.getAndIncrement(); i < queue.size(); i = next.getAndIncrement()) {
            int place = i + 1;
            var buyer = queue.get(i);
            await("the turn of place " + place, () -> read().getAdmittedCount() >= place);
            holdAnyPlace(buyer).ifPresent(hold -> served.put(place, shop.pay(buyer, hold).buyer()));
          }
          return worker;
        });
    return List.copyOf(served.values());
  }

  /** A seat, or else a place in the yard. */
  Optional<String> holdAnyPlace(Buyer buyer) {
    var seat = BestAvailable.newBuilder().setCount(1);
    var yard = StandingPlaces.newBuilder().setAreaId(SeasonOffice.YARD).setCount(1);
    return hold(buyer, CreateHoldRequest.newBuilder().setBestAvailable(seat))
        .or(() -> hold(buyer, CreateHoldRequest.newBuilder().addStanding(yard)));
  }

  private Optional<String> hold(Buyer buyer, CreateHoldRequest.Builder request) {
    try {
      return Optional.of(shop.hold(buyer, request.setParent(event)));
    } catch (CallFailedException e) {
      if (Set.of("SOLD_OUT", "NOT_ENOUGH_ADJACENT_SEATS").contains(e.reason())) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Runs {@code usher draw verify} with the randomness that the beacon has published. */
  TestCli.Result verify(Path home) {
    var randomness = TestBeacon.randomness(read().getBeacon().getRound());
    return new TestCli(home)
        .withEnvironment("USHER_NODES", NodeAddress.join(fixture.sale().channels().nodes()))
        .run("", "draw", "verify", ShortNames.id(event), "--randomness", randomness);
  }

  private Room read() {
    var request = GetRoomRequest.newBuilder().setName(name()).build();
    return fixture.sale().anonymous().call(RoomServiceGrpc.getGetRoomMethod(), request);
  }

  private String name() {
    return "rooms/" + ShortNames.id(event);
  }
}
