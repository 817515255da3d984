package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void aPortIsNotGivenOutAgainWhileItsServerIsDown() throws IOException {
    assertThat(FreePorts.take(300))
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(FreePorts.take(300));
  }

  @Test
  void aPortCanBeOpenedWhileAnotherThreadStartsProcesses() throws IOException {
    var starts = CompletableFuture.runAsync(FreePortsTest::startProcesses);
    var ports = new FreePorts(6_000);

    for (int i = 0; i < 1_000 && !starts.isDone(); i++) {
      int port = ports.next(1).getFirst();
      try (var server = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        assertThat(FreePorts.isFree(server.getLocalPort())).isFalse();
      }
    }
    starts.join();
  }

  private static void startProcesses() {
    try {
      for (int i = 0; i < 100; i++) {
        new ProcessBuilder("true").start().onExit().join();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void twoProcessesThatBeginAtTheSamePortGetDifferentOnes() throws IOException {
    var one = new FreePorts(11_990);
    var other = new FreePorts(11_990);

    assertThat(one.next(13)).doesNotContainAnyElementsOf(other.next(13));
  }
}
