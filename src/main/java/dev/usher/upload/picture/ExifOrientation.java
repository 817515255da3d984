package dev.usher.upload.picture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.awt.geom.AffineTransform;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Optional;

/** How a camera has stored a picture: the values 1 to 8 of the EXIF tag Orientation, in order. */
enum ExifOrientation {
  UPRIGHT(1, 0, 0, 1),
  MIRRORED(-1, 0, 0, 1),
  UPSIDE_DOWN(-1, 0, 0, -1),
  FLIPPED(1, 0, 0, -1),
  TRANSPOSED(0, 1, 1, 0),
  TURNED_LEFT(0, 1, -1, 0),
  TRANSVERSE(0, -1, -1, 0),
  TURNED_RIGHT(0, -1, 1, 0);

  private static final String EXIF = "Exif\0\0";
  private static final int ORIENTATION_TAG = 0x0112;
  private static final int JPEG_APP1 = 0xE1;
  private static final int JPEG_START_OF_SCAN = 0xDA;

  private final int xx;
  private final int yx;
  private final int xy;
  private final int yy;

  ExifOrientation(int xx, int yx, int xy, int yy) {
    this.xx = xx;
    this.yx = yx;
    this.xy = xy;
    this.yy = yy;
  }

  boolean swapsSides() {
    return xx == 0;
  }

  /** Turns a stored picture upright around its centre, which is at the origin. */
  AffineTransform toUpright() {
    return new AffineTransform(xx, yx, xy, yy, 0, 0);
  }

  /** Upright if the file does not say, or if its metadata is damaged. */
  static ExifOrientation of(ByteString file, PictureFormat format) {
    var bytes = ByteBuffer.wrap(file.toByteArray());
    try {
      var exif =
          switch (format) {
            case JPEG -> inJpeg(bytes);
            case PNG -> inPng(bytes);
            case WEBP -> inWebp(bytes.order(ByteOrder.LITTLE_ENDIAN));
          };
      return exif.map(ExifOrientation::read).orElse(UPRIGHT);
    } catch (IndexOutOfBoundsException damaged) {
      return UPRIGHT;
    }
  }

  private static Optional<ByteBuffer> inJpeg(ByteBuffer file) {
    int at = 2;
    while (file.get(at) == (byte) 0xFF) {
      int marker = file.get(at + 1) & 0xFF;
      int length = file.getChar(at + 2);
      if (marker == JPEG_START_OF_SCAN) {
        break;
      } else if (marker == JPEG_APP1 && has(file, at + 4, EXIF)) {
        return Optional.of(file.slice(at + 4, length - 2));
      }
      // A marker may follow any number of fill bytes.
      at += marker == 0xFF ? 1 : 2 + length;
    }
    return Optional.empty();
  }

  private static Optional<ByteBuffer> inPng(ByteBuffer file) {
    for (long at = 8; at + 8 < file.limit(); ) {
      int length = file.getInt((int) at);
      if (has(file, (int) at + 4, "eXIf")) {
        return Optional.of(file.slice((int) at + 8, length));
      }
      at += 12 + Integer.toUnsignedLong(length);
    }
    return Optional.empty();
  }

  private static Optional<ByteBuffer> inWebp(ByteBuffer file) {
    for (long at = 12; at + 8 < file.limit(); ) {
      int length = file.getInt((int) at + 4);
      if (has(file, (int) at, "EXIF")) {
        return Optional.of(file.slice((int) at + 8, length));
      }
      at += 8 + Integer.toUnsignedLong(length) + (length & 1);
    }
    return Optional.empty();
  }

  /** EXIF is a TIFF file, whose first directory has the tag. */
  private static ExifOrientation read(ByteBuffer exif) {
    int start = has(exif, 0, EXIF) ? EXIF.length() : 0;
    var tiff = exif.slice(start, exif.limit() - start);
    tiff.order(has(tiff, 0, "II") ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN);
    int directory = tiff.getInt(4);
    for (int i = 0; i < tiff.getChar(directory); i++) {
      int entry = directory + 2 + 12 * i;
      if (tiff.getChar(entry) == ORIENTATION_TAG) {
        int value = tiff.getChar(entry + 8);
        return value >= 1 && value <= values().length ? values()[value - 1] : UPRIGHT;
      }
    }
    return UPRIGHT;
  }

  private static boolean has(ByteBuffer bytes, int at, String text) {
    return bytes.slice(at, text.length()).equals(ISO_8859_1.encode(text));
  }
}
