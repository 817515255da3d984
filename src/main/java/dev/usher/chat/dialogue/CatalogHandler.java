package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.DialogueAction.EventSeats;
import dev.usher.chat.dialogue.DialogueAction.ReadSeats;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.programme.ProgrammeRules;
import dev.usher.chat.understanding.SeatPreferences;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.event.EventRows.SaleState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists events, free seats and prices. */
final class CatalogHandler {
  private static final int MAX_SUGGESTIONS = 3;
  private static final String LIST_SEATS = "usher.booking.v1.BookingService/ListSeats";

  private final ReplyFormatter formatter;
  private final EventResolver.EventFilter eventFilter;
  private final EventResolver eventResolver;
  private final ReductionHandler kinds;

  CatalogHandler(
      ReplyFormatter formatter,
      EventResolver.EventFilter eventFilter,
      EventResolver eventResolver,
      ReductionHandler kinds) {
    this.kinds = kinds;
    this.formatter = formatter;
    this.eventFilter = eventFilter;
    this.eventResolver = eventResolver;
  }

  DialogueAction listEvents(Conversation conversation, Form.SlotValues slots, TurnInput input) {
    boolean byPrice = slots.wishes().has(SeatPreferences.Wish.CHEAPEST);
    var found =
        eventFilter.matching(slots, input.catalog()).stream()
            .filter(event -> isAffordable(event, slots))
            .sorted(
                byPrice
                    ? ProgrammeRules.cheapestFirst(formatter.facts())
                    : Comparator.comparingLong(Event::startTimeMs))
            .toList();
    if (found.isEmpty()) {
      var reply = input.catalog().events().isEmpty() ? ReplyId.NO_EVENTS : ReplyId.NO_EVENTS_MATCH;
      return new Respond(conversation, formatter.reply(reply));
    }
    var lines = new ArrayList<String>();
    found.stream()
        .limit(EventResolver.MAX_LINES)
        .map(event -> formatter.eventLine(event, input.nowMs()))
        .forEach(lines::add);
    if (found.size() > EventResolver.MAX_LINES) {
      String count = Integer.toString(found.size() - EventResolver.MAX_LINES);
      lines.add(formatter.text(ReplyId.MORE_EVENTS, count));
    }
    var form = conversation.form();
    // After "the first", "no, the second" still refers to the longer list.
    boolean chosen =
        found.size() == 1
            && !slots.eventIds().isEmpty()
            && form != null
            && form.choices().contains(found.getFirst().eventId());
    var listed =
        form != null && chosen
            ? form.choices()
            : found.stream().limit(EventResolver.MAX_LINES).map(Event::eventId).toList();
    var reply = formatter.reply(ReplyId.EVENTS_FOUND, String.join("\n", lines));
    if (byPrice && found.size() > 1) {
      reply = reply.withPrefix(formatter.text(ReplyId.CHEAPEST_FIRST));
    }
    if (found.size() == 1) {
      var notice = formatter.saleNotice(found.getFirst(), input.nowMs());
      reply = reply.withPrefix(notice.map(DialogueReply::text).orElse(""));
    }
    var titles = new LinkedHashMap<String, Event>();
    found.stream()
        .filter(event -> event.saleState(input.nowMs()) == SaleState.OPEN)
        .forEach(event -> titles.putIfAbsent(event.displayName(), event));
    return new Respond(
        keepBookingForm(conversation, Form.of(IntentId.FIND_EVENTS, slots)).withList(listed),
        reply.withSuggestions(
            titles.values().stream().limit(MAX_SUGGESTIONS).map(this::seatsFor).toList()));
  }

  private boolean isAffordable(Event event, Form.SlotValues slots) {
    long limitMinor = SeatSelector.limitMinor(event, slots.wishes(), Math.max(1, slots.quantity()));
    return formatter.facts().openPricesMinor(event).stream().anyMatch(minor -> minor <= limitMinor);
  }

  private DialogueReply.SuggestedAction seatsFor(Event event) {
    return DialogueReply.SuggestedAction.ofText(
            formatter.text(ReplyId.ASK_AVAILABILITY, event.displayName()))
        .withRpc(LIST_SEATS, Map.of("parent", "events/" + event.eventId()));
  }

  DialogueAction showPrices(Conversation conversation, Form.SlotValues slots, TurnInput input) {
    var form = Form.of(IntentId.ASK_PRICE, slots);
    return eventResolver.resolve(
        conversation,
        form,
        input,
        event -> {
          var notice = formatter.saleNotice(event, input.nowMs());
          if (notice.isPresent() && event.saleState(input.nowMs()) == SaleState.ENDED) {
            return new Respond(keepBookingForm(conversation, form), notice.get());
          }
          var full =
              event.prices().stream()
                  .map(
                      price ->
                          formatter.text(
                              ReplyId.CATEGORY_PRICE,
                              price.category(),
                              formatter.price(price.priceMinor(), event.currency())))
                  .toList();
          String lines = (String.join("\n", full) + "\n" + kinds.lines(event)).strip();
          var reply =
              formatter.reply(
                  notice.isEmpty() ? ReplyId.PRICES : ReplyId.PRICES_WITHOUT_SALE,
                  event.displayName(),
                  lines);
          return notice.isEmpty()
              ? new Respond(suggestBooking(conversation, form, event), reply)
              : new Respond(
                  keepBookingForm(conversation, form), reply.withPrefix(notice.get().text()));
        });
  }

  DialogueAction showAvailability(
      Conversation conversation, Form.SlotValues slots, TurnInput input) {
    var form = Form.of(IntentId.CHECK_AVAILABILITY, slots);
    return eventResolver.resolve(
        conversation,
        form,
        input,
        event ->
            formatter
                .saleNotice(event, input.nowMs())
                .<DialogueAction>map(
                    notice -> new Respond(keepBookingForm(conversation, form), notice))
                .orElseGet(
                    () ->
                        new ReadSeats(
                            event.eventId(),
                            seats -> showAvailability(conversation, form, seats))));
  }

  private DialogueAction showAvailability(Conversation conversation, Form form, EventSeats read) {
    if (read.event().isEmpty()) {
      return new Respond(conversation.withForm(null), formatter.reply(ReplyId.EVENT_GONE));
    }
    var event = read.event().get();
    var slots = SeatMatcher.withSectionOf(read.seats(), form.slots());
    boolean accessible = slots.wishes().has(SeatPreferences.Wish.ACCESSIBLE);
    if (accessible && read.seats().stream().noneMatch(SeatMatcher::isAccessible)) {
      return new Respond(
          keepBookingForm(conversation, form),
          formatter.reply(ReplyId.ACCESSIBLE_UNKNOWN, event.displayName()));
    }
    var free =
        SeatMatcher.inSection(read.seats(), slots.section()).stream()
            .filter(SeatMatcher::isFree)
            .filter(seat -> !accessible || SeatMatcher.isAccessible(seat))
            .toList();
    if (free.isEmpty() && slots.section().isEmpty()) {
      return new Respond(
          keepBookingForm(conversation, form),
          formatter.withWaitlist(
              formatter.reply(ReplyId.SOLD_OUT, event.displayName()), event.eventId()));
    }
    var next = suggestBooking(conversation, form, event);
    if (!slots.seats().isEmpty()) {
      return new Respond(
          next,
          describeNamedSeats(event, SeatMatcher.findNamed(read.seats(), slots), slots.seats()));
    }
    return accessible
        ? new Respond(next, describeCategories(event, free, accessiblePrices(event, free)))
        : new Respond(
            next,
            formatter.withWaitlist(
                describeFreeSeats(event, free, slots.quantity()), event.eventId()));
  }

  private DialogueReply describeNamedSeats(
      Event event, SeatMatcher.NamedSeats named, List<String> asked) {
    var gone = named.seats().stream().filter(seat -> !SeatMatcher.isFree(seat)).toList();
    if (!named.unknown().isEmpty()) {
      String seats = formatter.join(named.unknown());
      return formatter.reply(ReplyId.SEAT_UNKNOWN, event.displayName(), seats);
    }
    return gone.isEmpty()
        ? formatter.reply(
            ReplyId.SEATS_FREE,
            event.displayName(),
            named.ambiguous().isEmpty()
                ? formatter.seats(event.eventId(), SeatMatcher.seatIds(named.seats()))
                : formatter.join(asked))
        : formatter.reply(
            ReplyId.SEATS_TAKEN, formatter.seats(event.eventId(), SeatMatcher.seatIds(gone)));
  }

  private DialogueReply describeFreeSeats(Event event, List<Seat> free, int quantity) {
    if (quantity > 0) {
      var reply = free.size() >= quantity ? ReplyId.AVAILABLE_ENOUGH : ReplyId.NOT_ENOUGH;
      return formatter.reply(
          reply,
          event.displayName(),
          formatter.tickets(quantity),
          formatter.freeSeats(free.size()));
    }
    return describeCategories(event, free, event.prices());
  }

  /** The prices of the categories with an accessible seat. */
  private static List<SeatGroupView.Price> accessiblePrices(Event event, List<Seat> free) {
    return event.prices().stream()
        .filter(price -> free.stream().anyMatch(seat -> seat.category().equals(price.category())))
        .toList();
  }

  private DialogueReply describeCategories(
      Event event, List<Seat> free, List<SeatGroupView.Price> prices) {
    return formatter.reply(
        ReplyId.AVAILABILITY,
        event.displayName(),
        formatter.start(event),
        formatter.freeSeats(free.size()),
        categories(event, free, prices));
  }

  private String categories(Event event, List<Seat> free, List<SeatGroupView.Price> prices) {
    var counts = new HashMap<String, Integer>();
    free.forEach(seat -> counts.merge(seat.category(), 1, Integer::sum));
    var lines = new ArrayList<String>();
    for (var price : prices) {
      lines.add(
          formatter.text(
              ReplyId.CATEGORY_FREE,
              price.category(),
              formatter.freeSeats(counts.getOrDefault(price.category(), 0)),
              formatter.priceEach(price.priceMinor(), event.currency())));
    }
    return String.join("\n", lines);
  }

  /** A question during a booking keeps the form of the booking. */
  private static Conversation keepBookingForm(Conversation conversation, Form form) {
    var current = conversation.form();
    boolean booking = current != null && current.intent() == IntentId.BOOK_TICKETS;
    return conversation.withForm(booking ? current : form);
  }

  private static Conversation suggestBooking(Conversation conversation, Form form, Event event) {
    if (conversation.outcomePending()) {
      return conversation; // the next yes repeats the pending action
    }
    var settled = form.slots().withEvent(event.eventId());
    return conversation.withBookingSuggested(Form.of(form.intent(), settled));
  }
}
