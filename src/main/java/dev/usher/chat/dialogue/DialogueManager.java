package dev.usher.chat.dialogue;

import static java.util.Objects.requireNonNull;

import dev.usher.chat.aftersale.AfterSaleTopic;
import dev.usher.chat.dialogue.DialogueAction.Respond;
import dev.usher.chat.facts.ShownEventRule;
import dev.usher.chat.facts.TurnFacts;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.programme.ProgrammeRules;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluPipeline;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.RequestSplitter;
import dev.usher.chat.understanding.UnknownNames;
import dev.usher.seats.SeatGroupView.HoldStatus;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides what to do after each message, in one language. A turn is a chain of {@link
 * DialogueAction}s; the caller executes them and passes each result to the next one, until a {@link
 * Respond} ends the turn. Pure, so the same messages and results give the same replies. Safe for
 * any thread.
 */
public final class DialogueManager {
  /** Maximum number of requests queued after the current one. */
  private static final int MAX_LATER = 4;

  private final Lexicon lexicon;
  private final Lexicon.Cues cues;
  private final ReplyFormatter formatter;
  private final ConfirmationPrompt confirmationPrompt;
  private final EventResolver.EventFilter eventFilter;
  private final VisitorQuestionHandler visitorQuestions;
  private final CatalogHandler catalogHandler;
  private final BookingFormHandler bookingHandler;
  private final ConsentRule consentRule;
  private final MessageInterpreter interpreter;
  private final ConfirmationHandler confirmationHandler;
  private final MyBookingsHandler myBookingsHandler;
  private final InterruptionHandler interruptionHandler;
  private final InformHandler informHandler;
  private final OutcomeHandler outcomes;
  private final AnswerHandler answers;
  private final EventResolver eventResolver;
  private final ReductionHandler kinds;
  private final PartialReturnRule partialReturns;
  private final AfterSaleHandler afterSale;
  private final RemarkHandler remarks;

  /**
   * @param zone for events that have no time zone of their own
   * @param inPage whether the replies are for the buyers' pages, which have buttons and a checkout
   */
  public DialogueManager(Language language, ZoneId zone, boolean inPage, TurnFacts facts) {
    this.lexicon = language.lexicon();
    this.cues = language.lexicon().cues();
    this.formatter = new ReplyFormatter(language, zone, inPage, facts);
    this.outcomes = new OutcomeHandler(formatter);
    this.confirmationPrompt = new ConfirmationPrompt(formatter);
    this.eventFilter = new EventResolver.EventFilter(zone);
    this.visitorQuestions = new VisitorQuestionHandler(formatter, language.lexicon());
    this.consentRule = new ConsentRule(language.consent(), eventFilter);
    this.kinds = new ReductionHandler(formatter, cues);
    this.partialReturns = new PartialReturnRule(formatter, cues);
    var programme = new ProgrammeRules(lexicon, zone);
    this.interpreter =
        new MessageInterpreter(
            language, eventFilter, kinds, programme, new ShownEventRule(lexicon, facts.page()));
    this.eventResolver = new EventResolver(formatter, eventFilter);
    this.catalogHandler = new CatalogHandler(formatter, eventFilter, eventResolver, kinds);
    this.bookingHandler =
        new BookingFormHandler(formatter, eventResolver, confirmationPrompt, outcomes, kinds);
    this.confirmationHandler =
        new ConfirmationHandler(formatter, bookingHandler, confirmationPrompt, outcomes);
    this.myBookingsHandler = new MyBookingsHandler(formatter, eventFilter, confirmationPrompt);
    this.interruptionHandler = new InterruptionHandler(formatter, confirmationPrompt);
    this.afterSale = new AfterSaleHandler(formatter, lexicon, myBookingsHandler, bookingHandler);
    this.remarks =
        new RemarkHandler(formatter, lexicon, programme, eventResolver, interruptionHandler);
    this.answers =
        new AnswerHandler(
            formatter, confirmationPrompt, interruptionHandler, outcomes, myBookingsHandler);
    this.informHandler =
        new InformHandler(
            formatter,
            catalogHandler,
            bookingHandler,
            myBookingsHandler,
            language.thresholds().outOfScope());
  }

  /** A reply that is not a turn of a conversation, for example to a message that is too long. */
  public DialogueReply immediateReply(ReplyId reply) {
    return formatter.withContact(formatter.reply(reply));
  }

  /** The slot values of earlier turns that still count. */
  public List<Form.SlotValues.SlotValue> knownSlots(Conversation conversation) {
    var form = conversation.form();
    return form == null ? List.of() : form.slots().known();
  }

  /**
   * The day that "today" means: that at the events which the message or conversation is about.
   *
   * @param shown the ids of the events that the user is looking at
   */
  public LocalDate today(
      Conversation conversation,
      NluResult message,
      List<String> shown,
      EventCatalog catalog,
      Instant now) {
    var slots = slotsWithKnownEvent(conversation, message.without(SlotId.DATE));
    var about = slots.equals(Form.SlotValues.EMPTY) ? slots.withEvents(shown) : slots;
    return eventFilter.today(eventFilter.matching(about, catalog), now);
  }

  /** The first action of a turn. */
  public DialogueAction handle(Conversation conversation, TurnInput input) {
    var next = conversation.nextTurn();
    var question = conversation.disambiguation();
    var message =
        question == null
            ? input.nluResult()
            : question.resolve(input.nluResult()).orElse(input.nluResult());
    return finishTurn(handleRequest(next, input.withNluResult(message), true), input);
  }

  /** The first action of a turn whose message may have names that the catalog does not. */
  public DialogueAction handle(Conversation conversation, TurnInput input, UnknownNames names) {
    return remarks
        .aboutUnknownEvent(conversation, input, names)
        .map(action -> finishTurn(action, input))
        .orElseGet(
            () ->
                handle(conversation, input)
                    .mapResponse(response -> remarks.aboutUnknownPlace(names, response)));
  }

  /**
   * The first action of a turn, if the conversation's hold was booked, is being paid for, or its
   * payment has failed. The user hears that before anything else, and a message that was meant for
   * the offer has no effect.
   */
  public Optional<DialogueAction> reportOutcome(Conversation before, TurnInput input) {
    var conversation = before.nextTurn().withFallbackCount(0);
    return outcomes
        .news(conversation, input)
        .map(news -> finishTurn(afterNews(news, input), input));
  }

  private DialogueAction afterNews(Respond news, TurnInput input) {
    var conversation = news.conversation().afterReply(news.reply().id());
    var message = interpreter.interpret(conversation, input.nluResult(), input);
    var request = input.withNluResult(message);
    var intent = message.intent();
    boolean asks =
        InterruptionHandler.isQuestion(intent)
            && message.decision() == NluResult.Decision.ACCEPT
            && intent != IntentId.PAY
            && intent != IntentId.PAYMENT_ISSUE;
    boolean ends = intent == IntentId.ABORT || intent == IntentId.CANCEL_BOOKING;
    var hold = conversation.hold();
    if (hold != null && input.purchases().paying().isPresent()) {
      var events = slotsOf(message).eventIds();
      if (ends
          && message.decision() == NluResult.Decision.ACCEPT
          && (events.isEmpty() || events.contains(hold.eventId()))) {
        return outcomes.stop(conversation, hold, input);
      }
      return asks
          ? dispatch(conversation, request)
              .mapResponse(
                  answer -> new Respond(conversation, answer.reply().followedBy("", news.reply())))
          : news;
    }
    boolean failed = conversation.bookingSuggested();
    // Whoever repeats an order that has just been booked may not have known that.
    boolean otherEvent =
        message.has(SlotId.EVENT)
            && slotsOf(message).eventIds().stream()
                .noneMatch(id -> conversation.task().recentBooking().startsWith(id + "/"));
    boolean orders =
        intent == IntentId.BOOK_TICKETS && (otherEvent || (failed && !conversation.isAtCheckout()));
    return asks || ends || orders
        ? prefixReply(
            news.reply(),
            dispatch(conversation, request)
                .mapResponse(response -> partialReturns.apply(conversation, input, asks, response)))
        : news;
  }

  /**
   * @param last whether no other request of the message follows in this turn
   */
  private DialogueAction handleRequest(Conversation before, TurnInput input, boolean last) {
    var message = input.nluResult();
    boolean asksForTime = asksForTime(before, input);
    var conversation = asksForTime ? before.pause() : before;
    var place = visitorQuestions.answerAboutSeats(conversation, input.wording(), message.wishes());
    var resolved =
        input.withNluResult(
            place.isPresent()
                ? message.withIntent(IntentId.EVENT_INFO)
                : interpreter.interpret(conversation, message, input));
    var intent = resolved.nluResult().intent();
    boolean alsoAsks =
        InterruptionHandler.isQuestion(intent)
            && input.wording().isQuestion(lexicon)
            && !input.wording().has(cues.hold());
    var confirmation = conversation.confirmation();
    if (confirmation != null
        && !confirmation.attempted()
        && (intent == IntentId.UNSURE || (asksForTime && !alsoAsks))) {
      return answers.askAgain(conversation.pause().withFallbackCount(0), confirmation, input);
    }
    return place
        .or(() -> queueAddition(conversation, resolved))
        .orElseGet(
            () ->
                dispatch(conversation, resolved)
                    .mapResponse(response -> remarks.aboutUnmetWishes(resolved, response))
                    .mapResponse(
                        response ->
                            partialReturns.apply(
                                conversation,
                                input,
                                InterruptionHandler.isQuestion(intent),
                                response)))
        .mapResponse(
            response ->
                last ? interruptionHandler.resume(conversation, resolved, response) : response);
  }

  private boolean asksForTime(Conversation conversation, TurnInput input) {
    var confirmation = conversation.confirmation();
    var message = input.nluResult();
    boolean until = input.wording().has(lexicon.dates().untilWords());
    return confirmation != null
        && !confirmation.attempted()
        && !message.wishes().exist()
        && interpreter.withChangedNumber(conversation, message, input.text()).isEmpty()
        && consentRule.asksForTime(
            input.text(),
            (until ? message.without(SlotId.DATE) : message).entities(),
            confirmation);
  }

  /** "Yes, and also two for King Lear" neither confirms nor replaces what was read back. */
  private Optional<DialogueAction> queueAddition(Conversation conversation, TurnInput input) {
    var message = input.nluResult();
    var later = new ArrayList<>(conversation.task().later());
    if (!(conversation.confirmation() instanceof ConfirmationRequest.OfBooking booking)
        || !message.has(SlotId.EVENT)
        || slotsOf(message).eventIds().contains(booking.eventId())
        || InterruptionHandler.isQuestion(message.intent())
        || !input.wording().has(cues.also())) {
      return Optional.empty();
    }
    if (later.size() >= MAX_LATER) {
      return Optional.of(answers.askAgain(conversation, booking, input));
    }
    later.add(
        Conversation.Request.of(
            message.intent() == IntentId.CANCEL_BOOKING
                ? message
                : message.withIntent(IntentId.BOOK_TICKETS)));
    return Optional.of(
        prefixReply(
            formatter.reply(ReplyId.REQUEST_QUEUED),
            answers.askAgain(conversation.withLater(later), booking, input)));
  }

  /**
   * Whether a message is a yes to exactly what was read back last. Nothing is booked or cancelled
   * without one.
   *
   * @param entities the slot values of the message
   */
  public boolean isConsent(Conversation conversation, String message, List<Entity> entities) {
    var confirmation = conversation.confirmation();
    return confirmation != null
        && conversation.disambiguation() == null
        && consentRule.isConsent(message, entities, confirmation, conversation.isPaused());
  }

  /**
   * The first action of a turn that {@link #isConsent}, or in which the user pressed the button. In
   * a page, only the button books or cancels.
   */
  public DialogueAction confirm(Conversation before, TurnInput input, boolean button) {
    var conversation = before.nextTurn().withFallbackCount(0);
    if (isOutdated(conversation, input)) {
      return finishTurn(answers.rejectOutdated(conversation, input), input);
    }
    var readBack = requireNonNull(conversation.confirmation());
    if (formatter.inPage() && !button && !readBack.attempted()) {
      return finishTurn(answers.askAgain(conversation, readBack, input), input);
    }
    return finishTurn(
        switch (readBack) {
          case ConfirmationRequest.OfBooking confirmation ->
              confirmationHandler.confirm(conversation, confirmation, input);
          case ConfirmationRequest.OfCancellation confirmation ->
              myBookingsHandler.confirm(conversation, confirmation);
        },
        input);
  }

  /**
   * The first action of a turn with several requests. Questions are answered first; the other
   * requests follow in order, each once the previous one is answered.
   */
  public DialogueAction handleAll(
      Conversation conversation, TurnInput input, List<RequestSplitter.Part> parts) {
    var requests =
        parts.stream()
            .map(input::withPart)
            .sorted(
                Comparator.comparing(
                    one -> !InterruptionHandler.isQuestion(one.nluResult().intent())))
            .toList();
    return finishTurn(handleInOrder(conversation.nextTurn(), requests), input);
  }

  private DialogueAction handleInOrder(Conversation conversation, List<TurnInput> requests) {
    var first = requests.getFirst();
    var rest = requests.subList(1, requests.size());
    if (rest.isEmpty() || !InterruptionHandler.isQuestion(first.nluResult().intent())) {
      return handleRequest(postpone(conversation, rest), first, true);
    }
    return handleRequest(conversation, first, false)
        .mapResponse(
            answer -> {
              // The question may have prompted a follow-up question, or may have been a wish for
              // other seats.
              var after = answer.conversation();
              if (conversation.isIdle() && !after.isIdle()) {
                return new Respond(postpone(after, rest), answer.reply());
              }
              return after.holdToRelease().equals(conversation.holdToRelease())
                  ? prefixReply(answer.reply(), handleInOrder(conversation, rest))
                  : handleInOrder(after, rest);
            });
  }

  private Conversation postpone(Conversation conversation, List<TurnInput> requests) {
    var added =
        requests.stream()
            .map(
                one ->
                    interpreter.withDaysOfEvent(
                        conversation, one.nluResult(), one.text(), one.catalog()))
            .map(message -> withEventJustBooked(conversation, message))
            .map(Conversation.Request::of);
    return conversation.withLater(
        Stream.concat(conversation.task().later().stream(), added).limit(MAX_LATER).toList());
  }

  /** "Cancel that and book three instead" stays with the event. */
  private static NluResult withEventJustBooked(Conversation conversation, NluResult message) {
    var booking = conversation.task().recentBooking();
    return conversation.lastAct() == SystemAct.DONE
            && !booking.isEmpty()
            && message.intent() == IntentId.BOOK_TICKETS
            && !message.has(SlotId.EVENT)
            && !message.has(SlotId.DATE)
        ? message.with(SlotId.EVENT, List.of(booking.substring(0, booking.indexOf('/'))))
        : message;
  }

  /** The first action of a turn that only names a card to pay with. */
  public DialogueAction changeCard(
      Conversation conversation, TurnInput input, NluPipeline.CardMention mention) {
    return finishTurn(
        confirmationHandler.changeCard(
            conversation.nextTurn().withFallbackCount(0), input, mention),
        input);
  }

  /**
   * The first action of a turn that only asks for this language. Repeats the pending question in
   * that language.
   */
  public DialogueAction changeLanguage(Conversation conversation, TurnInput input) {
    return finishTurn(repeatInNewLanguage(conversation.nextTurn(), input), input);
  }

  private DialogueAction repeatInNewLanguage(Conversation conversation, TurnInput input) {
    var reply = formatter.reply(ReplyId.LANGUAGE_CHANGED);
    var news = outcomes.news(conversation, input);
    if (news.isPresent()) {
      return prefixReply(reply, news.get());
    }
    if (conversation.confirmation() != null) {
      return interruptionHandler.remind(conversation, input, reply);
    }
    var form = conversation.form();
    if (form != null && form.requestedSlot() != null) {
      if (form.intent() == IntentId.CANCEL_BOOKING) {
        return prefixReply(reply, myBookingsHandler.cancel(conversation, Form.SlotValues.EMPTY));
      }
      if (form.intent() == IntentId.BOOK_TICKETS) {
        return prefixReply(reply, bookingHandler.continueForm(conversation, form.slots(), input));
      }
    }
    return new Respond(conversation, reply);
  }

  private static DialogueAction prefixReply(DialogueReply first, DialogueAction action) {
    return action.mapResponse(
        response -> new Respond(response.conversation(), first.followedBy("", response.reply())));
  }

  private DialogueAction finishTurn(DialogueAction action, TurnInput input) {
    return action.mapResponse(
        response -> {
          var conversation = response.conversation().afterReply(response.reply().id());
          var confirmation = conversation.confirmation();
          var reply =
              formatter.inPage() && confirmation != null && !confirmation.attempted()
                  ? response.reply().withSuggestions(confirmationPrompt.buttons(confirmation))
                  : response.reply();
          return releaseUnusedHold(
                  forgetEndedHold(conversation, input), formatter.withContact(reply))
              .mapResponse(last -> continueWithLater(last, input));
        });
  }

  /** Starts the next request of a message that had several, if nothing else is pending. */
  private DialogueAction continueWithLater(Respond response, TurnInput input) {
    var conversation = response.conversation();
    var later = conversation.task().later();
    if (later.isEmpty() || !conversation.isIdle()) {
      return response;
    }
    var next = conversation.withForm(null).withLater(later.subList(1, later.size()));
    var request = input.withNluResult(later.getFirst().toMessage(input.nluResult()));
    return finishTurn(
            dispatch(next, request)
                .mapResponse(first -> partialReturns.apply(next, request, false, first)),
            input)
        .mapResponse(
            more ->
                new Respond(
                    more.conversation(),
                    response
                        .reply()
                        .followedBy(formatter.text(ReplyId.NEXT_REQUEST), more.reply())));
  }

  private static Conversation forgetEndedHold(Conversation conversation, TurnInput input) {
    var hold = conversation.hold();
    return hold != null
            && hold.atCheckout()
            && input.purchases().hold() instanceof HoldStatus.Ended ended
            && ended.hold().getHoldId().equals(hold.holdId())
        ? conversation.withHold(null)
        : conversation;
  }

  private static DialogueAction releaseUnusedHold(Conversation conversation, DialogueReply reply) {
    var hold = conversation.hold();
    var form = conversation.form();
    boolean needed = conversation.bookingSuggested() || (form != null && form.asksForCard());
    return hold == null || needed || hold.atCheckout() || hold.isFor(conversation.confirmation())
        ? new Respond(conversation, reply)
        : new DialogueAction.Release(hold, () -> new Respond(conversation.withHold(null), reply));
  }

  private DialogueAction dispatch(Conversation before, TurnInput input) {
    var message = input.nluResult();
    var conversation =
        message.intent() == IntentId.OUT_OF_SCOPE ? before : before.withFallbackCount(0);
    if (message.decision() == NluResult.Decision.DISAMBIGUATE) {
      return askWhichIntent(conversation, message);
    }
    return switch (message.intent()) {
      case GREET -> answers.respondPolitely(conversation, ReplyId.GREETING, input);
      case THANK -> answers.respondPolitely(conversation, ReplyId.THANKS, input);
      case GOODBYE -> answers.respondPolitely(conversation, ReplyId.GOODBYE, input);
      case HELP -> respond(conversation, ReplyId.HELP);
      case SMALLTALK -> respond(conversation, ReplyId.SMALLTALK);
      case UNSURE -> respond(conversation, ReplyId.UNSURE);
      case HUMAN_AGENT -> respond(conversation, ReplyId.HUMAN_AGENT);
      case REFUND_POLICY -> withDeadline(conversation, ReplyId.REFUND_POLICY, input);
      case CANCELLATION_POLICY -> withDeadline(conversation, ReplyId.CANCELLATION_POLICY, input);
      case CHANGE_BOOKING -> respond(conversation, ReplyId.CHANGE_BOOKING);
      case TRANSFER_OR_SELL -> afterSale.answer(conversation, input, AfterSaleTopic.PASS_ON);
      case PAY ->
          outcomes
              .openPayment(conversation, input)
              .orElseGet(() -> respond(conversation, ReplyId.PAY));
      case PAYMENT_METHODS -> respond(conversation, ReplyId.PAYMENT_METHODS);
      case PAYMENT_ISSUE ->
          outcomes
              .openPayment(conversation, input)
              .orElseGet(() -> myBookingsHandler.describeNewest(conversation));
      case DELIVERY -> afterSale.answer(conversation, input, AfterSaleTopic.TICKETS);
      case PRIVACY_POLICY -> respond(conversation, ReplyId.PRIVACY_POLICY);
      case REPEAT ->
          interruptionHandler
              .expired(conversation, input)
              .orElseGet(() -> repeat(conversation, input.lastReplyText()));
      case FIND_EVENTS -> catalogHandler.listEvents(conversation, slotsOf(message), input);
      case EVENT_INFO -> answerAboutEvent(conversation, input);
      case REQUEST_ALTERNATIVES -> offerAlternatives(conversation, input);
      case CHECK_AVAILABILITY, ASK_PRICE -> answerQuestion(conversation, input);
      case BOOK_TICKETS ->
          conversation.outcomePending()
              ? respond(conversation, ReplyId.OUTCOME_PENDING)
              : afterSale.bookBeside(conversation, input, () -> book(conversation, input));
      case MY_BOOKINGS, REFUND_STATUS -> myBookingsHandler.list(conversation, input);
      case CANCEL_BOOKING, REFUND_REQUEST ->
          conversation.outcomePending()
              ? respond(conversation, ReplyId.OUTCOME_PENDING)
              : cancel(conversation, input);
      case AFFIRM -> affirm(conversation, input);
      case DENY ->
          changesForm(conversation, message)
              ? informHandler.handle(conversation, input)
              : answers.deny(conversation, input);
      case ABORT -> answers.abort(conversation, input);
      case INFORM ->
          message.hasValues()
              ? informHandler.handle(conversation, input)
              : informHandler.fallBack(before, message);
      case OUT_OF_SCOPE -> informHandler.fallBack(conversation, message);
    };
  }

  /** Adds the deadline for cancellations, if it is clear which event is meant. */
  private Respond withDeadline(Conversation conversation, ReplyId policy, TurnInput input) {
    var slots = slotsWithKnownEvent(conversation, input.nluResult());
    var events = eventFilter.matching(slots, input.catalog());
    var reply = formatter.reply(policy);
    if (slots.eventIds().isEmpty() || events.size() != 1) {
      return new Respond(conversation, reply);
    }
    var event = events.getFirst();
    if (event.row().hasCancellation()) {
      return new Respond(conversation, formatter.saleNotice(event, input.nowMs()).orElseThrow());
    }
    String date = formatter.date(event.refundEndMs(), formatter.zoneOf(event));
    return new Respond(
        conversation,
        reply.withSuffix(formatter.text(ReplyId.CANCELLATION_DEADLINE, event.displayName(), date)));
  }

  private DialogueAction cancel(Conversation conversation, TurnInput input) {
    var message = input.nluResult();
    var form = conversation.form();
    if (message.has(SlotId.CHOICE) && form != null && form.intent() == IntentId.CANCEL_BOOKING) {
      return informHandler.handle(conversation, input);
    }
    return message.has(SlotId.CHOICE)
            && !message.has(SlotId.EVENT)
            && conversation.lastAct() == SystemAct.ANSWER
        ? myBookingsHandler.cancelListed(
            conversation.changeSubject(), message.entitiesOf(SlotId.CHOICE).getFirst().value())
        : myBookingsHandler.cancel(conversation.changeSubject(), slotsOf(message));
  }

  private static boolean changesForm(Conversation conversation, NluResult message) {
    return message.hasValues() && conversation.form() != null;
  }

  private DialogueAction askWhichIntent(Conversation conversation, NluResult message) {
    String first = formatter.describe(message.topIntent());
    String second = formatter.describe(message.secondIntent());
    return new Respond(
        conversation.withDisambiguation(Conversation.Disambiguation.of(message)),
        formatter
            .reply(ReplyId.WHICH_INTENT, first, second)
            .withSuggestions(formatter.choices(List.of(first, second))));
  }

  private Respond repeat(Conversation conversation, String lastReplyText) {
    return lastReplyText.isEmpty()
        ? respond(conversation, ReplyId.HELP)
        : new Respond(conversation, formatter.reply(ReplyId.REPEAT, lastReplyText));
  }

  private DialogueAction offerAlternatives(Conversation conversation, TurnInput input) {
    if (conversation.outcomePending()) {
      return respond(conversation, ReplyId.OUTCOME_PENDING);
    }
    if (changesForm(conversation, input.nluResult())) {
      return informHandler.handle(conversation, input);
    }
    return conversation.confirmation() instanceof ConfirmationRequest.OfBooking confirmation
        ? bookingHandler.proposeOtherSeats(conversation, confirmation, input)
        : catalogHandler.listEvents(conversation, slotsOf(input.nluResult()), input);
  }

  private Respond respond(Conversation conversation, ReplyId reply) {
    return new Respond(conversation, formatter.reply(reply));
  }

  private static Form.SlotValues slotsOf(NluResult message) {
    return Form.SlotValues.EMPTY.merge(message);
  }

  /** "When does it start?" is about the event of the current task, or the only one listed. */
  private static Form.SlotValues slotsWithKnownEvent(Conversation conversation, NluResult message) {
    var slots = slotsOf(message);
    if (!slots.eventIds().isEmpty()) {
      return slots;
    }
    var form = conversation.form();
    var known = reusableSlots(conversation).eventIds();
    if (conversation.confirmation() instanceof ConfirmationRequest.OfCancellation booking) {
      known = List.of(booking.eventId());
    } else if (known.isEmpty()
        && form != null
        && form.intent() == IntentId.FIND_EVENTS
        && form.choices().size() == 1
        && !message.hasValues()) {
      known = form.choices();
    }
    return slots.withEvents(known);
  }

  /** The slots of the current form; those of a cancellation say nothing about a new task. */
  private static Form.SlotValues reusableSlots(Conversation conversation) {
    var form = conversation.form();
    return form == null || form.intent() == IntentId.CANCEL_BOOKING
        ? Form.SlotValues.EMPTY
        : form.slots();
  }

  private DialogueAction answerAboutEvent(Conversation conversation, TurnInput input) {
    var slots = slotsWithKnownEvent(conversation, input.nluResult());
    var form = conversation.form();
    // From now on "it" is this event. The last list can still be chosen from.
    var next =
        conversation.isIdle() && !slots.eventIds().equals(reusableSlots(conversation).eventIds())
            ? conversation.withForm(
                Form.of(IntentId.FIND_EVENTS, Form.SlotValues.EMPTY.withEvents(slots.eventIds()))
                    .withList(form == null ? List.of() : form.choices()))
            : conversation;
    return visitorQuestions
        .answer(input, eventFilter.matching(slots, input.catalog()))
        .<DialogueAction>map(reply -> new Respond(next, reply))
        .orElseGet(() -> catalogHandler.listEvents(conversation, slots, input));
  }

  private DialogueAction answerQuestion(Conversation conversation, TurnInput input) {
    var before = reusableSlots(conversation).withoutSeats();
    var merged = before.merge(input.nluResult());
    // "what is a ticket?" does not ask for a number of tickets
    boolean one = merged.seats().isEmpty() && merged.quantity() == 1;
    var slots = one ? merged.withQuantity(before.quantity()) : merged;
    return input.nluResult().intent() == IntentId.ASK_PRICE
        ? catalogHandler.showPrices(conversation, slots, input)
        : catalogHandler.showAvailability(conversation, slots, input);
  }

  private DialogueAction book(Conversation conversation, TurnInput input) {
    var before = reusableSlots(conversation);
    var slots = kinds.merge(conversation.merge(before, input.nluResult()), input);
    if (!(conversation.confirmation() instanceof ConfirmationRequest.OfBooking booking)) {
      return bookingHandler.continueForm(conversation, slots, input);
    }
    var action =
        slots.equals(before)
            ? answers.askAgain(conversation, booking, input)
            : bookingHandler.continueForm(conversation, slots, input);
    return action.mapResponse(
        response ->
            !input.nluResult().wishes().wishes().isEmpty()
                    && response.conversation().confirmation()
                        instanceof ConfirmationRequest.OfBooking now
                    && now.eventId().equals(booking.eventId())
                    && now.seatIds().equals(booking.seatIds())
                ? remarks.add(ReplyId.SAME_SEATS, response)
                : response);
  }

  private DialogueAction affirm(Conversation conversation, TurnInput input) {
    if (changesForm(conversation, input.nluResult())) {
      // "yes, two" begins the suggested booking; "yes, but for three" changes what was read back
      return conversation.bookingSuggested()
          ? book(conversation, input)
          : informHandler.handle(conversation, input);
    }
    if (isOutdated(conversation, input)) {
      return answers.rejectOutdated(conversation, input);
    }
    if (conversation.confirmation() != null) {
      return answers.askAgain(conversation, conversation.confirmation(), input);
    }
    return conversation.bookingSuggested() || conversation.concernsBooking()
        ? bookingHandler.continueForm(conversation, reusableSlots(conversation), input)
        : respond(conversation, ReplyId.NOTHING_TO_CONFIRM);
  }

  /** Whether the client's yes is for an action that no longer awaits confirmation. */
  private static boolean isOutdated(Conversation conversation, TurnInput input) {
    var token = input.confirmationToken();
    return !token.isEmpty() && !token.equals(conversation.confirmationToken());
  }
}
