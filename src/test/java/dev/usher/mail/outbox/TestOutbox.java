package dev.usher.mail.outbox;

import dev.usher.TestRandom;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.auth.link.LinkSigners;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.upload.Uploads;
import java.time.Duration;
import java.time.Instant;

/** Sends the mails of a fixture's seat groups to its inbox, when a test says so. */
public final class TestOutbox {
  private final OutboxSender sender;

  public TestOutbox(EdgeFixture edge) {
    this(edge, Duration.ZERO);
  }

  public TestOutbox(EdgeFixture edge, Duration clockError) {
    var directory = new AccountDirectoryClient(edge.system);
    var links = new LinkSigners(directory, TestRandom.of("links"));
    var environment =
        TestRandom.environment(
            "mail", () -> Instant.ofEpochMilli(edge.first.time()).plus(clockError));
    sender =
        new OutboxSender(
            edge.seats,
            edge.inbox,
            new JobMailer(
                directory,
                links,
                edge.papers(),
                OutboxFixture.PRINTER,
                new MailPictures(Uploads.inThisProcess(), TestRandom.environment("mail")),
                environment),
            0,
            environment);
    send();
  }

  public void send() {
    OutboxFixture.drain(sender);
  }
}
