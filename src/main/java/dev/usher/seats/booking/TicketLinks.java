package dev.usher.seats.booking;

import com.google.common.primitives.Longs;
import dev.usher.replica.statemachine.StateDigest;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.OrderPartOrBuilder;
import dev.usher.seats.proto.StandsFor;
import dev.usher.seats.proto.TicketLine;
import dev.usher.seats.proto.TicketLink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Passes on what a subscriber's tickets stand for. In a {@link TicketLine}, the agreed date is left
 * out if it is the ticket's own event. Everywhere else it is named.
 */
public final class TicketLinks {
  /** The rules by which a new ticket finds the one that it replaces, the best first. */
  private static final List<Function<TicketLink, List<String>>> RULES =
      List.of(
          each -> List.of(each.getCategory(), each.getKindId(), each.getSeatId()),
          each -> List.of(each.getCategory(), each.getKindId()),
          each -> List.of(each.getKindId()),
          each -> List.of());

  private TicketLinks() {}

  /** Returns a key for an agreed seat. It is never 0. */
  public static long newKey(String scope, String seat) {
    var digest = new StateDigest().add(scope).add(seat).finish();
    return Longs.fromByteArray(digest.unsafeArray()) | 1;
  }

  /** Returns what a stored ticket stands for. A further ticket has the key 0. */
  public static StandsFor read(String eventId, TicketLine line) {
    var stored = line.getStandsFor();
    return stored.getEventId().isEmpty() ? stored.toBuilder().setEventId(eventId).build() : stored;
  }

  /** Returns the form in which a ticket of this event stores a link. */
  public static StandsFor stored(String eventId, StandsFor link) {
    if (link.getSeatKey() == 0) {
      return StandsFor.getDefaultInstance();
    }
    return link.getEventId().equals(eventId) ? link.toBuilder().clearEventId().build() : link;
  }

  public static TicketLink of(TicketLine line, String category, StandsFor link) {
    return TicketLink.newBuilder()
        .setSeatId(line.getSeatId())
        .setKindId(line.getKindId())
        .setCategory(category)
        .setStandsFor(link)
        .build();
  }

  /** Returns the link that an order's part has for one of its seats. */
  public static TicketLink inPart(OrderPartOrBuilder part, String seatId, StandsFor link) {
    return TicketLink.newBuilder()
        .setSeatId(seatId)
        .setStandsFor(stored(part.getBooking().getEventId(), link))
        .build();
  }

  /**
   * Returns for each new ticket the old one that it replaces, if any is left. Tickets of the same
   * category and kind pair in their order, unless they have the same seat. Old logs replay by these
   * rules.
   */
  public static List<Optional<TicketLink>> pair(List<TicketLink> old, List<TicketLink> next) {
    var unused = new ArrayList<>(old);
    unused.sort(Comparator.comparing(each -> each.getStandsFor().getSeatKey() == 0));
    var pairs = new ArrayList<>(Collections.nCopies(next.size(), Optional.<TicketLink>empty()));
    for (var rule : RULES) {
      for (int i = 0; i < next.size(); i++) {
        if (pairs.get(i).isEmpty()) {
          var wanted = rule.apply(next.get(i));
          pairs.set(i, unused.stream().filter(each -> rule.apply(each).equals(wanted)).findFirst());
          pairs.get(i).ifPresent(unused::remove);
        }
      }
    }
    return pairs;
  }

  /** Returns what each new ticket stands for in place of the old ones. */
  public static List<StandsFor> passOn(List<TicketLink> old, List<TicketLink> next) {
    return pair(old, next).stream()
        .map(each -> each.orElse(TicketLink.getDefaultInstance()).getStandsFor())
        .toList();
  }

  /**
   * Gives a booking's tickets the links of those that they replace. It does nothing without any.
   *
   * @param categoryOf a new seat's category by its id
   */
  public static void passOn(
      List<TicketLink> old, BookingRecord.Builder booking, UnaryOperator<String> categoryOf) {
    if (old.isEmpty()) {
      return;
    }
    var next =
        booking.getLinesList().stream()
            .map(line -> of(line, categoryOf.apply(line.getSeatId()), line.getStandsFor()))
            .toList();
    var links = passOn(old, next).iterator();
    booking
        .getLinesBuilderList()
        .forEach(line -> line.setStandsFor(stored(booking.getEventId(), links.next())));
  }
}
