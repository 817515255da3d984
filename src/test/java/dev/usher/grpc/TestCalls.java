package dev.usher.grpc;

import dev.usher.grpc.limit.ClientAddress;
import java.time.Duration;

/** For tests that call a handler without a server. */
public final class TestCalls {
  private TestCalls() {}

  /** Always has a minute left. */
  public static CallContext anonymous() {
    var deadline = new CallContext.CallDeadline(Duration.ofMinutes(1).toNanos(), () -> 0);
    return CallContext.anonymous(ClientAddress.UNKNOWN, deadline);
  }
}
