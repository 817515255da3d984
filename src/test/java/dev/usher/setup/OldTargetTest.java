package dev.usher.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.backup.copy.RecoverySheet;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OldTargetTest {
  @Test
  void aClosedMachineLeavesTheShopsTargetAndSheetAlone(@TempDir Path target) {
    var shop = RecoverySheet.create(target.toString(), "", "", "");

    assertThat(OldTarget.leave(shop, Optional.empty(), true).orElseThrow())
        .contains("keep that sheet")
        .doesNotContain("destroy");
    assertThat(target).isEmptyDirectory();
  }
}
