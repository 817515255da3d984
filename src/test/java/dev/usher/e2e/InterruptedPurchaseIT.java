package dev.usher.e2e;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link OutageSeasonIT} plays these purchases again, and kills the node that serves them. */
@OnOneNode
@Tag("more-cases")
class InterruptedPurchaseIT {
  @ParameterizedTest
  @EnumSource
  void aBuyerIsChargedOnceAndToldSo(InterruptedPurchases.Payment payment, EndToEndFixture fixture)
      throws Exception {
    InterruptedPurchases.play(fixture, payment);
  }
}
