package dev.usher.chat.dialogue;

import dev.usher.chat.language.IntentId;
import dev.usher.chat.language.ReplyId;
import dev.usher.chat.language.SlotId;
import dev.usher.chat.language.SystemAct;
import dev.usher.chat.model.Sha256;
import dev.usher.chat.understanding.DialogueContext;
import dev.usher.chat.understanding.Entity;
import dev.usher.chat.understanding.NluResult;
import dev.usher.chat.understanding.SeatPreferences;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a conversation between two turns. Immutable.
 *
 * @param startTimeMs part of the request ids, so that a new conversation with the same id has
 *     different request ids
 * @param turnCount number of messages so far
 * @param fallbackCount number of messages in a row that were not understood
 * @param disambiguation set while the assistant asks which of two intents is meant
 * @param lastAct the assistant's last act
 */
public record Conversation(
    String id,
    long startTimeMs,
    int turnCount,
    Task task,
    int fallbackCount,
    @Nullable Disambiguation disambiguation,
    SystemAct lastAct,
    LanguageChoice languageChoice) {

  /**
   * The topic of the conversation, and the booking or cancellation in progress.
   *
   * @param completedActions number of bookings and cancellations whose outcome is known
   * @param confirmation the read-back that awaits a yes
   * @param hold seats that this conversation holds; released when no longer needed
   * @param bookingSuggested whether the assistant asked last if it should book what the form says
   * @param recentBooking {@code eventId/bookingId} of the last booking made here: the referent of
   *     "it"; empty when there is none
   * @param later further requests of an earlier message, handled after the current one
   */
  public record Task(
      int completedActions,
      @Nullable Form form,
      @Nullable ConfirmationRequest confirmation,
      @Nullable HeldSeats hold,
      boolean bookingSuggested,
      String recentBooking,
      List<Request> later) {
    static final Task NONE = new Task(0, null, null, null, false, "", List.of());

    /** Older nodes store neither {@code recentBooking} nor {@code later}. */
    public Task {
      recentBooking = Objects.requireNonNullElse(recentBooking, "");
      later = later == null ? List.of() : List.copyOf(later);
    }
  }

  /** A request from a message, without its text. */
  record Request(IntentId intent, List<Entity> entities, SeatPreferences wishes) {
    Request {
      entities = List.copyOf(entities);
    }

    static Request of(NluResult message) {
      return new Request(message.intent(), message.entities(), message.wishes());
    }

    /**
     * @param latest the message in whose turn this request is done
     */
    NluResult toMessage(NluResult latest) {
      return latest.asRequest(intent, entities, wishes);
    }
  }

  /**
   * @param atCheckout whether the buyer may be paying for the hold elsewhere, so that a change of
   *     subject must not release it
   */
  public record HeldSeats(String eventId, String holdId, boolean atCheckout) {
    boolean isFor(@Nullable ConfirmationRequest confirmation) {
      return confirmation instanceof ConfirmationRequest.OfBooking booking
          && booking.holdId().equals(holdId);
    }
  }

  /**
   * The language of a conversation.
   *
   * @param language its id; empty while it is not known
   */
  public record LanguageChoice(String language, Source source) {
    public static final LanguageChoice UNKNOWN = new LanguageChoice("", Source.DETECTED);

    /** How the language was chosen. A later source overrides earlier ones. */
    public enum Source {
      /** From the words of a message. */
      DETECTED,
      /** From the {@code language_code} of a request. */
      CLIENT_CODE,
      /** The user asked for it in a message. */
      REQUESTED
    }
  }

  public static Conversation start(String id, long startTimeMs) {
    return new Conversation(
        id, startTimeMs, 0, Task.NONE, 0, null, SystemAct.OPENING, LanguageChoice.UNKNOWN);
  }

  @Nullable Form form() {
    return task.form();
  }

  @Nullable ConfirmationRequest confirmation() {
    return task.confirmation();
  }

  public @Nullable HeldSeats hold() {
    return task.hold();
  }

  boolean bookingSuggested() {
    return task.bookingSuggested();
  }

  /** The context in which the next message is understood. */
  public DialogueContext context() {
    if (disambiguation != null) {
      return new DialogueContext(SystemAct.OFFER, Set.of(SlotId.CHOICE));
    }
    var slot = requestedSlot();
    var act = isPaused() ? SystemAct.CONFIRMATION_REQUEST : lastAct;
    return new DialogueContext(act, slot == null ? Set.<SlotId>of() : Set.of(slot));
  }

  /** Whether a read-back is open, but the user has asked for time and no question is pending. */
  boolean isPaused() {
    return confirmation() != null && !outcomePending() && lastAct == SystemAct.ANSWER;
  }

  Conversation pause() {
    return withLastAct(SystemAct.ANSWER);
  }

  private Conversation withLastAct(SystemAct act) {
    return new Conversation(
        id, startTimeMs, turnCount, task, fallbackCount, disambiguation, act, languageChoice);
  }

  Conversation withHoldAtCheckout(boolean atCheckout) {
    var hold = hold();
    return hold == null ? this : withHold(new HeldSeats(hold.eventId(), hold.holdId(), atCheckout));
  }

  boolean isAtCheckout() {
    var hold = hold();
    return hold != null && hold.atCheckout();
  }

  /** The request id of a booking that was confirmed and whose outcome is not known. */
  public Optional<String> pendingRequestId() {
    return confirmation() instanceof ConfirmationRequest.OfBooking booking && booking.attempted()
        ? Optional.of(requestId(booking))
        : Optional.empty();
  }

  /** The slot that the assistant asked for last. */
  @Nullable SlotId requestedSlot() {
    var form = form();
    return form == null ? null : form.requestedSlot();
  }

  /** The token of the pending confirmation, or empty. */
  public String confirmationToken() {
    var confirmation = confirmation();
    return confirmation == null ? "" : confirmation.token();
  }

  /** The hold to release when the conversation ends now. */
  public Optional<HeldSeats> holdToRelease() {
    return outcomePending() || isAtCheckout() ? Optional.empty() : Optional.ofNullable(hold());
  }

  /** The idempotency key of a confirmed action: the same until its outcome is known. */
  String requestId(ConfirmationRequest confirmed) {
    return "chat-"
        + Sha256.ofTexts(
            id,
            Long.toString(startTimeMs),
            Integer.toString(task.completedActions()),
            confirmed.token());
  }

  /** The same id when a turn is repeated after a crash, and a different id for different seats. */
  String holdId(String eventId, String seats) {
    return "chat-"
        + Sha256.ofTexts(
            id, Long.toString(startTimeMs), Integer.toString(turnCount), eventId, seats);
  }

  /** Whether a booking or cancellation was confirmed and its outcome is not known. */
  public boolean outcomePending() {
    var confirmation = confirmation();
    return confirmation != null && confirmation.attempted();
  }

  /** Whether it is about particular events, or waits for an answer. */
  boolean hasSubject() {
    var form = form();
    return confirmation() != null
        || requestedSlot() != null
        || (form != null && !form.slots().eventIds().isEmpty());
  }

  /**
   * The user has opened the page of an event. That ends the talk of others, but not a read-back.
   */
  public Conversation afterOpening(String eventId) {
    var form = form();
    boolean stays =
        eventId.isEmpty()
            || confirmation() != null
            || form == null
            || form.asksForCard()
            || form.slots().eventIds().equals(List.of(eventId));
    return stays ? this : withForm(null);
  }

  boolean concernsBooking() {
    var form = form();
    return form != null && form.intent() == IntentId.BOOK_TICKETS;
  }

  /** Whether the next message may name a card: the assistant asked for one, or read one back. */
  public boolean acceptsCard() {
    var form = form();
    return confirmation() instanceof ConfirmationRequest.OfBooking booking
        ? !booking.attempted() && booking.totalMinor() > 0
        : confirmation() == null && form != null && form.asksForCard();
  }

  Conversation nextTurn() {
    return new Conversation(
        id, startTimeMs, turnCount + 1, task, fallbackCount, null, lastAct, languageChoice);
  }

  private Conversation withTask(Task next) {
    return new Conversation(
        id, startTimeMs, turnCount, next, fallbackCount, disambiguation, lastAct, languageChoice);
  }

  private Conversation withTask(
      @Nullable Form form, @Nullable ConfirmationRequest confirmation, boolean bookingSuggested) {
    return withTask(
        new Task(
            task.completedActions(),
            form,
            confirmation,
            hold(),
            bookingSuggested,
            task.recentBooking(),
            task.later()));
  }

  Conversation withForm(@Nullable Form form) {
    return withTask(form, confirmation(), false);
  }

  /** Events that were listed; "the second one" is one of them, unless something else was asked. */
  Conversation withList(List<String> eventIds) {
    var form = form();
    return form == null || form.requestedSlot() != null || confirmation() != null
        ? this
        : withForm(form.withList(eventIds));
  }

  Conversation withBookingSuggested(Form form) {
    return withTask(form, null, true);
  }

  Conversation withConfirmation(@Nullable Form form, ConfirmationRequest confirmation) {
    return withTask(form, confirmation, false);
  }

  Conversation withoutConfirmation() {
    return withTask(form(), null, false);
  }

  Conversation withHold(@Nullable HeldSeats hold) {
    return withTask(
        new Task(
            task.completedActions(),
            form(),
            confirmation(),
            hold,
            bookingSuggested(),
            task.recentBooking(),
            task.later()));
  }

  /** Withdraws the read-back, so that a later yes can't confirm it by mistake. */
  Conversation changeSubject() {
    return outcomePending() ? this : withoutConfirmation();
  }

  /** The outcome of the confirmed action is known. */
  Conversation withActionCompleted(@Nullable Form next) {
    return withActionCompleted(next, task.recentBooking());
  }

  /**
   * @param recentBooking the booking that was made; empty after its cancellation
   */
  Conversation withActionCompleted(@Nullable Form next, String recentBooking) {
    return withTask(
        new Task(
            task.completedActions() + 1, next, null, hold(), false, recentBooking, task.later()));
  }

  Conversation withLater(List<Request> requests) {
    return withTask(
        new Task(
            task.completedActions(),
            form(),
            confirmation(),
            hold(),
            bookingSuggested(),
            task.recentBooking(),
            requests));
  }

  /** Whether no question is pending, so that a new task can start. */
  boolean isIdle() {
    return confirmation() == null
        && requestedSlot() == null
        && disambiguation == null
        && hold() == null;
  }

  /** Not while an outcome is unknown, a cancellation is read back, or a choice is asked for. */
  public boolean acceptsSeveralRequests() {
    return isIdle()
        || (concernsBooking()
            && !outcomePending()
            && disambiguation == null
            && requestedSlot() != SlotId.CHOICE);
  }

  /** Merges a message into slots. A section replaces named seats, unless it was asked for. */
  Form.SlotValues merge(Form.SlotValues slots, NluResult message) {
    boolean elsewhere = message.has(SlotId.SECTION) && requestedSlot() != SlotId.SECTION;
    return (elsewhere ? slots.withoutSeats() : slots).merge(message);
  }

  Conversation withDisambiguation(Disambiguation next) {
    return new Conversation(
        id, startTimeMs, turnCount, task, fallbackCount, next, lastAct, languageChoice);
  }

  /** In another language, the wording of the last question is dropped. */
  public Conversation withLanguage(LanguageChoice next) {
    var form = form();
    var translated =
        form == null || next.language().equals(languageChoice.language())
            ? this
            : withTask(form.withoutQuestion(), confirmation(), bookingSuggested());
    return new Conversation(
        id, startTimeMs, turnCount, translated.task, fallbackCount, disambiguation, lastAct, next);
  }

  Conversation withFallbackCount(int count) {
    return new Conversation(
        id, startTimeMs, turnCount, task, count, disambiguation, lastAct, languageChoice);
  }

  /** Records what the assistant did with this reply. */
  Conversation afterReply(ReplyId reply) {
    return withLastAct(SystemActs.after(this, reply));
  }

  /**
   * A message with two likely intents. The user was asked which is meant.
   *
   * @param entities of the message
   * @param wishes of the message; null when an older node has stored the conversation
   */
  record Disambiguation(
      IntentId first, IntentId second, List<Entity> entities, @Nullable SeatPreferences wishes) {
    Disambiguation {
      entities = List.copyOf(entities);
    }

    static Disambiguation of(NluResult message) {
      return new Disambiguation(
          message.topIntent(), message.secondIntent(), message.entities(), message.wishes());
    }

    /** The message with the chosen intent; empty when the answer is not a choice. */
    Optional<NluResult> resolve(NluResult answer) {
      return answer.entitiesOf(SlotId.CHOICE).stream()
          .findFirst()
          .flatMap(choice -> chosenIntent(choice.value()))
          .map(
              intent ->
                  answer.asRequest(
                      intent, entities, wishes == null ? SeatPreferences.NONE : wishes));
    }

    private Optional<IntentId> chosenIntent(String number) {
      return switch (number) {
        case "1" -> Optional.of(first);
        case "2", "last" -> Optional.of(second);
        default -> Optional.empty();
      };
    }
  }

  /** Classifies a turn of the assistant by its state and its reply. */
  private static final class SystemActs {
    private static final Set<ReplyId> DONE =
        EnumSet.of(
            ReplyId.BOOKED, ReplyId.BOOKED_COMMITTED, ReplyId.BOOKED_FREE, ReplyId.CANCELLED);
    private static final Set<ReplyId> FAILED =
        EnumSet.of(
            ReplyId.REFUSED,
            ReplyId.UNAVAILABLE,
            ReplyId.NO_EVENTS,
            ReplyId.NO_EVENTS_MATCH,
            ReplyId.EVENT_GONE,
            ReplyId.EVENT_CANCELLED,
            ReplyId.SALE_NOT_STARTED,
            ReplyId.SALE_PAUSED,
            ReplyId.SALE_ENDED,
            ReplyId.SOLD_OUT,
            ReplyId.NOT_ENOUGH,
            ReplyId.SEATS_TAKEN,
            ReplyId.FALLBACK_AGAIN,
            ReplyId.FALLBACK_BOX_OFFICE);
    private static final Set<ReplyId> ANYTHING_ELSE =
        EnumSet.of(ReplyId.THANKS, ReplyId.ABORTED, ReplyId.NOTHING_TO_DENY);

    static SystemAct after(Conversation conversation, ReplyId reply) {
      if (conversation.confirmation() != null) {
        boolean paused =
            reply == ReplyId.BOOKING_PAUSED
                || reply == ReplyId.CANCELLATION_PAUSED
                || (reply == ReplyId.REPEAT && conversation.isPaused());
        return paused ? SystemAct.ANSWER : SystemAct.CONFIRMATION_REQUEST;
      }
      if (conversation.bookingSuggested()) {
        return SystemAct.BOOKING_SUGGESTION;
      }
      var slot = conversation.requestedSlot();
      if (slot != null) {
        return slot == SlotId.CHOICE ? SystemAct.OFFER : SystemAct.QUESTION;
      }
      if (DONE.contains(reply)) {
        return SystemAct.DONE;
      }
      if (FAILED.contains(reply)) {
        return SystemAct.FAILED;
      }
      if (ANYTHING_ELSE.contains(reply)) {
        return SystemAct.ANYTHING_ELSE;
      }
      return reply == ReplyId.EVENTS_FOUND ? SystemAct.OFFER : SystemAct.ANSWER;
    }
  }
}
