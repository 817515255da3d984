package dev.usher.grpc.web;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The addresses of the shop, from {@code shop/pages.json}. The browser routes by the same rows. */
final class PageTable {
  static final String FILE = "shop/pages.json";
  private static final String MAIN = "shop/main.js";

  /**
   * @param path such as {@code /events/:id}
   * @param isPublic whether search engines may list it
   * @param modules all that its first view needs
   * @param titles by language; missing where the title is not fixed
   */
  record PageRow(
      String path, Pattern pattern, boolean isPublic, List<String> modules, JsonNode titles) {
    String title(String language) {
      return titles.path(language).asText(titles.path("en").asText());
    }
  }

  private final JsonNode json;
  private final List<PageRow> rows = new ArrayList<>();
  private final List<String> frameModules;

  PageTable(WebFiles files) {
    try {
      json = new ObjectMapper().readTree(files.text(FILE));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(FILE + " is not JSON", e);
    }
    frameModules = List.copyOf(files.withImports(List.of(MAIN)));
    for (var row : json) {
      var path = row.path("path").asText();
      var modules = new ArrayList<>(List.of(MAIN));
      if (row.has("module")) {
        modules.add("shop/" + row.path("module").asText());
      }
      row.path("with").forEach(module -> modules.add("shop/" + module.asText()));
      rows.add(
          new PageRow(
              path,
              Pattern.compile(path.replaceAll(":\\w+", "[\\\\w-]+")),
              row.path("public").asBoolean(),
              List.copyOf(files.withImports(modules)),
              row.path("title")));
    }
  }

  Optional<PageRow> find(String path) {
    return rows.stream().filter(row -> row.pattern().matcher(path).matches()).findFirst();
  }

  List<PageRow> rows() {
    return List.copyOf(rows);
  }

  /** Of an address that has no page. */
  List<String> frameModules() {
    return frameModules;
  }

  JsonNode json() {
    return json;
  }
}
