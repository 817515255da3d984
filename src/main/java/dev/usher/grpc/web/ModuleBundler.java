package dev.usher.grpc.web;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Joins a JavaScript module and all that it imports into one, because each request costs a phone
 * more time than its content. Each module keeps its text and gets a function as its scope.
 * Libraries in {@code vendor/} remain files of their own.
 *
 * <p>Supports only what the pages use, at the start of a line: named imports, and exports of
 * constants, functions and classes.
 */
final class ModuleBundler {
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^import (\\{(?:\\s*\\w+,)*\\s*\\w*\\s*}) from '\\./([\\w/-]+\\.js)';");
  private static final Pattern EXPORT =
      Pattern.compile("(?m)^export ((?:const|class|function|async function) (\\w+))");
  private static final Pattern UNSUPPORTED = Pattern.compile("(?m)^(import|export)\\b.*");

  private final Function<String, String> sources;
  private final Set<String> started = new HashSet<>();
  private final Set<String> finished = new HashSet<>();
  private final StringBuilder bundle = new StringBuilder();

  private ModuleBundler(Function<String, String> sources) {
    this.sources = sources;
  }

  /**
   * @param sources the text of a module by its file name
   * @throws IllegalArgumentException for other imports or exports, and for a cycle of imports
   */
  static String bundle(String entry, Function<String, String> sources) {
    var bundler = new ModuleBundler(sources);
    bundler.add(entry);
    return bundler.bundle.toString();
  }

  private void add(String file) {
    if (finished.contains(file)) {
      return;
    }
    if (!started.add(file)) {
      throw new IllegalArgumentException(file + " is part of a cycle of imports");
    }
    var text =
        file.startsWith("vendor/")
            ? "import * as %s from './%s';\n".formatted(variable(file), file)
            : scoped(file);
    bundle.append(text);
    finished.add(file);
  }

  private String scoped(String file) {
    var source = IMPORT.matcher(sources.apply(file)).replaceAll(this::addImported);
    var exports = EXPORT.matcher(source).results().map(export -> export.group(2)).toList();
    var body = EXPORT.matcher(source).replaceAll("$1");
    var unsupported = UNSUPPORTED.matcher(body);
    if (unsupported.find()) {
      throw new IllegalArgumentException(
          "%s has \"%s\"; import by name, and export constants, functions or classes"
              .formatted(file, unsupported.group()));
    }
    return "const %s = (() => {\n%s\nreturn { %s };\n})();\n"
        .formatted(variable(file), body.strip(), String.join(", ", exports));
  }

  /** Adds the imported module, and returns the statement that replaces the import. */
  private String addImported(MatchResult statement) {
    add(statement.group(2));
    return "const %s = %s;".formatted(statement.group(1), variable(statement.group(2)));
  }

  private static String variable(String file) {
    return file.replaceAll("\\W", "_");
  }
}
