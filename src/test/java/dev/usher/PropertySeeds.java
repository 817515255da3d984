package dev.usher;

import java.security.SecureRandom;
import java.util.Optional;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Gives every property test the same samples in every build. In {@code bin/check-release} a
 * property that has passed runs again with a fresh seed, which is printed. {@code -Dusher.seed}
 * takes another seed or "random" instead, and {@code -Dusher.tries} another number of samples.
 *
 * <p>A property's statistics are checked once, over both runs, so a fresh seed only adds to the
 * counts.
 */
public final class PropertySeeds implements AroundPropertyHook, LauncherSessionListener {
  private static final String FRESH_SEED = Long.toString(new SecureRandom().nextLong());

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    if (addsFreshSeed()) {
      System.out.println("Properties also run with -Dusher.seed=" + FRESH_SEED);
    }
  }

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
    var result = property.execute();
    if (result.status() != PropertyExecutionResult.Status.SUCCESSFUL || !addsFreshSeed()) {
      return result;
    }
    context.attributes().setSeed(FRESH_SEED);
    return property.execute();
  }

  private static boolean addsFreshSeed() {
    return Boolean.getBoolean("usher.exhaustive") && System.getProperty("usher.seed") == null;
  }
}
