package dev.usher;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The files, headings and tests that the Markdown documents refer to exist. */
class DocumentsTest {
  private static final Pattern LINK = Pattern.compile("(?:]\\(|<img src=\")([^)\"\\s]+)[)\"]");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *```");

  /** A test class, and optionally a method or the beginning of one: {@code FooTest#bar*}. */
  private static final Pattern TEST =
      Pattern.compile("\\b([A-Z]\\w*[a-z0-9](?:Test|IT|Properties))\\b(?:#(\\w+)(\\*)?)?");

  @Test
  void everyRelativeLinkLeadsToAFileAndAHeading() throws IOException {
    var faults = new ArrayList<String>();
    for (var document : documents()) {
      var text = read(document);
      for (var link : LINK.matcher(text).results().toList()) {
        var target = link.group(1);
        if (target.contains(":")) {
          continue;
        }
        var parts = target.split("#", 2);
        var file = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]).normalize();
        if (!Files.exists(file) || file.startsWith("..")) {
          faults.add(place(document, text, link) + "the repository has no file " + file);
        } else if (parts.length == 2 && !anchors(file).contains(parts[1])) {
          faults.add(place(document, text, link) + file + " has no heading #" + parts[1]);
        }
      }
    }
    assertThat(faults).as("broken links; correct or remove them").isEmpty();
  }

  @Test
  void everyTestThatIsNamedExists() throws IOException {
    var sources =
        files("src", ".java").stream()
            .collect(
                toMap(
                    file -> file.getFileName().toString().replace(".java", ""),
                    file -> file,
                    (first, second) -> first));
    var faults = new ArrayList<String>();
    for (var document : documents()) {
      var text = read(document);
      for (var test : TEST.matcher(text).results().toList()) {
        var source = sources.get(test.group(1));
        if (source == null || !hasMethod(source, test)) {
          faults.add(place(document, text, test) + "there is no test " + test.group());
        }
      }
    }
    assertThat(faults).as("tests that were renamed or deleted; update the documents").isEmpty();
  }

  private static boolean hasMethod(Path source, MatchResult test) {
    return test.group(2) == null
        || read(source).contains("void " + test.group(2) + (test.group(3) == null ? "(" : ""));
  }

  /** As GitHub derives them from the headings. */
  private static Set<String> anchors(Path document) {
    return HEADING
        .matcher(FENCED_CODE.matcher(read(document)).replaceAll(""))
        .results()
        .map(heading -> heading.group(1).toLowerCase(Locale.ROOT))
        .map(heading -> heading.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-'))
        .collect(toSet());
  }

  private static String place(Path document, String text, MatchResult match) {
    return document + ":" + text.substring(0, match.end()).lines().count() + ": ";
  }

  static List<Path> documents() throws IOException {
    try (var root = Files.list(Path.of(""))) {
      var documents =
          Stream.concat(
                  root.filter(file -> file.toString().endsWith(".md")),
                  files("docs", ".md").stream())
              .sorted()
              .toList();
      assertThat(documents).contains(Path.of("README.md"), Path.of("docs/internals/adr/README.md"));
      return documents;
    }
  }

  private static List<Path> files(String directory, String suffix) throws IOException {
    try (var files = Files.walk(Path.of(directory))) {
      return files.filter(file -> file.toString().endsWith(suffix)).toList();
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
