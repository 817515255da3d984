package dev.usher.mail.outbox;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.MailOutcome.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;

/**
 * Tells a relay that refuses all mail, as at its quota, from one that refuses some. A pause begins
 * with an answer that names the account, or with unexplained refusals for several recipients in a
 * row. It ends with the next mail that is accepted. For one thread.
 *
 * <p>A 5xx at RCPT is final if the relay repeats it after it has accepted another mail. A mail that
 * was accepted before the first refusal proves nothing, since every quota begins that way. Nor does
 * the mail that ends a pause: a rolling quota lets single mails through.
 */
final class RelayPause {
  static final int REFUSALS_IN_A_ROW = 3;

  /** Postponed mails are tried more often than this, unless another node sends them now. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(5);

  /** Deferred mails are tried more often than this, unless another node sends them now. */
  private static final Duration MAX_DEFERRAL = Duration.ofHours(3);

  /**
   * A refusal that an accepted mail has followed.
   *
   * @param wasInPause whether the relay seemed to refuse all mail then
   */
  private record Overtaken(String status, boolean wasInPause) {}

  private final InstantSource clock;

  /** The status of each refusal since the last accepted mail, by the hash of its address. */
  private final Map<Integer, String> refused = new LinkedHashMap<>();

  /** Earlier refusals, oldest first. Their repetition says little about the relay. */
  private final SequencedMap<Integer, Overtaken> overtaken = new LinkedHashMap<>();

  private boolean isPaused;
  private String status = "";
  private long firstRefusedMs;
  private long refusedMs;

  RelayPause(InstantSource clock) {
    this.clock = clock;
  }

  /** Notes the relay's answer, and returns what becomes of the mail. */
  Result resultOf(String address, Delivery delivery) {
    return switch (delivery.verdict()) {
      case ACCEPTED -> accepted(address.hashCode());
      case REFUSED -> Result.RESULT_FAILED;
      case DEFERRED -> Result.RESULT_DEFERRED;
      case PROBABLY_REFUSED ->
          isSingledOut(address.hashCode(), delivery.status())
              ? Result.RESULT_FAILED
              : refused(address.hashCode(), delivery);
      case LIMITED, UNEXPLAINED -> refused(address.hashCode(), delivery);
    };
  }

  private boolean isSingledOut(int recipient, String answer) {
    var earlier = overtaken.get(recipient);
    return earlier != null
        && earlier.status().equals(answer)
        && !earlier.wasInPause()
        && refused.isEmpty();
  }

  private Result accepted(int recipient) {
    refused.forEach((other, answer) -> overtaken.put(other, new Overtaken(answer, isPaused)));
    refused.clear();
    isPaused = false;
    var withdrawn = overtaken.get(recipient);
    if (withdrawn != null) {
      // The relay has given this answer for a good address, so it says nothing about the others.
      overtaken.values().removeIf(other -> other.status().equals(withdrawn.status()));
    }
    while (overtaken.size() > MailTables.MAX_WAITING) {
      overtaken.pollFirstEntry();
    }
    return Result.RESULT_ACCEPTED;
  }

  private Result refused(int recipient, Delivery delivery) {
    boolean namesAccount = delivery.verdict() == Verdict.LIMITED;
    boolean isNew = !overtaken.containsKey(recipient);
    if (refused.isEmpty()) {
      firstRefusedMs = clock.millis();
    }
    if ((namesAccount || isNew) && refused.size() < MailTables.MAX_WAITING) {
      refused.put(recipient, delivery.status());
    }
    isPaused |= (namesAccount && isNew) || refused.size() >= REFUSALS_IN_A_ROW;
    status = delivery.status();
    refusedMs = clock.millis();
    return isPaused ? Result.RESULT_POSTPONED : Result.RESULT_DEFERRED;
  }

  /** Empty unless mail is paused. */
  String problem() {
    return isPaused && clock.millis() - refusedMs < MAX_SILENCE.toMillis()
        ? "the mail server refuses all mail (" + status + "); check its quota and the account"
        : "";
  }

  /**
   * The relay's last status, if it has only refused mail for half an hour; else empty. A quiet
   * house may have too few recipients for a pause.
   */
  String lastingRefusal() {
    long nowMs = clock.millis();
    return !isPaused
            && !refused.isEmpty()
            && nowMs - firstRefusedMs > MailProblems.MAX_DELAY.toMillis()
            && nowMs - refusedMs < MAX_DEFERRAL.toMillis()
        ? status
        : "";
  }
}
