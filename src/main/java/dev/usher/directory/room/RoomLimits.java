package dev.usher.directory.room;

import java.time.Duration;

/** Limits and times of waiting rooms. */
public final class RoomLimits {
  /** Including those that have ended. */
  public static final int MAX_ROOMS = 10;

  /** Of one room, with latecomers. */
  public static final int MAX_ENTRIES = 1_000_000;

  /** Before {@code ClusterFeature.LARGE_CROWDS}. */
  public static final int EARLIER_MAX_ENTRIES = 100_000;

  public static final int MAX_EVENTS = 100;

  /** Entrants in one command. */
  public static final int MAX_ENTRANTS = 500;

  public static final Duration TURN = Duration.ofMinutes(10);

  /** Admissions of one room whose turns are running. The leader makes one a second. */
  static final int MAX_ADMISSIONS = 1_200;

  /** How long a report of busy payments lasts. A node repeats it each second. */
  public static final Duration BUSY_PAUSE = Duration.ofSeconds(2);

  /** Of a private key, a lot and the randomness. */
  public static final int HASH_BYTES = 32;

  static final int MAX_ID_LENGTH = 128;

  private RoomLimits() {}
}
