package dev.usher.seats;

import dev.usher.seats.plan.StandingAreas;
import java.time.Duration;

/**
 * Limits and defaults of a seat group. A command above a limit is refused. Old logs replay by these
 * values, so a new value needs a {@code ClusterFeature}.
 */
public final class SeatLimits {
  /** Standing places count as seats. */
  public static final int MAX_SEATS_PER_PLAN = StandingAreas.MAX_PLACES;

  public static final int MAX_CATEGORIES_PER_PLAN = 100;
  public static final int MAX_SHAPES_PER_PLAN = 2000;

  /** Of all shapes of a plan and its stage. */
  public static final int MAX_CORNERS_PER_PLAN = 20_000;

  /** Encoded. Leaves room for the rest of an event in a log entry of 4 MiB. */
  public static final int MAX_PLAN_BYTES = 3840 << 10;

  /** Characters in what a ticket says for a row or seat, and in the text of a shape. */
  public static final int MAX_TICKET_LABEL_LENGTH = 120;

  public static final int MAX_REPAIRS_PER_VENUE = 100;
  public static final int MAX_VENUES_PER_GROUP = 10_000;
  public static final int MAX_EVENTS_PER_GROUP = 10_000;

  /** Upper bound for the limit that an event sets for one hold or booking. */
  public static final int MAX_SEATS_PER_BOOKING = 100;

  /** For events that set no limit. */
  public static final int DEFAULT_SEATS_PER_BOOKING = 10;

  /**
   * A user can hold this many times the seats of one booking at the same event, so that there is
   * room for another choice before the first one is released.
   */
  public static final int HELD_SEATS_FACTOR = 2;

  /**
   * How long a user can hold all seats of a booking at an event without booking them, in one {@link
   * #UNUSED_HOLDS_RETENTION}. Eight holds of 15 minutes.
   */
  public static final Duration MAX_UNUSED_HOLD_TIME = Duration.ofHours(2);

  public static final Duration UNUSED_HOLDS_RETENTION = Duration.ofDays(1);

  /** Users with such holds. Above this, the first record is purged early. */
  public static final int MAX_UNUSED_HOLDS = 100_000;

  /** Characters in an id, the last segment of a resource name. */
  public static final int MAX_ID_LENGTH = 128;

  /** Characters in a display name, city, section, category or repair. */
  public static final int MAX_TEXT_LENGTH = 500;

  /** Characters in the description of an event. */
  public static final int MAX_DESCRIPTION_LENGTH = 4000;

  /** An event's row, encoded. Exceeds the sum of the limits of its texts. */
  public static final int MAX_EVENT_BYTES = 32 << 10;

  public static final int MAX_PICTURE_BYTES = 2 << 20;
  public static final int MAX_PICTURES_PER_GROUP = 2000;
  public static final long MAX_PICTURES_BYTES = 64L << 20;

  /** Characters in the name of a row or the number of a seat. */
  public static final int MAX_LABEL_LENGTH = 60;

  /** Minor units. With {@link #MAX_SEATS_PER_BOOKING} no total can overflow a long. */
  public static final long MAX_PRICE_MINOR = 1_000_000_000_000L;

  /** Of one event, with the first. */
  public static final int MAX_PRICE_LISTS = 100;

  /** Of one event. */
  public static final int MAX_PLAN_CORRECTIONS = 100;

  /** Kinds of ticket in a price list, besides the full-price one. */
  public static final int MAX_OTHER_KINDS = 9;

  /** Bytes of all kinds of a price list, encoded. */
  public static final int MAX_KINDS_BYTES = 32 << 10;

  public static final int MAX_BLOCKS_PER_EVENT = 20;
  public static final int MAX_BLOCK_LABEL_LENGTH = 40;
  public static final int MAX_BLOCKS_PER_GROUP = 50_000;
  public static final long MAX_BLOCKS_BYTES = 16L << 20;

  /**
   * Seats that one entry puts on sale when the release time of their block has come, and seats that
   * it offers to waiting lists. Not below {@link #MAX_SEATS_PER_BOOKING}.
   */
  public static final int MAX_RELEASED_PER_ENTRY = 100;

  /** Spent ones count too. Above this none is sold, issued or offered as credit. */
  public static final int MAX_VOUCHERS = 500_000;

  public static final int MAX_VOUCHERS_PER_ENTRY = 200;

  /** Bytes of the digest of an order. */
  public static final int MAX_ORDER_DIGEST_BYTES = 16;

  public static final Duration DEFAULT_HOLD_TTL = Duration.ofMinutes(15);
  public static final Duration MAX_HOLD_TTL = Duration.ofHours(2);

  /** The same for a guest, unless its payment needs longer. */
  public static final Duration MAX_GUEST_HOLD_TTL = Duration.ofMinutes(30);

  /** An offer of the waiting list lasts this long, or half the time to the end of the sale. */
  public static final Duration MAX_OFFER_TTL = Duration.ofHours(12);

  /** How far beyond that an offer can be extended, so that a payment can finish. */
  public static final Duration MAX_OFFER_EXTENSION = Duration.ofMinutes(30);

  /** Live holds of a group, from cluster version 5 on. Further ones are refused. */
  public static final int MAX_HOLDS = 500_000;

  public static final long MAX_HOLDS_BYTES = 128L << 20;

  /** Minimum time left on a hold after a decline, so that the buyer can try another card. */
  public static final Duration MIN_HOLD_AFTER_DECLINE = Duration.ofMinutes(2);

  /** How long a hold that ended without a booking is kept, so that its owner can learn that. */
  public static final Duration EXPIRED_HOLD_RETENTION = Duration.ofHours(24);

  /** Above this, the hold that expired first is purged early. */
  public static final int MAX_EXPIRED_HOLDS = 100_000;

  /**
   * How long a rejected or fenced booking without a pending settlement is kept. Must exceed the
   * lifetime of proposals and request ids (24 h).
   */
  public static final Duration REFUSED_BOOKING_RETENTION = Duration.ofDays(7);

  /** The same after a late payment: its refund can stay pending, and fail weeks later. */
  public static final Duration LATE_PAYMENT_RETENTION = Duration.ofDays(60);

  /** Above this, the rejected or fenced booking that changed least recently is purged early. */
  public static final int MAX_REFUSED_BOOKINGS = 50_000;

  /** A larger refusal of an order that was never committed is kept without its details. */
  public static final int MAX_REFUSAL_BYTES = 1024;

  /** Unfinished payments. Further ones are rejected. */
  public static final int MAX_ATTEMPTS = 50_000;

  public static final long MAX_ATTEMPTS_BYTES = 32L << 20;

  /** Characters in the address of a bank's page. */
  public static final int MAX_URI_LENGTH = 2048;

  /**
   * How long after an event its settled bookings are archived. Most refunds that a bank returns
   * come back within this time.
   */
  public static final Duration ARCHIVE_DELAY = Duration.ofDays(30);

  /** Above this, the settled bookings that changed least recently are archived early. */
  public static final int MAX_SETTLED_BOOKINGS = 50_000;

  /** Archiving an event with unsettled bookings is retried after this time. */
  public static final Duration ARCHIVE_RETRY = Duration.ofDays(1);

  public static final int MAX_RESENT_PER_ENTRY = 32;

  /** Refunds and disputes of one booking: a page of each at the provider. */
  public static final int MAX_REVERSALS = 200;

  /** The erased buyers that one entry records in the ledger. */
  public static final int MAX_ERASED_PER_ENTRY = 500;

  private SeatLimits() {}
}
