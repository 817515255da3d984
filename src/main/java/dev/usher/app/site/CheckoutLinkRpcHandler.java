package dev.usher.app.site;

import com.google.protobuf.util.Timestamps;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.site.v1.CheckoutLink;
import dev.usher.api.site.v1.CreateCheckoutLinkRequest;
import dev.usher.api.site.v1.OpenCheckoutLinkRequest;
import dev.usher.api.site.v1.SiteServiceGrpc;
import dev.usher.app.account.AuthClient;
import dev.usher.app.account.UserMapper;
import dev.usher.app.counter.NewInvoice;
import dev.usher.app.payment.ReturnAddresses;
import dev.usher.auth.AuthActorMessages;
import dev.usher.auth.AuthActorMessages.LoggedIn;
import dev.usher.auth.AuthActorMessages.Secret;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.CheckoutTerms;
import dev.usher.error.ViolationCode;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.ResourceNames;
import dev.usher.grpc.ResourceNames.EventResource;
import dev.usher.grpc.RpcRegistry;
import java.util.List;

/** Hands a site's buyer over to the shop's checkout, by a link that works once. */
public record CheckoutLinkRpcHandler(AuthClient auth, ReturnAddresses returnAddresses) {
  private static final int MAX_TOKEN_LENGTH = 512;

  public void register(RpcRegistry rpcs) {
    rpcs.unary(SiteServiceGrpc.getCreateCheckoutLinkMethod(), this::create);
    rpcs.unary(SiteServiceGrpc.getOpenCheckoutLinkMethod(), this::open);
  }

  private CheckoutLink create(CreateCheckoutLinkRequest in, CallContext call) {
    var id = SiteBuyerRpcHandler.siteUser(in.getSiteUserId(), call);
    var holds = parseHolds(in.getHoldsList(), call);
    if (in.getReturnUri().isEmpty()) {
      call.fields().add("return_uri", "is required", ViolationCode.REQUIRED);
    }
    var terms =
        CheckoutTerms.newBuilder()
            .addAllHolds(in.getHoldsList())
            .setBuyerOrderNumber(
                NewInvoice.parseOrderNumber("buyer_order_number", in.getBuyerOrderNumber(), call))
            .setWithoutMail(in.getWithoutMail())
            .setReturnUri(returnAddresses.parse(in.getReturnUri(), call))
            .build();
    var buyerId = call.readDirectory(view -> view.siteBuyer(id)).map(User::userId).orElse("");
    for (int i = 0; i < holds.size(); i++) {
      var hold = holds.get(i);
      if (call.read(hold.eventId(), view -> view.hold(hold.eventId(), hold.id()))
          .filter(live -> !buyerId.isEmpty() && live.getUserId().equals(buyerId))
          .isEmpty()) {
        throw ApiErrors.notFound(in.getHolds(i));
      }
    }
    var shopUrl = returnAddresses.shopUrl(call);
    var link =
        auth.request(
            LoggedIn.class,
            replyTo ->
                new AuthActorMessages.CreateCheckoutLink(buyerId, terms, call.timeout(), replyTo),
            call);
    return CheckoutLink.newBuilder()
        .setLink(shopUrl + "/checkout#" + link.token().value())
        .setExpireTime(Timestamps.fromMillis(link.session().expireTimeMs()))
        .build();
  }

  /** The holds must fit into one order. */
  private static List<EventResource> parseHolds(List<String> names, CallContext call) {
    var fields = call.fields();
    if (names.isEmpty() || names.size() > AccountDirectoryLimits.MAX_CHECKOUT_HOLDS) {
      fields.add("holds", "must have 1 to " + AccountDirectoryLimits.MAX_CHECKOUT_HOLDS + " holds");
    }
    call.check();
    var holds =
        names.stream()
            .map(name -> ResourceNames.parseEventResource(name, "holds", "holds", fields))
            .toList();
    call.check();
    if (holds.stream().map(EventResource::eventId).distinct().count() < holds.size()) {
      fields.add("holds", "must have at most one hold for each event");
    }
    return holds;
  }

  private Session open(OpenCheckoutLinkRequest in, CallContext call) {
    var link = new Secret(call.fields().required("token", in.getToken().strip(), MAX_TOKEN_LENGTH));
    call.check();
    return UserMapper.newSession(
        auth.request(
            LoggedIn.class,
            replyTo -> new AuthActorMessages.OpenCheckoutLink(link, call.timeout(), replyTo),
            call));
  }
}
