package dev.usher.e2e.season;

import static dev.usher.e2e.season.SeasonCalls.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.MailServiceGrpc;
import dev.usher.document.TestPdfs;
import dev.usher.e2e.EndToEndFixture;
import dev.usher.mail.transport.Mail;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The mail server, and what it has received. */
record SeasonMail(EndToEndFixture fixture) {
  /** Mail is rendered when it is sent, so tickets that are returned before then get none. */
  void awaitSent() {
    await("all mail is sent", () -> unsent() == 0);
  }

  private long unsent() {
    return fixture
        .sale()
        .operator()
        .call(MailServiceGrpc.getGetMailStatusMethod(), GetMailStatusRequest.getDefaultInstance())
        .getGroupsList()
        .stream()
        .mapToLong(each -> each.getBacklogCount() + each.getNoticeCount() + each.getWaitingCount())
        .sum();
  }

  /** Stops the mail server while something happens that calls for mail. */
  void withoutServer(Runnable meanwhile) {
    awaitSent();
    fixture.mail().stop();
    try {
      meanwhile.run();
      assertThat(unsent()).as("the mail waits").isPositive();
    } finally {
      fixture.mail().start();
    }
  }

  /** The codes in the PDF of a transfer. */
  List<String> codesSentTo(String address) {
    awaitSent();
    return TestPdfs.qrCodes(TestPdfs.attachment(fixture.mail().await(address, "transfer"), ".pdf"));
  }

  /** The number of different Message-IDs by kind, so that a repeated mail counts once. */
  Map<String, Long> counts() {
    awaitSent();
    return fixture.mail().mails().stream()
        .map(Mail::id)
        // Only a buyer who is slow gets one.
        .filter(id -> !id.startsWith("turn."))
        .distinct()
        .collect(
            Collectors.groupingBy(id -> id.substring(0, id.indexOf('.')), Collectors.counting()));
  }
}
