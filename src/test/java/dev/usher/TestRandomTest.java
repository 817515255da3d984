package dev.usher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;

import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Is isolated because it changes the run's seed. */
@Isolated
class TestRandomTest {
  private static final Map<String, List<Object>> drawn = new LinkedHashMap<>();

  private final long seedOfTheRun = TestSeeds.current();

  @AfterEach
  void restoreTheSeed() {
    System.setProperty(TestSeeds.PROPERTY, Long.toString(seedOfTheRun));
  }

  @Test
  void aTestDrawsTheSameAloneAndAmongOthers() {
    var together = run(7, selectClass(Sample.class));

    assertThat(together).hasSize(3);
    for (var test : together.keySet()) {
      assertThat(run(7, selectMethod(Sample.class, test, TestInfo.class)))
          .isEqualTo(Map.of(test, together.getOrDefault(test, List.of())));
    }
  }

  @Test
  void otherTestsAndOtherSeedsDrawOtherValues() {
    var values =
        LongStream.of(7, 8)
            .boxed()
            .flatMap(seed -> run(seed, selectClass(Sample.class)).values().stream())
            .flatMap(List::stream);

    assertThat(values).hasSize(18).doesNotHaveDuplicates();
  }

  @Test
  void theSeedDecidesTheOrder() {
    assertThat(orderWith(7)).isEqualTo(orderWith(7));
    assertThat(LongStream.range(2, 12).mapToObj(TestRandomTest::orderWith).distinct())
        .hasSizeGreaterThan(2);
  }

  private static List<String> orderWith(long seed) {
    return List.copyOf(run(seed, selectClass(Sample.class)).keySet());
  }

  /** Runs samples with the build's own JUnit settings, and returns what each has drawn. */
  private static Map<String, List<Object>> run(long seed, DiscoverySelector samples) {
    System.setProperty(TestSeeds.PROPERTY, Long.toString(seed));
    drawn.clear();
    var config =
        LauncherConfig.builder()
            .enableLauncherSessionListenerAutoRegistration(false)
            .enableTestExecutionListenerAutoRegistration(false)
            .build();
    LauncherFactory.create(config)
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(samples)
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .build());
    return new LinkedHashMap<>(drawn);
  }

  static class Sample {
    private static SecureRandom shared = new SecureRandom();
    private final String field = TestRandom.id();

    @BeforeAll
    static void share() {
      shared = TestRandom.of("shared");
    }

    @Test
    void first(TestInfo test) {
      draw(test);
    }

    @Test
    void second(TestInfo test) {
      draw(test);
    }

    @Test
    void third(TestInfo test) {
      draw(test);
    }

    private void draw(TestInfo test) {
      long onAnotherThread = CompletableFuture.supplyAsync(shared::nextLong).join();
      drawn.put(
          test.getTestMethod().orElseThrow().getName(),
          List.of(field, TestRandom.id(), onAnotherThread));
    }
  }
}
