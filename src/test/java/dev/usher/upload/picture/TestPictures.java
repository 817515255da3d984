package dev.usher.upload.picture;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import javax.imageio.ImageIO;

/** Makes and reads picture files. */
public final class TestPictures {
  private TestPictures() {}

  public static ByteString encode(BufferedImage image, String format) {
    try {
      var file = ByteString.newOutput();
      ImageIO.write(image, format, file);
      return file.toByteString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static BufferedImage decode(ByteString file) {
    try {
      return ImageIO.read(file.newInput());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** From {@code src/test/resources/logos}. */
  public static ByteString sample(String name) {
    try {
      return ByteString.copyFrom(Files.readAllBytes(Path.of("src/test/resources/logos", name)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Random pixels, which no format compresses. */
  public static BufferedImage noise(int width, int height, int type) {
    var image = new BufferedImage(width, height, type);
    image.setRGB(
        0, 0, width, height, new Random(1).ints((long) width * height).toArray(), 0, width);
    return image;
  }

  /** A small WebP file whose canvas is small too, and whose frame has 16,383 × 16,383 pixels. */
  public static ByteString hugeFrame() {
    var file = sample("lossy.webp");
    int size = file.toString(ISO_8859_1).indexOf("VP8 ") + 14;
    var bytes = ByteBuffer.wrap(file.toByteArray()).order(ByteOrder.LITTLE_ENDIAN);
    return ByteString.copyFrom(bytes.putChar(size, (char) 16_383).putChar(size + 2, (char) 16_383));
  }
}
