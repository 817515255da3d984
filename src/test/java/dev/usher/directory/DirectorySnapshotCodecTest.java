package dev.usher.directory;

import static dev.usher.directory.AccountDirectoryStateFixture.card;
import static dev.usher.directory.AccountDirectoryStateFixture.delete;
import static dev.usher.directory.AccountDirectoryStateFixture.disabled;
import static dev.usher.directory.AccountDirectoryStateFixture.erase;
import static dev.usher.directory.AccountDirectoryStateFixture.password;
import static dev.usher.directory.AccountDirectoryStateFixture.remove;
import static dev.usher.directory.AccountDirectoryStateFixture.renew;
import static dev.usher.directory.AccountDirectoryStateFixture.roles;
import static dev.usher.directory.AccountDirectoryStateFixture.rotatedKey;
import static dev.usher.directory.AccountDirectoryStateFixture.session;
import static dev.usher.directory.AccountDirectoryStateFixture.ticketKey;
import static dev.usher.directory.AccountDirectoryStateFixture.token;
import static dev.usher.directory.AccountDirectoryStateFixture.totp;
import static dev.usher.directory.AccountDirectoryStateFixture.user;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.directory.proto.AppendEvents;
import dev.usher.directory.proto.DeleteEvents;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.directory.proto.EventRange;
import dev.usher.directory.proto.JournalEvent;
import dev.usher.directory.proto.JournalSnapshot;
import dev.usher.directory.proto.SaveSnapshot;
import dev.usher.raft.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

/** A model restored from a snapshot behaves like the original. */
class DirectorySnapshotCodecTest {
  @Property(tries = 100)
  void aRestoredDirectoryIsTheSameAndStaysTheSame(@ForAll long seed) {
    var directory = new AccountDirectoryStateFixture();
    var random = new Random(seed);
    for (int i = 0; i < 60; i++) {
      act(directory, random.nextInt(1000), i);
    }
    var restored = AccountDirectoryStateFixture.restored(directory.model.snapshot(), directory);
    assertThat(restored.model.digest()).isEqualTo(directory.model.digest());

    for (int i = 60; i < 120; i++) {
      int choice = random.nextInt(1000);
      act(directory, choice, i);
      act(restored, choice, i);
      assertThat(restored.model.digest()).isEqualTo(directory.model.digest());
      assertThat(restored.model.nextDeadlineMs()).isEqualTo(directory.model.nextDeadlineMs());
    }
    assertThat(drain(restored)).isEqualTo(drain(directory));
  }

  @Test
  void theOldestSessionIsStillTheOldest() {
    var directory = new AccountDirectoryStateFixture();
    for (int i = 0; i < AccountDirectoryLimits.MAX_SESSIONS_PER_USER; i++) {
      // The ids are in reverse order of creation.
      directory.done(session("s" + (999 - i), "ann", i));
    }
    var restored = AccountDirectoryStateFixture.restored(directory.model.snapshot(), directory);

    restored.done(session("one-more", "ann", 1000));

    assertThat(restored.view().session(token(0))).isEmpty();
    assertThat(restored.view().session(token(1))).isPresent();
  }

  @Test
  void anInvalidPieceIsRefused() {
    var invalid = List.of(Bytes.wrap(new byte[] {(byte) 0xff, 1})).iterator();

    assertThatThrownBy(() -> new AccountDirectoryState().restore(invalid))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("not a piece");
  }

  private static void act(AccountDirectoryStateFixture directory, int choice, int i) {
    int who = choice % 7;
    switch (choice % 17) {
      case 0 -> propose(directory, user("u" + who, "u" + who + "@example.org"));
      case 1 -> {
        var session = session("s" + i, who < 3 ? "ann" : "u" + who, i);
        session.getCreateSessionBuilder().setIdleLifetimeMillis(choice % 3 * 1_000_000L);
        propose(directory, session);
      }
      case 2 -> propose(directory, delete("s" + choice % 60, "ann"));
      case 3 -> propose(directory, card("c" + choice / 10 % 8, "ann", "4242"));
      case 4 -> directory.fail(1 + who);
      case 5 -> propose(directory, append("actor-" + who, i, choice % 2 == 0 ? 0 : choice * 1000L));
      case 6 -> propose(directory, deleteEvents("actor-" + who, choice % 60));
      case 7 -> propose(directory, save("actor-" + who, i));
      case 8 -> propose(directory, remove("c" + choice / 10 % 8, "ann"));
      case 9 -> propose(directory, password("ann", "hash" + i, "s" + choice % 60));
      case 10 -> propose(directory, disabled("u" + who, choice % 2 == 0));
      case 11 ->
          propose(directory, roles("u" + who, "CUSTOMER", choice % 2 == 0 ? "GATE" : "OPERATOR"));
      case 12 -> propose(directory, erase("u" + who));
      case 13 -> propose(directory, renew("s" + choice % 60, "s" + i % 60));
      case 14 -> propose(directory, totp("u" + who, choice % 3, i));
      case 15 ->
          propose(
              directory,
              choice % 2 == 0
                  ? ticketKey(who)
                  : rotatedKey(i, who == 0 ? 0 : directory.timeMs() + choice * 100_000L));
      default -> directory.advanceTime(Duration.ofMinutes(choice));
    }
  }

  private static DirectoryCommand.Builder append(String id, int number, long expireAfterMs) {
    return DirectoryCommand.newBuilder()
        .setAppendEvents(
            AppendEvents.newBuilder()
                .setPersistenceId(id)
                .addEvents(JournalEvent.newBuilder().setSequenceNumber(number).addTags("t"))
                .setExpireAfterMillis(expireAfterMs));
  }

  private static DirectoryCommand.Builder deleteEvents(String id, int to) {
    return DirectoryCommand.newBuilder()
        .setDeleteEvents(
            DeleteEvents.newBuilder()
                .addRanges(
                    EventRange.newBuilder()
                        .setPersistenceId(id)
                        .setToSequenceNumber(to)
                        .setShortLived(to % 2 == 0)));
  }

  private static DirectoryCommand.Builder save(String id, int number) {
    return DirectoryCommand.newBuilder()
        .setSaveSnapshot(
            SaveSnapshot.newBuilder()
                .setPersistenceId(id)
                .setSnapshot(JournalSnapshot.newBuilder().setSequenceNumber(number)));
  }

  private static void propose(
      AccountDirectoryStateFixture directory, DirectoryCommand.Builder command) {
    directory.raw(Bytes.wrap(command.build().toByteArray()));
  }

  private static List<Bytes> drain(AccountDirectoryStateFixture directory) {
    List<Bytes> drained = new ArrayList<>();
    directory.model.snapshot().forEachRemaining(drained::add);
    return drained;
  }
}
