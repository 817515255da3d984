package dev.usher;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.Optional;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/**
 * Marks what uses the tests' fixtures but is no check of the build: it takes pictures, or measures.
 * Unless its system property is set, it is neither run nor counted as skipped.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.TYPE, ElementType.METHOD})
public @interface Tool {
  /** The system property that asks for the tool. */
  String value();

  /** Registered for every test run in {@code META-INF/services}. */
  final class Filter implements PostDiscoveryFilter {
    @Override
    public FilterResult apply(TestDescriptor test) {
      return FilterResult.includedIf(
          test.getSource()
              .flatMap(Filter::toolOf)
              .map(tool -> System.getProperty(tool.value()) != null)
              .orElse(true));
    }

    static Optional<Tool> toolOf(TestSource source) {
      return source instanceof MethodSource method
          ? Optional.ofNullable(method.getJavaMethod().getAnnotation(Tool.class))
              .or(() -> Optional.ofNullable(method.getJavaClass().getAnnotation(Tool.class)))
          : Optional.empty();
    }
  }
}
