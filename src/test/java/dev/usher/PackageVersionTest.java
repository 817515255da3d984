package dev.usher;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** How {@code apt} orders the versions that {@code bin/package-version} prints. */
@Tag("slow")
@EnabledIf(value = "hasPrograms", disabledReason = "needs Git and dpkg")
class PackageVersionTest {
  private static final String NOON = "2027-01-05T12:00:00Z";

  @TempDir Path tree;

  static boolean hasPrograms() {
    return Files.isExecutable(Path.of("/usr/bin/git"))
        && Files.isExecutable(Path.of("/usr/bin/dpkg"));
  }

  @BeforeEach
  void checkOut() throws IOException, InterruptedException {
    var script = Path.of("bin/package-version");
    Files.createDirectory(tree.resolve("bin"));
    Files.copy(script, tree.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
    Files.writeString(tree.resolve("pom.xml"), "  <version>0.9.0</version>\n");
    sh("git init -q && git add .");
  }

  @Test
  void aCommitHasOneVersionWheneverAndWhereverItIsBuilt() throws Exception {
    assertThat(commit(NOON)).isEqualTo("0.9.0+git20270105.120000.1");
    assertThat(sh("touch -d 2031-01-01 pom.xml; TZ=NST3:30 bin/package-version"))
        .isEqualTo("0.9.0+git20270105.120000.1");
  }

  @Test
  void eachCommitIsAnUpdateOfTheOneBeforeAlsoInTheSameSecond() throws Exception {
    var first = commit(NOON);
    var changed = sh("echo >> pom.xml; bin/package-version");

    assertAscending(first, changed, commit(NOON), commit("2027-01-06T09:00:00Z"), "0.10.0");
  }

  @Test
  void thisTreeIsAnUpdateOfThePackagesOfAllReleasesWithoutANumber() throws Exception {
    Files.copy(Path.of("pom.xml"), tree.resolve("pom.xml"), StandardCopyOption.REPLACE_EXISTING);

    assertAscending("0.1.0~20991231.2359", "0.1.0~git20991231.235959.9999", commit(NOON));
  }

  @Test
  void anArchiveWithoutGitHasThePlaceOfItsCommit() throws Exception {
    var earlier = commit(NOON);
    commit("2027-01-06T09:00:00Z");
    var archived =
        sh(
            "git archive --prefix=copy/ HEAD | tar -x --warning=no-timestamp;"
                + " copy/bin/package-version");

    assertAscending(earlier, archived, commit("2027-01-06T09:00:01Z"));
  }

  /** Returns the new commit's version. */
  private String commit(String time) throws IOException, InterruptedException {
    return sh(
        "GIT_COMMITTER_DATE=%s git -c user.name=A -c user.email=a@example.org".formatted(time)
            + " commit -qam Next --allow-empty && bin/package-version");
  }

  private void assertAscending(String... versions) throws IOException, InterruptedException {
    for (int i = 1; i < versions.length; i++) {
      sh("dpkg --compare-versions '%s' lt '%s'".formatted(versions[i - 1], versions[i]));
    }
  }

  /** Returns the output of a script, which must succeed. */
  private String sh(String script) throws IOException, InterruptedException {
    var builder =
        new ProcessBuilder("bash", "-c", script).directory(tree.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.startsWith("GIT_"));
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as("%s: %s", script, output).isZero();
    return output;
  }
}
