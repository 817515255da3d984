package dev.usher.grpc;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.api.catalog.v1.CatalogServiceGrpc;
import dev.usher.api.catalog.v1.Event;
import dev.usher.api.catalog.v1.GetEventRequest;
import dev.usher.auth.audit.AuditLog;
import dev.usher.auth.audit.AuditLogs;
import dev.usher.directory.proto.DirectoryCommand;
import dev.usher.raft.Bytes;
import dev.usher.seats.proto.SeatCommand;
import io.grpc.MethodDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.grpc.javadsl.MetadataBuilder;
import org.apache.pekko.stream.javadsl.Source;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RpcRegistryTest {
  private static final MethodDescriptor<GetEventRequest, Event> GET =
      CatalogServiceGrpc.getGetEventMethod();
  private static final Event EVENT = Event.getDefaultInstance();

  @AutoClose("shutdownTestKit")
  private static final ActorTestKit KIT = ActorTestKit.create();

  @AutoClose private final AuditLogs audit;
  private final RpcRegistry rpcs;

  RpcRegistryTest(@TempDir Path directory) throws IOException {
    audit =
        AuditLogs.open(
            directory, new AuditLog.Limits(1 << 20, Duration.ZERO), InstantSource.system());
    rpcs =
        new RpcRegistry(
            TestCalls.authorizer(KIT.system(), audit, (call, token, name) -> completedFuture(call)),
            new StreamLifetime(new DrainControl(), new LeaderWatch(List.of())));
  }

  @Test
  void aMethodWithoutAHandlerIsNamed() {
    rpcs.unary(GET, (in, call) -> EVENT);

    assertThatThrownBy(rpcs::requireComplete)
        .hasMessageContaining("/ListEvents,")
        .hasMessageNotContaining("/GetEvent,");
  }

  @Test
  void aSecondHandlerIsRefused() {
    rpcs.requiring(call -> {}).unary(GET, (in, call) -> EVENT);

    assertThatThrownBy(() -> rpcs.unary(GET, (in, call) -> EVENT))
        .hasMessageEndingWith("/GetEvent has two handlers");
  }

  @Test
  void aStreamCannotServeAUnaryMethod() {
    assertThatThrownBy(() -> rpcs.stream(GET, (in, call) -> Source.empty()))
        .hasMessageEndingWith("/GetEvent is unary");
  }

  @Test
  void aViolationThatTheHandlerNeverChecksFailsTheCall() {
    rpcs.unary(
        GET,
        (in, call) -> {
          call.fields().required("name", in.getName(), 10);
          return EVENT;
        });

    assertThatThrownBy(this::getEvent).hasRootCauseMessage("name: is required");
  }

  @Test
  void aCallWithAViolationNeitherReadsNorProposes() {
    var call = newCall();
    var group = call.seats().groupOf("hamlet");
    var publish = SeatCommand.newBuilder();
    publish.getPublishEventBuilder().setEventId("hamlet");
    call.fields().required("name", "", 10);

    List<ThrowingCallable> uses =
        List.of(
            () -> call.read("hamlet", view -> 1),
            () -> call.readAll(view -> List.of(1), Integer::compare),
            () -> call.readDirectory(view -> 1),
            () -> call.propose("", publish.build()),
            () -> call.propose(group, "", publish.build()),
            () -> call.propose("", Bytes.EMPTY, DirectoryCommand.getDefaultInstance()),
            () -> call.withRequest(GetEventRequest.getDefaultInstance()));

    assertThat(uses).allSatisfy(use -> assertThatThrownBy(use).hasMessage("name: is required"));
  }

  @Test
  void aPartOfACallHasItsOwnViolationsAndRequestId() {
    var call = newCall();
    var id = call.requestId();
    var part = call.withRequest(GetEventRequest.getDefaultInstance());
    part.fields().required("name", "", 10);

    assertThat(call.fields().isEmpty()).isTrue();
    assertThat(call.requestId()).isEqualTo(id).isNotEqualTo(part.requestId());
  }

  private CallContext newCall() {
    var seen = new CompletableFuture<CallContext>();
    rpcs.unary(
        GET,
        (in, call) -> {
          seen.complete(call);
          return EVENT;
        });
    getEvent();
    return seen.join();
  }

  private void getEvent() {
    rpcs.call(
            GET.getFullMethodName(), GetEventRequest.getDefaultInstance(), MetadataBuilder.empty())
        .toCompletableFuture()
        .join();
  }
}
