package dev.usher.grpc.account;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.SendBookingLinksRequest;
import dev.usher.api.auth.v1.SendPasswordLinkRequest;
import dev.usher.auth.CredentialFormat;
import dev.usher.auth.Role;
import dev.usher.auth.link.LinkSigner;
import dev.usher.auth.link.LinkSigner.Purpose;
import dev.usher.auth.link.LinkSigners;
import dev.usher.directory.AccountDirectoryClient;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.Violations;
import dev.usher.grpc.limit.GuestLimiter;
import dev.usher.mail.AccountMails;
import dev.usher.replica.ClusterVersion;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.UserBookingsQuery;
import dev.usher.seats.holder.TicketHolders;
import dev.usher.seats.proto.BookingRecord;
import dev.usher.text.EmailAddresses;
import dev.usher.ticket.BookingNumber;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Mails links: to confirm an address, reset a password and open bookings. A call is answered before
 * its address is looked up, so neither the answer nor its time says whether the address is known.
 */
public final class LinkMailer {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int MAX_LOOKUPS = 256;

  /** A read blocks its group, so the guests of an address are looked up in parts. */
  private static final int USERS_PER_READ = 200;

  private static final int MAX_GUESTS = 10_000;
  private static final int MAX_BOOKINGS_PER_USER = 500;

  /** Latecomers look for their tickets after the start. */
  private static final Duration AFTER_START = Duration.ofHours(12);

  private static final Comparator<Upcoming> SOONEST_FIRST =
      Comparator.<Upcoming>comparingLong(found -> found.event().startTimeMs())
          .thenComparing(Upcoming::bookingId);
  private static final CompletionStage<Empty> ACCEPTED =
      CompletableFuture.completedStage(Empty.getDefaultInstance());
  private static final Logger log = LoggerFactory.getLogger(LinkMailer.class);

  private record Upcoming(User user, SeatGroupView.Event event, String bookingId) {}

  private final AccountMails mails;
  private final AccountDirectoryClient directory;
  private final SeatGroups seats;
  private final LinkSigners signers;
  private final GuestLimiter limits;
  private final Clock clock;
  private final Semaphore lookups = new Semaphore(MAX_LOOKUPS);

  /**
   * @param clock in the zone of venues that have none of their own
   */
  public LinkMailer(
      AccountMails mails,
      AccountDirectoryClient directory,
      SeatGroups seats,
      LinkSigners signers,
      GuestLimiter limits,
      Clock clock) {
    this.mails = mails;
    this.directory = directory;
    this.seats = seats;
    this.signers = signers;
    this.limits = limits;
    this.clock = clock;
  }

  /** Whether links can be mailed, and guests can therefore buy. */
  public boolean isAvailable() {
    return mails.isOn() && directory.replica().clusterVersion() >= ClusterVersion.V5;
  }

  public void requireAvailable() {
    if (!mails.isOn()) {
      throw ApiErrors.of(
          ErrorReason.MAIL_UNAVAILABLE,
          "This shop sends no mail, so it has no guests and no mailed links. Use an account.");
    }
    if (!isAvailable()) {
      throw ApiErrors.of(
          ErrorReason.NOT_READY, "Some nodes run an older version; upgrade them first.");
    }
  }

  public CompletionStage<Empty> sendConfirmation(CallContext call) {
    var user = call.user().orElseThrow();
    return user.emailConfirmed()
        ? ACCEPTED
        : start("confirm", user.email(), signer -> confirm(signer, user));
  }

  /** Sends the link if that is possible now. The user can ask for it later. */
  void offerConfirmation(User user) {
    try {
      var unused = start("confirm", user.email(), signer -> confirm(signer, user));
    } catch (ApiErrors.CallException refused) {
      log.debug("mail=confirm not sent: reason={}", refused.reason());
    }
  }

  private CompletionStage<?> confirm(LinkSigner signer, User user) {
    var purpose = Purpose.CONFIRM_EMAIL;
    var unused =
        mails.confirmAddress(
            addressee(user, ""),
            signer.accountLink(purpose, user, clock.millis()),
            purpose.lifetime());
    return ACCEPTED;
  }

  public CompletionStage<Empty> sendPasswordLink(SendPasswordLinkRequest in) {
    var language = language(in.getLanguage());
    var email = BuyerRpcHandler.email(in.getEmail());
    var purpose = Purpose.RESET_PASSWORD;
    return start(
        "reset",
        email,
        signer ->
            directory
                .read(
                    view ->
                        CredentialFormat.account(view, in.getEmail()).filter(LinkMailer::mayReset),
                    TIMEOUT)
                .thenAccept(
                    found ->
                        found.ifPresent(
                            user ->
                                mails.resetPassword(
                                    addressee(user, language),
                                    signer.accountLink(purpose, user, clock.millis()),
                                    purpose.lifetime()))));
  }

  /** An operator may have made up the address of a staff account, and a stranger may own it. */
  private static boolean mayReset(User user) {
    return !user.account().getDisabled()
        && (user.emailConfirmed() || user.roles().equals(Set.of(Role.CUSTOMER.name())));
  }

  public CompletionStage<Empty> sendBookingLinks(SendBookingLinksRequest in) {
    var language = language(in.getLanguage());
    var email = BuyerRpcHandler.email(in.getEmail());
    return start(
        "find",
        email,
        signer ->
            directory
                .read(
                    view ->
                        Stream.concat(
                                CredentialFormat.account(view, in.getEmail())
                                    .filter(user -> !user.account().getDisabled())
                                    .stream(),
                                view.guestsByEmail(email).limit(MAX_GUESTS))
                            .toList(),
                    TIMEOUT)
                .thenCompose(this::upcoming)
                .thenAccept(
                    found -> {
                      if (!found.isEmpty()) {
                        var unused =
                            mails.findMyTickets(
                                addressee(found.getFirst().user(), language),
                                found.stream().map(one -> describe(one, signer)).toList());
                      }
                    }));
  }

  private CompletionStage<List<Upcoming>> upcoming(List<User> users) {
    long fromMs = clock.millis() - AFTER_START.toMillis();
    CompletionStage<List<Upcoming>> all = CompletableFuture.completedStage(List.of());
    for (int i = 0; i < users.size(); i += USERS_PER_READ) {
      var part = users.subList(i, Math.min(users.size(), i + USERS_PER_READ));
      all =
          all.thenCompose(
              before ->
                  seats
                      .readAll(
                          view ->
                              part.stream().flatMap(user -> upcoming(view, user, fromMs)).toList(),
                          SOONEST_FIRST,
                          TIMEOUT)
                      .thenApply(
                          found ->
                              Stream.concat(before.stream(), found.stream())
                                  .sorted(SOONEST_FIRST)
                                  .limit(AccountMails.MAX_BOOKINGS)
                                  .toList()));
    }
    return all;
  }

  private static Stream<Upcoming> upcoming(SeatGroupView view, User user, long fromMs) {
    var userId = user.userId();
    return Stream.concat(
            view.bookingsOf(UserBookingsQuery.newest(userId, MAX_BOOKINGS_PER_USER)).stream(),
            view.bookingsSentTo(userId).stream()
                .filter(booking -> !TicketHolders.seatsOf(booking, userId).isEmpty()))
        .filter(
            booking ->
                booking.getState() == BookingRecord.State.STATE_CONFIRMED
                    || booking.getState() == BookingRecord.State.STATE_COMMITTED)
        .flatMap(
            booking ->
                view
                    .event(booking.getEventId())
                    .filter(event -> event.startTimeMs() >= fromMs)
                    .map(event -> new Upcoming(user, event, booking.getBookingId()))
                    .stream());
  }

  private AccountMails.FoundBooking describe(Upcoming found, LinkSigner signer) {
    var event = found.event();
    return new AccountMails.FoundBooking(
        event.displayName(),
        Instant.ofEpochMilli(event.startTimeMs()).atZone(event.zone(clock.getZone())),
        event.venueDisplayName(),
        BookingNumber.of(event.eventId(), found.bookingId()),
        signer.bookingLink(found.user(), event.eventId(), found.bookingId()).pathAndFragment());
  }

  /** Checks the limits, and starts the work without waiting for it. */
  private CompletionStage<Empty> start(
      String kind, String email, Function<LinkSigner, CompletionStage<?>> work) {
    requireAvailable();
    limits
        .countRecipient(kind, email)
        .ifPresent(
            refusal -> {
              throw ApiErrors.rateLimited(refusal);
            });
    if (!lookups.tryAcquire()) {
      throw ApiErrors.overloaded();
    }
    signers
        .get(TIMEOUT)
        .thenCompose(
            signer ->
                work.apply(signer.orElseThrow(() -> new IllegalStateException("no link secret"))))
        .whenComplete(
            (done, failure) -> {
              lookups.release();
              if (failure != null) {
                log.warn("mail={} not prepared: cause={}", kind, failure.toString());
              }
            });
    return ACCEPTED;
  }

  private static AccountMails.Addressee addressee(User user, String language) {
    // Releases stored addresses with brackets and invisible characters, which no relay takes.
    return new AccountMails.Addressee(
        EmailAddresses.find(user.email()).orElse(user.email()),
        language.isEmpty() ? user.language() : language);
  }

  private static String language(String typed) {
    var violations = new Violations();
    var language = BuyerRpcHandler.language(typed, violations);
    violations.check();
    return language;
  }
}
