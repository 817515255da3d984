package dev.usher.house.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** An event as its organizer has set it up and changed it. */
public final class ModelShow {
  public static final int SEATS_PER_BOOKING = 4;
  public static final int SEATS_PER_BUYER = 6;
  public static final int VAT_PERCENT = 7;
  public static final int FEE_VAT_PERCENT = 19;
  public static final String STAFF_KIND = "staff";
  public static final String ENDING_CODE = "SPRING";
  public static final ZoneId ZONE = ZoneId.of("Europe/Amsterdam");

  /** A show moves at most once, and by this much. */
  public static final Duration MOVED_BY = Duration.ofDays(1);

  public static final List<String> BLOCKED_SEATS = List.of("stalls-a-5", "stalls-a-6");

  /**
   * @param prices with the fee, by kind of ticket and category: {@code full/Standard}
   */
  public record Tariff(SortedMap<String, Long> prices, long fee) {}

  /**
   * A promo code.
   *
   * @param permille off the price less the fee; 0 for an amount
   */
  public record Promo(
      String code, int permille, long amount, int limit, boolean opensPresale, boolean opensBlock) {
    long discountOn(long price, long fee) {
      return Math.min(price - fee, amount + ((price - fee) * permille + 500) / 1000);
    }
  }

  /** The times of a show. */
  public enum Deadline {
    SALE_START(false),
    SALE_END(true),
    RETURN_END(true),
    /** Of {@link #ENDING_CODE}. */
    CODE_END(false),
    /** Of the {@link #BLOCKED_SEATS}. */
    RELEASE(false),
    DOORS(true),
    START(true);

    private final boolean followsAMove;

    Deadline(boolean followsAMove) {
      this.followsAMove = followsAMove;
    }
  }

  /** What staff can do to a whole show. */
  public enum Kind {
    PAUSE,
    RESUME,
    OPEN_ROOM,
    END_ROOM,
    MOVE,
    MESSAGE,
    /** Of the seats of row b. */
    RENAME,
    CANCEL
  }

  /** It takes effect at some moment between the request and the answer. */
  public final class Change {
    final Kind kind;
    final long askedAt = moments.getAsLong();
    long doneAt = Long.MAX_VALUE;

    private Change(Kind kind) {
      this.kind = kind;
    }

    public void done() {
      doneAt = moments.getAsLong();
    }

    public void refused() {
      changes.remove(this);
    }
  }

  private final String name;
  private final boolean keepsFee;
  private final Map<Deadline, Long> times;
  private final LongSupplier moments;
  private final List<Tariff> tariffs = new ArrayList<>();
  private final List<Change> changes = new ArrayList<>();
  private final SortedMap<String, Promo> promos = new TreeMap<>();
  private int tariffInForce;

  /** Whether an organizer is changing it; two never do at once. */
  public boolean isEdited;

  ModelShow(
      String name,
      Tariff tariff,
      boolean keepsFee,
      Map<Deadline, Long> times,
      LongSupplier moments) {
    this.name = name;
    this.keepsFee = keepsFee;
    this.times = times;
    this.moments = moments;
    tariffs.add(tariff);
  }

  /** The hall has the rows a (Premium), b and c (Standard), and a standing area. */
  public static String categoryOf(String seat) {
    return seat.startsWith("yard") ? "Yard" : seat.startsWith("stalls-a-") ? "Premium" : "Standard";
  }

  public static final String SERIES_WITHOUT_FREE_CHANGE = "series/choice";

  static boolean hasSameSeats(String series) {
    return !series.equals(SERIES_WITHOUT_FREE_CHANGE);
  }

  /** Three shows are nights of one production. */
  public static String runOf(String name) {
    return name.matches("events/(hamlet|carmen|giselle)") ? "repertoire" : "";
  }

  /** A show that has a limit for each buyer sells to no guest. */
  public static boolean limitsBuyers(String name) {
    return name.endsWith("gala") || name.endsWith("carmen");
  }

  static long vatIn(long gross, int percent) {
    return (2 * gross * percent + 100 + percent) / (2L * (100 + percent));
  }

  public String name() {
    return name;
  }

  boolean keepsFee() {
    return keepsFee;
  }

  /** The earliest that it can have been from that moment on. */
  public long earliestMs(Deadline deadline, long moment) {
    return timeMs(deadline, wasDoneBefore(Kind.MOVE, moment));
  }

  /** The latest that it can have been until now; exact unless a move is under way. */
  public long latestMs(Deadline deadline) {
    return timeMs(deadline, wasAsked(Kind.MOVE));
  }

  private long timeMs(Deadline deadline, boolean hasMoved) {
    return times.get(deadline) + (hasMoved && deadline.followsAMove ? MOVED_BY.toMillis() : 0);
  }

  public static ZonedDateTime local(long timeMs) {
    return Instant.ofEpochMilli(timeMs).atZone(ZONE);
  }

  /** What a node says that a code makes of the prices. It may not have the newest ones. */
  public void checkOffer(String code, Map<String, Long> prices) {
    Expect.that(
        tariffs.stream().anyMatch(tariff -> offer(promos.get(code), tariff).equals(prices)),
        "%s of %s offers %s, which fits none of %s",
        code,
        name,
        prices,
        tariffs);
  }

  private static Map<String, Long> offer(Promo promo, Tariff tariff) {
    var prices = new TreeMap<>(tariff.prices());
    prices.keySet().removeIf(ticket -> ticket.startsWith(STAFF_KIND));
    prices.replaceAll((ticket, price) -> price - promo.discountOn(price, tariff.fee()));
    return prices;
  }

  public void askForTariff(Tariff tariff) {
    tariffs.add(tariff);
  }

  public void confirmTariff() {
    tariffInForce = tariffs.size() - 1;
  }

  int tariffInForce() {
    return tariffInForce;
  }

  List<Tariff> tariffsFrom(int first) {
    return List.copyOf(tariffs.subList(first, tariffs.size()));
  }

  public void put(Promo promo) {
    promos.put(promo.code(), promo);
  }

  public SortedMap<String, Promo> promos() {
    return promos;
  }

  public Change ask(Kind kind) {
    changes.add(new Change(kind));
    return changes.getLast();
  }

  List<Change> changes(Kind kind) {
    return changes.stream().filter(change -> change.kind == kind).toList();
  }

  public boolean wasAsked(Kind kind) {
    return !changes(kind).isEmpty();
  }

  boolean wasDoneBefore(Kind kind, long moment) {
    return changes(kind).stream().anyMatch(change -> change.doneAt < moment);
  }

  /** Whether a state was certainly in force from the moment until now. */
  public boolean hasLastedSince(Kind begin, Kind end, long moment) {
    return changes(begin).stream()
        .filter(change -> change.doneAt < moment)
        .anyMatch(change -> changes(end).stream().noneMatch(last -> last.askedAt > change.askedAt));
  }

  /** Whether a state can have been in force at some time from the moment until now. */
  public boolean mayHaveBeenSince(Kind begin, Kind end, long moment) {
    return changes(begin).size()
        > changes(end).stream().filter(change -> change.doneAt < moment).count();
  }

  public boolean isCancelled() {
    return wasDoneBefore(Kind.CANCEL, Long.MAX_VALUE);
  }
}
