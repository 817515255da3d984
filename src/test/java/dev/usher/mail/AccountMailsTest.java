package dev.usher.mail;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.usher.directory.HouseTranslations;
import dev.usher.document.Letterhead;
import dev.usher.mail.AccountMails.Addressee;
import dev.usher.mail.transport.MailTransport;
import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.SmtpRelay;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AccountMailsTest {
  private static final Addressee BUYER = new Addressee("buyer@example.org", "");
  private static final Duration HOUR = Duration.ofHours(1);

  @AutoClose private final TestMailServer server = new TestMailServer();
  @AutoClose private final AccountMails mails = through(server.relay());

  private static AccountMails through(MailTransport transport) {
    return new AccountMails(Optional.of(transport), () -> TestInbox.HOUSE);
  }

  private static Delivery await(CompletionStage<Delivery> sent) {
    return sent.toCompletableFuture().join();
  }

  @Test
  void aLinkArrivesInTextAndHtmlInTheBuyersLanguage() {
    await(mails.confirmAddress(BUYER, "/confirm#a&b", Duration.ofDays(3)));
    await(mails.resetPassword(new Addressee(BUYER.address(), "de-AT"), "/reset#c", HOUR));

    var confirm = server.await(BUYER.address(), "confirm");
    assertThat(confirm.text()).contains("https://shop.example.org/confirm#a&b", "for 3 days");
    assertThat(confirm.html()).contains("href=\"https://shop.example.org/confirm#a&amp;b\"");
    var reset = server.await(BUYER.address(), "reset");
    assertThat(reset.subject()).isEqualTo("Wählen Sie ein neues Passwort");
    assertThat(reset.text()).contains("gilt 1 Stunde");
  }

  @Test
  void namesStayTextInHeadersAndHtml() throws Exception {
    var name = "Théâtre \"山\" <b>, x@example.org\r\nBcc: other@example.org";
    var house =
        new Letterhead(
            name,
            ByteString.EMPTY,
            0,
            List.of(),
            List.of(),
            "t@example.org",
            "",
            "https://x.test",
            "en",
            HouseTranslations.NONE);
    var start = ZonedDateTime.parse("2027-03-05T19:30+01:00[Europe/Berlin]");
    try (var named = new AccountMails(Optional.of(server.relay()), () -> house)) {
      await(
          named.findMyTickets(
              BUYER, List.of(new AccountMails.FoundBooking("<i>{0}", start, "$1", "K7", "/b#t"))));
    }

    assertThat(server.messages()).hasSize(1);
    assertThat(server.messages().getFirst().getHeader("Bcc")).isNull();
    assertThat(server.messages().getFirst().getFrom()).hasSize(1);
    var mail = server.mails().getFirst();
    assertThat(mail.from().name()).isEqualTo(name.replace("\r\n", " "));
    assertThat(mail.html()).contains("&lt;i&gt;{0}").doesNotContain("<i>", "<b>");
    assertThat(mail.text()).contains("Friday, 5 March 2027, 19:30 CET\n$1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "a@example.org, b@example.org", "a@example.org\r\nDATA", "x <a@example.org>"})
  void anythingButOneAddressIsRefused(String address) {
    var delivery = await(mails.resetPassword(new Addressee(address, ""), "/r", HOUR));

    assertThat(delivery.verdict()).isEqualTo(MailTransport.Verdict.REFUSED);
    assertThat(server.messages()).isEmpty();
  }

  @Test
  void aReplyToALinkForAnAccountDoesNotGoToTheAddressThatAnOrganizerSets() {
    var house =
        new Letterhead(
            "Globe",
            ByteString.EMPTY,
            0,
            List.of(),
            List.of(),
            "t@example.org",
            "organizer@example.org",
            "https://x.test",
            "en",
            HouseTranslations.NONE);
    try (var named = new AccountMails(Optional.of(server.relay()), () -> house)) {
      await(named.resetPassword(BUYER, "/r", HOUR));
    }

    assertThat(server.mails().getFirst().from().replyTo()).isNotEqualTo("organizer@example.org");
  }

  @Test
  void anInternationalDomainIsSentInItsAsciiForm() {
    await(mails.resetPassword(new Addressee("a@bühne.example", ""), "/r", HOUR));

    assertThat(server.mails().getFirst().to()).isEqualTo("a@xn--bhne-0ra.example");
  }

  @Test
  void aWrongPasswordAndAServerWithoutTlsGetNoMail() {
    server.addLogin("usher", "right");
    try (var wrong = through(server.relay(SmtpRelay.Tls.OFF, "usher", "wrong"));
        var tls = through(server.relay(SmtpRelay.Tls.STARTTLS, "usher", "right"));
        var right = through(server.relay(SmtpRelay.Tls.OFF, "usher", "right"))) {
      assertThatThrownBy(() -> await(wrong.resetPassword(BUYER, "/r", HOUR)))
          .hasMessageContaining("refused the login");
      assertThatThrownBy(() -> await(tls.resetPassword(BUYER, "/r", HOUR)))
          .hasMessageContaining("STARTTLS");
      assertThat(server.messages()).isEmpty();
      assertThat(await(right.resetPassword(BUYER, "/r", HOUR))).isEqualTo(Delivery.ACCEPTED);
    }
  }

  @Test
  void aRelayThatHangsBlocksNoCallerAndFillsOnlyTheQueue() {
    var entered = new CompletableFuture<Boolean>();
    var release = new CompletableFuture<Delivery>();
    MailTransport hanging =
        () ->
            mail -> {
              entered.complete(true);
              return release.join();
            };
    try (var stuck = through(hanging)) {
      stuck.resetPassword(BUYER, "/r", HOUR);
      entered.join();
      for (int i = 0; i < AccountMails.MAX_WAITING; i++) {
        assertThat(stuck.resetPassword(BUYER, "/r", HOUR)).isNotDone();
      }
      assertThat(stuck.resetPassword(BUYER, "/r", HOUR)).isCompletedExceptionally();
    } finally {
      release.complete(Delivery.ACCEPTED);
    }
  }
}
