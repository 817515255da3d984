package dev.usher.directory;

import java.time.Duration;

/** Limits of the directory. A command above a limit is refused unless stated otherwise. */
public final class AccountDirectoryLimits {
  public static final int MAX_USERS = 2_000_000;

  /** Before {@code ClusterFeature.LARGE_CROWDS}. */
  public static final int EARLIER_MAX_USERS = 1_000_000;

  /** Counted apart from the accounts. Another one replaces the oldest guest without an address. */
  public static final int MAX_GUESTS = 200_000;

  /** Guests with a profile. They take no place of another guest. */
  public static final int MAX_CUSTOMERS = 500_000;

  /** Users that are merged into one customer. */
  public static final int MAX_DUPLICATES = 200;

  /** How many erased stand-ins are remembered. Beyond that, the oldest is forgotten. */
  public static final int MAX_ERASED_STAND_INS = 100_000;

  /** Shorter than {@link #FIRST_GUEST_REVIEW}, so that a guest under review can buy nothing. */
  public static final Duration MAX_GUEST_SESSION_LIFETIME = Duration.ofHours(12);

  /** A guest who has bought nothing is erased this long after its creation. */
  public static final Duration FIRST_GUEST_REVIEW = Duration.ofDays(1);

  /** The buyer of a site is not reviewed for this long after each new session. */
  public static final Duration SITE_BUYER_REVIEW = Duration.ofDays(30);

  /** A checkout link has at most as many holds as an order has parts. */
  public static final int MAX_CHECKOUT_HOLDS = 32;

  public static final int MAX_RETURN_URI_LENGTH = 1_000;

  /** The erased buyers that wait for the ledger. Beyond that, the oldest is never recorded. */
  public static final int MAX_ERASED_BUYERS = 200_000;

  /** An account that expires is erased this long after its creation if it has bought nothing. */
  public static final Duration ACCOUNT_REVIEW = Duration.ofDays(7);

  /** No account that expires takes one of the last places, so staff can still be added. */
  public static final int USERS_KEPT_FROM_SIGN_UP = 10_000;

  /** Bookings that have an address of their own: those of one user, and those of all. */
  public static final int MAX_BOOKING_ADDRESSES_PER_USER = 200;

  public static final int MAX_BOOKING_ADDRESSES = 200_000;

  /** A user who would have more bookings with ended links has all links ended instead. */
  public static final int MAX_ENDED_LINKS_PER_USER = 200;

  /** Bookings whose receipts name their buyer. */
  public static final int MAX_RECEIPT_BUYERS = 500_000;

  /** Before {@code ClusterFeature.CUSTOMERS}. */
  public static final int EARLIER_MAX_RECEIPT_BUYERS = 100_000;

  public static final int MAX_RESERVATION_CONTACTS = 100_000;
  public static final int MAX_TELEPHONE_LENGTH = 40;
  public static final int MAX_NOTE_LENGTH = 500;

  /** Addresses that have consented to the newsletter, with those that have withdrawn. */
  public static final int MAX_CONSENTS = 500_000;

  /** Different texts that people have consented to. None is dropped. */
  public static final int MAX_CONSENT_WORDINGS = 1_000;

  /** A translation may be three times as long as the setting. */
  public static final int MAX_CONSENT_WORDING_LENGTH = 3 * HouseSettings.MAX_SETTING_LENGTH;

  /** How long a withdrawn consent remains as proof. */
  public static final Duration WITHDRAWN_CONSENT_RETENTION = Duration.ofDays(3 * 365);

  /** Characters in such a name, and in its postal address. */
  public static final int MAX_BUYER_NAME_LENGTH = 200;

  public static final int MAX_BUYER_ADDRESS_LENGTH = 300;

  /** Users that one command reviews. */
  public static final int MAX_REVIEWED_GUESTS = 200;

  /** Characters in a language tag (RFC 5646 §4.4.1). */
  public static final int MAX_LANGUAGE_LENGTH = 35;

  /** Another login ends the account's oldest session. */
  public static final int MAX_SESSIONS_PER_USER = 100;

  public static final int MAX_PAYMENT_METHODS_PER_USER = 20;

  public static final Duration MAX_SESSION_LIFETIME = Duration.ofDays(90);

  /** Sessions that one command renews. */
  public static final int MAX_RENEWED_SESSIONS = 1_000;

  public static final int MAX_TOTP_SECRET_BYTES = 64;

  public static final int MAX_RECOVERY_CODES = 20;

  /** Replaced keys whose tickets are still valid. */
  public static final int MAX_OLD_TICKET_KEYS = 16;

  /** Characters in an id. */
  public static final int MAX_ID_LENGTH = 128;

  /** Characters (RFC 5321 §4.5.3.1.3, without the angle brackets). */
  public static final int MAX_EMAIL_LENGTH = 254;

  /** Characters in a display name, an encoded hash, a role or a brand. */
  public static final int MAX_TEXT_LENGTH = 500;

  public static final int MAX_ROLES_PER_USER = 20;

  /** Consecutive failures that lock the account, up to {@code ClusterVersion.V2}. */
  public static final int LOGIN_FAILURES_BEFORE_LOCKOUT = 5;

  /** The first lockout; each further failure doubles it. */
  public static final Duration INITIAL_LOCKOUT = Duration.ofSeconds(1);

  public static final Duration MAX_LOCKOUT = Duration.ofMinutes(15);

  /** Persistent actors in the journal, including those that have nothing left. */
  public static final int MAX_JOURNAL_IDS = 1_000_000;

  /** Characters in a persistence id. */
  public static final int MAX_JOURNAL_ID_LENGTH = 255;

  public static final int MAX_JOURNAL_EVENTS_PER_ID = 10_000;

  public static final int MAX_JOURNAL_EVENT_BYTES = 256 << 10;

  /** All events of one write are one log entry. */
  public static final int MAX_JOURNAL_WRITE_BYTES = 2 << 20;

  public static final int MAX_JOURNAL_SNAPSHOTS_PER_ID = 16;

  public static final int MAX_JOURNAL_SNAPSHOT_BYTES = 1 << 20;

  /** Memory of all actors, events and snapshots on every node. */
  public static final long MAX_JOURNAL_BYTES = 256L << 20;

  /**
   * The share of that memory available to events with an expiry, from cluster version 3 on.
   * Conversations expire and bookings do not, so chat traffic cannot block sales.
   */
  public static final long MAX_EXPIRING_JOURNAL_BYTES = MAX_JOURNAL_BYTES / 4;

  /**
   * How long the highest sequence number of an actor without events and snapshots is kept. Must
   * exceed the time that an outdated instance of the actor can keep running.
   */
  public static final Duration EMPTY_JOURNAL_RETENTION = Duration.ofHours(1);

  /**
   * The same for a short-lived actor, such as a saga, which may soon restart at sequence number 1.
   */
  public static final Duration SHORT_LIVED_JOURNAL_RETENTION = Duration.ofMinutes(5);

  /** Records that one move of a person's mail takes along, and that an account remembers. */
  public static final int MAX_FOLLOWERS = 1_000;

  private AccountDirectoryLimits() {}
}
