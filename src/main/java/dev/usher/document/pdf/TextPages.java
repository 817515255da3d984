package dev.usher.document.pdf;

import static dev.usher.document.pdf.PdfSheet.BOTTOM;
import static dev.usher.document.pdf.PdfSheet.INK;
import static dev.usher.document.pdf.PdfSheet.LEFT;
import static dev.usher.document.pdf.PdfSheet.MUTED;
import static dev.usher.document.pdf.PdfSheet.RIGHT;
import static dev.usher.document.pdf.PdfSheet.ROLL_MARGIN;
import static dev.usher.document.pdf.PdfSheet.ROLL_WIDTH;
import static dev.usher.document.pdf.PdfSheet.TOP;

import dev.usher.document.BookingPapers;
import dev.usher.document.Letterhead;
import dev.usher.document.OrderPapers.Sum;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import java.io.IOException;
import java.util.List;

/** Paragraphs below the house's name, on as many pages of A4 or of a roll as they need. */
final class TextPages {
  static final Style SMALL = new Style(9, false, MUTED);
  static final Style PLAIN = new Style(10, false, INK);
  static final Style STRONG = new Style(12, true, INK);
  private static final int MAX_LINES = 16;
  private static final float QR_SIZE = 160;
  private static final float MAX_SUMS_WIDTH = 300;

  private static final float MM = 72 / 25.4f;

  // A letter has the places of DIN 5008 form B. DL and C6/5 envelopes show its address field, which
  // is 45 to 90 mm from the top and 20 to 105 mm from the left.
  private static final float LETTER_LEFT = 25 * MM;
  private static final Box RETURN_ADDRESS = new Box(LETTER_LEFT, 56 * MM, 80 * MM);
  private static final Box ADDRESS = new Box(LETTER_LEFT, 62.7f * MM, 80 * MM);
  private static final Box CODE = new Box(125 * MM, 50 * MM, 32 * MM);
  private static final Box CODE_CAPTION = new Box(158 * MM, 52 * MM, RIGHT - 158 * MM);
  private static final float DATE_TOP = 87 * MM;
  private static final float LETTER_TOP = 98.5f * MM;

  private final PdfSheet sheet;
  private final boolean isOnRoll;
  private float left = LEFT;
  private float y;

  /** The first line of a letter's further pages. */
  private String runningHead = "";

  TextPages(PdfSheet sheet, boolean isOnRoll) {
    this.sheet = sheet;
    this.isOnRoll = isOnRoll;
  }

  void begin(Letterhead house, String title) throws IOException {
    begin(house, "", title);
  }

  /**
   * On A4 the addressee stands in the window of an envelope, and each further page names them.
   *
   * @param addressee name and postal address, line by line
   * @param date empty for none
   */
  void beginLetter(Letterhead house, String addressee, String date, String title)
      throws IOException {
    if (isOnRoll) {
      begin(house, addressee, title);
      return;
    }
    left = LETTER_LEFT;
    beginPage();
    sheet.house(house, house.name(), box());
    y += 40;
    var sender = house.seller().isEmpty() ? house.name() : String.join(" · ", house.seller());
    var contact = String.join(" · ", house.contact());
    sheet.text(sender + "\n" + contact, SMALL, box(), 3);
    sheet.text(sender, new Style(7, false, MUTED), RETURN_ADDRESS, 2);
    sheet.text(addressee, new Style(9.9f, false, INK), ADDRESS, 6);
    sheet.rightAligned(date, PLAIN, RIGHT, DATE_TOP);
    y = LETTER_TOP;
    write(title, new Style(13, true, INK, "H1"), 6);
    runningHead = BookingPapers.join(" · ", addressee.lines().findFirst().orElse(""), title);
  }

  /** Draws a small code beside the address of a letter on A4, where the envelope covers it. */
  void codeBesideAddress(String code, String caption) throws IOException {
    sheet.qrCode(code, caption, CODE);
    sheet.text(caption, SMALL, CODE_CAPTION, 7);
  }

  boolean isOnRoll() {
    return isOnRoll;
  }

  /** The height that is left on this page, without the line that {@link #write} keeps free. */
  float room() {
    return BOTTOM - y - STRONG.lineHeight();
  }

  float height(String text, Style style) {
    return sheet.height(text, style, box().width());
  }

  /** Fills one column after the other. A cell has one line, and is cut off if it is too long. */
  void writeColumns(List<String> cells, int columns, Style style) throws IOException {
    int rows = Math.ceilDiv(cells.size(), columns);
    makeRoom(rows * style.lineHeight());
    float width = box().width() / columns;
    for (int i = 0; i < cells.size(); i++) {
      int column = i / rows;
      var cell = new Box(box().x() + column * width, y + i % rows * style.lineHeight(), width - 10);
      sheet.text(cells.get(i), style, cell, 1);
    }
    y += rows * style.lineHeight();
  }

  /** Writes a row for each sum, with the amounts aligned on the right. */
  void writeSums(List<Sum> sums, Style style) throws IOException {
    float width = Math.min(box().width(), MAX_SUMS_WIDTH);
    for (var sum : sums) {
      makeRoom(2 * style.lineHeight());
      float labelWidth = width - sheet.width(sum.amount(), style) - style.size();
      y = sheet.text(sum.label() + ":", style, new Box(box().x(), y, labelWidth), MAX_LINES);
      sheet.rightAligned(sum.amount(), style, box().x() + width, y - style.lineHeight());
    }
  }

  void skip(float gap) {
    y += gap;
  }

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
      write(addressee, PLAIN, 20);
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
      write(runningHead, SMALL, runningHead.isEmpty() ? 0 : 12);
    }
  }

  private Box box() {
    return isOnRoll
        ? new Box(ROLL_MARGIN, y, ROLL_WIDTH - 2 * ROLL_MARGIN)
        : new Box(left, y, RIGHT - left);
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
