package dev.usher.directory.state;

import static dev.usher.directory.AccountDirectoryLimits.MAX_ERASED_BUYERS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ErasedBuyerTableTest {
  @Test
  void aFullTableDropsItsOldestBuyer() {
    var table = new ErasedBuyerTable();

    IntStream.rangeClosed(0, MAX_ERASED_BUYERS).forEach(number -> table.add("u" + number));

    var ids = List.copyOf(table.all());
    assertThat(ids.size()).isEqualTo(MAX_ERASED_BUYERS);
    assertThat(ids.getFirst()).isEqualTo("u1");
    assertThat(ids.getLast()).isEqualTo("u" + MAX_ERASED_BUYERS);
  }
}
