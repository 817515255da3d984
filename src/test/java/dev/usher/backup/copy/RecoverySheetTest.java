package dev.usher.backup.copy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecoverySheetTest {
  private static final RecoverySheet SHEET =
      new RecoverySheet(
          "https://s3.example.org/tickets/usher", "eu-1", "AKIA1", "a+b/c:d=", "01ab".repeat(16));

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16", "windows-1252"})
  void itIsReadAsAnEditorSavesIt(Charset charset, @TempDir Path directory) throws IOException {
    var file =
        Files.writeString(
            directory.resolve("sheet.txt"), SHEET.text().replace("\n", " \r\n"), charset);

    assertThat(RecoverySheet.read(file)).isEqualTo(SHEET);
  }

  @Test
  void theTargetsIdChangesWithItsAddressKeyAndDiskButNotWithItsCredentials(@TempDir Path data) {
    var directory = SHEET.withTarget(data.toString(), "", "", "");
    var id = SHEET.targetId(data);

    assertThat(SHEET.withTarget(SHEET.target(), "eu-2", "AKIA2", "new").targetId(data))
        .isEqualTo(id);
    assertThat(directory.targetId(data))
        .isNotEqualTo(id)
        .isNotEqualTo(directory.targetId(data.resolve("elsewhere")));
    assertThat(RecoverySheet.create(SHEET.target(), "", "AKIA1", "a").targetId(data))
        .isNotEqualTo(id);
  }

  @Test
  void itIsReadAsSomebodyTypesIt() {
    var typed =
        SHEET
            .text()
            .replace("01AB ", "Olab-")
            .replace("Access key id:  ", "ACCESS  KEY ID :")
            .replace("/usher", "/usher/");

    assertThat(RecoverySheet.parse(typed)).isEqualTo(SHEET);
  }

  @Test
  void itNamesItsReleaseAndHasOnlyTheLabelledLinesOfEarlierReleases() {
    assertThat(SHEET.text()).contains("This page is from Usher", "bin/package-deb");
    assertThat(SHEET.text().lines().filter(line -> line.matches("[\\w ]+: +\\S.*")))
        .map(line -> line.replaceFirst(":.*", ""))
        .containsOnly("Target", "Region", "Access key id", "Secret key", "Encryption key");
  }

  @Test
  void aDirectoryNeedsNoCredentials() {
    var sheet = SHEET.withTarget("/mnt/the nas", "", "", "");

    assertThat(RecoverySheet.parse(sheet.text())).isEqualTo(sheet);
  }

  @ParameterizedTest
  @CsvSource({
    "01AB, 10AB, typing error",
    "01AB, 01A, not 67",
    "Target, Taget, no line 'Target:'",
    "https://, s3://, https://HOST/BUCKET",
    "/tickets/usher, '', https://HOST/BUCKET",
    "Secret key, Secret, a secret key",
    "Region, Target, two lines"
  })
  void aMistakeIsNamed(String right, String wrong, String message) {
    assertThatThrownBy(() -> RecoverySheet.parse(SHEET.text().replaceFirst(right, wrong)))
        .hasMessageContaining(message);
  }
}
