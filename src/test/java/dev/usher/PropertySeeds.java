package dev.usher;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.security.SecureRandom;
import net.jqwik.api.lifecycle.AroundPropertyHook;
import net.jqwik.api.lifecycle.PropagationMode;
import net.jqwik.api.lifecycle.PropertyExecutionResult;
import net.jqwik.api.lifecycle.PropertyExecutor;
import net.jqwik.api.lifecycle.PropertyLifecycleContext;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.LauncherSessionListener;

/**
 * Gives each property test a third of its tries, and the {@linkplain TestSeeds seed of the build},
 * which is printed. In {@code bin/check-release} a property has all its tries, and runs again with
 * a fresh seed once it has passed. {@code -Dusher.tries} sets another number of tries.
 *
 * <p>A property's statistics are checked once, over both runs, so a fresh seed only adds to the
 * counts.
 */
public final class PropertySeeds implements AroundPropertyHook, LauncherSessionListener {
  private static final String FRESH_SEED = Long.toString(new SecureRandom().nextLong());
  private static final int JQWIK_DEFAULT_TRIES = 1_000;

  /**
   * Marks a property that fails unless its samples reach certain cases. It keeps all its tries and
   * the fixed seed, because other samples could miss a case by chance.
   */
  @Target(ElementType.METHOD)
  @Retention(RetentionPolicy.RUNTIME)
  public @interface DemandsCoverage {}

  @Override
  public void launcherSessionOpened(LauncherSession session) {
    System.out.println("Random tests run with -Dusher.seed=" + TestSeeds.OF_BUILD);
    if (addsFreshSeed()) {
      System.out.println(
          "Properties also run with -Dusher.exhaustive=true -Dusher.seed=" + FRESH_SEED);
    }
  }

  @Override
  public PropagationMode propagateTo() {
    return PropagationMode.ALL_DESCENDANTS;
  }

  @Override
  public PropertyExecutionResult aroundProperty(
      PropertyLifecycleContext context, PropertyExecutor property) throws Throwable {
    var attributes = context.attributes();
    boolean demandsCoverage = context.findAnnotation(DemandsCoverage.class).isPresent();
    int all = attributes.tries().orElse(JQWIK_DEFAULT_TRIES);
    int tries = demandsCoverage || TestSeeds.IS_EXHAUSTIVE ? all : Math.ceilDiv(all, 3);
    attributes.setTries(Integer.getInteger("usher.tries", tries));
    boolean isFixed = demandsCoverage && !(TestSeeds.IS_EXHAUSTIVE && isSeedNamed());
    attributes.setSeed(Long.toString(isFixed ? TestSeeds.FIXED : TestSeeds.OF_BUILD));
    var result = property.execute();
    if (result.status() != PropertyExecutionResult.Status.SUCCESSFUL || !addsFreshSeed()) {
      return result;
    }
    attributes.setSeed(FRESH_SEED);
    return property.execute();
  }

  private static boolean addsFreshSeed() {
    return TestSeeds.IS_EXHAUSTIVE && !isSeedNamed();
  }

  private static boolean isSeedNamed() {
    return System.getProperty("usher.seed") != null;
  }
}
