package dev.usher.room;

import static dev.usher.room.WaitingRooms.TIMEOUT;

import com.google.protobuf.ByteString;
import dev.usher.directory.proto.AdmitEntries;
import dev.usher.directory.proto.RoomCommand;
import dev.usher.directory.proto.RoomPace;
import dev.usher.directory.room.RoomStatus;
import dev.usher.directory.room.RoomView;
import dev.usher.room.TurnReminders.Reminder;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.event.EventRows.SaleState;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/**
 * Decides how many turns begin in a second. All rooms share one rate, and a room has no more unused
 * turns than free seats. A turn is used once its owner holds or books seats. Everything that it
 * remembers can be read from the logs again, so a new leader goes on where the old one stopped.
 * Blocks; for one thread.
 */
final class TurnPacer {
  /** Of one room. Bounds the look-ups that a seat group makes each second. */
  static final int MAX_UNUSED_TURNS = 5_000;

  /** A late call makes up for nothing: a burst of turns would be one of payments. */
  private static final long MAX_ELAPSED_MS = 1_000;

  /** Only a user's newest bookings can have been made with the running turn. */
  private static final int BOOKINGS_SEEN = 5;

  /**
   * The seats of a room's events that are on sale.
   *
   * @param usedPlaces whose owners hold or have booked seats of the room's events
   */
  private record Stock(int events, int free, int held, List<Integer> usedPlaces) {
    static final Stock NONE = new Stock(0, 0, 0, List.of());

    Stock plus(Stock other) {
      return new Stock(
          events + other.events,
          free + other.free,
          held + other.held,
          Stream.concat(usedPlaces.stream(), other.usedPlaces.stream()).toList());
    }
  }

  /**
   * @param turns that could begin if there were no rate
   */
  private record Demand(RoomStatus room, QueueOrder order, RoomPace pace, int turns) {}

  private final WaitingRooms rooms;
  private final double turnsPerSecond;
  private final InstantSource clock;

  /** The places whose turns are known to be used, by the room's key. */
  private final Map<ByteString, BitSet> used = new HashMap<>();

  private long lastMs;
  private double credit;
  private int rotation;

  TurnPacer(WaitingRooms rooms, double turnsPerSecond, InstantSource clock) {
    this.rooms = rooms;
    this.turnsPerSecond = turnsPerSecond;
    this.clock = clock;
    this.lastMs = clock.millis();
  }

  /**
   * @param drawn the rooms that give turns
   * @return the turns to remind of
   */
  List<Reminder> admit(List<RoomStatus> drawn) {
    long nowMs = clock.millis();
    credit = credit % 1 + turnsPerSecond * Math.clamp(nowMs - lastMs, 0, MAX_ELAPSED_MS) / 1000;
    lastMs = nowMs;
    used.keySet().retainAll(drawn.stream().map(room -> room.terms().getPrivateKey()).toList());
    var reminders = new ArrayList<Reminder>();
    var demands = new ArrayList<Demand>();
    drawn.forEach(room -> demands.add(demand(room, reminders)));
    // The remainder of the division goes to each room in turn.
    Collections.rotate(demands, credit < 1 ? 0 : rotation++);
    var shares = share((int) credit, demands);
    for (int i = 0; i < shares.length; i++) {
      propose(demands.get(i), shares[i]);
    }
    return reminders;
  }

  /** Equal shares, and what one room does not need goes to the others. */
  private static int[] share(int turns, List<Demand> demands) {
    var shares = new int[demands.size()];
    int left = Math.min(turns, demands.stream().mapToInt(Demand::turns).sum());
    for (int i = 0; left > 0; i = (i + 1) % shares.length) {
      if (shares[i] < demands.get(i).turns()) {
        shares[i]++;
        left--;
      }
    }
    return shares;
  }

  /** Also adds the room's reminders. */
  private Demand demand(RoomStatus room, List<Reminder> reminders) {
    var order = await(rooms.order(room));
    var usedPlaces = used.computeIfAbsent(room.terms().getPrivateKey(), key -> new BitSet());
    var unused = await(rooms.readStale(view -> owners(view, room, order, usedPlaces)));
    var stock =
        room.terms().getEventIdsList().stream()
            .map(rooms.seats()::groupOf)
            .distinct()
            .map(group -> await(group.read(view -> stock(view, room, unused), TIMEOUT)))
            .reduce(Stock.NONE, Stock::plus);
    stock.usedPlaces().forEach(usedPlaces::set);
    unused.keySet().removeIf(usedPlaces::get);
    if (stock.free() > 0) {
      reminders.addAll(TurnReminders.of(room, unused, lastMs));
    }
    int waiting = room.entryCount() - room.admitted().getCount();
    int spare = Math.min(stock.free(), MAX_UNUSED_TURNS) - unused.size();
    if (stock.events() == 0) {
      return new Demand(room, order, RoomPace.ROOM_PACE_SALE_CLOSED, 0);
    }
    // Offers of the waiting list are holds, but do not end a sell-out.
    boolean wasSoldOut = room.row().getPace() == RoomPace.ROOM_PACE_SOLD_OUT;
    boolean isBusy = room.row().getPaymentsBusyUntilMillis() > 0;
    if (stock.free() == 0 && (stock.held() == 0 || wasSoldOut)) {
      int turns = isBusy ? 0 : Math.min(waiting, MAX_UNUSED_TURNS - unused.size());
      return new Demand(room, order, RoomPace.ROOM_PACE_SOLD_OUT, Math.max(0, turns));
    }
    if (isBusy) {
      return new Demand(room, order, RoomPace.ROOM_PACE_PAYMENTS_BUSY, 0);
    }
    return spare > 0
        ? new Demand(room, order, RoomPace.ROOM_PACE_MOVING, Math.min(waiting, spare))
        : new Demand(room, order, RoomPace.ROOM_PACE_SEATS_CLAIMED, 0);
  }

  /** The owners of the running turns that are not known to be used, by place. */
  private static Map<Integer, String> owners(
      RoomView view, RoomStatus room, QueueOrder order, BitSet usedPlaces) {
    var owners = new HashMap<Integer, String>();
    for (int place = usedPlaces.nextClearBit(room.row().getOver().getCount() + 1);
        place <= room.admitted().getCount();
        place = usedPlaces.nextClearBit(place + 1)) {
      var owner = view.userId(room.id(), order.numberAt(place));
      if (owner.isPresent()) {
        owners.put(place, owner.get());
      }
    }
    return owners;
  }

  private Stock stock(SeatGroupView view, RoomStatus room, Map<Integer, String> owners) {
    long nowMs = Math.max(view.timeMs(), clock.millis());
    var eventIds = Set.copyOf(room.terms().getEventIdsList());
    var onSale =
        eventIds.stream()
            .flatMap(eventId -> view.event(eventId).stream())
            .filter(event -> event.saleState(nowMs) == SaleState.OPEN)
            .toList();
    return new Stock(
        onSale.size(),
        onSale.stream().mapToInt(SeatGroupView.Event::freeSeatCount).sum(),
        onSale.stream().mapToInt(event -> view.heldSeatCount(event.eventId())).sum(),
        owners.entrySet().stream()
            .filter(owner -> hasSeats(view, owner.getValue(), eventIds))
            .map(Map.Entry::getKey)
            .toList());
  }

  private static boolean hasSeats(SeatGroupView view, String userId, Set<String> eventIds) {
    return view.holdsOf(userId).stream()
            .anyMatch(live -> eventIds.contains(live.hold().getEventId()))
        || view.bookingsOf(UserBookingsQuery.newest(userId, BOOKINGS_SEEN)).stream()
            .anyMatch(booking -> eventIds.contains(booking.getEventId()));
  }

  private void propose(Demand demand, int turns) {
    var room = demand.room();
    if (turns == 0 && demand.pace() == room.row().getPace()) {
      return;
    }
    int count = room.admitted().getCount() + turns;
    var command =
        AdmitEntries.newBuilder()
            .setRoomId(room.id())
            .setPreviousCount(room.admitted().getCount())
            .setCount(count)
            .setPace(demand.pace());
    int lastDrawn = Math.min(count, room.row().getSealedCount());
    if (lastDrawn > 0) {
      command.setLot(ByteString.copyFrom(room.lots().of(demand.order().numberAt(lastDrawn))));
    }
    await(rooms.propose(RoomCommand.newBuilder().setAdmit(command), TIMEOUT));
  }

  /** Reads and proposals end by their own timeouts. */
  static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().join();
  }
}
