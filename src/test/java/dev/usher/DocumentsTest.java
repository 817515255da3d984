package dev.usher;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.replica.ClusterVersion;
import dev.usher.ticket.WayToPay;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The files, headings and tests that the Markdown documents refer to exist, and the facts that they
 * repeat agree with the code.
 */
@Tag("smoke")
class DocumentsTest {
  private static final Pattern LINK = Pattern.compile("(?:]\\(|<img src=\")([^)\"\\s]+)[)\"]");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
  private static final Pattern FENCED_CODE = Pattern.compile("(?ms)^ *```.*?^ *```");

  /** A test class, and optionally a method or the beginning of one: {@code FooTest#bar*}. */
  private static final Pattern TEST =
      Pattern.compile("\\b([A-Z]\\w*[a-z0-9](?:Test|IT|Properties))\\b(?:#(\\w+)(\\*)?)?");

  /** A row of the table of releases: number, commit and cluster version. */
  private static final Pattern RELEASE = Pattern.compile("\\| ([\\d.]+) \\| `(\\w+)` \\| (\\w+)");

  private static final Pattern CONSTANT = Pattern.compile("\\{(\\w+)\\.(\\w+)}");

  /** Pages in docs/operating, each with a phrase in which {Class.CONSTANT} stands for its value. */
  private static final String FIGURES =
      """
      accounts    | have at least {PasswordPolicy.MIN_LENGTH} characters
      accounts    | Staff need {PasswordPolicy.MIN_STAFF_LENGTH} characters
      accounts    | the account itself, by up to {CredentialCheck.MAX_CODE_DELAY}
      backups     | at each start, and keeps {ContinuousCopy.RETENTION}
      backups     | the copies of at most {CopyStore.MAX_PRUNED_DAYS} days
      backups     | keeps the last {CopyStore.MIN_KEPT_DAYS} days
      backups     | a starting node waits {StaleDataCheck.MAX_FIRST_WAIT}
      backups     | payment waits up to {EntryShipper.MAX_WAIT}
      buckets     | Keep it below {ContinuousCopy.RETENTION}
      buckets     | keeps trying for {BucketStore.PATIENCE}
      cluster     | warns {OwnFindings.RENEWAL_TIME} before
      install     | takes {AccountDirectoryLimits.MAX_USERS} accounts
      mail        | newest {MailDirectory.MAX_MAILS} mails
      mail        | up to {RelayConnections.MAX_CONNECTIONS} connections
      mail        | answer it within {SmtpDialogue.LAST_ANSWER_TIMEOUT}
      monitoring  | saved in the last {NodeFindings.MAX_BACKUP_AGE}
      monitoring  | have {OwnFindings.RENEWAL_TIME} left
      monitoring  | at most {OwnFindings.MAX_HEAP_PERCENT} % is in use
      monitoring  | below {StateFindings.NEAR_PERCENT} % of their limits
      monitoring  | up to {FaultMail.MAX_RECIPIENTS} operators
      monitoring  | only after {Faults.CALM}
      moving-in   | up to {TableSheet.MAX_LINES} lines and {SoldFile.MAX_TICKETS} seats
      moving-in   | keeps {ImportedTicketTable.MAX_TICKETS} imported tickets
      restore     | jump by {RestoreGrpcService.MIN_SKIPPED_VOUCHER_NUMBERS} or more
      restore     | takes {RestoreView.MAX_LOST_PAYMENTS} payments
      ways-to-pay | {HouseWays.REFUND_MARGIN} before Stripe's limit
      """;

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
    var sources = sourcesByClassName("src");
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

  @Test
  void theTableOfSubjectsHasEveryPackageOfTheApplicationAndOnlyWhatExists() throws IOException {
    var page = read(Path.of("docs/internals/architecture.md"));
    var rows =
        page.substring(page.indexOf("| subject |"), page.indexOf("## Where each fact"))
            .strip()
            .lines()
            .skip(2)
            .map(row -> row.split("\\|", -1))
            .toList();
    var places =
        List.of(
            "src/main/proto/usher/%s",
            "src/main/java/dev/usher/app/%s",
            "src/main/java/dev/usher/%s",
            "src/main/resources/web/%s.js");
    var named = new ArrayList<Path>();
    for (var row : rows) {
      for (int i = 0; i < places.size(); i++) {
        var place = places.get(i);
        Pattern.compile("`([^`]+)`")
            .matcher(row[i + 2])
            .results()
            .forEach(name -> named.add(Path.of(place.formatted(name.group(1).replace('.', '/')))));
      }
    }

    assertThat(named).allMatch(Files::exists);
    try (var packages = Files.list(Path.of("src/main/java/dev/usher/app"))) {
      assertThat(named).containsAll(packages.filter(Files::isDirectory).toList());
    }
  }

  @Test
  void theUpgradePageAndTheChangelogKnowEveryReleaseAndTheNewestClusterVersion() {
    var upgrade = operatingPage("upgrade");
    var changelog = unwrapped(Path.of("CHANGELOG.md"));
    var commits = List.of(read(Path.of("src/build/releases.txt")).strip().split("\\s+", -1));
    var rows = RELEASE.matcher(upgrade).results().toList().reversed();

    assertThat(rows).extracting(row -> row.group(2)).as("commits").isEqualTo(commits);
    int released = Integer.parseInt(rows.getLast().group(3));
    assertThat(changelog)
        .contains("upgrade from " + rows.getLast().group(1), "## " + releaseNumber());
    assertThat(upgrade)
        .contains("| " + releaseNumber() + " | this one | " + ClusterVersion.NEWEST + " |");
    if (released == ClusterVersion.NEWEST) {
      assertThat(changelog).contains("the cluster version stays " + released + ".");
    } else {
      assertThat(changelog).contains("the cluster version rises to " + ClusterVersion.NEWEST + ",");
      assertThat(upgrade).contains("Below version " + ClusterVersion.NEWEST + ",");
    }
    assertThat(upgrade).contains("Upgrade a cluster of " + rows.getLast().group(1) + " one node");
    assertThat(upgrade).contains("Nodes of " + rows.get(rows.size() - 2).group(1) + " or earlier");
  }

  @Test
  void theExamplesHaveTheNumberOfThisRelease() {
    for (var file : List.of("docs/guides/api.md", "docs/examples/java/pom.xml")) {
      assertThat(unwrapped(Path.of(file)))
          .contains("usher-api</artifactId> <version>" + releaseNumber() + "<");
    }
    assertThat(operatingPage("three-machines")).contains("/usher:" + releaseNumber() + " ");
    assertThat(read(Path.of("dist/kubernetes/kustomization.yaml")))
        .contains("newTag: " + releaseNumber());
  }

  private static String releaseNumber() {
    var versions = Pattern.compile("(?m)^  <version>(.+)<").matcher(read(Path.of("pom.xml")));
    return versions.results().findFirst().orElseThrow().group(1);
  }

  @Test
  void theOperatingPagesGiveTheFiguresOfTheCode() throws IOException {
    var sources = sourcesByClassName("src/main/java");
    var faults = new ArrayList<String>();
    for (var row : FIGURES.lines().toList()) {
      var cells = row.split(" +\\| ", -1);
      var phrase =
          CONSTANT
              .matcher(cells[1])
              .replaceAll(name -> inWords(constant(sources, name.group(1), name.group(2))));
      if (!operatingPage(cells[0]).contains(phrase)) {
        faults.add(cells[0] + ".md does not say: " + phrase);
      }
    }
    assertThat(faults).as("outdated figures; correct the page, or its row in FIGURES").isEmpty();
  }

  @Test
  void theTableOfWaysToPayHasTheTermsOfEachWay() {
    var page = read(Path.of("docs/operating/ways-to-pay.md"));
    for (var way : WayToPay.values()) {
      var rows = page.lines().filter(line -> line.startsWith("| `" + way.id() + "`")).toList();
      assertThat(rows).as("rows of %s", way).hasSize(1);
      var cells = rows.getFirst().split(" \\| ", -1);
      var currencies = Pattern.compile("[A-Z]{3}").matcher(cells[2]).results();

      assertThat(cells[1]).isEqualTo(way.paysFirst() ? "paid first" : "reserved");
      assertThat(currencies.map(MatchResult::group)).hasSameElementsAs(way.currencies());
      assertThat(cells[3])
          .isEqualTo(way.refundPeriod().isZero() ? "no limit" : inWords(way.refundPeriod()));
    }
  }

  /** Reads a constant by reflection, since most limits are private to the class that has them. */
  private static Object constant(Map<String, Path> sources, String className, String name) {
    assertThat(sources.keySet()).as("classes").contains(className);
    var file = Path.of("src/main/java").relativize(sources.get(className)).toString();
    try {
      var field = Class.forName(file.replace(".java", "").replace('/', '.')).getDeclaredField(name);
      field.setAccessible(true);
      return field.get(null);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError(className + " has no constant " + name, e);
    }
  }

  /** Writes a number or a duration as the pages do: "50,000" or "25 hours". */
  private static String inWords(Object value) {
    if (!(value instanceof Duration duration)) {
      return String.format(Locale.ROOT, "%,d", ((Number) value).longValue());
    } else if (duration.toSecondsPart() > 0) {
      return duration.toSeconds() + " seconds";
    } else if (duration.toMinutesPart() > 0) {
      return duration.toMinutes() + " minutes";
    }
    return duration.toHoursPart() > 0 ? duration.toHours() + " hours" : duration.toDays() + " days";
  }

  private static String operatingPage(String name) {
    return unwrapped(Path.of("docs/operating", name + ".md"));
  }

  private static String unwrapped(Path document) {
    return read(document).replaceAll("\\s+", " ");
  }

  private static Map<String, Path> sourcesByClassName(String directory) throws IOException {
    return files(directory, ".java").stream()
        .collect(
            toMap(
                file -> file.getFileName().toString().replace(".java", ""),
                file -> file,
                (first, second) -> first));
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
