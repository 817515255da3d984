package dev.usher.grpc.policy;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import dev.usher.api.policy.v1.Policy;
import dev.usher.app.testing.ApiError;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.ApiScene.Line;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.auth.Role;
import dev.usher.grpc.CallAuthorizer;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.webhook.TestWebhookReceiver;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Makes each request of {@code requests.txt} as every kind of caller, on somebody else's things.
 * The method's policy and the request's line say who must be refused. A refusal must be about
 * access and change nothing, and an answer must hold nothing that its caller may not see. The
 * rightful caller comes last, and so proves that the request was valid.
 */
class AccessMatrixTest {
  /** A thing that one may not see is reported as missing. */
  private static final Set<String> REFUSALS =
      Set.of(
          "SESSION_REQUIRED",
          "ROLE_REQUIRED",
          "ACCOUNT_REQUIRED",
          "EVENT_NOT_ALLOWED",
          "LINK_INVALID",
          "RESOURCE_NOT_FOUND");

  private static final Set<Role> KEY_ROLES =
      EnumSet.complementOf(EnumSet.of(Role.OPERATOR, Role.SITE, Role.READER));
  private static final Pattern EVENT_NAME = Pattern.compile("events/([a-z]+(-[0-9]+)?)");

  /** The id of an event that has sales, and belongs to no request. */
  private static final String ELSEWHERE = "elsewhere";

  private static final int EVENTS_PER_KEY = 100;

  private enum Kind {
    RIGHTFUL,
    SESSION,
    GUEST,
    SITE_BUYER,
    KEY,
    /** Limited to the events of the scenes. */
    KEY_FOR_THE_EVENT,
    KEY_FOR_ANOTHER_EVENT,
    BUYERS_LINK,
    /** Of somebody who has, or had, a ticket of the booking. */
    HOLDERS_LINK,
    ANOTHER_BOOKINGS_LINK
  }

  private record Caller(String name, Kind kind, Set<Role> roles, Metadata headers) {
    static Caller withToken(String name, Kind kind, Set<Role> roles, String token) {
      return new Caller(name, kind, roles, GrpcTestClient.bearer(token));
    }

    static Caller withLink(String name, Kind kind, String token) {
      var headers = GrpcTestClient.header(CallAuthorizer.LINK_HEADER, token);
      return new Caller(name, kind, Set.of(Role.CUSTOMER), headers);
    }

    boolean isKey() {
      return kind.name().startsWith("KEY");
    }

    boolean isLink() {
      return kind.name().endsWith("LINK");
    }
  }

  @AutoClose private static final EdgeFixture edge = new EdgeFixture();
  @AutoClose private static final TestWebhookReceiver receiver = new TestWebhookReceiver();
  private static final List<Caller> strangers = new ArrayList<>();
  private static final Map<Integer, Caller> keysForScenes = new HashMap<>();
  private static int sceneCount;

  private final SoftAssertions softly = new SoftAssertions();

  @BeforeAll
  static void open() {
    ApiScene.prepare(edge);
    var startMail = SeatCommand.newBuilder();
    startMail.getMailBuilder().getStartBuilder();
    List.of(edge.first, edge.second)
        .forEach(group -> SeatGroups.propose(group, "", startMail.build(), EdgeFixture.TIMEOUT));
    var other = new ApiScene(edge).put("$eventId", ELSEWHERE);
    other.fill("$booking $reservation $owed");

    strangers.add(Caller.withToken("anonymous", Kind.SESSION, Set.of(), ""));
    for (var role : Role.values()) {
      var kind = role.isForKeysAlone() ? Kind.KEY : Kind.SESSION;
      strangers.add(new Caller(role.name(), kind, Set.of(role), other.headersOf(role.name())));
    }
    strangers.add(
        new Caller(
            "a site's buyer",
            Kind.SITE_BUYER,
            Set.of(Role.CUSTOMER),
            other.headersOf("siteBuyer")));
    var guest = other.field("anonymous", "CreateGuestSession token", "");
    var asGuest = Caller.withToken("a guest", Kind.GUEST, Set.of(Role.CUSTOMER), guest);
    other.call(asGuest.headers(), "UpdateContact", "name: 'users/me' email: 'guest@example.org'");
    strangers.add(asGuest);
    strangers.add(key("key", Kind.KEY, KEY_ROLES, List.of()));
    strangers.add(key("customer-key", Kind.KEY, Set.of(Role.CUSTOMER), List.of()));
    strangers.add(
        key("key-for-another-event", Kind.KEY_FOR_ANOTHER_EVENT, KEY_ROLES, List.of(ELSEWHERE)));
    strangers.add(
        Caller.withLink(
            "another booking's link",
            Kind.ANOTHER_BOOKINGS_LINK,
            ApiScene.tokenOf(other.get("$link"))));
  }

  private static Caller key(String id, Kind kind, Set<Role> roles, List<String> eventIds) {
    return Caller.withToken(id, kind, roles, edge.accounts.addKey(id, roles, eventIds));
  }

  static Stream<Line> requests() {
    return Line.ALL.stream().filter(line -> !line.isThing());
  }

  @Test
  void everyMethodHasARequest() {
    assertThat(requests().map(Line::subject).distinct())
        .as(
            "Each method needs a name of its own, and a line with a valid request in"
                + " src/test/resources/dev/usher/app/testing/requests.txt")
        .containsExactlyInAnyOrderElementsOf(
            MethodPolicy.all().stream().map(policy -> policy.method().getName()).toList());
  }

  @ParameterizedTest
  @MethodSource("requests")
  @Tag("slow")
  void onlyThoseWhoMayMakeARequestGetThrough(Line line) {
    var trial = new Trial(line);
    var callers = new ArrayList<>(strangers);
    callers.add(trial.limitedKey);
    if (trial.scene.has("$booking")) {
      callers.add(
          Caller.withLink(
              "the buyer's link", Kind.BUYERS_LINK, ApiScene.tokenOf(trial.scene.get("$link"))));
    }
    trial.tryAll(callers);
    trial.proveValid();

    if (!trial.policy.declared().getBookingLink().isEmpty()) {
      var afterTransfers = new Trial(line);
      var links = new ArrayList<>(afterTransfers.sendOnATicket());
      var second = ApiScene.tokenOf(afterTransfers.scene.get("$secondLink"));
      links.add(
          Caller.withLink(
              "the link of the buyer's second booking", Kind.ANOTHER_BOOKINGS_LINK, second));
      afterTransfers.tryAll(links);
    }
    softly.assertAll();
  }

  /** One request in a scene of its own. */
  private final class Trial {
    final MethodPolicy policy;
    final ApiScene scene;
    final Caller limitedKey;
    private final String eventId;
    private final Message request;
    private final List<String> rightful;
    private final List<String> others;

    Trial(Line line) {
      int number = sceneCount++;
      this.policy = ApiScene.policyOf(line.subject());
      this.eventId = eventId(number);
      this.scene =
          new ApiScene(edge)
              .put("$eventId", eventId)
              .put("$elsewhere", "events/" + ELSEWHERE)
              .put("$receiver", receiver.uri());
      this.request = scene.request(policy, line.request());
      this.rightful = List.of(line.caller().split(" -> "));
      this.others = List.of(line.details().split(" "));
      this.limitedKey = keysForScenes.computeIfAbsent(number / EVENTS_PER_KEY, Trial::keyForScenes);
    }

    /** Differs from the ids that a scene gives to its further events. */
    private static String eventId(int scene) {
      return "trial-" + scene;
    }

    private static Caller keyForScenes(int batch) {
      var scenes = IntStream.range(batch * EVENTS_PER_KEY, (batch + 1) * EVENTS_PER_KEY);
      return key(
          "key-for-the-event-" + batch,
          Kind.KEY_FOR_THE_EVENT,
          KEY_ROLES,
          scenes.mapToObj(Trial::eventId).toList());
    }

    /** Sends the booking's second ticket to somebody, who sends it to a friend. */
    List<Caller> sendOnATicket() {
      var former = sendOn(scene.headersOf("owner"), "a former holder");
      return List.of(former, sendOn(former.headers(), "a friend"));
    }

    private Caller sendOn(Metadata holder, String name) {
      var email = scene.fill(name.replace(' ', '-') + "-$n@example.org");
      var ticket = "name: '$booking' seats: '$event/seats/A-2' email: '" + email + "'";
      scene.call(holder, "TransferTicket", ticket);
      scene.call("anonymous", "SendBookingLinks", "email: '" + email + "'");
      scene.get("$ticketCode");
      return Caller.withLink(name, Kind.HOLDERS_LINK, scene.mailedToken(email, "/tickets/"));
    }

    /** Those who may change something do not try, so that the request stays valid. */
    void tryAll(List<Caller> callers) {
      var before = state();
      for (var caller : callers) {
        if (!mayCall(caller)) {
          softly
              .assertThat(errorOf(caller).orElse("no error"))
              .as(caller.name())
              .matches(this::isRefusal, "is a refusal");
        }
      }
      softly.assertThat(state().equals(before)).as("the state is unchanged").isTrue();
      if (policy.declared().getEffect() == Policy.Effect.EFFECT_READ) {
        callers.stream().filter(this::mayCall).forEach(this::errorOf);
      }
    }

    private List<Object> state() {
      return List.of(
          edge.sandboxLedgerBytes(), others.contains("recorded") ? List.of() : edge.tables());
    }

    private boolean isRefusal(String reason) {
      return REFUSALS.contains(reason) || others.contains(reason);
    }

    /** The limited key stands in for staff where it can, so that its answers are checked too. */
    void proveValid() {
      var name = rightful.getFirst();
      var caller =
          isRole(name) && mayCall(limitedKey)
              ? limitedKey
              : new Caller(name, Kind.RIGHTFUL, Set.of(), scene.headersOf(name));
      softly
          .assertThat(errorOf(caller))
          .as("the rightful caller, %s", caller.name())
          .isEqualTo(rightful.stream().skip(1).findFirst());
    }

    private static boolean isRole(String name) {
      return Stream.of(Role.values()).anyMatch(role -> role.name().equals(name));
    }

    private boolean mayCall(Caller caller) {
      boolean isNamed =
          caller.roles().stream()
                  .map(Role::name)
                  .anyMatch(role -> others.contains(role) || rightful.contains(role))
              || (caller.kind() == Kind.BUYERS_LINK && rightful.contains("owner") && takesLinks())
              || (caller.kind() == Kind.HOLDERS_LINK && others.contains("holders"));
      return isAdmitted(caller)
          && (isNamed || others.contains("*"))
          && !(caller.isKey() && others.contains("no-keys"));
    }

    private boolean takesLinks() {
      return !policy.declared().getBookingLink().isEmpty();
    }

    /** By the policy alone, as policy.proto describes it. */
    private boolean isAdmitted(Caller caller) {
      var declared = policy.declared();
      if (ignoresKeys() || (caller.isLink() && !takesLinks())) {
        return policy.roles().isEmpty();
      }
      boolean hasRole =
          policy.roles().isEmpty() || caller.roles().stream().anyMatch(policy.roles()::contains);
      return hasRole
          && switch (caller.kind()) {
            case GUEST -> !declared.getAccountsOnly();
            case SITE_BUYER -> !declared.getAccountsOnly() || declared.getAlsoSiteBuyers();
            case KEY_FOR_THE_EVENT -> isInScope(eventId);
            case KEY_FOR_ANOTHER_EVENT -> isInScope(ELSEWHERE);
            case ANOTHER_BOOKINGS_LINK -> false;
            case RIGHTFUL, SESSION, KEY, BUYERS_LINK, HOLDERS_LINK -> true;
          };
    }

    private boolean ignoresKeys() {
      var session = policy.declared().getSession();
      return session == Policy.Session.SESSION_IGNORED
          || session == Policy.Session.SESSION_IF_VALID;
    }

    private boolean isInScope(String keysEventId) {
      var declared = policy.declared();
      var named =
          EVENT_NAME
              .matcher(request.toString())
              .results()
              .map(each -> each.group(1))
              .collect(Collectors.toSet());
      boolean needsNoEvent =
          declared.getTouchesNoEvent()
              || (policy.roles().isEmpty() && declared.getEffect() == Policy.Effect.EFFECT_READ);
      return named.isEmpty()
          ? needsNoEvent
          : named.equals(Set.of(keysEventId))
              && (needsNoEvent || !declared.getEventField().isEmpty());
    }

    /** Makes the request, and checks that an answer holds nothing that the caller may not see. */
    private Optional<String> errorOf(Caller caller) {
      try {
        var answer = bytesOf(scene.call(caller.headers(), policy, request));
        softly
            .assertThat(hiddenFrom(caller).filter(answer::contains))
            .as("shown to %s", caller.name())
            .isEmpty();
        return Optional.empty();
      } catch (StatusRuntimeException e) {
        var error = ApiError.of(e);
        return Optional.of(
            isRefusal(error.reason()) || rightful.contains(error.reason())
                ? error.reason()
                : error.reason() + ": " + error.message());
      }
    }

    private Stream<String> hiddenFrom(Caller caller) {
      boolean isStaff = caller.roles().stream().anyMatch(Role::isStaff);
      var asked = bytesOf(List.of(request));
      return switch (caller.kind()) {
        case KEY_FOR_THE_EVENT -> ignoresKeys() ? Stream.empty() : Stream.of(ELSEWHERE);
        case KEY_FOR_ANOTHER_EVENT -> ignoresKeys() ? Stream.empty() : Stream.of("play-", "draft-");
        case RIGHTFUL, BUYERS_LINK -> Stream.empty();
        case SESSION, GUEST, SITE_BUYER, KEY, HOLDERS_LINK, ANOTHER_BOOKINGS_LINK ->
            isStaff ? Stream.empty() : scene.secrets().filter(secret -> !asked.contains(secret));
      };
    }
  }

  private static String bytesOf(List<Message> messages) {
    return messages.stream()
        .map(message -> message.toByteString().toString(ISO_8859_1))
        .collect(Collectors.joining());
  }
}
