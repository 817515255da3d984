package dev.usher.mail.outbox;

import dev.usher.auth.link.LinkSigners;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.environment.Environment;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.upload.Uploads;
import java.security.SecureRandom;
import java.time.Instant;

/** Sends the mails of a fixture's seat groups to its inbox, when a test says so. */
public final class TestOutbox {
  private final OutboxSender sender;

  public TestOutbox(EdgeFixture edge) {
    var directory = new AccountDirectoryClient(edge.system);
    var links = new LinkSigners(directory, new SecureRandom());
    sender =
        new OutboxSender(
            edge.seats,
            edge.inbox,
            new JobMailer(
                directory,
                links,
                edge.papers(),
                OutboxFixture.PRINTER,
                new MailPictures(Uploads.inThisProcess(), Environment.system()),
                Environment.system()),
            0,
            Environment.system(() -> Instant.ofEpochMilli(edge.first.time())));
    send();
  }

  public void send() {
    OutboxFixture.drain(sender);
  }
}
