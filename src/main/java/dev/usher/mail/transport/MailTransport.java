package dev.usher.mail.transport;

/** Where mail goes. Its calls block, so only threads that exist for mail make them. */
public interface MailTransport {
  /** Connects and logs in. */
  Connection open() throws RelayException;

  /** For one thread. */
  interface Connection extends AutoCloseable {
    Delivery send(Mail mail) throws RelayException;

    @Override
    default void close() {}
  }

  /**
   * The relay's answer to one mail.
   *
   * @param status its SMTP codes, such as {@code 550 5.1.1}; never its text, which may name the
   *     recipient
   */
  record Delivery(Verdict verdict, String status) {
    public static final Delivery ACCEPTED = new Delivery(Verdict.ACCEPTED, "");
  }

  enum Verdict {
    ACCEPTED,
    /** Not now, for a reason that lies in this mail or its recipient. */
    DEFERRED,
    /** The answer names a quota, or the account that sends. */
    LIMITED,
    /** Not accepted, and only the answers to other mails can show whether this one is the cause. */
    UNEXPLAINED,
    /** A 5xx at RCPT without a cause. It is final once the relay is known to accept other mail. */
    PROBABLY_REFUSED,
    /** The address takes no mail. */
    REFUSED
  }

  /** No mail can be sent now: the server, TLS, the login or the sender. Names no recipient. */
  final class RelayException extends Exception {
    private static final long serialVersionUID = 1;

    public RelayException(String message) {
      super(message);
    }

    public String reason() {
      return String.valueOf(getMessage());
    }
  }
}
