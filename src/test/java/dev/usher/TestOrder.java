package dev.usher;

import java.util.Comparator;
import java.util.Optional;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.MethodDescriptor;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.MethodOrdererContext;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Shuffles classes and methods by the {@linkplain TestSeeds run's seed}. The build's fixed seed
 * keeps JUnit's order. A place follows from the seed and the name alone, so a class has the same
 * order whichever other classes run. A class with {@code @TestMethodOrder} keeps its own order.
 *
 * <p>Registered in {@code junit-platform.properties}.
 */
public final class TestOrder implements ClassOrderer, MethodOrderer {
  @Override
  public void orderClasses(ClassOrdererContext context) {
    if (TestSeeds.current() != TestSeeds.FIXED) {
      context
          .getClassDescriptors()
          .sort(Comparator.comparingLong(each -> TestRandom.seedOf(each.getTestClass().getName())));
    }
  }

  @Override
  public void orderMethods(MethodOrdererContext context) {
    if (TestSeeds.current() != TestSeeds.FIXED) {
      context.getMethodDescriptors().sort(Comparator.comparingLong(TestOrder::placeOf));
    }
  }

  private static long placeOf(MethodDescriptor test) {
    return TestRandom.seedOf(test.getMethod().toString());
  }

  /** Leaves it to a class whether its methods run side by side. */
  @Override
  public Optional<ExecutionMode> getDefaultExecutionMode() {
    return Optional.empty();
  }
}
