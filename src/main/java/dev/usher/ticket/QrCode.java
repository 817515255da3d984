package dev.usher.ticket;

import com.google.zxing.BarcodeFormat;
import com.google.zxing.EncodeHintType;
import com.google.zxing.WriterException;
import com.google.zxing.common.BitMatrix;
import com.google.zxing.qrcode.QRCodeWriter;
import com.google.zxing.qrcode.decoder.ErrorCorrectionLevel;
import java.util.Map;

/** Draws the text of a {@link TicketCode} as a QR code. */
public final class QrCode {
  private QrCode() {}

  /**
   * An SVG image that scales to any size. It is black on its own white background and includes the
   * quiet zone, so it can be scanned on a dark page.
   */
  public static String svg(String text) {
    var modules = modules(text);
    int size = modules.getWidth();
    var path = new StringBuilder();
    for (int y = 0; y < size; y++) {
      var row = modules.getRow(y, null);
      for (int x = row.getNextSet(0); x < size; ) {
        int end = row.getNextUnset(x);
        path.append("M" + x + " " + y + "H" + end + "v1H" + x + "z");
        x = row.getNextSet(end);
      }
    }
    return """
    <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1$s %1$s" shape-rendering="crispEdges">\
    <rect width="%1$s" height="%1$s" fill="#fff"/><path d="%2$s" fill="#000"/></svg>\
    """
        .formatted(size, path);
  }

  /** One pixel for each module, with the quiet zone. */
  public static BitMatrix modules(String text) {
    var hints = Map.of(EncodeHintType.ERROR_CORRECTION, ErrorCorrectionLevel.M);
    try {
      return new QRCodeWriter().encode(text, BarcodeFormat.QR_CODE, 0, 0, hints);
    } catch (WriterException e) {
      throw new IllegalArgumentException(text.length() + " characters do not fit a QR code", e);
    }
  }
}
