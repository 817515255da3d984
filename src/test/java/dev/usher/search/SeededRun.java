package dev.usher.search;

import static org.junit.platform.engine.discovery.DiscoverySelectors.selectMethod;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectPackage;

import com.google.common.base.Throwables;
import dev.usher.TestSeeds;
import dev.usher.house.HouseRun;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Property;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.ClassNameFilter;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** A check whose course a seed decides. */
interface SeededRun {
  String name();

  /** Returns the command that repeats the run on the same commit. */
  String command(long seed);

  Optional<Failure> play(long seed);

  record Failure(Throwable cause, String report) {
    Failure(Throwable cause) {
      this(cause, Throwables.getStackTraceAsString(cause));
    }
  }

  record OfSeason() implements SeededRun {
    @Override
    public String name() {
      return "season";
    }

    @Override
    public String command(long seed) {
      return "bin/usher simulate --house --seed " + seed + " --trace story.txt";
    }

    @Override
    public Optional<Failure> play(long seed) {
      var run = HouseRun.of(seed);
      return run.failure().map(cause -> new Failure(cause, run.report()));
    }
  }

  /** A property or a race. */
  record OfTest(MethodSource method) implements SeededRun {
    static List<SeededRun> allIn(String packageName) {
      var request =
          LauncherDiscoveryRequestBuilder.request()
              .selectors(selectPackage(packageName))
              .filters(ClassNameFilter.includeClassNamePatterns(".*(Test|Properties)"))
              .build();
      var plan = LauncherFactory.create().discover(request);
      return plan.getRoots().stream()
          .flatMap(engine -> plan.getDescendants(engine).stream())
          .<SeededRun>mapMulti(
              (test, runs) -> {
                if (test.getSource().orElse(null) instanceof MethodSource source
                    && (source.getJavaMethod().isAnnotationPresent(Property.class)
                        || test.getTags().contains(TestTag.create(TestSeeds.RACE)))) {
                  runs.accept(new OfTest(source));
                }
              })
          .sorted(Comparator.comparing(SeededRun::name))
          .toList();
    }

    @Override
    public String name() {
      return method.getJavaClass().getSimpleName() + "#" + method.getMethodName();
    }

    @Override
    public String command(long seed) {
      return "mvn -B -ntp test -Dtest='%s' -D%s=%d".formatted(name(), TestSeeds.PROPERTY, seed);
    }

    @Override
    public Optional<Failure> play(long seed) {
      System.setProperty(TestSeeds.PROPERTY, Long.toString(seed));
      var request =
          LauncherDiscoveryRequestBuilder.request()
              .selectors(selectMethod(method.getJavaClass(), method.getJavaMethod()))
              .build();
      var results = new SummaryGeneratingListener();
      LauncherFactory.create().execute(request, results);
      var summary = results.getSummary();
      if (summary.getTestsSucceededCount() + summary.getTotalFailureCount() == 0) {
        throw new IllegalStateException(name() + " did not run");
      }
      return summary.getFailures().stream()
          .findFirst()
          .map(each -> new Failure(each.getException()));
    }
  }
}
