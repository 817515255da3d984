package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InstallationTest {
  @Test
  void theSandboxKeyIsInTheCheckoutUnlessTheCurrentDirectoryHasOne(
      @TempDir Path checkout, @TempDir Path current) throws IOException {
    var installation = new Installation(checkout);
    assertThat(installation.sandboxKeyFile(current, Map.of()))
        .isEqualTo(checkout.resolve("data/secrets/payment-key"));

    var own =
        Files.createFile(
            Files.createDirectories(current.resolve("data/secrets")).resolve("payment-key"));
    assertThat(installation.sandboxKeyFile(current, Map.of())).isEqualTo(own);
  }
}
