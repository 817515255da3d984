package dev.usher.mail;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.mail.transport.SmtpRelay;
import dev.usher.mail.transport.SmtpRelay.Tls;
import dev.usher.tls.CertificateAuthority;
import dev.usher.tls.TlsCredentials;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** GreenMail has no STARTTLS, so a proxy in front of it does the handshake. */
class SmtpOverTlsTest {
  private static final String HOST = "127.0.0.1";
  private static final String TO = "ann@example.org";
  private static final Duration HOUR = Duration.ofHours(1);

  @AutoClose private final TestMailServer server = new TestMailServer();
  @AutoClose private TlsCredentials credentials;
  @AutoClose private ServerSocket listener;

  @BeforeEach
  void listen(@TempDir Path directory) throws IOException {
    CertificateAuthority.create(directory, HOUR.multipliedBy(2));
    CertificateAuthority.open(directory).issueForNode("relay", List.of(), HOUR, false);
    credentials = TlsCredentials.load(TlsCredentials.TlsFiles.ofNode(directory, "relay"));
    listener = new ServerSocket(0, 8, InetAddress.getByName(HOST));
    server.addLogin("usher", "right");
  }

  @ParameterizedTest
  @EnumSource(names = {"STARTTLS", "IMPLICIT"})
  void aRelayWithATrustedCertificateGetsLoginAndMail(Tls tls) {
    assertThat(send(tls, Optional.of(credentials.sslContext()))).isEqualTo(Delivery.ACCEPTED);

    assertThat(server.await(TO, "reset").text()).contains("/reset#token");
  }

  @ParameterizedTest
  @EnumSource(names = {"STARTTLS", "IMPLICIT"})
  void aRelayWithAnUnknownCertificateGetsNothing(Tls tls) {
    assertThatThrownBy(() -> send(tls, Optional.empty())).hasMessageContaining("certification");

    assertThat(server.messages()).isEmpty();
  }

  /** The relay gives its answers in turn, and then closes the connection. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shop.example  | 554 5.7.1 listed | refused the connection (554 5.7.1 listed)
          shop.example  | 220 relay, 421 4.7.0 later | refused the greeting EHLO shop.example (421 4.7.0 later)
          192.0.2.7     | 220 relay, 502 what, 550 who | refused the greeting EHLO [192.0.2.7] (502 what; 550 who)
          [2001:db8::7] | 220 relay, 550 who, 250 relay | refused the greeting EHLO [IPv6:2001:db8::7] (550 who)
          shop.example  | 220 relay, OFFER, 454 4.7.0 no key | refused the connection (454 4.7.0 no key)
          shop.example  | 220 relay, OFFER, 220 go ahead, 550 who | refused the greeting EHLO shop.example (550 who)
          shop.example  | 220 relay, OFFER, 220 go ahead, OFFER, 535 5.7.8 locked | password-file (535 5.7.8 locked)
          shop.example  | 554-ask\u001b[2J\\r\\n554 a@example.org | (554-ask [2J 554 (address))
          """)
  void aRefusalBeforeTheFirstMailHasTheRelaysAnswer(String ownHost, String answers, String reason) {
    var script = answers.replace("OFFER", "250-relay\r\n250-STARTTLS\r\n250 AUTH PLAIN");
    Thread.ofPlatform().daemon().start(() -> play(script.translateEscapes().split(", ", -1)));
    var relay = relay(Tls.STARTTLS, ownHost, Optional.of(credentials.sslContext()));

    assertThatThrownBy(relay::open).isInstanceOf(RelayException.class).hasMessageEndingWith(reason);
  }

  private void play(String[] answers) {
    try (var plain = listener.accept()) {
      var client = plain;
      for (int i = 0; i < answers.length; i++) {
        answer(
            i == 0 ? InputStream.nullInputStream() : client.getInputStream(), client, answers[i]);
        if (answers[i].equals("220 go ahead")) {
          client = secure(plain);
        }
      }
    } catch (IOException closed) {
      // The client sees the same failure.
    }
  }

  private SmtpRelay relay(Tls tls, String ownHost, Optional<SSLContext> trust) {
    var at = new SmtpRelay.Server(HOST, listener.getLocalPort(), tls, "usher", HOUR.dividedBy(60));
    return new SmtpRelay(at, () -> "right", ownHost, trust);
  }

  private Socket secure(Socket client) throws IOException {
    var factory = credentials.sslContext().getSocketFactory();
    var secure = (SSLSocket) factory.createSocket(client, HOST, client.getPort(), true);
    secure.setUseClientMode(false);
    secure.startHandshake();
    return secure;
  }

  private Delivery send(Tls tls, Optional<SSLContext> trust) {
    Thread.ofPlatform().daemon().start(() -> serve(tls));
    var relay = relay(tls, HOST, trust);
    try (var mails = new AccountMails(Optional.of(relay), () -> TestInbox.HOUSE)) {
      var to = new AccountMails.Addressee(TO, "");
      return mails.resetPassword(to, "/reset#token", HOUR).toCompletableFuture().join();
    }
  }

  private void serve(Tls tls) {
    while (!listener.isClosed()) {
      try (var client = listener.accept();
          var upstream = new Socket(HOST, server.port())) {
        if (tls == Tls.STARTTLS) {
          answer(upstream.getInputStream(), client, "220 relay");
          answer(client.getInputStream(), client, "250-relay\r\n250 STARTTLS");
          answer(client.getInputStream(), client, "220 go ahead");
        }
        var secure = secure(client);
        Thread.ofPlatform().daemon().start(() -> copy(upstream, secure));
        copy(secure, upstream);
      } catch (IOException closed) {
        // The client sees the same failure.
      }
    }
  }

  /** Reads a line, and no byte beyond it. */
  private static void answer(InputStream in, Socket client, String answer) throws IOException {
    int next;
    do {
      next = in.read();
    } while (next != '\n' && next >= 0);
    client.getOutputStream().write((answer + "\r\n").getBytes(US_ASCII));
  }

  private static void copy(Socket from, Socket to) {
    try {
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (IOException closed) {
      // The conversation is over.
    }
  }
}
