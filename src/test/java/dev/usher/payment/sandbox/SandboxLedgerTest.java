package dev.usher.payment.sandbox;

import static dev.usher.payment.sandbox.SandboxFixture.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.payment.sandbox.LedgerObject.StoredPaymentMethod;
import dev.usher.payment.sandbox.PostRequestHandler.Decision;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The ledger with a disk whose writes the test completes. */
class SandboxLedgerTest {
  private final HeldJournal disk = new HeldJournal();
  private final SandboxLedger ledger =
      new SandboxLedger(new LedgerState(), disk, () -> 1_000).start();

  /** Writes block until the test completes {@link #works}. */
  private static final class HeldJournal implements SandboxLedger.LedgerStorage {
    final CountDownLatch reached = new CountDownLatch(1);
    final CompletableFuture<Boolean> works = new CompletableFuture<>();
    final List<List<SandboxLedger.LedgerEntry>> batches = new ArrayList<>();

    @Override
    public void append(List<SandboxLedger.LedgerEntry> batch) throws IOException {
      reached.countDown();
      if (!await(works)) {
        throw new IOException("no space left on device");
      }
      batches.add(batch);
    }

    @Override
    public void close() {}
  }

  @AfterEach
  void close() throws IOException {
    disk.works.complete(true);
    ledger.close();
  }

  private CompletionStage<SandboxLedger.WriteResult> put(String key, String id) {
    var method =
        new StoredPaymentMethod(
            id, 1_000, "visa", "4242", 12, 2099, TestCards.CardOutcome.APPROVED, null, false);
    return ledger.write(
        new SandboxLedger.WriteRequest(key, "print", (state, now) -> Decision.accept(method)));
  }

  private static String code(SandboxLedger.WriteResult answer) {
    var error = answer.entry().error();
    return error == null ? "" : error.code();
  }

  @Test
  void nothingIsAnsweredOrReadBeforeItIsOnDisk() throws InterruptedException {
    var written = put("k", "pm_1");
    disk.reached.await();
    var read = ledger.read(state -> state.method("pm_1").isPresent());

    assertThat(written.toCompletableFuture()).isNotDone();
    assertThat(read.toCompletableFuture()).isNotDone();
    disk.works.complete(true);
    assertThat(code(await(written))).isEmpty();
    assertThat(await(read)).isTrue();
  }

  @Test
  void theKeyOfAPendingRequestIsInUse() throws InterruptedException {
    var first = put("k", "pm_1");
    disk.reached.await();

    assertThat(code(await(put("k", "pm_2")))).isEqualTo("idempotency_key_in_use");
    disk.works.complete(true);
    var answer = await(first);
    assertThat(await(put("k", "pm_3")))
        .isEqualTo(new SandboxLedger.WriteResult(answer.entry(), true));
  }

  @Test
  void queuedRequestsBecomeDurableTogether() throws InterruptedException {
    var answers = new ArrayList<CompletionStage<SandboxLedger.WriteResult>>();
    answers.add(put("first", "pm_0"));
    disk.reached.await();
    for (int i = 1; i <= 100; i++) {
      answers.add(put("k" + i, "pm_" + i));
    }
    disk.works.complete(true);
    answers.forEach(SandboxFixture::await);

    assertThat(disk.batches).extracting(List::size).containsExactly(1, 100);
  }

  @Test
  void requestsBeyondTheLimitAreRefused() throws InterruptedException {
    put("first", "pm_0");
    disk.reached.await();
    var last = put("k", "pm_1");
    for (int i = 1; i < SandboxLedger.MAX_QUEUED; i++) {
      last = put("k" + i, "pm_1");
    }
    var tooMany = put("one-more", "pm_1");

    assertThat(code(await(tooMany))).isEqualTo("rate_limit");
    disk.works.complete(true);
    assertThat(code(await(last))).isEmpty();
    assertThat(code(await(put("one-more", "pm_1")))).isEmpty();
  }

  @Test
  void afterAFailedWriteAllRequestsAreRefused() throws InterruptedException {
    var lost = put("k", "pm_1");
    disk.reached.await();
    var waiting = put("w", "pm_2");
    disk.works.complete(false);

    assertThat(code(await(lost))).isEqualTo("ledger_failed");
    assertThat(code(await(waiting))).isEqualTo("ledger_failed");
    assertThat(code(await(put("later", "pm_3")))).isEqualTo("ledger_failed");
    assertThat(await(ledger.ended())).get().isInstanceOf(IOException.class);
  }
}
