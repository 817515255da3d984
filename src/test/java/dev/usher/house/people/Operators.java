package dev.usher.house.people;

import static dev.usher.house.people.SimulatedHouse.PASSWORD;
import static dev.usher.house.people.SimulatedHouse.idOf;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.FieldMask;
import com.google.protobuf.util.Timestamps;
import dev.usher.api.apikey.v1.ApiKey;
import dev.usher.api.apikey.v1.CreateApiKeyRequest;
import dev.usher.api.apikey.v1.GetCurrentApiKeyRequest;
import dev.usher.api.apikey.v1.ListApiKeysRequest;
import dev.usher.api.apikey.v1.RevokeApiKeyRequest;
import dev.usher.api.apikey.v1.RotateApiKeyRequest;
import dev.usher.api.auth.v1.CreateSessionRequest;
import dev.usher.api.auth.v1.CreateTotpSecretRequest;
import dev.usher.api.auth.v1.CreateUserRequest;
import dev.usher.api.auth.v1.DisableTotpRequest;
import dev.usher.api.auth.v1.EnableTotpRequest;
import dev.usher.api.auth.v1.ListUsersRequest;
import dev.usher.api.auth.v1.ResetPasswordRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.auth.v1.TotpSecret;
import dev.usher.api.auth.v1.UpdateUserRequest;
import dev.usher.api.auth.v1.User;
import dev.usher.api.booking.v1.GetBookingRequest;
import dev.usher.api.booking.v1.RotateTicketKeyRequest;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.ListEventsRequest;
import dev.usher.api.catalog.v1.ListEventsResponse;
import dev.usher.api.counter.v1.ListReservationsRequest;
import dev.usher.api.customer.v1.ImportCustomersRequest;
import dev.usher.api.house.v1.House;
import dev.usher.api.house.v1.UpdateHouseRequest;
import dev.usher.api.ledger.v1.LedgerRecord;
import dev.usher.api.mail.v1.GetMailStatusRequest;
import dev.usher.api.mail.v1.MailStatus;
import dev.usher.api.mail.v1.ReleaseQuarantinedMailRequest;
import dev.usher.api.mail.v1.ResendFailedMailRequest;
import dev.usher.api.mail.v1.SendTestMailRequest;
import dev.usher.api.payment.v1.CheckPaymentSetupRequest;
import dev.usher.api.webhook.v1.CreateWebhookEndpointRequest;
import dev.usher.api.webhook.v1.DeleteWebhookEndpointRequest;
import dev.usher.api.webhook.v1.ListWebhookEndpointsRequest;
import dev.usher.api.webhook.v1.ListWebhookEndpointsResponse;
import dev.usher.api.webhook.v1.ResumeWebhookEndpointRequest;
import dev.usher.api.webhook.v1.RotateWebhookSecretRequest;
import dev.usher.api.webhook.v1.SendTestWebhookRequest;
import dev.usher.api.webhook.v1.UpdateWebhookEndpointRequest;
import dev.usher.api.webhook.v1.WebhookEndpoint;
import dev.usher.house.model.Expect;
import dev.usher.house.world.SimulatedCluster;
import dev.usher.house.world.SimulatedReceiver;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The operator: accounts of staff, keys, and the house's own systems. */
final class Operators {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final SimulatedHouse house;
  private final ApiCaller operator;
  private final List<WebhookEndpoint> endpoints = new ArrayList<>();
  private final Set<String> lostWebhookIds = new HashSet<>();
  private final List<String> secrets = new ArrayList<>(List.of(PASSWORD));

  Operators(SimulatedHouse house) {
    this.house = house;
    this.operator =
        house.account(
            "operator", SimulatedCluster.OPERATOR_EMAIL, () -> SimulatedCluster.OPERATOR_PASSWORD);
  }

  ApiCaller caller() {
    return operator;
  }

  void setUp() {
    var settings =
        House.newBuilder()
            .setDisplayName("The Playhouse")
            .setBankAccount("IBAN 1")
            .setGiftLimit("1000 EUR")
            .setDonationPurpose("The roof")
            .setNewsletterWording(NewsletterReaders.WORDING)
            .setShopUri("https://tickets.example.org");
    operator.call(
        UpdateHouseRequest.newBuilder()
            .setHouse(settings)
            .setUpdateMask(
                FieldMask.newBuilder()
                    .addPaths("display_name")
                    .addPaths("shop_uri")
                    .addPaths("newsletter_wording")
                    .addPaths("gift_limit")
                    .addPaths("donation_purpose")
                    .addPaths("bank_account")));
    endpoints.add(addEndpoint("all", List.of()));
    endpoints.add(addEndpoint("money", List.of("sale", "refund_made")));
  }

  private WebhookEndpoint addEndpoint(String path, List<String> types) {
    WebhookEndpoint endpoint =
        operator.call(
            CreateWebhookEndpointRequest.newBuilder()
                .setWebhookEndpoint(
                    WebhookEndpoint.newBuilder()
                        .setUri(SimulatedReceiver.URL + path)
                        .addAllTypes(types)));
    keepSecret(endpoint.getSecret());
    return endpoint;
  }

  void keepSecret(String secret) {
    if (!secret.isEmpty()) {
      secrets.add(secret);
    }
  }

  private User createStaff(String name, Role role) {
    return operator.call(
        CreateUserRequest.newBuilder()
            .setUser(
                User.newBuilder()
                    .setEmail(name + "@example.org")
                    .setDisplayName(name)
                    .addRoles(role))
            .setPassword(PASSWORD));
  }

  ApiCaller hire(String name, Role role) {
    return house.account(name, createStaff(name, role).getEmail(), () -> PASSWORD);
  }

  /** Their rights end with their account. */
  void hireAndDismiss() {
    var name = "temp" + house.nextNumber();
    var user = createStaff(name, Role.ROLE_BOX_OFFICE);
    var temp = house.account(name, user.getEmail(), () -> PASSWORD);
    var list = ListReservationsRequest.newBuilder().setParent(house.anyShow().name());
    temp.call(list);
    if (house.chance(50)) {
      useSecondFactor(temp, user);
    }
    if (house.chance(50)) {
      operator.call(
          UpdateUserRequest.newBuilder()
              .setUser(user.toBuilder().setDisabled(true))
              .setUpdateMask(FieldMask.newBuilder().addPaths("disabled")));
    } else {
      operator.call(ResetPasswordRequest.newBuilder().setName(user.getName()));
    }
    temp.expectRefusal(list);
    operator.call(ListUsersRequest.newBuilder().setRole(Role.ROLE_BOX_OFFICE));
  }

  private void useSecondFactor(ApiCaller staff, User user) {
    TotpSecret secret = staff.call(CreateTotpSecretRequest.newBuilder());
    staff.call(
        EnableTotpRequest.newBuilder()
            .setPassword(PASSWORD)
            .setSecret(secret.getSecret())
            .setTotpCode(oneTimeCode(secret.getSecret())));
    new ApiCaller(house, staff.name)
        .expectRefusal(
            CreateSessionRequest.newBuilder().setEmail(user.getEmail()).setPassword(PASSWORD));
    operator.call(DisableTotpRequest.newBuilder().setName(user.getName()));
  }

  /** RFC 6238. */
  private String oneTimeCode(String secret) {
    var key = com.google.common.io.BaseEncoding.base32().omitPadding().decode(secret);
    var step = ByteBuffer.allocate(Long.BYTES).putLong(house.loop.millis() / 30_000).array();
    try {
      var mac = Mac.getInstance("HmacSHA1");
      mac.init(new SecretKeySpec(key, "HmacSHA1"));
      var hash = mac.doFinal(step);
      return "%06d"
          .formatted((ByteBuffer.wrap(hash).getInt(hash[19] & 15) & Integer.MAX_VALUE) % 1_000_000);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns the secret of a key for the company's own site. */
  String admitSite() {
    ApiKey key =
        operator.call(
            CreateApiKeyRequest.newBuilder()
                .setApiKey(ApiKey.newBuilder().setDisplayName("Website").addRoles(Role.ROLE_SITE)));
    keepSecret(key.getSecret());
    return key.getSecret();
  }

  /** A key that is limited to one show sees no other, and nothing once it is revoked. */
  void lendAKey() {
    var show = house.anyShow().name();
    ApiKey key =
        operator.call(
            CreateApiKeyRequest.newBuilder()
                .setApiKey(
                    ApiKey.newBuilder()
                        .setDisplayName("Partner " + house.nextNumber())
                        .addRoles(Role.ROLE_BOX_OFFICE)
                        .addEvents(show)));
    ApiKey rotated = operator.call(RotateApiKeyRequest.newBuilder().setName(key.getName()));
    keepSecret(key.getSecret());
    keepSecret(rotated.getSecret());
    var partner = new ApiCaller(house, "partner");
    partner.setToken(rotated.getSecret());
    if (partner.hasToken()) {
      partner.call(GetCurrentApiKeyRequest.newBuilder());
    }
    partner
        .<ListEventsResponse>attempt(ListEventsRequest.newBuilder())
        .filter(any -> partner.hasToken())
        .ifPresent(list ->
            Expect.equal(
                list.getEventsList().stream().map(Event::getName).toList(),
                List.of(show),
                "what %s lists",
                key.getName()));
    house
        .any(house.model.bookings().stream().filter(booking -> !booking.show().name().equals(show)))
        .ifPresent(booking ->
            partner.expectRefusal(GetBookingRequest.newBuilder().setName(booking.name())));
    operator.call(RevokeApiKeyRequest.newBuilder().setName(key.getName()));
    partner.expectRefusal(ListReservationsRequest.newBuilder().setParent(show));
  }

  void tendIntegrations() {
    var endpoint = house.loop.anyOf(endpoints);
    operator.call(
        UpdateWebhookEndpointRequest.newBuilder()
            .setWebhookEndpoint(
                WebhookEndpoint.newBuilder()
                    .setName(endpoint.getName())
                    .setUri(endpoint.getUri())
                    .addAllTypes(endpoint.getTypesList())
                    .setDisplayName("CRM")));
    keepSecret(
        operator
            .<WebhookEndpoint>call(
                RotateWebhookSecretRequest.newBuilder().setName(endpoint.getName()))
            .getSecret());
    operator.call(ResumeWebhookEndpointRequest.newBuilder().setName(endpoint.getName()));
    var trial = addEndpoint("trial", List.of("sale"));
    operator.call(SendTestWebhookRequest.newBuilder().setName(trial.getName()));
    operator.call(DeleteWebhookEndpointRequest.newBuilder().setName(trial.getName()));
  }

  /** Codes that people already have must go on admitting. */
  void maintain() {
    operator.call(RotateTicketKeyRequest.newBuilder());
    operator.call(ResendFailedMailRequest.newBuilder());
    operator.call(SendTestMailRequest.newBuilder().setEmail("operator@example.org"));
    operator.call(
        ImportCustomersRequest.newBuilder()
            .addEmails("imported" + house.nextNumber() + "@example.org"));
    operator.call(CheckPaymentSetupRequest.newBuilder().setAmount(SimulatedHouse.euros(100)));
  }

  /** Whether no mail and no webhook waits. */
  boolean isAllSent() {
    MailStatus mail = operator.call(GetMailStatusRequest.newBuilder());
    if (mail.getGroupsList().stream().anyMatch(group -> group.getQuarantinedCount() > 0)) {
      // Here no mail is to blame for a crash.
      operator.call(ReleaseQuarantinedMailRequest.newBuilder());
    }
    ListWebhookEndpointsResponse hooks = operator.call(ListWebhookEndpointsRequest.newBuilder());
    return mail.getGroupsList().stream()
            .allMatch(group ->
                group.getBacklogCount() + group.getNoticeCount() + group.getWaitingCount() == 0)
        && hooks.getWebhookEndpointsList().stream()
            .flatMap(endpoint -> endpoint.getGroupsList().stream())
            .allMatch(group -> group.getBacklogCount() == 0);
  }

  /** G23: every record of an endpoint's types, at least once, in order and under one id. */
  void compareWebhooks(List<LedgerRecord> ledger) {
    for (var endpoint : endpoints) {
      var ids = new LinkedHashMap<String, String>();
      for (var message : house.cluster.receiver().received()) {
        if (message.uri().equals(endpoint.getUri())) {
          var record = recordOf(message);
          Expect.that(
              !lostWebhookIds.contains(message.id()), "%s has the id of a lost webhook", record);
          Expect.equal(
              message.id(),
              ids.computeIfAbsent(record, any -> message.id()),
              "the webhook id of %s",
              record);
        }
      }
      var expected =
          ledger.stream()
              .filter(record ->
                  endpoint.getTypesCount() == 0
                      || endpoint.getTypesList().contains(record.getType()))
              .map(Operators::recordOf);
      Expect.equal(
          byGroup(ids.keySet().stream()),
          byGroup(expected),
          "what %s has received",
          endpoint.getUri());
    }
  }

  /** The receiver forgets the records that a restore has lost. Their ids must not come again. */
  void forgetWebhooksBeyond(List<LedgerRecord> restored, long lossMs) {
    var kept =
        restored.stream()
            .filter(record -> Timestamps.toMillis(record.getCreateTime()) <= lossMs)
            .map(Operators::recordOf)
            .collect(Collectors.toSet());
    var received = house.cluster.receiver().received();
    var lost =
        received.stream()
            .filter(
                message -> endpoints.stream().anyMatch(each -> each.getUri().equals(message.uri())))
            .filter(message -> !kept.contains(recordOf(message)))
            .toList();
    lost.forEach(message -> lostWebhookIds.add(message.id()));
    received.removeAll(lost);
  }

  private static String recordOf(LedgerRecord record) {
    return idOf(record.getGroup()) + "/" + record.getNumber();
  }

  private static String recordOf(SimulatedReceiver.Received message) {
    var data = parse(message.body()).path("data");
    return data.path("group").asText() + "/" + data.path("number").asLong();
  }

  private static Map<String, List<String>> byGroup(Stream<String> records) {
    return records.collect(
        Collectors.groupingBy(
            record -> record.substring(0, record.indexOf('/')),
            TreeMap::new,
            Collectors.mapping(SimulatedHouse::idOf, Collectors.toList())));
  }

  private static JsonNode parse(String body) {
    try {
      return MAPPER.readTree(body);
    } catch (JsonProcessingException e) {
      throw new AssertionError("a webhook is not JSON: " + body, e);
    }
  }

  /** G23: no secret is in a listing, an audit record or a node's log. */
  void searchForSecrets() {
    var text =
        String.join(
            "\n",
            operator.call(ListApiKeysRequest.newBuilder()).toString(),
            operator.call(ListWebhookEndpointsRequest.newBuilder()).toString(),
            house.cluster.auditRecords().toString(),
            house.story.logs());
    secrets.forEach(secret ->
        Expect.that(
            !text.contains(secret),
            "the secret %s is in a listing, an audit record or a log",
            secret));
  }
}
