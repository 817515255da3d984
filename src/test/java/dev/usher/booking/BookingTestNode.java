package dev.usher.booking;

import dev.usher.auth.TestPrincipal;
import dev.usher.booking.recovery.SagaRecovery;
import dev.usher.raft.NodeId;
import dev.usher.seats.proto.BookingRecord;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;

/** A node with its {@link BookingSaga}s, and one shard with its {@link PersistentSaga}s. */
public final class BookingTestNode implements BookingCoordinator {
  private final BookingFixture fixture;
  private final LocalSagaStore shard;
  final SagaFlow flow;
  private final List<ActorRef<BookingSaga.Command>> sagas = new CopyOnWriteArrayList<>();
  private final SagaBookingCoordinator bookings;

  BookingTestNode(BookingFixture fixture) {
    this(fixture, Integer.MAX_VALUE);
  }

  BookingTestNode(BookingFixture fixture, int maxSagas) {
    this.fixture = fixture;
    this.shard = new LocalSagaStore(fixture.sagaKit);
    this.flow = fixture.flow(shard);
    this.bookings =
        new SagaBookingCoordinator(
            this::spawn,
            fixture.kit.scheduler(),
            flow,
            fixture.seats,
            fixture.settlements,
            maxSagas);
  }

  private ActorRef<BookingSaga.Command> spawn(Behavior<BookingSaga.Command> behavior) {
    var saga = fixture.kit.spawn(behavior);
    sagas.add(saga);
    return saga;
  }

  /** Runs before each step of that kind. */
  void before(SagaStep.StepKind kind, Runnable action) {
    flow.setListener(
        new SagaStep.Listener() {
          @Override
          public void before(SagaStep step) {
            if (step.kind() == kind) {
              action.run();
            }
          }
        });
  }

  /** Stops all sagas at once. */
  void crash() {
    sagas.forEach(fixture.kit::stop);
    shard.crash();
  }

  /** The bookings that this node has to continue, if it has this name. */
  List<String> interruptedSagas(String self, String... liveNodes) {
    var live = Stream.of(liveNodes).map(NodeId::new).collect(Collectors.toSet());
    var recovery =
        new SagaRecovery(fixture.pendingSagas, shard, bookings, new NodeId(self), () -> live);
    return BookingFixture.await(recovery.find(Set.of())).stream().map(recovery::key).toList();
  }

  /** As {@code SagaRecovery} does. */
  void resume(String bookingId) {
    BookingFixture.await(shard.load(bookingId))
        .filter(saga -> !saga.declined())
        .ifPresent(saga -> bookings.resume(saga.intent()));
  }

  boolean isRunning(String bookingId) {
    return bookings.isRunning(bookingId);
  }

  /** As the provider's webhook does. */
  void paymentChanged(String bookingId) {
    bookings.paymentChanged(bookingId);
  }

  /** Commits one seat with a payment, as a saga does. */
  public void commit(BookingTerms order, String paymentId) {
    BookingFixture.await(
        flow.commitSeats(
            new BookingTerms.BookingIntent(
                    order, new BookingTerms.Price(BookingFixture.PRICE, "EUR"))
                .withPayment(paymentId, "")));
  }

  @Override
  public CompletionStage<Result> book(BookingRequest request, Duration timeout) {
    return bookings.book(request, timeout, BookingFixture.TIMEOUT.multipliedBy(2));
  }

  public Result book(BookingRequest request) {
    return BookingFixture.await(book(request, BookingFixture.TIMEOUT));
  }

  List<Result> bookAll(List<BookingRequest> requests) {
    var results =
        requests.stream()
            .map(request -> book(request, BookingFixture.TIMEOUT).toCompletableFuture())
            .toList();
    BookingFixture.await(CompletableFuture.allOf(results.toArray(CompletableFuture[]::new)));
    return results.stream().map(CompletableFuture::join).toList();
  }

  @Override
  public CompletionStage<Result> cancel(CancellationRequest request, Duration timeout) {
    return bookings.cancel(request, timeout);
  }

  @Override
  public CompletionStage<BookingRecord> refund(BookingRecord booking) {
    return bookings.refund(booking);
  }

  public Result cancel(String name, String requestId) {
    return BookingFixture.await(
        cancel(
            new CancellationRequest(
                TestPrincipal.customer(name),
                "cancel-1",
                BookingFixture.EVENT,
                ResourceIds.bookingId(name, requestId)),
            BookingFixture.TIMEOUT));
  }
}
