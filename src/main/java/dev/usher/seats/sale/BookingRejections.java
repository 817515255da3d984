package dev.usher.seats.sale;

import dev.usher.error.ErrorReason;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.PaymentRules;
import dev.usher.seats.core.SeatResourceName;
import dev.usher.seats.core.SeatResourceName.ResourceKey;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.hold.HoldHandler;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRecord.AttemptEnd;
import dev.usher.seats.proto.BookingRecord.State;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.ShortenHold;
import java.util.List;
import java.util.Optional;

/**
 * Records that an order will never be booked (G7), together with the pending void of its payment
 * and the end of its payment attempt.
 */
public final class BookingRejections {
  private final HoldHandler holds;
  private final BookingTable bookings;
  private final AttemptTable attempts;
  private final SalesCounts counts;

  BookingRejections(
      HoldHandler holds, BookingTable bookings, AttemptTable attempts, SalesCounts counts) {
    this.holds = holds;
    this.bookings = bookings;
    this.attempts = attempts;
    this.counts = counts;
  }

  /**
   * Whether an order was refused before it had a price. Its digest then differs from that of a
   * commit of the same order.
   */
  static boolean isUnpriced(BookingRecord booking) {
    return booking.getState() == State.STATE_REJECTED && booking.getCurrency().isEmpty();
  }

  /** Empty unless the booking is rejected or fenced. */
  public Optional<Refusal> refusalOf(BookingRecord booking) {
    var key = BookingTable.keyOf(booking);
    return booking.getState() == State.STATE_FENCED
        ? Optional.of(fenced(key))
        : bookings.refusal(key);
  }

  /** Whether an unfinished payment has this order's booking id, and will end as that booking. */
  public boolean hasAttempt(CommitBooking order) {
    return attempts.find(AttemptTable.keyOf(order)).isPresent();
  }

  public static Refusal fenced(ResourceKey key) {
    var name = SeatResourceName.booking(key);
    return SeatResults.refusal(
        ErrorReason.BOOKING_FENCED,
        name + " was abandoned before it was committed; book again with a new request id.",
        "name",
        name);
  }

  /** Rejects an attempt; its payment, if the log knows it, is voided. */
  public BookingRecord end(long index, long timeMs, PaymentAttempt attempt, Refusal refusal) {
    return reject(index, timeMs, attempt.getOrder(), attempt.getSeatIdsList(), refusal);
  }

  /** Rejects an order that has no booking yet. The payment that it names is voided. */
  public BookingRecord reject(
      long index, long timeMs, CommitBooking order, List<String> seatIds, Refusal refusal) {
    return reject(index, timeMs, order, seatIds, refusal, SalesCounts.Channel.ONLINE);
  }

  /**
   * @param channel counts the refusal, unless the terms of an open order name another
   */
  public BookingRecord reject(
      long index,
      long timeMs,
      CommitBooking order,
      List<String> seatIds,
      Refusal refusal,
      SalesCounts.Channel channel) {
    var attempt = attempts.remove(AttemptTable.keyOf(order));
    var record =
        BookingTable.newRecord(index, timeMs, order)
            .addAllSeatIds(
                attempt.<List<String>>map(PaymentAttempt::getSeatIdsList).orElse(seatIds))
            .setState(State.STATE_REJECTED)
            .setPaidAtSite(order.hasSitePayment() && order.getTotalMinor() > 0);
    PaymentRules.reject(record, order.getPaymentId());
    boolean isCancelled = refusal.getReason().equals(ErrorReason.PAYMENT_CANCELLED.name());
    if (isCancelled || attempt.isPresent()) {
      record.setAttemptEnd(
          isCancelled ? AttemptEnd.ATTEMPT_END_CANCELLED : AttemptEnd.ATTEMPT_END_FAILED);
    }
    attempt.ifPresent(ended -> {
      record.setHoldId(ended.getOrder().getHoldId());
      if (ended.hasTerms()) {
        record
            .setOrder(ended.getTerms())
            .setTotalMinor(ended.getOrder().getTotalMinor())
            .setCurrency(ended.getOrder().getCurrency())
            .clearOrderDigest();
      }
      releaseHold(index, timeMs, ended, refusal);
    });
    var booking = record.build();
    bookings.putRejected(booking, refusal, timeMs);
    if (!booking.getOrder().getKept()) {
      counts.refused(
          booking.hasOrder() ? SalesCounts.Channel.of(booking.getOrder()) : channel,
          refusal.getReason());
    }
    return booking;
  }

  /** Takes back the time that the attempt gave its hold, so that others can have the seats. */
  private void releaseHold(long index, long timeMs, PaymentAttempt ended, Refusal refusal) {
    var key = AttemptTable.holdOf(ended.getOrder());
    var userId = ended.getOrder().getUserId();
    holds.noteRefusal(key, refusal);
    boolean livesForAttempt =
        holds
            .table()
            .find(key)
            .filter(hold -> hold.getExpireTimeMillis() <= ended.getExpireTimeMillis())
            .isPresent();
    if (livesForAttempt && attempts.ofHold(key, userId).isEmpty()) {
      holds.shorten(
          index,
          timeMs,
          ShortenHold.newBuilder()
              .setEventId(key.eventId())
              .setHoldId(key.id())
              .setUserId(userId)
              .setExpireTimeMillis(ended.getHoldExpireTimeMillis())
              .build());
    }
  }

  /**
   * Records that a payment made for a rejected or fenced booking has to be voided. A booking has
   * room for one payment: while another one is pending, the saga voids its own.
   */
  BookingRecord addPendingVoid(
      long index, long timeMs, BookingRecord existing, CommitBooking order) {
    if (order.getPaymentId().isEmpty()
        || order.getPaymentId().equals(BookingPayments.idAtProvider(existing))
        || BookingPayments.hasPendingSettlement(existing)
        || BookingPayments.taken(existing) > 0) {
      return existing;
    }
    var record =
        existing.toBuilder()
            .setUserId(order.getUserId())
            .setTotalMinor(order.getTotalMinor())
            .setCurrency(order.getCurrency())
            .setWayToPay(order.getWayToPay())
            .setOrderDigest(
                isUnpriced(existing) ? order.getOrderDigest() : existing.getOrderDigest())
            .setRevision(index);
    PaymentRules.reject(record, order.getPaymentId());
    var booking = record.build();
    bookings.put(booking, timeMs);
    return booking;
  }
}
