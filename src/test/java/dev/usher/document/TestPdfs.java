package dev.usher.document;

import com.google.protobuf.ByteString;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.NotFoundException;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.multi.qrcode.QRCodeMultiReader;
import dev.usher.mail.transport.Mail;
import java.awt.geom.Rectangle2D;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureElement;
import org.apache.pdfbox.pdmodel.documentinterchange.logicalstructure.PDStructureNode;
import org.apache.pdfbox.pdmodel.documentinterchange.markedcontent.PDMarkedContent;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFMarkedContentExtractor;
import org.apache.pdfbox.text.PDFTextStripper;
import org.apache.pdfbox.text.PDFTextStripperByArea;

/** Reads PDFs as a person and as a scanner would. */
public final class TestPdfs {
  private TestPdfs() {}

  /** The attachment whose name ends like this, such as ".pdf". */
  public static ByteString attachment(Mail mail, String ending) {
    return mail.attachments().stream()
        .filter(file -> file.fileName().endsWith(ending))
        .findFirst()
        .orElseThrow(() -> new AssertionError(mail + " has no " + ending))
        .content();
  }

  /** With single spaces instead of line breaks. */
  public static String text(ByteString pdf) {
    try (var document = Loader.loadPDF(pdf.toByteArray())) {
      return new PDFTextStripper().getText(document).replaceAll("[\\s\\u00a0]+", " ");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The text of each page. */
  public static List<String> pages(ByteString pdf) {
    try (var document = Loader.loadPDF(pdf.toByteArray())) {
      var stripper = new PDFTextStripper();
      stripper.setPageEnd("\f");
      return List.of(stripper.getText(document).split("\f"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The lines in a rectangle of the first page, in millimetres from its top left corner. */
  public static List<String> textIn(
      ByteString pdf, double left, double top, double width, double height) throws IOException {
    double points = 72 / 25.4;
    try (var document = Loader.loadPDF(pdf.toByteArray())) {
      var stripper = new PDFTextStripperByArea();
      stripper.addRegion(
          "", new Rectangle2D.Double(left * points, top * points, width * points, height * points));
      stripper.extractRegions(document.getPage(0));
      return stripper.getTextForRegion("").lines().map(String::strip).toList();
    }
  }

  /** As a screen reader gets it, such as {@code Document[H1[Hamlet]Figure[A code]]}. */
  public static String structure(ByteString pdf) throws IOException {
    try (var document = Loader.loadPDF(pdf.toByteArray())) {
      return structure(document.getDocumentCatalog().getStructureTreeRoot(), new HashMap<>());
    }
  }

  private static String structure(PDStructureNode node, Map<PDPage, List<PDMarkedContent>> pages)
      throws IOException {
    var text = new StringBuilder();
    for (var kid : node.getKids()) {
      if (kid instanceof PDStructureElement element) {
        var alternative = element.getAlternateDescription();
        text.append(element.getStructureType())
            .append('[')
            .append(alternative == null ? structure(element, pages) : alternative)
            .append(']');
      } else {
        var page = ((PDStructureElement) node).getPage();
        if (!pages.containsKey(page)) {
          var extractor = new PDFMarkedContentExtractor();
          extractor.processPage(page);
          pages.put(page, extractor.getMarkedContents());
        }
        pages.get(page).stream()
            .filter(content -> kid.equals(content.getMCID()))
            .forEach(content -> content.getContents().forEach(text::append));
      }
    }
    return text.toString().strip();
  }

  /** Renders each page, and decodes the QR codes in the pictures. */
  public static List<String> qrCodes(ByteString pdf) {
    var codes = new ArrayList<String>();
    try (var document = Loader.loadPDF(pdf.toByteArray())) {
      for (int page = 0; page < document.getNumberOfPages(); page++) {
        var image = new PDFRenderer(document).renderImageWithDPI(page, 144);
        int width = image.getWidth();
        int height = image.getHeight();
        var pixels =
            new RGBLuminanceSource(
                width, height, image.getRGB(0, 0, width, height, null, 0, width));
        codes.addAll(decode(new BinaryBitmap(new HybridBinarizer(pixels))));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return codes;
  }

  /**
   * This reader tries all candidates for the corners; the plain one misses a few codes in a
   * hundred.
   */
  private static List<String> decode(BinaryBitmap page) {
    try {
      var found =
          new QRCodeMultiReader().decodeMultiple(page, Map.of(DecodeHintType.TRY_HARDER, true));
      return List.of(found).stream().map(result -> result.getText()).distinct().toList();
    } catch (NotFoundException e) {
      return List.of();
    }
  }
}
