package dev.usher.grpc.order;

import com.google.protobuf.Message;
import dev.usher.api.order.v1.Voucher;
import dev.usher.grpc.testing.ApiScene;
import dev.usher.grpc.testing.EdgeFixture;
import dev.usher.replica.ClusterVersion;
import java.time.Duration;
import java.util.List;

/** An {@link ApiScene} with typed answers. A ticket costs 12.50. */
final class StaffScene implements AutoCloseable {
  final EdgeFixture edge;
  final ApiScene things;

  StaffScene() {
    this(ClusterVersion.NEWEST);
  }

  StaffScene(int clusterVersion) {
    edge = new EdgeFixture(clusterVersion);
    ApiScene.prepare(edge);
    things = new ApiScene(edge);
  }

  <A extends Message> A call(Class<A> type, String caller, String method, String request) {
    return things.call(type, caller, method, request);
  }

  /** Makes a thing for later requests out of a field of the clerk's answer. */
  void keep(String thing, String path, String request) {
    things.put(thing, things.field("clerk", path, request));
  }

  String refusal(String caller, String method, String request) {
    var policy = ApiScene.policyOf(method);
    return edge.client
        .callExpectingError(
            policy.name(), things.request(policy, request), things.headersOf(caller))
        .reason();
  }

  Voucher voucher(String code) {
    return call(Voucher.class, "anonymous", "CheckVoucher", "code: '" + code + "'");
  }

  void upgradeTo(int version) {
    List.of(edge.system, edge.first, edge.second).forEach(log -> log.raiseClusterVersion(version));
  }

  void advanceTime(Duration step) {
    List.of(edge.system, edge.first, edge.second).forEach(log -> log.advanceTime(step));
    edge.accounts.logInAgain();
  }

  @Override
  public void close() {
    edge.close();
  }
}
