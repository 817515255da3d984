package dev.usher.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.SampleTests;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.LauncherSessionListener;

class SharedFixtureTest {
  private static final List<String> CLOSED = new ArrayList<>();

  @Test
  void aFailureEndsTheFixtureAndTheNextTestGetsOneThatIsSetUpAgain() {
    var summary = SampleTests.run(LauncherSessionListener.NOOP, FailingSetUp.class, Steps.class);

    assertThat(CLOSED)
        .containsExactly(
            "broken set-up",
            "set-up, first, cleaned, failing",
            "set-up, third, cleaned, fourth, cleaned");
    assertThat(summary.getTestsSucceededCount()).isEqualTo(3);
  }

  record Notebook(List<String> lines) implements SharedFixture.Reusable {
    @Override
    public void startAll() {}

    @Override
    public void endTest() {
      lines.add("cleaned");
    }

    @Override
    public void close() {
      CLOSED.add(String.join(", ", lines));
    }
  }

  static final class SharedNotebook extends SharedFixture {
    @Override
    Reusable start() {
      return new Notebook(new ArrayList<>());
    }
  }

  @ExtendWith(SharedNotebook.class)
  static class FailingSetUp {
    @BeforeAll
    static void setUp(Notebook notebook) {
      notebook.lines().add("broken set-up");
      throw new IllegalStateException("broken");
    }

    @Test
    void step(Notebook notebook) {
      notebook.lines().add("not reached");
    }
  }

  @ExtendWith(SharedNotebook.class)
  static class Steps {
    @BeforeAll
    static void setUp(Notebook notebook) {
      notebook.lines().add("set-up");
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "failing", "third", "fourth"})
    void step(String name, Notebook notebook) {
      notebook.lines().add(name);
      assertThat(name).isNotEqualTo("failing");
    }
  }
}
