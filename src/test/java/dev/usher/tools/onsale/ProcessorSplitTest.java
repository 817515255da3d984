package dev.usher.tools.onsale;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessorSplitTest {
  @Test
  void theHouseGetsTheFirstOfTheAllowedProcessors() {
    assertThat(ProcessorSplit.of("2-4,7", 2))
        .isEqualTo(new ProcessorSplit(List.of(2, 3), List.of(4, 7)));
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 2, 3})
  void houseAndBrowsersNeedAProcessorEach(int house) {
    assertThatThrownBy(() -> ProcessorSplit.of("0-1", house))
        .hasMessageContaining("one of this machine's 2 processors");
  }
}
