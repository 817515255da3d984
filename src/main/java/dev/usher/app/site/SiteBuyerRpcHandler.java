package dev.usher.app.site;

import static dev.usher.environment.Waiting.await;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.site.v1.CreateSiteSessionRequest;
import dev.usher.api.site.v1.EraseSiteBuyerRequest;
import dev.usher.api.site.v1.SiteServiceGrpc;
import dev.usher.app.account.AuthClient;
import dev.usher.app.account.BuyerRpcHandler;
import dev.usher.app.account.LinkMailer;
import dev.usher.app.account.NamedBuyer;
import dev.usher.app.account.UserMapper;
import dev.usher.app.customer.CustomerErasure;
import dev.usher.auth.AuthActorMessages;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.AccountDirectoryView.User;
import dev.usher.directory.proto.CreateSiteSession;
import dev.usher.directory.proto.SiteUser;
import dev.usher.grpc.ApiErrors;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RpcRegistry;
import dev.usher.seats.purchase.PurchaseReader;

/** Gives a site the tokens of its own users, and erases those users. */
public record SiteBuyerRpcHandler(AuthClient auth, CustomerErasure erasure, LinkMailer links) {
  public void register(RpcRegistry rpcs) {
    rpcs.unary(SiteServiceGrpc.getCreateSiteSessionMethod(), this::createSession);
    rpcs.unary(SiteServiceGrpc.getEraseSiteBuyerMethod(), this::erase);
  }

  /** Reads the field {@code site_user_id} of a call that a site makes. */
  static SiteUser siteUser(String id, CallContext call) {
    return SiteUser.newBuilder()
        .setSiteId(call.siteId())
        .setSiteUserId(
            call.fields().required("site_user_id", id, AccountDirectoryLimits.MAX_ID_LENGTH))
        .build();
  }

  private Session createSession(CreateSiteSessionRequest in, CallContext call) {
    var name =
        call.fields()
            .optionalName("display_name", in.getDisplayName(), BuyerRpcHandler.MAX_NAME_LENGTH);
    var buyer =
        CreateSiteSession.newBuilder()
            .setSiteUser(siteUser(in.getSiteUserId(), call))
            .setDisplayName(name)
            .setLanguage(BuyerRpcHandler.language(in.getLanguage(), call.fields()));
    call.check();
    buyer.setEmail(BuyerRpcHandler.email(in.getEmail()));
    // The check of the key has brought this replica up to date.
    var before =
        await(call.directory().replica().readStale(view -> view.siteBuyer(buyer.getSiteUser())));
    var session =
        auth.request(
            AuthActorMessages.LoggedIn.class,
            replyTo ->
                new AuthActorMessages.OpenSiteSession(buyer.build(), call.timeout(), replyTo),
            call);
    before
        .filter(user -> linkVersion(user) != linkVersion(session.user()))
        .ifPresent(user -> ApiErrors.followUp(() -> mailNewLinks(user.userId(), call)));
    return UserMapper.newSession(session);
  }

  private static long linkVersion(User user) {
    return user.account().getLinkVersion();
  }

  /** A new address has ended all links. The site replaces those that it has delivered itself. */
  private void mailNewLinks(String userId, CallContext call) {
    var bookings = NamedBuyer.newestBookings(userId, call);
    var purchases = await(PurchaseReader.read(bookings, call.seats(), call.timeout()));
    var mailed = bookings.stream().filter(each -> !purchases.of(each).isWithoutMail()).toList();
    links.offerNewLinks(mailed, call);
  }

  private Empty erase(EraseSiteBuyerRequest in, CallContext call) {
    var id = siteUser(in.getSiteUserId(), call);
    // As the buyer, the site reaches no other record at the same address.
    call.readDirectory(view -> view.siteBuyer(id))
        .ifPresent(buyer -> erasure.eraseCaller(call.asBuyer(buyer)));
    return Empty.getDefaultInstance();
  }
}
