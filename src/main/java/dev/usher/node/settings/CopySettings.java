package dev.usher.node.settings;

import com.typesafe.config.Config;
import dev.usher.backup.copy.RecoverySheet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code usher.backup}, if it names a recovery sheet. */
public record CopySettings(Path sheetFile, RecoverySheet sheet, List<Path> files) {
  static Optional<CopySettings> read(Config usher) {
    var name = usher.getString("backup.sheet-file");
    if (name.isEmpty()) {
      return Optional.empty();
    }
    var file = Path.of(name);
    try {
      var sheet = RecoverySheet.read(file);
      NodeSettings.requirePrivate(file);
      return Optional.of(
          new CopySettings(
              file, sheet, usher.getStringList("backup.files").stream().map(Path::of).toList()));
    } catch (IOException e) {
      throw new NodeSettings.ConfigurationException("usher.backup.sheet-file: " + e.getMessage());
    }
  }
}
