package dev.usher.grpc.waitlist;

import dev.usher.api.waitlist.v1.WaitlistServiceGrpc;
import dev.usher.grpc.RpcRegistry;
import dev.usher.grpc.account.AuthClient;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.account.LinkMailer;
import java.time.InstantSource;

/** WaitlistService: see {@link WishCommands}, {@link WishLists} and {@link WaitlistLinks}. */
public final class WaitlistGrpcService {
  private WaitlistGrpcService() {}

  public static void register(
      RpcRegistry rpcs,
      BookingAccess access,
      AuthClient auth,
      LinkMailer mailer,
      InstantSource clock) {
    var commands = new WishCommands(access, mailer, clock);
    var lists = new WishLists(clock);
    var links = new WaitlistLinks(commands, access, auth, mailer, clock);
    rpcs.unaryAsync(WaitlistServiceGrpc.getJoinWaitlistMethod(), commands::join);
    rpcs.unaryAsync(WaitlistServiceGrpc.getListWishesMethod(), lists::own);
    rpcs.unaryAsync(
        WaitlistServiceGrpc.getLeaveWaitlistMethod(),
        (in, call) -> commands.leave(in.getName(), call.userId(), call));
    rpcs.unaryAsync(WaitlistServiceGrpc.getListWaitlistMethod(), lists::ofEvent);
    rpcs.unaryAsync(
        WaitlistServiceGrpc.getRemoveWishMethod(),
        (in, call) -> commands.leave(in.getName(), "", call));
    rpcs.unaryAsync(WaitlistServiceGrpc.getSendWaitlistLinkMethod(), links::send);
    rpcs.unaryAsync(WaitlistServiceGrpc.getOpenWaitlistLinkMethod(), links::open);
    rpcs.unaryAsync(WaitlistServiceGrpc.getLeaveWaitlistByLinkMethod(), links::leave);
    rpcs.unaryAsync(WaitlistServiceGrpc.getCreateOfferSessionMethod(), links::createSession);
  }
}
