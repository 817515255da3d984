package dev.usher.upload.table;

import static dev.usher.text.TextFiles.WINDOWS_1252;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.usher.text.Characters;
import dev.usher.text.InvalidTextException;
import dev.usher.text.TextFiles;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.Writer;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A text file and its encoding. Unicode shows itself. Any other file is taken as Windows-1252 if
 * its words then look Western European; if not, the encoding is a question.
 */
public final class FileText {
  public static final String KEY = "encoding";

  private static final List<String> OFFERED =
      List.of(
          "windows-1252",
          "macroman",
          "ibm850",
          "windows-1250",
          "windows-1251",
          "windows-1253",
          "windows-1254",
          "windows-1257");

  private static final Pattern BYTE_ORDER_MARKS =
      Pattern.compile("(\\xEF\\xBB\\xBF)+|\\xFF\\xFE|\\xFE\\xFF|");

  /** A run of letters and bytes above ASCII, with at least one of the latter. */
  private static final Pattern WORD =
      Pattern.compile("(?<![A-Za-z])[A-Za-z]{0,30}+[\\x80-\\xFF][A-Za-z\\x80-\\xFF]{0,30}");

  /** The letters beyond ASCII that one language has. */
  private static final List<String> ALPHABETS =
      List.of(
          "äöüßé",
          "àâæçéèêëîïôœùûü",
          "áéíóúñüï",
          "áâãàçéêíóôõú",
          "àèéìíòóùúç",
          "åäöé",
          "åæøé",
          "ëïöéè");

  /** Turkish read as Windows-1252 has its consonants too, but not its vowels. */
  private static final String ICELANDIC = "áéíóúýþæöð";

  private static final Pattern ODD_IN_A_WORD =
      Pattern.compile(
          "\\p{Ll}[\\p{Lu}&&[^A-Z]]|[\\p{L}&&[^A-Za-z]]{4}|[\\x{FFFD}ƒˆ˜‡¸¨¯¤]"
              + "|\\p{L}[^\\p{L}’‘´·–—…°×\\xA0\\xAD]\\p{L}|\\p{L}[‚„§¹£¥¿]|[£³¹]\\p{L}|^[ÛÐÒÓÕ]$");

  private static final int SAMPLE_WORDS = 2000;
  private static final int START_BYTES = 8192;

  private final byte[] file;
  private final Charset charset;
  private final boolean isGuessed;
  private final int offset;

  private FileText(byte[] file, Charset charset, boolean isGuessed) {
    this.file = file;
    this.charset = charset;
    this.isGuessed = isGuessed;
    var marks = BYTE_ORDER_MARKS.matcher(new String(file, 0, Math.min(file.length, 9), ISO_8859_1));
    boolean readsMark = charset.name().matches("UTF-16|UTF-32.*|.*BOM");
    offset = marks.lookingAt() && !readsMark ? marks.end() : 0;
  }

  public static FileText of(byte[] file, Questions questions) {
    var given = questions.given(KEY);
    if (given.isPresent()) {
      return new FileText(file, named(given.get(), file), false);
    }
    var wide = TextFiles.wideCharset(file);
    if (wide.isPresent() || isValid(file, UTF_8)) {
      return new FileText(file, wide.orElse(UTF_8), false);
    }
    var guess = new FileText(file, WINDOWS_1252, true);
    if (!guess.isBinary()) {
      guess.requireWestern(questions);
    }
    return guess;
  }

  private static Charset named(String name, byte[] file) {
    Charset charset;
    try {
      charset = Charset.forName(name);
    } catch (IllegalArgumentException e) {
      throw new InvalidTextException(
          "the encoding %s is unknown; try utf-8, windows-1250, windows-1251 or macroman"
              .formatted(Characters.quote(name)));
    }
    if (!isValid(file, charset)) {
      throw new InvalidTextException(
          "is not in the encoding " + Characters.quote(name) + "; name another, or none");
    }
    return charset;
  }

  private static boolean isValid(byte[] file, Charset charset) {
    try (var in = new InputStreamReader(new ByteArrayInputStream(file), charset.newDecoder())) {
      in.transferTo(Writer.nullWriter());
      return true;
    } catch (IOException malformed) {
      return false;
    }
  }

  private void requireWestern(Questions questions) {
    var words =
        WORD.matcher(new String(file, offset, file.length - offset, ISO_8859_1))
            .results()
            .limit(SAMPLE_WORDS)
            .map(MatchResult::group)
            .distinct()
            .toList();
    boolean mayBeIcelandic = words.stream().anyMatch(word -> word.matches(".*[áíóúæ].*"));
    var odd = words.stream().filter(word -> !isWestern(as(charset, word), mayBeIcelandic)).toList();
    // A long list has some foreign names.
    if (odd.size() * 10 <= words.size()) {
      return;
    }
    var sample = String.join(" ", odd.subList(0, Math.min(odd.size(), 3)));
    var question =
        Questions.of("ENCODING", KEY, "The file is not in UTF-8. Which of these reads right?");
    for (var name : OFFERED) {
      if (isValid(file, Charset.forName(name))) {
        question.addChoices(Questions.choice(name, as(Charset.forName(name), sample)));
      }
    }
    questions.require(question.setTakesText(true));
  }

  private static String as(Charset charset, String latin1) {
    return new String(latin1.getBytes(ISO_8859_1), charset);
  }

  private static boolean isWestern(String word, boolean mayBeIcelandic) {
    var letters = word.toLowerCase(Locale.ROOT).replaceAll("[a-zºªµ\\P{L}]", "");
    return !ODD_IN_A_WORD.matcher(word).find()
        && (ALPHABETS.stream().anyMatch(alphabet -> has(alphabet, letters))
            || (mayBeIcelandic && has(ICELANDIC, letters)));
  }

  private static boolean has(String alphabet, String letters) {
    return letters.chars().allMatch(letter -> alphabet.indexOf(letter) >= 0);
  }

  /** Whether it is taken as Windows-1252, and nobody has said so. */
  public boolean isGuessed() {
    return isGuessed;
  }

  public boolean isBinary() {
    var start = start();
    return start.chars().filter(c -> c < '\t').count() > Math.max(2, start.length() / 50);
  }

  /** The first few thousand characters. */
  public String start() {
    return new String(file, offset, Math.min(file.length - offset, START_BYTES), charset);
  }

  public String whole() {
    return new String(file, offset, file.length - offset, charset);
  }

  Reader reader() {
    return new InputStreamReader(
        new ByteArrayInputStream(file, offset, file.length - offset), charset);
  }
}
