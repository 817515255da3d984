package dev.usher.ticket;

import java.time.Duration;

/** Shared by nodes, which send the default, and the command line, which may meet an older node. */
public final class EventLength {
  /** Of an event that states none. It decides which overlaps the command line warns scripts of. */
  public static final Duration DEFAULT = Duration.ofHours(2);

  private EventLength() {}
}
