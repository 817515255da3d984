package dev.usher.booking.recovery;

import dev.usher.environment.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.ActorRef;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class RecoveryActorTest {
  private static final Duration NEVER = Duration.ofDays(1);

  @AutoClose("shutdownTestKit")
  private final ActorTestKit kit = ActorTestKit.create();

  @Test
  void anItemThatMakesItsTaskThrowHoldsUpNoOtherItem() {
    var completed = kit.<String>createTestProbe();
    var task = new ThrowsAtFirstItem(completed.ref());
    var actor = kit.spawn(RecoveryActor.create(List.of(task), () -> false, () -> 0));

    actor.tell(new RecoveryActor.Check(task));

    completed.expectMessage("good");
  }

  private record ThrowsAtFirstItem(ActorRef<String> completed) implements RecoveryTask<String> {
    @Override
    public Timing timing() {
      return new Timing(NEVER, Duration.ZERO, new Backoff(NEVER, NEVER), 1);
    }

    @Override
    public CompletionStage<List<String>> find(Set<String> waiting) {
      return CompletableFuture.completedFuture(List.of("bad", "good"));
    }

    @Override
    public String key(String item) {
      return item;
    }

    @Override
    public CompletionStage<Boolean> complete(String item) {
      if (item.equals("bad")) {
        throw new IllegalArgumentException("a malformed item");
      }
      completed.tell(item);
      return CompletableFuture.completedFuture(true);
    }
  }
}
