package dev.usher.mail;

import dev.usher.document.BalanceWording;
import dev.usher.document.Letterhead;
import dev.usher.document.Wording;
import dev.usher.environment.Environment;
import dev.usher.mail.letter.Letter;
import dev.usher.mail.transport.MailTransport;
import dev.usher.mail.transport.MailTransport.Delivery;
import dev.usher.mail.transport.MailTransport.RelayException;
import dev.usher.seats.purchase.Balance;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mails that a caller asks for. This node sends them at once, on a thread of their own, and tries
 * once: the user can ask again. No method blocks, and callers need not wait for the result. Limits
 * per recipient and caller are the caller's task.
 *
 * <p>A link is a path in the shop with its leading slash, such as {@code /reset#TOKEN}. Results
 * fail with a {@link RelayException} if mail is off, the relay takes no mail, or {@link
 * #MAX_WAITING} mails wait already.
 */
public final class AccountMails implements AutoCloseable {
  public static final int MAX_WAITING = 256;
  public static final int MAX_BOOKINGS = 50;

  private static final Logger log = LoggerFactory.getLogger(AccountMails.class);

  /**
   * @param language a BCP 47 tag; the house's is used if it is empty or has no words
   */
  public record Addressee(String address, String language) {
    @Override
    public String toString() {
      return "Addressee[" + language + "]";
    }
  }

  /**
   * @param start in the venue's zone
   * @param number the booking's short number
   */
  public record FoundBooking(
      String eventName, ZonedDateTime start, String venueName, String number, String link)
      implements Found {}

  /**
   * A booking that is reserved, or whose purchase has an open invoice.
   *
   * @param billLink pays a reservation online; empty for none
   */
  public record FoundUnpaid(FoundBooking booking, Balance balance, String billLink)
      implements Found {}

  /** An order with gifts, or a booking or order that has given credit. */
  public record FoundVouchers(String number, String link) implements Found {}

  /** An order that the box office keeps for a later payment. */
  public record FoundUnpaidOrder(String number, String link) implements Found {}

  /**
   * A booking or order that is listed only by its number, such as one with a refund that is owed.
   */
  public record FoundPurchase(boolean isOrder, String number, String link) implements Found {}

  /**
   * An open wish on a waiting list.
   *
   * @param start in the venue's zone
   */
  public record FoundWish(String eventName, ZonedDateTime start, boolean hasOffer, String link)
      implements Found {}

  /** An item of a mail with links. */
  public sealed interface Found {}

  /** What has happened to an account. */
  public enum Change {
    PASSWORD("new-password"),
    ADDRESS("new-address"),
    SECOND_FACTOR("second-factor");

    private final String kind;

    Change(String kind) {
      this.kind = kind;
    }
  }

  private final Optional<MailTransport> transport;
  private final Supplier<Letterhead> house;
  private final ExecutorService thread;

  /**
   * @param transport empty: mail is off
   * @param house may block
   */
  public AccountMails(Optional<MailTransport> transport, Supplier<Letterhead> house) {
    this(transport, house, Environment.system());
  }

  public AccountMails(
      Optional<MailTransport> transport, Supplier<Letterhead> house, Environment environment) {
    this.thread = environment.pool("account-mail", 1, MAX_WAITING);
    this.transport = transport;
    this.house = house;
  }

  /** Whether this node has a relay or a directory for mail. */
  public boolean isOn() {
    return transport.isPresent();
  }

  public CompletionStage<Delivery> confirmAddress(Addressee to, String link, Duration validFor) {
    return sendLink("confirm", to, link, validFor);
  }

  /** As {@link #confirmAddress}, for an address that cannot be used to log in yet. */
  public CompletionStage<Delivery> confirmNewAddress(Addressee to, String link, Duration validFor) {
    return sendLink("confirm", "confirmNew", to, link, validFor);
  }

  public CompletionStage<Delivery> resetPassword(Addressee to, String link, Duration validFor) {
    return sendLink("reset", to, link, validFor);
  }

  public CompletionStage<Delivery> confirmConsent(Addressee to, String link, Duration validFor) {
    return sendLink("newsletter", to, link, validFor);
  }

  public CompletionStage<Delivery> joinWaitlist(
      Addressee to, String eventName, ZonedDateTime start, String link, Duration validFor) {
    return send(
        "join",
        to,
        (house, words) ->
            new Letter(
                    house,
                    words,
                    words.say("join.subject", Wording.isolated(words.translated(eventName))))
                .heading(words.translated(eventName))
                .paragraph(words.say("join.text", words.dayAndTime(start)))
                .button(words.say("join.button"), link)
                .note(words.say("join.note", words.duration(validFor))));
  }

  private CompletionStage<Delivery> sendLink(
      String kind, Addressee to, String link, Duration validFor) {
    return sendLink(kind, kind, to, link, validFor);
  }

  /**
   * @param key begins the keys of the mail's words
   */
  private CompletionStage<Delivery> sendLink(
      String kind, String key, Addressee to, String link, Duration validFor) {
    return send(
        kind,
        to,
        (house, words) ->
            new Letter(house.withoutReplyTo(), words, words.say(key + ".subject"))
                .heading(words.say(key + ".subject"))
                .paragraph(words.say(key + ".text", house.name()))
                .button(words.say(key + ".button"), link)
                .note(words.say(key + ".note", words.duration(validFor))));
  }

  /** Lists the first {@link #MAX_BOOKINGS}, or says that there is none. */
  public CompletionStage<Delivery> findMyTickets(Addressee to, List<? extends Found> bookings) {
    return sendBookings("find", to, bookings);
  }

  /** As {@link #findMyTickets}, after the earlier links of these bookings were ended. */
  public CompletionStage<Delivery> newLinks(Addressee to, List<? extends Found> bookings) {
    return sendBookings("links", to, bookings);
  }

  /** Tells the owner of an account, who may not have made the change. Has no link. */
  public CompletionStage<Delivery> notice(Addressee to, Change change) {
    return send(
        change.kind,
        to,
        (house, words) ->
            new Letter(house, words, words.say(change.kind + ".subject"))
                .heading(words.say(change.kind + ".subject"))
                .paragraph(words.say(change.kind + ".text", house.name()))
                .note(words.say("changed.note")));
  }

  /** Invites a new colleague. The mail has no password, since the address may be mistyped. */
  public CompletionStage<Delivery> welcome(Addressee to, boolean hasTemporaryPassword) {
    return send(
        "welcome",
        to,
        (house, words) ->
            new Letter(house, words, words.say("welcome.subject", house.name()))
                .heading(words.say("welcome.subject", house.name()))
                .paragraph(words.say("welcome.text", house.name()))
                .paragraph(words.say(hasTemporaryPassword ? "welcome.temporary" : "welcome.own"))
                .button(words.say("welcome.button"), "/office"));
  }

  private CompletionStage<Delivery> sendBookings(
      String kind, Addressee to, List<? extends Found> bookings) {
    var listed = bookings.stream().limit(MAX_BOOKINGS).toList();
    return send(
        kind,
        to,
        (house, words) -> {
          var subject = words.say(kind + ".subject", house.name());
          var letter = new Letter(house, words, subject).heading(subject);
          if (listed.isEmpty()) {
            return letter.paragraph(words.say("find.none"));
          }
          if (!listed.stream().allMatch(FoundWish.class::isInstance)) {
            letter.paragraph(words.say(kind + ".text"));
          }
          for (var found : listed) {
            switch (found) {
              case FoundVouchers(var number, var link) ->
                  letter
                      .subheading(words.say("find.vouchers"))
                      .button(words.say("find.vouchers.button", number), link);
              case FoundUnpaidOrder(var number, var link) ->
                  letter
                      .subheading(words.say("order.open.subject", number))
                      .button(words.say("order.button"), link);
              case FoundPurchase(var isOrder, var number, var link) ->
                  letter
                      .subheading(words.say(isOrder ? "receipt.order" : "booking") + " " + number)
                      .button(words.say(isOrder ? "order.button" : "booking.button"), link);
              case FoundWish(var eventName, var start, var hasOffer, var link) ->
                  letter
                      .subheading(
                          words.say(
                              hasOffer ? "offer.heading" : "wish.heading",
                              words.translated(eventName)))
                      .paragraph(words.dayAndTime(start))
                      .button(words.say(hasOffer ? "offer.button" : "wish.button"), link);
              case FoundBooking booking -> add(letter, words, booking, "");
              case FoundUnpaid unpaid -> add(letter, words, unpaid);
            }
          }
          return letter.note(words.say("link.private"));
        });
  }

  private static void add(Letter letter, Wording words, FoundBooking booking, String terms) {
    letter
        .subheading(words.translated(booking.eventName()))
        .paragraph(words.dayAndTime(booking.start()) + "\n" + words.translated(booking.venueName()))
        .paragraph(terms)
        .button(words.say("find.button", booking.number()), booking.link());
  }

  private static void add(Letter letter, Wording words, FoundUnpaid unpaid) {
    var balance = unpaid.balance();
    var zone = unpaid.booking().start().getZone();
    add(
        letter,
        words,
        unpaid.booking(),
        balance.get(Balance.Line.INVOICED) > 0
            ? BalanceWording.ofInvoice(words, balance, zone)
            : words.say("find.reserved")
                + "\n"
                + BalanceWording.ofReservation(words, balance, zone));
    if (!unpaid.billLink().isEmpty()) {
      letter.button(words.say("reservation.button"), unpaid.billLink());
    }
  }

  /** For an operator who checks the relay. */
  public CompletionStage<Delivery> test(Addressee to) {
    return send(
        "test",
        to,
        (house, words) ->
            new Letter(house, words, words.say("test.subject", house.name()))
                .paragraph(words.say("test.text"))
                .button(words.say("test.button"), "/"));
  }

  /** To the house's contact address, or else to that from which it sends. */
  public CompletionStage<Delivery> sendToHouse(
      String kind, BiFunction<Letterhead, Wording, Letter> letter) {
    return send(
        kind,
        own -> new Addressee(own.replyTo().isEmpty() ? own.sender() : own.replyTo(), ""),
        letter);
  }

  /**
   * Sends any letter.
   *
   * @param kind a word in small letters, for the {@code Message-ID} and the log
   */
  public CompletionStage<Delivery> send(
      String kind, Addressee to, BiFunction<Letterhead, Wording, Letter> letter) {
    return send(kind, own -> to, letter);
  }

  private CompletionStage<Delivery> send(
      String kind,
      Function<Letterhead, Addressee> to,
      BiFunction<Letterhead, Wording, Letter> letter) {
    if (transport.isEmpty()) {
      return CompletableFuture.failedStage(new RelayException("mail is off; see usher.mail"));
    }
    var result = new CompletableFuture<Delivery>();
    try {
      thread.execute(() -> {
        try {
          result.complete(deliver(kind, to, letter));
        } catch (RelayException | RuntimeException e) {
          log.warn("mail={} not sent: cause={}", kind, e.getMessage());
          result.completeExceptionally(e);
        }
      });
    } catch (RejectedExecutionException e) {
      result.completeExceptionally(new RelayException(MAX_WAITING + " mails wait for the relay"));
    }
    return result;
  }

  private Delivery deliver(
      String kind,
      Function<Letterhead, Addressee> addressee,
      BiFunction<Letterhead, Wording, Letter> letter)
      throws RelayException {
    var letterhead = house.get();
    var to = addressee.apply(letterhead);
    var mail =
        letter
            .apply(letterhead, letterhead.wordsFor(to.language()))
            .to(to.address(), kind + "." + UUID.randomUUID());
    try (var connection = transport.orElseThrow().open()) {
      var delivery = connection.send(mail);
      if (delivery.verdict() != MailTransport.Verdict.ACCEPTED) {
        log.info("mail={} not accepted: status={}", kind, delivery.status());
      }
      return delivery;
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
