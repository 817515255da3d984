package dev.usher.document.pdf;

import static dev.usher.document.pdf.PdfSheet.INK;
import static dev.usher.document.pdf.PdfSheet.LEFT;
import static dev.usher.document.pdf.PdfSheet.RIGHT;
import static dev.usher.document.pdf.PdfSheet.TOP;

import dev.usher.document.BookingPapers;
import dev.usher.document.VoucherPaper;
import dev.usher.document.pdf.PdfSheet.Box;
import dev.usher.document.pdf.PdfSheet.Style;
import dev.usher.seats.proto.VoucherRecord;
import java.io.IOException;

/** A voucher on A4: a card in the house's colour, with a ribbon unless it is credit. */
record VoucherPage(PdfSheet sheet, VoucherPaper paper) {
  private static final float WIDTH = RIGHT - LEFT;
  private static final float MARGIN = 32;
  private static final float CARD_TOP = TOP + 56;
  private static final float CARD_HEIGHT = 270;
  private static final float RIBBON_WIDTH = 24;
  private static final float QR_SIZE = 132;
  private static final int GOLD = 0xe3c170;
  private static final int DARK_GOLD = 0xb8923f;

  void draw(String dedication) throws IOException {
    var house = paper.house();
    var words = paper.words();
    boolean isGift = paper.voucher().getOrigin() != VoucherRecord.Origin.ORIGIN_CREDIT;
    sheet.newPage();
    sheet.house(house, house.name(), new Box(LEFT, TOP, WIDTH));
    sheet.fill(new Box(LEFT, CARD_TOP, WIDTH), CARD_HEIGHT, house.color());
    int ink = house.colorOnAccent();
    if (isGift) {
      drawRibbon(RIGHT - 84, CARD_TOP + 70);
      sheet.text(words.say("voucher.gift"), new Style(15, false, ink), onCard(36), 1);
    }
    sheet.text(words.say("voucher.heading"), new Style(32, true, ink, "H1"), onCard(56), 1);
    sheet.text(paper.value(), new Style(58, true, ink), onCard(122), 1);
    sheet.text(words.say("voucher.worth", house.name()), new Style(14, false, ink), onCard(208), 2);

    float y = CARD_TOP + CARD_HEIGHT + MARGIN;
    if (!dedication.isBlank()) {
      y =
          sheet.text(
                  dedication,
                  new Style(17, false, INK),
                  new Box(LEFT + MARGIN, y, WIDTH - 2 * MARGIN),
                  7)
              + 24;
      sheet.perforation(y);
      y += 24;
    }
    y = drawCode(y) + 20;
    sheet.frame(new Box(LEFT, CARD_TOP, WIDTH), y - CARD_TOP);
    sheet.text(
        BookingPapers.join(
            " · ",
            paper.title(),
            String.join(", ", house.seller()),
            String.join(" · ", house.contact())),
        TextPages.SMALL,
        new Box(LEFT, y + 10, WIDTH),
        3);
  }

  /** To the left of the ribbon. */
  private static Box onCard(float y) {
    return new Box(LEFT + MARGIN, CARD_TOP + y, WIDTH - MARGIN - 156);
  }

  /** Down the card, with a bow at this point. */
  private void drawRibbon(float x, float y) throws IOException {
    sheet.fill(new Box(x - RIBBON_WIDTH / 2, CARD_TOP, RIBBON_WIDTH), CARD_HEIGHT, DARK_GOLD);
    for (int side : new int[] {-1, 1}) {
      sheet.loop(x, y, side * 62, 62, 104, GOLD);
      sheet.loop(x, y, side * 88, -84, 44, GOLD);
      sheet.loop(x, y, side * 56, -36, 10, DARK_GOLD);
    }
    sheet.fill(new Box(x - 9, y - 9, 18), 18, GOLD);
  }

  /** Returns y below it. */
  private float drawCode(float y) throws IOException {
    var words = paper.words();
    float x = LEFT + MARGIN + QR_SIZE;
    float width = RIGHT - MARGIN - x;
    sheet.qrCode(paper.code(), words.say("voucher.qr"), new Box(x - QR_SIZE - 12, y - 12, QR_SIZE));
    float below = sheet.text(paper.code(), new Style(22, true, INK), new Box(x, y, width), 1);
    below = sheet.text(paper.lastDay(), TextPages.STRONG, new Box(x, below + 4, width), 2);
    below =
        sheet.text(
            words.say("voucher.use", paper.house().shopUrl()),
            TextPages.PLAIN,
            new Box(x, below + 8, width),
            5);
    return Math.max(below, y + QR_SIZE - 12);
  }
}
