package dev.usher.booking;

import com.google.protobuf.ByteString;
import dev.usher.booking.BookingSaga.SagaSettings;
import dev.usher.booking.SagaStore.SavedSaga;
import dev.usher.booking.audit.BookingInvariantChecker;
import dev.usher.booking.recovery.OrphanAuthorizationCleanup;
import dev.usher.booking.recovery.RecoveryTask;
import dev.usher.booking.recovery.SettlementRecovery;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryOutcome;
import dev.usher.directory.AccountDirectoryState;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.proto.AppendEvents;
import dev.usher.directory.proto.DeleteEvents;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.EventRange;
import dev.usher.directory.proto.JournalEvent;
import dev.usher.directory.proto.JournalValue;
import dev.usher.payment.DeclineLimiter;
import dev.usher.raft.Bytes;
import dev.usher.raft.GroupId;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.retry.Backoff;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroupView.SeatState;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.CreateHold;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The booking system in a simulation: the state machines, saga steps and settlements are real;
 * network and time are simulated.
 */
final class SimulatedBookingSystem {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration ORPHAN_AGE = Duration.ofSeconds(60);

  private record Recovered(Optional<SavedSaga> saga, long lastSequenceNumber) {}

  final SimulatedClock clock;
  final LocalReplica<SeatGroupView> seatLog =
      new LocalReplica<>(new GroupId("seats-0"), new SeatGroupState());
  final LocalReplica<AccountDirectoryView> directoryLog =
      new LocalReplica<>(new GroupId("system"), new AccountDirectoryState());
  final SimulatedReplica<SeatGroupView> seatReplica;
  final SimulatedReplica<AccountDirectoryView> directoryReplica;
  final FakePaymentProvider fakeProvider;
  final SeatGroups seats;
  final SimulatedPaymentClient payments;
  final SagaStore store = new SimulatedJournal();
  final SagaFlow flow;
  private final AccountDirectoryClient directory;
  private final PendingSagaReader pendingSagas;
  // The journal holds indexes into this list.
  private final List<SavedSaga> events = new ArrayList<>();

  SimulatedBookingSystem(long seed) {
    clock = new SimulatedClock(new SplittableRandom(seed), LocalReplica.START_MS);
    seatReplica = new SimulatedReplica<>(seatLog, clock, SeatGroupState::new);
    directoryReplica = new SimulatedReplica<>(directoryLog, clock, AccountDirectoryState::new);
    directory = new AccountDirectoryClient(directoryReplica);
    seats = new SeatGroups(List.of(seatReplica));
    fakeProvider = new FakePaymentProvider(() -> 0, clock::nowMs);
    payments = new SimulatedPaymentClient(fakeProvider, clock);
    var backend = new BookingDependencies(seats, directory, payments, TIMEOUT);
    var settlements = new PendingSettlementExecutor(backend);
    flow =
        new SagaFlow(
            backend,
            settlements,
            store,
            new DeclineLimiter(clock::nowMs),
            SagaSettings.DEFAULT,
            clock::nowMs);
    pendingSagas = new PendingSagaReader(directory, TIMEOUT);
    BookingTestData.openSale(new SeatGroups(List.of(seatLog)), BookingTestData.EVENT);
    for (var name : List.of("ann", "bob")) {
      BookingTestData.user(new AccountDirectoryClient(directoryLog), name);
      BookingTestData.card(new AccountDirectoryClient(directoryLog), name, "pm-" + name);
    }
    for (var card :
        List.of(FakePaymentProvider.DECLINED_CARD, FakePaymentProvider.THREE_D_SECURE_CARD)) {
      BookingTestData.card(new AccountDirectoryClient(directoryLog), "ann", card);
    }
    clock.every(Duration.ofSeconds(1), () -> seatLog.setTime(clock.nowMs()));
    recover(new SettlementRecovery(seats, settlements, every(Duration.ofSeconds(2))));
    recover(
        new OrphanAuthorizationCleanup(
            backend, pendingSagas, every(Duration.ofSeconds(10)), ORPHAN_AGE, clock::nowMs));
  }

  private static RecoveryTask.Timing every(Duration interval) {
    return new RecoveryTask.Timing(interval, Duration.ZERO, new Backoff(interval, interval), 100);
  }

  /** A hold of seat a-1. */
  void hold(String name, String holdId, Duration ttl) {
    var hold =
        CreateHold.newBuilder()
            .setEventId(BookingTestData.EVENT)
            .setHoldId(holdId)
            .setUserId(name)
            .addSeatIds("a-1")
            .setTtlMillis(ttl.toMillis());
    BookingTestData.propose(
        new SeatGroups(List.of(seatLog)),
        "hold/" + holdId,
        SeatCommand.newBuilder().setCreateHold(hold).build());
  }

  /** Does what the recovery actor does. */
  private <T> void recover(RecoveryTask<T> task) {
    var inFlight = new HashSet<String>();
    clock.every(
        task.timing().interval(),
        () ->
            task.find(Set.of())
                .thenAccept(
                    items ->
                        items.stream()
                            .filter(item -> inFlight.add(task.key(item)))
                            .forEach(
                                item ->
                                    task.complete(item)
                                        .whenComplete(
                                            (done, failure) -> inFlight.remove(task.key(item))))));
  }

  List<String> pendingBookingIds() {
    return pendingSagas.list(100).toCompletableFuture().join().stream()
        .map(PendingSagaReader.PendingSaga::bookingId)
        .toList();
  }

  /** Does what {@link PersistentSaga} does, with the state machine of the real journal. */
  private final class SimulatedJournal implements SagaStore {
    @Override
    public CompletionStage<SavedSaga> save(SavedSaga saga) {
      return save(saga, false);
    }

    private CompletionStage<SavedSaga> save(SavedSaga saga, boolean caughtUp) {
      var bookingId = saga.intent().bookingId();
      return recover(bookingId, caughtUp)
          .thenCompose(
              known ->
                  known.saga().isPresent() && !saga.addsTo(known.saga().get())
                      ? CompletableFuture.completedFuture(known.saga().get())
                      : persist(bookingId, known.lastSequenceNumber() + 1, saga)
                          .thenCompose(
                              outcome ->
                                  switch (outcome) {
                                    case AccountDirectoryOutcome.Applied applied ->
                                        CompletableFuture.completedFuture(saga);
                                    case AccountDirectoryOutcome.Refused conflict when !caughtUp ->
                                        save(saga, true);
                                    case AccountDirectoryOutcome other ->
                                        CompletableFuture.failedFuture(
                                            new IllegalStateException(other.toString()));
                                  }));
    }

    @Override
    public CompletionStage<Optional<SavedSaga>> load(String bookingId) {
      return recover(bookingId, false).thenApply(Recovered::saga);
    }

    /**
     * Recovers a saga from a copy of the journal that may lag behind.
     *
     * @param caughtUp whether the copy is up to date, as after a write that was refused
     */
    private CompletionStage<Recovered> recover(String bookingId, boolean caughtUp) {
      Function<AccountDirectoryView, Recovered> query =
          view -> {
            var id = PendingSagaReader.PERSISTENCE_ID_PREFIX + bookingId;
            return new Recovered(
                view.journal().events(id, 1, Long.MAX_VALUE, 9, 1 << 20).stream()
                    .map(
                        event ->
                            events.get(
                                event.getPayload().getData().asReadOnlyByteBuffer().getInt()))
                    .reduce((before, last) -> last),
                view.journal().highestSequenceNumber(id));
          };
      return caughtUp ? directory.read(query, TIMEOUT) : directoryReplica.readStale(query);
    }

    private CompletionStage<AccountDirectoryOutcome> persist(
        String bookingId, long sequenceNumber, SavedSaga saga) {
      events.add(saga);
      var index = ByteBuffer.allocate(4).putInt(0, events.size() - 1);
      var append =
          AppendEvents.newBuilder()
              .setPersistenceId(PendingSagaReader.PERSISTENCE_ID_PREFIX + bookingId)
              .setExpireAfterMillis(saga.declined() ? 86_400_000 : 0)
              .addEvents(
                  JournalEvent.newBuilder()
                      .setSequenceNumber(sequenceNumber)
                      .addAllTags(
                          saga.declined()
                              ? List.of()
                              : List.of(PendingSagaReader.homeTag(BookingFixture.NODE_ID)))
                      .setPayload(JournalValue.newBuilder().setData(ByteString.copyFrom(index))));
      return directory.propose(
          "", Bytes.EMPTY, DirectoryCommand.newBuilder().setAppendEvents(append).build(), TIMEOUT);
    }

    @Override
    public void delete(String bookingId) {
      var range =
          EventRange.newBuilder()
              .setPersistenceId(PendingSagaReader.PERSISTENCE_ID_PREFIX + bookingId)
              .setToSequenceNumber(Long.MAX_VALUE);
      directory.propose(
          "",
          Bytes.EMPTY,
          DirectoryCommand.newBuilder()
              .setDeleteEvents(DeleteEvents.newBuilder().addRanges(range))
              .build(),
          TIMEOUT);
    }
  }

  BookingInvariantChecker.Report audit() {
    var booked = new HashSet<String>();
    seatLog
        .readStale(view -> view.seats(BookingTestData.EVENT))
        .toCompletableFuture()
        .join()
        .stream()
        .filter(seat -> seat.state() == SeatState.BOOKED)
        .forEach(
            seat ->
                booked.add(BookingInvariantChecker.seatName(BookingTestData.EVENT, seat.seatId())));
    return BookingInvariantChecker.check(
        new BookingInvariantChecker.AuditInput(
            fakeProvider.payments(),
            Set.copyOf(pendingBookingIds()),
            seatLog
                .readStale(view -> view.bookingsAfter("", "", 1000))
                .toCompletableFuture()
                .join(),
            booked,
            0));
  }
}
