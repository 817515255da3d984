package dev.usher;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.usher.environment.Environment;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestInstanceFactoryContext;
import org.junit.jupiter.api.extension.TestInstancePreConstructCallback;

/**
 * Ids and random numbers for fixtures. They follow from the {@linkplain TestSeeds run's seed} and
 * the name of the running test, so a test gets the same ones alone and among others. A generator
 * that a whole class shares starts anew with each of its tests.
 */
public final class TestRandom {
  private static final InheritableThreadLocal<Scope> CURRENT = new InheritableThreadLocal<>();
  private static final Scope OUTSIDE_TESTS = new Scope("", null);

  private TestRandom() {}

  /**
   * Returns a generator that any thread may use.
   *
   * @param purpose each has a sequence of its own, so that threads with different work do not take
   *     each other's numbers
   */
  public static SecureRandom of(String purpose) {
    var scope = CURRENT.get();
    return new Generator(scope == null ? OUTSIDE_TESTS : scope, purpose);
  }

  /** Returns a new id in the format of a UUID. */
  public static String id() {
    var random = of("ids");
    return new UUID(random.nextLong(), random.nextLong()).toString();
  }

  /** Returns the JDK's environment with the generator for this purpose. */
  public static Environment environment(String purpose) {
    return environment(purpose, InstantSource.system());
  }

  public static Environment environment(String purpose, InstantSource clock) {
    return new SeededEnvironment(Environment.system(clock), of(purpose));
  }

  /** Mixes the run's seed with a name. */
  static long seedOf(String name) {
    var hasher = Hashing.murmur3_128().newHasher();
    return hasher.putLong(TestSeeds.current()).putString(name, UTF_8).hash().asLong();
  }

  /** Tells this thread which property runs. JUnit's extensions do not see properties. */
  static void enterProperty(String name) {
    CURRENT.set(new Scope(name, null));
  }

  /** A test or a test class, with the sequences that it has started. */
  private static final class Scope {
    private final String name;
    private final @Nullable Scope outer;
    private final Map<String, SplittableRandom> sequences = new HashMap<>();

    /** The test of this class that is running, or else this scope. */
    private volatile Scope active = this;

    Scope(String name, @Nullable Scope outer) {
      this.name = name;
      this.outer = outer;
    }

    void enter() {
      CURRENT.set(this);
      for (var scope = this; scope != null; scope = scope.outer) {
        scope.active = this;
      }
    }

    synchronized void fill(String purpose, byte[] bytes) {
      sequences
          .computeIfAbsent(purpose, first -> new SplittableRandom(seedOf(name + " " + purpose)))
          .nextBytes(bytes);
    }
  }

  private static final class Generator extends SecureRandom {
    private static final long serialVersionUID = 1;
    private final transient Scope scope;
    private final String purpose;

    Generator(Scope scope, String purpose) {
      super(null, null);
      this.scope = scope;
      this.purpose = purpose;
    }

    @Override
    public void nextBytes(byte[] bytes) {
      scope.active.fill(purpose, bytes);
    }
  }

  /** Follows which test runs. Registered for every test in {@code META-INF/services}. */
  public static final class Scopes
      implements BeforeAllCallback,
          TestInstancePreConstructCallback,
          BeforeEachCallback,
          AfterEachCallback {
    private static final ExtensionContext.Namespace NAMESPACE =
        ExtensionContext.Namespace.create(Scopes.class);

    @Override
    public ExtensionContextScope getTestInstantiationExtensionContextScope(ExtensionContext root) {
      return ExtensionContextScope.TEST_METHOD;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws ClassNotFoundException {
      scopeOf(context).enter();
      // Otherwise the static fields would take the numbers of whichever test comes first.
      var type = context.getRequiredTestClass();
      Class.forName(type.getName(), true, type.getClassLoader());
    }

    @Override
    public void preConstructTestInstance(
        TestInstanceFactoryContext factory, ExtensionContext context) {
      scopeOf(context).enter();
    }

    @Override
    public void beforeEach(ExtensionContext context) {
      scopeOf(context).enter();
    }

    @Override
    public void afterEach(ExtensionContext context) {
      scopeOf(context.getParent().orElseThrow()).enter();
    }

    private static Scope scopeOf(ExtensionContext context) {
      // The root is shared by the classes that run side by side, so it gets no scope.
      var outer =
          context
              .getParent()
              .filter(parent -> parent.getTestClass().isPresent())
              .map(Scopes::scopeOf)
              .orElse(null);
      return context
          .getStore(NAMESPACE)
          .computeIfAbsent(context.getUniqueId(), id -> new Scope(id, outer), Scope.class);
    }
  }

  private record SeededEnvironment(Environment real, SecureRandom random) implements Environment {
    @Override
    public Instant instant() {
      return real.instant();
    }

    @Override
    public long nanoTime() {
      return real.nanoTime();
    }

    @Override
    public CompletableFuture<Void> timer(Duration delay) {
      return real.timer(delay);
    }

    @Override
    public Executor virtualThreads() {
      return real.virtualThreads();
    }

    @Override
    public ExecutorService pool(String name, int maxRunning, int maxWaiting) {
      return real.pool(name, maxRunning, maxWaiting);
    }
  }
}
