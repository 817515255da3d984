package dev.usher.mail.outbox;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import dev.usher.seats.outbox.MailTables;
import dev.usher.seats.proto.MailOutcome.Result;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;

/**
 * Tells a relay that refuses all mail, as at its quota, from one that refuses some. A pause begins
 * with an answer that names the account, or with unexplained refusals for several recipients in a
 * row. It ends with the next mail that is accepted. For one thread.
 */
final class RelayPause {
  static final int REFUSALS_IN_A_ROW = 3;

  /** Postponed mails are tried more often than this, unless another node sends them now. */
  private static final Duration MAX_SILENCE = Duration.ofMinutes(5);

  private final InstantSource clock;

  /** Hashes of the addresses that were refused since the last accepted mail. */
  private final Set<Integer> refused = new HashSet<>();

  /** Those refused before it, oldest first. Their next refusal says little about the relay. */
  private final SequencedSet<Integer> overtaken = new LinkedHashSet<>();

  private boolean isPaused;
  private String status = "";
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
      case LIMITED, UNEXPLAINED -> refused(address.hashCode(), delivery);
    };
  }

  private Result accepted(int recipient) {
    isPaused = false;
    overtaken.addAll(refused);
    overtaken.remove(recipient);
    refused.clear();
    while (overtaken.size() > MailTables.MAX_WAITING) {
      overtaken.removeFirst();
    }
    return Result.RESULT_ACCEPTED;
  }

  private Result refused(int recipient, Delivery delivery) {
    boolean namesAccount = delivery.verdict() == Verdict.LIMITED;
    boolean isNew = !overtaken.contains(recipient);
    if ((namesAccount || isNew) && refused.size() < MailTables.MAX_WAITING) {
      refused.add(recipient);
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
}
