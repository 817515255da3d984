package dev.usher.node.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import dev.usher.mail.transport.SmtpRelay;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Only reads settings: nothing is connected. */
class MailSettingsTest {
  private static final String RELAY = "smtp.host = smtp.example.org, from = \"t@example.org\"\n";

  private static MailSettings read(String lines) {
    return read(lines, "cluster.nodes = []");
  }

  private static MailSettings read(String mailLines, String otherLines) {
    return MailSettings.read(
        ConfigFactory.parseString("usher {\nmail {\n" + mailLines + "\n}\n" + otherLines + "\n}")
            .withFallback(ConfigFactory.parseResources("usher.conf"))
            .resolve()
            .getConfig("usher"));
  }

  @Test
  void mailIsOffByDefaultAndARelayWinsOverADirectory() {
    assertThat(read("").transport()).isEmpty();
    assertThat(read("directory = out").destination()).endsWith("/out");
    assertThat(read(RELAY + "directory = out").destination())
        .isEqualTo("smtp://smtp.example.org:587");
  }

  @ParameterizedTest
  @CsvSource({
    "'', STARTTLS",
    "smtp.port = 465, IMPLICIT",
    "smtp.host = localhost, OFF",
    "smtp.host = \"::1\", OFF",
    "smtp.host = localhost.example.org, STARTTLS",
    "'smtp.host = localhost, smtp.tls = starttls', STARTTLS"
  })
  void onlyARelayOnThisMachineGetsMailWithoutTls(String line, SmtpRelay.Tls tls) {
    assertThat(read(RELAY + line).relay().orElseThrow().tls()).isEqualTo(tls);
  }

  @ParameterizedTest
  @CsvSource({
    "https://Tickets.example.org:8443/, 10.0.0.5, tickets.example.org",
    "https://tickets.example.org., 127.0.0.1, tickets.example.org",
    "https://192.0.2.7, 127.0.0.1, 192.0.2.7",
    "'https://[2001:db8::7]:8443', 127.0.0.1, [2001:db8::7]",
    "'', node-2.example.net, node-2.example.net",
    "'http://[::1]', 10.0.0.5, 10.0.0.5",
    "https://localhost, ::1, xn--bhne-0ra.example",
    "'', 127.0.0.1, xn--bhne-0ra.example"
  })
  void theGreetingIsTheShopsHostOrElseTheNodesButNeverLoopback(
      String publicUrl, String host, String greeting) {
    var others =
        """
        web.public-url = "%s"
        node.id = b
        ports { client-port = 1, peer-port = 2, operations-port = 3, cluster-port = 4 }
        cluster.nodes = [${usher.ports} { id = a, host = other }, ${usher.ports} { id = b, host = "%s" }]
        """
            .formatted(publicUrl, host);

    assertThat(read(RELAY + "from = \"t@bühne.example\"", others).greeting()).isEqualTo(greeting);
  }

  @ParameterizedTest
  @CsvSource({
    "smtp.host = \"smtp.example.org:587\", usher.mail.smtp.port",
    "smtp.host = \"smtps://smtp.example.org\", must be only a host",
    "smtp.port = 0, must be 1 to 65535",
    "smtp.tls = ssl, implicit or off",
    "max-per-minute = -1, 0 for no limit",
    "smtp.oauth.token-url = \"http://login.example.org\", https://",
    "smtp.oauth.token-url = \"https://login.example.org\", client-id",
    "smtp.tls = off, on another machine",
    "smtp.user = usher, both user and password-file",
    "smtp.password-file = missing.txt, cannot read missing.txt",
    "smtp.timeout = 0 s, mail.smtp.timeout",
    "from = \"\", usher.mail.from",
    "from = \"Shop <t@example.org>\", without a name",
    "fonts = [missing.ttf], usher.mail.fonts"
  })
  void aWrongSettingIsNamed(String line, String message) {
    assertThatThrownBy(() -> read(RELAY + line)).hasMessageContaining(message);
  }
}
