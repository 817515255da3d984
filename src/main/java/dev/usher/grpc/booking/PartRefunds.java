package dev.usher.grpc.booking;

import static dev.usher.environment.Waiting.await;
import static dev.usher.environment.Waiting.awaitAll;
import static dev.usher.environment.Waiting.awaitOrElse;

import com.google.common.collect.Lists;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.booking.v1.ListBookingsResponse;
import dev.usher.api.booking.v1.Refund;
import dev.usher.booking.tender.SeatSteps;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.booking.BookingStatus;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.ticket.BookingName;
import java.util.ArrayList;
import java.util.List;

/** Adds to the part of an order what has become of its refunds. */
public final class PartRefunds {
  /** Each takes one of the threads that all calls share. */
  private static final int READS_AT_ONCE = 25;

  private PartRefunds() {}

  /** Never fails: if the order cannot be read in time, they stay pending. */
  public static Booking add(Booking booking, CallContext call) {
    if (booking.getOrderRefundsCount() == 0) {
      return booking;
    }
    var log = new SeatSteps(call.seats(), call.timeout().dividedBy(4));
    var name = BookingName.parse(booking.getName()).orElseThrow();
    try {
      var part = await(log.read(name.eventId(), name.bookingId())).orElseThrow();
      var trail = await(call.seats().refundsOf(asShown(part, booking), log.timeout()));
      return BookingProtoMapper.withOrderRefunds(
              booking.toBuilder(), trail, share -> describe(share, part, call))
          .build();
    } catch (RuntimeException unread) {
      return booking;
    }
  }

  /** A share of a refund, as the caller who has opened this booking sees it. */
  static Refund describe(RefundTrail.Share share, BookingRecord opened, CallContext call) {
    var payer = Exchanges.refOf(share.payer());
    return BookingProtoMapper.share(share).toBuilder()
        .setPayerElsewhere(!BookingAccess.reachesPayer(Exchanges.refOf(opened), payer, call))
        .build();
  }

  static ListBookingsResponse add(ListBookingsResponse page, CallContext call) {
    return page.toBuilder()
        .clearBookings()
        .addAllBookings(add(page.getBookingsList(), call))
        .build();
  }

  /** In the same order. */
  public static List<Booking> add(List<Booking> all, CallContext call) {
    var bookings = new ArrayList<>(all);
    var parts = bookings.stream().filter(each -> each.getOrderRefundsCount() > 0).toList();
    for (var some : Lists.partition(parts, READS_AT_ONCE)) {
      var reads = some.stream().map(part -> call.start(() -> add(part, call))).toList();
      for (int i = 0; i < some.size(); i++) {
        bookings.set(bookings.indexOf(some.get(i)), awaitOrElse(reads.get(i), some.get(i)));
      }
    }
    return bookings;
  }

  /** The messages for a list of stored bookings. Fails if an order cannot be read in time. */
  public static List<Booking> messages(
      List<BookingStatus> all, SeatGroups seats, CallContext call) {
    var trails =
        awaitAll(
            all.stream().map(each -> seats.refundsOf(each.booking(), call.timeout())).toList());
    var messages = new ArrayList<Booking>();
    for (int i = 0; i < all.size(); i++) {
      var booking = BookingProtoMapper.booking(all.get(i)).orElseThrow();
      messages.add(
          booking.getOrderRefundsCount() == 0
              ? booking
              : BookingProtoMapper.withOrderRefunds(
                      booking.toBuilder(), trails.get(i), BookingProtoMapper::share)
                  .build());
    }
    return messages;
  }

  /** Without the refunds that are newer than the answer. */
  private static BookingRecord asShown(BookingRecord current, Booking shown) {
    return current.toBuilder()
        .clearRefunds()
        .addAllRefunds(current.getRefundsList().subList(0, shown.getRefundsCount()))
        .build();
  }
}
