package dev.usher.chat.dialogue;

import dev.usher.chat.conversation.Form.SlotValues;
import dev.usher.chat.understanding.SeatPreferences.Wish;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatOffers;
import dev.usher.seats.proto.BestSeats;
import java.util.HashSet;
import java.util.List;

/**
 * The free seats of one date that fit a wish. The shop's search says which are side by side.
 *
 * @param limitMinor the most that one seat may cost
 */
record Room(EventSeatList plan, List<Seat> free, long limitMinor) {

  static Room of(Event event, EventSeatList plan, SlotValues slots) {
    long limitMinor = SeatSelector.limitMinor(event, slots.wishes(), Math.max(1, slots.quantity()));
    var free =
        SeatMatcher.inSection(plan, SeatMatcher.withSectionOf(plan, slots).section()).stream()
            .filter(seat -> SeatMatcher.isFree(seat) && seat.priceMinor() <= limitMinor)
            .filter(seat -> slots.wishes().has(Wish.ACCESSIBLE) == SeatMatcher.isAccessible(seat))
            .toList();
    return new Room(plan, free, limitMinor);
  }

  boolean has(int count) {
    return free.size() >= count;
  }

  boolean isStanding() {
    return free.stream().allMatch(Seat::isStanding);
  }

  boolean hasTogether(int count) {
    if (!has(count) || count == 1 || isStanding()) {
      return has(count);
    }
    var others = new HashSet<>(SeatMatcher.seatIds(plan));
    free.forEach(seat -> others.remove(seat.seatId()));
    var together = BestSeats.newBuilder().setCount(count).build();
    return !SeatOffers.find(plan, new SeatOffers.Wish(together, limitMinor, others, "")).isEmpty();
  }
}
