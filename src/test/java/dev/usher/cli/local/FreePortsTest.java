package dev.usher.cli.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void aPortIsNotGivenOutAgainWhileItsServerIsDown() throws IOException {
    assertThat(FreePorts.take(300))
        .doesNotHaveDuplicates()
        .doesNotContainAnyElementsOf(FreePorts.take(300));
  }

  @Test
  void twoProcessesThatBeginAtTheSamePortGetDifferentOnes() throws IOException {
    var one = new FreePorts(11_990);
    var other = new FreePorts(11_990);

    assertThat(one.next(13)).doesNotContainAnyElementsOf(other.next(13));
  }
}
