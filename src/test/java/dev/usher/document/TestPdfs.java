package dev.usher.document;

import com.google.protobuf.ByteString;
import com.google.zxing.BinaryBitmap;
import com.google.zxing.DecodeHintType;
import com.google.zxing.NotFoundException;
import com.google.zxing.RGBLuminanceSource;
import com.google.zxing.common.HybridBinarizer;
import com.google.zxing.multi.qrcode.QRCodeMultiReader;
import dev.usher.mail.transport.Mail;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.pdfbox.Loader;
import org.apache.pdfbox.rendering.PDFRenderer;
import org.apache.pdfbox.text.PDFTextStripper;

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
