package dev.usher.document.pdf;

import dev.usher.document.Letterhead;
import dev.usher.document.Wording;
import dev.usher.ticket.QrCode;
import java.io.IOException;
import java.text.BreakIterator;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.cos.COSDictionary;
import org.apache.pdfbox.cos.COSName;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.apache.pdfbox.pdmodel.PDPage;
import org.apache.pdfbox.pdmodel.PDPageContentStream;
import org.apache.pdfbox.pdmodel.common.PDRectangle;
import org.apache.pdfbox.pdmodel.documentinterchange.markedcontent.PDPropertyList;
import org.apache.pdfbox.pdmodel.font.PDType0Font;
import org.apache.pdfbox.pdmodel.graphics.image.PDImageXObject;
import org.apache.pdfbox.pdmodel.graphics.state.RenderingMode;
import org.apache.pdfbox.util.Matrix;
import org.jspecify.annotations.Nullable;

/**
 * Draws on the A4 pages of one document. Lengths are in points, and y grows downwards. Any text can
 * be drawn: an emoji that no font has is left out; another such character becomes a question mark,
 * and can still be searched and copied.
 */
final class PdfSheet implements AutoCloseable {
  static final float LEFT = 48;
  static final float RIGHT = PDRectangle.A4.getWidth() - LEFT;
  static final float TOP = 48;

  /** High enough for US Letter paper too. */
  static final float BOTTOM = 760;

  /** 80 mm, of which receipt printers leave 4 mm blank at each side. */
  static final float ROLL_WIDTH = 226.8f;

  static final float ROLL_MARGIN = 12;

  static final int INK = 0x1c1a17;
  static final int MUTED = 0x5c5852;
  static final int RULE = 0xc9c4bb;

  private static final int MISSING = '?';
  private static final float MIN_SIZE = 7;
  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cf}\\uFE00-\\uFE0F]");
  private static final Pattern SPACES = Pattern.compile("\\p{Zs}+");

  /**
   * Matches where a line should not end: inside a number such as A-000128 or 7KQ2-M9XD, between an
   * amount and its currency sign, after the day of a German date, and before a separating dot.
   */
  private static final Pattern BAD_BREAK =
      Pattern.compile("(?<=[A-Z\\d]-)[A-Z\\d]{4}|(?<=\\d )\\p{Sc}(?!\\d)|(?<= \\d\\d?\\. )|·");

  /**
   * @param tag of the text in the {@link PdfTags}
   */
  record Style(float size, boolean isBold, int color, String tag) {
    Style(float size, boolean isBold, int color) {
      this(size, isBold, color, "P");
    }

    float lineHeight() {
      return size * 1.3f;
    }
  }

  /** A place for text: its top left corner and its width. */
  record Box(float x, float y, float width) {}

  private final PDDocument document;
  private final PdfFonts fonts;
  private final PdfTags tags;
  private final Optional<PDImageXObject> logo;
  private final Map<TrueTypeFont, PDType0Font> embedded = new IdentityHashMap<>();
  private @Nullable PDPageContentStream page;

  PdfSheet(PDDocument document, PdfFonts fonts, Optional<PDImageXObject> logo) {
    this.document = document;
    this.fonts = fonts;
    this.logo = logo;
    this.tags = new PdfTags(document);
  }

  PdfTags tags() {
    return tags;
  }

  void newPage() throws IOException {
    close();
    var added = new PDPage(PDRectangle.A4);
    document.addPage(added);
    tags.newPage(added);
    page = new PDPageContentStream(document, added);
  }

  /** Cuts the current page down to its top left part. */
  void cut(float width, float height) {
    document
        .getPage(document.getNumberOfPages() - 1)
        .setMediaBox(new PDRectangle(0, up(height), width, height));
  }

  private PDPageContentStream page() {
    if (page == null) {
      throw new IllegalStateException("no page");
    }
    return page;
  }

  private static float up(float y) {
    return PDRectangle.A4.getHeight() - y;
  }

  /** Logo and name, 36 points high. */
  void house(Letterhead house, String name, Box box) throws IOException {
    float indent = 0;
    if (logo.isPresent()) {
      var image = logo.get();
      float scale = Math.min(36f / image.getHeight(), 130f / image.getWidth());
      float height = image.getHeight() * scale;
      indent = image.getWidth() * scale + 10;
      // The name beside it says the same.
      tags.beginContent(page(), PdfTags.ARTIFACT);
      page().drawImage(image, box.x(), up(box.y() + 18 + height / 2), indent - 10, height);
      page().endMarkedContent();
    }
    // A light accent could not be read on paper.
    var style = new Style(13, true, house.colorOnAccent() == 0 ? INK : house.color());
    boolean isOneLine = width(clean(name), style) <= box.width() - indent;
    text(
        name,
        style,
        new Box(box.x() + indent, box.y() + (isOneLine ? 9 : 1), box.width() - indent),
        2);
  }

  /**
   * Draws wrapped text. If it needs more lines, it is made smaller, and at last cut off.
   *
   * @return y below it
   */
  float text(String text, Style style, Box box, int maxLines) throws IOException {
    var fitting = style;
    var lines = wrap(text, fitting, box.width());
    if (lines.isEmpty()) {
      return box.y();
    }
    float height = maxLines * style.lineHeight() + 0.1f;
    while (lines.size() * fitting.lineHeight() > height && fitting.size() > MIN_SIZE) {
      fitting = new Style(Math.max(MIN_SIZE, fitting.size() * 0.9f), style.isBold(), style.color());
      lines = wrap(text, fitting, box.width());
    }
    int shown = Math.min(lines.size(), (int) (height / fitting.lineHeight()));
    tags.beginContent(page(), style.tag());
    for (int i = 0; i < shown; i++) {
      var line = lines.get(i) + (i == shown - 1 && shown < lines.size() ? "…" : "");
      line(line, fitting, box.x(), box.y() + i * fitting.lineHeight());
    }
    page().endMarkedContent();
    return box.y() + shown * fitting.lineHeight();
  }

  /** The height of wrapped text at its full size. */
  float height(String text, Style style, float width) {
    return wrap(text, style, width).size() * style.lineHeight();
  }

  /** One line that ends at {@code right}. */
  void rightAligned(String text, Style style, float right, float y) throws IOException {
    var line = clean(text);
    if (!line.isEmpty()) {
      tags.beginContent(page(), style.tag());
      line(line, style, right - width(line, style), y);
      page().endMarkedContent();
    }
  }

  private String clean(String text) {
    var visible = new StringBuilder();
    INVISIBLE
        .matcher(Wording.oneLine(text))
        .replaceAll("")
        .codePoints()
        .filter(character -> !isEmoji(character) || fonts.find(character).isPresent())
        .forEach(visible::appendCodePoint);
    return Normalizer.normalize(
        SPACES.matcher(visible).replaceAll(" ").strip(), Normalizer.Form.NFC);
  }

  private static boolean isEmoji(int character) {
    return Character.isExtendedPictographic(character) || Character.isEmojiComponent(character);
  }

  private List<String> wrap(String text, Style style, float width) {
    Predicate<String> fits = line -> width(line.stripTrailing(), style) <= width;
    var lines = new ArrayList<String>();
    for (var paragraph : text.lines().toList()) {
      var rest = clean(paragraph);
      while (!rest.isEmpty()) {
        int end = longest(rest, BreakIterator.getLineInstance(Locale.ROOT), fits);
        if (end == 0) {
          end = longest(rest, BreakIterator.getCharacterInstance(Locale.ROOT), fits);
        }
        end = Math.max(end, rest.offsetByCodePoints(0, 1));
        lines.add(rest.substring(0, end).stripTrailing());
        rest = rest.substring(end).stripLeading();
      }
    }
    return lines;
  }

  /** Returns the last break up to which the text fits, or 0. A bad break is the last resort. */
  private static int longest(String text, BreakIterator breaks, Predicate<String> fits) {
    if (fits.test(text)) {
      return text.length();
    }
    breaks.setText(text);
    var bad = BAD_BREAK.matcher(text).useTransparentBounds(true);
    int end = 0;
    int goodEnd = 0;
    for (int next = breaks.next(); fits.test(text.substring(0, next)); next = breaks.next()) {
      end = next;
      if (!bad.region(next, text.length()).lookingAt()) {
        goodEnd = next;
      }
    }
    return goodEnd > 0 ? goodEnd : end;
  }

  float width(String line, Style style) {
    return (float) VisualOrder.of(line).codePoints().mapToDouble(this::advance).sum()
        * style.size();
  }

  /** As a share of the font's size. */
  private double advance(int character) {
    var font = fonts.find(character);
    if (font.isEmpty()) {
      return advance(MISSING);
    }
    try {
      int glyph = font.get().getUnicodeCmapLookup().getGlyphId(character);
      return font.get().getAdvanceWidth(glyph) / (double) font.get().getUnitsPerEm();
    } catch (IOException e) {
      return 1;
    }
  }

  private void line(String line, Style style, float x, float y) throws IOException {
    var out = page();
    color(style.color());
    // The jar has no bold font, so the outline is stroked.
    out.setLineWidth(style.size() / 30);
    out.beginText();
    out.setRenderingMode(style.isBold() ? RenderingMode.FILL_STROKE : RenderingMode.FILL);
    out.newLineAtOffset(x, up(y + style.size()));
    var run = new StringBuilder();
    var runFont = Optional.of(fonts.own());
    // Without the space, a screen reader joins the words of two lines.
    for (int character : (VisualOrder.of(line) + " ").codePoints().toArray()) {
      var found = fonts.find(character);
      if (!found.equals(runFont)) {
        show(run, runFont, style);
        runFont = found;
      }
      run.appendCodePoint(character);
    }
    show(run, runFont, style);
    out.endText();
  }

  /** Draws and empties a run of characters that have the same font, or none. */
  private void show(StringBuilder run, Optional<TrueTypeFont> found, Style style)
      throws IOException {
    if (run.isEmpty()) {
      return;
    }
    var font = found.orElse(fonts.own());
    if (!embedded.containsKey(font)) {
      embedded.put(font, PDType0Font.load(document, font, true));
    }
    page().setFont(embedded.get(font), style.size());
    if (found.isPresent()) {
      page().showText(run.toString());
    } else {
      var actual = new COSDictionary();
      actual.setString(COSName.ACTUAL_TEXT, run.toString());
      page().beginMarkedContent(COSName.getPDFName("Span"), PDPropertyList.create(actual));
      page().showText(Character.toString(MISSING).repeat(run.codePointCount(0, run.length())));
      page().endMarkedContent();
    }
    run.setLength(0);
  }

  private void color(int rgb) throws IOException {
    float red = (rgb >> 16 & 0xff) / 255f;
    float green = (rgb >> 8 & 0xff) / 255f;
    float blue = (rgb & 0xff) / 255f;
    page().setNonStrokingColor(red, green, blue);
    page().setStrokingColor(red, green, blue);
  }

  void fill(Box box, float height, int color) throws IOException {
    tags.beginContent(page(), PdfTags.ARTIFACT);
    color(color);
    page().addRect(box.x(), up(box.y() + height), box.width(), height);
    page().fill();
    page().endMarkedContent();
  }

  /**
   * A filled loop, as of a bow, that leaves a point and returns to it. Offsets are from that point.
   */
  void loop(float x, float y, float width, float outY, float backY, int color) throws IOException {
    tags.beginContent(page(), PdfTags.ARTIFACT);
    color(color);
    page().moveTo(x, up(y));
    page().curveTo(x + width, up(y + outY), x + width, up(y + backY), x, up(y));
    page().fill();
    page().endMarkedContent();
  }

  void frame(Box box, float height) throws IOException {
    tags.beginContent(page(), PdfTags.ARTIFACT);
    color(RULE);
    page().setLineWidth(0.75f);
    page().addRect(box.x(), up(box.y() + height), box.width(), height);
    page().stroke();
    page().endMarkedContent();
  }

  void perforation(float y) throws IOException {
    tags.beginContent(page(), PdfTags.ARTIFACT);
    color(RULE);
    for (float x = LEFT + 3; x < RIGHT - 4; x += 8) {
      page().addRect(x, up(y + 0.75f), 4, 0.75f);
    }
    page().fill();
    page().endMarkedContent();
  }

  /** A square that includes the quiet zone. */
  void qrCode(String code, String description, Box box) throws IOException {
    var modules = QrCode.modules(code);
    float size = box.width() / modules.getWidth();
    var figure = tags.add("Figure");
    figure.setAlternateDescription(description);
    tags.beginContent(page(), figure);
    color(0);
    // In modules: whole numbers are much faster to write and to compress.
    page().saveGraphicsState();
    page().transform(new Matrix(size, 0, 0, -size, box.x(), up(box.y())));
    for (int y = 0; y < modules.getHeight(); y++) {
      var row = modules.getRow(y, null);
      for (int x = row.getNextSet(0); x < modules.getWidth(); ) {
        int end = row.getNextUnset(x);
        page().addRect(x, y, end - x, 1);
        x = row.getNextSet(end);
      }
    }
    page().fill();
    page().restoreGraphicsState();
    page().endMarkedContent();
  }

  @Override
  public void close() throws IOException {
    if (page != null) {
      page.close();
      page = null;
    }
  }
}
