package dev.usher.journal;

import dev.usher.directory.AccountDirectoryClient;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.setup.Setup;

/**
 * Passes the {@link AccountDirectoryClient} to the persistence plugins of an actor system. Part of
 * the {@code ActorSystemSetup} that the system is created with. The directory must outlive the
 * system.
 */
public final class JournalSetup extends Setup {
  private final AccountDirectoryClient directory;

  public JournalSetup(AccountDirectoryClient directory) {
    this.directory = directory;
  }

  static AccountDirectoryClient directoryOf(ActorSystem system) {
    return system
        .settings()
        .setup()
        .get(JournalSetup.class)
        .orElseThrow(
            () ->
                new IllegalStateException(
                    "usher.journal needs a JournalSetup in the ActorSystemSetup of "
                        + system.name()))
        .directory;
  }
}
