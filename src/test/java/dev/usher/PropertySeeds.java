package dev.usher;

import java.util.Optional;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;

/**
 * Gives every property test the same samples in every build. {@code -Dusher.seed} takes another
 * seed or "random", and {@code -Dusher.tries} another number of samples.
 */
public final class PropertySeeds implements AroundPropertyHook {
  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) throws Throwable {
    var seed = System.getProperty("usher.seed", "1");
    if (!seed.equals("random")) {
      context.attributes().setSeed(seed);
    }
    Optional.ofNullable(Integer.getInteger("usher.tries"))
        .ifPresent(context.attributes()::setTries);
    return property.execute();
  }
}
