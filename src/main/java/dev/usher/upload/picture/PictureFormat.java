package dev.usher.upload.picture;

import com.google.protobuf.ByteString;
import dev.usher.text.InvalidTextException;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;

/** The formats of pictures that nodes serve. None of them can hold a script, as SVG can. */
public enum PictureFormat {
  JPEG(".jpg", "image/jpeg"),
  PNG(".png", "image/png"),
  WEBP(".webp", "image/webp");

  private final String extension;
  private final String mediaType;

  PictureFormat(String extension, String mediaType) {
    this.extension = extension;
    this.mediaType = mediaType;
  }

  public String extension() {
    return extension;
  }

  public String mediaType() {
    return mediaType;
  }

  public static Optional<PictureFormat> ofName(String name) {
    return Arrays.stream(values()).filter(format -> name.endsWith(format.extension)).findFirst();
  }

  /**
   * @throws InvalidTextException if {@link #of} finds none
   */
  public static PictureFormat require(ByteString content) {
    var start = content.substring(0, Math.min(content.size(), 12));
    var problem =
        start.toString(StandardCharsets.ISO_8859_1).matches("(?s).{4}ftyp(he|mif1|avif).*")
            ? "is a HEIC or AVIF picture, which Usher cannot read; export it as JPEG"
            : "is not a complete JPEG, PNG or WebP file";
    return of(content).orElseThrow(() -> new InvalidTextException(problem));
  }

  /** Recognizes a file by its signature and its end marker or length. Does not decode it. */
  public static Optional<PictureFormat> of(ByteString content) {
    var bytes = content.toString(StandardCharsets.ISO_8859_1);
    if (bytes.startsWith("\377\330\377") && bytes.contains("\377\331")) {
      return Optional.of(JPEG);
    }
    if (bytes.startsWith("\211PNG\r\n\032\n") && bytes.startsWith("IHDR", 12)) {
      return bytes.contains("IEND") ? Optional.of(PNG) : Optional.empty();
    }
    if (bytes.startsWith("RIFF") && bytes.startsWith("WEBPVP8", 8)) {
      int rest = content.asReadOnlyByteBuffer().slice().order(ByteOrder.LITTLE_ENDIAN).getInt(4);
      return rest > 0 && rest <= content.size() - 8 ? Optional.of(WEBP) : Optional.empty();
    }
    return Optional.empty();
  }
}
