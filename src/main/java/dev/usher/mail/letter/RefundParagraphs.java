package dev.usher.mail.letter;

import dev.usher.document.Wording;
import dev.usher.seats.booking.BookingPayments;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.Exchanges;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.RefundTrail.Destination;
import dev.usher.seats.booking.RefundTrail.Share;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.seats.proto.BookingRef;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.ticket.WayToPay;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Says where refunds go, and offers a voucher for those that are owed.
 *
 * @param links the reader's link to a booking or order; empty if that goes to another address
 */
public record RefundParagraphs(RefundTrail trail, Function<BookingRecord, Optional<String>> links) {
  public Letter addTo(Letter letter, Wording words, LedgerRecord record) {
    return addTo(letter, words, trail.of(record));
  }

  public Letter addTo(Letter letter, Wording words, List<Share> shares) {
    letter.paragraph(
        shares.stream().map(share -> sentence(words, share)).collect(Collectors.joining(" ")));
    shares.stream()
        .filter(share -> share.destination() == Destination.OWED && share.isCreditable())
        .flatMap(share -> links.apply(share.payer()).stream())
        .distinct()
        .forEach(
            link ->
                letter
                    .paragraph(words.say("refund.offer"))
                    .button(words.say("refund.offer.button"), link));
    return letter;
  }

  private String sentence(Wording words, Share share) {
    var way = BookingPayments.way(share.payer());
    var key =
        switch (share.destination()) {
          case PROVIDER -> way == WayToPay.CARD ? "refund.card" : "refund.way";
          case SPENT_VOUCHER -> "refund.voucher";
          case CREDIT ->
              isElsewhere(BookingRefs.of(share.payer()))
                  ? "refund.credit.elsewhere"
                  : "refund.credit";
          case COUNTER -> "refund.counter";
          case OWED ->
              FailedRefunds.isForLowBalance(share.refund()) ? "refund.delayed" : "refund.owed";
          case SETTLED -> "refund.settled";
          case UNPAID -> "refund.unpaid";
          case WITHHELD -> "refund.withheld";
          case ORDER -> keyOfUnknown(share);
          case OLD_TICKETS -> "refund.exchange";
        };
    return words.say(
        key, words.money(share.minor(), share.payer().getCurrency()), way.displayName());
  }

  /** The order has not taken over this share yet. */
  private String keyOfUnknown(Share share) {
    if (isElsewhere(Exchanges.payer(share.payer()))) {
      return "refund.order.elsewhere";
    }
    return share.refund().getAsCredit() ? "refund.any-voucher" : "refund.order";
  }

  private boolean isElsewhere(BookingRef payer) {
    var ids =
        BookingRecord.newBuilder()
            .setEventId(payer.getEventId())
            .setBookingId(payer.getBookingId());
    return links.apply(ids.build()).isEmpty();
  }
}
