package dev.usher.payment.sandbox;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.apache.hc.core5.io.Closer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running payment sandbox: Stripe's PaymentIntents over HTTP, for test cards only, with a ledger
 * on disk, a page for 3-D Secure, webhooks and fault injection. Every answered change survives a
 * crash.
 *
 * <p>Limits: 64 KiB per request body, 4,096 connections and {@value PostRequestHandler#MAX_OBJECTS}
 * objects in the ledger (then 507).
 */
public final class PaymentSandbox implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PaymentSandbox.class);
  private static final int BACKLOG = 1_024;
  private static final String ALPHABET =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

  private final SandboxSettings settings;
  private final SandboxLedger ledger;
  private final SandboxServer server;
  private final WebhookSender webhooks;
  private final AtomicBoolean closed = new AtomicBoolean();

  private PaymentSandbox(
      SandboxSettings settings,
      SandboxLedger ledger,
      SandboxServer server,
      WebhookSender webhooks) {
    this.settings = settings;
    this.ledger = ledger;
    this.server = server;
    this.webhooks = webhooks;
  }

  /**
   * Starts a sandbox and returns once it is serving.
   *
   * @throws SandboxException if the port or the ledger is in use, or the ledger is damaged
   */
  public static PaymentSandbox start(SandboxSettings settings) {
    return start(settings, InstantSource.system());
  }

  /**
   * @param clock decides when idempotency keys expire and webhook events are sent
   */
  public static PaymentSandbox start(SandboxSettings settings, InstantSource clock) {
    return start(settings, clock, PaymentSandbox::delay, new SecureRandom());
  }

  /**
   * @param delay completes after the given time; used by faults that delay responses
   * @param random makes the ids of the sandbox's objects
   */
  static PaymentSandbox start(
      SandboxSettings settings,
      InstantSource clock,
      Function<Duration, CompletionStage<Boolean>> delay,
      SecureRandom random) {
    var listener = listen(settings);
    try {
      return start(settings, clock, delay, random, listener);
    } catch (Throwable e) {
      Closer.closeQuietly(listener);
      throw e;
    }
  }

  private static PaymentSandbox start(
      SandboxSettings settings,
      InstantSource clock,
      Function<Duration, CompletionStage<Boolean>> delay,
      SecureRandom random,
      ServerSocket listener) {
    int port = listener.getLocalPort();
    var recovered =
        LedgerFile.RecoveredLedger.open(
            settings.dataDir(),
            settings.webhooks(),
            LedgerFile.RecoveredLedger.COMPACTION_THRESHOLD_BYTES,
            clock.millis());
    var ledger = new SandboxLedger(recovered.state(), recovered.file(), clock::millis);
    Function<String, String> newId = prefix -> newId(prefix, random);
    var faults = new FaultInjector.ActiveFaults();
    var pageUrl = "http://" + settings.host() + ":" + port + ThreeDSecurePage.PATH;
    var json = new StripeJsonWriter(id -> pageUrl + id, ledger);
    var api =
        new SandboxApi(
            ledger,
            newId,
            new FaultInjector(faults, delay, clock::millis),
            new GetRequestHandler(ledger, json, faults, clock::millis),
            json,
            settings);
    var webhooks = new WebhookSender(ledger, settings, json, faults, clock::millis);
    webhooks.start();
    var sandbox =
        new PaymentSandbox(settings, ledger, SandboxServer.start(listener, api), webhooks);
    LOG.info("sandbox=started address={} ledger={}", sandbox.baseUrl(), settings.dataDir());
    return sandbox;
  }

  static CompletionStage<Boolean> delay(Duration time) {
    return CompletableFuture.supplyAsync(
        () -> true,
        CompletableFuture.delayedExecutor(
            time.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread));
  }

  private static ServerSocket listen(SandboxSettings settings) {
    try {
      return new ServerSocket(settings.port(), BACKLOG, InetAddress.getByName(settings.host()));
    } catch (IOException e) {
      throw bindFailure(settings, e);
    }
  }

  private static SandboxException bindFailure(SandboxSettings settings, Throwable cause) {
    var reason =
        cause instanceof BindException
            ? "the port is in use, or the host is not an address of this machine; set"
                + " usher.sandbox.host and usher.sandbox.port"
            : cause.toString();
    return new SandboxException(
        "the payment sandbox cannot listen on %s:%d: %s"
            .formatted(settings.host(), settings.port(), reason),
        cause);
  }

  static String newId(String prefix, SecureRandom random) {
    var id = new StringBuilder(prefix);
    var bytes = new byte[24];
    random.nextBytes(bytes);
    for (byte b : bytes) {
      id.append(ALPHABET.charAt(Math.floorMod(b, ALPHABET.length())));
    }
    return id.toString();
  }

  public int port() {
    return server.port();
  }

  /** Returns the sandbox's address, for example {@code http://127.0.0.1:7500}. */
  public String baseUrl() {
    return "http://" + settings.host() + ":" + port();
  }

  /**
   * Completes when the sandbox has stopped: empty after {@link #close}, otherwise with the failure
   * of the ledger, after which the process should exit.
   */
  public CompletionStage<Optional<Throwable>> ended() {
    return ledger.ended();
  }

  /** Stops the sandbox. A second call does nothing. */
  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      webhooks.close();
      server.close();
      close(ledger);
    }
  }

  private static void close(SandboxLedger ledger) {
    try {
      ledger.close();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot close the payment ledger", e);
    }
  }

  /** The sandbox cannot start; the message says why and what to do. */
  static final class SandboxException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SandboxException(String message) {
      super(message);
    }

    SandboxException(String message, Throwable cause) {
      super(message, cause);
    }
  }
}
