package dev.usher.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.grpc.booking.SeatWatch;
import dev.usher.grpc.testing.ApiError;
import dev.usher.grpc.testing.ApiScene;
import dev.usher.grpc.testing.ApiScene.Line;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.grpc.testing.GrpcTestClient;
import dev.usher.replica.Proposal;
import dev.usher.replica.ProposalOutcome;
import dev.usher.replica.Replica;
import dev.usher.replica.statemachine.ForwardingReplica;
import dev.usher.replica.statemachine.LocalReplica;
import dev.usher.seats.SeatGroupView;
import dev.usher.seats.SeatGroups;
import dev.usher.seats.proto.SeatCommand;
import dev.usher.seats.state.SeatGroupState;
import dev.usher.webhook.TestWebhookReceiver;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Sends a valid request of every method to a node that is behind, and then sends it again. */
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
          "RecoverAccount", "LINK_INVALID",
          "RevokeApiKey", "RESOURCE_NOT_FOUND",
          "SignUp", "USER_EXISTS");

  @AutoClose private final EdgeFixture edge = new EdgeFixture();
  @AutoClose private final TestWebhookReceiver receiver = new TestWebhookReceiver();

  @Test
  void noneIsRefusedBecauseItsNodeIsBehindOrItsAnswerWasLost() {
    ApiScene.prepare(edge);
    var startMail = SeatCommand.newBuilder();
    startMail.getMailBuilder().getStartBuilder();
    edge.seats
        .all()
        .forEach(group -> SeatGroups.propose(group, "", startMail.build(), EdgeFixture.TIMEOUT));
    var elsewhere = new ApiScene(edge).get("$event");
    var replicas = List.of(new Behind(edge.first), new Behind(edge.second));
    var node = edge.bind(new SeatGroups(List.copyOf(replicas)), SeatWatch.WatchSettings.DEFAULT);
    var refusedBehind = new TreeMap<String, String>();
    var refusedAgain = new TreeMap<String, String>();

    try (var client = new GrpcTestClient(node.address())) {
      for (var line : Line.ALL) {
        if (line.isThing() || line.caller().matches("key|.* -> .*")) {
          continue;
        }
        var scene =
            new ApiScene(edge).put("$elsewhere", elsewhere).put("$receiver", receiver.uri());
        var policy = ApiScene.policyOf(line.subject());
        var request = scene.request(policy, withOwnCard(line.request())).toBuilder();
        var fields = request.getDescriptorForType();
        Map.of("request_id", scene.fill("request-$n"), "allow_stale", true)
            .forEach(
                (name, value) -> {
                  if (fields.findFieldByName(name) != null) {
                    request.setField(fields.findFieldByName(name), value);
                  }
                });
        var headers = scene.headersOf(line.caller());
        scene.connectTo(client);
        replicas.forEach(replica -> replica.isBehind = true);
        for (var refused : List.of(refusedBehind, refusedAgain)) {
          try {
            scene.call(headers, policy, request.build());
          } catch (StatusRuntimeException e) {
            refused.put(line.subject(), ApiError.of(e).reason());
            break;
          }
        }
      }
    }

    assertThat(refusedBehind).isEmpty();
    assertThat(refusedAgain).isEqualTo(REFUSED_AGAIN);
  }

  /** The provider makes another card at each use of a test card's name. A real card has an id. */
  private String withOwnCard(String request) {
    return request.contains("pm_card_visa")
        ? request.replace("pm_card_visa", edge.sandbox.nobodysMethod())
        : request;
  }

  /** A replica that has applied nothing, until a read or a proposal makes it catch up. */
  private static final class Behind implements ForwardingReplica<SeatGroupView> {
    private final Replica<SeatGroupView> origin;
    private final Replica<SeatGroupView> empty;
    private volatile boolean isBehind;

    Behind(Replica<SeatGroupView> origin) {
      this.origin = origin;
      this.empty = new LocalReplica<>(origin.group(), new SeatGroupState());
    }

    @Override
    public Replica<SeatGroupView> origin() {
      return origin;
    }

    @Override
    public CompletionStage<ProposalOutcome> propose(Proposal proposal, Duration timeout) {
      isBehind = false;
      return origin.propose(proposal, timeout);
    }

    @Override
    public <R> CompletionStage<R> read(Function<SeatGroupView, R> query, Duration timeout) {
      isBehind = false;
      return origin.read(query, timeout);
    }

    @Override
    public <R> CompletionStage<R> readStale(Function<SeatGroupView, R> query) {
      return (isBehind ? empty : origin).readStale(query);
    }
  }
}
