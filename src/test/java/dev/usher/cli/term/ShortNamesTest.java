package dev.usher.cli.term;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ShortNamesTest {
  @Test
  void theIdIsTheLastSegment() {
    assertThat(ShortNames.id("events/hamlet/seats/a-1")).isEqualTo("a-1");
  }

  @Test
  void numbersInNamesCountAsNumbers() {
    assertThat(
            List.of("A10", "B1", "A2", "A02", "A", "A2b").stream().sorted(ShortNames.NATURAL_ORDER))
        .containsExactly("A", "A2", "A02", "A2b", "A10", "B1");
  }
}
