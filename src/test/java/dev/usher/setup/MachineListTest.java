package dev.usher.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineListTest {
  @ParameterizedTest
  @CsvSource({
    "3, 123, false",
    "3, 12, true",
    "3, 23, false",
    "3, 2, false",
    "3, 1, false",
    "2, 12, false",
    "5, 1234, false",
    "5, 123, true"
  })
  void aRestartIsRefusedOnlyIfAMissingNodeMakesItAnOutage(
      int size, String running, boolean isRefused) {
    var machines =
        MachineList.of(
            IntStream.rangeClosed(1, size)
                .boxed()
                .collect(Collectors.toMap(n -> "node-" + n, String::valueOf)));

    var refusal =
        catchThrowable(() -> machines.requireMajorityWithout("node-1", running::contains));

    assertThat(refusal != null).isEqualTo(isRefused);
  }
}
