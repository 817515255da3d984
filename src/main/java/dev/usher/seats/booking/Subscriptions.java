package dev.usher.seats.booking;

import dev.usher.error.ErrorReason;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecordOrBuilder;
import dev.usher.seats.proto.HoldRecord;
import dev.usher.seats.proto.OrderPart;
import dev.usher.seats.proto.OrderTerms;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.RefusalDetail;
import dev.usher.seats.proto.SeriesPriceRecord;
import dev.usher.seats.proto.SeriesRecord;
import dev.usher.seats.proto.SubscriptionRecord;
import dev.usher.seats.proto.TicketLine;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The price of a subscription, and the seats that it keeps. Amounts are in minor units. */
public final class Subscriptions {
  public static final int MAX_SERIES = 500;
  public static final int MAX_SERIES_BYTES = 32 << 10;

  /** Leaves room for the label of its block. */
  public static final int MAX_ID_LENGTH = 30;

  private Subscriptions() {}

  /** Empty for an empty id. */
  public static String name(String seriesId) {
    return seriesId.isEmpty() ? "" : "series/" + seriesId;
  }

  /** The block in which a series keeps the seats of an earlier one's subscribers. */
  public static String renewalBlock(String seriesId) {
    return "Renewal " + seriesId;
  }

  /** Whether the booking is a date of a subscription, or was exchanged for one. */
  public static boolean isDate(BookingRecordOrBuilder booking) {
    return !booking.getSeriesId().isEmpty() || booking.getNoReturn();
  }

  public static int dateCount(SeriesRecord series) {
    return series.getChoiceCount() == 0 ? series.getEventIdsCount() : series.getChoiceCount();
  }

  public static Optional<SeriesPriceRecord> priceOf(
      SeriesRecord series, String category, String kindId) {
    return series.getPricesList().stream()
        .filter(each -> each.getCategory().equals(category) && each.getKindId().equals(kindId))
        .findFirst();
  }

  public static Optional<SubscriptionRecord> of(OrderTerms terms, OrderPart part) {
    return terms.getSubscriptionsList().stream()
        .filter(each -> each.getSeriesId().equals(part.getSeriesId()))
        .findFirst();
  }

  public static List<OrderPart> parts(OrderTerms terms, String seriesId) {
    return terms.getPartsList().stream()
        .filter(part -> part.getSeriesId().equals(seriesId))
        .toList();
  }

  /** Those that share the subscription's prices. A reserved date has its share already. */
  public static List<OrderPart> heldParts(OrderTerms terms, String seriesId) {
    return parts(terms, seriesId).stream().filter(part -> !part.getReservation()).toList();
  }

  /**
   * Splits a price in proportion to the listed prices, or evenly if all are 0 (G27). Each share is
   * rounded down. What is left goes to the largest remainders, the earlier date first.
   */
  public static List<Long> split(long priceMinor, List<Long> listed) {
    long sum = listed.stream().mapToLong(Long::longValue).sum();
    if (sum == 0) {
      return split(priceMinor, Collections.nCopies(listed.size(), 1L));
    }
    var exact =
        listed.stream()
            .map(
                each ->
                    BigInteger.valueOf(priceMinor)
                        .multiply(BigInteger.valueOf(each))
                        .divideAndRemainder(BigInteger.valueOf(sum)))
            .toList();
    long[] shares = exact.stream().mapToLong(each -> each[0].longValue()).toArray();
    IntStream.range(0, shares.length)
        .boxed()
        .sorted(Comparator.comparing((Integer i) -> exact.get(i)[1]).reversed())
        .limit(priceMinor - Arrays.stream(shares).sum())
        .forEach(i -> shares[i]++);
    return Arrays.stream(shares).boxed().toList();
  }

  /** The lines of a part's booking. Those of a subscription have their share, and no fee. */
  public static List<TicketLine> linesOf(OrderPart part, HoldRecord hold) {
    return hold.getLinesList().stream()
        .map(
            line ->
                part.getSharesList().stream()
                    .filter(share -> share.getSeatId().equals(line.getSeatId()))
                    .findFirst()
                    .map(
                        share ->
                            line.toBuilder()
                                .setPriceMinor(share.getAmountMinor())
                                .clearFeeMinor()
                                .build())
                    .orElse(line))
        .toList();
  }

  /**
   * The seats of one subscriber: those that it has at more than half of the dates at which it still
   * has any. So an exchanged or cancelled date changes nothing, nor does a seat for one evening.
   *
   * @param bookings the subscriber's, of one series
   */
  public static List<String> seatsOf(List<BookingRecord> bookings) {
    var valid = bookings.stream().filter(BookingStatus::hasTickets).toList();
    long dates = valid.stream().map(BookingRecord::getEventId).distinct().count();
    var seats =
        valid.stream()
            .flatMap(booking -> booking.getSeatIdsList().stream())
            .collect(Collectors.groupingBy(id -> id, TreeMap::new, Collectors.counting()));
    seats.values().removeIf(count -> 2 * count <= dates);
    return List.copyOf(seats.keySet());
  }

  public static Refusal incomplete(String seriesId, String problem) {
    return Refusal.newBuilder()
        .setReason(ErrorReason.SUBSCRIPTION_INCOMPLETE.name())
        .setMessage("A subscription of " + name(seriesId) + " " + problem + ".")
        .addDetails(RefusalDetail.newBuilder().setKey("name").setValue(name(seriesId)))
        .build();
  }

  public static Refusal notAloneReserved(String seriesId) {
    return incomplete(seriesId, "is paid by one order with all its reserved dates");
  }

  public static Refusal notAlone(HoldRecord hold) {
    return incomplete(hold.getSeriesId(), "is ordered as it was held, with all its dates");
  }
}
