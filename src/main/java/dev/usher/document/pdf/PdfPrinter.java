package dev.usher.document.pdf;

import com.google.common.xml.XmlEscapers;
import com.google.protobuf.ByteString;
import dev.usher.document.BillPapers;
import dev.usher.document.BookingPapers;
import dev.usher.document.InvoicePapers;
import dev.usher.document.Letterhead;
import dev.usher.document.OrderPapers;
import dev.usher.document.VoucherPaper;
import dev.usher.document.Wording;
import dev.usher.document.receipt.ReceiptDocument;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.apache.pdfbox.filter.Filter;
import org.apache.pdfbox.multipdf.PDFCloneUtility;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.common.PDMetadata;
import org.apache.pdfbox.pdmodel.common.PDStream;
import org.apache.pdfbox.pdmodel.graphics.image.LosslessFactory;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.pdmodel.interactive.viewerpreferences.PDViewerPreferences;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints tickets, receipts, confirmations and vouchers. It prints one file at a time, since fonts
 * cannot be shared between threads, and its calls block.
 */
public final class PdfPrinter {
  public enum Paper {
    A4,
    /** For a ticket printer. It has no room for receipts: they come on A4, and only alone. */
    TICKET,
    /** For a receipt printer of 80 mm. */
    ROLL
  }

  private static final Logger log = LoggerFactory.getLogger(PdfPrinter.class);

  private static final String XMP =
      """
      <x:xmpmeta xmlns:x="adobe:ns:meta/">
      <rdf:RDF xmlns:rdf="http://www.w3.org/1999/02/22-rdf-syntax-ns#">
      <rdf:Description rdf:about="" xmlns:dc="http://purl.org/dc/elements/1.1/"
          xmlns:pdfuaid="http://www.aiim.org/pdfua/ns/id/" pdfuaid:part="1">
      <dc:title><rdf:Alt><rdf:li xml:lang="x-default">TITLE</rdf:li></rdf:Alt></dc:title>
      </rdf:Description></rdf:RDF></x:xmpmeta>
      """;

  static {
    // The default level takes much longer, for files that are hardly smaller.
    System.setProperty(Filter.SYSPROP_DEFLATELEVEL, "2");
  }

  private final List<Path> fontPlaces;
  private @Nullable PdfFonts fonts;
  private ByteString logoFile = ByteString.EMPTY;

  /** Compressed once, in a document of its own that is only in the heap. */
  private @Nullable PDImageXObject logo;

  /**
   * @param fontPlaces TrueType files, and directories with them, for characters that the own font
   *     lacks; the preferred first
   */
  public PdfPrinter(List<Path> fontPlaces) {
    this.fontPlaces = fontPlaces;
  }

  /** With these fonts, then those of the machine. */
  public static PdfPrinter withSystemFonts(List<Path> fontFiles) {
    return new PdfPrinter(
        Stream.concat(fontFiles.stream(), PdfFonts.SYSTEM_DIRECTORIES.stream()).toList());
  }

  /** Such as {@code tickets-7KQ2-M9XD.pdf}; only ASCII. */
  public static String fileName(BookingPapers papers, boolean hasTickets) {
    return papers.words().say(hasTickets ? "file.tickets" : "file.receipts", papers.number())
        + ".pdf";
  }

  /** Prints only these receipts of a booking, on A4. Give at least one. */
  public ByteString printReceipts(BookingPapers papers, List<ReceiptDocument> receipts) {
    return render(Cover.of(papers), sheet -> drawReceipts(sheet, papers, receipts, Paper.A4));
  }

  /** Prints only the tickets of a night's bookings, on A4. They must have at least one. */
  public ByteString printTickets(List<BookingPapers> night) {
    return render(Cover.of(night.getFirst()), sheet -> drawTickets(sheet, night, Paper.A4));
  }

  /**
   * Prints each booking's tickets and then its receipts. An invoice comes before the first receipt
   * that it covers.
   */
  public ByteString print(
      List<BookingPapers> all, boolean withTickets, List<InvoicePapers> invoices, Paper paper) {
    return printNights(all.stream().map(List::of).toList(), withTickets, invoices, paper);
  }

  /** As {@link #print}, but all tickets come before the first receipt, and are counted as one. */
  public ByteString printNight(
      List<BookingPapers> night, boolean withTickets, List<InvoicePapers> invoices, Paper paper) {
    return printNights(List.of(night), withTickets, invoices, paper);
  }

  private ByteString printNights(
      List<List<BookingPapers>> nights,
      boolean withTickets,
      List<InvoicePapers> invoices,
      Paper paper) {
    var all = nights.stream().flatMap(List::stream).toList();
    return render(
        Cover.of(all.getFirst()),
        sheet -> {
          var waiting = new ArrayList<>(invoices);
          for (var night : nights) {
            int drawn = withTickets ? drawTickets(sheet, night, paper) : 0;
            if (paper == Paper.TICKET && drawn > 0) {
              continue;
            }
            for (var each : night) {
              var covering = waiting.stream().filter(invoice -> invoice.covers(each)).toList();
              for (var invoice : covering) {
                new BillPages(new TextPages(sheet, paper == Paper.ROLL)).draw(invoice);
              }
              drawReceipts(sheet, each, each.receipts(), paper);
              for (var invoice : withTickets ? List.<InvoicePapers>of() : covering) {
                for (var other : invoice.invoicedBesides(all)) {
                  drawReceipts(sheet, other, other.receipts(), paper);
                }
              }
              waiting.removeIf(invoice -> invoice.covers(each));
            }
          }
        });
  }

  /** Prints an invoice with all its receipts; on A4 unless the paper is a roll. */
  public ByteString printInvoice(InvoicePapers invoice, Paper paper) {
    return printInvoices(List.of(invoice), paper);
  }

  /** Prints at least one invoice, each as {@link #printInvoice} does. */
  public ByteString printInvoices(List<InvoicePapers> all, Paper paper) {
    var first = all.getFirst();
    return render(
        new Cover(first.house(), first.words(), first.title()),
        sheet -> {
          for (var invoice : all) {
            new BillPages(new TextPages(sheet, paper == Paper.ROLL)).draw(invoice);
            for (var each : invoice.ownBookings()) {
              drawReceipts(sheet, each, each.receipts(), paper);
            }
          }
        });
  }

  /** Returns the number of tickets. */
  private static int drawTickets(PdfSheet sheet, List<BookingPapers> night, Paper paper)
      throws IOException {
    int count = night.stream().mapToInt(papers -> papers.tickets().size()).sum();
    int number = 0;
    for (var papers : night) {
      for (var ticket : papers.tickets()) {
        number++;
        switch (paper) {
          case A4 -> new TicketPage(sheet, papers, ticket).draw(number, count);
          case TICKET -> new SmallTicket(sheet, papers, ticket).drawOnCard();
          case ROLL -> new SmallTicket(sheet, papers, ticket).drawOnRoll();
        }
      }
    }
    return count;
  }

  private static void drawReceipts(
      PdfSheet sheet, BookingPapers papers, List<ReceiptDocument> receipts, Paper paper)
      throws IOException {
    for (var receipt : receipts) {
      new ReceiptPages(sheet, papers, receipt, paper).draw();
    }
  }

  /**
   * @param addressee name and postal address, line by line
   * @param link path and fragment; empty for none
   */
  public record AddressedBill(BillPapers papers, String addressee, String link) {}

  /** At least one; on A4 unless the paper is a roll. */
  public ByteString printBills(List<AddressedBill> letters, ZonedDateTime now, Paper paper) {
    var first = letters.getFirst().papers();
    return render(
        new Cover(first.house(), first.words(), Wording.oneLine(first.title())),
        sheet -> {
          for (var letter : letters) {
            new BillPages(new TextPages(sheet, paper == Paper.ROLL)).draw(letter, now);
          }
        });
  }

  /**
   * @param addressee name and postal address, line by line
   * @param bookings at least one
   */
  public record AddressedTickets(String addressee, List<BookingPapers> bookings) {}

  /** For each addressee a cover page and then the tickets, on A4. Give at least one. */
  public ByteString printForPost(List<AddressedTickets> all, ZonedDateTime now) {
    return render(
        Cover.of(all.getFirst().bookings().getFirst()),
        sheet -> {
          for (var post : all) {
            new BillPages(new TextPages(sheet, false)).drawCover(post, now);
            for (var each : post.bookings()) {
              drawTickets(sheet, List.of(each), Paper.A4);
            }
          }
        });
  }

  /** The confirmation of an open reservation; on A4 unless the paper is a roll. */
  public ByteString printReservation(BookingPapers papers, String customer, Paper paper) {
    return render(
        Cover.of(papers),
        sheet -> new ReservationPages(sheet, papers, paper == Paper.ROLL).draw(customer));
  }

  /** On A4 unless the paper is a roll. */
  public ByteString printOrder(OrderPapers order, Paper paper) {
    return render(
        new Cover(order.house(), order.words(), order.title()),
        sheet -> new OrderPages(new TextPages(sheet, paper == Paper.ROLL)).draw(order));
  }

  /** On A4 unless the paper is a roll. */
  public ByteString printVoucher(VoucherPaper voucher, String dedication, Paper paper) {
    return render(
        new Cover(voucher.house(), voucher.words(), voucher.title()),
        sheet -> {
          if (paper == Paper.ROLL) {
            new OrderPages(new TextPages(sheet, true)).draw(voucher, dedication);
          } else {
            new VoucherPage(sheet, voucher).draw(dedication);
          }
        });
  }

  private record Cover(Letterhead house, Wording words, String title) {
    static Cover of(BookingPapers papers) {
      return new Cover(
          papers.house(),
          papers.words(),
          Wording.oneLine(papers.event().getDisplayName()) + " · " + papers.number());
    }
  }

  private interface Pages {
    void drawOn(PdfSheet sheet) throws IOException;
  }

  private synchronized ByteString render(Cover cover, Pages pages) {
    if (fonts == null) {
      fonts = new PdfFonts(fontPlaces);
    }
    try {
      return render(cover, pages, fonts);
    } catch (UncheckedIOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      log.warn("printing again without other fonts: cause={}", e.getClass().getName());
      return render(cover, pages, new PdfFonts(List.of()));
    }
  }

  private ByteString render(Cover cover, Pages pages, PdfFonts usable) {
    try (var document = new PDDocument()) {
      describe(document, cover);
      try (var sheet = new PdfSheet(document, usable, logo(document, cover.house().logo()))) {
        pages.drawOn(sheet);
      }
      var file = ByteString.newOutput();
      document.save(file);
      return file.toByteString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Title and language, where PDF/UA asks for them. */
  private static void describe(PDDocument document, Cover cover) throws IOException {
    var title = cover.title();
    var info = document.getDocumentInformation();
    info.setTitle(title);
    info.setAuthor(Wording.oneLine(cover.house().name()));
    var xmp = XMP.replace("TITLE", XmlEscapers.xmlContentEscaper().escape(title));
    var preferences = new PDViewerPreferences();
    preferences.setDisplayDocTitle(true);
    var catalog = document.getDocumentCatalog();
    catalog.setLanguage(cover.words().language());
    catalog.setMetadata(new PDMetadata(document, ByteString.copyFromUtf8(xmp).newInput()));
    catalog.setViewerPreferences(preferences);
  }

  /** The logo of a letterhead is small, and Usher has written it, so decoding it is safe. */
  private Optional<PDImageXObject> logo(PDDocument document, ByteString file) throws IOException {
    if (file.isEmpty()) {
      return Optional.empty();
    }
    if (logo == null || !file.equals(logoFile)) {
      var image = ImageIO.read(new MemoryCacheImageInputStream(file.newInput()));
      logo = LosslessFactory.createFromImage(new PDDocument(), image);
      logoFile = file;
    }
    var copy = new PDFCloneUtility(document) {}.cloneForNewDocument(logo.getCOSObject());
    return Optional.of(new PDImageXObject(new PDStream(copy), null));
  }
}
