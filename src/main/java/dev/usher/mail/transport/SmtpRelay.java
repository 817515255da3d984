package dev.usher.mail.transport;

import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import jakarta.mail.Transport;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.eclipse.angus.mail.smtp.SMTPAddressFailedException;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;

/** One SMTP relay. With TLS, its certificate must be trusted by the JVM and name the host. */
public final class SmtpRelay implements MailTransport {
  public enum Tls {
    OFF,
    /** Required: a server that does not offer it gets neither login nor mail. */
    STARTTLS,
    IMPLICIT
  }

  /**
   * @param user empty: no login
   * @param timeout for connecting, and for each read and write
   */
  public record Server(String host, int port, Tls tls, String user, Duration timeout) {}

  private static final int SHUTTING_DOWN = 421;
  private static final int LOGIN_REQUIRED = 530;
  private static final Pattern ENHANCED_STATUS =
      Pattern.compile("^\\d{3}[ -]([45](\\.\\d{1,3}){2})");

  /** Servers report these in their answer to the recipient, though they are not about it. */
  private static final Pattern ABOUT_THE_SENDER =
      Pattern.compile("(?i)\\s(relay(ing)?|authenticat\\w+|sender|client host)\\b");

  private static final Pattern ADDRESS = Pattern.compile("\\S*@\\S*");

  private final Server server;
  private final Supplier<String> password;
  private final Session session;

  /**
   * @param password asked for at each login, so that a changed one needs no restart
   * @param ownHost the name by which this node greets the relay
   */
  public SmtpRelay(Server server, Supplier<String> password, String ownHost) {
    this(server, password, ownHost, Optional.empty());
  }

  /**
   * @param trust decides on certificates in place of the JVM's trust store
   */
  public SmtpRelay(
      Server server, Supplier<String> password, String ownHost, Optional<SSLContext> trust) {
    this.server = server;
    this.password = password;
    var timeout = Long.toString(server.timeout().toMillis());
    var properties = new Properties();
    properties.setProperty("mail.smtp.localhost", greeting(ownHost));
    properties.setProperty("mail.smtp.connectiontimeout", timeout);
    properties.setProperty("mail.smtp.timeout", timeout);
    properties.setProperty("mail.smtp.writetimeout", timeout);
    properties.setProperty("mail.smtp.auth", Boolean.toString(!server.user().isEmpty()));
    properties.setProperty("mail.smtp.ssl.checkserveridentity", "true");
    properties.setProperty("mail.smtp.ssl.enable", Boolean.toString(server.tls() == Tls.IMPLICIT));
    var startTls = Boolean.toString(server.tls() == Tls.STARTTLS);
    properties.setProperty("mail.smtp.starttls.enable", startTls);
    properties.setProperty("mail.smtp.starttls.required", startTls);
    trust.ifPresent(own -> properties.put("mail.smtp.ssl.socketFactory", own.getSocketFactory()));
    this.session = Session.getInstance(properties);
  }

  /** RFC 5321, 4.1.3: numeric addresses go into brackets. */
  private static String greeting(String host) {
    if (host.contains(":")) {
      return "[IPv6:" + host.replace("[", "").replace("]", "") + "]";
    }
    return host.matches("[0-9.]+") ? "[" + host + "]" : host;
  }

  @Override
  public Connection open() throws RelayException {
    try {
      var transport = session.getTransport("smtp");
      if (server.user().isEmpty()) {
        transport.connect(server.host(), server.port(), null, null);
      } else {
        transport.connect(server.host(), server.port(), server.user(), password.get());
      }
      return new SmtpConnection(transport);
    } catch (AuthenticationFailedException e) {
      throw failure("refused the login; check usher.mail.smtp.user and password-file", e);
    } catch (MessagingException | RuntimeException e) {
      throw failure("cannot be used", e);
    }
  }

  private RelayException failure(String what, Throwable failure) {
    var cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    var text = ADDRESS.matcher(String.valueOf(cause.getMessage())).replaceAll("(address)");
    text = text.replaceAll("\\p{Cc}+", " ").strip();
    return new RelayException(
        "the mail server %s:%d %s (%s)"
            .formatted(
                server.host(),
                server.port(),
                what,
                text.substring(0, Math.min(200, text.length()))));
  }

  private final class SmtpConnection implements Connection {
    private final Transport transport;

    SmtpConnection(Transport transport) {
      this.transport = transport;
    }

    @Override
    public Delivery send(Mail mail) throws RelayException {
      try {
        var message = MimeWriter.write(mail, session);
        if (message.isEmpty()) {
          return new Delivery(Verdict.REFUSED, "553 5.1.3");
        }
        transport.sendMessage(message.get(), message.get().getAllRecipients());
        return Delivery.ACCEPTED;
      } catch (MessagingException e) {
        return delivery(e);
      } catch (IllegalStateException e) {
        throw failure("closed the connection", e);
      }
    }

    /**
     * Only a 5xx about the recipient is final. One about the content is often about the sender's
     * account, which an operator can repair.
     */
    private Delivery delivery(MessagingException failure) throws RelayException {
      for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
        var answer = String.valueOf(cause.getMessage());
        if (cause instanceof SMTPAddressFailedException refusal
            && isAboutOneMail(refusal.getReturnCode())) {
          boolean isFinal =
              refusal.getReturnCode() >= 500 && !ABOUT_THE_SENDER.matcher(answer).find();
          return new Delivery(
              isFinal ? Verdict.REFUSED : Verdict.DEFERRED,
              status(refusal.getReturnCode(), answer));
        }
        if (cause instanceof SMTPSendFailedException refusal
            && isAboutOneMail(refusal.getReturnCode())
            && !refusal.getCommand().startsWith("MAIL")) {
          return new Delivery(Verdict.DEFERRED, status(refusal.getReturnCode(), answer));
        }
      }
      throw failure("takes no mail", failure);
    }

    @Override
    public void close() {
      try {
        transport.close();
      } catch (MessagingException e) {
        // Every mail has its answer already.
      }
    }
  }

  private static boolean isAboutOneMail(int code) {
    return code >= 400 && code != SHUTTING_DOWN && code != LOGIN_REQUIRED;
  }

  private static String status(int code, String answer) {
    var enhanced = ENHANCED_STATUS.matcher(answer);
    return code + (enhanced.find() ? " " + enhanced.group(1) : "");
  }
}
