package dev.usher.grpc.setup;

import static dev.usher.environment.Waiting.await;

import dev.usher.api.cluster.v1.CheckSetupResponse;
import dev.usher.api.cluster.v1.ClusterServiceGrpc;
import dev.usher.api.cluster.v1.SetupFinding;
import dev.usher.directory.proto.HouseRecord;
import dev.usher.environment.Environment;
import dev.usher.grpc.CallContext;
import dev.usher.grpc.RpcRegistry;
import dev.usher.replica.cluster.ClusterControl;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** Serves CheckSetup. */
public final class SetupRpcHandler {
  /** Tries the servers that this node's settings name: its address, the provider and the relay. */
  @FunctionalInterface
  public interface Probes {
    /**
     * @param shopUri of the house's settings; it is only compared, and never called
     */
    CompletionStage<List<SetupFinding>> run(String shopUri);
  }

  private final ClusterControl cluster;
  private final Probes probes;
  private final Environment environment;

  public SetupRpcHandler(ClusterControl cluster, Probes probes, Environment environment) {
    this.cluster = cluster;
    this.probes = probes;
    this.environment = environment;
  }

  public void register(RpcRegistry rpcs) {
    rpcs.unary(ClusterServiceGrpc.getCheckSetupMethod(), (in, call) -> check(call));
  }

  private CheckSetupResponse check(CallContext call) {
    var house = call.readDirectory(view -> view.house().current());
    var probed = probes.run(house.getShopUri());
    long startMs = environment.monotonicMillis();
    var nodes = await(cluster.status());
    var ofNodes = NodeFindings.of(nodes, environment.monotonicMillis() - startMs);
    var findings = new ArrayList<>(List.of(seller(house), texts(house)));
    findings.addAll(ofNodes);
    findings.addAll(await(probed));
    findings.sort(Comparator.comparing(finding -> Diagnosis.valueOf(finding.getCode())));
    return CheckSetupResponse.newBuilder().addAllFindings(findings).build();
  }

  private static SetupFinding seller(HouseRecord house) {
    var missing =
        missing(
            Map.of(
                "legal name",
                house.getLegalName(),
                "address",
                house.getPostalAddress(),
                "email",
                house.getContactEmail()));
    return missing.isEmpty()
        ? Diagnosis.SELLER_OK.of(house.getLegalName())
        : Diagnosis.SELLER_INCOMPLETE.of(missing);
  }

  private static SetupFinding texts(HouseRecord house) {
    var missing =
        missing(
            Map.of(
                "terms",
                house.getTerms(),
                "privacy policy",
                house.getPrivacyPolicy(),
                "legal notice",
                house.getLegalNotice(),
                "accessibility statement",
                house.getAccessibilityStatement()));
    return missing.isEmpty() ? Diagnosis.TEXTS_OK.of() : Diagnosis.TEXTS_INCOMPLETE.of(missing);
  }

  private static List<String> missing(Map<String, String> fields) {
    return fields.entrySet().stream()
        .filter(field -> field.getValue().isBlank())
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
