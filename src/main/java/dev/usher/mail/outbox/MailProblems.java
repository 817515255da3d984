package dev.usher.mail.outbox;

import java.time.Duration;

/**
 * What is wrong with the outbox now. Only the sending node knows {@code stop} and {@code refusal};
 * the rest is the same on all nodes. The limits are those of the alert rules.
 *
 * @param stop why the relay takes no mail from this node; else empty
 * @param refusal see {@link RelayPause#lastingRefusal}
 * @param isDelayed whether a seat group is beyond {@link #MAX_DELAY} or {@link #MAX_SET_ASIDE}
 * @param failed the number of bookings with a mail that was given up within {@link #FAILURE_WINDOW}
 */
public record MailProblems(
    String stop, String refusal, boolean isDelayed, int failed, int quarantined) {
  public static final MailProblems NONE = new MailProblems("", "", false, 0, 0);

  public static final Duration MAX_DELAY = Duration.ofMinutes(30);
  public static final int MAX_SET_ASIDE = 100;
  public static final Duration FAILURE_WINDOW = Duration.ofHours(1);

  /** Fewer failures are mistyped addresses, which the box office corrects. */
  public static final int MANY_FAILURES = 5;

  public boolean isFailing() {
    return failed >= MANY_FAILURES;
  }
}
