package dev.usher.mail.transport;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import java.util.regex.Pattern;

/**
 * Reads why a relay has not taken a mail, by its enhanced status (RFC 3463) and its words. Relays
 * use the same reply codes for an unknown recipient and for a quota.
 */
final class SmtpRefusals {
  private static final Pattern ENHANCED = Pattern.compile("^\\d{3}[ -]#?([45](\\.\\d{1,3}){2})");
  private static final Pattern ADDRESS = Pattern.compile("\\S*@\\S*");

  /** X.1.7 and X.1.8 are about the sender. */
  private static final Pattern OF_RECIPIENT = Pattern.compile(".\\.(1\\.([0-6]|10)|2\\.1)");

  private static final Pattern FULL_MAILBOX = Pattern.compile(".\\.2\\.2");
  private static final Pattern OF_CONTENT = Pattern.compile(".\\.(2\\.3|3\\.4|6\\.\\d+)");
  private static final Pattern ACCOUNT_WORDS =
      Pattern.compile(
          "(?i)quota|throttl|\\b(limit|too many|authenticat|sender|client host|relaying|relay"
              + " access)");

  /** For servers that give no enhanced status. */
  private static final Pattern UNKNOWN_RECIPIENT_WORDS =
      Pattern.compile(
          "(?i)(no such|unknown|invalid|unroute?able) (user|mailbox|recipient|address)"
              + "|(user|mailbox|recipient) (unknown|not found|does not exist)");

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
    if (ACCOUNT_WORDS.matcher(text).find()) {
      return Verdict.LIMITED;
    }
    boolean namesRecipient =
        enhanced.isEmpty()
            ? UNKNOWN_RECIPIENT_WORDS.matcher(text).find()
            : OF_RECIPIENT.matcher(enhanced).matches();
    if (isToRecipient && namesRecipient) {
      return code >= 500 ? Verdict.REFUSED : Verdict.DEFERRED;
    }
    return Verdict.UNEXPLAINED;
  }

  static String withoutAddresses(String text) {
    return ADDRESS.matcher(text).replaceAll("(address)");
  }
}
