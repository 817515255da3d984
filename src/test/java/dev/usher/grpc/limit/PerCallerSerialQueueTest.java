package dev.usher.grpc.limit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PerCallerSerialQueueTest {
  private final PerCallerSerialQueue queue = new PerCallerSerialQueue(2);

  @Test
  void whenManyCallersWaitOnlyThoseWithoutATurnGetOne() {
    for (int i = 0; i < 2 * PerCallerSerialQueue.MAX_WAITING; i++) {
      assertThat(queue.request("caller-" + i / 2)).isPresent();
    }

    assertThat(queue.request("buyer").orElseThrow()).isCompleted();
    assertThat(queue.request("buyer")).isEmpty();

    queue.end("caller-0");
    assertThat(queue.request("buyer").orElseThrow()).isNotDone();
  }
}
