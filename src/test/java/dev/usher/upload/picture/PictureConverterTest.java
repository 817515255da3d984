package dev.usher.upload.picture;

import static dev.usher.upload.picture.TestPictures.decode;
import static dev.usher.upload.picture.TestPictures.encode;
import static dev.usher.upload.picture.TestPictures.noise;
import static dev.usher.upload.picture.TestPictures.sample;
import static java.awt.image.BufferedImage.TYPE_INT_ARGB;
import static java.awt.image.BufferedImage.TYPE_INT_RGB;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.google.protobuf.ByteString;
import dev.usher.directory.HouseSettings;
import dev.usher.seats.SeatLimits;
import dev.usher.text.InvalidTextException;
import java.awt.Color;
import java.awt.image.BufferedImage;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PictureConverterTest {
  private static final String PLACE = "52.37N 4.89E";

  /** 60 × 40, black with a red corner at the top left. */
  private static BufferedImage marked() {
    var image = new BufferedImage(60, 40, TYPE_INT_RGB);
    var pen = image.createGraphics();
    pen.setColor(Color.RED);
    pen.fillRect(0, 0, 16, 16);
    return image;
  }

  private static ByteString exif(int orientation, ByteOrder order) {
    var tiff = ByteBuffer.allocate(26).order(order);
    tiff.putChar(order == ByteOrder.BIG_ENDIAN ? '\u4d4d' : '\u4949').putChar((char) 42).putInt(8);
    tiff.putChar((char) 1).putChar((char) 0x0112).putChar((char) 3).putInt(1);
    return ByteString.copyFrom(tiff.putChar((char) orientation).array()).concat(text(PLACE));
  }

  private static ByteString jpegWith(ByteString exif) {
    var file = encode(marked(), "jpg");
    var segment = text("\377\341\0" + (char) (exif.size() + 8) + "Exif\0\0").concat(exif);
    return file.substring(0, 2).concat(segment).concat(file.substring(2));
  }

  private static ByteString text(String text) {
    return ByteString.copyFrom(text, ISO_8859_1);
  }

  private static void assertColor(BufferedImage image, int x, int y, Color expected) {
    var color = new Color(image.getRGB(x, y), true);
    assertThat(color.getRGBComponents(null))
        .containsExactly(expected.getRGBComponents(null), within(0.04f));
  }

  @ParameterizedTest
  @CsvSource({
    "1, 60, 5, 5",
    "2, 60, 55, 5",
    "3, 60, 55, 35",
    "4, 60, 5, 35",
    "5, 40, 5, 5",
    "6, 40, 35, 5",
    "7, 40, 35, 55",
    "8, 40, 5, 55",
    "9, 60, 5, 5"
  })
  void aPhotoIsTurnedUprightAndLosesItsMetadata(int orientation, int width, int redX, int redY) {
    var order = orientation % 2 == 0 ? ByteOrder.BIG_ENDIAN : ByteOrder.LITTLE_ENDIAN;

    var converted = PictureConverter.convert(jpegWith(exif(orientation, order)), PictureUse.EVENT);

    assertThat(converted.toString(ISO_8859_1)).contains("JFIF").doesNotContain("Exif", PLACE);
    assertThat(decode(converted).getWidth()).isEqualTo(width);
    assertColor(decode(converted), redX, redY, Color.RED);
  }

  @ParameterizedTest
  @CsvSource({"turned.png", "turned.webp"})
  void otherFormatsAreTurnedToo(String name) {
    var image = decode(PictureConverter.convert(sample(name), PictureUse.EVENT));

    assertThat(image.getWidth()).isEqualTo(40);
    assertColor(image, 35, 5, Color.RED);
  }

  @Test
  void damagedMetadataIsIgnored() {
    var file = jpegWith(exif(6, ByteOrder.BIG_ENDIAN).substring(0, 12));

    assertThat(decode(PictureConverter.convert(file, PictureUse.EVENT)).getWidth()).isEqualTo(60);
  }

  @ParameterizedTest
  @CsvSource({
    "cmyk.jpg, 100, 50, 150, 255",
    "gray-alpha.png, 100, 100, 100, 128",
    "fast-lossy.webp, 100, 50, 150, 255",
    "animated.webp, 100, 50, 150, 255"
  })
  void coloursStayAsABrowserShowsThem(String name, int red, int green, int blue, int alpha) {
    var image = decode(PictureConverter.convert(sample(name), PictureUse.EVENT));

    assertColor(image, 20, 20, new Color(red, green, blue, alpha));
  }

  @Test
  void aLargePictureIsShrunkWithoutSkippingPixels() {
    var stripes = new BufferedImage(4800, 30, TYPE_INT_RGB);
    var pen = stripes.createGraphics();
    for (int x = 0; x < stripes.getWidth(); x += 4) {
      pen.fillRect(x, 0, 1, 30);
    }

    var image = decode(PictureConverter.convert(encode(stripes, "png"), PictureUse.LETTERHEAD));

    assertThat(image.getWidth()).isEqualTo(600);
    assertColor(image, 300, 1, new Color(64, 64, 64));
  }

  @Test
  void aPictureOfTooManyBytesBecomesAJpegOrKeepsItsTransparencyAndShrinks() {
    var use = PictureUse.LETTERHEAD;

    var opaque = PictureConverter.convert(encode(noise(600, 200, TYPE_INT_RGB), "png"), use);
    var clear = PictureConverter.convert(encode(noise(600, 200, TYPE_INT_ARGB), "png"), use);

    assertThat(PictureFormat.of(opaque)).contains(PictureFormat.JPEG);
    assertThat(decode(opaque).getWidth()).isEqualTo(600);
    assertThat(decode(clear).getColorModel().hasAlpha()).isTrue();
    assertThat(Math.max(opaque.size(), clear.size())).isLessThanOrEqualTo(use.maxBytes());
  }

  @Test
  void theLogTakesEveryConvertedPicture() {
    assertThat(PictureUse.EVENT.maxBytes()).isEqualTo(SeatLimits.MAX_PICTURE_BYTES);
    assertThat(PictureUse.LOGO.maxBytes()).isEqualTo(HouseSettings.MAX_LOGO_BYTES);
  }

  @Test
  void aJpegThatIsCutOffIsRefusedAlthoughItsThumbnailIsComplete() {
    var whole = jpegWith(text("\377\330\377\331"));

    assertThatThrownBy(
            () -> PictureConverter.convert(whole.substring(0, whole.size() - 20), PictureUse.EVENT))
        .isInstanceOf(InvalidTextException.class)
        .hasMessageContaining("damaged or incomplete");
  }

  @Test
  void heicIsCalledByItsName() {
    assertThatThrownBy(() -> PictureFormat.require(text("\0\0\0\30ftypheic\0\0\0\0")))
        .hasMessageContaining("HEIC")
        .hasMessageContaining("export it as JPEG");
  }
}
