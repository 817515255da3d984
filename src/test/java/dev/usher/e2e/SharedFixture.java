package dev.usher.e2e;

import java.io.IOException;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.opentest4j.TestAbortedException;

/**
 * Starts a fixture for the first test that asks for it, and passes it on from test to test. A
 * failed test can leave anything behind, so its fixture is replaced, and the static
 * {@code @BeforeAll} methods of its class run again.
 */
abstract class SharedFixture implements ParameterResolver, AfterEachCallback, AfterAllCallback {
  interface Reusable extends AutoCloseable {
    /** Starts the parts that an earlier test has stopped. */
    void startAll();

    /** Cleans up after a test that has not failed. */
    void endTest() throws IOException, InterruptedException;

    @Override
    void close();
  }

  abstract Reusable start();

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext test) {
    return Reusable.class.isAssignableFrom(parameter.getParameter().getType());
  }

  @Override
  public Reusable resolveParameter(ParameterContext parameter, ExtensionContext test) {
    var fixture = store(test).get(getClass(), Reusable.class);
    if (fixture == null) {
      // The store's computeIfAbsent would remember a failed start.
      fixture = start();
      store(test).put(getClass(), fixture);
    }
    fixture.startAll();
    return fixture;
  }

  @Override
  public void afterEach(ExtensionContext test) throws IOException, InterruptedException {
    var fixture = store(test).get(getClass(), Reusable.class);
    if (fixture == null) {
      return;
    }
    boolean isClean = false;
    try {
      if (!hasFailed(test)) {
        fixture.endTest();
        isClean = true;
      }
    } finally {
      if (!isClean) {
        discard(test);
        AnnotationSupport.findAnnotatedMethods(
                test.getRequiredTestClass(), BeforeAll.class, HierarchyTraversalMode.TOP_DOWN)
            .forEach(test.getParent().orElseThrow().getExecutableInvoker()::invoke);
      }
    }
  }

  @Override
  public void afterAll(ExtensionContext testClass) {
    if (hasFailed(testClass)) {
      discard(testClass);
    }
  }

  private void discard(ExtensionContext test) {
    var fixture = store(test).remove(getClass(), Reusable.class);
    if (fixture != null) {
      fixture.close();
    }
  }

  private static boolean hasFailed(ExtensionContext test) {
    return test.getExecutionException()
        .filter(cause -> !(cause instanceof TestAbortedException))
        .isPresent();
  }

  private static ExtensionContext.Store store(ExtensionContext test) {
    return test.getRoot().getStore(ExtensionContext.Namespace.create(SharedFixture.class));
  }
}
