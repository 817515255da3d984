package dev.usher;

import java.util.Optional;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * A test as Maven selects it.
 *
 * @param className without its package
 * @param method empty for the whole class
 */
public record TestSelection(String className, String method) {
  /** Returns the method or class that contains the test. An engine has neither. */
  public static Optional<TestSelection> of(TestIdentifier test, TestPlan plan) {
    return switch (test.getSource().orElse(null)) {
      case MethodSource source -> Optional.of(of(source));
      case ClassSource source ->
          Optional.of(new TestSelection(withoutPackage(source.getClassName()), ""));
      case null, default -> plan.getParent(test).flatMap(parent -> of(parent, plan));
    };
  }

  public static TestSelection of(MethodSource source) {
    return new TestSelection(withoutPackage(source.getClassName()), source.getMethodName());
  }

  private static String withoutPackage(String className) {
    return className.substring(className.lastIndexOf('.') + 1);
  }

  public TestSelection wholeClass() {
    return new TestSelection(className, "");
  }

  /** Returns the command that runs the selection. The seed also decides the order. */
  public String command(long seed) {
    var goal = className.matches("\\w+IT(\\$.*)?") ? "verify -Dit.test" : "test -Dtest";
    return "mvn -B -ntp %s='%s' -D%s=%d".formatted(goal, this, TestSeeds.PROPERTY, seed);
  }

  @Override
  public String toString() {
    return method.isEmpty() ? className : className + "#" + method;
  }
}
