package dev.usher.chat.dialogue.reply;

import dev.usher.chat.language.ReplyId;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.RefundTrail.Share;
import dev.usher.seats.purchase.Balance.Line;
import dev.usher.seats.purchase.Purchase;
import dev.usher.ticket.BookingNumber;
import dev.usher.ticket.WayToPay;
import java.util.List;
import java.util.stream.Collectors;

/** Says where each share of a refund goes. */
public record RefundSentences(ReplyFormatter formatter, Purchase purchase) {
  /**
   * Whether the balance alone would say too little. Only the balance knows what has become of a
   * share that ends at old tickets.
   */
  public static boolean areNeeded(RefundTrail refunds) {
    var booking = refunds.booking();
    return areKnown(refunds)
        && booking.getRefundsList().stream()
            .anyMatch(refund ->
                Orders.isPart(booking)
                    || !refund.getVoucherId().isEmpty()
                    || BookingPayments.way(booking) != WayToPay.CARD);
  }

  /** Whether there are refunds, and it is known where each of their shares goes. */
  public static boolean areKnown(RefundTrail refunds) {
    return refunds.booking().getRefundsCount() > 0
        && refunds.sum(share -> share.destination() == RefundTrail.Destination.OLD_TICKETS) == 0;
  }

  public String of(List<Share> shares) {
    return shares.stream().map(this::sentence).collect(Collectors.joining(" "));
  }

  /** Says how the buyer gets all that staff have still to pay out. */
  public String payout() {
    var balance = purchase.balance();
    return formatter.text(
        byStaff(), formatter.money(balance.get(Line.OWED_AT_COUNTER), balance.currency()));
  }

  private ReplyId byStaff() {
    return purchase.isPaidByTransfer() ? ReplyId.REFUND_BY_TRANSFER : ReplyId.REFUND_AT_COUNTER;
  }

  private String sentence(Share share) {
    var payer = share.payer();
    var way = BookingPayments.way(payer);
    var reply =
        switch (share.destination()) {
          case PROVIDER -> share.isMade() ? ReplyId.REFUND_MADE_BY : ReplyId.REFUND_UNDER_WAY_BY;
          case SPENT_VOUCHER -> ReplyId.REFUND_TO_VOUCHER;
          case CREDIT -> ReplyId.REFUND_AS_CREDIT;
          case COUNTER -> byStaff();
          case OWED -> ReplyId.REFUND_OWED;
          case SETTLED -> ReplyId.REFUND_SETTLED;
          case UNPAID -> ReplyId.REFUND_OFF_INVOICE;
          case WITHHELD -> ReplyId.REFUND_WITHHELD;
          case SITE, ORDER, OLD_TICKETS ->
              share.isMade() ? ReplyId.REFUND_MADE : ReplyId.REFUND_UNDER_WAY;
        };
    var text =
        formatter.text(
            reply,
            formatter.money(share.minor(), payer.getCurrency()),
            way == WayToPay.CARD ? formatter.text(ReplyId.YOUR_CARD) : way.displayName());
    return share.isCreditable()
        ? text
            + " "
            + formatter.text(
                ReplyId.REFUND_OFFER, BookingNumber.of(payer.getEventId(), payer.getBookingId()))
        : text;
  }
}
