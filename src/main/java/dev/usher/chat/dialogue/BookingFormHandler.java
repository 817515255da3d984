package dev.usher.chat.dialogue;

import dev.usher.chat.dialogue.ConfirmationRequest.SavedCard;
import dev.usher.chat.dialogue.DialogueAction.EventSeats;
import dev.usher.chat.dialogue.DialogueAction.ReadSeats;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.dialogue.DialogueAction.SeatRequest;
import dev.usher.chat.facts.TurnFacts;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.error.ErrorReason;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.proto.HoldRecord;
import java.util.List;
import java.util.Optional;

/**
 * Fills the form of a booking, holds seats and reads them back. {@link ConfirmationHandler} books
 * them after a yes.
 */
final class BookingFormHandler {
  /** Maximum attempts to hold seats in one turn when other buyers take them first. */
  private static final int MAX_ATTEMPTS = 3;

  private final ReplyFormatter formatter;
  private final EventResolver eventResolver;
  private final SeatSelector seatSelector;
  private final ConfirmationPrompt confirmationPrompt;
  private final OutcomeHandler outcomes;
  private final ReductionHandler kinds;

  BookingFormHandler(
      ReplyFormatter formatter,
      EventResolver eventResolver,
      ConfirmationPrompt confirmationPrompt,
      OutcomeHandler outcomes,
      ReductionHandler kinds) {
    this.kinds = kinds;
    this.outcomes = outcomes;
    this.formatter = formatter;
    this.eventResolver = eventResolver;
    this.seatSelector = new SeatSelector(formatter);
    this.confirmationPrompt = confirmationPrompt;
  }

  /**
   * The search for seats in one turn.
   *
   * @param prefix a sentence before the reply, or empty
   * @param attempt from 1 to {@link #MAX_ATTEMPTS}
   */
  private record SeatSearch(
      Conversation conversation, Form form, TurnInput input, String prefix, int attempt) {
    SeatSearch withConversation(Conversation next) {
      return new SeatSearch(next, form, input, prefix, attempt);
    }

    SeatSearch withPrefix(String next) {
      return new SeatSearch(conversation, form, input, next, attempt);
    }

    SeatSearch nextAttempt() {
      return new SeatSearch(conversation, form, input, prefix, attempt + 1);
    }
  }

  /**
   * Seats to hold.
   *
   * @param plan all seats of the event
   * @param cards the user's cards; not read when the event is free
   */
  private record SeatProposal(
      Event event, List<Seat> plan, SeatRequest request, List<SavedCard> cards) {}

  /** Asks for a missing slot, or proposes seats. */
  DialogueAction continueForm(Conversation conversation, Form.SlotValues known, TurnInput input) {
    var slots = kinds.merge(known, input);
    var next = conversation.withoutConfirmation();
    return eventResolver.resolve(
        next,
        Form.of(IntentId.BOOK_TICKETS, slots),
        input,
        event ->
            continueWithEvent(
                next,
                Form.of(IntentId.BOOK_TICKETS, slots.withEvent(event.eventId())),
                event,
                input));
  }

  private DialogueAction continueWithEvent(
      Conversation conversation, Form form, Event event, TurnInput input) {
    var notice = formatter.saleNotice(event, input.nowMs());
    if (notice.isPresent()) {
      return new Respond(conversation.withForm(null), notice.get());
    }
    int quantity = form.slots().quantity();
    if (quantity == 0) {
      var reply = formatter.reply(ReplyId.ASK, formatter.question(SlotId.QUANTITY));
      return askForSlot(conversation, form, SlotId.QUANTITY, reply);
    }
    if (quantity > event.seatLimitPerBooking()) {
      var reply =
          formatter.reply(
              ReplyId.TOO_MANY,
              event.displayName(),
              formatter.tickets(event.seatLimitPerBooking()));
      var withoutQuantity = Form.of(IntentId.BOOK_TICKETS, form.slots().withQuantity(0));
      return askForSlot(conversation, withoutQuantity, SlotId.QUANTITY, reply);
    }
    return proposeSeats(conversation, form, event.eventId(), input, "");
  }

  private static Respond askForSlot(
      Conversation conversation, Form form, SlotId slot, DialogueReply reply) {
    return new Respond(
        conversation.withForm(form.withRequestedSlot(slot, reply.text())), reply.missing(slot));
  }

  /**
   * Chooses free seats, holds them and reads them back.
   *
   * @param prefix a sentence before the reply, or empty
   */
  DialogueAction proposeSeats(
      Conversation conversation, Form form, String eventId, TurnInput input, String prefix) {
    var unfinished = input.purchases().unfinishedFor(eventId);
    if (unfinished.isPresent()) {
      return new Respond(
          conversation.withForm(null), outcomes.unfinished(unfinished.get(), conversation, input));
    }
    var next = conversation;
    var held = input.purchases().liveHold(input.nowMs());
    if (conversation.isAtCheckout() && held.isPresent()) {
      var before = conversation.form();
      if (!held.get().getEventId().equals(eventId)) {
        next = conversation.withHold(null); // the buyer may still pay for it
      } else if (before != null && before.slots().equals(form.slots())) {
        return new Respond(
            conversation.withBookingSuggested(form),
            chooseKinds(held.get(), form, input)
                .orElseGet(() -> outcomes.atCheckout(held.get(), input)));
      }
    }
    return searchSeats(new SeatSearch(next, form, input, prefix, 1), eventId);
  }

  private DialogueAction searchSeats(SeatSearch search, String eventId) {
    var hold = search.conversation().hold();
    if (hold != null) {
      var released = search.withConversation(search.conversation().withHold(null));
      return new DialogueAction.Release(hold, () -> searchSeats(released, eventId));
    }
    return new ReadSeats(eventId, seats -> chooseSeats(search, seats));
  }

  /** Proposes other seats. The old ones stay held until there are new ones, so they aren't free. */
  DialogueAction proposeOtherSeats(
      Conversation conversation, ConfirmationRequest.OfBooking confirmation, TurnInput input) {
    var form = conversation.form();
    var hold = conversation.hold();
    if (form == null || hold == null) {
      return continueForm(conversation, Form.SlotValues.EMPTY, input);
    }
    return proposeSeats(
            conversation.withHold(null).withoutConfirmation(),
            Form.of(IntentId.BOOK_TICKETS, form.slots().withAnySeats()),
            confirmation.eventId(),
            input.withDefaultCard(confirmation.card()),
            "")
        .mapResponse(
            response ->
                response.conversation().confirmation() == null
                    ? new Respond(
                        conversation,
                        confirmationPrompt
                            .promptFor(confirmation)
                            .withPrefix(formatter.text(ReplyId.NO_OTHER_SEATS)))
                    : new DialogueAction.Release(hold, () -> response));
  }

  private DialogueAction chooseSeats(SeatSearch search, EventSeats seats) {
    if (seats.event().isEmpty()) {
      return new Respond(search.conversation().withForm(null), formatter.reply(ReplyId.EVENT_GONE));
    }
    var event = seats.event().get();
    var notice = formatter.saleNotice(event, search.input().nowMs());
    if (notice.isPresent()) {
      return new Respond(search.conversation().withForm(null), notice.get());
    }
    return switch (seatSelector.choose(event, seats.seats(), search.form().slots())) {
      case SeatSelector.Chosen chosen -> {
        var next = search.withPrefix((search.prefix() + " " + chosen.remark()).strip());
        boolean free = seats.seats().stream().allMatch(seat -> seat.priceMinor() == 0);
        yield free
            ? hold(next, new SeatProposal(event, seats.seats(), chosen.request(), List.of()))
            : new DialogueAction.ReadCards(
                cards ->
                    hold(next, new SeatProposal(event, seats.seats(), chosen.request(), cards)));
      }
      case SeatSelector.NoSeats none -> respondNoSeats(search, event.eventId(), none);
    };
  }

  private Respond respondNoSeats(SeatSearch search, String eventId, SeatSelector.NoSeats none) {
    return switch (none) {
      case SeatSelector.AskForSlot ask ->
          askForSlot(
              search.conversation(),
              search.form(),
              ask.slot(),
              formatter.withWaitlist(ask.reply(), eventId).withPrefix(search.prefix()));
      case SeatSelector.NothingFree nothing ->
          new Respond(
              search.conversation().withForm(search.form()),
              formatter.withWaitlist(nothing.reply(), eventId).withPrefix(search.prefix()));
    };
  }

  private DialogueAction hold(SeatSearch search, SeatProposal proposal) {
    String eventId = proposal.event().eventId();
    String holdId = search.conversation().holdId(eventId, proposal.request().key());
    var holding =
        search.withConversation(
            search.conversation().withHold(new Conversation.HeldSeats(eventId, holdId, false)));
    return new DialogueAction.Hold(
        holdId,
        eventId,
        proposal.request(),
        result ->
            switch (result) {
              case DialogueAction.HoldCreated created ->
                  requestConfirmation(holding, proposal, created.hold());
              case DialogueAction.HoldFailed failed ->
                  handleHoldFailed(failed.outcomeUnknown() ? holding : search, proposal, failed);
            });
  }

  private Respond requestConfirmation(SeatSearch search, SeatProposal proposal, HoldRecord hold) {
    boolean apart = proposal.request() instanceof SeatRequest.Best && !hold.getAdjacent();
    String ofSeats =
        apart
            ? (formatter.text(ReplyId.NOT_TOGETHER) + " " + search.prefix()).strip()
            : search.prefix();
    var handOver = chooseKinds(hold, search.form(), search.input());
    if (handOver.isPresent()) {
      return new Respond(
          search.conversation().withBookingSuggested(search.form()).withHoldAtCheckout(true),
          handOver.get().withPrefix(ofSeats));
    }
    String ofKinds =
        hold.getTotalMinor() == 0
            ? ""
            : kinds.fullPriceRemark(proposal.event(), search.form().slots());
    String prefix = (ofKinds + " " + ofSeats).strip();
    var card = search.input().chooseCard(search.form().slots(), proposal.cards());
    // The checkout asks a guest for the address that even free tickets need.
    boolean guest = formatter.facts().caller() == TurnFacts.Caller.GUEST;
    if (guest || (hold.getTotalMinor() > 0 && !card.exists())) {
      return requestCard(search.withPrefix(prefix), proposal, hold);
    }
    var seats = SeatMatcher.withIds(proposal.plan(), hold.getSeatIdsList());
    var confirmation =
        ConfirmationRequest.OfBooking.of(
            proposal.event(), formatter.zoneOf(proposal.event()), seats, card, hold);
    return new Respond(
        search.conversation().withConfirmation(search.form(), confirmation),
        confirmationPrompt.promptFor(confirmation).withPrefix(prefix));
  }

  /**
   * Leads to where the kinds are chosen; empty unless the user asked for one and there are some.
   */
  private Optional<DialogueReply> chooseKinds(HoldRecord hold, Form form, TurnInput input) {
    return input
        .catalog()
        .event(hold.getEventId())
        .filter(event -> form.slots().reduction() && !ReductionHandler.kindsOf(event).isEmpty())
        .map(event -> outcomes.describeHold(ReplyId.CHOOSE_KINDS, hold, input, kinds.lines(event)))
        .map(reply -> outcomes.withCheckoutLink(reply, hold));
  }

  private Respond requestCard(SeatSearch search, SeatProposal proposal, HoldRecord hold) {
    var cards = proposal.cards();
    if (cards.isEmpty()) {
      var reply = outcomes.atCheckout(hold, search.input());
      return new Respond(
          search
              .conversation()
              .withBookingSuggested(search.form())
              .withHoldAtCheckout(
                  formatter.inPage() || formatter.facts().caller() == TurnFacts.Caller.GUEST),
          reply.withPrefix(search.prefix()));
    }
    var lines = cards.stream().map(formatter::cardLine).toList();
    var reply =
        outcomes
            .describeHold(ReplyId.WHICH_CARD, hold, search.input(), formatter.numberedList(lines))
            .missing(SlotId.CHOICE)
            .withSuggestions(formatter.choices(lines));
    return new Respond(
        search.conversation().withForm(search.form().withCardChoices(cards, reply.text())),
        reply.withPrefix(search.prefix()));
  }

  private DialogueAction handleHoldFailed(
      SeatSearch search, SeatProposal proposal, DialogueAction.HoldFailed failed) {
    var reason = ErrorReason.of(failed.reason()).orElse(ErrorReason.INTERNAL);
    if (reason == ErrorReason.SOLD_OUT || reason == ErrorReason.NOT_ENOUGH_ADJACENT_SEATS) {
      int free = Integer.parseInt(failed.details().getOrDefault("free", "0"));
      int eventFree = Integer.parseInt(failed.details().getOrDefault("event_free", "0"));
      return respondNoSeats(
          search,
          proposal.event().eventId(),
          seatSelector.tooFew(
              proposal.event(),
              SeatMatcher.withSectionOf(proposal.plan(), search.form().slots()),
              free,
              eventFree));
    }
    if (reason == ErrorReason.SEAT_UNAVAILABLE && search.attempt() < MAX_ATTEMPTS) {
      return searchSeats(search.nextAttempt(), proposal.event().eventId());
    }
    return new Respond(
        search.conversation().withBookingSuggested(search.form()),
        formatter.reply(ReplyId.REFUSED, formatter.refusal(failed.reason(), "")));
  }
}
