package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.SeatRequest;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.understanding.SeatPreferences;
import dev.usher.chat.understanding.SeatPreferences.Wish;
import dev.usher.seats.EventSeatList;
import dev.usher.seats.PreferredSeatChooser;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.proto.SeatAccess;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Chooses the seats to hold, or the reply when there are none. */
final class SeatSelector {
  /** Maximum number of places tried for a party with a wheelchair. */
  private static final int MAX_WHEELCHAIR_PLACES = 32;

  private final ReplyFormatter formatter;

  SeatSelector(ReplyFormatter formatter) {
    this.formatter = formatter;
  }

  sealed interface SeatChoice {}

  /**
   * Seats to hold.
   *
   * @param remark a sentence before the reply, or empty
   */
  record Chosen(SeatRequest request, String remark) implements SeatChoice {}

  sealed interface NoSeats extends SeatChoice {}

  record AskForSlot(SlotId slot, DialogueReply reply) implements NoSeats {}

  record NothingFree(DialogueReply reply) implements NoSeats {}

  SeatChoice choose(Event event, EventSeatList plan, Form.SlotValues asked) {
    var slots = SeatMatcher.withSectionOf(plan, asked);
    if (!slots.seats().isEmpty()) {
      return chooseNamed(event, plan, slots);
    }
    // Standing places are alike, so the log takes any that are free.
    var section = SeatMatcher.inSection(plan, slots.section());
    boolean standing =
        section.stream().allMatch(Seat::isStanding)
            && slots.wishes().budget() == null
            && !slots.wishes().has(Wish.ACCESSIBLE);
    if (slots.wishes().exist() && !standing) {
      return chooseByWishes(event, plan, slots);
    }
    return SeatRequest.best(slots.quantity(), slots.section(), plan)
        .<SeatChoice>map(best -> new Chosen(best, ""))
        .orElseGet(() -> chooseByWishes(event, plan, slots));
  }

  private AskForSlot askForSection(Event event, List<Seat> plan, Form.SlotValues slots) {
    return ask(
        SlotId.SECTION,
        formatter.reply(
            ReplyId.SECTION_UNKNOWN,
            event.displayName(),
            slots.section().replace("!", ""),
            formatter.join(SeatMatcher.sections(plan))));
  }

  /**
   * Chooses seats by limits and preferences. The remark names unmet wishes, so that the user sees
   * them before confirming.
   */
  private SeatChoice chooseByWishes(Event event, EventSeatList plan, Form.SlotValues slots) {
    var wishes = slots.wishes();
    var section = SeatMatcher.inSection(plan, slots.section());
    if (section.isEmpty()) {
      return askForSection(event, plan, slots);
    }
    var preferred = new PreferredSeatChooser(plan);
    if (wishes.has(Wish.ACCESSIBLE)) {
      return chooseAccessible(event, preferred, section, slots);
    }
    boolean marked = section.stream().allMatch(SeatMatcher::isAccessible);
    boolean standing = section.stream().allMatch(Seat::isStanding);
    var scope =
        section.stream()
            .filter(seat -> standing || !seat.isStanding())
            .filter(seat -> marked || !SeatMatcher.isAccessible(seat))
            .collect(Collectors.toSet());
    int count = slots.quantity();
    var place = place(wishes);
    boolean aisle = wishes.has(Wish.AISLE);
    long limitMinor = limitMinor(event, wishes, count);
    var prices = scope.stream().map(Seat::priceMinor).filter(p -> p <= limitMinor).sorted();
    // The cheapest price at which the seats are side by side, else any within the limit.
    var limits = wishes.has(Wish.CHEAPEST) ? prices.distinct().toList() : List.of(limitMinor);
    for (long limit : limits) {
      Predicate<Seat> allowed = seat -> scope.contains(seat) && seat.priceMinor() <= limit;
      var found = preferred.choose(count, allowed, place, aisle, false);
      if (found.isPresent()) {
        return chosen(
            preferred, scope, found.get(), place, aisle && !isAtAisle(preferred, found.get()), "");
      }
    }
    Predicate<Seat> affordable = seat -> scope.contains(seat) && seat.priceMinor() <= limitMinor;
    var apart = preferred.choose(count, affordable, place, aisle, true);
    if (apart.isPresent()) {
      return chosen(
          preferred,
          scope,
          apart.get(),
          place,
          aisle && !isAtAisle(preferred, apart.get()),
          formatter.text(ReplyId.NOT_TOGETHER));
    }
    if (limitMinor == Long.MAX_VALUE) {
      long free = section.stream().filter(SeatMatcher::isFree).count();
      long eventFree = plan.stream().filter(SeatMatcher::isFree).count();
      return tooFew(event, slots, (int) free, (int) eventFree);
    }
    var cheapest = wishes.merge(new SeatPreferences(null, false, Set.of(Wish.CHEAPEST)));
    return withRemark(
        formatter.text(ReplyId.OVER_BUDGET, formatter.money(limitMinor, event.currency())),
        chooseByWishes(event, plan, slots.withWishesInstead(cheapest)));
  }

  private static SeatChoice withRemark(String remark, SeatChoice choice) {
    return choice instanceof Chosen chosen
        ? new Chosen(chosen.request(), (remark + " " + chosen.remark()).strip())
        : choice;
  }

  /** Maximum price of one ticket; {@link Long#MAX_VALUE} without a budget. */
  static long limitMinor(Event event, SeatPreferences wishes, int count) {
    var budget = wishes.budget();
    if (budget == null) {
      return Long.MAX_VALUE;
    }
    long minor = ReplyFormatter.minorUnits(budget, event.currency());
    return wishes.altogether() ? minor / count : minor;
  }

  private static PreferredSeatChooser.Place place(SeatPreferences wishes) {
    if (wishes.has(Wish.FRONT)) {
      return PreferredSeatChooser.Place.FRONT;
    }
    if (wishes.has(Wish.MIDDLE) && !wishes.has(Wish.BACK)) {
      return PreferredSeatChooser.Place.MIDDLE;
    }
    return wishes.has(Wish.BACK)
        ? PreferredSeatChooser.Place.BACK
        : PreferredSeatChooser.Place.NEAREST;
  }

  private static boolean isAtAisle(
      PreferredSeatChooser preferred, PreferredSeatChooser.Chosen found) {
    return found.seats().stream().anyMatch(preferred::isAtAisle);
  }

  /**
   * @param scope the seats of the section that was asked for
   * @param noAisle whether an aisle was asked for and not found
   */
  private Chosen chosen(
      PreferredSeatChooser preferred,
      Set<Seat> scope,
      PreferredSeatChooser.Chosen found,
      PreferredSeatChooser.Place place,
      boolean noAisle,
      String remark) {
    var remarks = new StringJoiner(" ").add(remark);
    var rows = found.seats().stream().mapToDouble(preferred::depth).summaryStatistics();
    if (place == PreferredSeatChooser.Place.FRONT
        && scope.stream().anyMatch(seat -> preferred.depth(seat) < rows.getMin())) {
      remarks.add(formatter.text(ReplyId.NOT_FURTHER_FORWARD));
    }
    if (place == PreferredSeatChooser.Place.BACK
        && scope.stream().anyMatch(seat -> preferred.depth(seat) > rows.getMax())) {
      remarks.add(formatter.text(ReplyId.NOT_FURTHER_BACK));
    }
    if (noAisle) {
      remarks.add(formatter.text(ReplyId.NO_AISLE_SEAT));
    }
    return new Chosen(
        new SeatRequest.Named(SeatMatcher.seatIds(found.seats())), remarks.toString().strip());
  }

  /** A place that the plan marks for a wheelchair, and the free seats nearest to it. */
  private SeatChoice chooseAccessible(
      Event event, PreferredSeatChooser preferred, List<Seat> section, Form.SlotValues slots) {
    int count = slots.quantity();
    long limitMinor = limitMinor(event, slots.wishes(), count);
    var free = section.stream().filter(SeatMatcher::isFree).toList();
    var spaces = formatter.facts().plan(event.eventId()).companionSpaces();
    var best =
        free.stream()
            .filter(SeatSelector::isWheelchairPlace)
            .sorted(Comparator.comparingLong(Seat::priceMinor))
            .limit(MAX_WHEELCHAIR_PLACES)
            .map(place -> nearest(free, place, count, spaces))
            .flatMap(
                party ->
                    preferred
                        .choose(
                            count, party::contains, PreferredSeatChooser.Place.NEAREST, false, true)
                        .stream())
            .min(Comparator.comparing(party -> !party.adjacent()));
    if (best.isEmpty()) {
      var reply =
          section.stream().anyMatch(SeatMatcher::isAccessible)
              ? ReplyId.ACCESSIBLE_TOO_FEW
              : ReplyId.ACCESSIBLE_UNKNOWN;
      return new NothingFree(formatter.reply(reply, event.displayName(), formatter.tickets(count)));
    }
    var seats = best.get().seats();
    var places = seats.stream().filter(SeatSelector::isWheelchairPlace).map(Seat::seatId).toList();
    var remarks =
        new StringJoiner(" ")
            .add(
                formatter.text(
                    ReplyId.WHEELCHAIR_PLACES, formatter.seats(event.eventId(), places)));
    if (!best.get().adjacent()) {
      remarks.add(formatter.text(ReplyId.NOT_TOGETHER));
    }
    if (seats.stream().anyMatch(seat -> seat.priceMinor() > limitMinor)) {
      remarks.add(
          formatter.text(ReplyId.OVER_BUDGET, formatter.money(limitMinor, event.currency())));
    }
    return new Chosen(new SeatRequest.Named(SeatMatcher.seatIds(seats)), remarks.toString());
  }

  private static boolean isWheelchairPlace(Seat seat) {
    return seat.access() == SeatAccess.SEAT_ACCESS_WHEELCHAIR;
  }

  /**
   * The place, its own companion seats, and then the nearest ordinary seats of its section.
   *
   * @param spaces the position of each companion seat's wheelchair space
   */
  private static Set<Seat> nearest(
      List<Seat> free, Seat place, int count, Map<Integer, Integer> spaces) {
    Predicate<Seat> own =
        seat -> seat.equals(place) || spaces.getOrDefault(seat.position(), -1) == place.position();
    return free.stream()
        .filter(
            own.or(
                seat ->
                    !SeatMatcher.isAccessible(seat)
                        && !seat.isStanding()
                        && seat.section().equals(place.section())))
        .sorted(
            Comparator.<Seat, Boolean>comparing(seat -> !seat.equals(place))
                .thenComparing(own.negate()::test)
                .thenComparing(seat -> !seat.row().equals(place.row()))
                .thenComparingDouble(
                    seat -> Math.hypot(seat.x() - place.x(), seat.y() - place.y())))
        .limit(count)
        .collect(Collectors.toSet());
  }

  private SeatChoice chooseNamed(Event event, List<Seat> plan, Form.SlotValues slots) {
    var named = SeatMatcher.findNamed(plan, slots);
    if (!named.unknown().isEmpty()) {
      return ask(
          SlotId.SEAT,
          formatter.reply(
              ReplyId.SEAT_UNKNOWN, event.displayName(), formatter.join(named.unknown())));
    }
    if (!named.ambiguous().isEmpty()) {
      return ask(
          SlotId.SECTION,
          formatter.reply(
              ReplyId.SEAT_AMBIGUOUS,
              formatter.join(named.ambiguous()),
              formatter.join(named.sections())));
    }
    var taken = named.seats().stream().filter(seat -> !SeatMatcher.isFree(seat)).toList();
    if (taken.isEmpty()) {
      return new Chosen(new SeatRequest.Named(SeatMatcher.seatIds(named.seats())), "");
    }
    String seatsTaken =
        formatter.text(
            ReplyId.SEATS_TAKEN, formatter.seats(event.eventId(), SeatMatcher.seatIds(taken)));
    return new Chosen(
        SeatRequest.best(slots.quantity()),
        seatsTaken + " " + formatter.text(ReplyId.BEST_ALTERNATIVE));
  }

  /**
   * Explains why too few seats are free.
   *
   * @param free number of free seats in the requested section
   * @param eventFree number of free seats of the event
   */
  NoSeats tooFew(Event event, Form.SlotValues slots, int free, int eventFree) {
    if (eventFree == 0) {
      return new NothingFree(formatter.reply(ReplyId.SOLD_OUT, event.displayName()));
    }
    boolean otherSection =
        !slots.section().startsWith("!")
            && !slots.section().isEmpty()
            && eventFree >= slots.quantity();
    return ask(
        otherSection ? SlotId.SECTION : SlotId.QUANTITY,
        formatter.reply(
            otherSection ? ReplyId.SECTION_FULL : ReplyId.NOT_ENOUGH,
            event.displayName(),
            formatter.tickets(slots.quantity()),
            formatter.freeSeats(otherSection ? free : eventFree),
            slots.section()));
  }

  private static AskForSlot ask(SlotId slot, DialogueReply reply) {
    return new AskForSlot(slot, reply.missing(slot));
  }
}
