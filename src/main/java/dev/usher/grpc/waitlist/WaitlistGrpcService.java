package dev.usher.grpc.waitlist;

import com.google.protobuf.Empty;
import dev.usher.api.auth.v1.Session;
import dev.usher.api.waitlist.v1.CreateOfferSessionRequest;
import dev.usher.api.waitlist.v1.JoinWaitlistRequest;
import dev.usher.api.waitlist.v1.LeaveWaitlistByLinkRequest;
import dev.usher.api.waitlist.v1.LeaveWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWaitlistRequest;
import dev.usher.api.waitlist.v1.ListWaitlistResponse;
import dev.usher.api.waitlist.v1.ListWishesRequest;
import dev.usher.api.waitlist.v1.ListWishesResponse;
import dev.usher.api.waitlist.v1.OpenWaitlistLinkRequest;
import dev.usher.api.waitlist.v1.OpenWaitlistLinkResponse;
import dev.usher.api.waitlist.v1.RemoveWishRequest;
import dev.usher.api.waitlist.v1.SendWaitlistLinkRequest;
import dev.usher.api.waitlist.v1.WaitlistServicePowerApi;
import dev.usher.api.waitlist.v1.Wish;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.grpc.RequestIds;
import dev.usher.grpc.account.AuthClient;
import dev.usher.grpc.account.BookingAccess;
import dev.usher.grpc.account.LinkMailer;
import java.time.InstantSource;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.grpc.javadsl.Metadata;

/** WaitlistService: see {@link WishCommands}, {@link WishLists} and {@link WaitlistLinks}. */
public final class WaitlistGrpcService implements WaitlistServicePowerApi {
  private final CallAuthorizer authorizer;
  private final WishCommands commands;
  private final WishLists lists;
  private final WaitlistLinks links;

  public WaitlistGrpcService(
      CallAuthorizer authorizer,
      BookingAccess access,
      AuthClient auth,
      LinkMailer mailer,
      RequestIds requestIds,
      InstantSource clock) {
    this.authorizer = authorizer;
    this.commands = new WishCommands(access, mailer, requestIds, clock);
    this.lists = new WishLists(access.seats(), access.directory(), clock);
    this.links = new WaitlistLinks(commands, access, auth, mailer, clock);
  }

  @Override
  public CompletionStage<Wish> joinWaitlist(JoinWaitlistRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> commands.join(in, call));
  }

  @Override
  public CompletionStage<ListWishesResponse> listWishes(ListWishesRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> lists.own(in, call));
  }

  @Override
  public CompletionStage<Empty> leaveWaitlist(LeaveWaitlistRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> commands.leave(in.getName(), in.getRequestId(), call.userId(), call));
  }

  @Override
  public CompletionStage<ListWaitlistResponse> listWaitlist(
      ListWaitlistRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> lists.ofEvent(in, call));
  }

  @Override
  public CompletionStage<Empty> removeWish(RemoveWishRequest in, Metadata metadata) {
    return authorizer.unary(
        in, metadata, call -> commands.leave(in.getName(), in.getRequestId(), "", call));
  }

  @Override
  public CompletionStage<Empty> sendWaitlistLink(SendWaitlistLinkRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> links.send(in, call));
  }

  @Override
  public CompletionStage<OpenWaitlistLinkResponse> openWaitlistLink(
      OpenWaitlistLinkRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> links.open(in, call));
  }

  @Override
  public CompletionStage<Empty> leaveWaitlistByLink(
      LeaveWaitlistByLinkRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> links.leave(in, call));
  }

  @Override
  public CompletionStage<Session> createOfferSession(
      CreateOfferSessionRequest in, Metadata metadata) {
    return authorizer.unary(in, metadata, call -> links.createSession(in, call));
  }
}
