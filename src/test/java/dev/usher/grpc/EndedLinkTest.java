package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.Message;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.CancelBookingRequest;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.auth.TestPrincipal;
import dev.usher.auth.audit.AuditLog;
import dev.usher.auth.audit.AuditLogs;
import dev.usher.error.ErrorReason;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.grpc.javadsl.MetadataBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A booking's link is ended while a call with it runs. */
class EndedLinkTest {
  private static final String BOOKING = "events/show/bookings/b1";

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT = ActorTestKit.create();

  @AutoClose private final AuditLogs audit;
  private volatile boolean isEnded;

  EndedLinkTest(@TempDir Path directory) throws IOException {
    audit =
        AuditLogs.open(
            directory, new AuditLog.Limits(128 << 20, Duration.ZERO), InstantSource.system());
  }

  @Test
  void aReadShowsNothing() {
    assertThat(errorOf(GetBookingRequest.newBuilder().setName(BOOKING).build()))
        .isEqualTo(ErrorReason.LINK_INVALID);
  }

  @Test
  void aChangeThatWasMadeIsNotCalledRefused() {
    assertThat(errorOf(CancelBookingRequest.newBuilder().setName(BOOKING).build()))
        .isEqualTo(ErrorReason.OUTCOME_UNKNOWN);
  }

  private ErrorReason errorOf(Message request) {
    var authorizer =
        TestCalls.authorizer(KIT.system(), audit, (call, token, name) -> checkLink(call));
    var answer =
        authorizer.unary(
            request,
            new MetadataBuilder().addText(CallAuthorizer.LINK_HEADER, "token").build(),
            call -> {
              isEnded = true;
              return CompletableFuture.completedStage(Booking.getDefaultInstance());
            });
    var failure = catchThrowable(() -> answer.toCompletableFuture().join());
    return ((ApiErrors.CallException) ExceptionMapper.unwrap(failure)).reason();
  }

  private CompletionStage<CallContext> checkLink(CallContext call) {
    return isEnded
        ? CompletableFuture.failedStage(ApiErrors.of(ErrorReason.LINK_INVALID, "It has ended."))
        : CompletableFuture.completedStage(
            call.withCaller(TestPrincipal.customer("ann"), Optional.empty()));
  }
}
