package dev.usher.grpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentCallersTest {
  private long nanos = 1;
  private final RecentCallers callers = new RecentCallers(() -> nanos);

  @Test
  void manyCallsFromFewAddressesAreNoCrowd() {
    call(RecentCallers.MANY - 1);
    call(RecentCallers.MANY - 1);
    assertThat(callers.areMany()).isFalse();

    callers.add("another");
    assertThat(callers.areMany()).isTrue();
  }

  @Test
  void aCrowdLastsWhileItsAddressesGoOnCalling() {
    call(10 * RecentCallers.MANY);
    nanos += RecentCallers.RECENT.toNanos() - 1;
    assertThat(callers.areMany()).isTrue();

    call(RecentCallers.MANY);
    nanos += RecentCallers.RECENT.toNanos() - 1;
    assertThat(callers.areMany()).isTrue();

    call(RecentCallers.MANY - 1);
    nanos++;
    assertThat(callers.areMany()).isFalse();
  }

  private void call(int addresses) {
    IntStream.range(0, addresses).forEach(i -> callers.add("address " + i));
  }
}
