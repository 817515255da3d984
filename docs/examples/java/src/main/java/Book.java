import static dev.usher.api.booking.v1.Booking.State.STATE_CANCELLED;
import static dev.usher.api.booking.v1.Booking.State.STATE_CONFIRMED;
import static dev.usher.api.booking.v1.Booking.State.STATE_PAYMENT_FAILED;
import static io.grpc.Status.Code.DEADLINE_EXCEEDED;
import static io.grpc.Status.Code.UNAVAILABLE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.rpc.ErrorInfo;
import com.google.rpc.RetryInfo;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.BookingServiceGrpc;
import dev.usher.api.booking.v1.BookingServiceGrpc.BookingServiceBlockingStub;
import dev.usher.api.booking.v1.CreateBookingRequest;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import java.util.Scanner;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Books a seat for each line of input: REQUEST_ID EVENT SEAT CARD. */
public final class Book {
  public static void main(String[] args) throws Exception {
    var env = System.getenv();
    var channel =
        Channels.open(
            env.get("USHER_TARGET"), env.getOrDefault("USHER_CA", ""), env.get("USHER_TOKEN"));
    try (var input = new Scanner(System.in, UTF_8)) {
      while (input.hasNext()) {
        var requestId = input.next();
        var event = "events/" + input.next();
        var request =
            CreateBookingRequest.newBuilder()
                .setParent(event)
                .setBooking(Booking.newBuilder().addSeats(event + "/seats/" + input.next()))
                .setProviderPaymentMethod(input.next())
                .setRequestId(requestId);
        System.out.println(book(BookingServiceGrpc.newBlockingStub(channel), request.build()));
      }
    } finally {
      channel.shutdownNow();
    }
  }

  /** Repeats the same request until it has an outcome, with pauses that grow. */
  static String book(BookingServiceBlockingStub bookings, CreateBookingRequest request)
      throws InterruptedException, InvalidProtocolBufferException {
    for (long seconds = 1; ; seconds = Math.min(2 * seconds, 16)) {
      try {
        var booking = bookings.withDeadlineAfter(10, SECONDS).createBooking(request);
        var state = booking.getState();
        if (Set.of(STATE_CONFIRMED, STATE_CANCELLED, STATE_PAYMENT_FAILED).contains(state)) {
          return state + " " + booking.getName();
        }
      } catch (StatusRuntimeException error) {
        var info = detail(error, ErrorInfo.getDefaultInstance());
        if (info.getMetadataOrDefault("final", "").equals("true")) {
          return "REFUSED " + info.getReason();
        }
        if (!Set.of(UNAVAILABLE, DEADLINE_EXCEEDED).contains(error.getStatus().getCode())
            && !Set.of("", "OVERLOADED", "RATE_LIMITED").contains(info.getReason())) {
          throw error; // An earlier attempt may still book, so keep the request id.
        }
        System.err.println("Repeating after " + error.getMessage());
        var named = detail(error, RetryInfo.getDefaultInstance()).getRetryDelay();
        seconds = Math.max(seconds, named.getSeconds());
      }
      Thread.sleep(seconds * ThreadLocalRandom.current().nextLong(1_000, 1_500));
    }
  }

  /**
   * Returns the empty message if the error does not come from Usher, as when a connection breaks.
   */
  static <T extends Message> T detail(StatusRuntimeException error, T empty)
      throws InvalidProtocolBufferException {
    var status = StatusProto.fromStatusAndTrailers(error.getStatus(), error.getTrailers());
    for (var detail : status.getDetailsList()) {
      if (detail.isSameTypeAs(empty)) {
        return detail.unpackSameTypeAs(empty);
      }
    }
    return empty;
  }
}
