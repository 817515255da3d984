import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.spi.ToolProvider;

/**
 * Makes it safe for Maven to compile changed files only. Maven runs this after it compiled them: if
 * a class changed in a way that other classes can see, it deletes all class files, and the next
 * compiler execution compiles everything.
 *
 * <p>Other classes see the members that are not private, with the values of constants: what {@code
 * javap} prints. New test classes and test methods do not count: only JUnit uses them.
 */
public final class ChangedSignatures {
  private final Path sources;
  private final Path classes;
  private final Path previous;

  private ChangedSignatures(Path sources, Path classes, Path previous) {
    this.sources = sources;
    this.classes = classes;
    this.previous = previous;
  }

  /**
   * @param args the source root; its class files; a folder for copies of them from the last run;
   *     class files that were compiled against them, if any
   */
  public static void main(String[] args) throws IOException {
    var changed =
        new ChangedSignatures(Path.of(args[0]), Path.of(args[1]), Path.of(args[2])).find();
    if (!changed.isEmpty()) {
      System.out.printf("Compiling everything: others may depend on what changed in %s%n", changed);
      for (int i = 3; i < args.length; i++) {
        for (var file : classFiles(Path.of(args[i]))) {
          Files.delete(file);
        }
      }
    }
  }

  /** Returns the classes whose signatures changed; when there are any, all class files are gone. */
  private List<Path> find() throws IOException {
    var compiled = new ArrayList<Path>();
    var changed = new ArrayList<Path>();
    for (var file : classFiles(classes)) {
      var name = classes.relativize(file);
      if (hasSource(name)) {
        compiled.add(name);
      }
    }
    boolean first = !Files.exists(previous);
    for (var file : classFiles(previous)) {
      var name = previous.relativize(file);
      if (!hasSource(name)) {
        changed.add(name);
        Files.delete(file);
        Files.deleteIfExists(classes.resolve(name));
      }
    }
    for (var name : compiled) {
      var before = previous.resolve(name);
      var now = classes.resolve(name);
      if (Files.exists(before) && Files.mismatch(before, now) < 0) {
        continue;
      }
      if (!first && isVisible(name) && signaturesDiffer(before, now)) {
        changed.add(name);
      }
      Files.createDirectories(before.getParent());
      Files.copy(now, before, StandardCopyOption.REPLACE_EXISTING);
    }
    if (!changed.isEmpty()) {
      for (var name : compiled) {
        Files.deleteIfExists(classes.resolve(name));
      }
    }
    return changed;
  }

  private boolean hasSource(Path name) {
    String file = name.getFileName().toString();
    int end = file.indexOf('$') < 0 ? file.indexOf('.') : file.indexOf('$');
    return Files.exists(sources.resolve(name).resolveSibling(file.substring(0, end) + ".java"));
  }

  /** False for anonymous and local classes. */
  private static boolean isVisible(Path name) {
    return !name.getFileName().toString().matches(".*\\$\\d.*");
  }

  private static boolean signaturesDiffer(Path before, Path now) {
    return Files.exists(before) ? !signatures(before).equals(signatures(now)) : !isTest(now);
  }

  private static boolean isTest(Path classFile) {
    return classFile.getFileName().toString().matches("\\w+(Test|IT)\\.class");
  }

  private static List<String> signatures(Path classFile) {
    var out = new StringWriter();
    var javap = ToolProvider.findFirst("javap").orElseThrow();
    javap.run(
        new PrintWriter(out), new PrintWriter(out), "-package", "-constants", classFile.toString());
    return out.toString()
        .lines()
        .filter(line -> !(isTest(classFile) && line.startsWith("  void ")))
        .toList();
  }

  private static List<Path> classFiles(Path folder) throws IOException {
    if (!Files.exists(folder)) {
      return List.of();
    }
    try (var files = Files.walk(folder)) {
      return files
          .filter(file -> file.toString().endsWith(".class"))
          .sorted(Comparator.naturalOrder())
          .toList();
    }
  }
}
