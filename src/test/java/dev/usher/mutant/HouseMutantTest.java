package dev.usher.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.engine.CancellationToken;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The test that a mutant names must pass without the mutant, and fail with it. */
@Tag("release-long")
class HouseMutantTest {
  /** By class, or class and method. */
  private static final Map<String, Run> runsWithoutMutant = new HashMap<>();

  @TempDir static Path noReplacements;

  @ParameterizedTest
  @EnumSource
  void itsTestCatches(HouseMutant mutant, @TempDir Path classes) throws IOException {
    var parts = List.of(mutant.test.split("#", 3));
    var name = String.join("#", parts.subList(0, Math.min(2, parts.size())));
    var control = runsWithoutMutant.computeIfAbsent(name, HouseMutantTest::runWithoutMutant);
    assertThat(control.failures).as("failures of %s without a mutant", name).isEmpty();
    var tests =
        control.passed.stream()
            .filter(test -> parts.size() < 3 || test.getDisplayName().contains(parts.getLast()))
            .map(test -> DiscoverySelectors.selectUniqueId(test.getUniqueId()))
            .toList();
    assertThat(tests).as("the tests %s", mutant.test).isNotEmpty();

    var run = new Run(MutatedProduct.of(mutant, classes), tests);

    assertThat(run.failures).as("failures of %s", mutant.test).isNotEmpty();
    assertThat(run.failures.getFirst()).isNotInstanceOf(LinkageError.class);
  }

  private static Run runWithoutMutant(String name) {
    var product = new MutatedProduct(noReplacements);
    var parts = List.of(name.split("#", 2));
    try {
      var type = product.loadClass("dev.usher." + parts.getFirst());
      List<? extends DiscoverySelector> selectors =
          parts.size() == 1
              ? List.of(DiscoverySelectors.selectClass(type))
              : Stream.of(type.getDeclaredMethods())
                  .filter(method -> method.getName().equals(parts.getLast()))
                  .map(method -> DiscoverySelectors.selectMethod(type, method))
                  .toList();
      return new Run(product, selectors);
    } catch (ClassNotFoundException e) {
      throw new AssertionError(e);
    }
  }

  /** Runs tests on the calling thread, until the first failure. */
  private static final class Run implements TestExecutionListener {
    final List<TestIdentifier> passed = new ArrayList<>();
    final List<Throwable> failures = new ArrayList<>();
    private final CancellationToken cancellation = CancellationToken.create();

    Run(ClassLoader product, List<? extends DiscoverySelector> tests) {
      var thread = Thread.currentThread();
      var own = thread.getContextClassLoader();
      thread.setContextClassLoader(product);
      try {
        // The build's listeners would report these tests as its own.
        var config =
            LauncherConfig.builder()
                .enableLauncherSessionListenerAutoRegistration(false)
                .enableTestExecutionListenerAutoRegistration(false)
                .build();
        LauncherFactory.create(config)
            .execute(
                LauncherDiscoveryRequestBuilder.request()
                    .selectors(tests)
                    .configurationParameter("junit.jupiter.execution.parallel.enabled", "false")
                    .forExecution()
                    .listeners(this)
                    .cancellationToken(cancellation)
                    .build());
      } finally {
        thread.setContextClassLoader(own);
      }
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
      if (result.getStatus() == TestExecutionResult.Status.FAILED) {
        failures.add(result.getThrowable().orElseThrow());
        cancellation.cancel();
      } else if (test.isTest() && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
        passed.add(test);
      }
    }
  }
}
