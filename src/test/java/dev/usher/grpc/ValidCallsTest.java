package dev.usher.grpc;

import static dev.usher.app.testing.GrpcTestClient.header;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.app.testing.ApiError;
import dev.usher.app.testing.ApiScene;
import dev.usher.app.testing.ApiScene.Line;
import dev.usher.app.testing.EdgeFixture;
import dev.usher.app.testing.GrpcTestClient;
import dev.usher.directory.AccountDirectoryView;
import dev.usher.directory.state.AccountDirectoryState;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.webhook.TestWebhookReceiver;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends a valid request of every method to a node whose groups are all behind, and then sends it
 * again.
 */
@Tag("slow")
public class ValidCallsTest {
  /**
   * The first call makes these refusals true. It has no {@code request_id}, or it ends the caller's
   * session.
   */
  public static final Map<String, String> REFUSED_AGAIN =
      Map.of(
          "DeleteRoom", "RESOURCE_NOT_FOUND",
          "DeleteSeries", "RESOURCE_NOT_FOUND",
          "DeleteSession", "SESSION_EXPIRED",
          "EraseCustomer", "RESOURCE_NOT_FOUND",
          "EraseUser", "SESSION_EXPIRED",
          "OpenCheckoutLink", "LINK_INVALID",
          "RecoverAccount", "LINK_INVALID",
          "RevokeApiKey", "RESOURCE_NOT_FOUND",
          "SignUp", "USER_EXISTS");

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();
  private final Map<String, String> refusedBehind = new TreeMap<>();
  private final Map<String, String> refusedAgain = new TreeMap<>();
  private final Replica<AccountDirectoryView> earlierDirectory;
  private final String elsewhere;
  @AutoClose private final GrpcTestClient node;

  /** The earlier directory has the house and the secret of its links, but nothing of a scene. */
  ValidCallsTest() {
    ApiScene.prepare(edge);
    edge.startMailQueues();
    var first = new ApiScene(edge);
    elsewhere = first.get("$event");
    first.get("$link");
    earlierDirectory = edge.system.copy(new AccountDirectoryState());
    node = new GrpcTestClient(edge.bind().address());
  }

  @Test
  void noneIsRefusedBecauseItsNodeIsBehindOrItsAnswerWasLost() {
    for (var line : Line.ALL) {
      if (!line.isThing() && !line.caller().matches("key|.* -> .*")) {
        sendTwice(line, scene -> scene.headersOf(line.caller()));
      }
    }

    assertThat(refusedBehind).isEmpty();
    assertThat(refusedAgain).isEqualTo(REFUSED_AGAIN);
  }

  /** The check of a session makes the directory catch up, but a link has no session. */
  @Test
  void noneIsRefusedWithALinkInPlaceOfTheSession() {
    var lines =
        Line.ALL.stream()
            .filter(line -> !line.isThing() && line.caller().equals("owner"))
            .filter(
                line -> !ApiScene.policyOf(line.subject()).declared().getBookingLink().isEmpty())
            .filter(line -> line.request().matches(".*\"\\$(booking|order)\".*"))
            .toList();
    for (var line : lines) {
      sendTwice(line, scene -> header(CallAuthorizer.LINK_HEADER, ApiScene.tokenOf(linkOf(scene))));
    }

    assertThat(lines).hasSizeGreaterThan(10);
    assertThat(refusedBehind).isEmpty();
    assertThat(refusedAgain).isEmpty();
  }

  private static String linkOf(ApiScene scene) {
    return scene.has("$order")
        ? scene.field("owner", "GetOrder link", "name: '$order'")
        : scene.get("$link");
  }

  private void sendTwice(Line line, Function<ApiScene, Metadata> caller) {
    var scene = new ApiScene(edge).put("$elsewhere", elsewhere).put("$receiver", receiver.uri());
    var policy = ApiScene.policyOf(line.subject());
    var request = scene.request(policy, withOwnCard(line.request())).toBuilder();
    var fields = request.getDescriptorForType();
    Map.of("request_id", scene.fill("request-$n"), "allow_stale", true)
        .forEach((name, value) -> {
          if (fields.findFieldByName(name) != null) {
            request.setField(fields.findFieldByName(name), value);
          }
        });
    var headers = caller.apply(scene);
    scene.connectTo(node);
    edge.system.fallBehind(earlierDirectory);
    for (var group : List.of(edge.first, edge.second)) {
      group.fallBehind(new LocalReplica<>(group.group(), new SeatGroupState()));
    }
    for (var refused : List.of(refusedBehind, refusedAgain)) {
      try {
        scene.call(headers, policy, request.build());
      } catch (StatusRuntimeException e) {
        refused.put(line.subject(), ApiError.of(e).reason());
        break;
      }
    }
    edge.groups().forEach(LocalReplica::catchUp);
  }

  /** The provider makes another card at each use of a test card's name. A real card has an id. */
  private String withOwnCard(String request) {
    return request.contains("pm_card_visa")
        ? request.replace("pm_card_visa", edge.sandbox.nobodysMethod())
        : request;
  }
}
