package dev.usher.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class QuietWorkTest {
  @Test
  void theWorkIsDoneOnlyAfterAnIntervalWithoutASale() {
    var entries = new AtomicLong(5_000);
    var doneAt = new ArrayList<Long>();
    var quiet = new QuietWork(entries::get, () -> doneAt.add(entries.get()));

    for (long more : new long[] {101, 100, 3_000, 0}) {
      entries.addAndGet(more);
      quiet.check();
    }

    assertThat(doneAt).containsExactly(5_201L, 8_201L);
  }
}
