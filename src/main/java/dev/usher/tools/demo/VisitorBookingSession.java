package dev.usher.tools.demo;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.DeleteHoldRequest;
import dev.usher.api.booking.v1.Hold;
import dev.usher.cli.client.CallFailedException;
import dev.usher.cli.client.TestCard;
import dev.usher.cli.client.UsherClient;
import dev.usher.tools.scenario.Buyer;
import io.grpc.Status;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The user of the page, who holds and books seats with a prepared account and test card.
 * Thread-safe.
 */
final class VisitorBookingSession {
  private final LiveSeats hall;
  private final UsherClient anonymous;
  private final BuyerRequestTracker record;
  private final ReentrantLock lock = new ReentrantLock();

  /** Indexes of the booked seats. */
  private final List<Integer> tickets = new CopyOnWriteArrayList<>();

  private @Nullable Buyer buyer;
  private volatile @Nullable Hold hold;

  /**
   * The visitor's seats, as indexes in the seating plan.
   *
   * @param held -1 without a hold
   * @param heldUntil end of the hold by the cluster's clock, in milliseconds since 1970
   */
  record View(int held, String label, long heldUntil, List<Integer> tickets) {}

  /**
   * The response shown to the visitor.
   *
   * @param waitMillis time until the answer
   */
  record Reply(boolean done, String message, long waitMillis) {}

  VisitorBookingSession(LiveSeats hall, UsherClient anonymous, BuyerRequestTracker record) {
    this.hall = hall;
    this.anonymous = anonymous;
    this.record = record;
  }

  View view() {
    var held = hold;
    int seat = held == null ? -1 : hall.index(held.getSeats(0));
    return new View(
        seat,
        seat < 0 ? "" : hall.label(seat),
        held == null ? 0 : Timestamps.toMillis(held.getExpireTime()),
        List.copyOf(tickets));
  }

  /** Holds a free seat, instead of an earlier one. Without a seat, the best free one. */
  Reply hold(Optional<Integer> wanted) {
    lock.lock();
    try {
      long begin = System.nanoTime();
      try {
        if (wanted.filter(seat -> seat < 0 || seat >= hall.size()).isPresent()) {
          return new Reply(false, "There is no such free seat.", 0);
        }
        var earlier = hold;
        hold =
            wanted.isPresent()
                ? buyer().hold(hall.event(), hall.name(wanted.get()))
                : buyer().holdBest(hall.event());
        if (earlier != null) {
          release(earlier);
        }
        return reply(true, "", begin);
      } catch (CallFailedException e) {
        return reply(false, String.valueOf(e.getMessage()), begin);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Releases the held seat. */
  Reply release() {
    lock.lock();
    try {
      long begin = System.nanoTime();
      var held = hold;
      if (held != null) {
        try {
          release(held);
        } catch (CallFailedException e) {
          return reply(false, String.valueOf(e.getMessage()), begin);
        }
        hold = null;
      }
      return reply(true, "", begin);
    } finally {
      lock.unlock();
    }
  }

  private void release(Hold held) {
    var request =
        DeleteHoldRequest.newBuilder()
            .setName(held.getName())
            .setRequestId(UUID.randomUUID().toString())
            .build();
    try {
      buyer().client().call(BookingServiceGrpc.getDeleteHoldMethod(), request);
    } catch (CallFailedException e) {
      if (e.code() != Status.Code.NOT_FOUND) { // it has expired
        throw e;
      }
    }
  }

  /** Books the held seat. */
  Reply book() {
    lock.lock();
    try {
      var held = hold;
      if (held == null) {
        return new Reply(false, "Choose a seat first.", 0);
      }
      String seat = held.getSeats(0);
      var answer = record.book(seat, () -> buyer().bookHold(held));
      if (answer.booking().isPresent() || answer.refused()) {
        hold = null;
      }
      if (answer.booking().isEmpty()) {
        return new Reply(false, answer.message(), answer.waitMillis());
      }
      tickets.add(hall.index(seat));
      return new Reply(true, hall.label(hall.index(seat)) + " is yours.", answer.waitMillis());
    } finally {
      lock.unlock();
    }
  }

  /** The account is created when it is first needed. */
  private Buyer buyer() {
    if (buyer == null) {
      String email = "visitor-%s@example.com".formatted(UUID.randomUUID());
      buyer = Buyer.create(anonymous, email, "Visitor", TestCard.OK.card());
    }
    return requireNonNull(buyer);
  }

  private static Reply reply(boolean done, String message, long begin) {
    return new Reply(done, message, (System.nanoTime() - begin) / 1_000_000);
  }
}
