package dev.usher.grpc.waitlist;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.waitlist.v1.CreateOfferSessionRequest;
import dev.usher.api.waitlist.v1.LeaveWaitlistByLinkRequest;
import dev.usher.api.waitlist.v1.OpenWaitlistLinkRequest;
import dev.usher.api.waitlist.v1.OpenWaitlistLinkResponse;
import dev.usher.api.waitlist.v1.SendWaitlistLinkRequest;
import dev.usher.api.waitlist.v1.Wish;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.link.LinkSigner;
import dev.usher.auth.link.WaitlistTokens;
import dev.usher.auth.link.WaitlistTokens.Invitation;
import dev.usher.auth.link.WaitlistTokens.OwnedWish;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ExceptionMapper;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.Violations;
import dev.usher.grpc.account.AuthClient;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.account.BuyerRpcHandler;
import dev.usher.grpc.account.LinkMailer;
import dev.usher.grpc.account.UserMapper;
import dev.usher.mail.AccountMails;
import dev.usher.raft.Bytes;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.WishRecord;
import dev.usher.seats.proto.WishTerms;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * The waiting list for people without a session. A link shows and leaves one wish. It gives a
 * session only for the offer of a guest, so the browser's other purchases never change where that
 * offer is mailed.
 */
final class WaitlistLinks {
  private static final int MAX_TOKEN_LENGTH = 4096;

  private final WishCommands commands;
  private final SeatGroups seats;
  private final AuthClient auth;
  private final LinkMailer mailer;
  private final InstantSource clock;

  WaitlistLinks(
      WishCommands commands,
      BookingAccess access,
      AuthClient auth,
      LinkMailer mailer,
      InstantSource clock) {
    this.commands = commands;
    this.seats = access.seats();
    this.auth = auth;
    this.mailer = mailer;
    this.clock = clock;
  }

  /** The fields of a {@link SendWaitlistLinkRequest}, checked. */
  private record Asked(WishOwners.Address address, WishTerms terms) {
    static Asked of(SendWaitlistLinkRequest in) {
      var violations = new Violations();
      var eventId = ResourceNames.parse(in.getParent(), "events", "parent", violations);
      var terms = WishMapper.terms(in.getWish(), violations);
      var language = BuyerRpcHandler.language(in.getLanguage(), violations);
      violations.check();
      return new Asked(
          new WishOwners.Address(BuyerRpcHandler.email(in.getEmail()), language, eventId), terms);
    }

    static Asked of(Invitation invitation) {
      try {
        return of(SendWaitlistLinkRequest.parseFrom(invitation.request().unsafeArray()));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a signed invitation has no request", e);
      }
    }

    String eventId() {
      return address.eventId();
    }

    Invitation invitation(long nowMs) {
      var request =
          SendWaitlistLinkRequest.newBuilder()
              .setParent(ResourceNames.event(eventId()))
              .setWish(WishMapper.asked(terms))
              .setEmail(address.email())
              .setLanguage(address.language());
      return new Invitation(nowMs, Bytes.wrap(request.build().toByteArray()));
    }
  }

  CompletionStage<Empty> send(SendWaitlistLinkRequest in, CallContext call) {
    var asked = Asked.of(in);
    mailer.requireProvedAddresses();
    var to = new AccountMails.Addressee(asked.address().email(), asked.address().language());
    return call.readAsync(
            asked.eventId(),
            view -> view.event(asked.eventId()).filter(SeatGroupView.Event::published))
        .thenApply(found -> found.orElseThrow(() -> ApiErrors.notFound(in.getParent())))
        .thenCompose(
            event ->
                requireJoinable(event, asked.terms())
                    .thenCompose(
                        joinable ->
                            mailer.sendInvitation(
                                to, event, asked.invitation(clock.millis()), call)));
  }

  /** Nobody should fetch a mail only to be refused. */
  private CompletionStage<Void> requireJoinable(SeatGroupView.Event event, WishTerms terms) {
    var spelled = WishCommands.spelledAs(event, terms);
    return seats
        .groupOf(event.eventId())
        .readStale(view -> view.previewWish(event.eventId(), spelled, clock.millis()))
        .thenAccept(
            refusal -> {
              if (refusal.isPresent()) {
                throw ApiErrors.refusal(refusal.get());
              }
            });
  }

  CompletionStage<OpenWaitlistLinkResponse> open(OpenWaitlistLinkRequest in, CallContext call) {
    var token = checked(in.getToken());
    return call.readDirectoryAsync(LinkSigner::of)
        .thenApply(signer -> new WaitlistTokens(signer.orElseThrow(WaitlistLinks::invalid)))
        .thenCompose(
            tokens ->
                tokens
                    .checkInvitation(token, clock.millis())
                    .map(invitation -> join(invitation, tokens, call))
                    .orElseGet(() -> wishOf(token, call))
                    .thenCompose(owned -> describe(owned, tokens, call)));
  }

  private CompletionStage<OpenWaitlistLinkResponse> describe(
      OwnedWish owned, WaitlistTokens tokens, CallContext call) {
    return commands
        .readBack(owned.eventId(), owned.wishId(), call)
        .thenApply(
            wish ->
                OpenWaitlistLinkResponse.newBuilder()
                    .setWish(wish)
                    .setToken(tokens.of(owned))
                    .build());
  }

  private CompletionStage<OwnedWish> join(
      Invitation invitation, WaitlistTokens tokens, CallContext call) {
    var asked = Asked.of(invitation);
    return new WishOwners(seats, call.directory())
        .findOrCreate(asked.address(), tokens, call)
        .thenCompose(
            owner -> {
              Supplier<CompletionStage<Optional<OwnedWish>>> find =
                  () ->
                      call.readAsync(
                          asked.eventId(),
                          view -> answerTo(invitation, view, owner, asked.eventId()));
              return find.get()
                  .thenCompose(
                      found ->
                          found.isPresent()
                              ? CompletableFuture.completedStage(found)
                              : joinOnce(asked, owner, call).thenCompose(joined -> find.get()));
            })
        .thenApply(found -> found.orElseThrow(WaitlistLinks::invalid));
  }

  /** A mail program may open the link at the same time as its reader. */
  private CompletionStage<?> joinOnce(Asked asked, User owner, CallContext call) {
    return commands
        .join(asked.eventId(), asked.terms(), owner.userId(), call)
        .exceptionallyCompose(
            failure ->
                ExceptionMapper.unwrap(failure) instanceof ApiErrors.CallException error
                        && error.reason() == ErrorReason.WISH_EXISTS
                    ? CompletableFuture.completedStage(Wish.getDefaultInstance())
                    : CompletableFuture.failedStage(failure));
  }

  /** The owner's wish, unless it is older than the invitation and over. */
  private static Optional<OwnedWish> answerTo(
      Invitation invitation, SeatGroupView view, User owner, String eventId) {
    return view.waitlist().ofUser(owner.userId()).stream()
        .filter(wish -> wish.getEventId().equals(eventId))
        .filter(
            wish ->
                wish.getCreateTimeMillis() >= invitation.timeMs()
                    || wish.getState() == WishRecord.State.STATE_WAITING
                    || view.hold(eventId, wish.getWishId()).isPresent())
        .findFirst()
        .map(wish -> new OwnedWish(owner, eventId, wish.getWishId()));
  }

  CompletionStage<Empty> leave(LeaveWaitlistByLinkRequest in, CallContext call) {
    return wishOf(checked(in.getToken()), call)
        .thenCompose(
            wish ->
                commands.leave(
                    ResourceNames.wish(wish.eventId(), wish.wishId()),
                    wish.owner().userId(),
                    call));
  }

  CompletionStage<Session> createSession(CreateOfferSessionRequest in, CallContext call) {
    return wishOf(checked(in.getToken()), call)
        .thenCompose(wish -> guestWithOffer(wish, call))
        .thenCompose(
            guest ->
                auth.request(
                    AuthActorMessages.LoggedIn.class,
                    replyTo -> new AuthActorMessages.ResumeGuest(guest, call.timeout(), replyTo),
                    call,
                    UserMapper::newSession));
  }

  private CompletionStage<User> guestWithOffer(OwnedWish wish, CallContext call) {
    if (!wish.owner().guest()) {
      throw ApiErrors.of(
          ErrorReason.ACCOUNT_REQUIRED, "This offer is for an account. Log in to book it.");
    }
    return call.readAsync(wish.eventId(), view -> view.hold(wish.eventId(), wish.wishId()))
        .thenApply(offer -> offer.map(live -> wish.owner()).orElseThrow(WaitlistLinks::invalid));
  }

  private CompletionStage<OwnedWish> wishOf(String token, CallContext call) {
    return call.readDirectoryAsync(
            view ->
                LinkSigner.of(view)
                    .flatMap(signer -> new WaitlistTokens(signer).checkWish(token, view::user)))
        .thenApply(wish -> wish.orElseThrow(WaitlistLinks::invalid));
  }

  private static String checked(String given) {
    var violations = new Violations();
    var token = violations.required("token", given.strip(), MAX_TOKEN_LENGTH);
    violations.check();
    return token;
  }

  static RuntimeException invalid() {
    return ApiErrors.of(
        ErrorReason.LINK_INVALID,
        "This link is incomplete or no longer valid. Join the waiting list again.");
  }
}
