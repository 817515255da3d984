package dev.usher.document.pdf;

import static dev.usher.document.pdf.PdfSheet.BOTTOM;
import static dev.usher.document.pdf.PdfSheet.INK;
import static dev.usher.document.pdf.PdfSheet.LEFT;
import static dev.usher.document.pdf.PdfSheet.MUTED;
import static dev.usher.document.pdf.PdfSheet.RIGHT;
import static dev.usher.document.pdf.PdfSheet.ROLL_MARGIN;
import static dev.usher.document.pdf.PdfSheet.ROLL_WIDTH;
import static dev.usher.document.pdf.PdfSheet.TOP;

import dev.usher.document.Letterhead;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import java.io.IOException;

/** Paragraphs below the house's name, on as many pages of A4 or of a roll as they need. */
final class TextPages {
  static final Style SMALL = new Style(9, false, MUTED);
  static final Style PLAIN = new Style(10, false, INK);
  static final Style STRONG = new Style(12, true, INK);
  private static final int MAX_LINES = 16;
  private static final float QR_SIZE = 160;

  /** 55 to 90 mm from the top, which DL and C5 envelopes show. */
  private static final float WINDOW_TOP = 156;

  private static final float WINDOW_BOTTOM = 255;

  private final PdfSheet sheet;
  private final boolean isOnRoll;
  private float y;

  TextPages(PdfSheet sheet, boolean isOnRoll) {
    this.sheet = sheet;
    this.isOnRoll = isOnRoll;
  }

  void begin(Letterhead house, String title) throws IOException {
    begin(house, "", title);
  }

  /**
   * @param addressee name and postal address; on A4 they stand in the window of an envelope
   */
  void begin(Letterhead house, String addressee, String title) throws IOException {
    beginPage();
    if (isOnRoll) {
      write(house.name(), STRONG, 4);
    } else {
      sheet.house(house, house.name(), box());
      y += 44;
    }
    write(String.join(" · ", house.contact()), SMALL, 20);
    if (!addressee.isEmpty()) {
      y = isOnRoll ? y : Math.max(y, WINDOW_TOP);
      write(addressee, PLAIN, 20);
      y = isOnRoll ? y : Math.max(y, WINDOW_BOTTOM);
    }
    write(title, new Style(isOnRoll ? 14 : 22, true, INK, "H1"), 4);
  }

  void write(String text, Style style, float gap) throws IOException {
    makeRoom((text.lines().count() + 1) * style.lineHeight());
    y = (text.isEmpty() ? y : sheet.text(text, style, box(), MAX_LINES)) + gap;
  }

  /** One line, which shrinks to fit. */
  void writeLarge(String text, float size, float gap) throws IOException {
    makeRoom(2 * size);
    y = sheet.text(text, new Style(size, true, INK), box(), 1) + gap;
  }

  void qrCode(String code, String description) throws IOException {
    makeRoom(QR_SIZE);
    sheet.qrCode(code, description, new Box(box().x(), y, QR_SIZE));
    y += QR_SIZE;
  }

  /** The same below a caption, which stays on its page. */
  void qrCode(String code, String description, String caption) throws IOException {
    makeRoom(QR_SIZE + 2 * PLAIN.lineHeight());
    write(caption, PLAIN, 0);
    qrCode(code, description);
  }

  private void makeRoom(float height) throws IOException {
    if (y > BOTTOM - height) {
      endPage();
      beginPage();
    }
  }

  private Box box() {
    return isOnRoll
        ? new Box(ROLL_MARGIN, y, ROLL_WIDTH - 2 * ROLL_MARGIN)
        : new Box(LEFT, y, RIGHT - LEFT);
  }

  private void beginPage() throws IOException {
    sheet.newPage();
    y = isOnRoll ? ROLL_MARGIN : TOP;
  }

  void endPage() {
    if (isOnRoll) {
      sheet.cut(ROLL_WIDTH, y + ROLL_MARGIN);
    }
  }
}
