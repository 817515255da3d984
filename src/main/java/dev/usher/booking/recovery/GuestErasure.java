package dev.usher.booking.recovery;

import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.GuestReview;
import dev.usher.directory.proto.ReviewGuests;
import dev.usher.environment.Backoff;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.booking.BookingMoney;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.Invoices;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.ReversalRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Erases the guests that are no longer needed, and the unproved accounts that have bought nothing,
 * on the leader of the system group. A booking writes nothing there, so each guest is reviewed
 * after a day, and then whenever its time seems to be over. An item is a batch of user ids.
 */
public final class GuestErasure implements RecoveryTask<List<String>> {
  /** After the guest's last event, order, or refund to a voucher. */
  static final Duration RETENTION = Duration.ofDays(180);

  /** Between two reviews while money is open, or the guest is on a waiting list. */
  private static final Duration RECHECK = Duration.ofDays(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Timing TIMING =
      new Timing(
          Duration.ofSeconds(30),
          Duration.ZERO,
          new Backoff(Duration.ofMinutes(1), Duration.ofHours(1)),
          1);

  private final AccountDirectoryClient directory;
  private final SeatGroups seats;
  private final LongSupplier nowMs;
  private final boolean hasMail;

  /**
   * @param nowMs since 1970. Only log time erases, so a wrong clock erases nobody early
   * @param hasMail without it no account can prove its address, so none is erased
   */
  public GuestErasure(
      AccountDirectoryClient directory, SeatGroups seats, LongSupplier nowMs, boolean hasMail) {
    this.hasMail = hasMail;
    this.directory = directory;
    this.seats = seats;
    this.nowMs = nowMs;
  }

  @Override
  public Timing timing() {
    return TIMING;
  }

  @Override
  public CompletionStage<List<List<String>>> find(Set<String> waiting) {
    if (!directory.replica().isLeader() || !waiting.isEmpty()) {
      return CompletableFuture.completedStage(List.of());
    }
    return directory
        .replica()
        .readStale(this::due)
        .thenApply(
            due -> due.isEmpty() ? List.of() : List.of(due.stream().map(User::userId).toList()));
  }

  private List<User> due(AccountDirectoryView view) {
    long timeMs = nowMs.getAsLong();
    int limit = AccountDirectoryLimits.MAX_REVIEWED_GUESTS;
    var due = new ArrayList<>(view.guestsToReview(timeMs, limit));
    if (hasMail) {
      due.addAll(view.accountsToReview(timeMs, limit - due.size()));
    }
    return due;
  }

  @Override
  public String key(List<String> userIds) {
    return "users/" + userIds.getFirst();
  }

  @Override
  public CompletionStage<Boolean> complete(List<String> userIds) {
    return seats
        .readAll(
            view -> review(view, userIds),
            Comparator.comparingLong(GuestReview::getKeepUntilMillis),
            TIMEOUT)
        .thenCompose(
            ofAllGroups -> {
              var latest = new LinkedHashMap<String, GuestReview>();
              ofAllGroups.forEach(review -> latest.put(review.getUserId(), review));
              var command = ReviewGuests.newBuilder().addAllReviews(latest.values());
              return directory.propose(
                  "",
                  Bytes.EMPTY,
                  DirectoryCommand.newBuilder().setReviewGuests(command).build(),
                  TIMEOUT);
            })
        .thenApply(AccountDirectoryOutcome.Applied.class::isInstance);
  }

  /** An order that was refused is not listed to its buyer, but its money may come late. */
  private List<GuestReview> review(SeatGroupView view, List<String> userIds) {
    var orders = Orders.name("");
    var unsettled =
        Stream.concat(
                view
                    .pendingSettlements(name -> !name.startsWith(orders), Integer.MAX_VALUE)
                    .stream(),
                view.withOpenReversals(Integer.MAX_VALUE).stream())
            .filter(GuestErasure::isMoneyOpen)
            .map(BookingRecord::getUserId)
            .collect(Collectors.toSet());
    return userIds.stream().map(id -> review(view, id, unsettled.contains(id))).toList();
  }

  private GuestReview review(SeatGroupView view, String userId, boolean isUnsettled) {
    long recheckMs = Math.max(nowMs.getAsLong(), view.timeMs()) + RECHECK.toMillis();
    long untilMs =
        !isUnsettled
                && view.orders().openOf(userId).isEmpty()
                && view.attemptsOf(userId).isEmpty()
                && view.waitlist().ofUser(userId).isEmpty()
            ? 0
            : recheckMs;
    var bought =
        new ArrayList<>(view.bookingsOf(UserBookingsQuery.newest(userId, Integer.MAX_VALUE)));
    bought.addAll(view.bookingsOf(UserBookingsQuery.newestOrders(userId, Integer.MAX_VALUE)));
    for (var booking : bought) {
      for (var refund :
          BookingPayments.refunds(
              booking, MoneyMovement.Method.METHOD_VOUCHER, RefundRecord.State.STATE_MADE)) {
        untilMs = Math.max(untilMs, refund.getCreateTimeMillis() + RETENTION.toMillis());
      }
      if (isMoneyOpen(booking) || (Orders.isPaid(booking) && !booking.getOrder().getDelivered())) {
        untilMs = Math.max(untilMs, recheckMs);
      }
      if (booking.getState() != BookingRecord.State.STATE_RELEASED) {
        untilMs = Math.max(untilMs, retentionEndMs(view, booking));
      }
    }
    for (var booking : view.bookingsSentTo(userId)) {
      untilMs = Math.max(untilMs, retentionEndMs(view, booking));
    }
    return GuestReview.newBuilder().setUserId(userId).setKeepUntilMillis(untilMs).build();
  }

  private static long retentionEndMs(SeatGroupView view, BookingRecord booking) {
    long startMs =
        view.event(booking.getEventId())
            .map(SeatGroupView.Event::startTimeMs)
            .orElse(booking.getCreateTimeMillis());
    return Math.max(startMs, booking.getCreateTimeMillis()) + RETENTION.toMillis();
  }

  private static boolean isMoneyOpen(BookingRecord booking) {
    return BookingPayments.isUndecided(booking)
        || BookingMoney.due(booking) > 0
        || Invoices.open(booking) > 0
        || BookingMoney.has(booking, ReversalRecord.State.STATE_DISPUTE_OPEN);
  }
}
