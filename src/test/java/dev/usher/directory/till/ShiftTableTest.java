package dev.usher.directory.till;

import static org.assertj.core.api.Assertions.assertThat;

import dev.usher.directory.proto.DirectoryRefusal;
import dev.usher.directory.proto.EndShift;
import dev.usher.directory.proto.StartShift;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ShiftTableTest {
  private final ShiftTable table = new ShiftTable();

  @Test
  void aTillAboveTheLimitIsRefusedButAKnownOneGoesOn() {
    IntStream.range(0, ShiftTable.MAX_TILLS).forEach(i -> open("till-" + i, "first"));

    assertThat(open("another", "first")).contains("DIRECTORY_FULL");
    close("till-0", 1);
    assertThat(open("till-0", "second")).isEmpty();
  }

  @Test
  void aTillForgetsItsOldestShiftAndCountsOn() {
    for (int number = 1; number <= ShiftTable.MAX_SHIFTS_PER_TILL + 1; number++) {
      assertThat(open("main", "r" + number)).isEmpty();
      close("main", number);
    }

    assertThat(table.ofTill("main")).hasSize(ShiftTable.MAX_SHIFTS_PER_TILL);
    assertThat(table.find("main", 1)).isEmpty();
    assertThat(table.newest().getFirst().getNumber()).isEqualTo(ShiftTable.MAX_SHIFTS_PER_TILL + 1);
  }

  private Optional<String> open(String tillId, String requestId) {
    var start = StartShift.newBuilder().setTillId(tillId).setUserId("clara").setCurrency("EUR");
    return table.start(0, start.setRequestId(requestId).build()).map(DirectoryRefusal::getReason);
  }

  private void close(String tillId, long number) {
    var end = EndShift.newBuilder().setTillId(tillId).setNumber(number).setUserId("clara");
    assertThat(table.end(0, end.build())).isEmpty();
  }
}
