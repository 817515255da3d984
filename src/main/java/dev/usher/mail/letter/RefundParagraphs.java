package dev.usher.mail.letter;

import dev.usher.document.VoucherPaper;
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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Says where refunds go, with one sentence for each way, and offers a voucher for those that have
 * failed. What waits for a payout has no sentence, since the balance says it. What lowers an
 * invoice is no refund, and has a paragraph of its own.
 *
 * @param links the reader's link to a booking or order; empty if that goes to another address
 * @param payouts the records of the payout that came with the refund
 * @param credit the vouchers of the refund that the mail has
 */
public record RefundParagraphs(
    RefundTrail trail,
    Function<BookingRecord, Optional<String>> links,
    List<LedgerRecord> payouts,
    List<VoucherPaper> credit) {
  private record Sentence(String key, String way, String currency) {}

  public RefundParagraphs(RefundTrail trail, Function<BookingRecord, Optional<String>> links) {
    this(trail, links, List.of(), List.of());
  }

  public Letter addTo(Letter letter, Wording words, LedgerRecord record) {
    return addTo(letter, words, trail.withUnpaid(record));
  }

  public Letter addTo(Letter letter, Wording words, List<Share> shares) {
    var sums = new LinkedHashMap<Sentence, Long>();
    for (var share : shares) {
      keyOf(share).ifPresent(key -> sums.merge(sentence(key, share), share.minor(), Long::sum));
    }
    letter
        .paragraph(offInvoice(words, shares))
        .paragraph(say(words, sums))
        .paragraph(paidOut(words, payouts));
    shares.stream()
        .filter(share -> share.destination() == Destination.OWED && share.isCreditable())
        .flatMap(share -> links.apply(share.payer()).stream())
        .distinct()
        .forEach(link ->
            letter
                .paragraph(words.say("refund.offer"))
                .button(words.say("refund.offer.button"), link));
    return letter;
  }

  private String offInvoice(Wording words, List<Share> shares) {
    long minor = unpaidMinor(shares);
    return minor == 0
        ? ""
        : words.say("invoice.lowered", words.money(minor, trail.booking().getCurrency()));
  }

  static long unpaidMinor(List<Share> shares) {
    return shares.stream()
        .filter(share -> share.destination() == Destination.UNPAID)
        .mapToLong(Share::minor)
        .sum();
  }

  /** Returns one sentence for each way by which these records have paid money out. */
  String paidOut(Wording words, List<LedgerRecord> records) {
    var sums = new LinkedHashMap<Sentence, Long>();
    for (var each : records.stream().flatMap(record -> record.getMoneyList().stream()).toList()) {
      var key =
          switch (each.getMethod()) {
            case METHOD_BANK_TRANSFER -> "payout.transfer";
            case METHOD_CASH -> "payout.cash";
            case METHOD_TERMINAL -> "payout.terminal";
            default -> "payout.elsewhere";
          };
      sums.merge(
          new Sentence(key, "", trail.booking().getCurrency()), -each.getAmountMinor(), Long::sum);
    }
    return say(words, sums);
  }

  private static Sentence sentence(String key, Share share) {
    var way = key.equals("refund.way") ? BookingPayments.way(share.payer()).displayName() : "";
    return new Sentence(key, way, share.payer().getCurrency());
  }

  private static String say(Wording words, Map<Sentence, Long> sums) {
    return sums.entrySet().stream()
        .map(sum ->
            words.say(
                sum.getKey().key(),
                words.money(sum.getValue(), sum.getKey().currency()),
                sum.getKey().way()))
        .collect(Collectors.joining(" "));
  }

  private Optional<String> keyOf(Share share) {
    return switch (share.destination()) {
      case PROVIDER ->
          Optional.of(
              BookingPayments.way(share.payer()) == WayToPay.CARD ? "refund.card" : "refund.way");
      case SPENT_VOUCHER -> Optional.of("refund.voucher");
      case SITE -> Optional.of("refund.site");
      case CREDIT -> Optional.of(keyOfCredit(share));
      case COUNTER, UNPAID -> Optional.empty();
      case OWED ->
          Optional.of(
              FailedRefunds.isForLowBalance(share.refund()) ? "refund.delayed" : "refund.owed");
      case SETTLED -> payouts.isEmpty() ? Optional.of("refund.settled") : Optional.empty();
      case WITHHELD -> Optional.of("refund.withheld");
      case ORDER -> Optional.of(keyOfUnknown(share));
      case OLD_TICKETS -> Optional.of("refund.exchange");
    };
  }

  private String keyOfCredit(Share share) {
    if (credit.stream()
        .anyMatch(each -> each.voucher().getVoucherId().equals(share.refund().getVoucherId()))) {
      return "refund.credit.below";
    }
    return isElsewhere(BookingRefs.of(share.payer())) ? "refund.credit.elsewhere" : "refund.credit";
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
