package dev.usher.document;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import dev.usher.directory.HouseSettings;
import dev.usher.directory.proto.HouseLogo;
import dev.usher.directory.proto.HouseState;
import dev.usher.upload.TestUploads;
import dev.usher.upload.Uploads;
import dev.usher.upload.picture.TestPictures;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LetterheadLogoTest {
  private Instant now = Instant.EPOCH;
  private int reads;

  private static ByteString printed(LetterheadLogo logos, ByteString stored) {
    var logo = HouseLogo.newBuilder().setPictureId("logo.webp").setContent(stored);
    var house = new HouseSettings(HouseState.newBuilder().setLogo(logo).build());
    return logos.of(house).toCompletableFuture().join();
  }

  @Test
  @Tag("slow")
  void aStoredLogoThatWouldFillTheHeapIsLeftOut() {
    var logos = new LetterheadLogo(Uploads.inChildProcesses(), () -> now);

    assertThat(printed(logos, TestPictures.hugeFrame())).isEmpty();
  }

  @Test
  void aRefusedLogoIsNotReadAgain() {
    var logos = new LetterheadLogo(TestUploads.availableWhile(() -> ++reads > 0), () -> now);
    var damaged = ByteString.copyFromUtf8("RIFF");

    assertThat(printed(logos, damaged)).isEmpty();
    now = now.plus(LetterheadLogo.RETRY_PAUSE.multipliedBy(2));

    assertThat(printed(logos, damaged)).isEmpty();
    assertThat(reads).isOne();
  }

  @Test
  void whileTheReaderIsUnavailableMailsGoWithoutTheLogo() {
    var logos = new LetterheadLogo(TestUploads.availableWhile(() -> ++reads > 1), () -> now);
    var logo = TestPictures.sample("turned.webp");

    assertThat(printed(logos, logo)).isEmpty();
    assertThat(printed(logos, logo)).isEmpty();
    now = now.plus(LetterheadLogo.RETRY_PAUSE.multipliedBy(2));

    assertThat(printed(logos, logo)).isNotEmpty();
  }
}
