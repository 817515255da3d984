package dev.usher.chat.dialogue;

import static java.util.Objects.requireNonNull;

import dev.usher.chat.conversation.ConfirmationRequest;
import dev.usher.chat.conversation.Conversation;
import dev.usher.chat.conversation.DialogueAction;
import dev.usher.chat.conversation.DialogueAction.Respond;
import dev.usher.chat.conversation.DialogueReply;
import dev.usher.chat.conversation.EventFilter;
import dev.usher.chat.conversation.Form;
import dev.usher.chat.conversation.Form.SlotValues;
import dev.usher.chat.conversation.Press;
import dev.usher.chat.conversation.TurnFacts;
import dev.usher.chat.conversation.TurnInput;
import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.Language;
import dev.usher.chat.language.Lexicon;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.rules.AfterSaleTopic;
import dev.usher.chat.rules.AgeGrammar;
import dev.usher.chat.rules.ConsentRule;
import dev.usher.chat.rules.KindWishes;
import dev.usher.chat.rules.MessageInterpreter;
import dev.usher.chat.rules.RuleContext;
import dev.usher.chat.rules.ShopTopic;
import dev.usher.chat.rules.SubjectRules;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.NluPipeline;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.RequestSplitter;
import dev.usher.seats.SeatGroupView.HoldStatus;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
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
  private final EventFilter eventFilter;
  private final VisitorQuestionHandler visitorQuestions;
  private final CatalogHandler catalogHandler;
  private final BookingFormHandler bookingHandler;
  private final ConsentRule consentRule;
  private final Language language;
  private final ConfirmationHandler confirmationHandler;
  private final MyBookingsHandler myBookingsHandler;
  private final InterruptionHandler interruptionHandler;
  private final InformHandler informHandler;
  private final OutcomeHandler outcomes;
  private final AnswerHandler answers;

  private final KindWishes kinds;
  private final PartialReturnRule partialReturns;
  private final AfterSaleHandler afterSale;
  private final RemarkHandler remarks;
  private final ShopHandler shop;
  private final ReadBackCorrector corrections;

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
    this.eventFilter = new EventFilter(zone);
    this.visitorQuestions = new VisitorQuestionHandler(formatter, lexicon, lexicon.visitors());
    this.consentRule = new ConsentRule(language.consent(), eventFilter);
    this.kinds = new KindWishes(lexicon);
    this.partialReturns = new PartialReturnRule(formatter, lexicon);
    this.language = language;
    var eventResolver = new EventResolver(formatter, eventFilter);
    this.catalogHandler = new CatalogHandler(formatter, eventResolver);
    this.bookingHandler =
        new BookingFormHandler(
            formatter,
            eventResolver,
            new SeatSelector(formatter),
            confirmationPrompt,
            outcomes,
            kinds);
    this.confirmationHandler =
        new ConfirmationHandler(formatter, bookingHandler, confirmationPrompt, outcomes);
    this.myBookingsHandler =
        new MyBookingsHandler(
            formatter, eventFilter, confirmationPrompt, new BookingActions(formatter));
    this.corrections = new ReadBackCorrector(formatter, bookingHandler, kinds);
    this.interruptionHandler = new InterruptionHandler(formatter, confirmationPrompt);
    this.afterSale = new AfterSaleHandler(formatter, lexicon, myBookingsHandler, bookingHandler);
    this.remarks = new RemarkHandler(formatter, lexicon, eventResolver, interruptionHandler);
    this.shop = new ShopHandler(formatter, lexicon);
    this.answers = new AnswerHandler(formatter, confirmationPrompt, interruptionHandler, outcomes);
    this.informHandler =
        new InformHandler(formatter, catalogHandler, bookingHandler, myBookingsHandler);
  }

  /** A reply that is not a turn of a conversation, for example to a message that is too long. */
  public DialogueReply immediateReply(ReplyId reply) {
    return formatter.withContact(formatter.reply(reply));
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
    var about = slots.equals(SlotValues.EMPTY) ? slots.withEvents(shown) : slots;
    return eventFilter.today(eventFilter.matching(about, catalog), now);
  }

  /** The first action of a turn. */
  public DialogueAction handle(Conversation conversation, TurnInput input) {
    return finishTurn(handleRequest(conversation.nextTurn(), input, true), input);
  }

  /** The first action of a turn that brings a promo code, which the conversation already has. */
  public DialogueAction handleCode(Conversation conversation, TurnInput input) {
    var noted = formatter.reply(ReplyId.CODE_NOTED, conversation.task().promoCode());
    var next = conversation.nextTurn();
    var action =
        input.nluResult().hasValues()
            ? handle(conversation, input)
            : finishTurn(
                next.concernsBooking() && !next.outcomePending()
                    ? bookingHandler.continueForm(next, next.slots(), input)
                    : interruptionHandler.remind(next, input, noted),
                input);
    return action.mapResponse(
        response ->
            response.conversation().hold() == null
                    && !response.reply().text().contains(conversation.task().promoCode())
                ? response.withPrefix(noted.text())
                : response);
  }

  /** The first action of a turn in which the user pressed a button that books nothing. */
  public DialogueAction press(Conversation before, Press press, TurnInput input) {
    var conversation = before.nextTurn().withTopic("");
    if (conversation.outcomePending()) {
      return finishTurn(respond(conversation, ReplyId.OUTCOME_PENDING), input);
    }
    return finishTurn(
        switch (press.kind()) {
          case KINDS, NUMBER, DATE, SEATS, BACK ->
              corrections
                  .handle(conversation, press, input)
                  .orElseGet(
                      () ->
                          interruptionHandler.remind(
                              conversation, input, formatter.reply(ReplyId.PRESS_OUTDATED)));
          case ORDER -> bookingHandler.order(conversation, press, input);
          case PROGRAMME ->
              catalogHandler.listEvents(
                  conversation.changeSubject().withForm(null), SlotValues.EMPTY, input);
          case BOOKING, CANCEL, EXCHANGE, RETURN, SEND, BESIDE ->
              afterSale.press(conversation, press, input);
        },
        input);
  }

  private RuleContext context(Conversation conversation, TurnInput input) {
    return new RuleContext(
        language,
        eventFilter,
        formatter.facts().page().eventId(),
        formatter.inPage(),
        conversation,
        input,
        input.wording());
  }

  /**
   * The first action of a turn, if the conversation's hold was booked, is being paid for, or its
   * payment has failed. The user hears that before anything else, and a message that was meant for
   * the offer has no effect.
   */
  public Optional<DialogueAction> reportOutcome(Conversation before, TurnInput input) {
    var conversation = before.nextTurn();
    return outcomes
        .news(conversation, input)
        .map(news -> finishTurn(afterNews(news, input), input));
  }

  private DialogueAction afterNews(Respond news, TurnInput input) {
    var conversation = news.conversation().afterReply(news.reply().id());
    var read = MessageInterpreter.interpret(context(conversation, input));
    var message = read.message();
    var intent = message.intent();
    boolean asks =
        intent.isQuestion()
            && message.decision() == NluResult.Decision.ACCEPT
            && !message.is(IntentId.PAY, IntentId.PAYMENT_ISSUE);
    boolean ends = intent == IntentId.ABORT || intent == IntentId.CANCEL_BOOKING;
    var hold = conversation.hold();
    if (hold != null && input.purchases().isBeingPaid()) {
      var events = slotsOf(message).eventIds();
      if (ends
          && message.decision() == NluResult.Decision.ACCEPT
          && (events.isEmpty() || events.contains(hold.eventId()))) {
        return outcomes.stop(conversation, hold, input);
      }
      return asks
          ? dispatch(conversation, input, read)
              .mapResponse(
                  answer -> new Respond(conversation, answer.reply().followedBy("", news.reply())))
          : news;
    }
    boolean failed = conversation.bookingSuggested();
    // Whoever repeats an order that has just been booked may not have known that.
    boolean otherEvent =
        message.has(SlotId.EVENT)
            && Collections.disjoint(slotsOf(message).eventIds(), conversation.recentEvent());
    boolean orders =
        intent == IntentId.BOOK_TICKETS && (otherEvent || (failed && !conversation.isAtCheckout()));
    return new AfterSaleRule(formatter, myBookingsHandler, conversation, input, read)
        .apply(
            () ->
                asks || ends || orders
                    ? dispatch(conversation, input, read)
                        .mapResponse(
                            response -> partialReturns.apply(conversation, input, asks, response))
                    : news)
        .mapResponse(done -> done.equals(news) ? news : done.after(news.reply()));
  }

  /**
   * @param last whether no other request of the message follows in this turn
   */
  private DialogueAction handleRequest(Conversation before, TurnInput input, boolean last) {
    var read = MessageInterpreter.interpret(context(before, input));
    var conversation =
        before.withAge(AgeGrammar.youngest(input.text(), lexicon).orElse(before.task().age()));
    String topic = ShopTopic.after(before, input, read, lexicon);
    return new AfterSaleRule(formatter, myBookingsHandler, conversation, input, read)
        .apply(() -> answer(conversation, input, read, last))
        .mapResponse(
            done ->
                new Respond(
                    done.conversation().withTopic(topic), done.reply().withRules(read.rules())));
  }

  private DialogueAction answer(
      Conversation before, TurnInput input, MessageInterpreter.Interpretation read, boolean last) {
    var resolved = input.withNluResult(read.message());
    if (read.rules().contains(MessageInterpreter.UNKNOWN_TITLE)) {
      return remarks.aboutUnknownEvent(before, resolved);
    }
    if (read.rules().contains(MessageInterpreter.CODE_ALONE)) {
      var hint = formatter.reply(ReplyId.CODE_MEANT, input.text().toUpperCase(Locale.ROOT));
      return interruptionHandler.remind(before, input, hint);
    }
    if (read.rules().contains(MessageInterpreter.RELATIVE_DATE)) {
      var dates = corrections.handle(before, new Press(Press.Kind.DATE, List.of()), input);
      if (dates.isPresent()) {
        return dates.get();
      }
    }
    boolean asksForTime = read.rules().contains(MessageInterpreter.ASKS_FOR_TIME);
    // Whoever has ordered nothing yet and searches again is not asked the old question.
    boolean anew =
        read.message().is(IntentId.FIND_EVENTS)
            && before.concernsBooking()
            && before.slots().quantity() == 0;
    var conversation = asksForTime ? before.pause() : anew ? before.withForm(null) : before;
    boolean asks = read.message().intent().isQuestion();
    boolean alsoAsks =
        asks && input.wording().isQuestion(lexicon) && !input.wording().has(cues.hold());
    var confirmation = conversation.confirmation();
    if (confirmation != null
        && !confirmation.attempted()
        && (read.message().is(IntentId.UNSURE) || (asksForTime && !alsoAsks))) {
      return answers.askAgain(conversation.pause(), confirmation, input);
    }
    var action =
        read.rules().contains(MessageInterpreter.SEAT_LOCATION)
            ? visitorQuestions.answerAboutSeats(conversation, input, myBookingsHandler)
            : queueAddition(conversation, resolved)
                .orElseGet(() -> dispatch(conversation, input, read));
    return action
        .mapResponse(done -> remarks.aboutUnmetWishes(resolved, done))
        .mapResponse(done -> partialReturns.apply(conversation, input, asks, done))
        .mapResponse(
            done -> last ? interruptionHandler.resume(conversation, resolved, done) : done);
  }

  /** "Yes, and also two for King Lear" neither confirms nor replaces what was read back. */
  private Optional<DialogueAction> queueAddition(Conversation conversation, TurnInput input) {
    var message = input.nluResult();
    var later = new ArrayList<>(conversation.task().later());
    var wording = input.wording();
    boolean adds =
        wording.has(cues.also())
            || (wording.beginsWith(lexicon.joiners()) && message.has(SlotId.QUANTITY));
    var ordered = conversation.slots().eventIds();
    var named = EventCatalog.ids(eventFilter.matching(slotsOf(message), input.catalog()));
    var readBack = conversation.confirmation();
    // At the checkout the first seats stay held, so the next can follow at once.
    if (!conversation.concernsBooking()
        || (readBack == null && (conversation.requestedSlot() == null || ordered.isEmpty()))
        || !message.has(SlotId.EVENT)
        || !Collections.disjoint(named, ordered)
        || message.intent().isQuestion()
        || !adds
        || wording.has(cues.instead())) {
      return Optional.empty();
    }
    if (later.size() < MAX_LATER) {
      later.add(
          Conversation.Request.of(
              message.intent() == IntentId.CANCEL_BOOKING
                  ? message
                  : message.withIntent(IntentId.BOOK_TICKETS)));
    }
    var next = conversation.withLater(later);
    return Optional.of(
        readBack == null
            ? bookingHandler.continueForm(
                next, next.slots(), input.withNluResult(message.asOnly(IntentId.BOOK_TICKETS)))
            : answers.askAgain(next, readBack, input));
  }

  /**
   * Makes the reply of a turn begin with what the turn has left out or given up, and gives a sale
   * its buttons.
   */
  public DialogueAction complete(Conversation before, TurnInput input, DialogueAction turn) {
    return turn.mapResponse(
            new OmissionReporter(formatter, eventFilter, shop, before, input)::report)
        .mapResponse(response -> myBookingsHandler.actions().afterSale(response, input));
  }

  /** The order that a finished turn leaves to be paid, as four lines; empty if there is none. */
  public List<DialogueReply.OrderLine> orderLines(Respond response, TurnInput input) {
    return new OrderLines(formatter, response, input).lines();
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
        && consentRule.isConsent(message, entities, confirmation, conversation.isPaused());
  }

  /**
   * The first action of a turn that {@link #isConsent}, or in which the user pressed the button. In
   * a page, only the button books or cancels.
   */
  public DialogueAction confirm(Conversation before, TurnInput input, boolean button) {
    var conversation = before.nextTurn();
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
            .sorted(Comparator.comparing(one -> !one.nluResult().intent().isQuestion()))
            .toList();
    return finishTurn(handleInOrder(conversation.nextTurn(), requests), input);
  }

  private DialogueAction handleInOrder(Conversation conversation, List<TurnInput> requests) {
    var first = requests.getFirst();
    var rest = requests.subList(1, requests.size());
    if (rest.isEmpty() || !first.nluResult().intent().isQuestion()) {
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
                  ? handleInOrder(conversation, rest).after(answer.reply())
                  : handleInOrder(after, rest);
            });
  }

  private Conversation postpone(Conversation conversation, List<TurnInput> requests) {
    var added =
        requests.stream()
            .map(one -> new SubjectRules(context(conversation, one)).daysOfEvent(one.nluResult()))
            .map(Conversation.Request::of);
    return conversation.withLater(
        Stream.concat(conversation.task().later().stream(), added).limit(MAX_LATER).toList());
  }

  /** The first action of a turn that only names a card to pay with. */
  public DialogueAction changeCard(
      Conversation conversation, TurnInput input, NluPipeline.CardMention mention) {
    var next = conversation.nextTurn();
    return new DialogueAction.ReadCards(
        cards -> finishTurn(confirmationHandler.changeCard(next, input, mention, cards), input));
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
      return news.get().after(reply);
    }
    if (conversation.confirmation() != null) {
      return interruptionHandler.remind(conversation, input, reply);
    }
    boolean asked = conversation.requestedSlot() != null;
    if (asked && conversation.concerns(IntentId.CANCEL_BOOKING)) {
      return myBookingsHandler.cancel(conversation, SlotValues.EMPTY).after(reply);
    }
    return asked && conversation.concernsBooking()
        ? bookingHandler.continueForm(conversation, conversation.slots(), input).after(reply)
        : new Respond(conversation, reply);
  }

  private DialogueAction finishTurn(DialogueAction action, TurnInput input) {
    return action.mapResponse(
        response -> {
          var conversation =
              forgetEndedHold(response.conversation().afterReply(response.reply().id()), input);
          var reply =
              formatter.inPage()
                  ? withButtons(conversation, response.reply(), input)
                  : response.reply();
          var offered = corrections.withButtons(conversation, reply, input);
          return releaseUnusedHold(conversation, formatter.withContact(offered))
              .mapResponse(last -> continueWithLater(last, input));
        });
  }

  /**
   * Offers the likely next steps. The way to pay, and the options of the last list, stay in sight
   * during other questions.
   */
  private DialogueReply withButtons(
      Conversation conversation, DialogueReply reply, TurnInput input) {
    var confirmation = conversation.confirmation();
    if (confirmation != null) {
      return confirmation.attempted()
          ? reply
          : reply.withButtons(confirmationPrompt.buttons(confirmation));
    }
    var hold = conversation.hold();
    if (hold != null && hold.atCheckout()) {
      boolean offersRelease = reply.id() == ReplyId.HAND_OVER && !input.purchases().isBeingPaid();
      var stays = formatter.reply(ReplyId.HOLD_STAYS);
      return formatter.withLink(
          offersRelease ? reply.withSuffix(stays.text()).withButtons(stays.suggestions()) : reply,
          ReplyId.LINK_CHECKOUT,
          DialogueReply.holdName(hold.eventId(), hold.holdId()));
    }
    var listed =
        conversation.listedEvents().stream()
            .flatMap(id -> input.catalog().event(id).stream())
            .toList();
    var list = EventList.of(formatter, listed, input.nowMs());
    boolean open =
        conversation.slots().eventIds().size() != 1
            && listed.size() > 1
            && conversation.choices().equals(list.choices());
    if (reply.suggestions().stream().anyMatch(action -> action.page() == null)
        && !(open && reply.id() == ReplyId.HAND_OVER)) {
      return reply;
    }
    var usual =
        conversation.requestedSlot() == SlotId.QUANTITY ? ReplyId.ONE_EVENT : ReplyId.HAND_OVER;
    return reply.withButtons(open ? list.buttons() : formatter.reply(usual, "").suggestions());
  }

  /** Starts the next request of a message that had several, if nothing else is pending. */
  private DialogueAction continueWithLater(Respond response, TurnInput input) {
    var conversation = response.conversation();
    var later = conversation.task().later();
    if (later.isEmpty() || !conversation.isIdle()) {
      return response;
    }
    var request = input.withNluResult(later.getFirst().toMessage(input.nluResult()));
    // An order that names no event is for the one that has just been asked about.
    boolean sameEvent =
        request.nluResult().is(IntentId.BOOK_TICKETS) && !request.nluResult().has(SlotId.EVENT);
    var next =
        conversation
            .withForm(sameEvent ? conversation.form() : null)
            .withLater(later.subList(1, later.size()));
    var action =
        dispatch(next, request)
            .mapResponse(first -> partialReturns.apply(next, request, false, first));
    return finishTurn(action, input).after(response.reply(), formatter.text(ReplyId.NEXT_REQUEST));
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
    boolean needed = conversation.bookingSuggested() || conversation.asksForCard();
    return hold == null || needed || hold.atCheckout() || hold.isFor(conversation.confirmation())
        ? new Respond(conversation, reply)
        : new DialogueAction.Release(hold, () -> new Respond(conversation.withHold(null), reply));
  }

  private DialogueAction dispatch(
      Conversation conversation, TurnInput input, MessageInterpreter.Interpretation read) {
    var resolved = input.withNluResult(read.message());
    boolean ofTopic = read.rules().contains(MessageInterpreter.SHOP_TOPIC);
    return new HandOverRule(formatter, lexicon, conversation, resolved)
        .apply(
            () ->
                ofTopic
                    ? new Respond(conversation, shop.answer(conversation, input))
                    : dispatch(conversation, resolved));
  }

  private DialogueAction dispatch(Conversation conversation, TurnInput input) {
    var message = input.nluResult();
    return switch (message.intent()) {
      case GREET -> answers.respondPolitely(conversation, ReplyId.GREETING, input);
      case THANK -> answers.respondPolitely(conversation, ReplyId.THANKS, input);
      case GOODBYE -> answers.respondPolitely(conversation, ReplyId.GOODBYE, input);
      case HELP -> respond(conversation, ReplyId.HELP);
      case SMALLTALK -> respond(conversation, ReplyId.SMALLTALK);
      case UNSURE ->
          outcomes
              .openPayment(conversation, input)
              .orElseGet(() -> respond(conversation, ReplyId.UNSURE));
      case REFUND_POLICY, CANCELLATION_POLICY ->
          withOwnEvent(conversation, input, about -> explainReturns(conversation, input, about));

      case CHANGE_BOOKING ->
          afterSale.withBooking(conversation, input, formatter.reply(ReplyId.CHANGE_BOOKING));
      case TRANSFER_OR_SELL -> afterSale.answer(conversation, input, AfterSaleTopic.PASS_ON);
      case PAY ->
          outcomes
              .openPayment(conversation, input)
              .orElseGet(() -> respond(conversation, ReplyId.PAY));
      case PAYMENT_METHODS -> new Respond(conversation, shop.waysToPay(conversation, input));
      case PAYMENT_ISSUE ->
          outcomes
              .openPayment(conversation, input)
              .orElseGet(() -> myBookingsHandler.describeNewest(conversation, input));
      case DELIVERY -> afterSale.answer(conversation, input, AfterSaleTopic.TICKETS);
      case HOW_TO_BOOK -> explainBooking(conversation, input);
      case LOG_IN -> new Respond(conversation, shop.logIn());
      case SEAT_GUARANTEE -> respond(conversation, ReplyId.SEAT_GUARANTEE);
      case CHOOSE_SEATS ->
          new Respond(
              conversation, afterSale.withSeatMap(conversation, formatter.reply(ReplyId.SEAT_MAP)));
      case LOG_OUT -> respond(conversation, ReplyId.LOG_OUT);
      case CARD_CHARGE ->
          outcomes
              .openPayment(conversation, input)
              .orElseGet(() -> respond(conversation, ReplyId.CARD_CHARGE));
      case REFUND_TIME -> respond(conversation, ReplyId.REFUND_TIME);
      case PRIVACY_POLICY -> respond(conversation, ReplyId.PRIVACY_POLICY);
      case REPEAT ->
          interruptionHandler
              .expired(conversation, input)
              .orElseGet(() -> repeat(conversation, input.lastReplyText()));
      case FIND_EVENTS -> catalogHandler.listEvents(conversation, slotsOf(message), input);
      case EVENT_INFO ->
          withOwnEvent(conversation, input, about -> answerAboutEvent(conversation, about));
      case REQUEST_ALTERNATIVES -> offerAlternatives(conversation, input);
      case CHECK_AVAILABILITY, ASK_PRICE ->
          conversation.knowsBooking() && !message.has(SlotId.EVENT)
              ? withOwnEvent(conversation, input, about -> answerQuestion(conversation, about))
              : answerQuestion(conversation, input);
      case BOOK_TICKETS ->
          conversation.outcomePending()
              ? respond(conversation, ReplyId.OUTCOME_PENDING)
              : afterSale.bookBeside(conversation, input, () -> book(conversation, input));
      case MY_BOOKINGS -> myBookingsHandler.list(conversation, input);
      case REFUND_STATUS -> describeRefunds(conversation, input);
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
      case INFORM -> informHandler.handle(conversation, input);
      case HUMAN_AGENT, OUT_OF_SCOPE -> new Respond(conversation, formatter.handOver());
    };
  }

  /** Where there is no booking, the buyer may only be asking how long a refund takes. */
  private DialogueAction describeRefunds(Conversation conversation, TurnInput input) {
    var listed =
        formatter.facts().caller() == TurnFacts.Caller.VISITOR
            ? respond(conversation, ReplyId.BOOKINGS_NEED_SESSION)
            : myBookingsHandler.list(conversation, input);
    return formatter.facts().bookings().isEmpty()
        ? listed.mapResponse(none -> none.withPrefix(formatter.text(ReplyId.REFUND_TIME)))
        : listed;
  }

  /** Holds nothing. If the question names a production, a button begins its order. */
  private Respond explainBooking(Conversation conversation, TurnInput input) {
    var reply = formatter.reply(ReplyId.HOW_TO_BOOK);
    var slots = slotsOf(input.nluResult());
    var dates = eventFilter.matching(slots, input.catalog());
    if (slots.eventIds().isEmpty() || dates.isEmpty() || !conversation.isIdle()) {
      return new Respond(conversation, reply);
    }
    var order = Press.Kind.ORDER.button(formatter.text(ReplyId.BUTTON_ORDER));
    return new Respond(
        conversation.withForm(Form.of(IntentId.FIND_EVENTS, slots)),
        reply.withFirstSuggestion(order));
  }

  /** Without another subject, "when does it start?" is about the event of the user's booking. */
  private DialogueAction withOwnEvent(
      Conversation conversation, TurnInput input, Function<TurnInput, DialogueAction> answer) {
    var message = input.nluResult();
    if (conversation.form() != null
        || message.has(SlotId.DATE)
        || slotsOf(message).eventIds().size() == 1) {
      return answer.apply(input);
    }
    var own = myBookingsHandler.meant(conversation, formatter.facts().bookings(), input);
    String id = own.map(one -> one.booking().getEventId()).orElse("");
    var about = input.withNluResult(message.with(SlotId.EVENT, List.of(id)));
    return answer.apply(input.catalog().event(id).isPresent() ? about : input);
  }

  /** The rule for returns, with its deadline if it is clear which event is meant. */
  private DialogueAction explainReturns(
      Conversation conversation, TurnInput input, TurnInput about) {
    var slots = slotsWithKnownEvent(conversation, about.nluResult());
    var events = eventFilter.matching(slots, input.catalog());
    var reply = formatter.reply(ReplyId.CANCELLATION_POLICY);
    if (!slots.eventIds().isEmpty() && events.size() == 1) {
      var event = events.getFirst();
      String date = formatter.date(event.refundEndMs(), formatter.zoneOf(event));
      String deadline = formatter.text(ReplyId.CANCELLATION_DEADLINE, event.displayName(), date);
      reply =
          event.row().hasCancellation()
              ? formatter.saleNotice(event, input.nowMs()).orElseThrow()
              : reply.withSuffix(deadline);
    }
    return afterSale.withBooking(conversation, input, reply);
  }

  private DialogueAction cancel(Conversation conversation, TurnInput input) {
    var message = input.nluResult();
    if (message.has(SlotId.CHOICE) && conversation.concerns(IntentId.CANCEL_BOOKING)) {
      return informHandler.handle(conversation, input);
    }
    // "Keep Hamlet, but cancel Swan Lake" asks which, since the first title may be either.
    var titles = MyBookingsHandler.titles(input);
    var slots =
        titles.size() > 1
            ? slotsOf(message).withAnyOf(titles.stream().flatMap(List::stream).toList())
            : slotsOf(message);
    return message.has(SlotId.CHOICE)
            && !message.has(SlotId.EVENT)
            && conversation.lastAct() == SystemAct.ANSWER
        ? myBookingsHandler.cancelListed(
            conversation.changeSubject(), message.entitiesOf(SlotId.CHOICE).getFirst().value())
        : myBookingsHandler.cancel(conversation.changeSubject(), slots);
  }

  private static boolean changesForm(Conversation conversation, NluResult message) {
    return message.hasValues() && conversation.form() != null;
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
    var hold = conversation.hold();
    return hold != null && conversation.concernsBooking() && conversation.slots().quantity() > 0
        ? bookingHandler.proposeOtherSeats(conversation, hold, input)
        : catalogHandler.listEvents(conversation, slotsOf(input.nluResult()), input);
  }

  private Respond respond(Conversation conversation, ReplyId reply) {
    return new Respond(conversation, formatter.reply(reply));
  }

  private static SlotValues slotsOf(NluResult message) {
    return SlotValues.EMPTY.merge(message);
  }

  /** "When does it start?" is about the event of the current task, or the only one listed. */
  private static SlotValues slotsWithKnownEvent(Conversation conversation, NluResult message) {
    var slots = slotsOf(message);
    if (!slots.eventIds().isEmpty()) {
      return slots;
    }
    var known = conversation.slots().eventIds();
    if (conversation.confirmation() instanceof ConfirmationRequest.OfCancellation booking) {
      known = List.of(booking.eventId());
    } else if (known.isEmpty() && !message.hasValues()) {
      known = conversation.listedEvents();
    }
    return (message.hasValues() ? slots : slots.withDate(conversation.slots().date()))
        .withAnyOf(known);
  }

  private DialogueAction answerAboutEvent(Conversation conversation, TurnInput input) {
    var slots = slotsWithKnownEvent(conversation, input.nluResult());
    // From now on "it" is this event. The last list can still be chosen from.
    var next =
        (conversation.isIdle() || conversation.concerns(IntentId.FIND_EVENTS))
                && (!slots.eventIds().equals(conversation.slots().eventIds())
                    || input.nluResult().has(SlotId.SECTION))
            ? conversation.withForm(
                Form.of(IntentId.FIND_EVENTS, slots.withQuantity(0))
                    .withList(conversation.choices()))
            : conversation;
    return visitorQuestions
        .answer(input, eventFilter.matching(slots, input.catalog()))
        .<DialogueAction>map(reply -> new Respond(next, reply))
        .orElseGet(() -> catalogHandler.listEvents(conversation, slots, input));
  }

  private DialogueAction answerQuestion(Conversation conversation, TurnInput input) {
    var before = conversation.slots().withoutSeats();
    var merged = before.merge(input.nluResult());
    // "what is a ticket?" does not ask for a number of tickets
    boolean one = merged.seats().isEmpty() && merged.quantity() == 1;
    var slots =
        one
            ? merged.withQuantity(before.quantity())
            : input.nluResult().has(SlotId.QUANTITY) ? kinds.merge(merged, input) : merged;
    return input.nluResult().intent() == IntentId.ASK_PRICE
        ? catalogHandler.showPrices(conversation, slots, input)
        : catalogHandler.showAvailability(conversation, slots, input);
  }

  private DialogueAction book(Conversation conversation, TurnInput input) {
    var before = conversation.slots();
    var slots = kinds.merge(conversation.merge(before, input.nluResult()), input);
    var action =
        conversation.confirmation() instanceof ConfirmationRequest.OfBooking booking
                && slots.equals(before)
            ? answers.askAgain(conversation, booking, input)
            : bookingHandler.continueForm(conversation, slots, input);
    return action.mapResponse(response -> remarks.aboutSameSeats(input, response));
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
    return conversation.bookingSuggested()
            || conversation.concernsBooking()
            || !conversation.slots().eventIds().isEmpty()
        ? bookingHandler.continueForm(conversation, conversation.slots(), input)
        : respond(conversation, ReplyId.NOTHING_TO_CONFIRM);
  }

  /** Whether the client's yes is for an action that no longer awaits confirmation. */
  private static boolean isOutdated(Conversation conversation, TurnInput input) {
    var token = input.confirmationToken();
    return !token.isEmpty() && !token.equals(conversation.confirmationToken());
  }
}
