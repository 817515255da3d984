package dev.usher.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** How {@code bin/usher} makes and uses the command line's start-up cache. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "needs GNU's programs")
class CommandCacheTest {
  /** The jar's program. It prints whether the JVM has started from the script's cache. */
  public static final class Probe {
    public static void main(String[] args) {
      var options = ManagementFactory.getRuntimeMXBean().getInputArguments().toString();
      boolean isShared = System.getProperty("java.vm.info").contains("sharing");
      System.out.print(isShared && options.contains("SharedArchiveFile") ? "cached" : "plain");
    }
  }

  @TempDir Path home;

  @BeforeEach
  void checkOut() throws IOException {
    for (var script : List.of("bin/usher", "bin/jdk.sh")) {
      program(script, Files.readString(Path.of(script)));
    }
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Probe.class.getName());
    var name = Probe.class.getName().replace('.', '/') + ".class";
    Files.createDirectory(home.resolve("target"));
    try (var jar = new JarOutputStream(Files.newOutputStream(jar()), manifest);
        var probe = Probe.class.getResourceAsStream("/" + name)) {
      jar.putNextEntry(new JarEntry(name));
      probe.transferTo(jar);
    }
  }

  @Test
  @Tag("slow")
  void aCacheThatTheJvmCannotUseChangesNoOutput() throws Exception {
    Files.createSymbolicLink(home.resolve("jdk"), Path.of(System.getProperty("java.home")));

    assertThat(sh("umask 000; bin/usher events")).isEqualTo("cached");
    var cache = home.resolve(sh("echo -n target/*.jsa"));
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(cache)))
        .matches("r..r--r--");
    assertThat(sh("JDK_JAVA_OPTIONS='-Da=b -Xmx64m' bin/usher events")).endsWith("\ncached");
    for (var options : List.of("JDK_JAVA_OPTIONS=-Xshare:off", "_JAVA_OPTIONS=-Xshare:on")) {
      assertThat(sh(options + " bin/usher events")).matches(".*Picked up.*\nplain");
    }
    assertThat(sh("JDK_JAVA_OPTIONS=-Xmx40g bin/usher events")).matches(".*Picked up.*\nplain");

    var whole = Files.readAllBytes(cache);
    for (int length : new int[] {whole.length / 2, 100}) {
      Files.delete(cache);
      Files.write(cache, Arrays.copyOf(whole, length));
      Files.setLastModifiedTime(cache, Files.getLastModifiedTime(jar()));
      assertThat(sh("bin/usher events")).isEqualTo("plain");
    }
  }

  @Test
  void isMadeOnceForEachJarAndJdkAndNotFromTheCommandThatCameFirst() throws Exception {
    recordingJdk("");

    assertThat(sh("echo typed | bin/usher login; cat calls"))
        .isEqualTo("train-commands\ndump\ncached login typed\n");
    assertThat(sh("rm calls; bin/usher events; cat calls")).isEqualTo("cached events\n");

    Files.setLastModifiedTime(jar(), FileTime.fromMillis(1_000));
    assertThat(sh("rm calls; bin/usher events; cat calls")).contains("dump\ncached events");

    sh("echo 'JAVA_RUNTIME_VERSION=\"25.0.2+1\"' >> jdk/release");
    assertThat(sh("rm calls; bin/usher events; cat calls")).contains("dump\ncached events");
  }

  @Test
  void aCommandDoesNotWaitWhileAnotherMakesIt() throws Exception {
    recordingJdk("");

    assertThat(sh("cd target; mkdir .build-lock; echo $$ > .build-lock/pid; ../bin/usher events"))
        .isEmpty();
    assertThat(sh("cat calls")).isEqualTo("events\n");
    assertThat(sh("bin/usher events; cat calls"))
        .as("after that command was killed")
        .endsWith("dump\ncached events\n");
  }

  @Test
  void aFailureToMakeItIsSilentAndNotRepeated() throws Exception {
    recordingJdk("echo 'No space left' >&2; exit 1");

    assertThat(sh("bin/usher events; bin/usher events; cat calls"))
        .isEqualTo("train-commands\ndump\nevents\nevents\n");
  }

  @Test
  void theVersionGetsTheCommitOfAPackageAndNoneOfAnArchive() throws Exception {
    jdkThatPrintsTheCommit();

    assertThat(sh("bin/usher --version")).isEqualTo("-Dusher.commit=\n");

    sh("mv jdk runtime; echo '0.1.0~20270101.1200 (commit 85fe96c7)' > release.txt");
    assertThat(sh("USHER_NODES=none bin/usher --version")).isEqualTo("-Dusher.commit=85fe96c7\n");
  }

  @Test
  @Tag("slow")
  void theVersionGetsTheCommitOfACheckout() throws Exception {
    assumeFalse(sh("command -v git || true").isEmpty(), "needs Git");
    jdkThatPrintsTheCommit();

    var commit =
        sh(
            "git init -q . 2> /dev/null && git add bin && git -c user.name=A -c user.email=a@b.c"
                + " -c commit.gpgsign=false commit -qm First && git rev-parse --short=8 HEAD");
    assertThat(sh("bin/usher --version")).isEqualTo("-Dusher.commit=" + commit);
    assertThat(sh("echo >> bin/usher; bin/usher --version")).endsWith(" with changes\n");
  }

  private void jdkThatPrintsTheCommit() throws IOException {
    recordingJdk("");
    program("jdk/bin/java", "#!/bin/sh\nprintf '%s\\n' \"$@\" | grep usher.commit");
  }

  /** Makes a JDK that notes in the file {@code calls} what it is asked, and what it could read. */
  private void recordingJdk(String afterDump) throws IOException {
    program("jdk/release", "IMPLEMENTOR=\"Test\"\nJAVA_VERSION=\"25\"\n");
    program("jdk/bin/javac", "");
    program(
        "jdk/bin/java",
        """
        #!/bin/bash
        for word; do
          case $word in
            -XX:DumpLoadedClassList=*) echo java/lang/Object > "${word#*=}" ;;
            -XX:SharedArchiveFile=*) cache=${word#*=} ;;
          esac
        done
        case $* in
          *-Xshare:dump*) echo dump >> "$JAVA_HOME/../calls"; echo classes > "$cache"; AFTER ;;
          *) echo ${cache:+cached} "$word" $(cat) >> "$JAVA_HOME/../calls" ;;
        esac
        """
            .replace("AFTER", afterDump));
  }

  private Path jar() {
    return home.resolve("target/usher.jar");
  }

  private void program(String name, String text) throws IOException {
    var file = home.resolve(name);
    Files.createDirectories(file.getParent());
    assertThat(Files.writeString(file, text).toFile().setExecutable(true)).isTrue();
  }

  /** Returns the output of both streams. */
  private String sh(String script) throws Exception {
    var builder =
        new ProcessBuilder("bash", "-c", script).directory(home.toFile()).redirectErrorStream(true);
    builder.environment().keySet().removeIf(name -> name.matches("(.*JAVA.*_OPTIONS|GIT_.*)"));
    builder.environment().put("JAVA_HOME", home + "/jdk");
    var process = builder.start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
