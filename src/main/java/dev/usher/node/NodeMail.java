package dev.usher.node;

import dev.usher.document.Letterhead;
import dev.usher.grpc.service.EdgeServices;
import dev.usher.mail.AccountMails;

/** The parts of a node that send mail. */
final class NodeMail implements AutoCloseable {
  private final AccountMails accounts;

  NodeMail(NodeSettings settings) {
    var own = settings.own().client();
    var house =
        Letterhead.plain(settings.mail().from(), settings.ports().clientUrl(own.toString()));
    this.accounts = new AccountMails(settings.mail().transport(own.host()), () -> house);
  }

  AccountMails accounts() {
    return accounts;
  }

  EdgeServices.MailBackend backend() {
    return new EdgeServices.MailBackend(accounts);
  }

  @Override
  public void close() {
    accounts.close();
  }
}
