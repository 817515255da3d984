package dev.usher.mail.transport;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.Verdict;
import dev.usher.text.EmailAddresses;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The relay is a list of answers, so that a timeout takes no time. */
class SmtpDialogueTest {
  private static final String OK = "250 ok";
  private static final String GO_ON = "354 go on";
  private static final String SILENCE = "(30 seconds)";
  private static final String WITH_UTF8 = "250-relay\r\n250 SMTPUTF8";

  private final Deque<String> answers = new ArrayDeque<>(List.of("220 relay"));
  private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

  private final class ScriptedSocket extends Socket {
    @Override
    public InetAddress getInetAddress() {
      return InetAddress.getLoopbackAddress();
    }

    @Override
    public OutputStream getOutputStream() {
      return sent;
    }

    @Override
    public InputStream getInputStream() {
      return new FilterInputStream(InputStream.nullInputStream()) {
        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
          var answer = answers.isEmpty() ? OK : answers.remove();
          if (answer.equals(SILENCE)) {
            throw new SocketTimeoutException();
          }
          return new ByteArrayInputStream((answer + "\r\n").getBytes(UTF_8))
              .read(into, offset, length);
        }
      };
    }
  }

  private Delivery send(String to, String... script) throws Exception {
    answers.addAll(List.of(script));
    try (var dialogue = new SmtpDialogue(MimeWriter.session(true), Duration.ofSeconds(30))) {
      dialogue.setLocalHost("node");
      dialogue.connect(new ScriptedSocket());
      var from = new Mail.Sender("Bühne, \"groß\" <x@example.org>", "t@example.org", "");
      return dialogue.deliver(new Mail("id", from, to, "Subject", "text", "html", List.of()));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          550 5.1.1 <quota@example.org>: not in relay recipient table | REFUSED
          550 5.2.1 disabled | REFUSED
          556 5.1.10 null MX | REFUSED
          550 Unknown user | PROBABLY_REFUSED
          550 invalid DNS MX or A/AAAA resource record | PROBABLY_REFUSED
          450 4.1.2 domain not found | DEFERRED
          552 5.2.2 over quota | DEFERRED
          554 5.7.1 Recipient address rejected: quota | PROBABLY_REFUSED
          550 5.1.0 sender rejected | PROBABLY_REFUSED
          530 5.7.0 Authentication required | LIMITED
          550 5.1.8 access denied | LIMITED
          550 Tageskontingent verbraucht | PROBABLY_REFUSED
          550 5.4.5 Tageskontingent verbraucht | LIMITED
          451 unknown user | UNEXPLAINED
          (30 seconds) | UNEXPLAINED
          """)
  void onlyARefusalOfTheRecipientIsFinal(String answer, Verdict verdict) throws Exception {
    assertThat(send("a@example.org", OK, OK, answer).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "554 5.2.0 SubmissionQuotaExceededException, LIMITED",
    "454 Throttling failure, LIMITED",
    "550 5.4.5 daily limit, LIMITED",
    "552 5.3.4 above the size limit, DEFERRED",
    "554 5.7.1 spam, UNEXPLAINED"
  })
  void noAnswerToTheContentIsFinal(String answer, Verdict verdict) throws Exception {
    assertThat(send("a@example.org", OK, OK, OK, GO_ON, answer).verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({"19, ACCEPTED", "20, DEFERRED"})
  void theLastAnswerMayTakeTenMinutes(int silences, Verdict verdict) throws Exception {
    answers.addAll(List.of(OK, OK, OK, GO_ON));
    answers.addAll(Collections.nCopies(silences, SILENCE));

    assertThat(send("a@example.org").verdict()).isEqualTo(verdict);
  }

  @ParameterizedTest
  @CsvSource({
    "anna@straße.example, anna@xn--strae-oqa.example, ''",
    "a..b@example.org, \"a..b\"@example.org, ''",
    "a.@my_host.example, \"a.\"@my_host.example, ''",
    "jörg@example.org, jörg@example.org, ' SMTPUTF8'",
    "山田@bühne.example, 山田@xn--bhne-0ra.example, ' SMTPUTF8'"
  })
  void anAddressThatTheShopAcceptsIsSentTo(String typed, String recipient, String option)
      throws Exception {
    assertThat(send(EmailAddresses.read(typed), WITH_UTF8, OK, OK, GO_ON))
        .isEqualTo(Delivery.ACCEPTED);

    assertThat(sent.toString(UTF_8).lines())
        .contains("MAIL FROM:<t@example.org>" + option, "RCPT TO:<" + recipient + ">")
        .anyMatch(line -> line.startsWith("To: ") && line.contains(recipient));
  }

  @Test
  void aRelayWithoutUtf8GetsNoSuchAddress() throws Exception {
    assertThat(send("jörg@example.org")).isEqualTo(new Delivery(Verdict.REFUSED, "553 5.6.7"));
    assertThat(sent.toString(UTF_8)).doesNotContain("MAIL");
  }
}
