package dev.usher.mail.transport;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.mail.transport.MailTransport.Verdict;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.internet.InternetAddress;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** One connection to a relay. It knows how far a mail got, which decides what a failure means. */
final class SmtpDialogue extends SMTPTransport {
  /** RFC 5321, 4.5.3.2.6: a client that gives up sooner makes the relay deliver copies. */
  private static final Duration LAST_ANSWER_TIMEOUT = Duration.ofMinutes(10);

  private static final String SMTPUTF8 = "SMTPUTF8";

  /** The reply codes from this one on are refusals (RFC 5321, 4.2.1). */
  private static final int FIRST_REFUSAL = 400;

  private enum Step {
    OPENING,
    SENDER,
    RECIPIENT_AND_CONTENT,
    LAST_ANSWER
  }

  private final Duration readTimeout;

  /** At most one for each command of the opening. */
  private final Set<String> openingRefusals = new LinkedHashSet<>();

  private Step step = Step.OPENING;
  private boolean isGreetingRefused;
  private boolean hasStartedTls;
  private Duration patience = Duration.ZERO;

  /** True at first, since the library logs each connection to a relay without it. */
  private boolean declaresUtf8 = true;

  /**
   * @param session must allow UTF-8
   * @param readTimeout that of the session
   */
  SmtpDialogue(Session session, Duration readTimeout) {
    super(session, null);
    this.readTimeout = readTimeout;
  }

  /**
   * Returns the relay's refusals from before the first mail; empty if it made none. The library
   * drops some of them, and reports only what follows, such as the end of the connection.
   */
  String openingRefusals() {
    return String.join("; ", openingRefusals);
  }

  boolean isGreetingRefused() {
    return isGreetingRefused;
  }

  /**
   * @throws MessagingException if it failed before the relay learnt the recipient
   */
  Delivery deliver(Mail mail) throws MessagingException, RelayException {
    var message = MimeWriter.write(mail);
    if (message.isEmpty()) {
      return new Delivery(Verdict.REFUSED, "553 5.1.3");
    }
    declaresUtf8 = MimeWriter.needsUtf8(mail);
    if (declaresUtf8 && !super.supportsExtension(SMTPUTF8)) {
      if (!MimeWriter.isAscii(mail.from().address())) {
        throw new RelayException("the sender's address needs SMTPUTF8, which the relay lacks");
      }
      return new Delivery(Verdict.REFUSED, "553 5.6.7");
    }
    step = Step.SENDER;
    try {
      sendMessage(
          message.get(), new InternetAddress[] {MimeWriter.address(mail.to()).orElseThrow()});
      return Delivery.ACCEPTED;
    } catch (MessagingException e) {
      if (step == Step.SENDER) {
        throw e;
      }
      return delivery(e);
    }
  }

  private Delivery delivery(MessagingException failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      var answer = String.valueOf(cause.getMessage());
      if (cause instanceof SMTPAddressFailedException refusal
          && refusal.getReturnCode() >= FIRST_REFUSAL) {
        return SmtpRefusals.read(refusal.getReturnCode(), answer, true);
      }
      if (cause instanceof SMTPSendFailedException refusal
          && refusal.getReturnCode() >= FIRST_REFUSAL) {
        return SmtpRefusals.read(refusal.getReturnCode(), answer, false);
      }
    }
    // After its end the relay may have the mail, so it must not become a probe that is sent often.
    return new Delivery(
        step == Step.LAST_ANSWER ? Verdict.DEFERRED : Verdict.UNEXPLAINED, "no answer");
  }

  /** The library would declare it for every mail, which a later server without it may bounce. */
  @Override
  public boolean supportsExtension(String name) {
    return name.equals(SMTPUTF8) ? declaresUtf8 : super.supportsExtension(name);
  }

  @Override
  protected void startTLS() throws MessagingException {
    super.startTLS();
    hasStartedTls = true;
  }

  /** The library would ignore a refusal after STARTTLS, and go on without a login. */
  @Override
  protected boolean ehlo(String domain) throws MessagingException {
    boolean isAccepted = super.ehlo(domain);
    isGreetingRefused = !isAccepted && !openingRefusals.isEmpty();
    if (!isAccepted && hasStartedTls) {
      throw new MessagingException(getLastServerResponse());
    }
    return isAccepted;
  }

  @Override
  protected void rcptTo() throws MessagingException {
    step = Step.RECIPIENT_AND_CONTENT;
    super.rcptTo();
  }

  @Override
  protected void finishData() throws IOException, MessagingException {
    step = Step.LAST_ANSWER;
    patience = LAST_ANSWER_TIMEOUT;
    super.finishData();
  }

  /** The library has one timeout for all reads, so a longer wait is several reads. */
  @Override
  protected int readServerResponse() throws MessagingException {
    var left = patience;
    patience = Duration.ZERO;
    while (true) {
      try {
        int code = super.readServerResponse();
        if (step == Step.OPENING && code >= FIRST_REFUSAL) {
          openingRefusals.add(getLastServerResponse().strip());
        }
        return code;
      } catch (MessagingException e) {
        left = left.minus(readTimeout);
        if (!(e.getCause() instanceof SocketTimeoutException) || !left.isPositive()) {
          throw e;
        }
      }
    }
  }
}
