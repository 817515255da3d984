package dev.usher.grpc.integration;

import static dev.usher.grpc.testing.TestAuthActor.OPERATOR;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import dev.usher.api.apikey.v1.ApiKey;
import dev.usher.api.apikey.v1.CreateApiKeyRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.cli.TestCli;
import dev.usher.grpc.EdgeServer;
import dev.usher.grpc.policy.MethodPolicy;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.grpc.testing.GrpcTestClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Iterator;
import java.util.List;

/**
 * Two client ports over one state: staff call that with test accounts, keys that with real ones.
 */
final class IntegrationFixture implements AutoCloseable {
  final EdgeFixture edge;
  final EdgeServer keyPort;
  private final GrpcTestClient keyClient;

  IntegrationFixture(EdgeFixture edge) {
    this.edge = edge;
    this.keyPort = edge.bindWithAccounts(InstantSource.system());
    this.keyClient = new GrpcTestClient(keyPort.address());
  }

  static CreateApiKeyRequest.Builder newKey(Role role, String... events) {
    return CreateApiKeyRequest.newBuilder()
        .setApiKey(
            ApiKey.newBuilder().setDisplayName("Key").addRoles(role).addAllEvents(List.of(events)));
  }

  ApiKey create(CreateApiKeyRequest.Builder request) {
    return call(OPERATOR, request, ApiKey.getDefaultInstance());
  }

  <A extends Message> A call(String token, Message.Builder request, A response) {
    return client(token).call(method(request), request.build(), response, token);
  }

  /** Returns the stream after its first message. */
  Iterator<Empty> open(String token, Message.Builder request) {
    var method = MethodPolicy.ofRequest(request.build(), true).name();
    var stream = client(token).stream(method, request.build(), Empty.getDefaultInstance(), token);
    stream.next();
    return stream;
  }

  /** The reason of the call's error. */
  String refusal(String token, Message.Builder request) {
    return client(token).callExpectingError(method(request), request.build(), token).reason();
  }

  private GrpcTestClient client(String token) {
    return token.startsWith("usk_") ? keyClient : edge.client;
  }

  private static String method(Message.Builder request) {
    return MethodPolicy.ofRequest(request.build(), false).name();
  }

  /** The command line of an operator. */
  TestCli cli(Path home) throws IOException {
    Files.writeString(home.resolve("session.json"), "{\"token\": \"" + OPERATOR + "\"}");
    return new TestCli(home)
        .withEnvironment("USHER_NODES", "127.0.0.1:" + edge.server.address().getPort());
  }

  @Override
  public void close() {
    keyClient.close();
    edge.close();
  }
}
