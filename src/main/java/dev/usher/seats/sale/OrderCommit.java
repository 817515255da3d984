package dev.usher.seats.sale;

import dev.usher.seats.SeatGroupView;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.core.BookingTable;
import dev.usher.seats.core.Bookkeeper;
import dev.usher.seats.core.SeatResults;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.CommitBooking;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.PaymentAttempt;
import dev.usher.seats.proto.Refusal;
import dev.usher.seats.proto.SeatResult;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The commit of an open order. Its saga starts only once its holds are locked. */
public record OrderCommit(AttemptTable attempts, BookingRejections rejections, Bookkeeper books) {
  SeatGroupView.Quote quote(CommitBooking command) {
    return find(command)
        .map(PaymentAttempt::getOrder)
        .<SeatGroupView.Quote>map(open ->
            new SeatGroupView.Offer(open.getTotalMinor(), open.getCurrency(), Long.MAX_VALUE))
        .orElseGet(() -> new SeatGroupView.Refused(notFound(command)));
  }

  SeatResult commit(long index, long timeMs, CommitBooking command) {
    long minor = command.getTotalMinor();
    var open =
        find(command)
            .filter(found ->
                found.getOrder().getTotalMinor() == minor
                    && found.getOrder().getCurrency().equals(command.getCurrency())
                    && command.getPaymentId().isEmpty() == (minor == 0));
    if (open.isEmpty()) {
      rejections.reject(index, timeMs, command, List.of(), notFound(command));
      return SeatResults.refused(notFound(command));
    }
    List<MoneyMovement> money =
        minor == 0 ? List.of() : List.of(BookingPayments.byCard(minor, command.getPaymentId()));
    return SeatResults.done(
        sell(
            index,
            timeMs,
            BookingTable.newRecord(index, timeMs, command),
            money,
            Bookkeeper.byBuyer()));
  }

  /**
   * @param money what the order's old tickets and vouchers leave to pay
   */
  public BookingRecord sell(
      long index,
      long timeMs,
      BookingRecord.Builder draft,
      List<MoneyMovement> money,
      LedgerRecord.Builder cause) {
    var terms = attempts.remove(BookingTable.keyOf(draft.build())).orElseThrow().getTerms();
    var payments = Stream.concat(terms.getPrepaidList().stream(), money.stream()).toList();
    draft.setOrder(terms);
    if (terms.hasPurchase()) {
      draft.getOrderBuilder().clearPurchase();
      draft.getCounterBuilder().setOnline(true).setPurchase(terms.getPurchase());
    }
    return books.sell(index, timeMs, draft, payments, cause);
  }

  private Optional<PaymentAttempt> find(CommitBooking command) {
    return attempts
        .find(AttemptTable.keyOf(command))
        .filter(open -> open.getOrder().getUserId().equals(command.getUserId()));
  }

  private static Refusal notFound(CommitBooking command) {
    return SeatResults.notFound(Orders.name(command.getBookingId()));
  }
}
