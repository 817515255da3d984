package dev.usher.payment.sandbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** The style and the script of the sandbox's pages, from {@code resources/sandbox}. */
final class StaticFiles {
  private static final Map<String, Response> BY_PATH =
      Map.of(
          "/assets/sandbox.css",
          new Response(200, read("sandbox.css"), Response.Format.CSS, Map.of()),
          "/assets/card-form.js",
          new Response(200, read("card-form.js"), Response.Format.SCRIPT, Map.of()));

  private StaticFiles() {}

  static Optional<Response> find(String path) {
    return Optional.ofNullable(BY_PATH.get(path));
  }

  static String read(String name) {
    try (var file = StaticFiles.class.getResourceAsStream("/sandbox/" + name)) {
      if (file == null) {
        throw new IllegalStateException("the jar has no sandbox/" + name);
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
