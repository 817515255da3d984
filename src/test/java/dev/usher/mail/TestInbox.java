package dev.usher.mail;

import dev.usher.document.Letterhead;
import dev.usher.mail.transport.Mail;
import dev.usher.mail.transport.MailTransport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Keeps mails in memory, for tests that are not about SMTP. */
public final class TestInbox implements MailTransport {
  public static final Letterhead HOUSE =
      Letterhead.plain("tickets@example.org", "https://shop.example.org");

  private final List<Mail> mails = new ArrayList<>();

  public AccountMails accountMails() {
    return new AccountMails(Optional.of(this), () -> HOUSE);
  }

  @Override
  public Connection open() {
    return this::add;
  }

  private synchronized Delivery add(Mail mail) {
    mails.add(mail);
    notifyAll();
    return Delivery.ACCEPTED;
  }

  /** The mails that have not been taken. */
  public synchronized List<Mail> to(String address) {
    return mails.stream().filter(mail -> mail.to().equals(address)).toList();
  }

  /** Waits for the oldest mail to an address, and removes it. */
  public Mail take(String address) {
    return take(mail -> mail.to().equals(address));
  }

  public synchronized Mail take(Predicate<Mail> wanted) {
    long end = System.nanoTime() + Duration.ofSeconds(60).toNanos();
    try {
      while (mails.stream().noneMatch(wanted)) {
        if (System.nanoTime() - end > 0) {
          throw new AssertionError("no such mail among " + mails);
        }
        wait(1000);
      }
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    var mail = mails.stream().filter(wanted).findFirst().orElseThrow();
    mails.remove(mail);
    return mail;
  }

  /** The links in a mail's plain text. */
  public static List<String> links(String text) {
    return Pattern.compile("https?://\\S+").matcher(text).results().map(m -> m.group()).toList();
  }
}
