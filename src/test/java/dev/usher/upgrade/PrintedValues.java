package dev.usher.upgrade;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;

/** Splits what a command has printed into values with paths, such as {@code .lines[0].price}. */
final class PrintedValues {
  /** Ends the path under which a list has its number of entries. */
  static final String SIZE = "#";

  private PrintedValues() {}

  /** Returns the command's JSON, or else that of its error. It is missing if both are text. */
  static JsonNode json(ReleaseCli.Output output) {
    var text = output.out().isBlank() ? output.err() : output.out();
    try {
      return text.startsWith("{") || text.startsWith("[")
          ? SampleSale.JSON.readTree(text)
          : MissingNode.getInstance();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Output that is no JSON is split at line ends and commas, so that a table may gain columns. */
  static Map<String, JsonNode> of(ReleaseCli.Output output) {
    var json = json(output);
    var values = of(json);
    if (json.isMissingNode()) {
      var lines = output.out().split("\r\n", -1);
      values.put(SIZE, IntNode.valueOf(lines.length));
      for (int line = 0; line < lines.length; line++) {
        var cells = lines[line].split(",", -1);
        for (int cell = 0; cell < cells.length; cell++) {
          values.put("[" + line + "]." + cell, TextNode.valueOf(cells[cell]));
        }
      }
    }
    return values;
  }

  static Map<String, JsonNode> of(JsonNode json) {
    var values = new LinkedHashMap<String, JsonNode>();
    add("", json, values);
    return values;
  }

  private static void add(String path, JsonNode json, Map<String, JsonNode> values) {
    if (json.isObject()) {
      json.properties()
          .forEach(field -> add(path + "." + field.getKey(), field.getValue(), values));
    } else if (json.isArray()) {
      values.put(path + SIZE, IntNode.valueOf(json.size()));
      for (int i = 0; i < json.size(); i++) {
        add(path + "[" + i + "]", json.get(i), values);
      }
    } else if (!json.isMissingNode()) {
      values.put(path, json);
    }
  }

  static String withoutPositions(String path) {
    return path.replaceAll("\\[\\d+]", "[]");
  }
}
