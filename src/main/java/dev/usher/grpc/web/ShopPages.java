package dev.usher.grpc.web;

import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.pekko.util.ByteString;

/** The HTML at the addresses of the shop. */
final class ShopPages {
  private final WebFiles files;
  private final PageTable packaged;

  ShopPages(WebFiles files) {
    this.files = files;
    this.packaged = new PageTable(files);
  }

  /** Whether the last segment has no extension. */
  static boolean isAddress(String path) {
    return !path.substring(path.lastIndexOf('/') + 1).contains(".");
  }

  WebFiles.WebFile page(String path) {
    var table = files.isEdited() ? new PageTable(files) : packaged;
    var links =
        table.find(path).map(PageTable.PageRow::modules).orElseGet(table::frameModules).stream()
            .map(name -> "<link rel=\"modulepreload\" href=\"{{assets}}/" + name + "\">")
            .collect(Collectors.joining("\n"));
    var html =
        files
            .text(WebFiles.INDEX)
            .replace("{{preload}}", links)
            .replace("{{site}}", "{\"pages\":" + table.json() + "}")
            .replace("{{assets}}", files.assets());
    return new WebFiles.WebFile(
        "text/html; charset=UTF-8", ByteString.fromString(html), Optional.empty());
  }
}
