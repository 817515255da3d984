package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.usher.payment.PaymentProvider.Authorized;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compacting a ledger keeps its state. */
class LedgerCompactionTest {
  @TempDir Path dir;

  private static void shorten(Path dir, long nowMs) throws Exception {
    LedgerFile.RecoveredLedger.open(dir, List.of(), 1, nowMs).file().close();
  }

  @Test
  void theCompactedLedgerHasTheSamePaymentsAndRefunds() throws Exception {
    String summary;
    String list;
    String id;
    String method;
    try (var fixture = SandboxFixture.open(dir)) {
      method = fixture.method();
      id = ((Authorized) fixture.authorize("b1", 1, method)).paymentId();
      await(fixture.provider.capture(id, "b1"));
      await(fixture.provider.refund(id, "b1", 100, 1));
      fixture.authorized("b2");
      summary = fixture.get("/usher/summary").body();
      list = fixture.get("/v1/payment_intents").body();
    }
    long before = Files.size(dir.resolve("ledger.jsonl"));
    shorten(dir, System.currentTimeMillis() + Duration.ofHours(25).toMillis());

    assertThat(Files.size(dir.resolve("ledger.jsonl"))).isLessThan(before);
    try (var fixture = SandboxFixture.open(dir)) {
      assertThat(fixture.get("/usher/summary").body()).isEqualTo(summary);
      assertThat(fixture.get("/v1/payment_intents").body()).isEqualTo(list);
      assertThat(fixture.payment(id).refundedMinor()).isEqualTo(100);
      assertThat(SandboxFixture.found(fixture.provider.findByBooking("b2"))).hasSize(1);
    }
  }

  @Test
  void unexpiredKeysHaveTheSameResponses() throws Exception {
    String id;
    String method;
    try (var fixture = SandboxFixture.open(dir)) {
      method = fixture.method();
      id = ((Authorized) fixture.authorize("b1", 1, method)).paymentId();
      await(fixture.provider.voidAuthorization(id, "b1"));
    }
    shorten(dir, System.currentTimeMillis());

    try (var fixture = SandboxFixture.open(dir)) {
      assertThat(fixture.authorize("b1", 1, method)).isEqualTo(new Authorized(id));
      assertThat(fixture.payment(id).state())
          .isEqualTo(dev.usher.payment.PaymentProvider.PaymentState.VOIDED);
    }
  }

  @Test
  void aRunningLedgerStaysShortAndLockedAndLosesNothing() throws Exception {
    var opened = LedgerFile.RecoveredLedger.open(dir, List.of(), 4_000, 0);
    try (var ledger = new SandboxLedger(opened.state(), opened.file(), () -> 0)) {
      for (int i = 0; i < 200; i++) {
        var customer = new LedgerObject.Customer("cus_" + i % 5, i, Map.of(), null);
        ledger.write((state, now) -> PostRequestHandler.Decision.accept(customer));
        assertThat(
                ledger.<Long>read(state -> state.customer(customer.id()).orElseThrow().createdMs()))
            .isEqualTo(i);
      }
      assertThat(Files.size(dir.resolve("ledger.jsonl"))).isLessThan(4_500);
      assertThatThrownBy(() -> shorten(dir, 0)).hasMessageContaining("another payment sandbox");
    }

    var reopened = LedgerFile.RecoveredLedger.open(dir, List.of(), 4_000, 0);
    reopened.file().close();
    for (int i = 195; i < 200; i++) {
      assertThat(reopened.state().customer("cus_" + i % 5).orElseThrow().createdMs()).isEqualTo(i);
    }
  }

  @Test
  void aShortLedgerIsLeftAlone() throws Exception {
    try (var fixture = SandboxFixture.open(dir)) {
      fixture.authorized("b1");
    }
    byte[] before = Files.readAllBytes(dir.resolve("ledger.jsonl"));
    LedgerFile.RecoveredLedger.open(
            dir, List.of(), LedgerFile.RecoveredLedger.COMPACTION_THRESHOLD_BYTES, 0)
        .file()
        .close();

    assertThat(Files.readAllBytes(dir.resolve("ledger.jsonl"))).isEqualTo(before);
  }
}
