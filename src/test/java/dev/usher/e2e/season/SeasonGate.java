package dev.usher.e2e.season;

import static dev.usher.e2e.EndToEndFixture.TIMEOUT;
import static dev.usher.e2e.season.SeasonCalls.CONCURRENT_CALLS;
import static dev.usher.e2e.season.SeasonCalls.after;
import static dev.usher.e2e.season.SeasonCalls.newId;

import dev.usher.api.apikey.v1.ApiKeyServiceGrpc;
import dev.usher.api.apikey.v1.CreateApiKeyRequest;
import dev.usher.api.auth.v1.Role;
import dev.usher.api.gate.v1.GateServiceGrpc;
import dev.usher.api.gate.v1.RecordScansRequest;
import dev.usher.api.gate.v1.Scan;
import dev.usher.api.gate.v1.ScanResult;
import dev.usher.api.gate.v1.ScanTicketRequest;
import dev.usher.cli.client.UsherClient;
import dev.usher.tools.scenario.Parallel;
import java.time.Duration;
import java.util.List;

/** A scanner at one entrance, with a key for one event. */
record SeasonGate(String entrance, String event, UsherClient client) {
  static SeasonGate setUp(UsherClient clerk, String event, String entrance) {
    var request = CreateApiKeyRequest.newBuilder().setRequestId(newId());
    request.getApiKeyBuilder().setDisplayName(entrance).addRoles(Role.ROLE_GATE).addEvents(event);
    // A repeated call would return no secret.
    var key =
        clerk
            .withAttemptTimeout(TIMEOUT)
            .call(ApiKeyServiceGrpc.getCreateApiKeyMethod(), request.build());
    return new SeasonGate(entrance, event, clerk.withToken(key.getSecret()));
  }

  List<ScanResult> scan(List<String> codes) {
    return Parallel.map(
        codes.size(),
        CONCURRENT_CALLS,
        i -> {
          var request =
              ScanTicketRequest.newBuilder().setParent(event).setScan(scanOf(codes.get(i)));
          return client.call(GateServiceGrpc.getScanTicketMethod(), request.build());
        });
  }

  /** Uploads a scan by which the device has let somebody in without a network. */
  ScanResult.Outcome upload(String code) {
    var scan = scanOf(code).setScanTime(after(Duration.ZERO));
    var request = RecordScansRequest.newBuilder().setParent(event).addScans(scan).build();
    return client.call(GateServiceGrpc.getRecordScansMethod(), request).getResults(0).getOutcome();
  }

  private Scan.Builder scanOf(String code) {
    return Scan.newBuilder().setScanId(newId()).setCode(code).setGate(entrance);
  }
}
