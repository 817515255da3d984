package dev.usher.mail.letter;

import dev.usher.document.BalanceWording;
import dev.usher.document.BookingPapers;
import dev.usher.document.Letterhead;
import dev.usher.document.VoucherPaper;
import dev.usher.document.Wording;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.seats.booking.BookingRefs;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.FailedRefunds;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.booking.RefundTrail;
import dev.usher.seats.booking.RefundTrail.Share;
import dev.usher.seats.outbox.MailRules;
import dev.usher.seats.proto.LedgerRecord;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.ticket.BookingNumber;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the mails about money of a booking or order that name no tickets. */
public record RefundLetters(
    Letterhead house, Wording words, RefundParagraphs refunds, BalanceWording balance) {
  /** Empty if nothing is owed any more. */
  public Optional<Letter> owed() {
    var sums = new LinkedHashMap<List<?>, Share>();
    for (var share : refunds.trail().all()) {
      if (share.destination() == RefundTrail.Destination.OWED) {
        sums.merge(
            List.of(BookingRefs.of(share.payer()), FailedRefunds.isForLowBalance(share.refund())),
            share,
            Share::plus);
      }
    }
    return sums.isEmpty()
        ? Optional.empty()
        : Optional.of(end(refunds.addTo(begin("owed"), words, List.copyOf(sums.values()))));
  }

  /**
   * For a payment that came too late, a credit of a gift or the donation, or an explained refund.
   */
  public Letter ofOrder(LedgerRecord record) {
    var trail = refunds.trail();
    if (record.getType() == LedgerRecord.Type.TYPE_LATE_PAYMENT) {
      return end(refunds.addTo(begin("late"), words, trail.all()));
    }
    long credited = CounterMoney.sum(record.getMoneyList()) - record.getDonationMinor();
    var letter = begin(kindOf(record), credited).quote(record.getReason());
    if (record.getExplainedMinor() == 0) {
      refunds.addTo(letter, words, trail.of(record, credited));
    } else {
      letter.paragraph(words.say("explained.amount", money(record.getExplainedMinor())));
      refunds.addTo(letter, words, record);
    }
    return end(letter.paragraph(balance.request()).paragraph(balance.summary()));
  }

  /** Confirms the money that these records move or take back, with the balance of today. */
  public Optional<Letter> settled(List<LedgerRecord> records) {
    var moved = records.stream().flatMap(record -> record.getMoneyList().stream()).toList();
    long minor = CounterMoney.sum(moved);
    if (minor == 0) {
      return Optional.empty();
    }
    var letter =
        isPayout(records)
            ? headed("payout").paragraph(payouts(moved))
            : begin(minor > 0 ? "payment" : "unpaid", Math.abs(minor));
    return Optional.of(
        end(
            letter
                .paragraph(
                    BookingPapers.join(
                        " ", balance.requestForEach(), balance.isUnpaid() ? "" : balance.payout()))
                .paragraph(balance.summary())));
  }

  public static boolean isPayout(List<LedgerRecord> records) {
    return records.stream().anyMatch(each -> each.getType() == LedgerRecord.Type.TYPE_REFUND_MADE);
  }

  /** Returns one sentence for each way by which money was paid out. */
  private String payouts(List<MoneyMovement> moved) {
    var sums = new LinkedHashMap<String, Long>();
    for (var each : moved) {
      var key =
          switch (each.getMethod()) {
            case METHOD_BANK_TRANSFER -> "payout.transfer";
            case METHOD_CASH -> "payout.cash";
            case METHOD_TERMINAL -> "payout.terminal";
            default -> "payout.elsewhere";
          };
      sums.merge(key, -each.getAmountMinor(), Long::sum);
    }
    return sums.entrySet().stream()
        .map(sum -> words.say(sum.getKey(), money(sum.getValue())))
        .collect(Collectors.joining(" "));
  }

  private String kindOf(LedgerRecord record) {
    var giftId = MailRules.voucherOf(record).orElse("");
    return refunds.trail().booking().getOrder().getGiftsList().stream()
        .filter(gift -> gift.getVoucherId().equals(giftId))
        .map(gift -> gift.getReturned() ? "gift-returned" : "gift-lowered")
        .findAny()
        .orElse(record.getDonationMinor() < 0 ? "donation-lowered" : "explained");
  }

  private String money(long minor) {
    return words.money(minor, refunds.trail().booking().getCurrency());
  }

  public Letter credit(VoucherPaper voucher, PdfPrinter printer) {
    return end(
        OrderLetter.addVoucher(begin("credit"), voucher, printer)
            .paragraph(words.say("voucher.use", house.shopUrl()))
            .paragraph(balance.summary()));
  }

  private Letter begin(String kind) {
    return begin(kind, 0);
  }

  /**
   * @param minor for a text that names an amount
   */
  private Letter begin(String kind, long minor) {
    return headed(kind).paragraph(words.say(kind + ".text", money(minor)));
  }

  private Letter headed(String kind) {
    var booking = refunds.trail().booking();
    var known =
        Orders.solePart(booking.getOrder())
            .filter(
                part ->
                    booking.getOrder().getDelivered() && booking.getOrder().getGiftsCount() == 0)
            .orElse(BookingRefs.of(booking));
    var heading = words.say(kind + ".heading");
    var subject =
        "%s: %s %s"
            .formatted(
                heading,
                words.say(Orders.isOrder(known.getEventId()) ? "receipt.order" : "booking"),
                BookingNumber.of(known.getEventId(), known.getBookingId()));
    return new Letter(house, words, subject).heading(heading);
  }

  private Letter end(Letter letter) {
    return letter
        .button(
            words.say(isOrder() ? "order.button" : "booking.button"),
            refunds.links().apply(refunds.trail().booking()).orElseThrow())
        .note(words.say("order.private"));
  }

  private boolean isOrder() {
    return Orders.isOrder(refunds.trail().booking().getEventId());
  }
}
