package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.abort;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Disabled;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SkippedChecksTest {
  @TempDir Path directory;
  private final List<String> printed = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(classes = {Assuming.class, AssumingForAll.class, Off.class, Switched.class})
  void everyKindOfSkipFailsInCi(Class<?> sample) {
    assertThatThrownBy(() -> run(sample, true, "build", false))
        .hasMessageStartingWith("CI must skip nothing, but skipped " + sample.getSimpleName());
  }

  @Test
  void theLastJvmNamesWhatItsBuildSkippedInOneLine() {
    run(Off.class, false, "earlier build", false);
    run(Assuming.class, false, "build", false);
    run(AssumingForAll.class, false, "build", false);
    run(Switched.class, false, "build", true);

    assertThat(printed)
        .containsExactly("Skipped Assuming, AssumingForAll (no browser); Switched (takes long).");
  }

  @Test
  void aToolIsNotASkippedCheck() {
    run(Measuring.class, true, "build", true);

    assertThat(printed).isEmpty();
  }

  private void run(Class<?> sample, boolean isCi, String id, boolean isLastJvm) {
    var build = new SkippedChecks.Build(isCi, id, directory.resolve("skipped"), isLastJvm);
    SampleTests.run(new SkippedChecks(build, printed::add), sample);
  }

  static class Assuming {
    @Test
    void check() {
      abort("no browser");
    }
  }

  static class AssumingForAll {
    @BeforeAll
    static void open() {
      abort("no browser");
    }

    @Test
    void check() {
      abort("not reached");
    }
  }

  static class Off {
    @Test
    @Disabled("broken")
    void check() {
      abort("not reached");
    }
  }

  @EnabledIfSystemProperty(named = "usher.unset", matches = "true", disabledReason = "takes long")
  static class Switched extends Assuming {}

  @Tool("usher.unset")
  static class Measuring extends Assuming {}
}
