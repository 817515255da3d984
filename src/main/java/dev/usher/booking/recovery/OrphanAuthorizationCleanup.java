package dev.usher.booking.recovery;

import static java.util.stream.Collectors.toSet;

import dev.usher.booking.BookingDependencies;
import dev.usher.booking.PendingSagaReader;
import dev.usher.booking.PendingSagaReader.PendingSaga;
import dev.usher.payment.PaymentProvider;
import dev.usher.payment.PaymentProvider.Payment;
import dev.usher.payment.PaymentProvider.Settled;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.SeatOutcome;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.Fence;
import dev.usher.seats.proto.SeatCommand;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Voids authorizations that no booking will use (G6). A fence in the log comes first, so that a
 * late commit is refused; if the commit is earlier in the log, the booking keeps its authorization.
 * Authorizations of pending sagas are left alone. Stages never fail.
 */
public final class OrphanAuthorizationCleanup implements RecoveryTask<Payment> {
  /** The ids in the name of a booking. */
  public record BookingName(String eventId, String bookingId) {
    private static final Pattern PATTERN = Pattern.compile("events/([^/]+)/bookings/([^/]+)");

    /** Empty if a payment's {@code bookingName} is not that of a booking. */
    public static Optional<BookingName> parse(String name) {
      var ids = PATTERN.matcher(name);
      return ids.matches()
          ? Optional.of(new BookingName(ids.group(1), ids.group(2)))
          : Optional.empty();
    }
  }

  private static final Logger log = LoggerFactory.getLogger(OrphanAuthorizationCleanup.class);

  private static final int MAX_WATCHED_SAGAS = 10_000;

  private final SeatGroups seats;
  private final PaymentProvider payments;
  private final Duration timeout;
  private final PendingSagaReader sagas;
  private final Timing timing;
  private final Duration minAge;
  private final LongSupplier wallClock;
  private final OrphanSearchSchedule schedule;

  /** Searches at every interval. */
  public OrphanAuthorizationCleanup(
      BookingDependencies backend,
      PendingSagaReader sagas,
      Timing timing,
      Duration minAge,
      LongSupplier wallClock) {
    this(backend, sagas, timing, minAge, wallClock, OrphanSearchSchedule.always());
  }

  /**
   * @param minAge age at which an authorization without a booking is voided
   * @param wallClock milliseconds since 1970
   */
  public OrphanAuthorizationCleanup(
      BookingDependencies backend,
      PendingSagaReader sagas,
      Timing timing,
      Duration minAge,
      LongSupplier wallClock,
      OrphanSearchSchedule schedule) {
    this.schedule = schedule;
    this.seats = backend.seats();
    this.payments = backend.payments();
    this.timeout = backend.timeout();
    this.sagas = sagas;
    this.timing = timing;
    this.minAge = minAge;
    this.wallClock = wallClock;
  }

  @Override
  public Timing timing() {
    return timing;
  }

  /** The leader of the first group does this for all. */
  @Override
  public CompletionStage<List<Payment>> find(Set<String> waiting) {
    CompletionStage<Boolean> isDue =
        seats.all().getFirst().isLeader()
            ? sagas
                .list(MAX_WATCHED_SAGAS)
                .thenApply(saved -> saved.stream().map(PendingSaga::bookingId).collect(toSet()))
                .thenApply(schedule::isDueOnLeader)
            : CompletableFuture.completedFuture(schedule.isDueOnFollower());
    return isDue.thenCompose(
        due -> due ? search(waiting) : CompletableFuture.completedFuture(List.of()));
  }

  private CompletionStage<List<Payment>> search(Set<String> waiting) {
    schedule.searched();
    return payments
        .uncapturedAuthorizations(latestOrphanMs())
        .thenApply(
            lookup ->
                lookup.orElse(this::postpone).stream()
                    .flatMap(List::stream)
                    .filter(payment -> !waiting.contains(key(payment)))
                    .toList());
  }

  private void postpone(String reason) {
    log.warn("orphan-cleanup=postponed reason={}", reason);
    schedule.failed();
  }

  private long latestOrphanMs() {
    return wallClock.getAsLong() - minAge.toMillis();
  }

  /**
   * Whether a saga may still commit this authorization, or the cleanup has not had time to void it.
   * The cleanup gets two intervals: one to find it and one to void it. It searches at every
   * interval after whatever can leave an orphan.
   */
  public boolean isRecent(Payment payment) {
    return payment.createTimeMs() > latestOrphanMs() - 2 * timing.interval().toMillis();
  }

  @Override
  public String key(Payment payment) {
    return payment.paymentId();
  }

  /** Leaves the authorizations of other clusters, of pending sagas and of bookings alone. */
  @Override
  public CompletionStage<Boolean> complete(Payment payment) {
    var name = BookingName.parse(payment.bookingName()).filter(parsed -> payment.ownCluster());
    if (name.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    return sagas
        .isPending(name.get().bookingId())
        .thenCompose(
            pending ->
                pending
                    ? CompletableFuture.completedFuture(Optional.empty())
                    : findOrFence(name.get().eventId(), name.get().bookingId()))
        .thenCompose(
            booking ->
                booking.isEmpty() || isUsedBy(booking.get(), payment)
                    ? CompletableFuture.completedFuture(false)
                    : voidAuthorization(payment))
        .exceptionally(failure -> false);
  }

  private CompletionStage<Optional<BookingRecord>> findOrFence(String eventId, String bookingId) {
    return seats
        .groupOf(eventId)
        .read(view -> view.booking(eventId, bookingId), timeout)
        .thenCompose(
            known ->
                known.isPresent()
                    ? CompletableFuture.completedFuture(known)
                    : fence(eventId, bookingId));
  }

  /**
   * Returns the booking after the fence, which may be committed; empty if the outcome is unknown.
   */
  private CompletionStage<Optional<BookingRecord>> fence(String eventId, String bookingId) {
    var command =
        SeatCommand.newBuilder()
            .setFence(Fence.newBuilder().setEventId(eventId).setBookingId(bookingId))
            .build();
    return seats
        .propose("fence/" + bookingId, command, timeout)
        .thenApply(
            outcome ->
                outcome instanceof SeatOutcome.Applied applied
                    ? Optional.of(applied.done().getBooking())
                    : Optional.empty());
  }

  private CompletionStage<Boolean> voidAuthorization(Payment payment) {
    return payments
        .voidAuthorization(payment.paymentId(), payment.bookingId())
        .thenApply(
            outcome -> {
              boolean isVoided = outcome instanceof Settled;
              if (isVoided) {
                schedule.voided();
              } else {
                schedule.failed();
              }
              log.info(
                  "booking={} orphan-authorization={}",
                  payment.bookingName(),
                  isVoided ? "voided" : "open");
              return isVoided;
            });
  }

  static boolean isUsedBy(BookingRecord booking, Payment payment) {
    if (!booking.getPaymentId().equals(payment.paymentId())) {
      return false;
    }
    return switch (booking.getState()) {
      case STATE_COMMITTED, STATE_CONFIRMED -> true;
      case STATE_CANCELLED, STATE_FENCED, STATE_REJECTED, STATE_RELEASED, STATE_RESERVED ->
          booking.getVoidPending();
      case STATE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalStateException("booking " + booking.getBookingId() + " has no state");
    };
  }
}
