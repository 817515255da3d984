package dev.usher.document.pdf;

import static dev.usher.document.BookingPapers.join;
import static dev.usher.document.pdf.PdfSheet.BOTTOM;
import static dev.usher.document.pdf.PdfSheet.INK;
import static dev.usher.document.pdf.PdfSheet.LEFT;
import static dev.usher.document.pdf.PdfSheet.MUTED;
import static dev.usher.document.pdf.PdfSheet.RIGHT;
import static dev.usher.document.pdf.PdfSheet.ROLL_MARGIN;
import static dev.usher.document.pdf.PdfSheet.ROLL_WIDTH;
import static dev.usher.document.pdf.PdfSheet.TOP;

import dev.usher.document.BookingPapers;
import dev.usher.document.OrderPapers;
import dev.usher.document.Wording;
import dev.usher.document.pdf.PdfPrinter.Paper;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import dev.usher.document.receipt.ReceiptDocument;
import dev.usher.seats.booking.CounterMoney;
import dev.usher.seats.booking.Orders;
import dev.usher.seats.proto.MoneyMovement;
import dev.usher.seats.proto.RefundRecord;
import dev.usher.seats.proto.TaxedAmount;
import dev.usher.ticket.BookingName;
import dev.usher.ticket.BookingNumber;
import dev.usher.ticket.WayToPay;
import java.io.IOException;
import java.util.function.Supplier;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;

/** A receipt or credit note, on as many pages as its lines need. */
final class ReceiptPages {
  /**
   * @param amountWidth of the last column, with the gap before it; likewise {@code vatWidth}
   * @param labelWidth of the names of the facts above the table
   */
  private record Layout(
      float margin, float right, float amountWidth, float vatWidth, float labelWidth) {
    float width() {
      return right - margin;
    }

    Box across(float y) {
      return new Box(margin, y, width());
    }
  }

  private static final Layout A4 = new Layout(LEFT, RIGHT, 110, 56, 116);
  private static final Layout ROLL = new Layout(ROLL_MARGIN, ROLL_WIDTH - ROLL_MARGIN, 62, 34, 80);

  private static final Style SMALL = new Style(9, false, MUTED);
  private static final Style PLAIN = new Style(10, false, INK);
  private static final Style STRONG = new Style(12, true, INK);

  private final PdfSheet sheet;
  private final BookingPapers papers;
  private final Wording words;
  private final ReceiptDocument receipt;
  private final String title;
  private final boolean isOnRoll;
  private final Layout layout;
  private float y;

  ReceiptPages(PdfSheet sheet, BookingPapers papers, ReceiptDocument receipt, Paper paper) {
    this.isOnRoll = paper == Paper.ROLL;
    this.layout = isOnRoll ? ROLL : A4;
    this.sheet = sheet;
    this.papers = papers.untranslated();
    this.words = papers.words();
    this.receipt = receipt;
    this.title = papers.titleOf(receipt);
  }

  void draw() throws IOException {
    sheet.newPage();
    head();
    sheet.tags().enter("Table");
    row(
        words.say("receipt.item"),
        words.say("receipt.vat"),
        words.say("receipt.amount"),
        SMALL,
        sheet.tags()::addColumnHeader);
    rule();
    for (var line : receipt.lines()) {
      var kind = papers.kind(line.getKindDisplayName());
      item(
          papers.seatNameAt(receipt.record().getRevision(), line.getSeatId())
              + (isOnRoll ? "\n" : " · ")
              + kind,
          line.getTicket(),
          PLAIN);
      if (line.getDiscountMinor() > 0) {
        var discount = money(line.getDiscountMinor());
        row(words.say("receipt.discount", discount, line.getPromoSpelling()), "", "", SMALL);
      }
      if (line.hasFee()) {
        item(words.say("receipt.fee"), line.getFee(), SMALL);
      }
      rule();
    }
    totals();
    sheet.tags().leave();
    endPage();
  }

  private void endPage() {
    if (isOnRoll) {
      sheet.cut(ROLL_WIDTH, y + ROLL_MARGIN);
    }
  }

  private void head() throws IOException {
    var seller = receipt.seller();
    var name = seller.getDisplayName().isEmpty() ? seller.getLegalName() : seller.getDisplayName();
    var shownName = name.isEmpty() ? papers.house().name() : name;
    if (isOnRoll) {
      y = sheet.text(shownName, STRONG, layout.across(ROLL_MARGIN), 2);
    } else {
      sheet.house(papers.house(), shownName, layout.across(TOP));
      y = TOP + 44;
    }
    var details =
        join(
            "\n",
            seller.getLegalName(),
            seller.getPostalAddress(),
            seller.getVatId().isEmpty() ? "" : words.say("receipt.vat-id", seller.getVatId()),
            join(" · ", seller.getContactEmail(), seller.getTelephone()));
    y = sheet.text(details, SMALL, layout.across(y), 12) + 28;
    y = sheet.text(title, new Style(isOnRoll ? 14 : 22, true, INK, "H1"), layout.across(y), 1) + 12;
    fact(
        "receipt.buyer",
        join("\n", receipt.buyer().getDisplayName(), receipt.buyer().getPostalAddress()));
    fact("receipt.date", words.date(receipt.issueTime()));
    if (receipt.isInvoice()) {
      fact("invoice.due", words.date(receipt.dueTime()));
      fact("invoice.account", seller.getBankAccount());
    }
    fact("receipt.corrects", receipt.correctedNumber());
    fact("booking", receipt.bookingNumber());
    if (Orders.isPart(papers.booking())) {
      fact("receipt.order", BookingNumber.of(BookingName.ORDERS, papers.booking().getOrderId()));
    }
    fact("event", receipt.event().getDisplayName());
    fact("receipt.event-date", words.dayAndTime(receipt.eventStart()));
    y += 20;
  }

  private void fact(String key, String value) throws IOException {
    if (!value.isEmpty()) {
      float indent = layout.labelWidth();
      sheet.text(
          words.say(key), new Style(10, false, MUTED), new Box(layout.margin(), y, indent - 6), 1);
      y =
          sheet.text(
                  value, PLAIN, new Box(layout.margin() + indent, y, layout.width() - indent), 12)
              + 3;
    }
  }

  private void item(String text, TaxedAmount amount, Style style) throws IOException {
    var rate = amount.hasVatRate() ? words.percent(amount.getVatRate()) : "";
    row(text, rate, money(amount.getGrossMinor()), style);
  }

  private void totals() throws IOException {
    y += 4;
    row(words.say("total"), "", money(receipt.totalMinor()), STRONG);
    y += 6;
    for (var total : receipt.vatTotals()) {
      if (receipt.isExempt(total)) {
        row(
            words.say("receipt.exempt", money(total.grossMinor()), receipt.taxExemption()),
            "",
            "",
            SMALL);
      } else if (total.rate().isPresent()) {
        var rate = words.percent(total.rate().getAsInt());
        var text = words.say("receipt.vat-total", rate, money(total.netMinor()));
        row(text, "", money(total.vatMinor()), SMALL);
      }
    }
    y += 12;
    for (var payment : receipt.payments()) {
      var text = OrderPapers.paidWith(words, payment, WayToPay.ofField(payment.getWayToPay()));
      row(text, "", money(payment.getAmountMinor()), PLAIN);
    }
    if (receipt.isCreditNote()) {
      refunds();
    }
    if (receipt.correctedPayments().isPresent()) {
      var day = words.date(papers.at(receipt.correctedPayments().get().timeMs()));
      row(words.say("receipt.payment-corrected", day), "", "", SMALL);
    }
  }

  /**
   * A part of an order owes by itself only what was paid for it at the till. What goes back to an
   * order or to exchanged tickets may only lower their invoice, so it is not called a refund.
   */
  private void refunds() throws IOException {
    var refund = receipt.record().getRefund();
    boolean isPart = Orders.isPart(papers.booking());
    long own = isPart ? refund.getPayoutMinor() : receipt.refundMinor() - toOldTickets();
    if (receipt.refundMinor() > own) {
      row(
          words.say(isPart ? "receipt.to-order" : "receipt.to-old-booking"),
          "",
          money(receipt.refundMinor() - own),
          PLAIN);
    }
    if (own > 0) {
      boolean isSetOff = CounterMoney.isSetOff(papers.booking(), refund.getNumber());
      row(words.say(isSetOff ? "receipt.to-booking" : "refund"), "", money(own), PLAIN);
    }
  }

  /** Only an exchange that may leave money open can have had unpaid old tickets. */
  private long toOldTickets() {
    var booking = papers.booking();
    return booking.getRefundsList().stream()
        .filter(any -> booking.getCounter().getOrigin().getTraced())
        .filter(refund -> refund.getMethod() == MoneyMovement.Method.METHOD_EXCHANGE)
        .filter(refund -> refund.getCreateTimeMillis() == receipt.record().getTimeMillis())
        .filter(refund -> refund.getNumber() <= receipt.record().getRefund().getNumber())
        .mapToLong(RefundRecord::getAmountMinor)
        .sum();
  }

  private void row(String text, String vat, String amount, Style style) throws IOException {
    row(text, vat, amount, style, () -> sheet.tags().add("TD"));
  }

  private void row(
      String text, String vat, String amount, Style style, Supplier<PDStructureElement> newCell)
      throws IOException {
    if (y > BOTTOM - 2 * style.lineHeight()) {
      endPage();
      sheet.newPage();
      y =
          sheet.text(
                  title,
                  new Style(12, true, INK, PdfTags.ARTIFACT),
                  layout.across(layout.margin()),
                  1)
              + 16;
    }
    float top = y;
    float vatRight = layout.right() - layout.amountWidth();
    float textWidth = vatRight - layout.vatWidth() - layout.margin();
    var tags = sheet.tags();
    tags.enter("TR");
    tags.enter(newCell.get());
    y = sheet.text(text, style, new Box(layout.margin(), top, textWidth), isOnRoll ? 12 : 4) + 3;
    tags.leave();
    tags.enter(newCell.get());
    sheet.rightAligned(vat, style, vatRight, top);
    tags.leave();
    tags.enter(newCell.get());
    sheet.rightAligned(amount, style, layout.right(), top);
    tags.leave();
    tags.leave();
  }

  private void rule() throws IOException {
    sheet.fill(layout.across(y + 2), 0.5f, PdfSheet.RULE);
    y += 7;
  }

  private String money(long minor) {
    return words.money(minor, receipt.currency());
  }
}
