package dev.usher.chat.dialogue;

import dev.usher.chat.aftersale.AfterSaleTopic;
import dev.usher.chat.aftersale.NeighbourSeats;
import dev.usher.chat.dialogue.DialogueAction.OwnBooking;
import dev.usher.chat.dialogue.DialogueAction.ReadBookings;
import dev.usher.chat.dialogue.DialogueAction.ReadSeats;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.facts.TurnFacts;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.ticket.BookingNumber;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Answers from the booking that the message names, else the one in the page, else the newest. */
final class AfterSaleHandler {
  private final ReplyFormatter formatter;
  private final Lexicon lexicon;
  private final MyBookingsHandler myBookings;
  private final BookingFormHandler bookingHandler;

  AfterSaleHandler(
      ReplyFormatter formatter,
      Lexicon lexicon,
      MyBookingsHandler myBookings,
      BookingFormHandler bookingHandler) {
    this.formatter = formatter;
    this.lexicon = lexicon;
    this.myBookings = myBookings;
    this.bookingHandler = bookingHandler;
  }

  /**
   * @param usual the topic, unless the message has another
   */
  DialogueAction answer(Conversation conversation, TurnInput input, AfterSaleTopic usual) {
    var topic = topic(input).orElse(usual);
    var reply =
        formatter.reply(
            switch (topic) {
              case PASSWORD -> ReplyId.PASSWORD_FORGOTTEN;
              case RECEIPT -> ReplyId.RECEIPT;
              case PASS_ON -> ReplyId.TRANSFER_OR_SELL;
              case NUMBER -> ReplyId.BOOKING_NUMBER;
              case TICKETS, SEATS_BESIDE -> ReplyId.DELIVERY;
            });
    if (topic == AfterSaleTopic.PASSWORD) {
      return new Respond(conversation, reply);
    }
    if (formatter.facts().caller() == TurnFacts.Caller.VISITOR) {
      var page = formatter.facts().page();
      return new Respond(
          conversation,
          reply.withSuffix(
              page.bookingId().isEmpty()
                  ? formatter.text(ReplyId.BOOKINGS_NEED_SESSION)
                  : formatter.text(
                      ReplyId.SHOWN_BOOKING, BookingNumber.of(page.eventId(), page.bookingId()))));
    }
    return new ReadBookings(
        bookings ->
            new Respond(
                conversation,
                myBookings
                    .meant(bookings, input)
                    .map(own -> withBooking(reply, own))
                    .orElse(reply)));
  }

  private DialogueReply withBooking(DialogueReply reply, OwnBooking own) {
    String number = BookingNumber.of(own.booking().getEventId(), own.booking().getBookingId());
    String line = formatter.text(ReplyId.NUMBERED_BOOKING, number, myBookings.line(own));
    return myBookings.withLink(reply.withText(line + "\n" + reply.text()), own);
  }

  /**
   * Offers the seats beside those of a booking, if the message asks for them.
   *
   * @param order handles the message as any other order
   */
  DialogueAction bookBeside(
      Conversation conversation, TurnInput input, Supplier<DialogueAction> order) {
    // While seats are read back, "next to us" is about those.
    if (topic(input).orElse(null) != AfterSaleTopic.SEATS_BESIDE
        || conversation.confirmation() != null) {
      return order.get();
    }
    if (formatter.facts().caller() == TurnFacts.Caller.VISITOR
        && input.nluResult().entitiesOf(SlotId.EVENT).stream().anyMatch(named -> named.end() > 0)) {
      return order.get();
    }
    return new ReadBookings(
        bookings ->
            myBookings
                .meant(bookings, input)
                .<DialogueAction>map(
                    own ->
                        new ReadSeats(
                            own.booking().getEventId(),
                            read -> offerBeside(conversation, input, own, read)))
                .orElseGet(order));
  }

  private DialogueAction offerBeside(
      Conversation conversation, TurnInput input, OwnBooking own, DialogueAction.EventSeats read) {
    String eventId = own.booking().getEventId();
    var seats = SeatMatcher.withIds(read.seats(), own.booking().getSeatIdsList());
    var numbers = input.nluResult().entitiesOf(SlotId.QUANTITY);
    int count =
        numbers.isEmpty() || input.wording().has(lexicon.cues().afterSale().oneMore())
            ? 1
            : Math.max(1, Integer.parseInt(numbers.getLast().value()));
    var slots = Form.SlotValues.EMPTY.withEvents(List.of(eventId)).withQuantity(count);
    if (!seats.isEmpty() && seats.stream().allMatch(Seat::isStanding)) {
      return bookingHandler.continueForm(
          conversation, slots.withSection(seats.getFirst().section()), input);
    }
    String names = formatter.seats(eventId, own.booking().getSeatIdsList());
    var beside = NeighbourSeats.find(read.seats(), seats, count);
    if (beside.isEmpty()) {
      return new Respond(
          conversation.withBookingSuggested(Form.of(IntentId.BOOK_TICKETS, slots)),
          formatter.reply(ReplyId.NONE_BESIDE, names, formatter.tickets(count)));
    }
    return bookingHandler
        .continueForm(conversation, slots.withSeats(SeatMatcher.seatIds(beside)), input)
        .mapResponse(
            offer ->
                offer.conversation().hold() == null
                    ? offer
                    : new Respond(
                        offer.conversation(),
                        offer.reply().withPrefix(formatter.text(ReplyId.SEATS_BESIDE, names))));
  }

  private Optional<AfterSaleTopic> topic(TurnInput input) {
    return AfterSaleTopic.of(input.nluResult(), input.wording(), lexicon);
  }
}
