package dev.usher.node;

import dev.usher.auth.PasswordHasher;
import dev.usher.backup.SalesClosure;
import dev.usher.chat.Languages;
import dev.usher.document.pdf.PdfPrinter;
import dev.usher.environment.Environment;
import dev.usher.mail.transport.MailTransport;
import dev.usher.payment.stripe.StripeTransport;
import dev.usher.upload.Uploads;
import dev.usher.webhook.WebhookTransport;
import java.io.IOException;
import java.util.Optional;

/**
 * All that the application of a node gets from outside, besides its groups. The simulator replaces
 * them, and nothing else.
 *
 * @param mail empty if it is off
 * @param passwords takes 100 ms for each
 * @param languages take a second to load
 * @param printer takes as long to find its fonts
 * @param uploads start a process for each file
 */
public record Surroundings(
    Environment environment,
    StripeTransport provider,
    Optional<MailTransport> mail,
    WebhookTransport webhooks,
    PasswordHasher passwords,
    Languages languages,
    PdfPrinter printer,
    Uploads uploads) {
  private static final String CLOSED = "the cluster is closed after a restore";

  /**
   * Provider and relay get no write before an opening, so that a trial restore harms nobody. A node
   * that is closed for good moves no money either, but can mail its operators.
   */
  Surroundings silencedBy(SalesClosure closure) {
    if (!closure.isClosed()) {
      return this;
    }
    StripeTransport reading =
        request -> {
          if ((closure.awaitsOpening() || closure.state().isFinal())
              && !request.method().equals("GET")) {
            throw new IOException(CLOSED);
          }
          return provider.send(request);
        };
    Optional<MailTransport> waiting =
        mail.map(
            relay ->
                () -> {
                  if (closure.awaitsOpening()) {
                    throw new MailTransport.RelayException(CLOSED);
                  }
                  return relay.open();
                });
    return new Surroundings(
        environment, reading, waiting, webhooks, passwords, languages, printer, uploads);
  }
}
