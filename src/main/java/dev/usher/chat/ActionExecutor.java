package dev.usher.chat;

import static java.util.stream.Collectors.toMap;

import dev.usher.booking.BookingCoordinator;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.TurnCheck;
import dev.usher.chat.dialogue.ConfirmationRequest.SavedCard;
import dev.usher.chat.dialogue.Conversation;
import dev.usher.chat.dialogue.DialogueAction;
import dev.usher.chat.dialogue.DialogueAction.CancellationTerms;
import dev.usher.chat.dialogue.DialogueAction.EventSeats;
import dev.usher.chat.dialogue.DialogueAction.HoldFailed;
import dev.usher.chat.dialogue.DialogueAction.HoldResult;
import dev.usher.chat.dialogue.DialogueAction.OwnBooking;
import dev.usher.chat.dialogue.DialogueAction.SeatRequest;
import dev.usher.chat.dialogue.Purchases;
import dev.usher.chat.facts.BoxOfficeContact;
import dev.usher.chat.facts.TurnFacts;
import dev.usher.chat.understanding.EventCatalog;
import dev.usher.chat.understanding.PlaceAliases;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.HouseSettings;
import dev.usher.error.ErrorReason;
import dev.usher.replica.ClusterFeature;
import dev.usher.replica.Replica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.Event;
import dev.usher.seats.SeatGroupView.Seat;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.plan.SeatPlan;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.DeleteHold;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.ReturnTickets;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Executes the {@link DialogueAction}s of conversations: linearizable reads, holds, bookings. Safe
 * for any thread.
 */
public final class ActionExecutor {
  /** Long enough to read the reply, ask another question and find a card. */
  private static final Duration HOLD_TTL = Duration.ofMinutes(10);

  private static final String OUTCOME_UNKNOWN = ErrorReason.OUTCOME_UNKNOWN.name();
  private static final HoldFailed HOLD_UNKNOWN = new HoldFailed(OUTCOME_UNKNOWN, Map.of(), true);

  private static final Comparator<Event> BY_START =
      Comparator.comparingLong(Event::startTimeMs).thenComparing(Event::eventId);

  /** The assistant knows only this many of a buyer's bookings, the newest ones. */
  private static final int MAX_BOOKINGS = 500;

  private static final Comparator<OwnBooking> NEWEST_FIRST =
      Comparator.<OwnBooking>comparingLong(own -> own.booking().getCreateTimeMillis())
          .reversed()
          .thenComparing(own -> own.booking().getBookingId());

  private final SeatGroups seats;
  private final AccountDirectoryClient directory;
  private final BookingCoordinator bookings;
  private final boolean sendsMail;

  /** The sections of each event on sale, by event id. A seating plan never changes. */
  private final Map<String, List<String>> sections = new ConcurrentHashMap<>();

  /**
   * @param sendsMail without mail there are no waiting lists
   */
  public ActionExecutor(
      SeatGroups seats,
      AccountDirectoryClient directory,
      BookingCoordinator bookings,
      boolean sendsMail) {
    this.sendsMail = sendsMail;
    this.seats = seats;
    this.directory = directory;
    this.bookings = bookings;
  }

  /**
   * Executes an action.
   *
   * @return computes the next action; must run in the conversation's actor. Fails when a read
   *     failed
   */
  CompletionStage<Supplier<DialogueAction>> execute(
      DialogueAction action, ChatClient.Turn turn, long nowMs, Duration timeout) {
    return switch (action) {
      case DialogueAction.Respond respond -> CompletableFuture.completedFuture(() -> respond);
      case DialogueAction.ReadSeats read -> then(readSeats(read.eventId(), timeout), read.then());
      case DialogueAction.ReadBookings read ->
          then(readBookings(turn.userId(), nowMs, timeout), read.then());
      case DialogueAction.ReadPurchases read ->
          then(readPurchases(turn.userId(), read.conversation(), timeout), read.then());
      case DialogueAction.ReadCards read ->
          then(
              turn.caller() == TurnFacts.Caller.ACCOUNT
                  ? readCards(turn.userId(), timeout)
                  : CompletableFuture.completedStage(List.<SavedCard>of()),
              read.then());
      case DialogueAction.Hold hold -> then(hold(turn, hold, timeout), hold.then());
      case DialogueAction.Release release ->
          releaseHold(turn.userId(), release.held(), timeout).thenApply(released -> release.then());
      case DialogueAction.Book book ->
          then(orOutcomeUnknown(bookings.book(request(turn, book), timeout)), book.then());
      case DialogueAction.Cancel cancel ->
          then(orOutcomeUnknown(bookings.cancel(request(turn, cancel), timeout)), cancel.then());
    };
  }

  private static <T> CompletionStage<Supplier<DialogueAction>> then(
      CompletionStage<T> stage, Function<T, DialogueAction> next) {
    return stage.thenApply(value -> () -> next.apply(value));
  }

  /** A call that failed may have taken effect. */
  private static CompletionStage<BookingCoordinator.Result> orOutcomeUnknown(
      CompletionStage<BookingCoordinator.Result> result) {
    return result.exceptionally(
        failure -> new BookingCoordinator.Unavailable(OUTCOME_UNKNOWN, "no response in time"));
  }

  private static BookingCoordinator.BookingRequest request(
      ChatClient.Turn turn, DialogueAction.Book book) {
    return new BookingCoordinator.BookingRequest(
        turn.user(),
        book.requestId(),
        book.eventId(),
        List.of(),
        book.holdId(),
        book.paymentMethodId(),
        OptionalLong.of(book.totalMinor()),
        book.currency(),
        true,
        BookingRecord.State.STATE_CONFIRMED);
  }

  private static BookingCoordinator.CancellationRequest request(
      ChatClient.Turn turn, DialogueAction.Cancel cancel) {
    return new BookingCoordinator.CancellationRequest(
        turn.user(), cancel.requestId(), cancel.eventId(), cancel.bookingId());
  }

  /**
   * What the house offers.
   *
   * @param plans of all published events, by event id; bookings are also for past ones
   */
  record Offer(
      EventCatalog catalog,
      Map<String, SeatPlan> plans,
      BoxOfficeContact contact,
      boolean hasWaitlists) {}

  CompletionStage<Offer> readOffer(long nowMs, Duration timeout) {
    var contact =
        directory
            .house()
            .handle((house, failure) -> failure == null ? contactOf(house) : BoxOfficeContact.NONE);
    return readAllGroups(view -> List.of(new GroupOffer(onSale(view, nowMs), plans(view))), timeout)
        .thenCombine(
            contact,
            (groups, known) -> {
              var plans = new HashMap<String, SeatPlan>();
              groups.forEach(group -> plans.putAll(group.plans()));
              return new Offer(
                  catalog(groups.stream().flatMap(group -> group.events().stream()).toList()),
                  plans,
                  known,
                  sendsMail && ClusterFeature.GUESTS.isOn(directory.replica()));
            });
  }

  private record GroupOffer(List<OnSale> events, Map<String, SeatPlan> plans) {}

  private static BoxOfficeContact contactOf(HouseSettings house) {
    var settings = house.current();
    return new BoxOfficeContact(
        settings.getTelephone(), settings.getContactEmail(), settings.getBoxOfficeHours());
  }

  private static Map<String, SeatPlan> plans(SeatGroupView view) {
    var plans = new HashMap<String, SeatPlan>();
    for (var event : view.events()) {
      if (event.published()) {
        view.planOfEvent(event.eventId()).ifPresent(plan -> plans.put(event.eventId(), plan));
      }
    }
    return plans;
  }

  private record OnSale(Event event, List<String> sections) {}

  /** The published events that have not started, or are still sold, at {@code nowMs}. */
  private List<OnSale> onSale(SeatGroupView view, long nowMs) {
    var events = new ArrayList<OnSale>();
    for (var event : view.events()) {
      if (event.published() && (event.startTimeMs() >= nowMs || event.saleEndMs() > nowMs)) {
        var cached = sections.get(event.eventId());
        events.add(
            new OnSale(event, cached == null ? sectionsOf(view.seats(event.eventId())) : cached));
      }
    }
    return events;
  }

  private static List<String> sectionsOf(List<Seat> seats) {
    var standing =
        seats.stream().filter(Seat::isStanding).limit(1).map(seat -> PlaceAliases.STANDING);
    return Stream.concat(seats.stream().map(Seat::section), standing)
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  private EventCatalog catalog(List<OnSale> events) {
    var current = new HashMap<String, List<String>>();
    events.forEach(one -> current.put(one.event().eventId(), one.sections()));
    sections.putAll(current);
    sections.keySet().retainAll(current.keySet());
    return new EventCatalog(events.stream().map(OnSale::event).sorted(BY_START).toList(), current);
  }

  private CompletionStage<EventSeats> readSeats(String eventId, Duration timeout) {
    return seats
        .groupOf(eventId)
        .read(
            view ->
                new EventSeats(view.event(eventId).filter(Event::published), view.seats(eventId)),
            timeout);
  }

  private CompletionStage<List<OwnBooking>> readBookings(
      String userId, long nowMs, Duration timeout) {
    return readAllGroups(
            view ->
                view.bookingsOf(UserBookingsQuery.newest(userId, MAX_BOOKINGS)).stream()
                    .map(booking -> ownBooking(booking, view, nowMs))
                    .toList(),
            timeout)
        .thenApply(all -> all.stream().sorted(NEWEST_FIRST).limit(MAX_BOOKINGS).toList());
  }

  private static OwnBooking ownBooking(BookingRecord booking, SeatGroupView view, long nowMs) {
    var event = view.event(booking.getEventId());
    return new OwnBooking(booking, event, cancellationTerms(booking, view, nowMs));
  }

  private static CancellationTerms cancellationTerms(
      BookingRecord booking, SeatGroupView view, long nowMs) {
    var all =
        ReturnTickets.newBuilder()
            .setEventId(booking.getEventId())
            .setBookingId(booking.getBookingId())
            .setUserId(booking.getUserId());
    var preview = view.previewCredit(SeatCommand.newBuilder().setReturnTickets(all).build(), nowMs);
    String refusal = preview.getRefusal().getReason();
    long refundMinor = preview.getDone().getCredit().getRefundMinor();
    // Before cluster version 5 there is no preview, and all that is left goes back.
    if (refusal.equals(ErrorReason.NOT_READY.name())) {
      boolean late =
          view.event(booking.getEventId())
              .filter(event -> nowMs >= event.refundEndMs())
              .isPresent();
      refusal =
          booking.getRedemptionsCount() > 0
              ? ErrorReason.TICKET_ALREADY_REDEEMED.name()
              : late ? ErrorReason.REFUND_WINDOW_CLOSED.name() : "";
      refundMinor = BookingMoney.refundable(booking);
    }
    boolean capturing = booking.getState() == BookingRecord.State.STATE_COMMITTED;
    return new CancellationTerms(
        refusal,
        capturing ? booking.getTotalMinor() : refundMinor,
        preview.getDone().getCredit().getKeptFeeMinor());
  }

  /** Reads the user's unfinished payments, and what has become of the conversation's hold. */
  CompletionStage<Purchases> readPurchases(
      String userId, Conversation conversation, Duration timeout) {
    if (userId.isEmpty()) {
      return CompletableFuture.completedStage(new Purchases(List.of(), null, null));
    }
    var hold = conversation.hold();
    var bookingId = conversation.pendingRequestId().map(id -> ResourceIds.bookingId(userId, id));
    return readAllGroups(view -> List.of(purchases(view, userId, hold, bookingId)), timeout)
        .thenApply(
            groups ->
                new Purchases(
                    groups.stream()
                        .flatMap(group -> group.unfinished().stream())
                        .sorted(Comparator.comparingLong(PaymentAttempt::getCreateTimeMillis))
                        .toList(),
                    groups.stream()
                        .map(Purchases::hold)
                        .filter(Objects::nonNull)
                        .findAny()
                        .orElse(null),
                    groups.stream()
                        .map(Purchases::refusal)
                        .filter(Objects::nonNull)
                        .findAny()
                        .orElse(null)));
  }

  private static Purchases purchases(
      SeatGroupView view,
      String userId,
      Conversation.@Nullable HeldSeats hold,
      Optional<String> bookingId) {
    var unfinished = view.attemptsOf(userId);
    if (hold == null) {
      return new Purchases(unfinished, null, null);
    }
    var refusal = bookingId.flatMap(id -> view.refusal(hold.eventId(), id));
    var status =
        view.holdStatus(hold.eventId(), hold.holdId(), userId)
            // Before cluster version 5 a booking does not name its hold.
            .or(
                () ->
                    bookingId
                        .filter(id -> refusal.isEmpty())
                        .flatMap(id -> view.booking(hold.eventId(), id))
                        .map(SeatGroupView.HoldStatus.Booked::new));
    return new Purchases(unfinished, status.orElse(null), refusal.orElse(null));
  }

  private <T> CompletionStage<List<T>> readAllGroups(
      Function<SeatGroupView, List<T>> query, Duration timeout) {
    CompletionStage<List<T>> all = CompletableFuture.completedFuture(List.of());
    for (Replica<SeatGroupView> group : seats.all()) {
      all =
          all.thenCombine(
              group.read(query, timeout),
              (before, more) -> {
                var joined = new ArrayList<T>(before);
                joined.addAll(more);
                return joined;
              });
    }
    return all;
  }

  private CompletionStage<List<SavedCard>> readCards(String userId, Duration timeout) {
    return directory.read(
        view ->
            view.paymentMethodsOf(userId).stream()
                .map(
                    method ->
                        new SavedCard(method.paymentMethodId(), method.brand(), method.last4()))
                .toList(),
        timeout);
  }

  /** Idempotent by the hold id. */
  private CompletionStage<HoldResult> hold(
      ChatClient.Turn turn, DialogueAction.Hold hold, Duration timeout) {
    var guest = turn.guest();
    var command =
        CreateHold.newBuilder()
            .setEventId(hold.eventId())
            .setHoldId(hold.holdId())
            .setUserId(turn.userId())
            .setGuestSharePercent(guest == null ? 0 : guest.sharePercent())
            .setOfAccount(guest != null && guest.isAccount())
            .setTtlMillis(HOLD_TTL.toMillis());
    switch (hold.seats()) {
      case SeatRequest.Named named -> command.addAllSeatIds(named.seatIds());
      case SeatRequest.Best best ->
          command
              .getBestBuilder()
              .setCount(best.count())
              .setSection(best.section())
              .setRow(best.row())
              .setCategory(best.category())
              .setAllowSplit(true);
    }
    return new TurnCheck(seats, directory)
        .hold("", command.build(), timeout)
        .handle((outcome, failure) -> failure == null ? toHoldResult(outcome) : HOLD_UNKNOWN);
  }

  private static HoldResult toHoldResult(SeatOutcome outcome) {
    return switch (outcome) {
      case SeatOutcome.Applied applied -> new DialogueAction.HoldCreated(applied.done().getHold());
      case SeatOutcome.Refused refused -> toHoldFailed(refused.refusal());
      case SeatOutcome.Rejected rejected ->
          new HoldFailed(rejected.reason().name(), Map.of(), false);
      case SeatOutcome.Unknown unknown -> HOLD_UNKNOWN;
    };
  }

  private static HoldFailed toHoldFailed(Refusal refusal) {
    var details =
        refusal.getDetailsList().stream()
            .collect(toMap(RefusalDetail::getKey, RefusalDetail::getValue));
    return new HoldFailed(refusal.getReason(), details, false);
  }

  /** Never fails: a hold that could not be released expires by itself. */
  CompletionStage<Void> releaseHold(String userId, Conversation.HeldSeats hold, Duration timeout) {
    var command =
        DeleteHold.newBuilder()
            .setEventId(hold.eventId())
            .setHoldId(hold.holdId())
            .setUserId(userId);
    return seats
        .propose("", SeatCommand.newBuilder().setDeleteHold(command).build(), timeout)
        .handle((outcome, failure) -> null);
  }
}
