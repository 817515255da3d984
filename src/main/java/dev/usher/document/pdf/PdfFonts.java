package dev.usher.document.pdf;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.fontbox.ttf.OS2WindowsMetricsTable;
import org.apache.fontbox.ttf.TTFParser;
import org.apache.fontbox.ttf.TrueTypeCollection;
import org.apache.fontbox.ttf.TrueTypeFont;
import org.apache.pdfbox.io.RandomAccessReadBuffer;
import org.apache.pdfbox.pdmodel.PDDocument;
import org.jspecify.annotations.Nullable;

/**
 * Finds a font for each character: Liberation Sans from PDFBox's jar, which has Latin, Greek,
 * Cyrillic and Hebrew, or else the first other TrueType font that has it and may be embedded. Other
 * fonts are read only when a character needs one. Not thread-safe.
 */
final class PdfFonts {
  static final List<Path> SYSTEM_DIRECTORIES =
      Stream.of(
              "/usr/share/fonts",
              "/usr/local/share/fonts",
              "/Library/Fonts",
              "/System/Library/Fonts")
          .map(Path::of)
          .toList();

  private static final String OWN = "/org/apache/pdfbox/resources/ttf/LiberationSans-Regular.ttf";
  private static final int MAX_FILES = 500;
  private static final long MAX_FILE_BYTES = 32 << 20;

  /** Of the files of other fonts that are kept in the heap. */
  private static final long MAX_OPEN_BYTES = 48 << 20;

  private final TrueTypeFont own;
  private final BitSet ownCharacters;
  private final List<Path> places;
  private final Map<Path, BitSet> characters = new HashMap<>();

  /** The one that was used last is last. */
  private final LinkedHashMap<Path, TrueTypeFont> open = new LinkedHashMap<>(16, 0.75f, true);

  private @Nullable List<Path> files;

  /**
   * @param places files and directories of other fonts, the preferred first
   */
  PdfFonts(List<Path> places) {
    this.places = places;
    try (var in = Objects.requireNonNull(PDDocument.class.getResourceAsStream(OWN), OWN)) {
      own = new TTFParser().parse(new RandomAccessReadBuffer(in));
      own.setEnableGsub(false);
      ownCharacters = charactersOf(own);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  TrueTypeFont own() {
    return own;
  }

  Optional<TrueTypeFont> find(int character) {
    if (ownCharacters.get(character)) {
      return Optional.of(own);
    }
    if (files == null) {
      files = places.stream().flatMap(place -> filesIn(place).stream()).limit(MAX_FILES).toList();
    }
    return files.stream()
        .filter(file -> characters.computeIfAbsent(file, PdfFonts::charactersOf).get(character))
        .findFirst()
        .flatMap(this::open);
  }

  private Optional<TrueTypeFont> open(Path file) {
    if (!open.containsKey(file)) {
      read(file).ifPresent(font -> open.put(file, font));
      while (open.values().stream().mapToLong(TrueTypeFont::getOriginalDataSize).sum()
          > MAX_OPEN_BYTES) {
        open.pollFirstEntry();
      }
    }
    return Optional.ofNullable(open.get(file));
  }

  /** Upright fonts of normal weight; those without serifs first, then the larger. */
  private static List<Path> filesIn(Path place) {
    if (Files.isRegularFile(place)) {
      return List.of(place);
    }
    try (var all = Files.walk(place)) {
      return all.filter(file -> name(file).matches(".*\\.tt[fc]"))
          .filter(file -> !name(file).matches(".*(bold|italic|oblique|light|thin|black|color).*"))
          .sorted(
              Comparator.comparing((Path file) -> !name(file).contains("sans"))
                  .thenComparingLong(file -> -file.toFile().length())
                  .thenComparing(Comparator.naturalOrder()))
          .toList();
    } catch (IOException | UncheckedIOException e) {
      return List.of();
    }
  }

  private static String name(Path file) {
    return file.toFile().getName().toLowerCase(Locale.ROOT);
  }

  private static BitSet charactersOf(Path file) {
    try {
      var font = read(file);
      return font.isPresent() ? charactersOf(font.get()) : new BitSet();
    } catch (IOException | RuntimeException e) {
      return new BitSet();
    }
  }

  private static BitSet charactersOf(TrueTypeFont font) throws IOException {
    var lookup = font.getUnicodeCmapLookup();
    var found = new BitSet();
    for (int glyph = 1; glyph < font.getNumberOfGlyphs(); glyph++) {
      var codes = lookup.getCharCodes(glyph);
      if (codes != null) {
        codes.forEach(found::set);
      }
    }
    return found;
  }

  /** Empty if the file is no font that can be embedded. */
  private static Optional<TrueTypeFont> read(Path file) {
    if (file.toFile().length() > MAX_FILE_BYTES) {
      return Optional.empty();
    }
    try (var in = Files.newInputStream(file)) {
      var fonts = new ArrayList<TrueTypeFont>();
      if (name(file).endsWith(".ttc")) {
        new TrueTypeCollection(in).processAllFonts(fonts::add);
      } else {
        fonts.add(new TTFParser().parse(new RandomAccessReadBuffer(in)));
      }
      var font = fonts.getFirst();
      font.setEnableGsub(false);
      return font.getGlyph() != null && mayBeEmbedded(font) ? Optional.of(font) : Optional.empty();
    } catch (IOException | RuntimeException e) {
      return Optional.empty();
    }
  }

  private static boolean mayBeEmbedded(TrueTypeFont font) throws IOException {
    var licence = font.getOS2Windows();
    int forbidding =
        OS2WindowsMetricsTable.FSTYPE_RESTRICTED
            | OS2WindowsMetricsTable.FSTYPE_NO_SUBSETTING
            | OS2WindowsMetricsTable.FSTYPE_BITMAP_ONLY;
    return licence != null && (licence.getFsType() & forbidding) == 0;
  }
}
