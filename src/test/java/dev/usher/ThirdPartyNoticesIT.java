package dev.usher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The jar has the licence and the notices of every library in it. They come from the library's own
 * jar, and from {@code src/build/licenses/GROUP.txt}. {@code -Dusher.notices=write} rewrites them.
 */
@Tag("smoke")
class ThirdPartyNoticesIT {
  private static final String NOTICES = "META-INF/THIRD-PARTY.txt";
  private static final Path ADDITIONS = Path.of("src/build/licenses");
  private static final Pattern LEGAL_FILE =
      Pattern.compile("(?i).*(licen[cs]e|notice|copying)[^/]*(?<!\\.class)");
  private static final Pattern CONTENT =
      Pattern.compile(".*(?<!module-info)\\.class|META-INF/(resources/.*|native/.+)");
  private static final String RULE = "=".repeat(100);

  private static final String INTRODUCTION =
      """
      Usher is under the Apache License 2.0, whose text is the first one below. Its jar contains the
      libraries named here. Each licence or notice follows the list of the libraries that it is for.
      """;

  @Test
  void theJarHasTheLicencesAndNoticesOfItsLibraries() throws IOException {
    try (var usher = new ZipFile("target/usher.jar")) {
      var libraries = libraries(usher);
      assertThat(libraries).containsKeys("info.picocli:picocli", "org.webjars.npm:preact");
      assertThat(libraries.entrySet().stream().filter(library -> library.getValue().isEmpty()))
          .as("libraries without a licence; add it to %s", ADDITIONS)
          .isEmpty();

      var expected = render(libraries);
      if ("write".equals(System.getProperty("usher.notices"))) {
        Files.writeString(Path.of("src/main/resources", NOTICES), expected);
      } else {
        assertThat(read(usher, usher.getEntry(NOTICES)).lines().toList())
            .withFailMessage(
                "%s is outdated; see \"A library\" in docs/internals/recipes.md", NOTICES)
            .isEqualTo(expected.lines().toList());
      }
    }
  }

  /** The legal texts of each library in the jar, by {@code group:artifact}. */
  private static SortedMap<String, List<String>> libraries(ZipFile usher) throws IOException {
    var repository = Path.of(System.getProperty("localRepository")).toAbsolutePath();
    var libraries = new TreeMap<String, List<String>>();
    for (var element : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      var file = Path.of(element);
      if (!file.startsWith(repository)) {
        continue;
      }
      try (var library = new ZipFile(file.toFile())) {
        if (isIncluded(library, usher)) {
          // GROUP/…/ARTIFACT/VERSION/FILE
          var path = repository.relativize(file);
          int artifact = path.getNameCount() - 3;
          var group = path.subpath(0, artifact).toString().replace(File.separatorChar, '.');
          libraries
              .computeIfAbsent(group + ":" + path.getName(artifact), name -> new ArrayList<>())
              .addAll(texts(group, library));
        }
      }
    }
    // Its files are in web/vendor/zxing, and its WebAssembly is built from zxing-cpp.
    libraries.put("npm:zxing-wasm", List.of(Files.readString(ADDITIONS.resolve("zxing-wasm.txt"))));
    libraries.put("zxing-cpp", List.of(Files.readString(Path.of("LICENSE"))));
    return libraries;
  }

  /** A library of the tests may have copies of a few classes that the jar has too. */
  private static boolean isIncluded(ZipFile library, ZipFile usher) {
    var content =
        library.stream().map(ZipEntry::getName).filter(CONTENT.asMatchPredicate()).toList();
    return 2 * content.stream().filter(name -> usher.getEntry(name) != null).count()
        > content.size();
  }

  private static List<String> texts(String group, ZipFile library) throws IOException {
    var texts = new ArrayList<String>();
    if (Files.readAllLines(ADDITIONS.resolve("apache-2.0.txt")).contains(group)) {
      texts.add(Files.readString(Path.of("LICENSE")));
    }
    var addition = ADDITIONS.resolve(group + ".txt");
    if (Files.exists(addition)) {
      texts.add(Files.readString(addition));
    }
    for (var entry : library.stream().toList()) {
      if (LEGAL_FILE.matcher(entry.getName()).matches()) {
        texts.add(read(library, entry));
      }
    }
    return texts;
  }

  private record Section(String text, Set<String> libraries) {}

  /** Texts that differ only in white space are written once. */
  private static String render(Map<String, List<String>> libraries) throws IOException {
    var sections = new LinkedHashMap<String, Section>();
    add(sections, "dev.usher:usher", Files.readString(Path.of("LICENSE")));
    libraries.forEach((name, texts) -> texts.forEach(text -> add(sections, name, text)));
    var file = new StringBuilder(INTRODUCTION);
    for (var section : sections.values()) {
      var names = String.join("\n", section.libraries());
      file.append(String.join("\n", "", RULE, names, RULE, "", section.text(), ""));
    }
    return file.toString();
  }

  private static void add(Map<String, Section> sections, String library, String text) {
    var trimmed = text.replace("\r", "").replaceAll("(?m)\\h+$", "").stripTrailing();
    sections
        .computeIfAbsent(text.replaceAll("\\s", ""), key -> new Section(trimmed, new TreeSet<>()))
        .libraries()
        .add(library);
  }

  private static String read(ZipFile jar, ZipEntry entry) throws IOException {
    try (var content = jar.getInputStream(entry)) {
      return new String(content.readAllBytes(), UTF_8);
    }
  }
}
