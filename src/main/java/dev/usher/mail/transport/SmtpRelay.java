package dev.usher.mail.transport;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import jakarta.mail.AuthenticationFailedException;
import jakarta.mail.MessagingException;
import jakarta.mail.Session;
import java.time.Duration;
import java.util.Optional;
import java.util.Properties;
import javax.net.ssl.SSLContext;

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

  /** Asked at each login, so that a new secret needs no restart. */
  public interface Credentials {
    /** A password, or a token if these are {@link OAuthTokens}. */
    String secret() throws RelayException;
  }

  private static final int MAX_CAUSE_LENGTH = 200;

  private final Server server;
  private final Credentials credentials;
  private final Session session;

  /**
   * @param ownHost the name by which this node greets the relay
   */
  public SmtpRelay(Server server, Credentials credentials, String ownHost) {
    this(server, credentials, ownHost, Optional.empty());
  }

  /**
   * @param trust decides on certificates in place of the JVM's trust store
   */
  public SmtpRelay(
      Server server, Credentials credentials, String ownHost, Optional<SSLContext> trust) {
    this.server = server;
    this.credentials = credentials;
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
    properties.setProperty("mail.mime.allowutf8", "true");
    if (credentials instanceof OAuthTokens) {
      properties.setProperty("mail.smtp.auth.mechanisms", "XOAUTH2");
    }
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
      return connectWithValidSecret();
    } catch (AuthenticationFailedException e) {
      var secret = credentials instanceof OAuthTokens ? "oauth" : "password-file";
      throw failure("refused the login; check usher.mail.smtp.user and " + secret, e);
    } catch (MessagingException | RuntimeException e) {
      throw failure("cannot be used", e);
    }
  }

  private Connection connectWithValidSecret() throws MessagingException, RelayException {
    try {
      return connect();
    } catch (AuthenticationFailedException e) {
      // A token can be revoked before its time.
      if (credentials instanceof OAuthTokens tokens) {
        tokens.forget();
        return connect();
      }
      throw e;
    }
  }

  private Connection connect() throws MessagingException, RelayException {
    var transport = new SmtpDialogue(session, server.timeout());
    try {
      if (server.user().isEmpty()) {
        transport.connect(server.host(), server.port(), null, null);
      } else {
        transport.connect(server.host(), server.port(), server.user(), credentials.secret());
      }
    } catch (MessagingException e) {
      if (e instanceof AuthenticationFailedException || transport.openingRefusals().isEmpty()) {
        throw e;
      }
      throw failure(
          transport.isGreetingRefused()
              ? "refused the greeting EHLO " + transport.getLocalHost()
              : "refused the connection",
          transport.openingRefusals());
    }
    return new SmtpConnection(transport);
  }

  private RelayException failure(String what, Throwable failure) {
    return failure(what, String.valueOf(Throwables.getRootCause(failure).getMessage()));
  }

  /** The cause may be the relay's text, so it becomes one short line that is safe in a terminal. */
  private RelayException failure(String what, String cause) {
    var text = SmtpRefusals.withoutAddresses(cause).replaceAll("[\\p{C}\\p{Z}]+", " ").strip();
    return new RelayException(
        "the mail server %s:%d %s (%s)"
            .formatted(
                server.host(), server.port(), what, Ascii.truncate(text, MAX_CAUSE_LENGTH, "…")));
  }

  private final class SmtpConnection implements Connection {
    private final SmtpDialogue transport;

    SmtpConnection(SmtpDialogue transport) {
      this.transport = transport;
    }

    @Override
    public Delivery send(Mail mail) throws RelayException {
      try {
        return transport.deliver(mail);
      } catch (MessagingException e) {
        throw failure("takes no mail", e);
      } catch (IllegalStateException e) {
        throw failure("closed the connection", e);
      }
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
}
