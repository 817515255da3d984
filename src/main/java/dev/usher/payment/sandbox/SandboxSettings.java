package dev.usher.payment.sandbox;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Settings of a sandbox.
 *
 * @param port 0 for any free port
 * @param dataDir contains {@code ledger.jsonl}; created if missing
 * @param secretKey that clients send as {@code Authorization: Bearer}; at least 16 characters
 * @param webhooks endpoints that receive events, at most 16
 * @param allowedOrigins of pages that may embed the card form, besides those of this machine; for
 *     example {@code https://tickets.example.org}
 */
public record SandboxSettings(
    String host,
    int port,
    Path dataDir,
    String secretKey,
    List<WebhookEndpoint> webhooks,
    List<String> allowedOrigins,
    Optional<Path> webhookAuthorities) {
  private static final int MIN_SECRET_LENGTH = 16;
  private static final int MAX_WEBHOOKS = 16;

  public SandboxSettings {
    secretKey = secretKey.strip();
    webhooks = List.copyOf(webhooks);
    allowedOrigins = List.copyOf(allowedOrigins);
    if (port < 0 || port > 65_535) {
      throw new IllegalArgumentException("the sandbox port must be from 0 to 65535, not " + port);
    }
    if (secretKey.length() < MIN_SECRET_LENGTH) {
      throw new IllegalArgumentException(
          "the sandbox's secret key must have at least 16 characters");
    }
    if (webhooks.size() > MAX_WEBHOOKS) {
      throw new IllegalArgumentException("the sandbox supports at most 16 webhook endpoints");
    }
    for (var origin : allowedOrigins) {
      if (!CardForm.isOrigin(origin)) {
        throw new IllegalArgumentException(
            "usher.sandbox.allowed-origins: "
                + origin
                + " is not an origin such as https://tickets.example.org, in lower case and without"
                + " a path");
      }
    }
  }

  /** Creates settings whose webhooks trust the public certificate authorities. */
  public SandboxSettings(
      String host,
      int port,
      Path dataDir,
      String secretKey,
      List<WebhookEndpoint> webhooks,
      List<String> allowedOrigins) {
    this(host, port, dataDir, secretKey, webhooks, allowedOrigins, Optional.empty());
  }

  /** Settings without webhooks. */
  public SandboxSettings(String host, int port, Path dataDir, String secretKey) {
    this(host, port, dataDir, secretKey, List.of(), List.of());
  }

  /**
   * An endpoint that receives events.
   *
   * @param urls of the servers behind it, as behind a load balancer: each event goes to one of
   *     them, and to the next one if that does not accept it
   * @param secret signs the events; at least 16 characters
   * @param events types that it receives, as Stripe's {@code enabled_events}; empty for all. {@code
   *     TYPE:pays-first} leaves out the payments that reserve
   */
  public record WebhookEndpoint(List<URI> urls, String secret, Set<String> events) {
    public WebhookEndpoint {
      urls = List.copyOf(urls);
      secret = secret.strip();
      events = Set.copyOf(events);
      if (secret.length() < MIN_SECRET_LENGTH) {
        throw new IllegalArgumentException("a webhook's secret must have at least 16 characters");
      }
    }

    /** An endpoint that receives all events. */
    public WebhookEndpoint(URI url, String secret) {
      this(List.of(url), secret, Set.of());
    }

    /** Identifies the endpoint in the ledger. */
    String address() {
      return urls.getFirst().toString();
    }

    boolean isSubscribedTo(String eventType, boolean paysFirst) {
      return events.isEmpty()
          || events.contains(eventType)
          || (paysFirst && events.contains(eventType + ":pays-first"));
    }

    @Override
    public String toString() {
      return "WebhookEndpoint" + urls;
    }
  }

  @Override
  public String toString() {
    return "SandboxSettings[" + host + ":" + port + ", " + dataDir + "]";
  }
}
