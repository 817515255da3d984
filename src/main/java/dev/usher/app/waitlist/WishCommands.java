package dev.usher.app.waitlist;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Empty;
import dev.usher.api.waitlist.v1.JoinWaitlistRequest;
import dev.usher.api.waitlist.v1.Wish;
import dev.usher.app.account.BookingAccess;
import dev.usher.app.account.LinkMailer;
import dev.usher.booking.ResourceIds;
import dev.usher.booking.TurnCheck;
import dev.usher.error.ErrorReason;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.ResourceNames;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.proto.JoinWaitlist;
import dev.usher.seats.proto.LeaveWaitlist;
import dev.usher.seats.proto.PassOffer;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.proto.WishTerms;
import dev.usher.text.Names;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Joins and leaves a waiting list, for the owner of a session or of a link. */
final class WishCommands {
  private final LinkMailer mailer;
  private final InstantSource clock;
  private final TurnCheck turns;

  WishCommands(BookingAccess access, LinkMailer mailer, InstantSource clock) {
    this.mailer = mailer;
    this.clock = clock;
    this.turns = new TurnCheck(access.seats(), access.directory());
  }

  Wish join(JoinWaitlistRequest in, CallContext call) {
    var eventId = ResourceNames.parse(in.getParent(), "events", "parent", call.fields());
    var terms = WishMapper.terms(in.getWish(), call.fields());
    call.checkWithRequestId();
    requireReachable(call);
    return join(eventId, terms, call.userId(), call);
  }

  /** For a user whose address is proved. */
  Wish join(String eventId, WishTerms terms, String userId, CallContext call) {
    var requestId = call.requestId();
    var key = RequestIds.idempotencyKey(userId, "JoinWaitlist", requestId);
    var join =
        JoinWaitlist.newBuilder()
            .setEventId(eventId)
            .setWishId(ResourceIds.wishId(userId, requestId))
            .setUserId(userId);
    var found =
        call.read(
            eventId,
            view -> view.event(eventId).filter(event -> event.published() || call.canSeeDrafts()));
    var event = found.orElseThrow(() -> ApiErrors.notFound(ResourceNames.event(eventId)));
    var command = join.setTerms(spelledAs(event, terms)).build();
    var outcome = await(turns.joinWaitlist(key, command, call.timeout()));
    ApiErrors.requireApplied(outcome, call.seats().groupOf(eventId).leader());
    return readBack(eventId, join.getWishId(), call);
  }

  /** The log compares names exactly. */
  static WishTerms spelledAs(SeatGroupView.Event event, WishTerms terms) {
    var categories = event.prices().stream().map(SeatGroupView.Price::category).toList();
    var category = Names.spelledAs(terms.getCategory(), categories);
    if (!category.isEmpty() && !categories.contains(category)) {
      throw ApiErrors.invalidField(
          ErrorReason.FIELD_INVALID,
          "wish.category",
          "must be empty or one of: "
              + categories.stream().limit(10).collect(Collectors.joining(", ")));
    }
    return terms.toBuilder().setCategory(category).build();
  }

  /** An offer comes by mail, and keeps seats from others for hours. */
  private void requireReachable(CallContext call) {
    if (!mailer.isAvailable()) {
      throw ApiErrors.of(
          ErrorReason.MAIL_UNAVAILABLE, "This shop sends no mail, so it has no waiting lists.");
    }
    if (!call.user().orElseThrow().emailConfirmed() && !call.isSiteBuyer()) {
      throw ApiErrors.of(
          ErrorReason.EMAIL_UNCONFIRMED, "Confirm your email address to join a waiting list.");
    }
  }

  /** Not found if the request is repeated after the wish was removed. */
  Wish readBack(String eventId, String wishId, CallContext call) {
    Function<SeatGroupView, Optional<Wish>> query =
        view ->
            view.waitlist()
                .find(eventId, wishId)
                .map(wish -> WishMapper.wish(view, wish, clock.millis()));
    var wish = ApiErrors.readBack(() -> call.read(eventId, query));
    return wish.orElseThrow(() -> ApiErrors.notFound(ResourceNames.wish(eventId, wishId)));
  }

  /** Gives the hold of a wish's offer to a user, unless that user has it. */
  static void passOffer(String eventId, String wishId, String userId, CallContext call) {
    if (call.read(eventId, view -> view.hold(eventId, wishId))
        .filter(hold -> hold.getUserId().equals(userId))
        .isEmpty()) {
      var pass = PassOffer.newBuilder().setEventId(eventId).setWishId(wishId).setUserId(userId);
      call.propose("", SeatCommand.newBuilder().setPassOffer(pass).build());
    }
  }

  /**
   * @param ownerId empty for staff
   */
  Empty leave(String wishName, String ownerId, CallContext call) {
    var name = ResourceNames.parseEventResource(wishName, "wishes", "name", call.fields());
    var requestId = call.requestId();
    call.check();
    var leave =
        LeaveWaitlist.newBuilder()
            .setEventId(name.eventId())
            .setWishId(name.id())
            .setUserId(ownerId);
    var command = SeatCommand.newBuilder().setLeaveWaitlist(leave).build();
    var key =
        RequestIds.idempotencyKey(
            ownerId.isEmpty() ? call.userId() : ownerId, "LeaveWaitlist", requestId);
    call.propose(key, command);
    return Empty.getDefaultInstance();
  }
}
