package dev.usher.directory.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class LotsTest {
  private final Lots lots = new Lots("0".repeat(64), "gala");

  @Test
  void theDocumentedExampleComesOutAsDocumented() {
    assertThat(lots.order(5)).containsExactly(2, 1, 4, 5, 3);
  }

  @Test
  void moreEntriesDoNotChangeTheOrderOfTheOthers() {
    assertThat(Arrays.stream(lots.order(300)).filter(number -> number <= 5))
        .containsExactly(2, 1, 4, 5, 3);
  }
}
