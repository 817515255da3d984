package dev.usher.mail.letter;

import static dev.usher.mail.letter.BookingLetters.PDF;

import com.google.common.base.Splitter;
import com.google.protobuf.ByteString;
import dev.usher.auth.link.BookingLink;
import dev.usher.document.BookingPapers;
import dev.usher.document.CalendarFile;
import dev.usher.document.InvoicePapers;
import dev.usher.document.OrderPapers;
import dev.usher.document.VoucherPaper;
import dev.usher.document.Wording;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.document.pdf.PdfPrinter.Paper;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.LedgerRecord;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Writes the one mail of a paid order, or the request to pay an open one. */
public final class OrderLetter {
  /** No further part is attached once the files are this large. Each PDF has the logo and fonts. */
  private static final int MAX_ATTACHED_BYTES = 3 << 20;

  /** The tickets that have paid for the order, and the record of their return. */
  public record OldBooking(BookingPapers papers, LedgerRecord returned, RefundParagraphs refunds) {}

  /**
   * @param printable the parts that can be attached, with their codes, by booking id
   * @param missing the records by which parts without a booking were refunded
   * @param withdrawal what the buyer of gifts must be told
   */
  public record Goods(
      Map<String, BookingPapers> printable,
      List<VoucherPaper> gifts,
      List<VoucherPaper> spent,
      List<LedgerRecord> missing,
      Optional<OldBooking> old,
      String withdrawal,
      Optional<InvoicePapers> invoice) {}

  private final OrderPapers papers;
  private final Wording words;
  private final RefundParagraphs refunds;
  private final PdfPrinter printer;
  private final Letter letter;

  public OrderLetter(OrderPapers papers, RefundParagraphs refunds, PdfPrinter printer) {
    this(papers, refunds, printer, begin(papers));
  }

  /** Continues a letter. */
  public OrderLetter(
      OrderPapers papers, RefundParagraphs refunds, PdfPrinter printer, Letter letter) {
    this.papers = papers;
    this.words = papers.words();
    this.refunds = refunds;
    this.printer = printer;
    this.letter = letter;
  }

  private static Letter begin(OrderPapers papers) {
    var key = papers.order().isOpen() ? "order.open.subject" : "order.subject";
    var subject = papers.words().say(key, papers.number());
    return new Letter(papers.house(), papers.words(), subject).heading(subject);
  }

  public Letter open() {
    letter.paragraph(papers.paymentRequest()).paragraph(words.say("order.open.note"));
    papers.parts().forEach(this::describe);
    return end(Optional.empty());
  }

  public Letter delivered(Goods goods) {
    letter.paragraph(words.say("order.text")).paragraph(papers.balance().requestOrSurplus());
    for (var part : papers.parts()) {
      describe(part);
      if (Orders.isPart(part.booking())) {
        addTickets(part, goods.printable());
      }
    }
    goods
        .missing()
        .forEach(
            record -> refunds.addTo(letter.paragraph(words.say("order.missing")), words, record));
    addExtras(goods);
    end(goods.invoice());
    return goods.gifts().isEmpty() ? letter : addWithdrawal(goods);
  }

  /** For an order of one part, after the letter of that booking: what else the order has. */
  public Letter besides(Goods goods) {
    var terms = papers.order().terms();
    boolean hasMore =
        terms.getDonationMinor() > 0
            || terms.getGiftsCount() > 0
            || papers.isInvoice()
            || papers.balance().isUnpaid();
    if (hasMore || terms.getPrepaidCount() > 0 || terms.hasOldTickets()) {
      addSums(words.say("order.payment"));
    }
    if (hasMore) {
      letter.paragraph(papers.balance().requestOrSurplus());
      attachConfirmation(goods.invoice()); // the receipt has only the tickets
    }
    addExtras(goods);
    if (goods.gifts().isEmpty()) {
      return letter;
    }
    addLink().note(papers.title()); // a withdrawal names the order's number
    return addWithdrawal(goods);
  }

  private Letter addWithdrawal(Goods goods) {
    letter.subheading(words.say("withdrawal.heading"));
    Splitter.on("\n\n").split(goods.withdrawal()).forEach(letter::paragraph);
    return letter.button(words.say("withdrawal.button"), "/withdraw");
  }

  private void addExtras(Goods goods) {
    for (var voucher : goods.spent()) {
      letter.paragraph(
          words.say("order.voucher.rest", voucher.voucher().getNumber(), voucher.value()));
    }
    goods.old().ifPresent(this::addOld);
    goods.gifts().forEach(gift -> addVoucher(letter, gift, printer));
    if (!goods.gifts().isEmpty()) {
      letter
          .paragraph(words.say("voucher.use", papers.house().shopUrl()))
          .note(words.say("order.gift.note", words.duration(Orders.GIFT_RETURN_PERIOD)));
    }
    if (Orders.donationMinor(papers.order().terms()) > 0) {
      letter.paragraph(words.say("order.donation.thanks"));
    }
  }

  public static Letter addVoucher(Letter letter, VoucherPaper voucher, PdfPrinter printer) {
    return letter
        .subheading(voucher.title() + ": " + voucher.value())
        .quote(voucher.code())
        .note(voucher.lastDay())
        .attach(voucher.fileName(), PDF, printer.printVoucher(voucher, "", Paper.A4));
  }

  private void describe(BookingPapers part) {
    letter
        .subheading(part.event().getDisplayName())
        .paragraph(papers.describe(part))
        .quote(papers.loss(part));
  }

  private void addTickets(BookingPapers part, Map<String, BookingPapers> printable) {
    var link = refunds.links().apply(part.booking());
    if (link.isEmpty()) {
      letter.note(words.say("order.part.elsewhere"));
      return;
    }
    letter.button(words.say("find.button", part.number()), link.get());
    var signed = printable.get(part.booking().getBookingId());
    if (signed == null || letter.attachedBytes() >= MAX_ATTACHED_BYTES) {
      letter.note(words.say("order.part.linked"));
      return;
    }
    boolean hasTickets = !signed.tickets().isEmpty();
    if (hasTickets || !signed.receipts().isEmpty()) {
      letter.attach(
          PdfPrinter.fileName(signed, hasTickets),
          PDF,
          printer.print(List.of(signed), true, List.of(), Paper.A4));
    }
    if (hasTickets) {
      letter.note(words.say("order.part.attached") + " " + signed.returnRule());
      addCalendar(signed);
    }
  }

  private void addOld(OldBooking old) {
    var booking = old.papers();
    var seats =
        old.returned().getLinesList().stream()
            .map(line -> booking.seatName(line.getSeatId()))
            .collect(Collectors.joining("\n"));
    letter
        .subheading(words.say("exchanged.heading", booking.event().getDisplayName()))
        .paragraph(words.dayAndTime(booking.start()))
        .facts(List.of(new Letter.Fact(words.say("returned.seats"), seats)));
    old.refunds().addTo(letter, words, old.returned());
    if (refunds.links().apply(booking.booking()).isEmpty()) {
      return;
    }
    addCalendar(booking);
    for (var note : booking.receipts()) {
      if (note.record().getNumber() == old.returned().getNumber()) {
        letter.attach(
            words.say("file.credit-note", note.number()) + ".pdf",
            PDF,
            printer.printReceipts(booking, List.of(note)));
      }
    }
  }

  private void addCalendar(BookingPapers part) {
    var file =
        CalendarFile.of(
            part, BookingLink.path(part.booking().getEventId(), part.booking().getBookingId()));
    letter.attach(
        part.number() + "-" + file.name(),
        file.mediaType(),
        ByteString.copyFromUtf8(file.content()));
  }

  private Letter end(Optional<InvoicePapers> invoice) {
    addSums(papers.title());
    attachConfirmation(invoice);
    return addLink();
  }

  private void attachConfirmation(Optional<InvoicePapers> invoice) {
    invoice.ifPresentOrElse(
        found -> letter.attach(found.fileName(), PDF, printer.printInvoice(found, Paper.A4)),
        () -> letter.attach(papers.fileName(), PDF, printer.printOrder(papers, Paper.A4)));
  }

  private void addSums(String heading) {
    letter
        .subheading(heading)
        .facts(
            papers.sums().stream().map(sum -> new Letter.Fact(sum.label(), sum.amount())).toList())
        .paragraph(papers.summary());
  }

  private Letter addLink() {
    return letter
        .button(
            words.say("order.button"), refunds.links().apply(papers.order().record()).orElseThrow())
        .note(words.say("order.private"));
  }
}
