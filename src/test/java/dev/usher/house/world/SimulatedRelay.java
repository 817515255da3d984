package dev.usher.house.world;

import dev.usher.mail.transport.Mail;
import dev.usher.mail.transport.MailTransport;
import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.mail.transport.MailTransport.Verdict;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A mail relay that keeps what it accepts, and fails on demand. */
public final class SimulatedRelay {
  /** The relay refuses addresses in this domain for good. */
  public static final String UNKNOWN_DOMAIN = "@nowhere.example";

  /** A node stands still or is cut off for at most this time. */
  private static final long MAX_FAULT_MS = 15_000;

  /** How it fails. */
  public enum Trouble {
    DOWN,
    DEFERS,
    AT_QUOTA,
    /** It takes the mail, and the connection ends before its answer. */
    HANGS_UP
  }

  private final SimulatedProcess process;
  private final Story story;
  private final List<Mail> accepted = new ArrayList<>();

  /** A repeated mail may equal the first, and people delete the mails of lost sales. */
  private final IdentityHashMap<Mail, Long> acceptedMs = new IdentityHashMap<>();

  private final Map<String, Long> lastMsById = new HashMap<>();
  private Trouble trouble = Trouble.DOWN;
  private long troubleEndsMs;

  SimulatedRelay(SimulatedProcess process) {
    this.process = process;
    this.story = process.loop().story();
  }

  /** In order, with repetitions. */
  public List<Mail> accepted() {
    return accepted;
  }

  /** Returns when one of the {@link #accepted} mails arrived. */
  public long deliveryMs(Mail mail) {
    return acceptedMs.get(mail);
  }

  /** When the first mail with this text arrived. */
  public Optional<Long> firstDeliveryMs(String text) {
    return accepted.stream()
        .filter(mail -> mail.text().contains(text))
        .map(this::deliveryMs)
        .findFirst();
  }

  public void fail(Trouble how, Duration time) {
    trouble = how;
    troubleEndsMs = process.millis() + time.toMillis();
  }

  MailTransport transportFrom(SimulatedProcess node) {
    return () ->
        mail ->
            node.request(process, "a mail", () -> take(mail))
                .join()
                .orElseThrow(() -> new RelayException("the connection to the relay has ended"));
  }

  private Optional<Delivery> take(Mail mail) {
    if (process.millis() >= troubleEndsMs) {
      return Optional.of(deliver(mail));
    }
    story.count("fault: relay " + trouble);
    story.tell("relay", () -> trouble + " at " + mail.id());
    return switch (trouble) {
      case DOWN -> Optional.empty();
      case DEFERS -> Optional.of(new Delivery(Verdict.DEFERRED, "451 4.3.0"));
      case AT_QUOTA -> Optional.of(new Delivery(Verdict.LIMITED, "550 5.4.5"));
      case HANGS_UP -> Optional.of(deliver(mail)).filter(unheard -> false);
    };
  }

  private Delivery deliver(Mail mail) {
    if (mail.to().endsWith(UNKNOWN_DOMAIN)) {
      story.count("fault: relay refuses an address");
      return new Delivery(Verdict.REFUSED, "550 5.1.1");
    }
    var earlierMs = lastMsById.put(mail.id() + " to " + mail.to(), process.millis());
    if (earlierMs != null
        && !(story.hadFaultSince(earlierMs - MAX_FAULT_MS, Story.NODE_FAULTS + "|relay [A-Z_]+")
            && story.excuses(Excuse.REPEATED_MAIL))) {
      process.loop().fail(new AssertionError("the mail " + mail.id() + " comes twice"));
    }
    accepted.add(mail);
    acceptedMs.putIfAbsent(mail, process.millis());
    story.tell(
        "relay", () -> "delivers to " + mail.to() + ": " + mail.subject() + " (" + mail.id() + ")");
    return Delivery.ACCEPTED;
  }
}
