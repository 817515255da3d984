package dev.usher.tools.scenario;

import dev.usher.api.apikey.v1.ApiKeyServiceGrpc;
import dev.usher.api.apikey.v1.CreateApiKeyRequest;
import dev.usher.api.apikey.v1.RevokeApiKeyRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.booking.v1.Booking;
import dev.usher.api.site.v1.BookPaidHoldRequest;
import dev.usher.api.site.v1.CreateSiteSessionRequest;
import dev.usher.api.site.v1.SiteServiceGrpc;
import dev.usher.cli.client.UsherClient;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/**
 * A user of a company's own site. A purchase is two calls: the buyer's hold, and the site's booking
 * of that hold.
 *
 * @param site calls with the site's key
 */
public record SiteShopper(UsherClient site, String siteUserId, Buyer buyer) implements Shopper {
  /** A site with a new API key, which closing it revokes. */
  public record Site(UsherClient operator, String keyName, UsherClient client)
      implements AutoCloseable {
    public static Site create(UsherClient operator) {
      var request = CreateApiKeyRequest.newBuilder().setRequestId(UUID.randomUUID().toString());
      request.getApiKeyBuilder().setDisplayName("Benchmark").addRoles(Role.ROLE_SITE);
      var key = operator.call(ApiKeyServiceGrpc.getCreateApiKeyMethod(), request.build());
      return new Site(operator, key.getName(), operator.withToken(key.getSecret()));
    }

    /** Creates users, whose tokens last an hour. */
    public List<SiteShopper> shoppers(int count) {
      return IntStream.range(0, count).mapToObj(this::shopper).toList();
    }

    private SiteShopper shopper(int number) {
      var id = "user-" + number;
      // Usher sends no mail to this domain.
      var email = id + "@load.invalid";
      var request = CreateSiteSessionRequest.newBuilder().setSiteUserId(id).setEmail(email);
      var session = client.call(SiteServiceGrpc.getCreateSiteSessionMethod(), request.build());
      var buyer = new Buyer(email, client.withToken(session.getToken()), "");
      return new SiteShopper(client, id, buyer).startingAt(number);
    }

    @Override
    public void close() {
      operator.call(
          ApiKeyServiceGrpc.getRevokeApiKeyMethod(),
          RevokeApiKeyRequest.newBuilder().setName(keyName).build());
    }
  }

  @Override
  public Booking book(String event, String seat) {
    var hold = buyer.hold(event, seat);
    var payment = UUID.randomUUID().toString();
    return site.call(
        SiteServiceGrpc.getBookPaidHoldMethod(),
        BookPaidHoldRequest.newBuilder()
            .setHold(hold.getName())
            .setSiteUserId(siteUserId)
            .setPaymentReference(payment)
            .setAmount(hold.getTotal())
            .setBuyerOrderNumber(payment.substring(0, 13))
            .build());
  }

  @Override
  public SiteShopper startingAt(int node) {
    return new SiteShopper(site.startingAt(node), siteUserId, buyer.startingAt(node));
  }
}
