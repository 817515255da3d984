package dev.usher.chat;

import dev.usher.auth.TestPrincipal;
import dev.usher.chat.conversation.DialogueAction;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** What the assistant does once it has understood a message, for tests of other packages. */
public final class TestAssistant {
  /** Never executed. */
  private static final DialogueAction NEXT =
      new DialogueAction.ReadSeats("", seats -> TestAssistant.NEXT);

  private TestAssistant() {}

  /** Returns the reason of the refusal; empty if the seats are held. */
  public static String hold(
      ActionExecutor executor, String userId, String eventId, List<String> seatIds) {
    var turn =
        new ChatClient.Turn(
            TestPrincipal.customer(userId),
            "c1",
            "",
            "",
            "",
            "r1",
            "",
            false,
            false,
            null,
            null,
            false,
            null,
            null);
    var reason = new CompletableFuture<String>();
    var hold =
        new DialogueAction.Hold(
            UUID.randomUUID().toString(),
            eventId,
            new DialogueAction.SeatRequest.Named(seatIds),
            List.of(),
            "",
            result -> {
              reason.complete(
                  result instanceof DialogueAction.HoldFailed failed ? failed.reason() : "");
              return NEXT;
            });
    return executor
        .execute(hold, turn, 0, Duration.ofSeconds(10))
        .thenApply(Supplier::get)
        .thenCompose(next -> reason)
        .toCompletableFuture()
        .join();
  }
}
