package dev.usher.mail.letter;

import static dev.usher.mail.letter.BookingLetters.PDF;

import com.google.common.base.Splitter;
import dev.usher.document.BookingPapers;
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

/** Writes the one mail of a paid order, or the request to pay an open one. */
public final class OrderLetter {
  /** No further part is attached once the files are this large. Each PDF has the logo and fonts. */
  private static final int MAX_ATTACHED_BYTES = 3 << 20;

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
      Optional<OldTickets> old,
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
    letter.paragraph(words.say("order.text")).paragraph(papers.balance().outcome());
    for (var part : papers.parts()) {
      describe(part);
      if (OrderPapers.isBooked(part)) {
        addTickets(part, goods);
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
      letter.paragraph(papers.balance().outcome());
      // The booking's letter has attached an invoice. Its receipt has only the tickets.
      if (goods.invoice().isEmpty()) {
        attachConfirmation();
      }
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
    goods.old().ifPresent(old -> old.addRefund(old.addTo(letter, printer)));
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

  private void addTickets(BookingPapers part, Goods goods) {
    var link = refunds.links().apply(part.booking());
    if (link.isEmpty()) {
      letter.note(words.say("order.part.elsewhere"));
      return;
    }
    letter
        .paragraph(part.newCodesNotice())
        .button(words.say("find.button", part.number()), link.get());
    var printable = goods.printable().get(part.booking().getBookingId());
    if (printable == null || letter.attachedBytes() >= MAX_ATTACHED_BYTES) {
      letter.note(words.say("order.part.linked"));
      return;
    }
    // An invoice has the receipts of all parts.
    var signed = goods.invoice().isPresent() ? printable.withoutReceipts() : printable;
    boolean hasTickets = !signed.tickets().isEmpty();
    if (hasTickets || !signed.receipts().isEmpty()) {
      letter.attach(
          PdfPrinter.fileName(signed, hasTickets),
          PDF,
          printer.print(List.of(signed), true, List.of(), Paper.A4));
    }
    if (hasTickets) {
      letter.note(words.say("order.part.attached") + " " + signed.returnRule());
      OldTickets.addCalendar(letter, signed);
    }
  }

  private Letter end(Optional<InvoicePapers> invoice) {
    addSums(papers.title());
    invoice.ifPresentOrElse(
        found -> InvoiceLetter.attach(letter, found, printer), this::attachConfirmation);
    return addLink();
  }

  private void attachConfirmation() {
    letter.attach(papers.fileName(), PDF, printer.printOrder(papers, Paper.A4));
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
