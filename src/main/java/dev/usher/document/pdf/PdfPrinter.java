package dev.usher.document.pdf;

import com.google.protobuf.ByteString;
import dev.usher.document.BookingPapers;
import dev.usher.document.Wording;
import dev.usher.receipt.ReceiptDocument;
import dev.usher.seats.proto.TicketLine;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.imageio.ImageIO;
import javax.imageio.stream.MemoryCacheImageInputStream;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.graphics.image.LosslessFactory;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints tickets and receipts. It prints one file at a time, since fonts cannot be shared between
 * threads, and its calls block.
 */
public final class PdfPrinter {
  private static final Logger log = LoggerFactory.getLogger(PdfPrinter.class);

  /**
   * In pixels: about 300 dpi where the logo is drawn. Larger ones are thinned out as they are read.
   */
  private static final int LOGO_WIDTH = 540;

  private static final int LOGO_HEIGHT = 150;

  /** A small file can claim a huge picture. */
  private static final int MAX_LOGO_SIDE = 8192;

  /** A WebP file is decoded whole. */
  private static final long MAX_WEBP_PIXELS = 8_000_000;

  private final List<Path> fontPlaces;
  private @Nullable PdfFonts fonts;
  private ByteString logoFile = ByteString.EMPTY;
  private Optional<BufferedImage> logo = Optional.empty();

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

  /** A page for each ticket, then the receipts. Give at least one of either. */
  public synchronized ByteString print(
      BookingPapers papers, List<TicketLine> tickets, List<ReceiptDocument> receipts) {
    if (fonts == null) {
      fonts = new PdfFonts(fontPlaces);
    }
    try {
      return print(papers, tickets, receipts, fonts);
    } catch (UncheckedIOException | IllegalArgumentException | IndexOutOfBoundsException e) {
      log.warn("printing again without other fonts: cause={}", e.getClass().getName());
      return print(papers, tickets, receipts, new PdfFonts(List.of()));
    }
  }

  private ByteString print(
      BookingPapers papers,
      List<TicketLine> tickets,
      List<ReceiptDocument> receipts,
      PdfFonts usable) {
    try (var document = new PDDocument()) {
      var info = document.getDocumentInformation();
      info.setTitle(Wording.oneLine(papers.event().getDisplayName()) + " · " + papers.number());
      info.setAuthor(Wording.oneLine(papers.house().name()));
      document.getDocumentCatalog().setLanguage(papers.words().language());
      try (var sheet = new PdfSheet(document, usable, logo(document, papers.house().logo()))) {
        for (int i = 0; i < tickets.size(); i++) {
          new TicketPage(sheet, papers, tickets.get(i)).draw(i + 1, tickets.size());
        }
        for (var receipt : receipts) {
          new ReceiptPages(sheet, papers, receipt).draw();
        }
      }
      var file = ByteString.newOutput();
      document.save(file);
      return file.toByteString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private Optional<PDImageXObject> logo(PDDocument document, ByteString file) throws IOException {
    if (!file.equals(logoFile)) {
      logoFile = file;
      logo = file.isEmpty() ? Optional.empty() : decode(file);
    }
    return logo.isPresent()
        ? Optional.of(LosslessFactory.createFromImage(document, logo.get()))
        : Optional.empty();
  }

  /** Empty for a file that is damaged or too large. */
  private static Optional<BufferedImage> decode(ByteString file) {
    try (var in = new MemoryCacheImageInputStream(file.newInput())) {
      var reader = ImageIO.getImageReaders(in).next();
      try {
        reader.setInput(in, true, true);
        int width = reader.getWidth(0);
        int height = reader.getHeight(0);
        boolean isWebp = reader.getFormatName().equalsIgnoreCase("webp");
        if (Math.max(width, height) > MAX_LOGO_SIDE
            || (isWebp && (long) width * height > MAX_WEBP_PIXELS)) {
          throw new IOException("too large");
        }
        int step = Math.max(1, Math.max(width / LOGO_WIDTH, height / LOGO_HEIGHT));
        if (isWebp) {
          return Optional.of(thinned(reader.read(0), step));
        }
        var options = reader.getDefaultReadParam();
        options.setSourceSubsampling(step, step, 0, 0);
        return Optional.of(reader.read(0, options));
      } finally {
        reader.dispose();
      }
    } catch (IOException | RuntimeException | LinkageError e) {
      log.warn("PDFs have no logo, since it is damaged or too large; set a smaller one");
      return Optional.empty();
    }
  }

  private static BufferedImage thinned(BufferedImage whole, int step) {
    int width = Math.ceilDiv(whole.getWidth(), step);
    int height = Math.ceilDiv(whole.getHeight(), step);
    var small = new BufferedImage(width, height, BufferedImage.TYPE_INT_ARGB);
    for (int y = 0; y < height; y++) {
      for (int x = 0; x < width; x++) {
        small.setRGB(x, y, whole.getRGB(x * step, y * step));
      }
    }
    return small;
  }
}
