package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ResourceUsageTest {
  @Test
  @EnabledOnOs(OS.LINUX)
  void measuresTheThreadsOfThisProcess() {
    var threads = ProcessProbe.ResourceUsage.threadCpu(ProcessHandle.current().pid());

    assertThat(threads.get("C1 CompilerThre"))
        .isPositive()
        .isLessThan(ProcessHandle.current().info().totalCpuDuration().orElseThrow());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void measuresTheMemoryAndTheSwitchesOfThisProcess() {
    long pid = ProcessHandle.current().pid();

    assertThat(ProcessProbe.ResourceUsage.residentBytes(pid)).isGreaterThan(1 << 20);
    assertThat(ProcessProbe.ResourceUsage.contextSwitches(pid)).isPositive();
  }

  @Test
  void knowsNothingOfAMissingProcess() {
    long none = Long.MAX_VALUE;
    assertThat(Files.exists(Path.of("/proc", Long.toString(none)))).isFalse();

    assertThat(ProcessProbe.ResourceUsage.threadCpu(none)).isEmpty();
    assertThat(ProcessProbe.ResourceUsage.residentBytes(none)).isZero();
    assertThat(ProcessProbe.ResourceUsage.contextSwitches(none)).isZero();
  }
}
