package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@code bin/check-protos}. Skipped without buf, or without the releases' commits. */
@Tag("slow")
@Tag("smoke")
class ProtoCheckTest {
  private static final int CANNOT_CHECK = 127;

  @Test
  void protosAreLintedAndCompatible() throws IOException, InterruptedException {
    var check = new ProcessBuilder("bin/check-protos").redirectErrorStream(true).start();
    String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    int exitCode = check.waitFor();

    assumeTrue(exitCode != CANNOT_CHECK, output);
    assertThat(exitCode).as(output).isZero();
  }
}
