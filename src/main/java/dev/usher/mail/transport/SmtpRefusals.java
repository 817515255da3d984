package dev.usher.mail.transport;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import java.util.regex.Pattern;

/**
 * Reads why a relay has not taken a mail, by its reply code (RFC 5321, 4.2.1) and enhanced status
 * (RFC 3463). Relays use the same reply codes for an unknown recipient and for a quota, so some
 * verdicts leave the decision to the outbox, which sees the answers to other mails.
 */
final class SmtpRefusals {
  private static final Pattern ENHANCED = Pattern.compile("^\\d{3}[ -]#?([45](\\.\\d{1,3}){2})");
  private static final Pattern ADDRESS = Pattern.compile("\\S*@\\S*");

  /** The reply code for a missing login (RFC 4954, 6). */
  private static final int LOGIN_REQUIRED = 530;

  /** X.1.0 is left out, because it does not say which address is wrong. */
  private static final Pattern OF_RECIPIENT = Pattern.compile(".\\.(1\\.([1-6]|10)|2\\.1)");

  /** The sender's address is refused, or the mail system is congested. */
  private static final Pattern OF_ACCOUNT = Pattern.compile(".\\.(1\\.[78]|4\\.5)");

  private static final Pattern FULL_MAILBOX = Pattern.compile(".\\.2\\.2");
  private static final Pattern OF_CONTENT = Pattern.compile(".\\.(2\\.3|3\\.4|6\\.\\d+)");

  /**
   * SMTP has no code for a sender's quota. These words count only after the relay has accepted the
   * recipient, and can only make mail wait.
   */
  private static final Pattern QUOTA = Pattern.compile("(?i)quota|throttl|\\blimit");

  private SmtpRefusals() {}

  /**
   * @param answer with its codes
   * @param isToRecipient whether it answers RCPT, and not the content
   */
  static Delivery read(int code, String answer, boolean isToRecipient) {
    var found = ENHANCED.matcher(answer);
    var enhanced = found.find() ? found.group(1) : "";
    return new Delivery(
        verdict(code, enhanced, withoutAddresses(answer), isToRecipient),
        (code + " " + enhanced).strip());
  }

  private static Verdict verdict(int code, String enhanced, String text, boolean isToRecipient) {
    if (OF_CONTENT.matcher(enhanced).matches()
        || (isToRecipient && FULL_MAILBOX.matcher(enhanced).matches())) {
      return Verdict.DEFERRED;
    }
    if (code == LOGIN_REQUIRED || OF_ACCOUNT.matcher(enhanced).matches()) {
      return Verdict.LIMITED;
    }
    if (!isToRecipient) {
      return QUOTA.matcher(text).find() ? Verdict.LIMITED : Verdict.UNEXPLAINED;
    }
    if (OF_RECIPIENT.matcher(enhanced).matches()) {
      return code >= 500 ? Verdict.REFUSED : Verdict.DEFERRED;
    }
    return code >= 500 ? Verdict.PROBABLY_REFUSED : Verdict.UNEXPLAINED;
  }

  static String withoutAddresses(String text) {
    return ADDRESS.matcher(text).replaceAll("(address)");
  }
}
