package dev.usher.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads text as editors, shells and spreadsheets save it: UTF-8, UTF-16 or Windows-1252. */
public final class TextFiles {
  public static final int MAX_SECRET_BYTES = 64 * 1024;
  public static final Charset WINDOWS_1252 = Charset.forName("windows-1252");

  private TextFiles() {}

  /**
   * The file's text, as {@link #decode} reads it. The file may be a pipe.
   *
   * @throws IOException also if it has more than {@code maxBytes}
   */
  public static String read(Path file, int maxBytes) throws IOException {
    return decode(readBytes(file, maxBytes));
  }

  /** As {@link #read}, without decoding. */
  public static byte[] readBytes(Path file, int maxBytes) throws IOException {
    try (var in = Files.newInputStream(file)) {
      var bytes = in.readNBytes(maxBytes);
      if (in.read() >= 0) {
        throw new IOException("the file is larger than " + maxBytes / 1024 + " KiB");
      }
      return bytes;
    }
  }

  /**
   * A password or key: the file's first line that is not blank, trimmed. May be empty.
   *
   * @throws IOException also if the file is not text. The message never has the content.
   */
  public static String readSecret(Path file) throws IOException {
    return secret(readBytes(file, MAX_SECRET_BYTES));
  }

  /** As {@link #readSecret}, for the content of a file. */
  public static String secret(byte[] bytes) throws IOException {
    var secret = Characters.trim(decode(bytes));
    if (secret.indexOf(0) >= 0) {
      throw new IOException("the file is not text; save it as plain text in UTF-8");
    }
    return Characters.trim(secret.lines().findFirst().orElse(""));
  }

  /** The text without a byte order mark. Line ends stay as they are. */
  public static String decode(byte[] bytes) {
    var text =
        wideCharset(bytes)
            .map(charset -> new String(bytes, charset))
            .or(() -> strictUtf8(bytes))
            .orElseGet(() -> new String(bytes, WINDOWS_1252));
    // A mark of UTF-8 before bytes that are not UTF-8 shows as three letters.
    return text.replaceFirst("^(\\x{FEFF}+|ï»¿)", "");
  }

  /** Empty if the bytes are not valid UTF-8. */
  public static Optional<String> strictUtf8(byte[] bytes) {
    try {
      return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    } catch (CharacterCodingException e) {
      return Optional.empty();
    }
  }

  /** By the byte order mark, or by the zero bytes that ASCII characters have in UTF-16. */
  public static Optional<Charset> wideCharset(byte[] bytes) {
    if (bytes.length < 2) {
      return Optional.empty();
    }
    var buffer = ByteBuffer.wrap(bytes);
    if (bytes.length >= 4 && (buffer.getInt(0) == 0xFFFE0000 || buffer.getInt(0) == 0xFEFF)) {
      return Optional.of(Charset.forName("UTF-32"));
    }
    if (buffer.getChar(0) == 0xFEFF || buffer.getChar(0) == 0xFFFE) {
      return Optional.of(buffer.getChar(0) == 0xFEFF ? UTF_16BE : UTF_16LE);
    }
    int sample = Math.min(bytes.length, 4_096);
    var zeros = new int[2];
    for (int i = 0; i < sample; i++) {
      zeros[i % 2] += bytes[i] == 0 ? 1 : 0;
    }
    if (bytes.length % 2 != 0 || Math.abs(zeros[0] - zeros[1]) * 8 < sample) {
      return Optional.empty();
    }
    return Optional.of(zeros[0] > zeros[1] ? UTF_16BE : UTF_16LE);
  }
}
