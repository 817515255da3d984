package dev.usher.mail;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.mail.transport.MailTransport.Delivery;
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

  private Delivery send(Tls tls, Optional<SSLContext> trust) {
    Thread.ofPlatform().daemon().start(() -> serve(tls));
    var at = new SmtpRelay.Server(HOST, listener.getLocalPort(), tls, "usher", HOUR.dividedBy(60));
    var relay = new SmtpRelay(at, () -> "right", HOST, trust);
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
        var factory = credentials.sslContext().getSocketFactory();
        var secure = (SSLSocket) factory.createSocket(client, HOST, client.getPort(), true);
        secure.setUseClientMode(false);
        secure.startHandshake();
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
