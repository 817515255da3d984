package dev.usher.journal;

import com.typesafe.config.ConfigFactory;
import dev.usher.directory.AccountDirectoryClient;
import java.time.Duration;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.SnapshotSelectionCriteria;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.apache.pekko.persistence.typed.javadsl.Recovery;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Recovery from the local replica ({@code local-recovery}) on a node that lags behind. */
class LocalRecoveryTest {
  private static final JournalFixture store = new JournalFixture();
  private static final LaggingDirectoryReplica replica = new LaggingDirectoryReplica(store.replica);
  private static final ActorTestKit elsewhere = ActorTestKit.create(store.system("elsewhere"));
  private static final ActorTestKit here =
      ActorTestKit.create(
          JournalFixture.system(
              "here",
              ConfigFactory.parseString("usher.journal.local-recovery = [\"local|\"]")
                  .withFallback(JournalFixture.CONFIG),
              new AccountDirectoryClient(replica)));

  @BeforeEach
  void startLagging() {
    replica.startLagging();
  }

  @AfterAll
  static void shutdown() {
    elsewhere.shutdownTestKit();
    here.shutdownTestKit();
  }

  @Test
  void anActorWithLocalRecoveryStartsFromTheLocalReplica() {
    write(elsewhere, "local|a", "theirs");

    recover(here, "local|a").expectMessage("read ");
  }

  @Test
  void otherActorsRecoverAllAcknowledgedEvents() {
    write(elsewhere, "other|a", "theirs");

    recover(here, "other|a").expectMessage("read theirs");
  }

  @Test
  void aWriteOnAnOutdatedStateIsRefusedAndTheActorRecoversAgain() {
    write(elsewhere, "local|b", "theirs");

    var probe = here.<String>createTestProbe();
    var actor = here.spawn(new TextActor("local|b", probe.ref()));
    probe.expectMessage("read ");
    actor.tell("mine");

    probe.expectMessage("read theirs");
    actor.tell(", then mine");
    probe.expectMessage("wrote , then mine");
    recover(elsewhere, "local|b").expectMessage("read theirs, then mine");
  }

  private static void write(ActorTestKit kit, String id, String text) {
    var probe = kit.<String>createTestProbe();
    var actor = kit.spawn(new TextActor(id, probe.ref()));
    probe.expectMessage("read ");
    actor.tell(text);
    probe.expectMessage("wrote " + text);
    kit.stop(actor);
  }

  private static TestProbe<String> recover(ActorTestKit kit, String id) {
    var probe = kit.<String>createTestProbe();
    kit.spawn(new TextActor(id, probe.ref()));
    return probe;
  }

  /** Reports what it recovered and what it wrote. Has no snapshots. */
  private static final class TextActor extends EventSourcedBehavior<String, String, String> {
    private final ActorRef<String> probe;

    TextActor(String id, ActorRef<String> probe) {
      super(
          PersistenceId.ofUniqueId(id),
          SupervisorStrategy.restartWithBackoff(Duration.ofMillis(1), Duration.ofMillis(1), 0));
      this.probe = probe;
    }

    @Override
    public Recovery recovery() {
      return Recovery.withSnapshotSelectionCriteria(SnapshotSelectionCriteria.none());
    }

    @Override
    public String emptyState() {
      return "";
    }

    @Override
    public CommandHandler<String, String, String> commandHandler() {
      return (state, text) ->
          Effect().persist(text).thenRun(written -> probe.tell("wrote " + text));
    }

    @Override
    public EventHandler<String, String> eventHandler() {
      return (state, text) -> state + text;
    }

    @Override
    public SignalHandler<String> signalHandler() {
      return newSignalHandlerBuilder()
          .onSignal(RecoveryCompleted.instance(), state -> probe.tell("read " + state))
          .build();
    }
  }
}
