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
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPTransport;

/** One connection to a relay. It knows how far a mail got, which decides what a failure means. */
final class SmtpDialogue extends SMTPTransport {
  /** RFC 5321, 4.5.3.2.6: a client that gives up sooner makes the relay deliver copies. */
  private static final Duration LAST_ANSWER_TIMEOUT = Duration.ofMinutes(10);

  private static final String SMTPUTF8 = "SMTPUTF8";

  private enum Step {
    SENDER,
    RECIPIENT_AND_CONTENT,
    LAST_ANSWER
  }

  private final Duration readTimeout;
  private Step step = Step.SENDER;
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
      if (cause instanceof SMTPAddressFailedException refusal && refusal.getReturnCode() >= 400) {
        return SmtpRefusals.read(refusal.getReturnCode(), answer, true);
      }
      if (cause instanceof SMTPSendFailedException refusal && refusal.getReturnCode() >= 400) {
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
        return super.readServerResponse();
      } catch (MessagingException e) {
        left = left.minus(readTimeout);
        if (!(e.getCause() instanceof SocketTimeoutException) || !left.isPositive()) {
          throw e;
        }
      }
    }
  }
}
