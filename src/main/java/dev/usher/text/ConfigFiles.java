package dev.usher.text;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Parses a file of settings in any encoding that {@link TextFiles} reads. */
public final class ConfigFiles {
  private static final int MAX_BYTES = 1 << 20;

  private ConfigFiles() {}

  /**
   * The unresolved settings. Only a file in UTF-8 can include others by a relative name.
   *
   * @throws ConfigException if the file is missing or malformed
   */
  public static Config parse(Path file) {
    var options = ConfigParseOptions.defaults().setAllowMissing(false);
    try {
      if (!Files.isRegularFile(file)) {
        return ConfigFactory.parseFile(file.toFile(), options);
      }
      var text = TextFiles.read(file, MAX_BYTES).replaceAll("\r(?!\n)", "\n");
      return new String(Files.readAllBytes(file), StandardCharsets.UTF_8).endsWith(text)
          ? ConfigFactory.parseFile(file.toFile(), options)
          : ConfigFactory.parseString(text, options.setOriginDescription(file.toString()));
    } catch (IOException e) {
      throw new ConfigException.IO(
          ConfigOriginFactory.newFile(file.toString()), String.valueOf(e.getMessage()), e);
    }
  }
}
