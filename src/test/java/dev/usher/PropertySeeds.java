package dev.usher;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives each property test its {@linkplain TestSeeds seed} and a third of its tries. In {@code
 * bin/check-release} a property has all its tries. {@code -Dusher.tries} sets another number.
 */
public final class PropertySeeds implements AroundPropertyHook {
  private static final int JQWIK_DEFAULT_TRIES = 1_000;

  /**
   * Marks a property that fails unless its samples reach certain cases. It keeps all its tries.
   * With another seed it runs with the fixed seed first, and the counts of both runs add up, so
   * that it misses no case by chance.
   */
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  public @interface DemandsCoverage {}

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) throws Throwable {
    TestRandom.enterProperty(context.targetMethod().toString());
    var attributes = context.attributes();
    boolean demandsCoverage = context.findAnnotation(DemandsCoverage.class).isPresent();
    int all = attributes.tries().orElse(JQWIK_DEFAULT_TRIES);
    int tries = demandsCoverage || TestSeeds.IS_EXHAUSTIVE ? all : Math.ceilDiv(all, 3);
    attributes.setTries(Integer.getInteger("usher.tries", tries));
    if (demandsCoverage && TestSeeds.current() != TestSeeds.FIXED) {
      attributes.setSeed(Long.toString(TestSeeds.FIXED));
      var result = property.execute();
      if (result.status() != PropertyExecutionResult.Status.SUCCESSFUL) {
        return result;
      }
    }
    attributes.setSeed(Long.toString(TestSeeds.current()));
    return property.execute();
  }
}
