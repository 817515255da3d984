package dev.usher.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.usher.backup.copy.CopyStore;
import dev.usher.backup.copy.RecoverySheet;
import dev.usher.cli.command.ExitCode;
import dev.usher.cli.local.LocalCluster;
import dev.usher.tools.scenario.Poll;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Makes the {@link ReleaseSample} of a jar, with one node of that release. Runs only by name, from
 * {@code bin/make-release-sample}.
 */
class ReleaseSampleMaker {
  static final String FREQUENT_SNAPSHOTS = "usher.raft.snapshot-every = 1 KiB";

  /** Long enough ago for the bookings of an event to be archived. */
  private static final Duration LONG_AGO = Duration.ofDays(40);

  private static final String STORED_FILES =
      "usher.conf|backup.*|sheet.txt|copy/.*|data/node-1/(log|audit)/.*|data/sandbox/ledger.*";

  @TempDir Path directory;

  @Test
  void makeSample() throws IOException, InterruptedException {
    Path jar = Path.of(System.getProperty("usher.old.jar"));
    var sample = new ReleaseSample(System.getProperty("usher.release"));
    var cluster = new ReleaseCluster(directory, 1);
    var cli = new ReleaseCli(jar, cluster.layout());
    ObjectNode report = SampleSale.JSON.createObjectNode();
    String commands = cli.run("--help");
    boolean hasCopy = commands.contains("\n  backup ");
    String mail = commands.contains("\n  mail ") ? cluster.mailSetting() : "";
    var autumn = new SampleSeason("autumn", report);

    cluster.configure(mail + FREQUENT_SNAPSHOTS);
    try (LocalCluster running = cluster.start(javaWithClockBehind(), jar);
        var sale = new SampleSale(running.layout())) {
      SampleSeason.openHouse(sale, LONG_AGO);
      autumn.begin(sale, LONG_AGO);
    }
    var debugger = new NodeDebugger();
    Path java = debugger.writeJava(directory);
    var unfinished = report.putArray("unfinished");
    try (LocalCluster running = cluster.start(java, jar);
        var sale = new SampleSale(running.layout())) {
      autumn.breakOffAReturn(sale, running, debugger);
      unfinished.add(sale.leaveUnfinished());
      autumn.finish(sale, Duration.ofMinutes(7));
    }
    // The same again, for the log after the last snapshots and for the copy after its base.
    cluster.configure(hasCopy ? mail + initCopy(cli) : mail);
    try (LocalCluster running = cluster.start(java, jar);
        var sale = new SampleSale(running.layout())) {
      if (hasCopy) {
        awaitBase();
      }
      var spring = new SampleSeason("spring", report);
      spring.breakOffAReturn(sale, running, debugger);
      unfinished.add(sale.leaveUnfinished());
      spring.begin(sale, Duration.ZERO);
      spring.finish(sale, Duration.ofDays(89));
      report.set("settled", sale.settled());
      report.set("pendingRefund", SampleSale.json(sale.leaveARefundPending()));
      metricNames(cluster).forEach(report.putArray("metrics")::add);
      saveBackup(cli);
      if (hasCopy) {
        report.set(
            "copy",
            SampleSale.JSON.readTree(
                cli.run("backup", "check", "--sheet", "sheet.txt", "-o", "json")));
      }
    }
    report.set(
        "backup", SampleSale.JSON.readTree(cli.run("snapshot", "inspect", "backup", "-o", "json")));
    try (var loaded = new LoadedRelease(jar)) {
      ReleaseCli.usages(command -> help(command, loaded, cli))
          .forEach(report.putArray("usages")::add);
    }

    Files.createDirectories(sample.archive().getParent());
    Files.writeString(sample.reportFile(), report.toPrettyString() + "\n");
    try (var contents = FileSystems.newFileSystem(jar)) {
      Files.copy(contents.getPath("usher.conf"), directory.resolve("usher.conf"));
    }
    pack(sample.archive());
  }

  /** A process is slow, but only it has the tools, such as {@code usher demo}. */
  private static String help(String command, LoadedRelease loaded, ReleaseCli process) {
    var arguments = ReleaseCli.helpArguments(command);
    var help = loaded.run(Map.of(), arguments).out();
    boolean isComplete = !command.equals("usher") && help.contains("Usage: " + command + " ");
    return isComplete ? help : process.run(arguments);
  }

  /** Writes the recovery sheet, and returns the settings of a node that copies to its target. */
  private String initCopy(ReleaseCli cli) throws IOException {
    Path target = Files.createDirectory(directory.resolve("copy"));
    cli.run("backup", "init", target.toString(), "--sheet", "sheet.txt");
    return "usher.backup { sheet-file = \"%s\", files = [\"%s\"] }"
        .formatted(directory.resolve("sheet.txt"), directory.resolve("secrets/payment-key"));
  }

  private void awaitBase() throws IOException {
    var store = new CopyStore(RecoverySheet.read(directory.resolve("sheet.txt")));
    assertThat(Poll.untilTrue(ReleaseCluster.LIMIT, () -> hasBase(store)))
        .as("the copy has its base")
        .isTrue();
  }

  private boolean hasBase(CopyStore store) {
    try {
      return store.generations().stream()
          .anyMatch(each -> Files.exists(directory.resolve("copy/" + each + "/head")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A script that runs Java with libfaketime. */
  private Path javaWithClockBehind() throws IOException {
    Path script = directory.resolve("java-long-ago");
    Files.writeString(
        script,
        """
        #!/bin/sh
        export LD_PRELOAD='%s' FAKETIME=-%dd DONT_FAKE_MONOTONIC=1 FAKETIME_FORCE_MONOTONIC_FIX=0
        exec '%s' "$@"
        """
            .formatted(
                System.getProperty("usher.libfaketime"), LONG_AGO.toDays(), ReleaseCluster.JAVA));
    assertThat(script.toFile().setExecutable(true)).isTrue();
    return script;
  }

  /** The names of the samples that the first node serves now, without those of libraries. */
  static List<String> metricNames(ReleaseCluster cluster) throws IOException {
    int port = cluster.layout().nodes().getFirst().operationsPort();
    try (InputStream page =
        URI.create("http://127.0.0.1:" + port + "/metrics").toURL().openStream()) {
      return new String(page.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith("usher_"))
          .map(line -> line.split("[ {]", -1)[0])
          .distinct()
          .toList();
    }
  }

  private static void saveBackup(ReleaseCli cli) {
    cli.logInAsOperator();
    var saved = cli.attempt("snapshot", "save", "backup");
    if (saved.code() == ExitCode.USAGE) {
      cli.run("snapshot", "save", "backup", "--all"); // the first release
    } else {
      assertThat(saved.code()).as(saved.err()).isZero();
    }
  }

  private void pack(Path archive) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(archive));
        Stream<Path> files = Files.walk(directory)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = directory.relativize(file).toString();
        if (name.matches(STORED_FILES)) {
          zip.putNextEntry(new ZipEntry(name));
          Files.copy(file, zip);
        }
      }
    }
  }
}
