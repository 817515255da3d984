package dev.usher.mail.outbox;

import dev.usher.environment.Environment;
import dev.usher.mail.transport.Mail;
import dev.usher.mail.transport.MailTransport;
import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.mail.transport.MailTransport.Verdict;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The outbox's connections to the relay. A mail takes at least four round trips, so those of a
 * backlog travel side by side, unless the relay objects. For one thread, which must have the
 * answers to all mails that it has started before it opens, sends or closes.
 */
final class RelayConnections {
  static final int MAX_CONNECTIONS = 5;

  /** How long a relay gets one mail at a time after it has objected. */
  static final Duration CAUTION = Duration.ofMinutes(5);

  /** Relays limit this too. */
  private static final int MAX_MAILS_PER_CONNECTION = 20;

  private static final Logger log = LoggerFactory.getLogger(RelayConnections.class);

  private final MailTransport transport;
  private final Environment environment;
  private final Executor threads;
  private final List<Lane> lanes = Stream.generate(Lane::new).limit(MAX_CONNECTIONS).toList();
  private int next;
  private volatile long cautiousUntilMs = Long.MIN_VALUE;

  RelayConnections(MailTransport transport, Environment environment) {
    this.transport = transport;
    this.environment = environment;
    this.threads = environment.pool("mail-relay", MAX_CONNECTIONS, MAX_CONNECTIONS);
  }

  /** Finds an outage before a mail is written. */
  void open() throws RelayException {
    lanes.getFirst().open();
  }

  Delivery send(Mail mail) throws RelayException {
    return lanes.getFirst().send(mail);
  }

  boolean takesSeveral() {
    return environment.millis() >= cautiousUntilMs;
  }

  /**
   * Waits until a mail can start, which is after the earlier ones to the same recipient.
   *
   * @return false if the relay has objected meanwhile
   */
  boolean awaitRoom(String recipient) {
    for (var lane : lanes) {
      if (lane.equals(lanes.get(next)) || lane.recipient.equals(recipient)) {
        lane.answer.join();
      }
    }
    return takesSeveral();
  }

  /** After {@link #awaitRoom}. Never fails: the answer is empty if the mail was not sent. */
  CompletableFuture<Optional<Delivery>> start(String recipient, Mail mail) {
    var lane = lanes.get(next);
    next = (next + 1) % MAX_CONNECTIONS;
    lane.recipient = recipient;
    lane.answer = CompletableFuture.supplyAsync(() -> sendBesideOthers(lane, mail), threads);
    return lane.answer;
  }

  private Optional<Delivery> sendBesideOthers(Lane lane, Mail mail) {
    try {
      var delivery = lane.send(mail);
      if (delivery.verdict() == Verdict.LIMITED
          || delivery.verdict() == Verdict.UNEXPLAINED
          || delivery.verdict() == Verdict.PROBABLY_REFUSED) {
        beCautious(delivery.status());
      }
      return Optional.of(delivery);
    } catch (RelayException | RuntimeException | LinkageError | StackOverflowError e) {
      beCautious(e instanceof RelayException known ? known.reason() : e.getClass().getName());
      return Optional.empty();
    }
  }

  private void beCautious(String cause) {
    log.info("mail uses one connection for {} minutes: cause={}", CAUTION.toMinutes(), cause);
    cautiousUntilMs = environment.millis() + CAUTION.toMillis();
  }

  void close() {
    lanes.forEach(Lane::close);
    next = 0;
  }

  /** One connection after another. */
  private final class Lane {
    private MailTransport.@Nullable Connection connection;
    private int mails;
    private String recipient = "";
    private CompletableFuture<Optional<Delivery>> answer =
        CompletableFuture.completedFuture(Optional.empty());

    MailTransport.Connection open() throws RelayException {
      if (connection == null) {
        connection = transport.open();
        mails = 0;
      }
      return connection;
    }

    Delivery send(Mail mail) throws RelayException {
      boolean isAccepted = false;
      try {
        var delivery = open().send(mail);
        isAccepted = delivery.verdict() == Verdict.ACCEPTED;
        return delivery;
      } finally {
        // After a refusal the relay may have hung up, or may still owe an answer.
        if (!isAccepted || ++mails == MAX_MAILS_PER_CONNECTION) {
          close();
        }
      }
    }

    void close() {
      if (connection != null) {
        connection.close();
        connection = null;
      }
    }
  }
}
