package dev.usher.app.site;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.site.v1.CreateSiteSessionRequest;
import dev.usher.api.site.v1.EraseSiteBuyerRequest;
import dev.usher.api.site.v1.SiteServiceGrpc;
import dev.usher.app.account.AuthClient;
import dev.usher.app.account.BuyerRpcHandler;
import dev.usher.app.account.UserMapper;
import dev.usher.app.customer.CustomerErasure;
import dev.usher.auth.AuthActorMessages;
import dev.usher.directory.AccountDirectoryLimits;
import dev.usher.directory.proto.CreateSiteSession;
import dev.usher.directory.proto.SiteUser;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RpcRegistry;

/** Gives a site the tokens of its own users, and erases those users. */
public record SiteBuyerRpcHandler(AuthClient auth, CustomerErasure erasure) {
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
    return UserMapper.newSession(
        auth.request(
            AuthActorMessages.LoggedIn.class,
            replyTo ->
                new AuthActorMessages.OpenSiteSession(buyer.build(), call.timeout(), replyTo),
            call));
  }

  private Empty erase(EraseSiteBuyerRequest in, CallContext call) {
    var id = siteUser(in.getSiteUserId(), call);
    // As the buyer, the site reaches no other record at the same address.
    call.readDirectory(view -> view.siteBuyer(id))
        .ifPresent(buyer -> erasure.eraseCaller(call.asBuyer(buyer)));
    return Empty.getDefaultInstance();
  }
}
